//! How many replicas must be in sync for a write to be taken (`min.insync.replicas`).

use alloc::collections::BTreeMap;

use crate::state::{ClusterState, TopicState};

const CONFIG: &str = "min.insync.replicas";

/// Returns the topic's `min.insync.replicas`, falling back to `given` and then to Kafka's default of 1.
#[must_use]
pub fn min_isr(topic: &TopicState, given: Option<u32>) -> u32 {
    known_min_isr(topic, given).unwrap_or(1)
}

/// The same, and none if neither is known.
pub(crate) fn known_min_isr(topic: &TopicState, given: Option<u32>) -> Option<u32> {
    topic.config(CONFIG).and_then(|value| value.parse().ok()).or(given)
}

/// Returns the value that a new topic inherits: the brokers' if it is given, and otherwise the one that most topics have.
pub(crate) fn default_min_isr(current: Option<&ClusterState>, given: Option<u32>) -> Option<u32> {
    if given.is_some() {
        return given;
    }
    let mut counts = BTreeMap::<Option<u32>, u64>::new();
    for topic in current?.topics.iter().filter(|topic| !topic.name.starts_with("__")) {
        *counts.entry(known_min_isr(topic, None)).or_default() += 1;
    }
    counts.into_iter().max_by_key(|(_, count)| *count)?.0
}
