//! Undoes a build that has made the cluster unreadable, or has stopped its controller quorum.
//!
//! Without a controller, the metadata is frozen and shows dead brokers as live, so no restart is known to be safe. Waiting
//! would leave the bad build in place for good. The undo therefore goes on, in the order of least harm:
//!
//! 1. Brokers that do not answer while others do, all at once.
//! 2. Canary brokers, one at a time.
//! 3. Other brokers, one at a time, and only if downtime is allowed.
//!
//! A mistyped address looks just like such a cluster. So the undo starts only at an address where the cluster has been seen.

use alloc::{format, string::String, vec::Vec};

use super::{
    deployment::{Deployment, Member, MemberState},
    gate::start,
    request::DeployRequest,
    restart::{Commands, poll_commands},
    result::DeployStep,
    state::State,
    transitions::Intent,
    turn::{Outcome, running, wait},
};
use crate::{
    analysis::{Finding, FindingCode, Severity},
    execute::{StepStatus, observed::Observed},
    state::{Fact, Snapshot},
    value::brief,
};

/// How long the cluster must stay unreadable before an undo starts. A controller election takes less.
const SETTLE_SECONDS: u64 = 10;
/// How long an undone broker gets to make the cluster readable before the next one is undone.
const RESTART_SECONDS: u64 = 60;

/// Returns why the driver could not read the cluster at all, if it could not.
pub(super) fn why_unreadable(cluster: &Snapshot) -> Option<String> {
    let unknown = cluster.unknown.first().filter(|_| cluster.brokers.as_ref().is_none_or(Vec::is_empty))?;
    Some(format!("cannot read the cluster ({})", unknown.why))
}

/// Returns why a snapshot says nothing reliable about brokers and replicas, if it does not.
pub(super) fn unreliable(observed: &Observed<'_>) -> Option<String> {
    if observed.snapshot.quorum.is_none() && observed.hides_moves() {
        return Some("the controller does not answer".into());
    }
    observed.lacks(&[Fact::Topics, Fact::HiddenTopics]).filter(|_| observed.state.topics.is_empty())
}

/// Rejects an undo whose driver cannot read the cluster from the start, unless the journal has recorded its address.
pub(super) fn unknown_address(
    deployment: &Deployment,
    request: &DeployRequest,
    why: &str,
) -> Option<DeployStep> {
    let recorded = deployment.address.as_deref();
    let is_recorded = |server: &str| {
        recorded.is_some_and(|all| all.split(',').any(|it| it.trim().eq_ignore_ascii_case(server.trim())))
    };
    let is_known = request.address.as_deref().is_some_and(|given| given.split(',').any(is_recorded));
    if !request.first || !deployment.state.is_undoing() || is_known || request.allow_unseen_cluster {
        return None;
    }
    let seen = recorded
        .map_or_else(|| "has recorded no address".into(), |it| format!("has seen it at {}", brief(it)));
    let message = format!(
        "{why}, and the journal {seen}; check the address, or set allowUnseenCluster to undo without any check of min ISR"
    );
    let finding = Finding::new(FindingCode::WrongCluster, Severity::Error, message);
    Some(DeployStep::new(StepStatus::Rejected, "nothing was undone").with_findings([finding].into()))
}

/// Takes the place of the stages while the cluster's state is unknown.
pub(super) fn without_cluster(
    deployment: &mut Deployment,
    intent: Intent,
    request: &DeployRequest,
    why: &str,
) -> Outcome {
    if let State::Undoing { undo, .. } = &mut deployment.state {
        let unreadable_since = *undo.unreadable_since.get_or_insert(request.now);
        return undo_unchecked(deployment, request, why, unreadable_since);
    }
    // A driver that has never seen the cluster may only have the wrong address.
    let blames_build = intent == Intent::Continue && deployment.is_begun();
    // Until the promotion, an undo restarts only canary brokers, which needs no view of the cluster.
    if blames_build && request.has_undo && !deployment.state.is_promoted() {
        return Outcome::Fail(why.into());
    }
    Outcome::Report(DeployStep::new(StepStatus::Stopped, why))
}

/// Takes the next step of an undo without the gate's checks.
fn undo_unchecked(
    deployment: &mut Deployment,
    request: &DeployRequest,
    why: &str,
    unreadable_since: u64,
) -> Outcome {
    let now = request.now;
    let deadline = request.deadline();
    let elapsed = now.saturating_sub(deployment.since);
    match poll_commands(deployment, request) {
        Commands::Running(what) if elapsed < deadline => return running(what, Vec::new()),
        Commands::Running(what) => return Outcome::Fail(format!("timed out after {deadline} s: {what}")),
        Commands::Failed(failure) => return Outcome::Fail(failure),
        Commands::Ended => {}
    }
    let is_silent = |member: &Member| request.unreachable.contains(&member.id);
    let mut ids = deployment.ids(|member| member.is_pending() && is_silent(member));
    let mut patience = SETTLE_SECONDS;
    if ids.is_empty() {
        let next =
            deployment.brokers.iter().find(|it| it.is_pending() && (it.canary || request.allow_downtime));
        ids.extend(next.map(|member| member.id));
        if deployment.brokers.iter().any(Member::is_restarting) {
            patience = RESTART_SECONDS;
        }
    }
    if ids.is_empty() {
        let advice = deployment.next().map_or("", |_| "; allow downtime to undo the other brokers unchecked");
        return wait(&format!("{why}{advice}"), elapsed, deadline);
    }
    if elapsed.min(now.saturating_sub(unreadable_since)) < patience.min(deadline) {
        return Outcome::Report(DeployStep::new(
            StepStatus::Waiting,
            format!("{why}; the undo goes on shortly"),
        ));
    }
    // The earlier restarts have had their time, and these will erase their signs.
    for member in &mut deployment.brokers {
        if let MemberState::Restarting { seen, .. } = &mut member.state {
            *seen = true;
        }
    }
    start(deployment, &ids, now, |member| is_silent(member) || member.witness.is_none())
}
