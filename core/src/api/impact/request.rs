//! The typed request of `impact`.

use alloc::{collections::BTreeMap, vec::Vec};
use core::num::NonZeroU64;

use super::report::{GivenPlan, ImpactOptions, SIGNATURE};
use crate::{
    analysis::{
        DiskLimits, Group, KafkaVersion, OtherChanges,
        impact::{Impact, PartitionLog},
    },
    api::model::cluster::ClusterModel,
    cluster::BrokerId,
    error::Error,
    planning::ruled_cluster::RuledCluster,
    setter::setter,
    state::{ClusterState, LogDirs, Part, Plan},
    value::{Note, Value},
};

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
/// let (current, plan) = (ClusterState { topics: vec![topic] }, Plan { entries: vec![entry] });
/// let costs = impact(&ImpactRequest::new(RuledCluster::new(cluster), current, plan))?;
/// assert_eq!((costs.moves.replica_adds, costs.moves.new_rack_adds, costs.leaders.forced_changes), (1, 1, 1));
/// # Ok::<(), podstripe::Error>(())
/// ```
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct ImpactRequest {
    /// The brokers and isolation rules.
    pub cluster: RuledCluster,
    /// The current topics.
    pub current: ClusterState,
    /// The plan.
    pub plan: Plan,
    /// Replica sizes and unreadable log directories.
    pub log_dirs: LogDirs,
    /// The leaders' logs. Missing sizes are taken from `log_dirs`.
    pub logs: Vec<PartitionLog>,
    /// The groups that may rebalance.
    pub groups: Vec<Group>,
    /// Other changes that bump group epochs.
    pub other_changes: Option<OtherChanges>,
    /// The brokers whose exposure to report. Defaults to those in pods that have a rule.
    pub exposed_brokers: Option<Vec<BrokerId>>,
    /// The `min.insync.replicas` for topics that do not show their own. Defaults to 1.
    pub min_insync_replicas: Option<u32>,
    /// The leader and follower throttle of each broker, in bytes per second.
    pub throttle: Option<NonZeroU64>,
    /// The throttle for moves between a broker's log directories, in bytes per second.
    pub directory_throttle: Option<NonZeroU64>,
    /// The Kafka release that runs the plan. Defaults to the newest known release.
    pub kafka_version: KafkaVersion,
    /// Whether the plan is given to `kafka-reassign-partitions --cancel`, which ends the reassignments of its
    /// partitions and ignores its replicas.
    pub cancel: bool,
    /// Whether brokers have `follower.fetch.last.tiered.offset.enable`.
    pub last_tiered_enabled: bool,
    /// Free bytes by broker, where known.
    pub usable_bytes: BTreeMap<BrokerId, u64>,
    /// Notes from parsing the inputs, copied to the result.
    pub notes: Vec<Note>,
    /// The disk capacities, and the limit on their use.
    pub disks: DiskLimits,
    /// Whether the plan was plain data, so that an error can name its row.
    has_rows: bool,
}

impl ImpactRequest {
    /// Creates a request with default options.
    #[must_use]
    pub fn new(cluster: RuledCluster, current: ClusterState, plan: Plan) -> Self {
        Self {
            cluster,
            current,
            plan,
            log_dirs: LogDirs::default(),
            logs: Vec::new(),
            groups: Vec::new(),
            other_changes: None,
            exposed_brokers: None,
            min_insync_replicas: None,
            throttle: None,
            directory_throttle: None,
            kafka_version: KafkaVersion::NEWEST,
            cancel: false,
            last_tiered_enabled: false,
            usable_bytes: BTreeMap::new(),
            notes: Vec::new(),
            disks: DiskLimits::default(),
            has_rows: true,
        }
    }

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

    /// Reads a request from plain data.
    ///
    /// Requires `brokers`, `current` and `plan`, and optionally `logs`, `logDirs`, `groups`, `otherChanges`, `canary`,
    /// `rules`, `exposedBrokers`, `minInsyncReplicas`, `throttle`, `lastTieredEnabled`, `usableBytes`, `kafkaVersion`,
    /// `cancel`. Brokers, topics, the plan and `logDirs` may be text. A log is `{topic, partition, logStart,
    /// localLogStart, logEnd, highestRemote, localBytes, segments: [[base, bytes]], writeRate, remote, compact}` of a
    /// partition's leader. A group is `{id, type, topics, clientRack}`; other changes are `{partitionsAdded: [topics],
    /// topicsCreated, topicsDeleted, groupVersionRaised}`. Bytes and offsets are 64-bit numbers, which may be text;
    /// rates are bytes per second.
    ///
    /// # Errors
    /// Returns a format error, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        let base = ClusterModel::default();
        let (mut model, (GivenPlan { plan, has_rows }, options)): (_, (_, ImpactOptions)) =
            base.with_request(&SIGNATURE, request)?;
        Ok(Self {
            cluster: model.listed_brokers()?.clone(),
            current: model.take_topics()?,
            plan,
            log_dirs: model.log_dirs().unwrap_or_default(),
            logs: options.logs,
            groups: model.groups().to_vec(),
            other_changes: options.other_changes,
            exposed_brokers: options.exposed_brokers,
            min_insync_replicas: model.min_isr,
            throttle: options.throttle,
            directory_throttle: options.directory_throttle,
            kafka_version: model.kafka_version(),
            cancel: options.cancel,
            last_tiered_enabled: options.last_tiered_enabled,
            usable_bytes: options.usable_bytes,
            notes: model.notes_on(&Part::ALL),
            disks: model.disk_limits(options.max_disk_percent),
            has_rows,
        })
    }
}

/// Estimates the cost of running a plan. The time is a lower bound.
///
/// # Errors
/// Returns the errors of [`follower_start`](crate::api::follower_start()) for a log; `UNKNOWN_TOPIC_OR_PARTITION`,
/// `BROKER_ID_NOT_REGISTERED`, `REASSIGNMENT_IN_PROGRESS` and `PARTITION_IDS_NOT_CONTIGUOUS` for a plan whose cost
/// cannot be computed; `INVALID_REQUEST` for a duplicate broker in a replica list; `CONFLICTING_POD_RULES`.
pub fn impact(request: &ImpactRequest) -> Result<Impact, Error> {
    let mut model = ClusterModel::of(Some(&request.cluster), Some(&request.current), &request.notes)
        .with_min_insync_replicas(request.min_insync_replicas)
        .with_kafka_version(request.kafka_version)
        .with_storage(Some(&request.log_dirs), &request.disks);
    model.details.to_mut().groups = Some(request.groups.clone());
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
    model.estimate(&request.plan, request.has_rows, &options)
}
