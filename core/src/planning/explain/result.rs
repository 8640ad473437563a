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
    cluster::BrokerId,
    error::Error,
    placement::Spread,
    planning::place::{
        request::{Algorithm, spread_name},
        warning::PlacementWarning,
    },
    value::Decimal,
};

/// A placement with its reasons.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Explanation {
    /// The seed of the random stream.
    pub seed: Decimal,
    /// What placed.
    pub algorithm: Algorithm,
    /// What was placed together.
    #[serde(serialize_with = "spread_name")]
    #[cfg_attr(feature = "schema", schemars(with = "crate::planning::place::request::SpreadName"))]
    pub spread: Spread,
    /// The brokers, ascending by id.
    pub brokers: Vec<ExplainedBroker>,
    /// The topics, in the order of the request.
    pub topics: Vec<TopicExplanation>,
    /// What to know before the placement is used.
    pub warnings: Vec<PlacementWarning>,
}

/// A broker, as the placement saw it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ExplainedBroker {
    /// The id.
    pub id: BrokerId,
    /// Its rack.
    pub rack: Option<Arc<str>>,
    /// Its pod.
    pub pod: Option<Arc<str>>,
    /// Whether it is fenced.
    pub fenced: bool,
}

/// A topic that was placed, or why it was not.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(untagged)]
pub enum TopicExplanation {
    /// It was placed.
    Placed(ExplainedTopic),
    /// It could not be placed, under `errors: "report"`.
    Failed(UnplacedTopic),
}

/// A topic that could not be placed, and why. Other languages have it as an `ExplainedTopic` of which no more is known.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[serde(rename = "ExplainedTopic")]
#[cfg_attr(feature = "schema", schemars(rename = "UnplacedTopic"))]
#[non_exhaustive]
pub struct UnplacedTopic {
    /// The topic.
    pub name: String,
    /// Why it has no placement.
    pub error: Error,
}

/// A topic and the reasons of its placement.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ExplainedTopic {
    /// The topic.
    pub name: String,
    /// Replicas of each partition.
    pub replication_factor: i16,
    /// The specs, ascending.
    pub specs: Vec<ExplainedSpec>,
    /// The new partitions, ascending.
    pub partitions: Vec<ExplainedPartition>,
    /// How even other seeds would be: one for each set of eligible brokers, none if it was not asked for.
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
    /// How many partitions.
    pub count: u32,
    /// The pod they are confined to.
    pub pod: Option<Arc<str>>,
    /// The brokers they may use, ascending.
    pub eligible: Vec<BrokerId>,
    /// In how many racks these are.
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
    /// The pod it is confined to.
    pub pod: Option<Arc<str>>,
    /// The place of its spec among those of the topic.
    pub spec: usize,
    /// The replicas, the preferred leader first.
    pub replicas: Vec<ExplainedReplica>,
}

/// A replica, and why it is there.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ExplainedReplica {
    /// The broker.
    pub broker: BrokerId,
    /// Its rack.
    pub rack: Option<Arc<str>>,
    /// The sentence.
    pub why: String,
}

/// How evenly other seeds would place the partitions of one set of brokers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Resonance {
    /// The pod whose rule the partitions match.
    pub pod: Option<Arc<str>>,
    /// How many brokers the set has.
    pub brokers: usize,
    /// How many partitions of the topic are on it.
    pub partitions: u32,
    /// How many of the brokers lead in one cycle: as many partitions as there are unfenced brokers.
    pub can_lead: usize,
    /// How many partitions a broker leads, over all brokers that can lead and all seeds.
    pub leaders: Distribution,
    /// How many replicas a broker has, over all brokers and seeds.
    pub replicas: Distribution,
    /// The seeds.
    pub seeds: Seeds,
    /// The sentence.
    pub message: String,
}

/// What brokers carry over many seeds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Distribution {
    /// The least.
    pub min: usize,
    /// The middle.
    pub median: usize,
    /// What 95 of 100 do not pass.
    pub p95: usize,
    /// The most.
    pub max: usize,
}

/// Consecutive seeds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Seeds {
    /// The first.
    pub from: Decimal,
    /// How many.
    pub count: u32,
}
