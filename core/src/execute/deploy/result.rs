//! The result of one step of a deployment.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use super::journal::DeployJournal;
use crate::{
    analysis::{Counts, Finding, LeaderCanary, RolloutStep, Verdict},
    cluster::BrokerId,
    execute::{
        BrokerComparison, ClusterAction, InspectionWork, ProbeMemory, ProbeVerdict, ProbeWork,
        RuleTopicSetup, StepStatus, TrafficWork,
    },
};

/// The next step of a deployment.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct DeployStep {
    /// The status of the deployment. It is `confirm` before the first restart, and again after the soak.
    pub status: StepStatus,
    /// What is happening, or why the deployment waits or has stopped.
    pub message: String,
    /// The actions to perform once the journal is stored. Stop any earlier command before starting new ones.
    pub actions: Vec<ClusterAction>,
    /// The brokers that have the new build or may have it, sorted by id.
    pub deployed: Vec<BrokerId>,
    /// The other brokers, sorted by id.
    pub remaining: Vec<BrokerId>,
    /// Whether the soak has passed and the deployment waits for `promote`.
    pub awaits_promotion: bool,
    /// During the soak or a pause, the seconds left. Otherwise `None`.
    pub seconds_left: Option<u32>,
    /// The journal to store and pass to the next call, or `None` if there is nothing to store.
    pub journal: Option<DeployJournal>,
    /// Before a deployment, the expected restart order.
    pub steps: Vec<RolloutStep>,
    /// The overall result of the findings: fine if there are no warnings or errors.
    pub verdict: Verdict,
    /// The number of findings of each severity.
    pub counts: Counts,
    /// Before a deployment, its obstacles and risks. At the promotion, an exposure that has grown over its limit.
    pub findings: Vec<Finding>,
    /// Those of `deployed` whose build is unknown, because a command failed or has not been seen to succeed.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub unconfirmed: Vec<BrokerId>,
    /// What the driver must do to collect samples, or `None` if it should not probe. Before the user's first consent,
    /// use it only to check the permissions.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub probing: Option<ProbeWork>,
    /// The probe's verdict on the brokers with the new build. After a failure, it is the verdict at that time.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub evidence: Option<ProbeVerdict>,
    /// Whether the deployment is being undone. An undo does not wait for the lease.
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    pub is_undoing: bool,
    /// The offsets that the driver must read, or `None` if it should read none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub watching: Option<TrafficWork>,
    /// What to pass to the next step, or `None` if the last one still holds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub memory: Option<ProbeMemory>,
    /// What the driver must read from the brokers themselves, or `None` if it should read nothing.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub inspecting: Option<InspectionWork>,
    /// The changes in the brokers since their restart, or `None` if they are not inspected.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub comparison: Option<BrokerComparison>,
    /// The brokers that are kept from leading, or `None` if there are none or that is still in progress.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hand_back: Option<HandBack>,
    /// Whether the deployment is unfinished, and which brokers other plans must not let lead. Pass this text to
    /// `lease_step`, which records it in the cluster.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub demotions: Option<String>,
    /// The leader canary, in the first step. It comes once more before the first restart, chosen by the measured traffic.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub leader_canary: Option<LeaderCanary>,
    /// Whether the replica lists are reordered for a leader canary that still waits for its usual share.
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    pub is_restricted: bool,
    /// In a driver's first call, the rule topic to create once the user has agreed. Then take the lease, and call again.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rule_topic: Option<RuleTopicSetup>,
}

/// The brokers that a deployment keeps from leading.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct HandBack {
    /// The brokers, sorted by id.
    pub brokers: Vec<BrokerId>,
    /// The number of partitions whose replicas are not in their original order.
    pub reordered: u32,
    /// The partitions that these brokers still lead, or would lead after an election, such as `orders-9`. At most 1,000 are named.
    pub not_helped: Vec<String>,
    /// A description with these figures.
    pub message: String,
}

impl DeployStep {
    pub(super) fn new(status: StepStatus, message: impl Into<String>) -> Self {
        Self { status, message: message.into(), ..Self::default() }
    }

    /// Sets the findings, with their counts and verdict.
    pub(super) fn with_findings(self, mut findings: Vec<Finding>) -> Self {
        let counts = Counts::ordered(&mut findings);
        Self { verdict: counts.verdict(), counts, findings, ..self }
    }

    /// Returns a request for consent, or a rejection if there is an error.
    pub(super) fn checked(message: String, findings: Vec<Finding>) -> Self {
        let mut step = Self::new(StepStatus::Confirm, message).with_findings(findings);
        if step.counts.error > 0 {
            step.status = StepStatus::Rejected;
            step.message = "the deployment was rejected, and no command was run".into();
        }
        step
    }
}
