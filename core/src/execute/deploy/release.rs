//! Restores the replica order when a deployment is cancelled without an undo.
//!
//! The user may have repaired brokers by hand, so those that endanger data are compared once more. They stay at the end
//! of their lists only if they still do.

use alloc::{string::String, vec::Vec};

use super::{
    journal::Deployment, leadership::Leadership, request::DeployRequest, result::DeployStep,
    signs::not_in_sync, trust::Trusts,
};
use crate::execute::{StepStatus, inspection::restart::Restart, observed::Observed};

/// How long the comparison is awaited, and how long all of it may take.
const COMPARISON_SECONDS: u64 = 20;
const RELEASE_SECONDS: u64 = 60;

/// Begins the release, if any partition needs it.
pub(super) fn begin_release(deployment: &mut Deployment, observed: Option<&Observed<'_>>, now: u64) {
    deployment.experiment = None;
    if deployment.reordered.is_empty() {
        return;
    }
    deployment.releasing = Some(now);
    let Some((history, observed)) = deployment.history.as_mut().zip(observed) else { return };
    let with_losses = history.brokers_with_losses();
    for member in &mut deployment.brokers {
        let id = member.id;
        let is_suspect = history.is_unchecked(id) || history.is_endangering(id) || with_losses.contains(&id);
        if is_suspect && not_in_sync(&[id], observed, u64::MAX).is_none() {
            history.set_restart(id, Restart::Due { since: now });
        }
        member.is_doubted = false;
    }
}

/// Returns the next step of a cancellation.
pub(super) fn release(
    deployment: &mut Deployment,
    request: &DeployRequest,
    observed: Option<&Observed<'_>>,
) -> DeployStep {
    let Some(since) = deployment.releasing else {
        return DeployStep::new(StepStatus::Cancelled, "the deployment is cancelled");
    };
    let elapsed = request.now.saturating_sub(since);
    let Some(observed) = observed.filter(|_| elapsed < RELEASE_SECONDS) else {
        deployment.releasing = None;
        let message = "the deployment is cancelled, but the replica order is not restored; cancel it again";
        return DeployStep::new(StepStatus::Stopped, message);
    };
    let is_due = |id| {
        matches!(deployment.history.as_ref().and_then(|it| it.restart_of(id)), Some(Restart::Due { .. }))
    };
    let mut actions = Vec::new();
    if elapsed >= COMPARISON_SECONDS || !deployment.brokers.iter().any(|member| is_due(member.id)) {
        actions = Leadership::new(deployment, observed, &[]).commit(deployment, observed);
        if actions.is_empty() {
            let trusts = Trusts::new(deployment);
            let mut message = String::from("the deployment is cancelled");
            if deployment.reordered.is_empty() {
                message +=
                    ", and the replica order is restored; Kafka's next election lets every broker lead again";
            } else if deployment.brokers.iter().any(|it| trusts.is_limited(it.id)) {
                message += ", but brokers that endanger data are still kept from leading";
            } else {
                message += "; partitions that someone else is reassigning are left alone";
            }
            deployment.releasing = None;
            return DeployStep::new(StepStatus::Cancelled, message);
        }
    }
    DeployStep {
        actions,
        inspecting: deployment.inspecting(observed, request.now),
        ..DeployStep::new(StepStatus::Running, "restoring the replica order")
    }
}
