//! How many replicas must be in sync for a write to be taken (`min.insync.replicas`).

use alloc::vec::Vec;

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
    let mut counts = MinIsrCounts::default();
    for topic in &current?.topics {
        counts.add(topic, 1);
    }
    counts.most_common()
}

/// The number of topics that have each value, without the internal ones. It is sorted by value.
#[derive(Clone, Debug, Default)]
pub(crate) struct MinIsrCounts(Vec<(Option<u32>, i32)>);

impl MinIsrCounts {
    /// Counts a topic. A `sign` of -1 removes it.
    pub(crate) fn add(&mut self, topic: &TopicState, sign: i32) {
        if topic.name.starts_with("__") {
            return;
        }
        let value = known_min_isr(topic, None);
        let at = self.0.partition_point(|(other, _)| *other < value);
        match self.0.get_mut(at) {
            Some((other, count)) if *other == value => *count += sign,
            _ => self.0.insert(at, (value, sign)),
        }
    }

    pub(crate) fn most_common(&self) -> Option<u32> {
        self.0.iter().filter(|(_, count)| *count > 0).max_by_key(|(_, count)| *count)?.0
    }
}
