//! The inputs and the result of a stage. Each stage either reports what is happening, or ends with an event.

use alloc::{format, string::String, vec::Vec};

use super::{
    deployment::Deployment, leadership::Leadership, request::DeployRequest, result::DeployStep,
    signs::dropouts, transitions::Event,
};
use crate::{
    analysis::Finding,
    cluster::BrokerId,
    execute::{ClusterAction, ProbeVerdict, ProbeWork, StepStatus, observed::Observed},
};

pub(super) const ELECTING: &str = "electing preferred leaders";

/// The result of a stage.
#[expect(clippy::large_enum_variant, reason = "only one exists at a time")]
pub(super) enum Outcome {
    Report(DeployStep),
    /// Reports that these brokers get their partitions back.
    Elect(Vec<BrokerId>),
    Advance(Event),
    Fail(String),
}

pub(super) fn running(message: String, actions: Vec<ClusterAction>) -> Outcome {
    Outcome::Report(DeployStep { actions, ..DeployStep::new(StepStatus::Running, message) })
}

pub(super) fn await_promotion(message: String, findings: Vec<Finding>) -> Outcome {
    let step = DeployStep::new(StepStatus::Confirm, message).with_findings(findings);
    Outcome::Report(DeployStep { awaits_promotion: true, ..step })
}

/// Waits for a safe state. Running out of time is not a failure of the build, so the deployment stays open.
pub(super) fn wait(reason: &str, waited: u64, limit: u64) -> Outcome {
    Outcome::Report(if waited < limit {
        DeployStep::new(StepStatus::Waiting, reason)
    } else {
        DeployStep::new(StepStatus::Stopped, format!("waited {limit} s: {reason}; run again to resume"))
    })
}

/// The inputs of a stage.
pub(super) struct Turn<'t, 'a> {
    pub(super) request: &'t DeployRequest,
    pub(super) observed: &'t Observed<'a>,
    pub(super) deployment: &'t mut Deployment,
    /// `None` without a probe, and during an undo.
    pub(super) probing: Option<&'t ProbeWork>,
    /// The probe's verdict on the brokers that have the new build, if there are any.
    pub(super) evidence: Option<&'t ProbeVerdict>,
}

impl Turn<'_, '_> {
    pub(super) const fn elapsed(&self) -> u64 {
        self.request.now.saturating_sub(self.deployment.since)
    }

    pub(super) fn wait(&self, reason: &str) -> Outcome {
        wait(reason, self.elapsed(), self.request.deadline())
    }

    /// Reports work in progress, which fails at the deadline.
    pub(super) fn work(&self, what: String, actions: Vec<ClusterAction>) -> Outcome {
        let deadline = self.request.deadline();
        if self.elapsed() < deadline {
            running(what, actions)
        } else {
            Outcome::Fail(format!("timed out after {deadline} s: {what}"))
        }
    }

    /// Returns whether the leaders or the replica order still have to change. `electing` get their partitions back.
    pub(super) fn is_leadership_pending(&mut self, electing: &[BrokerId]) -> bool {
        self.deployment.note_stopped();
        Leadership::new(self.deployment, self.observed, electing).is_pending()
    }

    pub(super) fn dropouts(&self) -> Option<String> {
        dropouts(self.deployment, self.request, self.observed)
    }
}
