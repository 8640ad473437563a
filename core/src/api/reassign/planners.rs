//! `isolate`, `drain`, `fill`, `fix`, `changeReplicationFactor`, `balanceLeaders`: plans with the fewest moves.

use alloc::{format, string::String, vec::Vec};

use crate::{
    analysis::{DiskLimits, InputFindings, KafkaVersion},
    api::{
        impact::request::positive,
        request::{
            broker_set::Failing,
            inputs::{state_from_input, storage_from, version_from},
            object::requested,
            place::RULES,
        },
    },
    cluster::BrokerId,
    error::{Error, ErrorCode, listed},
    formats::{names_from, nothing},
    planning::{place::checks::check_racks, ruled_cluster::RuledCluster},
    reassign::{self, Extras, Goal, Limits, PlanFor, Reassigned},
    setter::setter,
    spelling::Name,
    state::{ClusterState, LogDirs},
    value::{Note, Object, Value, quoted},
};

/// The planner to call. Planners differ only in their goal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// `isolate`: make partitions comply with the rules.
    Isolate,
    /// `drain`: move all replicas off the given brokers.
    Drain,
    /// `fill`: move a fair share of replicas onto the given brokers.
    Fill,
    /// `fix`: replace duplicates and replicas on unregistered brokers, and use all racks.
    Fix,
    /// `changeReplicationFactor`: add or remove replicas.
    ChangeReplicationFactor,
    /// `balanceLeaders`: reorder replicas to balance preferred leaders.
    BalanceLeaders,
}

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
        let (what, own): (_, &[&str]) = match purpose {
            Purpose::Isolate => ("an isolate request", &[]),
            Purpose::Fix => ("a fix request", &[]),
            Purpose::Drain => ("a drain request", &BROKERS),
            Purpose::Fill => ("a fill request", &BROKERS),
            Purpose::ChangeReplicationFactor => ("a changeReplicationFactor request", &["replicationFactor"]),
            Purpose::BalanceLeaders => ("a balanceLeaders request", &BROKERS),
        };
        Self::read(purpose, what, own, request)
    }

    pub(super) fn read(
        purpose: Purpose,
        what: &str,
        own: &[&'static str],
        request: &Value,
    ) -> Result<Self, Error> {
        let moves: &[&str] = if purpose == Purpose::BalanceLeaders { &[] } else { &MOVES };
        requested(request, what, &[&KNOWN, moves, own, &RULES], |object| {
            let mut notes = Vec::new();
            let current = state_from_input(&object.required("current", "the current topics")?, &mut notes)?;
            let cluster = RuledCluster::required(&object, &mut notes)?;
            let goal = match purpose {
                Purpose::Isolate => Goal::Isolate,
                Purpose::Fix => Goal::Fix,
                Purpose::BalanceLeaders => Goal::BalanceLeaders,
                Purpose::Drain => Goal::Drain(brokers_from(&object, &cluster, &current)?),
                Purpose::Fill => Goal::Fill(brokers_from(&object, &cluster, &current)?),
                Purpose::ChangeReplicationFactor => {
                    let outside = ErrorCode::InvalidReplicationFactor;
                    let factor = object.optional_number("replicationFactor", i16::MAX.into(), outside)?;
                    let factor = factor.and_then(|factor| usize::try_from(factor).ok());
                    let missing = || object.missing("replicationFactor", "the replication factor");
                    Goal::ReplicationFactor(factor.ok_or_else(missing)?)
                }
            };
            if object.flag_or("requireRacks", false)? && cluster.rack_aware {
                check_racks(&cluster.cluster)?;
            }
            let limits = limits_from(&object, &current)?;
            let (log_dirs, disks) = storage_from(&object, &mut notes)?;
            if log_dirs.is_none() && limits.max_bytes.is_some() {
                return Err(object.missing(
                    "logDirs",
                    format_args!(
                        "the output of kafka-log-dirs, because {} needs replica sizes",
                        Name("maxBytes")
                    ),
                ));
            }
            let demotes = purpose == Purpose::BalanceLeaders
                && Failing::from_object(&object, &cluster.cluster)?.is_some();
            let demote = if demotes { brokers_from(&object, &cluster, &current)? } else { Vec::new() };
            Ok(Self {
                cluster,
                current,
                goal,
                limits,
                log_dirs,
                kafka_version: version_from(&object)?,
                notes,
                disks,
                min_insync_replicas: object.optional_number(
                    "minInsyncReplicas",
                    i32::MAX,
                    ErrorCode::InvalidRequest,
                )?,
                demote,
            })
        })
    }
}

