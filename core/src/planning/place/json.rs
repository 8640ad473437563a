//! A placement as data: what becomes JSON and the objects of other runtimes.
//!
//! # Goals
//! 1. The structs here are the one place where the keys stand; serde's derive follows them.
//! 2. A million partitions are written straight from the flat list of replicas, row by row.
//! 3. What is counted over all replicas, the load, is counted when it is written, not when topics are placed.
//!
//! ```json
//! {"seed": "42", "algorithm": "striped", "spread": "controller",
//!  "eligible": [{"pod": null, "brokers": [1, 2, 3]}, {"pod": "canary", "brokers": [4, 5, 6]}],
//!  "topics": [{"name": "orders", "startPartition": 0, "replicationFactor": 3,
//!              "replicas": [[3, 1, 2], [1, 2, 3]],
//!              "specs": [{"start": 0, "count": 2, "pod": null, "eligible": 0}],
//!              "exposure": [{"pod": "canary", "confined": {"part": 0, "whole": 2, "percent": "0"},
//!                            "exposed": {"part": 0, "whole": 2, "percent": "0"}}]}],
//!  "load": [{"broker": 1, "rack": null, "pod": "stable", "leaders": 1, "replicas": 2}],
//!  "warnings": [{"code": "NO_ISOLATED_PARTITION", "message": "...", "topics": ["orders"]}]}
//! ```
//!
//! A topic that failed under `errors: "report"` has `name` and `error` alone. `eligible` of a spec is a place in
//! `eligible` of the answer: a set of a thousand brokers is written once, not once for each spec.

use alloc::vec::Vec;
use serde::{Serialize, Serializer};

use super::{
    exposure::{Exposure, PodIndex},
    request::{Algorithm, spread_name},
    result::Placement,
    topic::{TopicAnswer, TopicPlacement},
    warning::PlacementWarning,
};
use crate::{
    analysis::BrokerLoad,
    cluster::BrokerId,
    error::Error,
    placement::{Assignment, EligibleSet, Spread},
    value::Decimal,
};

impl Serialize for Placement {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        PlacementData::new(self, Lists::Within).serialize(serializer)
    }
}

/// Where the two lists of a topic are that grow with its partitions: its replicas and its specs.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Lists {
    /// In their places.
    Within,
    /// Beside the data: null stands in their places, so that whoever puts them in keeps the order of the keys; and
    /// without the load, which is a count over them.
    Beside,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
#[serde(rename = "Placement")]
pub(crate) struct PlacementData<'a> {
    seed: Option<Decimal>,
    algorithm: Algorithm,
    #[serde(serialize_with = "spread_name")]
    spread: Spread,
    eligible: Vec<EligibleSetData<'a>>,
    topics: Vec<TopicData<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    load: Option<Vec<BrokerLoad>>,
    warnings: &'a [PlacementWarning],
}

impl<'a> PlacementData<'a> {
    pub(crate) fn new(placement: &'a Placement, lists: Lists) -> Self {
        let Placement { seed, algorithm, spread, eligible, topics, warnings, .. } = placement;
        let pods = placement.pod_index();
        Self {
            seed: seed.map(Decimal::from),
            algorithm: *algorithm,
            spread: *spread,
            eligible: eligible.iter().map(EligibleSetData::from).collect(),
            topics: topics.iter().map(|topic| TopicData::new(placement, topic, &pods, lists)).collect(),
            load: (lists == Lists::Within).then(|| placement.load()),
            warnings,
        }
    }
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
#[serde(rename = "EligibleSet")]
struct EligibleSetData<'a> {
    pod: Option<&'a str>,
    brokers: &'a [BrokerId],
}

impl<'a> From<&'a EligibleSet> for EligibleSetData<'a> {
    fn from(set: &'a EligibleSet) -> Self {
        Self { pod: set.pod.as_deref(), brokers: &set.brokers }
    }
}

#[derive(Serialize)]
#[serde(untagged)]
enum TopicData<'a> {
    Placed(PlacedTopic<'a>),
    Failed(FailedTopic<'a>),
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct FailedTopic<'a> {
    name: &'a str,
    error: &'a Error,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct PlacedTopic<'a> {
    name: &'a str,
    start_partition: u32,
    replication_factor: i16,
    replicas: Option<Rows<'a>>,
    specs: Option<Specs<'a>>,
    exposure: Vec<Exposure<'a>>,
}

impl<'a> TopicData<'a> {
    fn new(placement: &'a Placement, topic: &'a TopicAnswer, pods: &PodIndex, lists: Lists) -> Self {
        let TopicAnswer { name, outcome } = topic;
        let placed = match outcome {
            Err(error) => return Self::Failed(FailedTopic { name, error }),
            Ok(placed) => placed,
        };
        let is_within = lists == Lists::Within;
        Self::Placed(PlacedTopic {
            name,
            start_partition: placed.assignment.start(),
            replication_factor: placed.replication_factor,
            replicas: is_within.then_some(Rows(&placed.assignment)),
            specs: is_within.then_some(Specs { placement, topic: placed }),
            exposure: pods.exposure(&placement.isolated_pods, placed),
        })
    }
}

/// The replicas, a row for each partition.
struct Rows<'a>(&'a Assignment);

impl Serialize for Rows<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.0.partitions().map(|(_, replicas)| replicas))
    }
}

/// The specs of a topic.
struct Specs<'a> {
    placement: &'a Placement,
    topic: &'a TopicPlacement,
}

impl Serialize for Specs<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.placement.specs(self.topic))
    }
}
