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
//!              "exposure": [{"pod": "canary", "confined": {"part": 0, "whole": 2, "percent": "0", "percentNumber": 0},
//!                            "exposed": {"part": 0, "whole": 2, "percent": "0", "percentNumber": 0}}]}],
//!  "load": [{"broker": 1, "rack": null, "pod": "stable", "leaders": 1, "replicas": 2}],
//!  "warnings": []}
//! ```
//!
//! A topic that failed under `errors: "report"` has `name` and `error` alone. `eligible` of a spec is a place in
//! `eligible` of the answer: a set of a thousand brokers is written once, not once for each spec.

use alloc::{
    string::{String, ToString as _},
    vec::Vec,
};
use serde::{Serialize, Serializer};

use super::{
    exposure::{Exposure, PodIndex},
    report::{Balance, ExistingTopic, PlacementCheck},
    request::spread_name,
    result::Placement,
    topic::{TopicAnswer, TopicPlacement},
};
use crate::{
    analysis::{BrokerLoad, Finding, NotChecked, Overview, Verdict},
    cluster::BrokerId,
    error::Error,
    placement::{Assignment, EligibleSet, Spread},
    state::as_configs,
    value::{Complete, Decimal, Number, ToJson as _, WithNumbers},
};

impl Serialize for Placement {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        PlacementData::<true>::new(self, Lists::Within).serialize(serializer)
    }
}

impl Placement {
    /// Returns the JSON without the check and the fields about a cluster, so that `podstripe/place` does not link them.
    #[doc(hidden)]
    #[must_use]
    pub fn to_subset_json(&self) -> String {
        PlacementData::<false>::new(self, Lists::Within).to_json()
    }
}

crate::schema::schema_as!(Placement => PlacementData<'static, true>);

/// Where the two lists of a topic are that grow with its partitions: its replicas and its specs.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Lists {
    /// In their places.
    Within,
    /// Beside the data: null stands in their places, so that whoever puts them in keeps the order of the keys; and
    /// without the load, which is a count over them.
    Beside,
}

/// The result of `place`.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[serde(rename = "Placement")]
pub(crate) struct PlacementData<'a, const FULL: bool> {
    /// The random seed. The same request and seed give the same placement.
    #[cfg_attr(feature = "schema", schemars(with = "Decimal"))]
    seed: Option<Decimal>,
    /// The placement algorithm.
    #[cfg_attr(feature = "schema", schemars(with = "super::request::Algorithm"))]
    algorithm: &'static str,
    /// How partitions were passed to the placer.
    #[serde(serialize_with = "spread_name")]
    #[cfg_attr(feature = "schema", schemars(with = "crate::planning::place::request::SpreadName"))]
    spread: Spread,
    /// The broker sets that the specs refer to.
    eligible: Vec<EligibleSetData<'a>>,
    /// The topics, in request order.
    topics: Vec<TopicData<'a>>,
    /// The load that this placement puts on each broker, sorted by broker.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schemars(with = "Vec<BrokerLoad>", !skip_serializing_if))]
    load: Option<Vec<BrokerLoad>>,
    /// The errors and warnings among the findings. Without `findings`, only those that the placer reports.
    warnings: &'a [Finding],
    /// Notes about the input. Omitted if there are none.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    notes: &'a [Finding],
    /// With `balance`, the load of the whole cluster before and after.
    #[serde(skip_serializing_if = "is_omitted::<FULL, _>")]
    #[cfg_attr(feature = "schema", schemars(with = "Option<Balance>"))]
    balance: Option<WithNumbers<'a, Balance>>,
    /// With a topics file, its topics that the cluster already has.
    #[serde(skip_serializing_if = "is_omitted::<FULL, _>")]
    existing: Option<&'a [ExistingTopic]>,
    /// The cluster that the placement was made for, if its id is known.
    #[serde(skip_serializing_if = "is_omitted::<FULL, _>")]
    cluster_id: Option<&'a str>,
    /// True if the placement may grow topics whose partition count others depend on.
    #[serde(skip_serializing_if = "is_omitted::<FULL, _>")]
    allow_protected_growth: Option<bool>,
    /// The limit on disk use that was given. Later checks use it too.
    #[serde(skip_serializing_if = "is_omitted::<FULL, _>")]
    max_disk_percent: Option<u32>,
    /// `"fine"` if no finding is an error or a warning. `placeFlat` and `podstripe/place` do not run the check,
    /// and the JSON of a request with only brokers and rules leaves it out.
    #[serde(skip_serializing_if = "is_omitted::<FULL, _>")]
    verdict: Option<Verdict>,
    /// What the placer reports, and what `validate` reports for the placement.
    #[serde(skip_serializing_if = "is_omitted::<FULL, _>")]
    findings: Option<Vec<Finding>>,
    /// The checks that were skipped for lack of input.
    #[serde(skip_serializing_if = "is_omitted::<FULL, _>")]
    not_checked: Option<Vec<NotChecked>>,
    /// The result in a few lines for people. It comes with the verdict.
    #[serde(skip_serializing_if = "is_omitted::<FULL, _>")]
    overview: Option<Overview>,
}

