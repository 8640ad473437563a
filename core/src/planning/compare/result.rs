//! What [`compare`](crate::api::compare()) answers: a row for each choice.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use crate::{
    analysis::{Finding, FindingCode, Overview, PodDisk, Verdict},
    cluster::BrokerId,
    error::Error,
    value::Decimal,
};

/// A cluster summary and the outcome of each choice.
///
/// ```json
/// {"brokers": 9, "racks": 3, "topics": 2, "partitions": 30, "replicas": 90, "pod": "canary-broker",
///  "choices": [{"interval": 10, "podSize": 3, "fits": true, "podBrokers": [1, 4, 7], "podRacks": 3, "outcome": {...}}],
///  "notes": []}
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Comparison {
    /// Number of brokers in the cluster.
    pub brokers: u64,
    /// Number of racks, or `None` if the input has no rack information.
    pub racks: Option<u64>,
    /// Number of topics.
    pub topics: u64,
    /// Total number of partitions.
    pub partitions: u64,
    /// Total number of replicas.
    pub replicas: u64,
    /// The name of the canary pod.
    pub pod: String,
    /// The choices, in the order given.
    pub choices: Vec<ComparedChoice>,
    /// Notes about the input.
    pub notes: Vec<Finding>,
    /// The first choices in words.
    pub overview: Overview,
}

/// A choice and its outcome.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ComparedChoice {
    /// The canary interval: every Nth partition is a canary.
    pub interval: i32,
    /// Number of brokers in the pod, or `None` if no size is given and no broker declares the pod.
    pub pod_size: Option<u64>,
    /// Whether the cluster has enough brokers and disk space for the choice, or `None` if another error prevented the check.
    pub fits: Option<bool>,
    /// The error that prevented an outcome, or `None` on success.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<Error>,
    /// The brokers in the pod, sorted by id.
    pub pod_brokers: Vec<BrokerId>,
    /// Number of racks in the pod, or `None` if racks are unknown.
    pub pod_racks: Option<u64>,
    /// The placement seed, or `None` unless topics are placed from scratch.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seed: Option<Decimal>,
    /// The blast radius and migration cost, or `None` on error.
    pub outcome: Option<ChoiceOutcome>,
}

/// The blast radius of a canary deployment after a choice's plan, and the cost of that plan.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ChoiceOutcome {
    /// The overall result: fine if there are no warnings or errors.
    pub verdict: Verdict,
    /// The distinct finding codes.
    pub findings: Vec<FindingCode>,
    /// Number of canary partitions.
    pub canary_partitions: u64,
    /// Number of topics with fewer partitions than the interval, and therefore no canary.
    pub topics_without: u64,
    /// Number of partitions that currently have a replica in the pod.
    pub reached_now: u64,
    /// Number of partitions with a replica in the pod after the plan, which a faulty build can affect.
    pub reached: u64,
    /// Number of partitions led by the pod after the plan.
    pub led: u64,
    /// Number of partitions that reject `acks=all` writes while the whole pod is down.
    pub below_min_isr: u64,
    /// Number of partitions that still violate the rule after the plan.
    pub misplaced: u64,
    /// Number of partitions whose replicas change.
    pub partitions_moved: u64,
    /// Number of new replicas to copy.
    pub replicas_moved: u64,
    /// Bytes to copy, or `None` if no size is known.
    pub bytes_moved: Option<Decimal>,
    /// Number of moved partitions of unknown size, which the byte total excludes.
    pub sizes_unknown: u64,
    /// Number of partitions whose preferred leader changes.
    pub preferred_leader_changes: u64,
    /// The highest replica count of any broker in the pod after the plan.
    pub most_replicas_in_pod: u64,
    /// The highest replica count of any broker outside the pod after the plan.
    pub most_replicas_outside: u64,
    /// The data and disk use of the pod and of the other brokers after the plan. Empty without replica sizes.
    pub disks: Vec<PodDisk>,
}
