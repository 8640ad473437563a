//! Finds in-sync replicas that have lost records, as after a build with a shorter retention.
//!
//! Kafka takes such a replica for healthy. If it becomes the leader, its followers delete those records too.
//!
//! Sizes alone prove no loss, because each broker rolls and deletes segments in its own time. So there are two degrees:
//!
//! | A replica is | If it lacks | Effect |
//! |---|---|---|
//! | short | half of the log, or both a tenth and a segment | an info, and planners prefer other leaders |
//! | hollow | both half and a segment | a warning, and podstripe does not elect it |

use alloc::{format, string::String, vec::Vec};

use super::{affected::AffectedReplicas, sizes::TopicSizes};
use crate::{
    analysis::{Finding, FindingCode, Severity, Sizes, Topics, located},
    cluster::BrokerId,
    state::{
        BASE_BYTES, ClusterState, PartitionState, RETENTION_BYTES, Row, SEGMENT_BYTES, TopicState,
        current_logs,
    },
};

/// Kafka's default for `segment.bytes`.
const DEFAULT_SEGMENT_BYTES: u64 = 1 << 30;

/// Kafka deletes every five minutes. With an hour's retention, that leaves replicas less than one part in this many apart.
const TOLERATED_PARTS: u64 = 10;

/// An in-sync replica that is clearly smaller than its leader.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ShortReplica {
    pub(crate) broker: BrokerId,
    pub(crate) is_hollow: bool,
}

const fn is_smaller(own: u64, whole: u64) -> bool {
    whole > BASE_BYTES && own < whole - whole / TOLERATED_PARTS
}

/// Returns whether a healthy replica can be this small, however large the others are.
fn is_cleaned_down_to(topic: &TopicState, bytes: u64) -> bool {
    let limit: Option<u64> = topic.config(RETENTION_BYTES).and_then(|it| it.parse().ok());
    topic.drops_local_segments()
        || topic.is_compacted()
        || topic.is_purged_by_streams()
        || limit.is_some_and(|limit| bytes >= limit)
}

impl TopicSizes<'_> {
    /// Returns whether any partition can have a short replica. This is much faster than looking at each.
    fn has_uneven_replicas(self) -> bool {
        self.logs.chunk_by(|left, right| left.partition == right.partition).any(|logs| {
            let sizes = || logs.iter().map(|log| log.size.unsigned_abs());
            is_smaller(sizes().min().unwrap_or(0), sizes().max().unwrap_or(0))
        })
    }

    /// Returns the short replicas of a partition.
    pub(crate) fn short_replicas(self, topic: &TopicState, now: &PartitionState) -> Vec<ShortReplica> {
        let mut found = Vec::new();
        let (Some(whole), Some(isr)) = (self.partition(now), &now.isr) else { return found };
        for log in current_logs(self.logs, now.partition) {
            let (broker, own) = (self.all.broker_of(log), log.size.unsigned_abs());
            if !is_smaller(own, whole) || !isr.contains(&broker) || is_cleaned_down_to(topic, own) {
                continue;
            }
            let segment =
                topic.config(SEGMENT_BYTES).and_then(|it| it.parse().ok()).unwrap_or(DEFAULT_SEGMENT_BYTES);
            let (lacks_half, lacks_segment) = (own < whole / 2, whole - own > segment);
            if lacks_half || lacks_segment {
                found.push(ShortReplica { broker, is_hollow: lacks_half && lacks_segment });
            }
        }
        found
    }

    /// Explains why a partition must not get these replicas, or elect the first, if that relies on a hollow one.
    pub(crate) fn risk_of_loss(
        self,
        topic: &TopicState,
        now: &PartitionState,
        target: &[BrokerId],
    ) -> Option<String> {
        let is_risk = |it: &ShortReplica| it.is_hollow && relied_on(now, target).contains(&it.broker);
        let id = self.short_replicas(topic, now).into_iter().find(is_risk)?.broker;
        Some(format!("its replica on broker {id} seems to have lost records; rebuild that first"))
    }
}

/// Returns the replicas of a target that may be elected first, or all of them if it lowers the replication factor.
pub(crate) fn relied_on<'t>(now: &PartitionState, target: &'t [BrokerId]) -> &'t [BrokerId] {
    if target.len() < now.target_count() {
        return target;
    }
    let lagging = now.lagging();
    let first_in_sync = target.iter().position(|id| !lagging.contains(id));
    first_in_sync.and_then(|at| target.get(..=at)).unwrap_or(target)
}

/// The short replicas that were found.
#[derive(Default)]
pub(crate) struct ShortReplicas {
    replicas: AffectedReplicas,
    has_hollow: bool,
}

impl ShortReplicas {
    /// Adds all those of a topic.
    pub(crate) fn add_topic(&mut self, topic: &TopicState, sizes: TopicSizes<'_>) {
        if sizes.has_uneven_replicas() {
            for now in &topic.partitions {
                self.add(topic, sizes, now, &now.replicas);
            }
        }
    }

    /// Adds those on these brokers.
    fn add(&mut self, topic: &TopicState, sizes: TopicSizes<'_>, now: &PartitionState, brokers: &[BrokerId]) {
        for short in sizes.short_replicas(topic, now).iter().filter(|it| brokers.contains(&it.broker)) {
            self.has_hollow |= short.is_hollow;
            self.replicas.add(&topic.name, now.partition, short.broker);
        }
    }

    /// Returns a finding of this severity, or an info if none is hollow.
    pub(crate) fn finding(self, severity: Severity) -> Option<Finding> {
        let severity = if self.has_hollow { severity } else { Severity::Info };
        self.replicas.finding(FindingCode::ReplicaLacksData, severity, |partitions, brokers| {
            format!(
                "in-sync replicas of {partitions} on {brokers} are clearly smaller than their leaders, so electing them may lose \
                 records; rebuild them, unless only expired records are missing"
            )
        })
    }
}

/// Reports all short replicas.
pub(crate) fn hollow_replicas(current: &ClusterState, sizes: &Sizes, severity: Severity) -> Option<Finding> {
    let mut found = ShortReplicas::default();
    for topic in &current.topics {
        found.add_topic(topic, sizes.of(topic));
    }
    found.finding(severity)
}

/// Reports the short replicas that a plan relies on.
pub(crate) fn hollow_in_plan(moves: &[Row<'_>], topics: &Topics<'_>, sizes: &Sizes) -> Option<Finding> {
    let mut found = ShortReplicas::default();
    for row in moves {
        if let Some((topic, now)) = located(topics, row) {
            found.add(topic, sizes.of(topic), now, relied_on(now, row.replicas));
        }
    }
    found.finding(Severity::Warning)
}
