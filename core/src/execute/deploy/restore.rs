//! Restores the replica order when a deployment is cancelled without an undo.

use alloc::{format, vec::Vec};

use super::{deployment::Deployment, leadership::Leadership, result::DeployStep, trust::Trusts};
use crate::execute::{StepStatus, observed::Observed};

/// How long the comparison is awaited, and how long all of it may take.
const COMPARISON_SECONDS: u64 = 20;
const RESTORE_SECONDS: u64 = 60;

/// Returns the next step of a cancellation that began at `since`.
pub(super) fn restore_order(
    deployment: &mut Deployment,
    observed: Option<&Observed<'_>>,
    since: u64,
    now: u64,
) -> DeployStep {
    let elapsed = now.saturating_sub(since);
    let (Some(observed), ..RESTORE_SECONDS) = (observed, elapsed) else {
        deployment.end_restoring();
        let message = "the deployment is cancelled, but the replica order is not restored; cancel it again";
        return DeployStep::new(StepStatus::Stopped, message);
    };
    // For a broker that has to apply its retention first, the time for the comparison begins after that.
    let is_awaited = |id| {
        deployment.history.as_ref().is_some_and(|it| {
            it.is_due(id) && elapsed < COMPARISON_SECONDS
                || it.awaits_retention(id, now.saturating_sub(COMPARISON_SECONDS))
        })
    };
    let mut actions = Vec::new();
    if !deployment.brokers.iter().any(|member| is_awaited(member.id)) {
        actions = Leadership::new(deployment, observed, &[]).commit(deployment, observed);
        if actions.is_empty() && !observed.hides_moves() {
            let trusts = Trusts::new(deployment);
            let result = if deployment.brokers.iter().any(|it| it.is_doubted) {
                ", but brokers that may run a bad build are still kept from leading. Cancel again with an undo \
                 command, or set allowSuspectLeaders if the fault is gone"
            } else if deployment.brokers.iter().any(|it| trusts.is_limited(it.id)) {
                ", but brokers that endanger data are still kept from leading"
            } else if deployment.reordered.is_empty() {
                ", and the replica order is restored; Kafka's next election lets every broker lead again"
            } else {
                "; partitions that someone else is reassigning are left alone"
            };
            deployment.end_restoring();
            return DeployStep::new(StepStatus::Cancelled, format!("the deployment is cancelled{result}"));
        }
    }
    let inspecting = deployment.inspecting(observed, now);
    DeployStep { actions, inspecting, ..DeployStep::new(StepStatus::Running, "restoring the replica order") }
}
