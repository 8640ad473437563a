//! How many replicas must be in sync for a write to be taken (`min.insync.replicas`).

use crate::state::TopicState;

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
