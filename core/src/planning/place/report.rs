//! What a placement reports about the cluster that it was made for.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use crate::{
    analysis::{BrokerDisk, BrokerLoad, Finding, FindingCode, NotChecked, Severity, Verdict},
    error::Error,
    placement::IsolationRules,
};

/// The load of the whole cluster before and after a balanced placement, which is not the one that Kafka would choose.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", rename = "PlacementBalance")]
#[non_exhaustive]
pub struct Balance {
    /// The replicas and preferred leaders of each broker before the placement, sorted by id.
    pub before: Vec<BrokerLoad>,
    /// The same after the placement.
    pub after: Vec<BrokerLoad>,
    /// The disk use of each broker that reported its log directories. It grows only by the bytes that topics expect.
    pub disks: Vec<BrokerDisk>,
}

/// A topic of a topics file that the cluster already has.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ExistingTopic {
    /// The topic name.
    pub name: String,
    /// The differences from the file that the placement does not remove.
    pub differences: Vec<TopicDifference>,
}

/// A setting in which a topic differs from its file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TopicDifference {
    /// `"partitions"`, `"replicationFactor"`, `"replicaAssignment"`, or the name of a config. Replica lists are written
    /// as in `1:2,2:3`, for the partitions that both sides have.
    pub name: String,
    /// The value in the cluster.
    pub current: String,
    /// The value in the file.
    pub desired: String,
}

/// What the placer reports, and what `validate` reports for a placement on the cluster that it was made for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct PlacementCheck {
    /// The findings, most severe first.
    pub findings: Vec<Finding>,
    /// The checks that were skipped for lack of input.
    pub not_checked: Vec<NotChecked>,
}

impl PlacementCheck {
    /// Returns `Fine` if there is no error or warning.
    #[must_use]
    pub fn verdict(&self) -> Verdict {
        Verdict::of(&self.findings)
    }

    /// Reports rules that conflict. The placer does not notice them if it ignores one for lack of usable brokers.
    pub(crate) fn of_conflict(error: &Error) -> Self {
        let finding = Finding::new(FindingCode::ConflictingPodRules, Severity::Error, error);
        Self { findings: [finding].into(), not_checked: Vec::new() }
    }
}

#[derive(Clone, Debug)]
pub(crate) enum Check {
    Done(PlacementCheck),
    /// Only the brokers are known. The check runs on demand, because it takes longer than Kafka's placer.
    Deferred {
        rules: IsolationRules,
        rack_aware: bool,
        /// The placer's own findings.
        findings: Vec<Finding>,
    },
}
