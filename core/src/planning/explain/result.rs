//! What `explain` answers.
//!
//! ```json
//! {"seed": "7", "algorithm": "striped", "spread": "controller",
//!  "brokers": [{"id": 3, "rack": "C", "pod": null, "fenced": false}],
//!  "topics": [{"name": "orders", "replicationFactor": 1,
//!              "specs": [{"start": 0, "count": 1, "pod": null, "eligible": [3], "racks": 1}],
//!              "partitions": [{"partition": 0, "pod": null, "spec": 0, "replicas": [
//!                  {"broker": 3, "rack": "C", "why": "leads: rack C is next in turn; its only unfenced broker"}]}],
//!              "resonance": [{"pod": null, "brokers": 1, "partitions": 1, "canLead": 1,
//!                             "leaders": {"min": 1, "median": 1, "p95": 1, "max": 1},
//!                             "replicas": {"min": 1, "median": 1, "p95": 1, "max": 1},
//!                             "seeds": {"from": "7", "count": 100}, "message": "..."}]}],
//!  "warnings": []}
//! ```

use alloc::{string::String, sync::Arc, vec::Vec};
use serde::Serialize;

use crate::{
    analysis::Overview,
    cluster::BrokerId,
    error::Error,
    findings::{Finding, Verdict},
    placement::Spread,
    planning::place::request::{Algorithm, spread_name},
    value::Decimal,
};

/// A placement with the reason for each replica.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Explanation {
    /// The seed of the random stream.
    pub seed: Decimal,
    /// The placement algorithm.
    pub algorithm: Algorithm,
    /// How partitions were grouped for placement.
    #[serde(serialize_with = "spread_name")]
    #[cfg_attr(feature = "schema", schemars(with = "crate::planning::place::request::SpreadName"))]
    pub spread: Spread,
    /// The brokers, sorted by id.
    pub brokers: Vec<ExplainedBroker>,
    /// The topics, in the order of the request.
    pub topics: Vec<TopicExplanation>,
    /// The errors and warnings among the findings.
    pub warnings: Vec<Finding>,
    /// Notes about the cluster.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub notes: Vec<Finding>,
    /// What was placed and what failed, in words.
    pub overview: Overview,
    /// `"fine"` if no finding is an error or a warning.
    pub verdict: Verdict,
    /// What the placer reports, and the doubts about the input.
    pub findings: Vec<Finding>,
}

/// A broker as seen by the placer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ExplainedBroker {
    /// The id.
    pub id: BrokerId,
    /// The broker's rack, or `None` if it has none or the rack is unknown.
    pub rack: Option<Arc<str>>,
    /// The broker's pod, or `None` if it has none.
    pub pod: Option<Arc<str>>,
    /// Whether the broker is fenced.
    pub fenced: bool,
}

/// A topic's explanation or placement error.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(untagged)]
pub enum TopicExplanation {
    /// The topic was placed.
    Placed(ExplainedTopic),
    /// The topic could not be placed. Occurs only with `errors: "report"`.
    Failed(UnplacedTopic),
}

/// A topic that could not be placed, and its error.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[serde(rename = "ExplainedTopic")]
#[cfg_attr(feature = "schema", schemars(rename = "UnplacedTopic"))]
#[non_exhaustive]
pub struct UnplacedTopic {
    /// The topic.
    pub name: String,
    /// The placement error.
    pub error: Error,
}

/// A topic and the reasons for its placement.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ExplainedTopic {
    /// The topic.
    pub name: String,
    /// The replication factor.
    pub replication_factor: i16,
    /// The runs of partitions that were placed together, in partition order.
    pub specs: Vec<ExplainedSpec>,
    /// The new partitions, sorted by id.
    pub partitions: Vec<ExplainedPartition>,
    /// The balance across seeds for each set of eligible brokers. Empty unless requested.
    pub resonance: Vec<Resonance>,
}

/// Consecutive partitions that were placed together.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ExplainedSpec {
    /// The id of the first partition.
    pub start: u32,
    /// Number of partitions.
    pub count: u32,
    /// The pod that the partitions are confined to, or `None` for partitions without a rule.
    pub pod: Option<Arc<str>>,
    /// The eligible brokers, sorted by id.
    pub eligible: Vec<BrokerId>,
    /// Number of racks with eligible brokers.
    pub racks: usize,
}

/// A partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ExplainedPartition {
    /// The id.
    pub partition: u32,
    /// The pod that the partition is confined to, or `None` if no rule matches it.
    pub pod: Option<Arc<str>>,
    /// The index of the partition's spec in the topic's `specs`.
    pub spec: usize,
    /// The replicas, the preferred leader first.
    pub replicas: Vec<ExplainedReplica>,
}

/// A replica and the reason for its placement.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ExplainedReplica {
    /// The broker.
    pub broker: BrokerId,
    /// The broker's rack, or `None` if it has none or the rack is unknown.
    pub rack: Option<Arc<str>>,
    /// The reason that this broker was chosen.
    pub why: String,
}

/// How evenly other seeds would place the partitions of one set of brokers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Resonance {
    /// The pod that the partitions are confined to, or `None` for partitions without a rule.
    pub pod: Option<Arc<str>>,
    /// Number of brokers in the set.
    pub brokers: usize,
    /// Number of the topic's partitions placed on the set.
    pub partitions: u32,
    /// Number of brokers that lead in one striping cycle, which has one partition per unfenced broker.
    pub can_lead: usize,
    /// Leaders per broker, across all seeds and all brokers that can lead.
    pub leaders: Distribution,
    /// Replicas per broker, across all seeds and brokers.
    pub replicas: Distribution,
    /// The seeds.
    pub seeds: Seeds,
    /// A human-readable description.
    pub message: String,
}

/// The distribution of broker load across seeds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Distribution {
    /// The minimum.
    pub min: usize,
    /// The median.
    pub median: usize,
    /// The 95th percentile.
    pub p95: usize,
    /// The maximum.
    pub max: usize,
}

/// Consecutive seeds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Seeds {
    /// The first seed.
    pub from: Decimal,
    /// Number of seeds.
    pub count: u32,
}
