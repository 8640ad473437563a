//! What keeps partitions from the goal: counted while a plan is made, then told.

use alloc::{
    borrow::ToOwned as _,
    collections::{BTreeMap, BTreeSet},
    format,
    string::String,
    vec::Vec,
};
use core::fmt;

use super::{answer::Unreachable, change::Change, goal::Goal, pools::Pools};
use crate::{
    analysis::{
        BrokerIndex, BrokerStatus, Doubt, END_DEPLOYMENT, Feasibility, Finding, FindingCode, Judge,
        KafkaVersion, Severity, VACUOUS,
    },
    cluster::{Broker, BrokerId},
    error::{count_of, joined, named},
    state::{PartitionState, TopicState},
    value::brief,
};

const NO_OTHER_RACK: &str = "no broker in another rack can accept a replica";

/// Partitions that are left alone for one reason.
struct LeftAlone {
    count: u64,
    first: String,
}

impl LeftAlone {
    fn new(topic: &TopicState, now: &PartitionState) -> Self {
        Self { count: 0, first: format!("{}-{}", brief(&topic.name), now.partition) }
    }
}

impl fmt::Display for LeftAlone {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self { count: 1, first } => to.write_str(first),
            Self { count, first } => write!(to, "{count} partitions, starting with {first}"),
        }
    }
}

/// Why Kafka rejects a list of replicas.
#[derive(Clone, Copy)]
pub(super) enum Rejection {
    Cordoned(BrokerId),
    NotRegistered(BrokerId),
    Duplicate,
}

/// What keeps partitions from the goal.
#[derive(Default)]
pub(super) struct Obstacles {
    /// By a code and a sentence.
    left_alone: BTreeMap<(FindingCode, String), LeftAlone>,
    /// By eligible set and number of replicas: partitions that get more replicas than their rule has brokers for.
    outgrown: BTreeMap<(usize, usize), u64>,
    /// Partitions that stay in too few racks.
    narrow: Option<LeftAlone>,
    /// The brokers of the racks that have too little disk space for the partitions that could use them.
    pub(super) in_small_racks: Vec<BrokerId>,
    /// The partitions that stay in too few racks for that reason.
    pub(super) left_narrow: u64,
    /// By eligible set and number of replicas: partitions for which there are too few brokers.
    unreachable: BTreeMap<(usize, usize), u64>,
    /// Partitions of Kafka's internal topics that miss the goal.
    pub(super) internal: u64,
    /// Partitions that a limit leaves for another plan.
    pub(super) remaining: u64,
    /// Whether no partition was left to work with.
    pub(super) skips_all: bool,
    /// Partitions of tiered topics whose new replicas only follow.
    pub(super) tiered_followers: u64,
    /// Whether the goal is to do without some brokers, which fewer replicas would allow too.
    may_shrink: bool,
}

impl Obstacles {
    pub(super) fn new(goal: &Goal) -> Self {
        Self { may_shrink: matches!(goal, Goal::Drain(_) | Goal::Fix), ..Self::default() }
    }

    /// Whether a partition may be changed at all; if not, it is noted why.
    pub(super) fn is_free(&mut self, topic: &TopicState, now: &PartitionState) -> bool {
        let (code, why) = if topic.marked_for_deletion {
            (FindingCode::MarkedForDeletion, "its topic is being deleted")
        } else if now.is_moving() {
            (FindingCode::ReassignmentInFlight, "it is being reassigned")
        } else if !now.observers.is_empty() {
            (FindingCode::Observers, "a plan would turn its observers into ordinary replicas")
        } else {
            return true;
        };
        self.leave(topic, now, (code, why.to_owned()));
        false
    }

