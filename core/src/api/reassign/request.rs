//! The typed request of the planners.

use alloc::vec::Vec;

use super::planners::{PARTS, Purpose, Task, signature};
use crate::{
    analysis::{DiskLimits, KafkaVersion},
    api::{model::cluster::ClusterModel, request::declared::Signature},
    cluster::BrokerId,
    error::Error,
    planning::ruled_cluster::RuledCluster,
    reassign::{Goal, Limits, Reassigned},
    setter::setter,
    state::{ClusterState, LogDirs},
    value::{Note, Value},
};

/// Request for [`reassign()`].
///
/// ```
/// use podstripe::{
///     api::{ReassignRequest, RuledCluster, reassign},
///     cluster::{Broker, Cluster},
///     reassign::Goal,
///     state::{ClusterState, PartitionState, TopicState},
/// };
///
/// let row = |partition, replicas| PartitionState { partition, replicas, ..PartitionState::default() };
/// let partitions = vec![row(0, vec![1, 2]), row(1, vec![2, 3])];
/// let current = ClusterState { topics: vec![TopicState { name: "t".into(), partitions, ..TopicState::default() }] };
/// let cluster = RuledCluster::new(Cluster::new((1..=4).map(Broker::new).collect())?);
/// let planned = reassign(&ReassignRequest::new(cluster, current, Goal::Drain(vec![3])))?;
/// assert_eq!(planned.plan.entries[0].replicas, [2, 4]);
/// assert_eq!(planned.summary.replicas_added, 1);
/// # Ok::<(), podstripe::Error>(())
/// ```
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct ReassignRequest {
    /// The brokers and isolation rules.
    pub cluster: RuledCluster,
    /// The current topics.
    pub current: ClusterState,
    /// The goal of the plan.
    pub goal: Goal,
    /// Limits on replica moves.
    pub limits: Limits,
    /// The replica sizes, by which brokers are balanced. `max_bytes` needs them.
    pub log_dirs: Option<LogDirs>,
    /// The Kafka release that runs the plan. Defaults to the newest known release.
    pub kafka_version: KafkaVersion,
    /// Notes from parsing the inputs, copied to the result.
    pub notes: Vec<Note>,
    /// The disk capacities, and the limit on their use.
    pub disks: DiskLimits,
    /// The cluster's `min.insync.replicas`, for topics that do not show their own. Defaults to 1.
    pub min_insync_replicas: Option<u32>,
    /// With [`Goal::BalanceLeaders`], the brokers to put last in every replica list.
    pub demote: Vec<BrokerId>,
}

impl ReassignRequest {
    /// Creates a request without limits.
    #[must_use]
    pub fn new(cluster: RuledCluster, current: ClusterState, goal: Goal) -> Self {
        let (limits, kafka_version) = (Limits::default(), KafkaVersion::NEWEST);
        Self {
            cluster,
            current,
            goal,
            limits,
            log_dirs: None,
            kafka_version,
            notes: Vec::new(),
            disks: DiskLimits::default(),
            min_insync_replicas: None,
            demote: Vec::new(),
        }
    }

    setter!(fn with_limits, limits: Limits);
    setter!(fn with_log_dirs, log_dirs: Some(LogDirs));
    setter!(fn with_disks, disks: DiskLimits);
    setter!(const fn with_min_insync_replicas, min_insync_replicas: Some(u32));
    setter!(fn with_demote, demote: Vec<BrokerId>);
    setter!(const fn with_kafka_version, kafka_version: KafkaVersion);

    /// Reads a request from plain data.
    ///
    /// Requires `brokers` and `current`, which may be text or plain data, and optionally `canary`, `rules`,
    /// `rackAware`, `kafkaVersion`, `topics`, `excludeTopics` and `internalTopics`. Where replicas may move, it takes
    /// `maxMoves`, `maxMovesPerBroker`, `maxBytes`, `logDirs`, `partial` and `requireRacks` too. Draining and filling
    /// require one of `pod`, `rack` and `brokerIds`; changing the replication factor requires `replicationFactor`.
    /// All accept `minInsyncReplicas`, and with `logDirs` also `maxDiskPercent`. Leader balancing demotes the brokers
    /// that `pod`, `rack` or `brokerIds` selects.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` or a format error, with the field path.
    pub fn from_value(purpose: Purpose, request: &Value) -> Result<Self, Error> {
        Self::read(purpose, signature(purpose), request)
    }

    pub(super) fn read(purpose: Purpose, signature: &Signature, request: &Value) -> Result<Self, Error> {
        let base = ClusterModel::default();
        let (mut model, Task { goal, limits, demote, max_disk_percent, .. }) =
            base.read_task(purpose, signature, request)?;
        Ok(Self {
            current: model.take_topics()?,
            goal,
            limits,
            log_dirs: model.log_dirs(),
            kafka_version: model.kafka_version(),
            notes: model.notes_on(&PARTS),
            disks: model.disk_limits(max_disk_percent),
            min_insync_replicas: model.min_isr,
            demote,
            cluster: model.cluster,
        })
    }

    pub(super) fn plan(&self, rebalances: bool) -> Result<Reassigned, Error> {
        let (goal, limits, mut demote) = (self.goal.clone(), self.limits.clone(), self.demote.clone());
        demote.sort_unstable();
        ClusterModel::of(Some(&self.cluster), Some(&self.current), &self.notes)
            .with_min_insync_replicas(self.min_insync_replicas)
            .with_kafka_version(self.kafka_version)
            .with_storage(self.log_dirs.as_ref(), &self.disks)
            .run(&Task { goal, limits, demote, rebalances, max_disk_percent: self.disks.max_percent })
    }
}

/// Returns the plan with the fewest moves that reaches a goal.
///
/// # Errors
/// Returns `INVALID_REQUEST` without brokers or partitions, and without rules where the goal is to follow them;
/// `BROKER_ID_NOT_REGISTERED` for an unregistered broker to fill; `CONFLICTING_POD_RULES`.
pub fn reassign(request: &ReassignRequest) -> Result<Reassigned, Error> {
    request.plan(false)
}