const BROKERS: [&str; 3] = ["pod", "rack", "brokerIds"];
const KNOWN: [&str; 7] =
    ["brokers", "current", "kafkaVersion", "topics", "excludeTopics", "internalTopics", "minInsyncReplicas"];
/// What is of use where replicas may move.
const MOVES: [&str; 7] =
    ["maxMoves", "maxMovesPerBroker", "maxBytes", "logDirs", "partial", "requireRacks", "maxDiskPercent"];

/// The brokers that are to be drained or filled, ascending.
fn brokers_from(
    object: &Object<'_>,
    cluster: &RuledCluster,
    current: &ClusterState,
) -> Result<Vec<i32>, Error> {
    match Failing::from_object(object, &cluster.cluster)? {
        Some(named) => Ok(named.resolve(&cluster.cluster, current)?.brokers),
        None => Err(object.missing("brokerIds", format_args!("one of pod, rack and {}", Name("brokerIds")))),
    }
}

fn limits_from(object: &Object<'_>, current: &ClusterState) -> Result<Limits, Error> {
    let invalid = ErrorCode::InvalidRequest;
    let topics = |name: &'static str| -> Result<Option<Vec<String>>, Error> {
        let Some(field) = object.get(name)? else { return Ok(None) };
        let mut names = names_from(&field)?;
        if let Some(unknown) = names.iter().find(|name| current.topic(name).is_none()) {
            let name = Name(name);
            let message = format!("{name}: the listing has no topic {}", quoted(unknown));
            return Err(Error::new(ErrorCode::UnknownTopicOrPartition, message)
                .with_field(name)
                .with_value(&quoted(unknown)));
        }
        names.sort_unstable();
        Ok(Some(names))
    };
    Ok(Limits {
        max_moves: object.optional_number("maxMoves", i32::MAX, invalid)?.map(u64::from),
        max_moves_per_broker: object.optional_number("maxMovesPerBroker", i32::MAX, invalid)?,
        max_bytes: object.get("maxBytes")?.map(|field| positive(&field, "bytes")).transpose()?.map(u64::from),
        topics: topics("topics")?,
        exclude_topics: topics("excludeTopics")?.unwrap_or_default(),
        internal_topics: object.flag_or("internalTopics", false)?,
        partial: object.flag_or("partial", false)?,
    })
}

/// Returns the plan with the fewest moves that reaches a goal.
///
/// # Errors
/// Returns `INVALID_REQUEST` without brokers or partitions, and without rules where the goal is to follow them;
/// `BROKER_ID_NOT_REGISTERED` for an unregistered broker to fill; `CONFLICTING_POD_RULES`.
pub fn reassign(request: &ReassignRequest) -> Result<Reassigned, Error> {
    plan(request, false)
}

pub(super) fn plan(request: &ReassignRequest, rebalances: bool) -> Result<Reassigned, Error> {
    let ReassignRequest { cluster, current, goal, limits, log_dirs, kafka_version, notes, .. } = request;
    let mut extras = Extras {
        disks: request.disks.clone(),
        min_isr: request.min_insync_replicas,
        demote: request.demote.clone(),
        rebalances,
        counts_only: false,
    };
    extras.demote.sort_unstable();
    if cluster.cluster.brokers().is_empty() {
        return Err(nothing("brokers", "broker"));
    }
    if current.topics.iter().all(|topic| topic.partitions.is_empty()) {
        return Err(nothing("current", "partition"));
    }
    if *goal == Goal::Isolate && cluster.rules.as_slice().is_empty() {
        let message = "canary: missing; expected the canary pod and interval, or other rules to follow";
        return Err(Error::new(ErrorCode::InvalidRequest, message).with_field("canary").with_value(&"null"));
    }
    cluster.judged(|judge| {
        if let Goal::Fill(brokers) = goal {
            let strangers = || brokers.iter().filter(|id| judge.broker(**id).is_none());
            if let Some(id) = strangers().next() {
                let field = Name("brokerIds");
                let message =
                    format!("{field}: cannot fill brokers that are not registered: {}", listed(strangers()));
                return Err(Error::new(ErrorCode::BrokerIdNotRegistered, message)
                    .with_field(field)
                    .with_value(id));
            }
        }
        let mut planned = reassign::plan(
            &PlanFor {
                current,
                judge,
                goal,
                limits,
                log_dirs: log_dirs.as_ref(),
                kafka_version: *kafka_version,
            },
            &extras,
        )?;
        planned.notes.splice(..0, notes.iter().cloned());
        (planned.verdict, planned.counts) = InputFindings::take(&mut planned.notes, &cluster.cluster)
            .explained_in(&mut planned.causes)
            .add_to(&mut planned.findings);
        Ok(planned)
    })
}
