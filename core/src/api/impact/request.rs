//! `impact`: what a plan costs once it runs.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    format,
    vec::Vec,
};
use core::num::NonZeroU64;

use super::{copy_time::amount, other_changes::other_changes_from, partition_logs::logs_from};
use crate::{
    analysis::{
        self, DiskLimits, Finding, FindingCode, Group, InputFindings, Judge, KafkaVersion, Ledger,
        NotChecked, OtherChanges, PlanOptions, Review, Severity, Sizes,
        impact::{Impact, Input, PartitionLog},
    },
    api::request::{
        inputs::{
            groups_from_input, half_from, ids_from_input, plan_from_input, state_from_input, storage_from,
            version_from,
        },
        object::requested,
        place::RULES,
    },
    cluster::BrokerId,
    error::{Error, ErrorCode},
    limits::MAX_BROKERS,
    placement::Eligibility,
    planning::ruled_cluster::RuledCluster,
    setter::setter,
    state::{ClusterState, LogDirs, Plan},
    value::{Field, Note, Object, Value},
};

const KNOWN: &[&str] = &[
    "brokers",
    "current",
    "plan",
    "half",
    "logs",
    "logDirs",
    "groups",
    "otherChanges",
    "exposedBrokers",
    "minInsyncReplicas",
    "throttle",
    "directoryThrottle",
    "lastTieredEnabled",
    "usableBytes",
    "kafkaVersion",
    "cancel",
    "maxDiskPercent",
];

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
        requested(request, "an impact request", &[KNOWN, &RULES], |object| {
            let mut notes = Vec::new();
            let cluster = RuledCluster::required(&object, &mut notes)?;
            let current = state_from_input(&object.required("current", "the current topics")?, &mut notes)?;
            let field = object.required("plan", "a plan")?;
            let half = half_from(&object)?;
            let plan = if half.is_none() && is_empty(&field)? {
                Plan::default()
            } else {
                plan_from_input(&field, half, &mut notes)?
            };
            let mut request = Self::new(cluster, current, plan);
            request.has_rows = matches!(field.value(), Value::Map(_));
            let (log_dirs, disks) = storage_from(&object, &mut notes)?;
            (request.log_dirs, request.disks) = (log_dirs.unwrap_or_default(), disks);
            request.logs = logs_from(&object)?;
            request.groups = groups_from_input(&object, &mut notes)?;
            request.other_changes = other_changes_from(&object)?;
            request.usable_bytes = usable_from(&object)?;
            let exposed = object.get("exposedBrokers")?;
            request.exposed_brokers = exposed.map(|field| ids_from_input(&field)).transpose()?;
            let invalid = ErrorCode::InvalidRequest;
            request.min_insync_replicas = object.optional_number("minInsyncReplicas", i32::MAX, invalid)?;
            request.throttle =
                object.get("throttle")?.map(|field| positive(&field, "bytes per second")).transpose()?;
            let between = object.get("directoryThrottle")?;
            request.directory_throttle =
                between.map(|field| positive(&field, "bytes per second")).transpose()?;
            request.kafka_version = version_from(&object)?;
            request.cancel = object.flag_or("cancel", false)?;
            request.last_tiered_enabled = object.flag_or("lastTieredEnabled", false)?;
            request.notes = notes;
            Ok(request)
        })
    }
}

/// Whether it is a plan for no partition, which costs nothing and is refused elsewhere.
fn is_empty(plan: &Field<'_>) -> Result<bool, Error> {
    let Value::Map(_) = plan.value() else { return Ok(false) };
    let partitions = plan.open_object("a plan")?.get("partitions")?;
    Ok(partitions.is_some_and(|list| matches!(list.value(), Value::List(items) if items.is_empty())))
}

/// `what` it is, at least 1.
pub(crate) fn positive(field: &Field<'_>, what: &str) -> Result<NonZeroU64, Error> {
    let number = u64::try_from(field.wide_integer()?).ok().and_then(NonZeroU64::new);
    number.ok_or_else(|| field.expected(format_args!("{what}, at least 1")))
}

