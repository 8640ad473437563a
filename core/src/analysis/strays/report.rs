//! Logs on brokers' disks that no broker should have there: stray replicas (KIP-550, KIP-516).
//!
//! # Goals
//! 1. Call a log stray only on proof, as a broker does when it starts (`LogManager.isStrayReplica`): it has no topic
//!    id, or the metadata does not have its topic, its partition, or its broker among the replicas.
//! 2. Say which of these it is, and count bytes once. What a broker renamed already is told apart.
//! 3. Name paths and bytes, never a command.
//!
//! # Constraints
//! 1. The topic's id decides where both sides show it, not the directory's name: a topic that was deleted and made
//!    again has the old one's name. Where one side shows none, the name has to do.
//! 2. What a listing leaves out is unknown, not stray, unless it is known to be complete. A topic is, if all the partitions
//!    that it counts are shown. All topics are, if the caller says so, or if Kafka's internal topics are among them: a
//!    listing of some topics, or one without the internal ones, does not have those that are on disk.
//! 3. A directory that could not be read says nothing of its broker's replicas.
//!
//! ```text
//! on disk              metadata                      verdict
//! foo-0  id A          foo = A, replicas 1 2         hosted on 1 and 2, else not_a_replica
//! foo-7  id A          foo = A, partitions 0..3      unknown_partition
//! foo-0  id B          foo = A                       topic_id_mismatch
//! bar-0  id B          no bar, no B                  unknown_topic
//! foo-0  no id         foo = A                       no_topic_id (a listing saw no partition.metadata)
//! foo-0.<32 hex>-stray anything                      moved already
//! ```
//!
//! Hosted logs are marked in one byte a replica of the metadata: all is linear but for a search by name for each log.

use alloc::{collections::BTreeMap, format, sync::Arc, vec::Vec};
use serde::Serialize;

use super::missing::{Hosted, MissingReplica};
use crate::{
    analysis::{Overview, place_of},
    cluster::BrokerId,
    error::{Error, ErrorCode, count_of},
    findings::Verdict,
    findings::{Finding, FindingCode},
    sorting::OrderBy as _,
    state::{ClusterState, DiskLog, Disks, IdOnDisk, MovedState, TopicId, TopicState, UnscannedDir},
    value::{Decimal, brief},
};

/// The controllers' own log, which no metadata of brokers lists.
const CLUSTER_METADATA: &str = "__cluster_metadata";

/// The reason that a log is stray.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum StrayReason {
    /// The metadata has no such topic.
    UnknownTopic,
    /// The topic has no such partition.
    UnknownPartition,
    /// The broker is not among the partition's replicas.
    NotAReplica,
    /// The topic with this name has a different id.
    TopicIdMismatch,
    /// The log has no topic id.
    NoTopicId,
}

/// A log on a broker's disk.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct FoundLog {
    /// The broker.
    pub broker: BrokerId,
    /// The log directory.
    pub log_dir: Arc<str>,
    /// The topic in the log's name.
    pub topic: Arc<str>,
    /// The partition's id.
    pub partition: i32,
    /// Whether this is a future log, created by a move between directories.
    pub future: bool,
    /// The size in bytes.
    pub size: Decimal,
    /// The reason that the log is stray, or `None` if it is not classified as stray.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<StrayReason>,
    /// The state of a log that the broker has renamed, or `None` if it is not renamed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub state: Option<MovedState>,
}

/// Logs on disk that are absent from the metadata. Logs are sorted by broker, directory, topic and partition, with
/// current logs before future logs.
///
/// ```json
/// {"strays": [{"broker": 3, "logDir": "/d1", "topic": "orders", "partition": 0, "future": false, "size": "700",
///              "reason": "not_a_replica"}],
///  "alreadyMoved": [], "unknown": [], "unscanned": [{"broker": 1, "logDir": "/d2", "error": "..."}],
///  "missing": [{"broker": 2, "topic": "orders", "partition": 1}],
///  "strayBytes": "700", "strayBytesByBroker": {"3": "700"}, "notes": []}
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Strays {
    /// The stray logs.
    pub strays: Vec<FoundLog>,
    /// Logs that the broker has already renamed. They remain on disk but do not count as stray bytes.
    pub already_moved: Vec<FoundLog>,
    /// Logs that cannot be classified because the topic metadata is incomplete.
    pub unknown: Vec<FoundLog>,
    /// Directories that could not be read.
    pub unscanned: Vec<UnscannedDir>,
    /// Replicas without a log, on fully scanned brokers. Empty if the topic metadata is incomplete.
    pub missing: Vec<MissingReplica>,
    /// Total size of stray logs in bytes.
    pub stray_bytes: Decimal,
    /// Size of stray logs in bytes, for each broker that has any.
    pub stray_bytes_by_broker: BTreeMap<BrokerId, Decimal>,
    /// Notes about the input.
    pub notes: Vec<Finding>,
    /// The result in words.
    pub overview: Overview,
    /// `"fine"` if no finding is an error or a warning.
    pub verdict: Verdict,
    /// That there are stray logs, including those that a broker has renamed, and the doubts about the input.
    pub findings: Vec<Finding>,
}

