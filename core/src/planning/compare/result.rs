//! What [`compare`](crate::api::compare()) answers: a row for each choice.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use crate::{
    analysis::{FindingCode, Verdict},
    cluster::BrokerId,
    error::Error,
    value::{Decimal, Note},
};

/// A cluster, and what each choice would make of it.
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
    /// Brokers of the cluster.
    pub brokers: u64,
    /// The racks that they are in; none if the source cannot show racks.
    pub racks: Option<u64>,
    /// Topics.
    pub topics: u64,
    /// Partitions of all topics.
    pub partitions: u64,
    /// Replicas of all partitions.
    pub replicas: u64,
    /// The name of the canary pod.
    pub pod: String,
    /// The choices, in the order given.
    pub choices: Vec<ComparedChoice>,
    /// What the readers of the inputs had to say.
    pub notes: Vec<Note>,
}

/// A choice, and what it leads to.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ComparedChoice {
    /// Every how many partitions one is a canary.
    pub interval: i32,
    /// How many brokers the pod has; none where the brokers' own pods count and none of them is the canary pod.
    pub pod_size: Option<u64>,
    /// Whether the cluster can have such a pod; none if another error kept it from being seen.
    pub fits: Option<bool>,
    /// Why there is no outcome.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<Error>,
    /// The brokers of the pod, ascending.
    pub pod_brokers: Vec<BrokerId>,
    /// The racks that they are in; none if the source cannot show racks.
    pub pod_racks: Option<u64>,
    /// The seed of the placement, if topics are placed anew.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seed: Option<Decimal>,
    /// What it reaches and what it takes to get there.
    pub outcome: Option<ChoiceOutcome>,
}

/// What a canary deployment reaches once the plan of a choice has run, and what that plan costs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ChoiceOutcome {
    /// Fine if nothing but info was found.
    pub verdict: Verdict,
    /// What was found, each code once.
    pub findings: Vec<FindingCode>,
    /// Partitions that are canaries.
    pub canary_partitions: u64,
    /// Topics without one, as they have fewer partitions than the interval.
    pub topics_without: u64,
    /// Partitions with a replica on the pod's brokers as things stand.
    pub reached_now: u64,
    /// Partitions with a replica there after the plan: what a bad build on the pod can hurt.
    pub reached: u64,
    /// Those of them that the pod leads.
    pub led: u64,
    /// Those that take no write with `acks=all` while the whole pod is down.
    pub below_min_isr: u64,
    /// Partitions that break the rule after the plan too.
    pub misplaced: u64,
    /// Partitions whose replicas change.
    pub partitions_moved: u64,
    /// Replicas that are copied.
    pub replicas_moved: u64,
    /// Bytes that they copy; none if nothing is known of them.
    pub bytes_moved: Option<Decimal>,
    /// Partitions that move and whose bytes are not known: the sum leaves them out.
    pub sizes_unknown: u64,
    /// Partitions whose preferred leader changes.
    pub preferred_leader_changes: u64,
    /// Replicas on the fullest broker of the pod, after the plan.
    pub most_replicas_in_pod: u64,
    /// Replicas on the fullest other broker, after the plan.
    pub most_replicas_outside: u64,
}
