//! What a plan is for, and how much it may move.

use alloc::{string::String, vec::Vec};

use crate::{cluster::BrokerId, state::TopicState};

/// The goal of a plan.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Goal {
    /// Move every partition to the brokers that its rule allows.
    Isolate,
    /// Move all replicas off these brokers. The ids must be sorted.
    Drain(Vec<BrokerId>),
    /// Set the replication factor of every partition.
    ReplicationFactor(usize),
    /// Replace duplicate replicas and those on unregistered brokers, and maximize rack spread.
    Fix,
    /// Give these brokers as many replicas as the others. The ids must be sorted.
    Fill(Vec<BrokerId>),
    /// Balance preferred leaders by reordering replicas.
    BalanceLeaders,
}

/// Limits on the size and scope of a plan.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
#[expect(clippy::struct_excessive_bools, reason = "they are independent options")]
pub struct Limits {
    /// Maximum number of replica moves.
    pub max_moves: Option<u64>,
    /// Maximum number of new replicas per broker.
    pub max_moves_per_broker: Option<u32>,
    /// Maximum number of bytes to copy. If set, partitions of unknown size are deferred to a later plan.
    pub max_bytes: Option<u64>,
    /// The topics to change, sorted. `None` means all except internal topics.
    pub topics: Option<Vec<String>>,
    /// The topics to skip, sorted.
    pub exclude_topics: Vec<String>,
    /// Whether to include internal topics when `topics` is `None`. A job that needs them always does.
    pub internal_topics: bool,
    /// Whether to plan for the partitions that can reach the goal if others cannot.
    pub partial: bool,
    /// Whether `rebalance` also copies partitions above the median size to spread their topics.
    pub spread_topics: bool,
    /// With [`Goal::Drain`], the only brokers that may receive replicas. `None` means all that are live.
    pub to: Option<Vec<BrokerId>>,
    /// Whether `rebalance` stops once the bytes are even.
    pub bytes_only: bool,
    /// With [`Goal::ReplicationFactor`], whether partitions with more replicas keep them.
    pub only_raises: bool,
}

/// Whether a plan may change a topic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Access {
    /// It may.
    Allowed,
    /// It is one of Kafka's internal topics, and nobody asked for them.
    Internal,
    /// The caller left it out.
    Excluded,
}

impl Limits {
    /// Whether they may leave partitions for another plan.
    pub(super) const fn bound_moves(&self) -> bool {
        self.max_moves.is_some() || self.max_moves_per_broker.is_some() || self.max_bytes.is_some()
    }

    /// Returns whether the caller has selected or excluded topics.
    pub(super) const fn has_topic_filter(&self) -> bool {
        self.topics.is_some() || !self.exclude_topics.is_empty()
    }

    /// Returns whether a topic is among the selected ones. Without a selection, all are.
    pub(super) fn selects(&self, topic: &TopicState) -> bool {
        self.topics.as_ref().is_none_or(|names| names.binary_search(&topic.name).is_ok())
    }

    /// Whether a topic may be changed.
    pub(super) fn access(&self, topic: &TopicState, is_internal: bool) -> Access {
        let topic = topic.name.as_str();
        let is_in = |topics: &[String]| topics.binary_search_by(|name| name.as_str().cmp(topic)).is_ok();
        match &self.topics {
            _ if is_in(&self.exclude_topics) => Access::Excluded,
            Some(topics) if !is_in(topics) => Access::Excluded,
            None if is_internal && !self.internal_topics => Access::Internal,
            _ => Access::Allowed,
        }
    }
}
