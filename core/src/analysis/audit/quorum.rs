//! Checks the controller quorum, without which no partition can get a new leader.

use alloc::{format, string::String, vec, vec::Vec};

use crate::{
    analysis::{
        Finding, FindingCode, Judge, NotChecked, QuorumReach, Severity, retired_voters, with_replicas,
    },
    cluster::BrokerId,
    error::{listed, plural},
    state::{ClusterState, Quorum, missing},
    value::brief,
};

/// Reports the voters that are down, behind or retiring, or else a broker or rack that the majority depends on.
pub(super) fn quorum_at_risk(judge: &Judge<'_>, current: &ClusterState, quorum: &Quorum) -> Option<Finding> {
    let unhealthy = missing(&quorum.voters, &judge.healthy_voters(current, quorum));
    if !unhealthy.is_empty() {
        // It is no error, because the output of `--status` does not say which of the followers is behind.
        let message = format!(
            "the controller quorum has a voter that is down or behind; check node{} {}",
            plural(unhealthy.len()),
            listed(&unhealthy)
        );
        return Some(Finding::new(FindingCode::QuorumAtRisk, Severity::Warning, message));
    }
    if let Some(finding) = retired_voters(&quorum.voters, &judge.marks().retiring) {
        return Some(finding);
    }
    let message = format!(
        "if {} fails, the controller quorum loses its majority, and no partition can get a new leader",
        vital_part(judge, current, quorum)?
    );
    Some(Finding::new(FindingCode::QuorumAtRisk, Severity::Info, message))
}

/// Reports a quorum that certainly has no majority, once the `failing` brokers are down too.
pub(crate) fn lost_quorum(
    judge: &Judge<'_>,
    current: &ClusterState,
    quorum: &Quorum,
    failing: &[BrokerId],
) -> Option<Finding> {
    // The controller of a combined node can still vote while its broker is fenced.
    let mut down = quorum.lagging.as_ref().unwrap_or(&quorum.voters).clone();
    // The output of `--status` marks all followers if any is behind.
    let has_leader = quorum.leader.is_some_and(|id| !failing.contains(&id) && !down.contains(&id));
    if quorum.lagging.is_none() || has_leader && down.len() + 1 == quorum.voters.len() {
        let has_brokers = !judge.index().ids().is_empty();
        let unlisted = with_replicas(current, down.iter().filter(|id| has_brokers && !judge.is_up(**id)));
        down.retain(|id| judge.broker(*id).map_or(unlisted.contains(id), |broker| broker.fenced));
    }
    let down = missing(&quorum.voters, &missing(&missing(&quorum.voters, &down), failing));
    if down.is_empty() || 2 * down.len() < quorum.voters.len() {
        return None;
    }
    let message = format!(
        "without node{} {}, the controller quorum has no majority, so Kafka can neither elect leaders nor run a plan",
        plural(down.len()),
        listed(&down)
    );
    Some(Finding::new(FindingCode::QuorumLost, Severity::Error, message).with_brokers(down))
}

/// Names a voter, or else a rack, without which the quorum has no majority. The racks of dedicated controllers are unknown.
fn vital_part(judge: &Judge<'_>, current: &ClusterState, quorum: &Quorum) -> Option<String> {
    let is_lost_without = |fails: &dyn Fn(BrokerId) -> bool| {
        QuorumReach::new(judge, current, quorum, fails).keeps_majority == Some(false)
    };
    if let [only] = quorum.voters.as_slice()
        && judge.broker(*only).is_none()
    {
        return Some(format!("controller {only}"));
    }
    let brokers: Vec<BrokerId> = quorum.voters.iter().copied().filter(|id| judge.is_up(*id)).collect();
    // All voters are healthy, so one stands for all.
    let first = *brokers.first()?;
    if is_lost_without(&|id| id == first) {
        return Some(format!("broker {first}"));
    }
    let rack_of = |id| judge.broker(id).filter(|_| judge.knows_racks())?.rack.name();
    let mut racks = brokers.iter().filter_map(|id| rack_of(*id));
    let rack = racks.find(|rack| is_lost_without(&|id| rack_of(id) == Some(rack)))?;
    Some(format!("rack {}", brief(rack)))
}

/// Returns the checks that are skipped because the input does not show the voters' state or racks.
pub(super) fn unchecked_quorum(judge: &Judge<'_>, quorum: Option<&Quorum>) -> Vec<NotChecked> {
    let Some(quorum) = quorum else { return vec![NotChecked::QUORUM_HEALTH] };
    let has_dedicated = quorum.voters.iter().any(|id| judge.broker(*id).is_none());
    let mut skipped = Vec::new();
    if has_dedicated && quorum.lagging.is_none() {
        skipped.push(NotChecked::VOTERS);
    }
    // A smaller quorum needs all its voters, so their racks do not matter.
    if has_dedicated && judge.knows_racks() && quorum.voters.len() >= 3 {
        skipped.push(NotChecked::VOTER_RACKS);
    }
    skipped
}
