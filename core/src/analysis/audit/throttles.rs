//! Finds the replication throttles that a reassignment has left behind.

use alloc::{collections::BTreeSet, format, vec::Vec};

use crate::{
    analysis::{Finding, FindingCode, Severity, place_of},
    cluster::BrokerId,
    error::named,
    state::{BrokerThrottle, ClusterState, PartitionState, THROTTLED_REPLICAS, TopicState},
};

/// Reports a topic that lists throttled replicas while none of its partitions is moving.
pub(super) fn leftover_throttle(topic: &TopicState) -> Option<Finding> {
    let lists = THROTTLED_REPLICAS.map(|name| topic.config(name).unwrap_or_default().trim());
    if lists.iter().all(|list| list.is_empty()) || topic.partitions.iter().any(PartitionState::is_moving) {
        return None;
    }
    // Reassignment tools list single replicas, so a wildcard is more likely a standing policy.
    let is_policy = lists.iter().all(|list| matches!(*list, "" | "*"));
    let [leaders, followers] = THROTTLED_REPLICAS;
    let advice = if is_policy {
        format!("unless that is intended, delete {leaders} and {followers} with kafka-configs")
    } else {
        "remove the throttles with podstripe apply --clear-throttles".into()
    };
    let message = format_args!(
        "{}: replicas are throttled but none is moving, so they may catch up slowly after a restart; {advice}",
        topic.name
    );
    let severity = if is_policy { Severity::Info } else { Severity::Warning };
    Some(Finding::new(FindingCode::ThrottleLeftBehind, severity, message).with_topic(&topic.name))
}

/// Returns the entries of a list of throttled replicas whose partition is not moving. A wildcard is not one of them.
pub(crate) fn idle_entries<'t>(topic: &TopicState, list: &'t str) -> Vec<&'t str> {
    let is_idle = |entry: &&str| {
        entry.split_once(':').is_some_and(|(id, _)| {
            let now = id.parse().ok().and_then(|id| topic.partitions.get(place_of(topic, id)?));
            !now.is_some_and(PartitionState::is_moving)
        })
    };
    list.split(',').map(str::trim).filter(is_idle).collect()
}

/// Returns the throttles of the brokers that have a replication rate, but no replica that is moving or under a wildcard.
pub(crate) fn idle_rates<'t>(
    state: &ClusterState,
    throttles: &'t [BrokerThrottle],
) -> Vec<&'t BrokerThrottle> {
    let mut idle: Vec<_> =
        throttles.iter().filter(|it| it.leader_rate.is_some() || it.follower_rate.is_some()).collect();
    if idle.is_empty() {
        return idle;
    }
    let mut in_use: BTreeSet<BrokerId> = BTreeSet::new();
    for topic in &state.topics {
        let has_wildcard =
            THROTTLED_REPLICAS.iter().any(|name| topic.config(name).map(str::trim) == Some("*"));
        let partitions = topic.partitions.iter().filter(|now| has_wildcard || now.is_moving());
        in_use.extend(partitions.flat_map(|now| &now.replicas));
    }
    idle.retain(|throttle| !in_use.contains(&throttle.broker));
    idle
}

/// Reports the replication rates that no reassignment uses.
pub(crate) fn leftover_rates(state: &ClusterState, throttles: &[BrokerThrottle]) -> Option<Finding> {
    let brokers: Vec<BrokerId> =
        idle_rates(state, throttles).iter().map(|throttle| throttle.broker).collect();
    (!brokers.is_empty()).then(|| {
        let message = format!(
            "no reassignment uses the replication throttle rate of {}; remove it with podstripe apply --clear-throttles",
            named(&brokers)
        );
        Finding::new(FindingCode::ThrottleLeftBehind, Severity::Warning, message).with_brokers(brokers)
    })
}
