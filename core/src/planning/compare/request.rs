//! What [`compare`](crate::api::compare()) is asked, and how it is read.

use alloc::{borrow::ToOwned, string::String, vec::Vec};

use crate::{
    analysis::{DiskLimits, KafkaVersion},
    cluster::Cluster,
    findings::Finding,
    placement::{DEFAULT_CANARY_POD, Exemptions, Spread},
    setter::setter,
    state::{ClusterState, LogDirs, Plan},
};

/// Request for [`compare`](crate::api::compare()).
///
/// ```
/// use podstripe::{
///     api::{Choice, CompareRequest, compare},
///     cluster::{Broker, Cluster},
///     state::{ClusterState, PartitionState, TopicState},
/// };
///
/// let cluster = Cluster::new((1..=4).map(Broker::new).collect())?;
/// let row = |partition| PartitionState { partition, replicas: vec![partition % 4 + 1], ..PartitionState::default() };
/// let topic = TopicState { name: "orders".into(), partitions: (0..8).map(row).collect(), ..TopicState::default() };
/// let current = ClusterState { topics: vec![topic] };
/// let found = compare(&CompareRequest::new(cluster, current, vec![Choice::new(4).with_pod_size(1)]))?;
/// let outcome = found.choices[0].outcome.as_ref();
/// assert_eq!(outcome.map(|outcome| (outcome.reached_now, outcome.reached, outcome.replicas_moved)), Some((2, 2, 4)));
/// # Ok::<(), podstripe::Error>(())
/// ```
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct CompareRequest {
    /// The brokers.
    pub cluster: Cluster,
    /// The current topics.
    pub current: ClusterState,
    /// The choices to compare.
    pub choices: Vec<Choice>,
    /// The name of the canary pod.
    pub pod: String,
    /// Whether rack awareness is enabled.
    pub rack_aware: bool,
    /// Whether to move internal topics too.
    pub internal_topics: bool,
    /// The `min.insync.replicas` for topics without their own setting. `None` means 1.
    pub min_insync_replicas: Option<u32>,
    /// The replica sizes.
    pub log_dirs: LogDirs,
    /// The Kafka version that executes the plan.
    pub kafka_version: KafkaVersion,
    /// Notes about the input, copied to the result.
    pub notes: Vec<Finding>,
    /// The topics that stay out of the pod in every choice.
    pub exempt: Exemptions,
    /// The disk capacities, and the limit on their use.
    pub disks: DiskLimits,
}

/// A canary interval, pod size and migration method. The default method uses the fewest moves.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Choice {
    /// The canary interval, at least 1: every Nth partition is a canary.
    pub interval: i32,
    /// Number of brokers in the pod. `None` uses the brokers that declare the pod.
    pub pod_size: Option<usize>,
    /// The replication factor for all topics. `None` keeps the current ones.
    pub replication_factor: Option<i16>,
    /// If set, places the topics from scratch with this seed, as `generate` does.
    pub seed: Option<i64>,
    /// Number of consecutive seeds to try, starting at `seed`. The most balanced placement and its seed are used.
    pub best_of: u32,
    /// How partitions are grouped when topics are placed from scratch.
    pub spread: Spread,
    /// An existing plan to evaluate. If `None`, a plan is generated.
    pub plan: Option<Plan>,
}

impl Choice {
    /// Creates a choice with this interval, using the brokers that declare the pod.
    #[must_use]
    pub fn new(interval: i32) -> Self {
        Self {
            interval,
            pod_size: None,
            replication_factor: None,
            seed: None,
            best_of: 1,
            spread: Spread::default(),
            plan: None,
        }
    }

    setter!(const fn with_pod_size, pod_size: Some(usize));
}

impl CompareRequest {
    /// Creates a request to compare `choices`.
    #[must_use]
    pub fn new(cluster: Cluster, current: ClusterState, choices: Vec<Choice>) -> Self {
        Self {
            cluster,
            current,
            choices,
            pod: DEFAULT_CANARY_POD.to_owned(),
            rack_aware: true,
            internal_topics: false,
            min_insync_replicas: None,
            log_dirs: LogDirs::default(),
            disks: DiskLimits::default(),
            kafka_version: KafkaVersion::NEWEST,
            notes: Vec::new(),
            exempt: Exemptions::NONE,
        }
    }
}
