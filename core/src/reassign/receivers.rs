//! Reports the brokers that get no replica although the caller would expect it, and those that get some unexpectedly.

use alloc::{format, vec::Vec};

use super::{answer::Reassigned, goal::Goal, input::PlanInput};
use crate::{
    analysis::{Finding, FindingCode, Judge, Severity, canary_brokers},
    cluster::BrokerId,
    error::{are, count_of, named},
};

/// Returns whether the planner chooses the brokers that get replicas.
fn chooses_receivers(input: &PlanInput<'_>) -> bool {
    input.rebalances
        || (input.limits.to.is_none() && !matches!(input.goal, Goal::Fill(_) | Goal::BalanceLeaders))
}

/// Reports the brokers that the caller would expect to get replicas, and that get none.
pub(super) fn left_empty(judge: &Judge<'_>, input: &PlanInput<'_>, planned: &Reassigned) -> Option<Finding> {
    match input.goal {
        Goal::Fill(brokers) => unfillable(judge, brokers),
        _ if input.rebalances || !planned.unreachable.is_empty() => unused_retiring(judge, input.goal),
        _ => None,
    }
}

fn unfillable(judge: &Judge<'_>, brokers: &[BrokerId]) -> Option<Finding> {
    let ids: Vec<BrokerId> = brokers.iter().copied().filter(|id| !judge.takes_replicas(*id)).collect();
    let why = if ids.iter().all(|id| judge.is_cordoned(*id)) {
        "cordoned; delete the config cordoned.log.dirs with kafka-configs"
    } else {
        "down, shutting down or cordoned"
    };
    let message = format!("{} cannot be filled while {why}", named(&ids));
    (!ids.is_empty())
        .then(|| Finding::new(FindingCode::UnavailableBroker, Severity::Warning, message).with_brokers(ids))
}

/// Reports the running brokers that are retiring, other than those that this plan drains.
fn unused_retiring(judge: &Judge<'_>, goal: &Goal) -> Option<Finding> {
    let is_named = |id| matches!(goal, Goal::Drain(brokers) if brokers.contains(&id));
    let mut ids = judge.marks().retiring.clone();
    ids.retain(|id| judge.is_active(*id) && !is_named(*id));
    let message = format!(
        "nothing moves to {}, which {} retiring; fill returns a broker to service",
        named(&ids),
        are(ids.len())
    );
    (!ids.is_empty())
        .then(|| Finding::new(FindingCode::DrainedBroker, Severity::Info, message).with_brokers(ids))
}

/// Reports the empty brokers that get replicas without being named. Nothing tells a new one from one that was drained.
pub(super) fn filled_unnamed(
    judge: &Judge<'_>,
    input: &PlanInput<'_>,
    planned: &Reassigned,
) -> Option<Finding> {
    let pod = if *input.goal == Goal::Isolate { canary_brokers(judge, None) } else { Vec::new() };
    let ids: Vec<BrokerId> = planned.newly_used().filter(|id| !pod.contains(id)).collect();
    let message = format!(
        "replicas go to empty {}; if you have drained a broker to remove it, add it to the option retiring and \
         plan again",
        named(&ids)
    );
    (chooses_receivers(input) && !ids.is_empty())
        .then(|| Finding::new(FindingCode::EmptyBrokerFilled, Severity::Info, message).with_brokers(ids))
}

/// Reports the replicas that leave a cordoned broker, unless the plan is meant to drain it.
pub(super) fn moved_by_cordon(judge: &Judge<'_>, planned: &Reassigned) -> Option<Finding> {
    let drained = planned.goal.as_ref().map_or(&[][..], |goal| &goal.empties);
    let is_cordoned =
        |id: &BrokerId| judge.is_cordoned(*id) && judge.is_refused(*id) && !drained.contains(id);
    let copying = planned.moves.iter().filter(|it| !it.added.is_empty());
    let mut ids: Vec<BrokerId> = copying.flat_map(|it| &it.removed).copied().filter(is_cordoned).collect();
    let replicas = count_of("replica", ids.len());
    ids.sort_unstable();
    ids.dedup();
    let message = format!(
        "the plan moves {replicas} off cordoned {}, because a changed partition cannot keep a replica there",
        named(&ids)
    );
    (!ids.is_empty())
        .then(|| Finding::new(FindingCode::CordonAddsMoves, Severity::Info, message).with_brokers(ids))
}

/// Reports the brokers that are down and keep replicas in `fix` or `fill`, which cannot tell whether they will return.
pub(super) fn kept_while_down(judge: &Judge<'_>, planned: &Reassigned) -> Option<Finding> {
    let hosts = planned.brokers.iter().filter(|it| it.replicas_after > 0).map(|it| it.broker);
    let ids: Vec<BrokerId> = hosts.filter(|id| judge.broker(*id).is_some_and(|it| it.fenced)).collect();
    let message = format!(
        "replicas stay on {}, which {} down; use drain for a broker that will not return",
        named(&ids),
        are(ids.len())
    );
    (!ids.is_empty())
        .then(|| Finding::new(FindingCode::UnavailableBrokerKept, Severity::Info, message).with_brokers(ids))
}