fn usable_from(object: &Object<'_>) -> Result<BTreeMap<BrokerId, u64>, Error> {
    let Some(field) = object.get("usableBytes")? else { return Ok(BTreeMap::new()) };
    let mut usable = BTreeMap::new();
    for (key, bytes) in field.entries("bytes by broker {id: bytes}", MAX_BROKERS)? {
        let Some(id) = key.parse::<BrokerId>().ok().filter(|id| format!("{id}") == key) else {
            return Err(bytes.error(ErrorCode::InvalidRequest, format_args!("the key is not a broker id")));
        };
        *usable.entry(id).or_default() += amount(&bytes)?;
    }
    Ok(usable)
}

/// Estimates the cost of running a plan. The time is a lower bound.
///
/// # Errors
/// Returns the errors of [`follower_start`](crate::api::follower_start()) for a log; `UNKNOWN_TOPIC_OR_PARTITION`,
/// `BROKER_ID_NOT_REGISTERED`, `REASSIGNMENT_IN_PROGRESS` and `PARTITION_IDS_NOT_CONTIGUOUS` for a plan whose cost
/// cannot be computed; `INVALID_REQUEST` for a duplicate broker in a replica list; `CONFLICTING_POD_RULES`.
pub fn impact(request: &ImpactRequest) -> Result<Impact, Error> {
    let view = request.cluster.view();
    let rules = &request.cluster.rules;
    let (eligibility, _) = Eligibility::new(&view, rules);
    let judge = Judge::new(&request.cluster.cluster, &eligibility, request.cluster.rack_aware);
    let input = Input {
        cluster: &request.cluster.cluster,
        current: &request.current,
        plan: &request.plan,
        names_rows: request.has_rows,
        log_dirs: &request.log_dirs,
        logs: &request.logs,
        groups: &request.groups,
        judge: &judge,
        exposed: request.exposed_brokers.as_deref(),
        usable: &request.usable_bytes,
        min_isr: request.min_insync_replicas,
        throttle: request.throttle,
        directory_throttle: request.directory_throttle,
        kafka_version: request.kafka_version,
        cancels: request.cancel,
        last_tiered: request.last_tiered_enabled,
    };
    let mut found = analysis::impact::impact(&input).map_err(|error| match error.code() {
        ErrorCode::ConflictingPodRules => error.with_field("rules"),
        _ => error,
    })?;
    if let Some(changes) = &request.other_changes {
        for (impact, group) in found.groups.iter_mut().zip(&request.groups) {
            impact.other_bumps = changes.most_bumps(group);
        }
    }
    if !request.cancel {
        add_review(request, &judge, &mut found)?;
    }
    found.notes.splice(..0, request.notes.iter().cloned());
    (found.verdict, found.counts) =
        InputFindings::take(&mut found.notes, &request.cluster.cluster).add_to(&mut found.findings);
    Ok(found)
}

/// Adds the findings of `validate`. They replace the report's own findings about the same problem.
fn add_review(request: &ImpactRequest, judge: &Judge<'_>, found: &mut Impact) -> Result<(), Error> {
    let ImpactRequest { current, log_dirs, disks, .. } = request;
    let options = PlanOptions { min_isr: request.min_insync_replicas, kafka_version: request.kafka_version };
    let (rows, sizes) = (request.plan.rows(), Sizes::new(Some(log_dirs)));
    let shown = log_dirs.shown_for(&request.plan, current);
    let mut review = Review::new(&rows, Some(judge), shown.as_ref().or(Some(current)), options)?;
    review.check_disks(&rows, current, &sizes, Ledger::new(current, Some(log_dirs), &sizes, disks));
    found.causes = review.causes(Some(judge));
    let known: BTreeSet<_> =
        review.findings.iter().map(|each| (each.code, each.topic.as_deref(), each.partition)).collect();
    found.findings.retain(|each| !known.contains(&(each.code, each.topic.as_deref(), each.partition)));
    found.findings.append(&mut review.findings);
    for over in &found.disk.over {
        let message = format!(
            "broker {} receives {} bytes but has only {} free. Free disk space first",
            over.broker, over.extra, over.usable
        );
        found.findings.push(
            Finding::new(FindingCode::DiskFull, Severity::Error, message).with_brokers([over.broker].into()),
        );
    }
    if request.usable_bytes.is_empty() && review.not_checked.contains(&NotChecked::CAPACITY) {
        found.not_checked.push(NotChecked::CAPACITY);
    }
    found.disks = review.disks;
    Ok(())
}
