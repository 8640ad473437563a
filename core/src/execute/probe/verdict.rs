//! The result of comparing samples. A deployment's journal stores it, so a change here changes that format.

use alloc::{format, string::String, vec::Vec};
use serde::{Deserialize, Serialize};

use super::{
    status::{Judgment, ProbeReason, ProbeStatus},
    traffic::result::TrafficVerdict,
};
use crate::cluster::BrokerId;

/// A summary of samples.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ProbeFigures {
    /// The number of samples.
    pub samples: u32,
    /// The number of errors and timeouts.
    pub errors: u32,
    /// The number of acknowledged records that were missing.
    pub lost: u32,
    /// The number of records that came back changed.
    pub altered: u32,
    /// The median latency in the latest window, or `None` without a successful sample.
    pub median_millis: Option<u32>,
    /// The 90th percentile of the same.
    pub p90_millis: Option<u32>,
}

/// The verdict on one broker with the new build.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ProbedBroker {
    /// The broker.
    pub broker: BrokerId,
    /// Its status.
    pub status: ProbeStatus,
    /// The reason for the status.
    pub reason: ProbeReason,
    /// A description with the figures that decided.
    pub message: String,
    /// Its figures.
    pub figures: ProbeFigures,
}

impl ProbedBroker {
    pub(super) fn new(broker: BrokerId, (status, reason, what): Judgment, figures: ProbeFigures) -> Self {
        Self { broker, status, reason, message: format!("broker {broker} {what}"), figures }
    }
}

/// The verdict on a build.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ProbeVerdict {
    /// The worst status of any broker.
    pub status: ProbeStatus,
    /// The message of the first broker with that status, or a summary if all are good.
    pub message: String,
    /// The brokers with the new build, sorted by id.
    pub brokers: Vec<ProbedBroker>,
    /// The figures of all brokers with the old build, from the first sample of the new one.
    pub stable: ProbeFigures,
    /// The verdict on the applications' traffic, or `None` if it is not watched. `brokers` includes its result.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub traffic: Option<TrafficVerdict>,
    /// What the verdict does not cover, such as features that were not tested.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<String>,
}
