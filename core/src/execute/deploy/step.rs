//! One step of a deployment: resume the journal, and run stages until one has something to report.

use alloc::{format, string::String};

use super::{
    begin::{begin, digest},
    journal::{DeployJournal, Deployment, MemberState, Stage, Undoing},
    request::DeployRequest,
    result::DeployStep,
    signs::has_dropped_out,
    stages::{Outcome, Turn},
};
use crate::{
    analysis::{Finding, FindingCode, Severity},
    error::{Error, count_of, named},
    execute::{StepStatus, observed::Observed},
    state::{ids_where, missing},
};

/// Returns the next actions of a deployment, or the reason to wait or stop.
///
/// The first step checks the cluster and has no actions. A deployment that has failed starts again from the canary
/// pod unless `retry` is set. See [`execute`](crate::execute) for the driver's duties.
///
/// # Errors
/// Returns `INVALID_REQUEST` if the snapshot has no brokers or no ISR; `CONFLICTING_POD_RULES`.
pub fn deploy_step(request: &DeployRequest) -> Result<DeployStep, Error> {
    let observed = Observed::new(&request.cluster)?;
    let (cancels, retries) = (request.first && request.cancel, request.first && request.retry);
    let stored = request.journal.as_ref().map(|journal| &journal.0);
    let Some(stored) = stored.filter(|it| !it.has_ended() || cancels || retries && it.stage == Stage::Failed)
    else {
        return if cancels {
            Ok(DeployStep::new(StepStatus::Cancelled, "there is no deployment to cancel"))
        } else {
            begin(request, &observed)
        };
    };
    let other_build = (!cancels && request.first && stored.build != digest(&request.build)).then(|| {
        let message = "the journal holds an unfinished deployment with another command; resume it with that command, \
                       or cancel it";
        Finding::new(FindingCode::RunUnfinished, Severity::Error, message)
    });
    if let Some(finding) = observed.other_cluster("journal", stored.cluster_id.as_deref()).or(other_build) {
        return Ok(DeployStep::checked(String::new(), [finding].into()));
    }
    let mut deployment = stored.clone();
    let step = if cancels && !request.has_undo {
        if !deployment.has_ended() {
            deployment.enter(Stage::Failed, request.now);
        }
        DeployStep::new(StepStatus::Cancelled, "the deployment is cancelled")
    } else if deployment.undoing.is_some() && !request.has_undo {
        DeployStep::new(StepStatus::Stopped, "the deployment is being undone, which needs the undo command")
    } else {
        if cancels {
            undo(&mut deployment, Undoing::Cancelled, request.now);
        } else if request.first {
            resume(&mut deployment, request, &observed);
        }
        run(&mut Turn { request, observed: &observed, deployment: &mut deployment })?
    };
    let deployed = deployment.ids(|member| member.touched);
    let mut all = [deployment.ids(|_| true), ids_where(observed.brokers, |_| true)].concat();
    all.sort_unstable();
    let left_out = missing(&all, &deployment.ids(|member| member.state == MemberState::Finished));
    let step = if step.status == StepStatus::Done && !left_out.is_empty() {
        let message =
            format!("{}, but not to {}, which joined later or did not run", step.message, named(&left_out));
        DeployStep::new(StepStatus::Stopped, message)
    } else {
        step
    };
    let remaining = missing(&all, &deployed);
    Ok(DeployStep { deployed, remaining, journal: Some(DeployJournal(deployment)), ..step })
}

fn run(turn: &mut Turn<'_, '_>) -> Result<DeployStep, Error> {
    let now = turn.request.now;
    // Each pass finishes a broker, promotes, or fails at most twice, so the loop ends.
    loop {
        let outcome = match (turn.deployment.stage, &turn.deployment.undoing) {
            (Stage::Gate, _) => turn.gate()?,
            (Stage::Restart, _) => turn.restart(),
            (Stage::Elect, _) => turn.elect(),
            (Stage::Soak, _) => turn.soak(),
            (Stage::Approval, _) => turn.approval(),
            (Stage::Undone, Some(Undoing::Failed(failure))) => {
                return Ok(DeployStep::new(
                    StepStatus::Stopped,
                    format!("{failure}; the deployment was undone"),
                ));
            }
            (Stage::Undone | Stage::Failed, _) => {
                return Ok(DeployStep::new(StepStatus::Cancelled, "the deployment was undone"));
            }
            (Stage::Done, _) => {
                let count = count_of(
                    "broker",
                    turn.deployment.ids(|member| member.state == MemberState::Finished).len(),
                );
                return Ok(DeployStep::new(StepStatus::Done, format!("deployed to {count}")));
            }
        };
        match (outcome, turn.deployment.undoing.clone()) {
            (Outcome::Report(step), _) => return Ok(step),
            (Outcome::Enter(stage), _) => turn.deployment.enter(stage, now),
            (Outcome::Fail(failure), None) if turn.request.has_undo => {
                let message = format!("{failure}; undoing the deployment");
                undo(turn.deployment, Undoing::Failed(failure), now);
                return Ok(DeployStep::new(StepStatus::Running, message));
            }
            (Outcome::Fail(failure), undoing) => {
                turn.deployment.enter(Stage::Failed, now);
                let message = match undoing {
                    None => failure,
                    Some(Undoing::Cancelled) => format!("the undo failed: {failure}"),
                    Some(Undoing::Failed(first)) => format!("{first}; then the undo failed: {failure}"),
                };
                return Ok(DeployStep::new(StepStatus::Stopped, message));
            }
        }
    }
}

/// Turns a deployment round. The brokers with the new build are restarted again, the latest first.
fn undo(deployment: &mut Deployment, why: Undoing, now: u64) {
    if deployment.undoing.is_none() {
        deployment.brokers.reverse();
    }
    for member in &mut deployment.brokers {
        member.state = if member.touched { MemberState::Pending } else { MemberState::Skipped };
    }
    deployment.undoing = Some(why);
    deployment.enter(Stage::Gate, now);
}

/// Prepares a stored deployment for a new driver.
fn resume(deployment: &mut Deployment, request: &DeployRequest, observed: &Observed<'_>) {
    if request.retry {
        for member in &mut deployment.brokers {
            member.witness = None;
            member.state = match (member.state, observed.is_live(member.id)) {
                (MemberState::Restarting { .. }, _) => MemberState::Pending,
                (MemberState::Finished, false) if member.touched => MemberState::Pending,
                // It goes through the election again, and so gets a new witness.
                (MemberState::Finished, true) if member.touched => {
                    MemberState::Restarting { exited: true, seen: true }
                }
                (MemberState::Pending, false) if !member.touched && !member.canary => MemberState::Skipped,
                (state, _) => state,
            };
        }
        return deployment.enter(Stage::Elect, request.now);
    }
    let is_lost = |state| state == MemberState::Restarting { exited: false, seen: false };
    let unseen = |member: &&_| !has_dropped_out(member, observed);
    // The deadline of a command whose fate is unknown keeps running. Time without a driver does not count as a soak.
    if !deployment.brokers.iter().filter(unseen).any(|member| is_lost(member.state)) {
        deployment.enter(deployment.stage, request.now);
    }
}
