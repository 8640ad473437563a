//! What can be wrong with a partition, as every check says it: a plan's before it runs, a cluster's as it stands.
//!
//! One fault has one sentence. Which code it gets, and whether it is looked for at all, is for the check to say.

use alloc::{collections::BTreeSet, format, string::String, vec::Vec};
use core::fmt;

use crate::{
    analysis::{
        Completed, Condition, Feasibility, Finding, FindingCode, Judge, KafkaVersion, Severity,
        brokers_by_pod, unknown_name,
    },
    cluster::{Broker, BrokerId},
    error::{count_of, listed, named},
    state::{PartitionState, ReplicaCounts, Row, missing, repeated},
    value::brief,
};

/// Why partitions that no rule matches may be in isolated pods.
pub(crate) const VACUOUS: &str = "every broker is in an isolated pod, so ordinary partitions may use any broker \
     and isolation has no effect";

/// What is to be said of a broker without a pod where rules count.
pub(crate) const PODLESS: &str = "has no pod, so it belongs to every pod";

/// A partition, and where what is found about it goes.
pub(crate) struct About<'a> {
    pub(crate) row: &'a Row<'a>,
    pub(crate) findings: &'a mut Vec<Finding>,
}

impl About<'_> {
    pub(crate) fn add(
        &mut self,
        code: FindingCode,
        severity: Severity,
        what: impl fmt::Display,
        brokers: &[BrokerId],
    ) {
        let Row { topic, partition, .. } = self.row;
        self.findings.push(
            Finding::new(code, severity, format_args!("{topic}-{partition}: {what}"))
                .with_topic(topic)
                .with_partition(*partition)
                .with_brokers(brokers.into()),
        );
    }

    /// A broker that appears twice.
    pub(crate) fn duplicates(&mut self) {
        let twice = repeated(self.row.replicas);
        if !twice.is_empty() {
            self.add(
                FindingCode::DuplicateReplica,
                Severity::Error,
                format!("broker {} appears more than once in the replica list", listed(&twice)),
                &twice,
            );
        }
    }

    /// Replicas outside the set of the partition: the codes are those of a confined partition and of any other. Says
    /// whether there are any.
    pub(crate) fn misplaced(&mut self, judge: &Judge<'_>, set: usize, codes: [FindingCode; 2]) -> bool {
        let misplaced = judge.misplaced(set, self.row.replicas);
        if misplaced.is_empty() {
            return false;
        }
        let count = if misplaced.len() == 1 { "a replica" } else { "replicas" };
        let replicas = format!("{count} on {}", named(&misplaced));
        let [isolated, ordinary] = codes;
        let (code, what) = if let Some(pod) = judge.set(set).and_then(|set| set.pod.as_deref()) {
            (isolated, format!("isolated partition has {replicas}, outside pod {}", brief(pod)))
        } else {
            let pods = misplaced.iter().filter_map(|id| judge.broker(*id)?.pod.as_deref());
            let pods: BTreeSet<&str> = pods.collect();
            let pods = listed(pods.iter().map(|pod| brief(pod)));
            (ordinary, format!("ordinary partition has {replicas} (pod {pods})"))
        };
        self.add(code, Severity::Error, what, &misplaced);
        true
    }

    /// Replicas that a plan cannot say are observers.
    pub(crate) fn observers(&mut self, observers: &[BrokerId]) {
        if !observers.is_empty() {
            let what =
                format!("{} are observers; the plan turns them into ordinary replicas", named(observers));
            self.add(FindingCode::ObserversLost, Severity::Warning, what, observers);
        }
    }

    /// What keeps a reassignment from finishing.
    pub(crate) fn blocks(&mut self, feasibility: &Feasibility, version: KafkaVersion) {
        for block in &feasibility.blocks {
            self.add(block.code(), Severity::Error, block.message(version), &block.brokers);
        }
    }

    /// What a reassignment that finishes leaves out of sync.
    pub(crate) fn completed(&mut self, now: &PartitionState, completed: &Completed, min_isr: u32) {
        let lagging = missing(&missing(&completed.replicas, &completed.isr), &now.observers);
        let new_leader = completed.replicas.first().filter(|first| now.replicas.first() != Some(first));
        if let Some(first) =
            new_leader.filter(|first| !lagging.contains(first) && now.lagging().contains(first))
        {
            let what =
                format!("its new preferred leader, broker {first}, cannot lead until it has caught up");
            self.add(FindingCode::PreferredLeaderUnavailable, Severity::Info, what, &[*first]);
        }
        if lagging.is_empty() {
            return;
        }
        let then = Condition::of_replicas(&completed.replicas, min_isr, |id| completed.isr.contains(&id));
        let needed = if then.under_min_isr() {
            format!(", a write with acks=all needs {}", then.needed())
        } else {
            String::new()
        };
        let (in_sync, all) = (completed.isr.len(), completed.replicas.len());
        let what = format!(
            "the reassignment finishes with {in_sync} of {} in sync{needed}",
            count_of("replica", all)
        );
        self.add(FindingCode::NotAllInSync, Severity::Warning, what, &lagging);
        if let Some(first) = new_leader.filter(|first| lagging.contains(first)) {
            let what = format!("its new preferred leader, broker {first}, is not in sync and cannot lead");
            self.add(FindingCode::PreferredLeaderUnavailable, Severity::Warning, what, &[*first]);
        }
    }

    /// Replicas in fewer racks than they could be in. Says whether that is so.
    pub(crate) fn narrow(&mut self, judge: &Judge<'_>, set: usize) -> bool {
        let Some((has, could)) = judge.narrow(set, self.row.replicas) else {
            let Some((most, limit)) = judge.crowded(set, self.row.replicas) else { return false };
            let message = format!(
                "{most} replicas share one rack and would fail together; {limit} per rack is possible"
            );
            self.add(FindingCode::RacksNarrow, Severity::Warning, message, self.row.replicas);
            return true;
        };
        self.add(
            FindingCode::RacksNarrow,
            Severity::Warning,
            format!("its replicas are in {} but could span {could}", count_of("rack", has)),
            self.row.replicas,
        );
        true
    }
}