#[expect(clippy::ref_option, reason = "serde passes a reference to the field")]
const fn is_omitted<const FULL: bool, T>(field: &Option<T>) -> bool {
    !FULL || field.is_none()
}

impl<'a, const FULL: bool> PlacementData<'a, FULL> {
    /// The fields write their own numbers, so that the adapter does not visit each replica.
    pub(crate) fn new(placement: &'a Placement, lists: Lists) -> Complete<Self> {
        let Placement { seed, spread, eligible, topics, warnings, .. } = placement;
        let pods = placement.pod_index();
        let check = if FULL && placement.shows_check && lists == Lists::Within {
            Some(placement.check().into_owned())
        } else {
            None
        };
        let verdict = check.as_ref().map(PlacementCheck::verdict);
        let overview = check.as_ref().map(|check| placement.overview_with(check));
        let (findings, not_checked) = check.map(|check| (check.findings, check.not_checked)).unzip();
        Complete(Self {
            seed: seed.map(Decimal::from),
            algorithm: placement.algorithm_name(),
            spread: *spread,
            eligible: eligible.iter().map(EligibleSetData::from).collect(),
            topics: topics.iter().map(|topic| TopicData::new(placement, topic, &pods, lists)).collect(),
            load: (lists == Lists::Within).then(|| placement.load()),
            warnings,
            notes: &placement.notes,
            balance: placement.balance.as_ref().map(WithNumbers::all),
            existing: placement.existing.as_deref(),
            cluster_id: placement.cluster_id.as_deref().filter(|_| placement.shows_check),
            allow_protected_growth: placement.allows_protected_growth.then_some(true),
            max_disk_percent: placement.max_disk_percent,
            verdict,
            findings,
            not_checked,
            overview,
        })
    }
}

/// The brokers that may host a group of partitions.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[serde(rename = "EligibleSet")]
struct EligibleSetData<'a> {
    /// The pod, or `None` for partitions that no rule matches.
    pod: Option<&'a str>,
    /// The broker ids.
    brokers: &'a [BrokerId],
}

impl<'a> From<&'a EligibleSet> for EligibleSetData<'a> {
    fn from(set: &'a EligibleSet) -> Self {
        Self { pod: set.pod.as_deref(), brokers: &set.brokers }
    }
}

#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(untagged)]
enum TopicData<'a> {
    Placed(PlacedTopic<'a>),
    Failed(FailedTopic<'a>),
}

/// A topic that could not be placed, with `errors: "report"`.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
struct FailedTopic<'a> {
    /// The topic name.
    name: &'a str,
    /// The reason.
    error: &'a Error,
}

/// A topic that was placed.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
struct PlacedTopic<'a> {
    /// The topic name.
    name: &'a str,
    /// The id of the first new partition.
    start_partition: u32,
    /// The number of replicas per partition.
    replication_factor: i16,
    /// The replicas of each new partition, preferred leader first.
    #[cfg_attr(feature = "schema", schemars(with = "Rows<'static>"))]
    replicas: Option<Rows<'a>>,
    /// The runs of partitions that were placed together.
    #[cfg_attr(feature = "schema", schemars(with = "Specs<'static>"))]
    specs: Option<Specs<'a>>,
    /// The share of the topic that each isolated pod can affect.
    exposure: Vec<Exposure<'a>>,
    /// The configs to create the topic with.
    #[serde(serialize_with = "as_configs", skip_serializing_if = "<[_]>::is_empty")]
    #[cfg_attr(feature = "schema", schemars(with = "alloc::collections::BTreeMap<String, String>"))]
    configs: &'a [(String, String)],
    /// The expected size of each new replica in bytes, if the topic states its size.
    #[serde(skip_serializing_if = "Option::is_none")]
    partition_bytes: Option<Decimal>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schemars(skip))]
    partition_bytes_number: Option<Number>,
    /// The replicas of the partitions that a growing topic already has, if the cluster shows them.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    existing_replicas: &'a [Vec<BrokerId>],
    /// True if the replicas are the topic's own `replicaAssignment`.
    #[serde(skip_serializing_if = "Option::is_none")]
    manual: Option<bool>,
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
            configs: &placed.configs,
            partition_bytes: placed.partition_bytes.map(Into::into),
            partition_bytes_number: placed.partition_bytes.map(|bytes| Number::of(&bytes.to_string())),
            existing_replicas: &placed.existing_replicas,
            manual: placed.manual.then_some(true),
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

crate::schema::schema_as!(Rows<'_> => Vec<Vec<BrokerId>>);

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

crate::schema::schema_as!(Specs<'_> => Vec<super::result::Spec<'static>>);
