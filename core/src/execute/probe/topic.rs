//! The probe's topic: one partition led by each broker, and replicated within that broker's group.
//!
//! A group is a pod, or the part of a pod that has one build. With `acks=all`, a replica outside it would pass a slow
//! build's latency to the other side. A leader canary has no group of its own: other brokers replicate its partition,
//! which therefore stays online during its restart. It replicates just one of theirs, which tests it as a follower.

use alloc::{collections::BTreeMap, string::String, vec::Vec};
use serde::Serialize;

use super::{coordinators::FeatureTarget, request::ProbeThresholds};
use crate::{
    analysis::is_electable,
    cluster::{Broker, BrokerId},
    execute::{ActionKind, ClusterAction, observed::Observed},
    sorting::OrderBy as _,
    state::{Leader, PROBE_TOPIC, PartitionState, Snapshot},
};

const MAX_REPLICAS: usize = 3;

/// The topic never blocks a restart and stays small. Every other setting is inherited, so that a bad default shows.
const CONFIGS: [(&str, &str); 5] = [
    ("cleanup.policy", "delete"),
    ("compression.type", "producer"),
    ("min.insync.replicas", "1"),
    ("retention.ms", "600000"),
    ("segment.ms", "600000"),
];

/// A broker and its partition of the probe's topic.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ProbeTarget {
    /// The broker.
    pub broker: BrokerId,
    /// The partition id.
    pub partition: i32,
    /// Whether the broker leads the partition. Start probing once it does, and go on while it is listed.
    pub leads: bool,
}

/// A leader canary in the probe's topic.
#[derive(Clone, Copy)]
pub(in crate::execute) struct Apart {
    pub(in crate::execute) broker: BrokerId,
    /// The only other broker whose partition it replicates.
    pub(in crate::execute) follows: BrokerId,
}

/// What a driver must do to collect samples.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ProbeWork {
    /// The topic to write to. The driver deletes it when the run ends.
    pub topic: &'static str,
    /// The configs to create it with.
    pub configs: BTreeMap<String, String>,
    /// The actions that give each broker a partition to lead. A reassignment only changes followers, and may be left out.
    pub actions: Vec<ClusterAction>,
    /// The brokers to probe, sorted by id.
    pub targets: Vec<ProbeTarget>,
    /// How long samples are needed.
    pub history_seconds: u32,
    /// The features to test on each broker, if the driver tests any.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub features: Vec<FeatureTarget>,
}

