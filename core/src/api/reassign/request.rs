//! The typed request of the planners.

use alloc::vec::Vec;

use super::planners::{PARTS, Purpose, Task, signature};
use crate::{
    analysis::{DiskLimits, KafkaVersion},
    api::{
        model::cluster::ClusterModel,
        request::{adapter::adapter, declared::Signature},
    },
    cluster::BrokerId,
    error::Error,
    planning::ruled_cluster::RuledCluster,
    reassign::{Goal, Limits, Reassigned},
    setter::setter,
    state::{ClusterState, LogDirs, Quorum},
    value::Value,
};

adapter! {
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
    /// let partitions = vec![row(0, vec![1, 2]), row(1, vec![2, 3]), row(2, vec![1, 4])];
    /// let current = ClusterState { topics: vec![TopicState { name: "t".into(), partitions, ..TopicState::default() }] };
    /// let broker = |(id, rack)| Broker::new(id).with_rack(rack);
    /// let cluster = RuledCluster::new(Cluster::new([(1, "a"), (2, "b"), (3, "c"), (4, "c")].map(broker).into())?);
    /// let planned = reassign(&ReassignRequest::new(cluster, current, Goal::Drain(vec![3])))?;
    /// assert_eq!(planned.plan.entries[0].replicas, [2, 4]);
    /// assert_eq!(planned.summary.replicas_added, 1);
    /// # Ok::<(), podstripe::Error>(())
    /// ```
    #[derive(Clone, Debug)]
    pub struct ReassignRequest from |model, task: Task| {
        facts {
            current, cluster, min_insync_replicas, kafka_version, notes(&PARTS), disks(task.max_disk_percent),
            /// Brokers are balanced by them, and `max_bytes` needs them.
            log_dirs,
            quorum,
        }
        /// The goal of the plan.
        pub goal: Goal => task.goal,
        /// Limits on replica moves.
        pub limits: Limits = Limits::default() => task.limits,
        /// With [`Goal::BalanceLeaders`], the brokers to put last in every replica list.
        pub demote: Vec<BrokerId> = Vec::new() => task.demote,
    }

    /// Creates a request without limits.
    pub fn new(cluster: RuledCluster, current: ClusterState, goal: Goal);
    /// `purpose` names that call.
    pub fn from_value(purpose: Purpose) = |base, request| base.read_task(purpose, signature(purpose), request);

    setter!(fn with_limits, limits: Limits);
    setter!(fn with_log_dirs, log_dirs: Some(LogDirs));
    setter!(fn with_disks, disks: DiskLimits);
    setter!(const fn with_min_insync_replicas, min_insync_replicas: Some(u32));
    setter!(fn with_demote, demote: Vec<BrokerId>);
    setter!(const fn with_kafka_version, kafka_version: KafkaVersion);

    pub(super) fn read(purpose: Purpose, signature: &Signature, request: &Value) -> Result<Self, Error> {
        let base = ClusterModel::default();
        let (model, task) = base.read_task(purpose, signature, request)?;
        Self::from_model(model, task)
    }

    pub(super) fn plan(&self, rebalances: bool) -> Result<Reassigned, Error> {
        let (goal, limits, mut demote) = (self.goal.clone(), self.limits.clone(), self.demote.clone());
        demote.sort_unstable();
        let task = Task { goal, limits, demote, rebalances, is_unattended: false, max_disk_percent: self.disks.max_percent, throttle: None, new_brokers: Vec::new(), requires_racks: true };
        self.facts().model().run(&task)
    }
}

/// Returns a plan that reaches a goal with few moves.
///
/// # Errors
/// Returns `INVALID_REQUEST` without brokers or partitions, and without rules where the goal is to follow them;
/// `BROKER_ID_NOT_REGISTERED` for an unregistered broker to fill; `CONFLICTING_POD_RULES`.
pub fn reassign(request: &ReassignRequest) -> Result<Reassigned, Error> {
    request.plan(false)
}
