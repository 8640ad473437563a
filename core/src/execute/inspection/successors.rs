//! Compares the replicas that a plan may elect with their leaders, before `apply` starts or resumes it.
//!
//! It takes two rounds. The first reads the brokers' default limits, because a snapshot shows those of an arbitrary
//! broker. The second asks each leader for a record that it must keep. A replica whose log starts later has lost it.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};

use super::{
    configs::Configs,
    defaults::{inheriting_topics, known_configs},
    guards::CLEANUP,
    history::{RECORDS, accepts_loss_in},
    log::replica_on,
    reading::{InspectedReplica, Inspection},
    retention::{Retention, Retentions},
    work::{InspectionWork, PartitionToInspect, TopicToInspect},
};
use crate::{
    analysis::{AffectedReplicas, Finding, FindingCode, Severity, leader_of, relied_on},
    cluster::BrokerId,
    execute::observed::{Observed, partition},
    state::{CLEANUP_POLICY, RETENTION_MILLIS, Row, TopicState, ids_where},
};

/// The state of the comparison.
pub(in crate::execute) enum Compared {
    Needs(InspectionWork),
    Found(Vec<Finding>),
}

/// A partition that may get another leader.
struct Handover<'a> {
    topic: &'a TopicState,
    partition: i32,
    leader: BrokerId,
    /// The brokers that may lead it next.
    successors: Vec<BrokerId>,
    /// Those of them that have a replica now. One that lags or is offline may return during the run.
    followers: Vec<BrokerId>,
    /// Whether it is known to have no records.
    is_empty: bool,
}

impl<'a> Handover<'a> {
    fn of(row: &Row<'_>, observed: &Observed<'a>) -> Option<Self> {
        let topic = observed.topics.get(row.topic).filter(|topic| Retentions::is_stated(topic))?;
        let now = partition(topic, row.partition)?;
        let leader = leader_of(now, &now.replicas).filter(|id| observed.is_live(*id))?;
        let mut successors = relied_on(now, row.replicas).to_vec();
        successors.retain(|id| *id != leader);
        let mut followers = successors.clone();
        followers.retain(|id| now.replicas.contains(id) && !now.adding.contains(id));
        (!successors.is_empty()).then_some(Self {
            topic,
            partition: row.partition,
            leader,
            successors,
            followers,
            is_empty: observed.sizes.of(topic).partition(now) == Some(0),
        })
    }
}