/// "pod canary is in 1 of 3 racks, RF 3: replicas of one partition share a rack".
pub(crate) fn pod_racks_narrow(pod: &str, racks: u64, all: u64, factor: u64) -> String {
    format!("{pod} is in {racks} of {all} racks, RF {factor}: replicas of one partition share a rack")
}

/// Reports a pod that has fewer racks than the cluster, and too few for partitions with so many replicas.
pub(crate) fn narrow_pod(judge: &Judge<'_>, set: usize, replicas: usize) -> Option<Finding> {
    let (racks, all) = judge.set_narrow(set, replicas)?;
    let pod = format!("pod {}", brief(judge.set(set)?.pod.as_ref()?));
    let message = pod_racks_narrow(&pod, racks as u64, all as u64, replicas as u64);
    Some(Finding::new(FindingCode::PodRacksNarrow, Severity::Warning, message))
}

/// What there is to say of a topic whose writes need every replica.
pub(crate) fn needs_all_replicas(topic: &str, min_isr: u32, replicas: usize) -> Finding {
    let message = if replicas == min_isr as usize {
        format!(
            "{topic}: min.insync.replicas is {min_isr}, and so is the replication factor: writes with acks=all fail while \
             any one of a partition's brokers is down"
        )
    } else {
        format!(
            "{topic}: min.insync.replicas is {min_isr} but the replication factor is only {replicas}: writes \
             with acks=all need every replica, and always fail before Kafka 3.7. They also fail while a replica is \
             being added, so lower min.insync.replicas before any move"
        )
    };
    Finding::new(FindingCode::MinIsrNeedsAllReplicas, Severity::Warning, message).with_topic(topic)
}

/// A topic of a plan that is about to go.
pub(crate) fn marked_for_deletion(topic: &str) -> Finding {
    let message = format!("{topic}: the topic is marked for deletion, and the plan copies it");
    Finding::new(FindingCode::TopicMarkedForDeletion, Severity::Warning, message).with_topic(topic)
}

/// Why a broker takes no new replica, or could not keep up with one.
pub(crate) fn unavailable(broker: &Broker) -> Option<&'static str> {
    match broker {
        Broker { cordoned: true, .. } => Some("cordoned"),
        Broker { in_controlled_shutdown: true, .. } => Some("shutting down"),
        Broker { fenced: true, .. } => Some("fenced"),
        _ => None,
    }
}

/// A topic whose partitions differ in their number of replicas.
pub(crate) fn mixed_factors(topic: &str, counts: &ReplicaCounts, findings: &mut Vec<Finding>) {
    if counts.groups() > 1 {
        let finding = Finding::new(
            FindingCode::MixedReplicationFactors,
            Severity::Warning,
            format_args!("{topic}: partitions have different numbers of replicas: {}", counts.in_words()),
        );
        findings.push(finding.with_topic(topic));
    }
}

/// "12 of 50 preferred leaders on broker 3; an even share would be 10".
pub(crate) fn skewed(count: u64, all: u64, what: &str, broker: impl fmt::Display, even: u64) -> String {
    let part = if count == all { "all".into() } else { format!("{count} of") };
    format!("{part} {all} {what} on broker {broker}; an even share would be {even}")
}

/// The rules whose pod nobody declares.
pub(crate) fn ignored_rules(judge: &Judge<'_>, findings: &mut Vec<Finding>) {
    let ignored = judge.eligibility().ignored_rules();
    if ignored.is_empty() {
        return;
    }
    let pods = brokers_by_pod(judge.cluster().brokers());
    for rule in ignored {
        let message = format!("a rule is ignored: {}", unknown_name("pod", &rule.pod, &pods));
        findings.push(Finding::new(FindingCode::RuleIgnored, Severity::Error, message));
    }
}