impl ProbeWork {
    /// Plans the topic. `full` is the snapshot that includes it, `group_of` returns the group of a broker, `apart`
    /// is a leader canary, and `is_wanted` selects the brokers.
    pub(in crate::execute) fn new<'p>(
        full: &Snapshot,
        observed: &Observed<'_>,
        thresholds: &ProbeThresholds,
        group_of: impl Fn(BrokerId) -> (Option<&'p str>, bool),
        apart: Option<Apart>,
        is_wanted: impl Fn(BrokerId) -> bool,
    ) -> Self {
        let existing = partitions_of(full);
        let mut own: BTreeMap<BrokerId, &PartitionState> = BTreeMap::new();
        for now in existing {
            // An earlier run with other groups may have left partitions that span them.
            if let Some(leader) = now.replicas.first()
                && now.replicas.iter().all(|id| group_of(*id) == group_of(*leader))
            {
                own.entry(*leader).or_insert(now);
            }
        }
        let mut groups: BTreeMap<_, Vec<&Broker>> = BTreeMap::new();
        for broker in observed.brokers.iter().filter(|broker| is_probed(broker) && is_wanted(broker.id)) {
            groups.entry(group_of(broker.id)).or_default().push(broker);
        }
        // Kafka requires as many replicas in each new partition as the first has. So the smallest group comes first, and
        // the partitions of the others are grown afterwards.
        let mut groups: Vec<Vec<&Broker>> = groups.into_values().collect();
        groups.order_by_key(|group| group.len().min(MAX_REPLICAS));
        let is_apart = |id: BrokerId| apart.is_some_and(|it| it.broker == id);
        let size_of =
            |group: &Vec<&Broker>| group.iter().filter(|it| !is_apart(it.id)).count().clamp(1, MAX_REPLICAS);
        let smallest = groups.iter().map(size_of).fold(MAX_REPLICAS, usize::min);
        // An earlier run may have left partitions in which a leader canary follows other brokers.
        let has_wrong_follower = |leader: BrokerId, now: &PartitionState| {
            let apart = apart.filter(|it| observed.is_live(it.broker) && it.broker != leader);
            apart.is_some_and(|it| {
                now.replicas.len() > 1 && now.replicas.contains(&it.broker) != (it.follows == leader)
            })
        };
        let factor = existing.first().map_or(smallest, |now| now.replicas.len());
        let (mut assignment, mut growth) = (Vec::new(), Vec::new());
        for group in &groups {
            for (at, broker) in group.iter().enumerate() {
                match own.get(&broker.id) {
                    None if group.len() >= factor => assignment.push(replicas(group, at, factor, apart)),
                    Some(now)
                        if now.replicas.len() < size_of(group) || has_wrong_follower(broker.id, now) =>
                    {
                        let grown = replicas(group, at, size_of(group), apart);
                        growth.push(ClusterAction::reassign(PROBE_TOPIC, now.partition, &grown));
                    }
                    _ => {}
                }
            }
        }
        let mut actions = Vec::new();
        if !assignment.is_empty() {
            let kind = if existing.is_empty() { ActionKind::CreateTopic } else { ActionKind::AddPartitions };
            let first = existing.len().try_into().unwrap_or(i32::MAX);
            actions.push(ClusterAction { assignment, ..ClusterAction::on(kind, PROBE_TOPIC, first) });
        }
        actions.extend(growth);
        let due = own.values().filter(|now| is_electable(now, &now.replicas, |id| observed.is_live(id)));
        actions.extend(due.map(|now| ClusterAction::on(ActionKind::Elect, PROBE_TOPIC, now.partition)));
        let target = |(broker, now): (&BrokerId, &&PartitionState)| ProbeTarget {
            broker: *broker,
            partition: now.partition,
            leads: now.leader == Leader::Broker(*broker),
        };
        Self {
            topic: PROBE_TOPIC,
            configs: CONFIGS.iter().map(|(name, value)| ((*name).into(), (*value).into())).collect(),
            actions,
            targets: own.iter().map(target).collect(),
            history_seconds: thresholds.history_seconds(),
            features: Vec::new(),
        }
    }

    pub(in crate::execute) fn target(&self, broker: BrokerId) -> Option<&ProbeTarget> {
        self.targets.iter().find(|target| target.broker == broker)
    }
}

/// Returns `size` replicas from a group, led by the broker at `first`, in as many racks as possible.
fn replicas(group: &[&Broker], first: usize, size: usize, apart: Option<Apart>) -> Vec<BrokerId> {
    let mut left: Vec<&Broker> = group.iter().copied().cycle().skip(first).take(group.len()).collect();
    let mut chosen: Vec<&Broker> = Vec::new();
    let follower = left.iter().position(|it| apart.is_some_and(|apart| apart.broker == it.id));
    if let Some(at) = follower.filter(|at| *at > 0 && left.len() > size) {
        let canary = left.remove(at);
        if size > 1 && left.first().map(|leader| leader.id) == apart.map(|it| it.follows) {
            chosen = [left.remove(0), canary].into();
        }
    }
    while chosen.len() < size && !left.is_empty() {
        let is_elsewhere = |broker: &&Broker| chosen.iter().all(|other| other.rack != broker.rack);
        chosen.push(left.remove(left.iter().position(is_elsewhere).unwrap_or(0)));
    }
    chosen.iter().map(|broker| broker.id).collect()
}

/// Returns whether a broker's partition has no replica on other brokers that match.
pub(in crate::execute) fn is_clear_of(
    full: &Snapshot,
    target: &ProbeTarget,
    matches: impl Fn(BrokerId) -> bool,
) -> bool {
    let own = partitions_of(full).iter().filter(|now| now.partition == target.partition);
    !own.flat_map(|now| &now.replicas).any(|id| matches(*id))
}

fn partitions_of(snapshot: &Snapshot) -> &[PartitionState] {
    snapshot.topics.as_ref().and_then(|state| state.topic(PROBE_TOPIC)).map_or(&[], |topic| &topic.partitions)
}

/// Returns whether a broker gets a partition of the probe's topic. One that is shutting down does, as it will be back.
const fn is_probed(broker: &Broker) -> bool {
    !broker.fenced && !broker.cordoned
}
