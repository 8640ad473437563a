//! The probe's topic: one partition led by each broker, and replicated within that broker's pod.

use alloc::{collections::BTreeMap, string::String, vec::Vec};
use serde::Serialize;

use super::request::ProbeThresholds;
use crate::{
    analysis::is_electable,
    cluster::{Broker, BrokerId},
    execute::{ActionKind, ClusterAction, observed::Observed},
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
    /// The actions that give each broker a partition to lead.
    pub actions: Vec<ClusterAction>,
    /// The brokers to probe, sorted by id.
    pub targets: Vec<ProbeTarget>,
    /// How long samples are needed.
    pub history_seconds: u32,
}

impl ProbeWork {
    /// Plans the topic. `full` is the snapshot that includes it, `pod_of` returns the pod of a broker, and
    /// `is_wanted` selects the brokers.
    pub(in crate::execute) fn new<'p>(
        full: &Snapshot,
        observed: &Observed<'_>,
        thresholds: &ProbeThresholds,
        pod_of: impl Fn(BrokerId) -> Option<&'p str>,
        is_wanted: impl Fn(BrokerId) -> bool,
    ) -> Self {
        let existing = partitions_of(full);
        let mut own: BTreeMap<BrokerId, &PartitionState> = BTreeMap::new();
        for now in existing {
            // An earlier run with other pods may have left partitions that span pods.
            if let Some(leader) = now.replicas.first()
                && now.replicas.iter().all(|id| pod_of(*id) == pod_of(*leader))
            {
                own.entry(*leader).or_insert(now);
            }
        }
        let mut pods: BTreeMap<Option<&str>, Vec<BrokerId>> = BTreeMap::new();
        for broker in observed.brokers.iter().filter(|broker| takes_replicas(broker) && is_wanted(broker.id))
        {
            pods.entry(pod_of(broker.id)).or_default().push(broker.id);
        }
        // Kafka requires the same number of replicas in every partition of a manual assignment.
        let smallest = pods.values().map(Vec::len).fold(MAX_REPLICAS, usize::min);
        let factor = existing.first().map_or(smallest, |now| now.replicas.len());
        let mut assignment = Vec::new();
        for ids in pods.values().filter(|ids| ids.len() >= factor) {
            let missing = ids.iter().enumerate().filter(|(_, id)| !own.contains_key(id));
            assignment
                .extend(missing.map(|(at, _)| ids.iter().cycle().skip(at).take(factor).copied().collect()));
        }
        let mut actions = Vec::new();
        if !assignment.is_empty() {
            let kind = if existing.is_empty() { ActionKind::CreateTopic } else { ActionKind::AddPartitions };
            let first = existing.len().try_into().unwrap_or(i32::MAX);
            actions.push(ClusterAction { assignment, ..ClusterAction::on(kind, PROBE_TOPIC, first) });
        }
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
        }
    }

    pub(in crate::execute) fn target(&self, broker: BrokerId) -> Option<&ProbeTarget> {
        self.targets.iter().find(|target| target.broker == broker)
    }
}

fn partitions_of(snapshot: &Snapshot) -> &[PartitionState] {
    snapshot.topics.as_ref().and_then(|state| state.topic(PROBE_TOPIC)).map_or(&[], |topic| &topic.partitions)
}

const fn takes_replicas(broker: &Broker) -> bool {
    !broker.fenced && !broker.cordoned
}