/// Returns the next round, or the findings once `rounds` has all answers. `accepted` are the user's accepted changes.
#[inline(never)]
pub(in crate::execute) fn compare_successors(
    rows: &[Row<'_>],
    observed: &Observed<'_>,
    rounds: &[Inspection],
    accepted: &[String],
) -> Compared {
    let handovers: Vec<Handover<'_>> = rows.iter().filter_map(|row| Handover::of(row, observed)).collect();
    if handovers.is_empty() {
        return Compared::Found(Vec::new());
    }
    let Some(first) = rounds.first() else {
        let configs = brokers_to_read(&handovers, observed);
        return Compared::Needs(InspectionWork {
            configs,
            inheriting_topics: inheriting_topics(observed),
            ..InspectionWork::default()
        });
    };
    let limits = Limits::of(first, observed);
    let Some(second) = rounds.get(1) else {
        let topics = by_topic(&handovers).filter_map(|it| limits.to_inspect(it, first.at_millis));
        return Compared::Needs(InspectionWork { topics: topics.collect(), ..InspectionWork::default() });
    };
    let mut findings = compare_logs(&handovers, &limits, second, accepted);
    findings.extend(compare_retentions(&handovers, &limits, accepted));
    Compared::Found(findings)
}

/// Returns the brokers whose defaults matter. A silent broker delays the run, so no other is asked.
fn brokers_to_read(handovers: &[Handover<'_>], observed: &Observed<'_>) -> Vec<BrokerId> {
    // Without the source of a retention, only the defaults of all brokers show whether it is inherited.
    let needs_all = handovers.iter().any(|it| observed.inherits(it.topic, RETENTION_MILLIS).is_none());
    let is_involved = |id| handovers.iter().any(|it| it.leader == id || it.successors.contains(&id));
    ids_where(observed.brokers, |it| observed.is_live(it.id) && (needs_all || is_involved(it.id)))
}

fn by_topic<'a>(handovers: &'a [Handover<'a>]) -> impl Iterator<Item = &'a [Handover<'a>]> {
    handovers.chunk_by(|left, right| left.topic.name == right.topic.name)
}

/// Reports the successors that would keep less than their leaders, and those for which that is unknown.
fn compare_retentions(
    handovers: &[Handover<'_>],
    limits: &Limits<'_, '_>,
    accepted: &[String],
) -> Vec<Finding> {
    let mut findings = Vec::new();
    let mut unknown = AffectedReplicas::default();
    for handovers in by_topic(handovers) {
        let Some(Handover { topic, .. }) = handovers.first() else { continue };
        if accepts_loss_in(accepted, &topic.name) {
            continue;
        }
        let mut other_policy = AffectedReplicas::default();
        let mut shorter = AffectedReplicas::default();
        // An empty partition has nothing to lose. It would have had these limits if it had been created there.
        let mut severity = Severity::Warning;
        for handover in handovers {
            let kept = limits.on(handover.leader, topic);
            for &id in &handover.successors {
                if !limits.knows(handover.leader) || !limits.knows(id) {
                    unknown.add(&topic.name, handover.partition, id);
                    continue;
                } else if limits.adds_cleanup(id, handover) {
                    other_policy.add(&topic.name, handover.partition, id);
                } else if kept
                    .is_some_and(|kept| limits.on(id, topic).is_none_or(|own| own.is_shorter_than(&kept)))
                {
                    shorter.add(&topic.name, handover.partition, id);
                } else {
                    continue;
                }
                if !handover.is_empty {
                    severity = Severity::Error;
                }
            }
        }
        for (replicas, problem) in [
            (shorter, "retention is shorter than the leader's, so records would expire sooner"),
            (other_policy, "cleanup policy would remove records that the leader keeps"),
        ] {
            let problem = format!(
                "its broker's default {problem}; correct that default, or accept the loss with acceptChanges {RECORDS}:{}",
                topic.name
            );
            let finding = finding(replicas, FindingCode::RetentionShorter, severity, &problem);
            findings.extend(finding.map(|it| it.with_topic(&topic.name)));
        }
    }
    let problem =
        "its retention was not checked: the configs of its broker or of the leader could not be read";
    findings.extend(finding(unknown, FindingCode::PartialView, Severity::Warning, problem));
    findings
}

/// Reports the followers that lack records, and those for which that is unknown.
fn compare_logs(
    handovers: &[Handover<'_>],
    limits: &Limits<'_, '_>,
    round: &Inspection,
    accepted: &[String],
) -> Vec<Finding> {
    let mut answers: BTreeMap<(&str, i32), Vec<(BrokerId, &InspectedReplica)>> = BTreeMap::new();
    for answer in &round.brokers {
        for replica in &answer.replicas {
            answers.entry((&replica.topic, replica.partition)).or_default().push((answer.broker, replica));
        }
    }
    let mut findings = Vec::new();
    let mut unknown = AffectedReplicas::default();
    for handovers in by_topic(handovers) {
        let Some(Handover { topic, .. }) = handovers.first() else { continue };
        let mut lost = AffectedReplicas::default();
        for handover in handovers {
            let kept = limits.on(handover.leader, topic);
            let replicas = answers.get(&(topic.name.as_str(), handover.partition));
            let answer_of = |broker: BrokerId| replica_on(replicas?, broker);
            for &id in &handover.followers {
                match gap_of(answer_of(id), answer_of(handover.leader), kept, round.at_millis) {
                    // After a purge, a former leader can be ahead of its successor.
                    Some(Gap::Lost)
                        if topic.is_purged_by_streams()
                            && answer_of(handover.leader).is_some_and(|it| it.record_offset.is_none()) => {}
                    Some(Gap::Lost) => lost.add(&handover.topic.name, handover.partition, id),
                    Some(Gap::Absent) => {}
                    // Otherwise, the limits may be those of the broker that has lost the records.
                    Some(Gap::Expired) if limits.knows(handover.leader) => {}
                    Some(Gap::Expired) | None => unknown.add(&handover.topic.name, handover.partition, id),
                }
            }
        }
        let problem = format!(
            "it lacks records that have not expired, so they would be lost; rebuild that replica, or accept the loss with \
             acceptChanges {RECORDS}:{}",
            topic.name
        );
        let is_accepted = accepts_loss_in(accepted, &topic.name);
        let severity = if is_accepted { Severity::Warning } else { Severity::Error };
        let finding = finding(lost, FindingCode::ReplicaLacksData, severity, &problem);
        findings.extend(finding.map(|it| it.with_topic(&topic.name)));
    }
    let problem = "it may lack records: it or its leader did not answer, or its log starts later and the retention is uncertain";
    findings.extend(finding(unknown, FindingCode::PartialView, Severity::Warning, problem));
    findings
}

/// The records that a leader has before the start of another replica.
enum Gap {
    Absent,
    Expired,
    /// The leader must keep one of them.
    Lost,
}

/// Returns a replica's gap, or `None` if an answer or a limit is missing.
fn gap_of(
    own: Option<&InspectedReplica>,
    leader: Option<&InspectedReplica>,
    kept: Option<Retention>,
    now_millis: u64,
) -> Option<Gap> {
    let (own, leader) = (own?, leader?);
    let start = own.start?;
    if start <= leader.start? {
        return Some(Gap::Absent);
    }
    let kept = kept?;
    if kept.is_full(own.bytes)? {
        return Some(Gap::Expired);
    }
    let (Some(offset), Some(timestamp)) = (leader.record_offset, leader.record_millis) else {
        // An empty search does not show that the records have expired. `log` explains why.
        return kept.never_expires().then_some(Gap::Lost);
    };
    Some(if offset < start && kept.keeps(timestamp, now_millis) { Gap::Lost } else { Gap::Expired })
}

/// Answers what each broker keeps of a topic.
struct Limits<'o, 'a> {
    observed: &'o Observed<'a>,
    configs: Configs,
    by_default: Retentions,
    /// For a broker whose defaults are unknown, the snapshot's values apply.
    as_stated: Retentions,
}

impl<'o, 'a> Limits<'o, 'a> {
    fn of(round: &Inspection, observed: &'o Observed<'a>) -> Self {
        let mut configs = Configs::default();
        for answer in &round.brokers {
            if let Some(values) = &known_configs(answer) {
                configs.insert(answer.broker, values);
            }
        }
        Self {
            observed,
            by_default: Retentions::of_brokers(&configs),
            configs,
            as_stated: Retentions::of_brokers(&Configs::default()),
        }
    }

    fn knows(&self, broker: BrokerId) -> bool {
        self.configs.has(broker)
    }

    fn on(&self, broker: BrokerId, topic: &TopicState) -> Option<Retention> {
        let retentions = if self.knows(broker) { &self.by_default } else { &self.as_stated };
        retentions.of(topic, Some(broker), self.observed)
    }

    /// Returns whether a topic would inherit a kind of cleanup on this broker that it does not have on its leader.
    fn adds_cleanup(&self, broker: BrokerId, handover: &Handover<'_>) -> bool {
        let policy = |id| self.configs.get(id, CLEANUP.name);
        let (Some(own), Some(led)) = (policy(broker), policy(handover.leader)) else { return false };
        self.observed.inherits(handover.topic, CLEANUP_POLICY) != Some(false)
            && own.split(',').any(|kind| !led.contains(kind.trim()))
    }

    /// Returns the requests for the partitions of one topic.
    fn to_inspect(&self, handovers: &[Handover<'_>], now_millis: u64) -> Option<TopicToInspect> {
        let (topic, mut partitions) = (handovers.first()?.topic, Vec::new());
        for it in handovers.iter().filter(|it| !it.followers.is_empty()) {
            partitions.push(PartitionToInspect {
                partition: it.partition,
                leader: it.leader,
                followers: it.followers.iter().copied().filter(|id| self.observed.is_live(*id)).collect(),
                since_millis: self.on(it.leader, topic).map(|kept| kept.since_millis(now_millis)),
            });
        }
        (!partitions.is_empty()).then(|| TopicToInspect { topic: topic.name.clone(), partitions })
    }
}

fn finding(
    replicas: AffectedReplicas,
    code: FindingCode,
    severity: Severity,
    problem: &str,
) -> Option<Finding> {
    replicas.finding(code, severity, |partitions, brokers| {
        format!("{partitions}: a replica on {brokers} may become the leader, but {problem}")
    })
}