/// Whether the metadata shows every topic of the cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Completeness {
    /// All topics are included.
    AllTopics,
    /// Only some topics are included.
    SomeTopics,
    /// Completeness is inferred from the presence of internal topics.
    #[default]
    Unstated,
}

/// Compares logs on disk with the metadata, skipping brokers that did not respond.
///
/// # Errors
/// Returns `DUPLICATE_TOPIC_ID` if topics share an id, `DUPLICATE_LOG` if a broker has two valid logs for one
/// partition, or `INVALID_REQUEST` for a malformed topic id.
pub fn find_strays(state: &ClusterState, disks: &Disks, completeness: Completeness) -> Result<Strays, Error> {
    let metadata = Metadata::new(state)?;
    let mut hosted = Hosted::new(state);
    let mut answer = Strays::default();
    let (mut strays, mut moved, mut unknown) = (Vec::new(), Vec::new(), Vec::new());
    let has_all_topics = match completeness {
        Completeness::AllTopics => true,
        Completeness::SomeTopics => false,
        Completeness::Unstated => metadata.shows_internal_topics(disks),
    };
    for log in disks.logs.iter().filter(|log| *log.topic != *CLUSTER_METADATA) {
        let named = metadata.by_name(&log.topic);
        match (log.moved, metadata.reason(log, named)) {
            (Some(_), _) => moved.push(log),
            (None, None) => hosted.mark(log, named)?,
            (None, Some(StrayReason::UnknownTopic)) if !has_all_topics => unknown.push(log),
            (None, Some(StrayReason::UnknownPartition))
                if completeness == Completeness::SomeTopics || !metadata.is_whole(log, named) =>
            {
                unknown.push(log);
            }
            (None, Some(reason)) => strays.push((log, reason)),
        }
    }
    hosted.check_unnamed()?;
    if completeness != Completeness::SomeTopics {
        answer.missing = hosted.missing(metadata.by_name.values(), disks);
    }
    let mut read = disks.brokers.clone();
    read.sort_unstable();
    let is_read = |log: &DiskLog| read.binary_search(&log.broker).is_ok();
    strays.retain(|(log, _)| is_read(log));
    strays.order_by_key(|(log, _)| order(log));
    for (log, _) in &strays {
        answer.stray_bytes += log.size;
        *answer.stray_bytes_by_broker.entry(log.broker).or_default() += log.size;
    }
    answer.strays = strays.iter().map(|(log, reason)| found(log, Some(*reason), None)).collect();
    moved.retain(|log| is_read(log));
    moved.order_by_key(|log| order(log));
    answer.already_moved = moved.iter().map(|log| found(log, None, log.moved)).collect();
    unknown.retain(|log| is_read(log));
    unknown.order_by_key(|log| order(log));
    if completeness == Completeness::Unstated && !has_all_topics && !unknown.is_empty() {
        let message = format!(
            "the listing lacks the topics or partitions of {}, and may be incomplete because internal topics \
             are missing. If it is complete, set containsAllReplicas",
            count_of("log", unknown.len())
        );
        answer.notes.push(Finding::note(FindingCode::ListingMayBePartial, message));
    }
    answer.unknown = unknown.iter().map(|log| found(log, None, None)).collect();
    answer.unscanned.clone_from(&disks.unscanned);
    answer.unscanned.sort();
    Ok(answer)
}

/// What logs are listed by.
fn order(log: &DiskLog) -> (BrokerId, &str, &str, i32, bool) {
    (log.broker, &log.log_dir, &log.topic, log.partition, log.is_future)
}

