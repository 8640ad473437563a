//! The typed request of `impact`.

use alloc::{collections::BTreeMap, vec::Vec};
use core::num::NonZeroU64;

use super::report::{GivenPlan, ImpactOptions, SIGNATURE};
use crate::{
    analysis::{
        DiskLimits, Group, KafkaVersion, OtherChanges,
        impact::{Impact, PartitionLog},
    },
    api::{model::cluster::ClusterModel, request::adapter::adapter},
    cluster::BrokerId,
    error::Error,
    planning::ruled_cluster::RuledCluster,
    setter::setter,
    state::{ClusterState, LogDirs, Part, PlacementDetails, Plan},
    value::Value,
};

adapter! {
    /// Request for [`impact()`].
    ///
    /// ```
    /// use podstripe::{
    ///     api::{ImpactRequest, RuledCluster, impact},
    ///     cluster::{Broker, Cluster},
    ///     state::{ClusterState, PartitionState, Plan, PlanEntry, TopicState},
    /// };
    ///
    /// let cluster = Cluster::new((1..=3).map(|id| Broker::new(id).with_rack("abc"[..id as usize].to_owned())).collect())?;
    /// let partition = PartitionState { replicas: vec![1, 2], ..PartitionState::default() };
    /// let topic = TopicState { name: "t".into(), partitions: vec![partition], ..TopicState::default() };
    /// let entry = PlanEntry { topic: "t".into(), replicas: vec![2, 3], ..PlanEntry::default() };
    /// let (current, plan) = (ClusterState { topics: vec![topic] }, Plan::new(vec![entry]));
    /// let costs = impact(&ImpactRequest::new(RuledCluster::new(cluster), current, plan))?;
    /// assert_eq!((costs.moves.replica_adds, costs.moves.new_rack_adds, costs.leaders.forced_changes), (1, 1, 1));
    /// # Ok::<(), podstripe::Error>(())
    /// ```
    #[derive(Clone, Debug)]
    pub struct ImpactRequest from |model, (given, options): (GivenPlan, ImpactOptions)| {
        facts {
            cluster, current, log_dirs as or_empty, min_insync_replicas, kafka_version, notes(&Part::ALL),
            disks(options.max_disk_percent),
            /// The report lists those that may rebalance.
            groups,
        }
        /// The plan.
        pub plan: Plan => given.plan,
        /// The leaders' logs. Missing sizes are taken from `log_dirs`.
        pub logs: Vec<PartitionLog> = Vec::new() => options.logs,
        /// Other changes that bump group epochs.
        pub other_changes: Option<OtherChanges> = None => options.other_changes,
        /// The brokers whose exposure to report. Defaults to those in pods that have a rule.
        pub exposed_brokers: Option<Vec<BrokerId>> = None => options.exposed_brokers,
        /// The leader and follower throttle of each broker, in bytes per second.
        pub throttle: Option<NonZeroU64> = None => options.throttle,
        /// The throttle for moves between a broker's log directories, in bytes per second.
        pub directory_throttle: Option<NonZeroU64> = None => options.directory_throttle,
        /// Whether the plan is given to `kafka-reassign-partitions --cancel`, which ends the reassignments of its
        /// partitions and ignores its replicas.
        pub cancel: bool = false => options.cancel,
        /// Whether brokers have `follower.fetch.last.tiered.offset.enable`.
        pub last_tiered_enabled: bool = false => options.last_tiered_enabled,
        /// Free bytes by broker, where known.
        pub usable_bytes: BTreeMap<BrokerId, u64> = BTreeMap::new() => options.usable_bytes,
        /// Whether the plan was plain data, so that an error can name its row.
        has_rows: bool = true => given.has_rows,
    }

    /// Creates a request with default options.
    pub fn new(cluster: RuledCluster, current: ClusterState, plan: Plan);
    pub fn from_value() = |base, request| base.with_request(&SIGNATURE, request);

    setter!(fn with_log_dirs, log_dirs: LogDirs);
    setter!(fn with_logs, logs: Vec<PartitionLog>);
    setter!(fn with_groups, groups: Vec<Group>);
    setter!(fn with_other_changes, other_changes: Some(OtherChanges));
    setter!(fn with_exposed_brokers, exposed_brokers: Some(Vec<BrokerId>));
    setter!(const fn with_min_insync_replicas, min_insync_replicas: Some(u32));
    setter!(const fn with_throttle, throttle: Some(NonZeroU64));
    setter!(const fn with_directory_throttle, directory_throttle: Some(NonZeroU64));
    setter!(fn with_disks, disks: DiskLimits);
    setter!(const fn with_kafka_version, kafka_version: KafkaVersion);
    setter!(const fn with_cancel, cancel: bool);
    setter!(const fn with_last_tiered_enabled, last_tiered_enabled: bool);
    setter!(fn with_usable_bytes, usable_bytes: BTreeMap<BrokerId, u64>);
}

/// Estimates the cost of running a plan. The time is a lower bound.
///
/// # Errors
/// Returns the errors of [`follower_start`](crate::api::follower_start()) for a log; `UNKNOWN_TOPIC_OR_PARTITION`,
/// `BROKER_ID_NOT_REGISTERED`, `REASSIGNMENT_IN_PROGRESS` and `PARTITION_IDS_NOT_CONTIGUOUS` for a plan whose cost
/// cannot be computed; `INVALID_REQUEST` for a duplicate broker in a replica list; `CONFLICTING_POD_RULES`.
pub fn impact(request: &ImpactRequest) -> Result<Impact, Error> {
    let options = ImpactOptions {
        logs: request.logs.clone(),
        other_changes: request.other_changes.clone(),
        exposed_brokers: request.exposed_brokers.clone(),
        throttle: request.throttle,
        directory_throttle: request.directory_throttle,
        last_tiered_enabled: request.last_tiered_enabled,
        usable_bytes: request.usable_bytes.clone(),
        cancel: request.cancel,
        max_disk_percent: request.disks.max_percent,
    };
    request.facts().model().estimate(&request.plan, request.has_rows, &PlacementDetails::NONE, &options)
}
