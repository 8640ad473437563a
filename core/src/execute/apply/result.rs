//! The result of one step of applying a plan.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use super::journal::ApplyJournal;
use crate::{
    analysis::{BrokerDisk, Cause, Counts, Finding, Judge, NotChecked, Verdict, causes},
    execute::{ClusterAction, InspectionWork, RuleRecord, RuleTopicSetup, StepStatus},
    state::Plan,
    value::Decimal,
};

/// The next step of applying a plan.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ApplyStep {
    /// The status of the run.
    pub status: StepStatus,
    /// What is happening, or why the run waits or has stopped.
    pub message: String,
    /// The actions to perform in order, once the journal is stored. Skip the rest if setting a config fails.
    pub actions: Vec<ClusterAction>,
    /// How far the run has come.
    pub progress: ApplyProgress,
    /// The journal to store and pass to the next call, or `None` if there is nothing to store.
    pub journal: Option<ApplyJournal>,
    /// With the status `confirm`, the partitions that will be reassigned.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub plan: Option<Plan>,
    /// With the status `confirm`, the saved plan that undoes the run. Store it before the journal.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rollback: Option<String>,
    /// The overall result of the findings: fine if there are no warnings or errors.
    pub verdict: Verdict,
    /// The number of findings of each severity.
    pub counts: Counts,
    /// Before a run, the findings from validating the plan. During it, a throttle that was just raised. After it, what
    /// was left undone.
    pub findings: Vec<Finding>,
    /// The causes of the findings, most harmful first.
    pub causes: Vec<Cause>,
    /// The checks that were skipped when the plan was validated.
    pub not_checked: Vec<NotChecked>,
    /// Before a run, the data and disk use of each broker that reported its log directories.
    pub disks: Vec<BrokerDisk>,
    /// With the status `confirm`, the first action for each topic that is created or grows, for Kafka to validate.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub creations: Vec<ClusterAction>,
    /// If not empty, the next snapshot needs only these topics and those that are being reassigned.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub next_topics: Vec<String>,
    /// With the status `confirm`, the records for the rule topic, if there is one. Write them before the first change.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub records: Vec<RuleRecord>,
    /// Whether the driver must not send `creations` for validation, because this controller may carry them out.
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    pub skips_validation: bool,
    /// Whether the run follows the request's `created`, and needs neither a journal nor the lease. The first of
    /// `creations` is then sent before the others, so only a dry run needs to validate it.
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    pub is_creation: bool,
    /// If set, read this from the brokers, and repeat the call with the answers added to `inspections`. Store nothing.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub inspecting: Option<InspectionWork>,
    /// With the status `confirm`, the throttle that the run starts with, in bytes per second. `None` if it has none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub throttle: Option<Decimal>,
    /// With the status `confirm`, the rule topic to create before the `records` are written.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rule_topic: Option<RuleTopicSetup>,
}

/// The progress of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ApplyProgress {
    /// Number of partitions that the plan changes or creates.
    pub partitions: u64,
    /// Number of partitions that have reached their target.
    pub done: u64,
    /// Number of partitions that this run is moving.
    pub moving: u64,
    /// The bytes to copy when the run began, or `None` if a size was unknown.
    pub bytes: Option<Decimal>,
    /// The bytes still to copy, or `None` if a size is unknown.
    pub bytes_left: Option<Decimal>,
    /// The estimated time left in seconds, from the throttle and the speed so far. `None` if unknown, or if a move
    /// makes no progress.
    pub seconds_left: Option<Decimal>,
    /// The rate at which the bytes left have fallen since the driver started, or `None` if they have not.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bytes_per_second: Option<Decimal>,
    /// Up to three moves in progress: first those that make no progress, then those with the most bytes left.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub slowest: Vec<MoveProgress>,
}

/// The progress of one move.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct MoveProgress {
    /// The topic.
    pub topic: String,
    /// The partition id.
    pub partition: i32,
    /// The bytes still to copy, or `None` if unknown.
    pub bytes_left: Option<Decimal>,
    /// Why the move makes no progress and what to do about it, or `None` if it does.
    pub problem: Option<String>,
}

impl ApplyStep {
    pub(super) fn new(status: StepStatus, message: impl Into<String>) -> Self {
        Self { status, message: message.into(), ..Self::default() }
    }

    pub(super) fn with_findings(mut self, mut findings: Vec<Finding>, judge: Option<&Judge<'_>>) -> Self {
        self.causes = causes(&mut findings, judge, None);
        self.counts = Counts::ordered(&mut findings);
        self.verdict = self.counts.verdict();
        Self { findings, ..self }
    }

    pub(super) fn rejected(findings: Vec<Finding>, judge: Option<&Judge<'_>>) -> Self {
        Self::new(StepStatus::Rejected, "the plan was rejected, and nothing was changed")
            .with_findings(findings, judge)
    }
}
