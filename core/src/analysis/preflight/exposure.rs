//! The topics that there are or will be, and how much of each is isolated.
//!
//! Interval `N` isolates `floor(P / N)` of `P` partitions. That is at most one of `N`, and less for every topic whose
//! count is no multiple of it: of 19 partitions at interval 10 it is 1, 5.3 %, not 10 %.

use alloc::string::String;
use serde::Serialize;

use super::super::{Share, what_if::TopicKinds};

/// An existing or planned topic.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct PlannedTopic {
    /// The name.
    pub name: String,
    /// Number of partitions in the topic.
    pub partitions: u32,
    /// The replication factor.
    pub replication_factor: u32,
    /// Whether the topic is absent from the request and assumed to have Kafka's defaults.
    pub assumed: bool,
    /// The topic's own replica lists.
    pub(crate) manual: Option<crate::placement::Assignment>,
}

impl PlannedTopic {
    /// Creates a topic named in the request.
    #[must_use]
    pub fn new(name: impl Into<String>, partitions: u32, replication_factor: u32) -> Self {
        Self { name: name.into(), partitions, replication_factor, assumed: false, manual: None }
    }

    /// Creates a topic that Kafka is assumed to create automatically.
    #[must_use]
    pub fn assumed(name: impl Into<String>, partitions: u32, replication_factor: u32) -> Self {
        Self { assumed: true, ..Self::new(name, partitions, replication_factor) }
    }
}

/// Counts the topics that are not assumed.
pub(super) fn kinds_of<'t>(
    topics: impl IntoIterator<Item = &'t PlannedTopic>,
    is_exempt: impl Fn(&str) -> bool,
) -> TopicKinds {
    let mut kinds = TopicKinds::default();
    for topic in topics.into_iter().filter(|topic| !topic.assumed) {
        kinds.add(topic.partitions.into(), topic.replication_factor.into(), is_exempt(&topic.name));
    }
    kinds
}

/// How much of a topic is isolated.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TopicExposure {
    /// The topic.
    pub topic: String,
    /// Number of partitions in the topic.
    pub partitions: u64,
    /// Share of the topic's partitions that a rule matches.
    pub isolated: Share,
    /// The share that the interval implies, or `None` unless a single interval is the only rule and applies.
    pub intended: Option<Share>,
    /// Whether the topic is internal.
    pub internal: bool,
    /// Whether every rule in effect exempts the topic.
    pub exempt: bool,
}
