//! The result of `recommend`.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use crate::{
    analysis::{Counts, Finding, LeaderCanary, NotChecked, Overview, Share, Verdict},
    cluster::BrokerId,
    placement::{Exemptions, IsolationRule},
    state::as_rule,
    value::Decimal,
};

/// The recommended canary pod and interval, with alternatives.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Recommendation {
    /// The overall result: fine if the input is complete and the advice works. That is a leader canary, or a first choice
    /// with no doubtful broker and a plan that `apply` accepts.
    pub verdict: Verdict,
    /// The number of findings of each severity.
    pub counts: Counts,
    /// Problems with the input, and if no choice works, the reason and the remedy. Each choice has its own findings.
    /// If the first choice is advised, its findings are repeated here, where its trade-offs are infos.
    pub findings: Vec<Finding>,
    /// The name of the canary pod.
    pub pod: String,
    /// The highest acceptable share of partitions with a replica in the pod, in percent.
    pub max_exposure_percent: u32,
    /// The topics that stay out of the pod in every choice. The current rule keeps its own exemptions.
    pub exempt: ExemptTopics,
    /// The choices that work: the best one, and then alternatives. Empty if none works.
    pub choices: Vec<RecommendedChoice>,
    /// If no choice works, the closest one that can be planned. Otherwise `None`.
    pub nearest: Option<RecommendedChoice>,
    /// Which pod sizes work with which intervals, for a chart. Cells other than those of `choices` are estimates.
    pub grid: Vec<GridCell>,
    /// The checks that were skipped for lack of input.
    pub not_checked: Vec<NotChecked>,
    /// Notes about the input.
    pub notes: Vec<Finding>,
    /// The pod and rule that the cluster has, or `None` if it has none. They are also the first choice if they work and meet
    /// the request's constraints. Otherwise their findings say why they do not work.
    pub current: Option<RecommendedChoice>,
    /// The overview of the leader canary if that is preferred, or else of the first choice or of why there is none.
    pub overview: Overview,
    /// The canary that needs no pod, or `None` if the cluster has fewer than three live brokers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub leader_canary: Option<LeaderCanary>,
    /// Whether the leader canary is advised, because no pod works or the first choice would strain the other brokers.
    pub prefers_leader_canary: bool,
}

/// The topics that a canary rule does not apply to, in the form that its `exempt` accepts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[non_exhaustive]
pub struct ExemptTopics {
    /// The topics that are exempt by name, sorted.
    pub topics: Vec<String>,
    /// The prefixes of exempt topic names, sorted.
    pub prefixes: Vec<String>,
    /// Whether Kafka's internal topics are exempt.
    pub internal: bool,
}

impl From<&Exemptions> for ExemptTopics {
    fn from(exemptions: &Exemptions) -> Self {
        let (topics, prefixes) = (exemptions.topics().to_vec(), exemptions.prefixes().to_vec());
        Self { topics, prefixes, internal: exemptions.has_internal() }
    }
}

/// A canary pod and interval, with the outcome and cost of the plan that `isolate` makes for them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct RecommendedChoice {
    /// What the choice is best at.
    pub tradeoff: Tradeoff,
    /// The canary interval: every Nth partition is a canary.
    pub interval: u32,
    /// The brokers in the pod, sorted by id.
    pub pod_brokers: Vec<BrokerId>,
    /// Number of racks in the pod, or `None` if racks are unknown.
    pub pod_racks: Option<u64>,
    /// What a bad build on these brokers can reach today.
    pub before: PodExposure,
    /// What it can reach after the plan.
    pub after: PodExposure,
    /// Number of new replicas to copy.
    pub replicas_moved: u64,
    /// Bytes to copy, or `None` if no size is known.
    pub bytes_moved: Option<Decimal>,
    /// Number of moved partitions of unknown size, which the byte total excludes.
    pub sizes_unknown: u64,
    /// The fullest disk after the plan among those of known use, or `None` if there is none.
    pub fullest_disk: Option<FullestDisk>,
    /// The data on an average pod broker as a percentage of that on another broker. Without sizes, this counts replicas.
    pub pod_load_percent: String,
    /// The topics that are not exempt and get no canary partition, sorted.
    pub topics_without: Vec<String>,
    /// The first error or warning of each kind that `preflight` and `isolate` report for the choice, what it
    /// strains, and what `audit` reports about balance and disks after the plan.
    pub findings: Vec<Finding>,
    /// The contents of `pods.json`, which assigns every broker to a pod.
    pub pods_json: String,
    /// The contents of `podstripe.toml`, which sets the rule and names `pods.json`.
    pub settings_toml: String,
    /// The canary rule, with its pod and exemptions.
    #[serde(serialize_with = "as_rule")]
    #[cfg_attr(feature = "schema", schemars(with = "crate::state::RuleData<'static>"))]
    pub rule: IsolationRule,
    /// The pods and the rule as the configs of KIP-1095: one file for each broker, and one for the controllers.
    pub server_properties: Vec<PropertiesFile>,
    /// The topics that get a canary partition.
    pub coverage: Coverage,
    /// What the choice does better than the current pod and rule. Its cost is the data to copy. Empty without a current pod.
    pub gains: Vec<String>,
    /// The fullest disk today among those of known use, or `None` if there is none.
    pub fullest_disk_before: Option<FullestDisk>,
    /// The use of the fullest disk after the plan, as a percentage of today's. Without capacities, disks count as equal.
    pub peak_load_percent: String,
    /// How evenly the racks are used, or `None` unless at least two hold data.
    pub rack_balance: Option<RackBalance>,
    /// The sum of its costs in points, where lower is better. `None` for the current pod and the closest choice.
    pub score: Option<i32>,
    /// The main reason why it ranks behind the first choice. `None` for that one, and beside a current pod.
    pub drawback: Option<String>,
    /// Its benefit, cost and findings in words.
    pub overview: Overview,
}

