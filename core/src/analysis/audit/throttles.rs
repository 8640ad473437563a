//! Finds the replication throttles that a reassignment has left behind.

use crate::{
    analysis::{Finding, FindingCode, Severity},
    state::{PartitionState, THROTTLED_REPLICAS, TopicState},
};

/// Reports a topic that lists throttled replicas while none of its partitions is moving.
pub(super) fn leftover_throttle(topic: &TopicState) -> Option<Finding> {
    let lists = THROTTLED_REPLICAS.map(|name| topic.config(name).unwrap_or_default().trim());
    if lists.iter().all(|list| list.is_empty()) || topic.partitions.iter().any(PartitionState::is_moving) {
        return None;
    }
    // Reassignment tools list single replicas, so a wildcard is more likely a standing policy.
    let is_policy = lists.iter().all(|list| matches!(*list, "" | "*"));
    let message = format_args!(
        "{}: replicas are throttled but none is moving, so they may catch up slowly after a restart; delete {} and {} \
         with kafka-configs",
        topic.name, THROTTLED_REPLICAS[0], THROTTLED_REPLICAS[1]
    );
    let severity = if is_policy { Severity::Info } else { Severity::Warning };
    Some(Finding::new(FindingCode::ThrottleLeftBehind, severity, message).with_topic(&topic.name))
}
