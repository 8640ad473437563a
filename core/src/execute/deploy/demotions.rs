//! Decides which brokers the rule topic should record as demoted, so that other plans do not let them lead.

use alloc::vec::Vec;

use super::{deployment::Deployment, result::DeployStep, trust::Trusts};
use crate::{cluster::BrokerId, execute::StepStatus};

/// Returns the brokers that are kept from leading for longer than a restart. Cancelling ends a doubt about the build.
fn demoted(deployment: &Deployment, trusts: &Trusts<'_>) -> Vec<BrokerId> {
    deployment.ids(|member| {
        trusts.of_broker(member.id).is_lasting()
            || trusts.has_losses(member.id)
            || member.is_doubted && !trusts.is_cancelled
    })
}

/// Returns whether a deployment has ended and keeps no broker from leading.
pub(super) fn is_settled(deployment: &Deployment) -> bool {
    deployment.state.ending().is_some()
        && deployment.reordered.is_empty()
        && demoted(deployment, &Trusts::new(deployment)).is_empty()
}

/// Sets a step's `suspects` and `cleared`.
///
/// A broker that is in neither list keeps its record, which a deployment with another journal may have written.
pub(super) fn add_demotions(step: &mut DeployStep, deployment: &Deployment) {
    let is_cancelled = step.status == StepStatus::Cancelled || deployment.state.is_restoring();
    let trusts = Trusts::with_cancellation(deployment, is_cancelled);
    step.suspects = demoted(deployment, &trusts);
    step.cleared = deployment.ids(|member| {
        let has_known_build = if deployment.state.undo().is_some() {
            !member.touched
        } else {
            member.touched && member.confirmed
        };
        (has_known_build || is_cancelled)
            && !trusts.is_limited(member.id)
            && !step.suspects.contains(&member.id)
    });
}