/// The disk use of the fullest rack as a percentage of that of the emptiest. Without capacities, disks count as equal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct RackBalance {
    /// Today, over all brokers.
    pub before_percent: String,
    /// After the plan, over the brokers outside the pod.
    pub after_percent: String,
}

/// How much of a cluster a canary rule tests. Exempt topics are not counted.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Coverage {
    /// The topics with a canary partition.
    pub topics: Share,
    /// The kinds of topic in the cluster of which none has a canary partition, sorted: `compacted`, `tiered`,
    /// `compression zstd` and the like, and `replication factor 2` and the like.
    pub kinds_without: Vec<String>,
}

/// Lines to add to a `server.properties` file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[non_exhaustive]
pub struct PropertiesFile {
    /// The file name: `broker-ID.properties` or `controllers.properties`.
    pub name: String,
    /// The contents.
    pub contents: String,
}

/// What a choice is best at.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum Tradeoff {
    /// The choice with the best score.
    EvenLoad,
    /// The most topics get a canary partition.
    MostTopics,
    /// The plan copies the fewest bytes.
    FewestBytes,
    /// The pod has more brokers than the replication factor, so topics can be created while one restarts.
    SpareBroker,
    /// The fewest partitions are exposed.
    LowestExposure,
    /// The cluster already has this pod and rule.
    Current,
}

/// The partitions that a bad build in the pod can reach.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PodExposure {
    /// The partitions with a replica in the pod.
    pub partitions: Share,
    /// The bytes in those partitions, or `None` if no size is known.
    pub bytes: Option<Decimal>,
    /// Their share of the bytes in all partitions in percent, or `None` if no partition is known to hold data.
    pub bytes_percent: Option<String>,
    /// Number of partitions that go offline if the whole pod fails.
    pub offline: u64,
    /// The bytes per second written to the partitions in the pod, as a share of all writes. Needs write rates.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub writes: Option<Share>,
}

/// The broker whose disk is fullest.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[non_exhaustive]
pub struct FullestDisk {
    /// The broker id.
    pub broker: BrokerId,
    /// Its disk use in percent, including other files.
    pub percent: String,
}

/// Whether a pod size works with an interval.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct GridCell {
    /// Number of brokers in the pod.
    pub pod_size: u32,
    /// The canary interval.
    pub interval: u32,
    /// Why it does not work, or `None` if it does.
    pub obstacle: Option<Obstacle>,
    /// The reason or the outcome, as a sentence.
    pub message: String,
    /// The partitions with a replica in the pod after the plan. It is an estimate unless the cell has a choice.
    pub exposure: Share,
    /// The topics with a canary partition, of those that are not exempt.
    pub coverage: Share,
}

/// Why a pod size and interval do not work.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum Obstacle {
    /// The pod cannot have this size with the brokers that are live, required and allowed.
    Members,
    /// The pod or the other brokers are too few for a replication factor.
    ReplicationFactor,
    /// The pod or the other brokers span too few racks.
    Racks,
    /// The controller quorum has no majority without the pod.
    Quorum,
    /// No topic has enough partitions to get a canary.
    NoCanary,
    /// More partitions are exposed than the limit allows.
    Exposure,
    /// The data does not fit on the disks.
    Disks,
    /// The plan has another error.
    Plan,
}
