//! The topics that there are or will be, and how much of each is isolated.
//!
//! Interval `N` isolates `floor(P / N)` of `P` partitions. That is at most one of `N`, and less for every topic whose
//! count is no multiple of it: of 19 partitions at interval 10 it is 1, 5.3 %, not 10 %.

use alloc::string::String;
use serde::Serialize;

use super::super::Share;

/// A topic that there is or will be.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct PlannedTopic {
    /// The name.
    pub name: String,
    /// How many partitions.
    pub partitions: u32,
    /// Replicas of each.
    pub replication_factor: u32,
    /// Whether the request does not name it, and it is as Kafka makes it by default.
    pub assumed: bool,
}

impl PlannedTopic {
    /// A topic that the request names.
    #[must_use]
    pub fn new(name: impl Into<String>, partitions: u32, replication_factor: u32) -> Self {
        Self { name: name.into(), partitions, replication_factor, assumed: false }
    }

    /// A topic as Kafka makes it by itself.
    #[must_use]
    pub fn assumed(name: impl Into<String>, partitions: u32, replication_factor: u32) -> Self {
        Self { assumed: true, ..Self::new(name, partitions, replication_factor) }
    }
}

/// How much of a topic is isolated.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TopicExposure {
    /// The topic.
    pub topic: String,
    /// Its partitions.
    pub partitions: u64,
    /// Those that a rule matches, of all.
    pub isolated: Share,
    /// One of so many, where one interval is the only rule.
    pub intended: Option<Share>,
    /// Whether it is a topic of Kafka's own.
    pub internal: bool,
}