    /// Whether a partition could take these replicas; if not, it is noted why.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(super) fn can_finish(
        &mut self,
        change: &Change<'_>,
        target: &[BrokerId],
        status: impl Fn(BrokerId) -> BrokerStatus,
        version: KafkaVersion,
    ) -> bool {
        let judged = Feasibility::new(change.now, target, version, status);
        if let Some(block) = judged.blocks.first() {
            self.leave(change.topic, change.now, (block.code(), block.message(version)));
        }
        judged.blocks.is_empty()
    }

    /// No broker can take a replica in a rack that a partition does not use, and should.
    pub(super) fn lack_racks(&mut self, topic: &TopicState, now: &PartitionState) {
        self.narrow.get_or_insert_with(|| LeftAlone::new(topic, now)).count += 1;
    }

    /// Records a partition that alone exceeds a limit.
    pub(super) fn exceed_limit(&mut self, change: &Change<'_>, max_bytes: Option<u64>) {
        let why = if max_bytes.is_some() && change.size.is_none() {
            "its size is unknown, so it never fits the byte limit. Give its size, or remove the limit"
        } else {
            "it is larger than the limit on its own, so no further run will move it. Raise the limit"
        };
        self.leave(change.topic, change.now, (FindingCode::LimitTooLow, why.to_owned()));
    }

    /// Records a partition that only a demoted broker can lead.
    pub(super) fn lack_leader(&mut self, change: &Change<'_>) {
        let why = "every other replica is demoted, out of sync or incomplete, so a demoted broker stays its preferred leader. Use drain to move it";
        self.leave(change.topic, change.now, (FindingCode::NoOtherLeader, why.to_owned()));
    }

    /// Records a partition that a demoted broker goes on leading, because its replicas cannot be reordered.
    pub(super) fn keep_demoted_leader(&mut self, topic: &TopicState, now: &PartitionState, why: Rejection) {
        let why = match why {
            Rejection::Cordoned(id) => format!("cordoned broker {id}. Remove the cordon, and plan again"),
            Rejection::NotRegistered(id) => format!("unregistered broker {id}. Run fix first"),
            Rejection::Duplicate => "the same broker twice. Run fix first".into(),
        };
        let why =
            format!("a demoted broker stays the preferred leader, because Kafka rejects a plan with {why}");
        self.leave(topic, now, (FindingCode::NoOtherLeader, why));
    }

    /// Records an under-replicated partition that an optional move leaves alone.
    pub(super) fn lack_replicas(&mut self, change: &Change<'_>) {
        let why = "not all replicas are in sync, so moving one would add risk. Plan again when they are";
        self.leave(change.topic, change.now, (FindingCode::UnderReplicated, why.to_owned()));
    }

    /// Records a partition that an optional move leaves alone, because a copy would block its writes.
    pub(super) fn block_writes(&mut self, change: &Change<'_>) {
        let why = "a copy would block writes with acks=all, because min.insync.replicas exceeds the replication factor";
        self.leave(change.topic, change.now, (FindingCode::MinIsrNeedsAllReplicas, why.to_owned()));
    }

    /// Records a partition that no plan may name while it keeps its replica on a cordoned broker.
    pub(super) fn keep_cordoned(&mut self, topic: &TopicState, now: &PartitionState, broker: BrokerId) {
        let why = format!(
            "Kafka rejects a plan that keeps a replica on cordoned broker {broker}. Remove the cordon, or drain it"
        );
        self.leave(topic, now, (FindingCode::UnavailableBrokerKept, why));
    }

    /// Records a partition that waits, because only a doubtful broker can take its replica.
    pub(super) fn need_doubtful(&mut self, change: &Change<'_>, broker: BrokerId, doubt: Doubt) {
        let advice = match doubt {
            Doubt::Suspect => END_DEPLOYMENT,
            Doubt::Full => "delete data, add disk space, or raise the disk limit",
            _ => "repair that broker, or add another in its rack",
        };
        let why = format!("a replica would have to go to broker {broker} ({}); {advice}", doubt.label());
        self.leave(change.topic, change.now, (FindingCode::DoubtfulBroker, why));
    }

    fn leave(&mut self, topic: &TopicState, now: &PartitionState, reason: (FindingCode, String)) {
        self.left_alone.entry(reason).or_insert_with(|| LeftAlone::new(topic, now)).count += 1;
    }

    /// There are too few brokers for a partition.
    pub(super) fn lack_brokers(&mut self, change: &Change<'_>) {
        *self.unreachable.entry((change.set, change.slots.len())).or_default() += 1;
    }

    /// A partition gets more replicas than its rule has brokers for, so that some stay where they must not be.
    pub(super) fn outgrow(&mut self, change: &Change<'_>) {
        *self.outgrown.entry((change.set, change.slots.len())).or_default() += 1;
    }

    /// What cannot be reached, by pod.
    pub(super) fn unreachable(&self, judge: &Judge<'_>, pools: &Pools<'_>) -> Vec<Unreachable> {
        let row = |((set, factor), partitions): (&(usize, usize), &u64)| Unreachable {
            pod: judge.set(*set).and_then(|set| set.pod.clone()),
            replication_factor: *factor as u64,
            brokers: pools.count(*set) as u64,
            partitions: *partitions,
        };
        self.unreachable.iter().map(row).collect()
    }

    /// Returns the first reason for which partitions miss the goal, without their number.
    pub(super) fn first_reason(&self, judge: &Judge<'_>) -> Option<String> {
        if let Some((set, factor)) = self.unreachable.keys().next() {
            return Some(shortage(judge, *set, *factor, self.may_shrink));
        }
        let skipped =
            self.left_alone.iter().next().map(|((_, why), whose)| format!("{}: {why}", whose.first));
        skipped.or_else(|| self.narrow.as_ref().map(|_| NO_OTHER_RACK.into()))
    }

    /// All of it in sentences, and which rules do not count.
    pub(super) fn findings(
        &self,
        judge: &Judge<'_>,
        unreachable: &[Unreachable],
        to: Option<&[BrokerId]>,
    ) -> Vec<Finding> {
        let mut findings = Vec::new();
        if judge.eligibility().is_vacuous() {
            findings.push(Finding::new(FindingCode::VacuousIsolation, Severity::Warning, VACUOUS));
        }
        let has_rules = !judge.eligibility().active_rules().is_empty();
        for (row, (set, _)) in unreachable.iter().zip(self.unreachable.keys()) {
            findings.push(Finding::new(
                FindingCode::TooFewBrokers,
                Severity::Error,
                too_few(judge, row, *set, to, self.may_shrink),
            ));
        }
        for ((set, factor), partitions) in &self.outgrown {
            let message = format!(
                "{} can never satisfy the rule: {} has {}, RF {factor}",
                count_of("partition", *partitions),
                whose(judge.set(*set).and_then(|set| set.pod.as_deref()), has_rules),
                count_of("broker", judge.members(*set).map_or(0, |set| set.ids().len()))
            );
            findings.push(Finding::new(FindingCode::TooFewBrokers, Severity::Warning, message));
        }
        for ((code, why), whose) in &self.left_alone {
            // An optional move that these rule out takes nothing from the plan's safety.
            let is_harmless =
                matches!(code, FindingCode::MinIsrNeedsAllReplicas | FindingCode::UnavailableBrokerKept);
            let severity = if is_harmless && !self.skips_all { Severity::Info } else { Severity::Warning };
            findings.push(Finding::new(*code, severity, format!("skipped: {whose}: {why}")));
        }
        if let Some(whose) = &self.narrow {
            let message = format!("too few racks: {whose}: {NO_OTHER_RACK}");
            findings.push(Finding::new(FindingCode::RacksNarrow, Severity::Warning, message));
        }
        if self.left_narrow > 0 {
            let message = format!(
                "the plan leaves {} in too few racks, because a replica of each would overfill {}; add brokers to \
                 that rack, and then run rebalance",
                count_of("partition", self.left_narrow),
                named(&self.in_small_racks)
            );
            let finding = Finding::new(FindingCode::RacksNarrow, Severity::Info, message);
            findings.push(finding.with_brokers(self.in_small_racks.clone()));
        }
        if self.tiered_followers > 0 {
            let message = format!(
                "new replicas do not lead {} of tiered topics, because they may start with only part of the local \
                 log. Balance leaders once their local logs have filled",
                count_of("partition", self.tiered_followers)
            );
            findings.push(Finding::new(FindingCode::TieredFollowers, Severity::Info, message));
        }
        if self.internal > 0 {
            let message = format!(
                "skipped {} of internal topics, where the goal is not met. Name the topics, or include internal \
                 topics",
                count_of("partition", self.internal)
            );
            findings.push(Finding::new(FindingCode::InternalTopics, Severity::Warning, message));
        }
        findings
    }
}

