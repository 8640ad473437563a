//! Tells trouble that a build has caused from the failure of a bystander, which is a broker with the old build.
//!
//! A bystander's failure holds the soak, which starts again once that broker is back in sync. A build can also crash its
//! peers, so a second such failure counts against it.

use alloc::{format, string::String, vec::Vec};

use super::{
    deployment::{Deployment, MemberState, Outage},
    request::DeployRequest,
    signs::not_in_sync,
    state::Position,
    transitions::Event,
    turn::{Outcome, Turn},
};
use crate::{
    analysis::lagging,
    cluster::BrokerId,
    error::named,
    execute::observed::Observed,
    state::{Leader, missing},
};

fn canaries(deployment: &Deployment) -> Vec<BrokerId> {
    deployment.ids(|member| member.state == MemberState::Finished)
}

/// Returns the bystanders that have gone down since the soak began, or do not answer. The driver notices a crash
/// seconds before the controller does.
fn absent(deployment: &Deployment, request: &DeployRequest, observed: &Observed<'_>) -> Vec<BrokerId> {
    let ids = [deployment.baseline.down(observed), request.unreachable.clone()].concat();
    missing(&ids, &canaries(deployment))
}

/// Returns whether a bystander may be delaying the requests of its peers, as a restart does.
pub(super) fn is_disturbed(
    deployment: &Deployment,
    request: &DeployRequest,
    observed: &Observed<'_>,
) -> bool {
    matches!(deployment.state.position(), Some(Position::Soak | Position::Approval))
        && (deployment.outage.as_ref().is_some_and(|it| !it.is_over)
            || !absent(deployment, request, observed).is_empty())
}

impl Turn<'_, '_> {
    /// Returns the outcome if something is wrong with the canary or the cluster. A failure begins with `prefix`.
    pub(super) fn trouble(&mut self, prefix: &str, failed_check: Option<String>) -> Option<Outcome> {
        let fail = |failure: String| Some(Outcome::Fail(format!("{prefix}{failure}")));
        if let Some(failure) = self.dropouts() {
            return fail(failure);
        }
        let (deployment, observed) = (&*self.deployment, self.observed);
        let baseline = &deployment.baseline;
        let behind = not_in_sync(&canaries(deployment), observed, baseline.offline);
        let decline = baseline.decline(&deployment.inventory.original(observed.state), observed);
        let mut failed = absent(deployment, self.request, observed);
        if behind.is_none() && decline.is_some() {
            failed.extend(self.lagging_bystanders());
        }
        failed.sort_unstable();
        failed.dedup();
        let symptom = behind.or(decline).or(failed_check);
        if let Some(Outage { brokers, is_over: false }) = &deployment.outage {
            let is_catching_up =
                symptom.is_some() && not_in_sync(brokers, observed, baseline.offline).is_some();
            if failed.is_empty() && !is_catching_up {
                return Some(Outcome::Advance(Event::BystanderReturned));
            }
            return Some(self.wait(&format!(
                "held: {} failed with the old build; the soak starts again once that is repaired, or now if you retry{}",
                named(brokers),
                self.excess_leaders()
            )));
        }
        let symptom = symptom?;
        if failed.is_empty() {
            return fail(symptom);
        }
        if deployment.outage.is_some() {
            return fail(format!(
                "{symptom}, and it is the second time that the old build fails beside the new one"
            ));
        }
        self.deployment.outage = Some(Outage { brokers: failed, is_over: false });
        Some(Outcome::Advance(Event::BystanderFailed))
    }

    /// Returns the brokers that are behind a leader with the old build. Behind a canary broker, that may be its fault.
    fn lagging_bystanders(&self) -> Vec<BrokerId> {
        let (canaries, observed) = (canaries(self.deployment), self.observed);
        let mut ids = Vec::new();
        for (_, now) in observed.partitions() {
            if !matches!(now.leader, Leader::Broker(id) if canaries.contains(&id)) {
                ids.extend(
                    lagging(now, |id| observed.is_live(id)).into_iter().filter(|id| observed.is_live(*id)),
                );
            }
        }
        missing(&ids, &canaries)
    }
}
