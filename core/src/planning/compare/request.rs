//! What [`compare`](crate::api::compare()) is asked, and how it is read.

use alloc::{borrow::ToOwned, string::String, vec::Vec};

use crate::{
    analysis::KafkaVersion,
    cluster::Cluster,
    placement::{DEFAULT_CANARY_POD, Spread},
    setter::setter,
    state::{ClusterState, LogDirs, Plan},
    value::Note,
};

/// What [`compare`](crate::api::compare()) is asked.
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
    /// The topics as they stand.
    pub current: ClusterState,
    /// What to compare.
    pub choices: Vec<Choice>,
    /// The name of the canary pod.
    pub pod: String,
    /// Whether racks are looked at.
    pub rack_aware: bool,
    /// Whether Kafka's internal topics are moved too.
    pub internal_topics: bool,
    /// The cluster's `min.insync.replicas`, for topics that do not show their own; 1 if not given.
    pub min_insync_replicas: Option<u32>,
    /// How large replicas are.
    pub log_dirs: LogDirs,
    /// The release of Kafka that would run the plans.
    pub kafka_version: KafkaVersion,
    /// What the readers of the inputs had to say; the answer repeats it.
    pub notes: Vec<Note>,
}

/// A canary rule, the size of its pod, and how the topics get there: with the fewest moves, if nothing else is said.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Choice {
    /// Every how many partitions one is a canary: 1 or more.
    pub interval: i32,
    /// How many brokers are to be in the pod; if not given, those that declare it.
    pub pod_size: Option<usize>,
    /// The replication factor that topics are to have, in place of their own.
    pub replication_factor: Option<i16>,
    /// Places the topics anew from this seed, as `generate` does.
    pub seed: Option<i64>,
    /// How many seeds to try, from that one on: the most even placement counts.
    pub best_of: u32,
    /// What is placed together where topics are placed anew.
    pub spread: Spread,
    /// This plan, in place of one that is made.
    pub plan: Option<Plan>,
}

impl Choice {
    /// This interval, for the pod that brokers declare.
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
    /// A request about these choices.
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
            kafka_version: KafkaVersion::NEWEST,
            notes: Vec::new(),
        }
    }
}
