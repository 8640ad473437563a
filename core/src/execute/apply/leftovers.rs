//! Reports and removes the throttles that no reassignment uses, whoever has set them.

use alloc::vec::Vec;

use super::{
    journal::Side,
    throttles::{listed, set_list, set_rate},
};
use crate::{
    analysis::{Finding, FindingCode, Severity, idle_entries, idle_rates, leftover_rates},
    execute::{ClusterAction, observed::Observed},
    state::{THROTTLED_REPLICAS, TopicState},
};

/// Returns a warning for the unused rates, and one for each topic with unused entries.
pub(super) fn leftovers(observed: &Observed<'_>) -> Vec<Finding> {
    let topics = observed.state.topics.iter().filter(|topic| !cleared_lists(topic).is_empty()).map(|topic| {
        let message = format_args!(
            "{}: replicas that are not moving are throttled, so they may catch up slowly after a restart; remove the \
             throttle with podstripe apply --clear-throttles",
            topic.name
        );
        Finding::new(FindingCode::ThrottleLeftBehind, Severity::Warning, message).with_topic(&topic.name)
    });
    leftover_rates(observed.state, &observed.snapshot.throttles).into_iter().chain(topics).collect()
}

/// Returns the actions that remove the unused throttles.
pub(super) fn clear(observed: &Observed<'_>) -> Vec<ClusterAction> {
    let mut actions: Vec<ClusterAction> = observed.state.topics.iter().flat_map(cleared_lists).collect();
    for throttle in idle_rates(observed.state, &observed.snapshot.throttles) {
        for (side, rate) in [(Side::Leader, throttle.leader_rate), (Side::Follower, throttle.follower_rate)] {
            if rate.is_some() && observed.is_live(throttle.broker) {
                actions.push(set_rate(throttle.broker, side, None));
            }
        }
    }
    actions
}

fn cleared_lists(topic: &TopicState) -> Vec<ClusterAction> {
    let cleared = |name| {
        let text = topic.config(name)?;
        let (idle, mut kept) = (idle_entries(topic, text), listed(text));
        for entry in &idle {
            kept.remove(*entry);
        }
        (!idle.is_empty()).then(|| set_list(&topic.name, name, Vec::from_iter(kept).join(",")))
    };
    THROTTLED_REPLICAS.into_iter().filter_map(cleared).collect()
}
