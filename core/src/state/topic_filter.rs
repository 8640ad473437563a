//! Some of a cluster's topics.

use alloc::{collections::BTreeSet, string::String};

use crate::placement::Exemptions;

/// A filter that selects topics.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TopicFilter {
    /// The topic names, or `None` for all topics.
    pub topics: Option<BTreeSet<String>>,
    /// Whether to include internal topics.
    pub internal: bool,
}

impl TopicFilter {
    /// All topics.
    pub const ALL: Self = Self { topics: None, internal: true };

    /// Returns whether the filter accepts a topic.
    #[must_use]
    pub fn accepts(&self, topic: &str) -> bool {
        (self.internal || !is_internal(topic))
            && self.topics.as_ref().is_none_or(|topics| topics.contains(topic))
    }
}

/// Whether a topic is one of those that Kafka makes for itself (`org.apache.kafka.common.internals.Topic.isInternal`).
pub(crate) fn is_internal(topic: &str) -> bool {
    Exemptions::INTERNAL.contains(topic)
}