fn found(log: &DiskLog, reason: Option<StrayReason>, state: Option<MovedState>) -> FoundLog {
    FoundLog {
        broker: log.broker,
        log_dir: log.log_dir.clone(),
        topic: log.topic.clone(),
        partition: log.partition,
        future: log.is_future,
        size: log.size.into(),
        reason,
        state,
    }
}

/// The topics, each by its place in the source.
struct Metadata<'a> {
    topics: &'a [TopicState],
    ids: Vec<Option<TopicId>>,
    by_name: BTreeMap<&'a str, usize>,
    by_id: BTreeMap<TopicId, usize>,
}

impl<'a> Metadata<'a> {
    fn new(state: &'a ClusterState) -> Result<Self, Error> {
        let topics = state.topics.as_slice();
        let ids = topics.iter().map(id_of).collect::<Result<Vec<_>, _>>()?;
        let mut order: Vec<(TopicId, usize)> =
            ids.iter().enumerate().filter_map(|(at, id)| Some(((*id)?, at))).collect();
        order.sort_unstable();
        let name = |at: usize| topics.get(at).map_or("", |topic| topic.name.as_str());
        for pair in order.windows(2) {
            if let [(id, first), (other, second)] = pair
                && id == other
            {
                let first = name(*first);
                let what = format_args!("has the same id as topic {first}; expected unique ids");
                return Err(Error::new(ErrorCode::DuplicateTopicId, what).with_topic(name(*second)));
            }
        }
        let by_name = topics.iter().enumerate().map(|(at, topic)| (topic.name.as_str(), at)).collect();
        Ok(Self { topics, ids, by_name, by_id: order.into_iter().collect() })
    }

    /// Whether internal topics are shown, all of those that have a log.
    fn shows_internal_topics(&self, disks: &Disks) -> bool {
        let is_internal = |name: &str| {
            name.starts_with("__")
                && name != CLUSTER_METADATA
                && name != crate::state::PROBE_TOPIC
                && name != crate::placement::RULE_TOPIC
        };
        self.topics.iter().any(|topic| is_internal(&topic.name))
            && disks.logs.iter().all(|log| {
                log.moved.is_some() || !is_internal(&log.topic) || self.by_name(&log.topic).is_some()
            })
    }

    /// Whether all partitions are shown of the topic that a log belongs to.
    fn is_whole(&self, log: &DiskLog, named: Option<usize>) -> bool {
        let by_id = match log.id {
            IdOnDisk::Id(id) => self.by_id.get(&id).copied(),
            IdOnDisk::Missing | IdOnDisk::NotShown => None,
        };
        by_id.or(named).and_then(|at| self.topics.get(at)).is_some_and(TopicState::shows_all_partitions)
    }

    fn by_name(&self, name: &str) -> Option<usize> {
        self.by_name.get(name).copied()
    }

    /// Why a log should not be there; none if it should. `named` is the topic that has its name.
    fn reason(&self, log: &DiskLog, named: Option<usize>) -> Option<StrayReason> {
        let topic = match log.id {
            IdOnDisk::Missing => return Some(StrayReason::NoTopicId),
            IdOnDisk::NotShown => named,
            IdOnDisk::Id(id) => match (self.by_id.get(&id), named) {
                (Some(topic), _) => Some(*topic),
                (None, Some(named)) if self.ids.get(named).copied().flatten().is_some() => {
                    return Some(StrayReason::TopicIdMismatch);
                }
                (None, named) => named,
            },
        };
        let Some(topic) = topic.and_then(|at| self.topics.get(at)) else {
            return Some(StrayReason::UnknownTopic);
        };
        match place_of(topic, log.partition).and_then(|at| topic.partitions.get(at)) {
            None => Some(StrayReason::UnknownPartition),
            Some(partition) if !partition.replicas.contains(&log.broker) => Some(StrayReason::NotAReplica),
            Some(_) => None,
        }
    }
}

/// A topic's id, if it has one. Clients of old brokers give the id of zeros for none.
fn id_of(topic: &TopicState) -> Result<Option<TopicId>, Error> {
    let Some(text) = &topic.id else { return Ok(None) };
    let id = TopicId::parse(text).ok_or_else(|| {
        let text = brief(text);
        Error::new(ErrorCode::InvalidRequest, format_args!("expected an id of 22 characters, got {text}"))
            .with_value(&text)
            .with_topic(&topic.name)
    })?;
    Ok(Some(id).filter(|id| *id != TopicId::default()))
}
