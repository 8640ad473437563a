//! The replicas and configs of the rule topic.

use alloc::{collections::BTreeMap, format, string::String, vec, vec::Vec};

use crate::{
    cluster::{Broker, BrokerId},
    error::Error,
    execute::action::ClusterAction,
    limits::MAX_RECORD_BYTES,
    placement::RULE_TOPIC,
    planning::place::{
        request::{PlaceRequest, TopicRequest},
        run::place,
    },
    state::{ClusterState, MIN_ISR, PartitionState, TopicState},
};

/// The configs without which the rule could be lost. A managed service may reject the others.
pub(crate) const REQUIRED_CONFIGS: [&str; 1] = ["cleanup.policy"];

/// Where the topic belongs.
pub(super) struct Layout {
    /// The brokers outside the isolated pods.
    stable: Vec<Broker>,
    pub(super) replicas: Vec<BrokerId>,
}

impl Layout {
    /// Chooses three of the stable brokers, or four if they are in two racks. It takes no more than another topic has,
    /// but at least two, so that the rule topic does not block a drain that the others allow.
    pub(super) fn new(stable: Vec<Broker>, topics: Option<&ClusterState>) -> Result<Self, Error> {
        let others = topics.iter().flat_map(|state| &state.topics).filter(|topic| topic.name != RULE_TOPIC);
        let highest =
            others.flat_map(|topic| &topic.partitions).map(PartitionState::target_count).max().unwrap_or(3);
        let most = if matches!(rack_sizes(stable.iter())[..], [first, second] if first.min(second) >= 2) {
            4
        } else {
            3
        };
        let factor = i16::try_from(highest.clamp(2, most).min(stable.len())).unwrap_or(1);
        let mut request = PlaceRequest::new(stable, vec![TopicRequest::new(RULE_TOPIC, 1, factor)], 0);
        request.rack_aware = request.brokers.iter().all(|broker| broker.rack.name().is_some());
        let replicas =
            place(&request)?.to_plan().entries.into_iter().flat_map(|entry| entry.replicas).collect();
        Ok(Self { stable: request.brokers, replicas })
    }

    /// Returns the reassignments of the partitions that have too few replicas, or one that is not on a stable broker.
    pub(super) fn moves(&self, topic: &TopicState) -> Vec<ClusterAction> {
        let is_fit = |replicas: &[BrokerId]| {
            replicas.len() >= self.replicas.len()
                && replicas.iter().all(|id| self.stable.iter().any(|it| it.id == *id))
        };
        let unfit = topic.partitions.iter().filter(|now| !is_fit(&now.replicas));
        unfit.map(|now| ClusterAction::reassign(RULE_TOPIC, now.partition, &self.replicas)).collect()
    }

    /// Returns configs that keep the topic small and readable by any client, and writable without one broker or rack.
    pub(super) fn configs(&self) -> BTreeMap<&'static str, String> {
        let racks = rack_sizes(self.stable.iter().filter(|broker| self.replicas.contains(&broker.id)));
        let lost = racks.iter().max().filter(|_| racks.len() > 1).map_or(1, |largest| *largest);
        let min_isr = format!("{}", self.replicas.len().saturating_sub(lost).max(1));
        let configs = [
            ("cleanup.policy", "compact"),
            ("compression.type", "uncompressed"),
            ("delete.retention.ms", "3600000"),
            ("max.message.bytes", &format!("{}", 2 * MAX_RECORD_BYTES)),
            ("message.timestamp.type", "LogAppendTime"),
            ("min.cleanable.dirty.ratio", "0.1"),
            ("min.compaction.lag.ms", "0"),
            (MIN_ISR, &min_isr),
            ("segment.ms", "600000"),
            ("unclean.leader.election.enable", "false"),
        ];
        configs.into_iter().map(|(name, value)| (name, value.into())).collect()
    }
}

/// Returns the number of brokers in each rack, or nothing unless all have one.
fn rack_sizes<'b>(brokers: impl Iterator<Item = &'b Broker>) -> Vec<usize> {
    let Some(mut racks) = brokers.map(|broker| broker.rack.name()).collect::<Option<Vec<_>>>() else {
        return Vec::new();
    };
    racks.sort_unstable();
    racks.chunk_by(|left, right| left == right).map(<[_]>::len).collect()
}