/// Where the brokers of an eligible set are.
fn whose(pod: Option<&str>, has_rules: bool) -> String {
    match pod {
        Some(pod) => format!("pod {}", brief(pod)),
        None if has_rules => "the non-canary part of the cluster".into(),
        None => "the cluster".into(),
    }
}

/// What is missing, and what would do.
fn too_few(
    judge: &Judge<'_>,
    row: &Unreachable,
    set: usize,
    to: Option<&[BrokerId]>,
    may_shrink: bool,
) -> String {
    let Unreachable { pod, replication_factor, brokers, partitions } = row;
    let whose = whose(pod.as_deref(), !judge.eligibility().active_rules().is_empty());
    if let Some(to) = to {
        let why = if *brokers == 0 {
            format!("they must stay in {whose}")
        } else {
            "a broker holds only one replica of each".into()
        };
        return format!("{} cannot move to {}, because {why}", count_of("partition", *partitions), named(to));
    }
    let shortage =
        shortage(judge, set, usize::try_from(*replication_factor).unwrap_or(usize::MAX), may_shrink);
    format!("{} cannot reach the goal: {shortage}", count_of("partition", *partitions))
}

/// Says that a set has too few brokers for a replication factor, and in which racks it needs more.
fn shortage(judge: &Judge<'_>, set: usize, factor: usize, may_shrink: bool) -> String {
    let members = judge.members(set).map_or(&[][..], BrokerIndex::ids);
    let (takers, others): (Vec<BrokerId>, Vec<_>) = members.iter().partition(|id| judge.takes_replicas(**id));
    let racks_of = |ids: &[BrokerId]| -> BTreeSet<&str> {
        ids.iter().filter(|_| judge.knows_racks()).filter_map(|id| judge.broker(*id)?.rack.name()).collect()
    };
    // The racks that the set has lost come first, and then those that only the rest of the cluster has.
    let used = racks_of(&takers);
    let lost = &racks_of(&others) - &used;
    let open = if lost.is_empty() { &racks_of(&judge.lasting(judge.index().ids())) - &used } else { lost };
    let missing = factor.saturating_sub(takers.len()).max(1);
    let racks: Vec<String> = open.iter().map(|rack| format!("rack {}", brief(rack))).collect();
    let place = match racks.len() {
        0 => String::new(),
        count if count > missing => format!(" in {}", racks.join(" or ")),
        _ => format!(" in {}", joined(&racks)),
    };
    // Brokers that the set has already are the cheaper way out. `enforce` cordons those without a pod, but only in its plan.
    let has_rules = !judge.eligibility().active_rules().is_empty();
    let mut idle: Vec<&Broker> = others.iter().filter_map(|id| judge.broker(*id)).collect();
    idle.retain(|it| !judge.marks().is_retiring(it.id) && (it.pod.is_some() || !has_rules));
    let mut cheaper = String::new();
    for (action, is_stopped) in [("start", true), ("remove the cordon of", false)] {
        let ids: Vec<BrokerId> = idle.iter().filter(|it| it.cordoned != is_stopped).map(|it| it.id).collect();
        if !ids.is_empty() {
            cheaper = format!("{cheaper}{action} {}, or ", named(&ids));
        }
    }
    // A single replica is no way out, and a pod's topics have their other partitions elsewhere.
    let lower = match takers.len() {
        count @ 2.. if may_shrink && count < factor && !judge.confines(set) => format!(
            ", or first lower the replication factor to {count} with changeReplicationFactor, if fewer copies are enough"
        ),
        _ => String::new(),
    };
    format!(
        "{} has {} that can take replicas, RF {factor}; {cheaper}add {}{place}{lower}",
        whose(judge.set(set).and_then(|set| set.pod.as_deref()), has_rules),
        count_of("broker", takers.len()),
        count_of("broker", missing)
    )
}
