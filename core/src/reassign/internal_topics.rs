//! Decides whether a plan changes Kafka's internal topics without being told to.

use alloc::{format, vec::Vec};

use super::{answer::Reassigned, goal::Goal, input::PlanInput};
use crate::{
    analysis::{Finding, FindingCode, Judge, Severity},
    cluster::BrokerId,
    error::named,
    state::{PlanGoal, TopicState, is_internal},
};

/// Returns the internal topics that the caller has not excluded.
fn internal<'a>(input: &PlanInput<'a>) -> impl Iterator<Item = &'a TopicState> {
    let excluded = &input.limits.exclude_topics;
    input.current.topics.iter().filter(|topic| is_internal(&topic.name) && !excluded.contains(&topic.name))
}

/// Returns whether the job is incomplete without the internal topics.
pub(super) fn needs_internal_topics(judge: &Judge<'_>, input: &PlanInput<'_>, stated: &PlanGoal) -> bool {
    match input.goal {
        // A rule that exempts the internal topics asks for them to be kept out of its pod.
        Goal::Isolate => internal(input).all(|topic| judge.eligibility().exempts(&topic.name)),
        _ if input.limits.topics.is_some() => false,
        // A broker that returns to service gets back what a drain or demotion took.
        _ if !(stated.empties.is_empty() && stated.demotes.is_empty() && stated.restores.is_empty()) => true,
        Goal::Fix if !input.rebalances => has_lost_replica(judge, input),
        Goal::Fill(brokers) => gains_rack(judge, input, brokers),
        _ => input.rebalances && !input.limits.bytes_only && gains_rack(judge, input, judge.index().ids()),
    }
}

/// Returns whether an internal topic has a replica on an unregistered broker.
fn has_lost_replica(judge: &Judge<'_>, input: &PlanInput<'_>) -> bool {
    let mut partitions = internal(input).flat_map(|topic| &topic.partitions);
    partitions.any(|now| now.replicas.iter().any(|id| judge.broker(*id).is_none()))
}

/// Returns whether one of these brokers could give a partition of an internal topic another rack.
fn gains_rack(judge: &Judge<'_>, input: &PlanInput<'_>, brokers: &[BrokerId]) -> bool {
    internal(input).any(|topic| {
        topic.partitions.iter().any(|now| {
            let Ok(set) = judge.set_for(&topic.name, now.partition) else { return false };
            let is_in_other_rack = |id: &BrokerId| {
                judge.takes_replicas(*id)
                    && judge.misplaced(set, &[*id]).is_empty()
                    && now.replicas.iter().all(|own| judge.rack_number(*own) != judge.rack_number(*id))
            };
            judge.narrow(set, &now.replicas).is_some() && brokers.iter().any(is_in_other_rack)
        })
    })
}

/// Reports the empty brokers that `fill` or `rebalance` fills without the internal topics.
pub(super) fn without_coordinators(
    judge: &Judge<'_>,
    input: &PlanInput<'_>,
    planned: &Reassigned,
) -> Option<Finding> {
    let may_host = |id: &BrokerId| {
        internal(input).any(|topic| {
            judge.set_for(&topic.name, 0).is_ok_and(|set| judge.misplaced(set, &[*id]).is_empty())
        })
    };
    let ids: Vec<BrokerId> = planned.newly_used().filter(may_host).collect();
    let message = format!(
        "no coordinator moves to {}, because the plan skips internal topics; include them to spread the coordinators",
        named(&ids)
    );
    (!ids.is_empty())
        .then(|| Finding::new(FindingCode::InternalTopics, Severity::Info, message).with_brokers(ids))
}
