//! A plan together with the state that it was made for.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};
use serde::Serialize;
use xxhash_rust::xxh3::xxh3_64;

use crate::{
    cluster::BrokerId,
    error::{Error, ErrorCode},
    formats::{SAVED_PLAN, TOPIC_CONFIGS, details_from, is_placement, placed_rows, plan_from, topic_name},
    limits::{MAX_NAME_BYTES, MAX_TOPICS},
    reassign::rollback,
    sorting::OrderBy as _,
    state::{ClusterState, PlacementDetails, Plan, Row},
    value::{Field, Object, ToJson, Value, quoted},
};

/// The target of one partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Target {
    pub(super) topic: String,
    pub(super) partition: i32,
    pub(super) replicas: Vec<BrokerId>,
    /// The replicas when the plan was made: empty for a partition to create, and `None` if unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) from: Option<Vec<BrokerId>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) topic_id: Option<String>,
    /// The log directories of a plain plan, if it names any. They are only compared with the current ones.
    #[serde(skip)]
    pub(super) log_dirs: Option<Vec<String>>,
}

/// A plan to apply, with its starting state if that is known.
///
/// Its JSON is a plan for `kafka-reassign-partitions`, which ignores the additional fields:
///
/// ```json
/// {"version": 1, "podstripePlan": 1, "clusterId": "MkU3OEVBNTcwNTJENDM2Qg", "partitions": [
///   {"topic": "orders", "partition": 9, "replicas": [4, 5, 6], "from": [1, 5, 3], "topicId": "bxjS5OIkQJOH8Q7vbGtqxg"}]}
/// ```
///
/// A plan with `topicConfigs` has version 2 in both fields, so that Kafka's tool and older releases reject it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct SavedPlan {
    version: u8,
    podstripe_plan: u8,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) cluster_id: Option<String>,
    /// Sorted by topic and partition.
    pub(super) partitions: Vec<Target>,
    /// The configs of the topics to create.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) topic_configs: BTreeMap<String, BTreeMap<String, String>>,
}

impl SavedPlan {
    pub(super) fn of(cluster_id: Option<String>, mut partitions: Vec<Target>) -> Self {
        partitions
            .order_by(|left, right| (&left.topic, left.partition).cmp(&(&right.topic, right.partition)));
        Self { version: 1, podstripe_plan: 1, cluster_id, partitions, topic_configs: BTreeMap::new() }
    }

    /// Adds the configs of the topics that the plan creates.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` for configs of any other topic.
    pub fn with_details(mut self, details: &PlacementDetails) -> Result<Self, Error> {
        for (topic, configs) in details.configs() {
            let first = self.partitions.get(self.partitions.partition_point(|it| it.topic.as_str() < topic));
            if !first.is_some_and(|it| it.topic == topic && it.partition == 0 && it.is_new()) {
                return Err(invalid(&format!(
                    "it has configs for {}, but does not create that topic",
                    quoted(topic)
                )));
            }
            self.topic_configs.insert(topic.into(), configs.iter().cloned().collect());
            (self.version, self.podstripe_plan) = (2, 2);
        }
        Ok(self)
    }

    /// Creates a plan whose starting state is unknown.
    ///
    /// # Errors
    /// Currently never fails. A run rejects the plan if it moves a replica between log directories.
    pub fn new(plan: Plan) -> Result<Self, Error> {
        let mut targets = Vec::new();
        for entry in plan.entries {
            let log_dirs = entry.log_dirs.filter(|dirs| dirs.iter().any(|dir| dir != "any"));
            let (topic, partition, replicas) = (entry.topic, entry.partition, entry.replicas);
            targets.push(Target { topic, partition, replicas, from: None, topic_id: None, log_dirs });
        }
        Ok(Self::of(None, targets))
    }

    /// Creates a plan that creates these partitions, in new or existing topics.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` if a topic's new partitions are not consecutive, or if the plan names a log directory.
    pub fn creating(plan: Plan) -> Result<Self, Error> {
        let mut saved = Self::new(plan)?;
        saved.reject_directories()?;
        saved.partitions.iter_mut().for_each(|target| target.from = Some(Vec::new()));
        saved.checked()
    }

    /// Records the starting state of each partition that has none yet.
    ///
    /// # Errors
    /// Returns `UNKNOWN_TOPIC_OR_PARTITION` if a partition is not in `current`, and `INVALID_REQUEST` if the plan names a
    /// log directory.
    pub fn starting_from(mut self, current: &ClusterState, cluster_id: Option<&str>) -> Result<Self, Error> {
        self.reject_directories()?;
        let rows: Vec<Row<'_>> =
            self.partitions.iter().filter(|it| it.from.is_none()).map(Target::row).collect();
        let before = rollback(current, &Plan::of(&rows))?.plan.entries;
        let topics = crate::analysis::topics_of(current);
        for (target, entry) in self.partitions.iter_mut().filter(|it| it.from.is_none()).zip(before) {
            target.from = Some(entry.replicas);
            target.topic_id = topics.get(entry.topic.as_str()).and_then(|topic| topic.id.clone());
        }
        self.cluster_id = self.cluster_id.or(cluster_id.map(Into::into));
        Ok(self)
    }

    /// The format of a saved plan has no log directories.
    fn reject_directories(&self) -> Result<(), Error> {
        self.partitions.iter().find(|target| target.log_dirs.is_some()).map_or(Ok(()), |target| {
            Err(invalid(&format!(
                "{}-{} names log directories, which apply does not choose; remove them, or use \
                 kafka-reassign-partitions",
                target.topic, target.partition
            )))
        })
    }

    pub(crate) fn has_starting_state(&self) -> bool {
        self.partitions.iter().all(|target| target.from.is_some())
    }

    /// Identifies the plan in a journal.
    pub(super) fn digest(&self) -> String {
        let configs =
            if self.topic_configs.is_empty() { String::new() } else { self.topic_configs.to_json() };
        format!("{:016x}", xxh3_64((self.partitions.to_json() + &configs).as_bytes()))
    }

    /// Reads a saved plan, a plan without partitions or a result of `place`. Returns `None` for any other data.
    pub(crate) fn from_field(field: &Field<'_>) -> Result<Option<Self>, Error> {
        let value = field.value();
        let is_empty = matches!(value.at("partitions"), Some(Value::List(rows)) if rows.is_empty());
        if value.at(SAVED_PLAN).is_none() {
            let placed =
                || Self::placed(&field.open_object("a placement")?)?.with_details(&details_from(field)?);
            let placed = is_placement(value).then(placed).transpose()?;
            return Ok(placed.or(is_empty.then(|| Self::of(None, Vec::new()))));
        }
        let version = field.open_object("a saved plan")?.required(SAVED_PLAN, "the format version")?;
        if !version.value().is_int(1) && !version.value().is_int(2) {
            return Err(version.expected(format_args!("the number 1 or 2")));
        }
        let root = field
            .object("a saved plan", &["version", SAVED_PLAN, "clusterId", "partitions", TOPIC_CONFIGS])?;
        let plan = if is_empty { Plan::default() } else { plan_from(field, &mut Vec::new())? };
        let mut targets = Vec::new();
        let rows = root.required("partitions", "a list of partitions")?.list("partitions", usize::MAX)?;
        for (entry, row) in plan.entries.into_iter().zip(rows) {
            let row = row.object("a partition", &["topic", "partition", "replicas", "from", "topicId"])?;
            let from = row.get("from")?.map(|ids| ids.ids("replicas", i16::MAX.unsigned_abs().into()));
            targets.push(Target {
                topic: entry.topic,
                partition: entry.partition,
                replicas: entry.replicas,
                from: from.transpose()?,
                topic_id: row.optional_text("topicId", "the topic's id", MAX_NAME_BYTES)?.map(Into::into),
                log_dirs: None,
            });
        }
        let cluster_id = root.optional_text("clusterId", "the cluster's id", MAX_NAME_BYTES)?;
        Self::of(cluster_id.map(Into::into), targets).checked()?.with_details(&details_from(field)?).map(Some)
    }

    fn placed(placement: &Object<'_>) -> Result<Self, Error> {
        let mut plan = Plan::default();
        for topic in placement.required("topics", "a list of topics")?.list("topics", MAX_TOPICS)? {
            let topic = topic.open_object("a topic {name, startPartition, replicas}")?;
            let name = topic_name(&topic.required("name", "the topic's name")?)?;
            if topic.has("error")? {
                return Err(invalid(&format!("topic {name} could not be placed; correct that error first")));
            }
            placed_rows(&topic, &mut |partition, replicas| plan.add(name, partition, replicas))?;
        }
        Self::creating(plan)
    }

    /// Kafka numbers new partitions itself, so a gap would put replicas in the wrong partitions.
    fn checked(self) -> Result<Self, Error> {
        let new: Vec<&Target> = self.partitions.iter().filter(|target| target.is_new()).collect();
        for (before, next) in new.iter().zip(new.iter().skip(1)) {
            if before.topic == next.topic && before.partition.checked_add(1) != Some(next.partition) {
                return Err(invalid(&format!(
                    "the new partitions of topic {} are not consecutive",
                    next.topic
                )));
            }
        }
        Ok(self)
    }
}

impl Target {
    pub(super) fn is_new(&self) -> bool {
        self.from.as_ref().is_some_and(Vec::is_empty)
    }

    pub(super) fn row(&self) -> Row<'_> {
        Row {
            topic: &self.topic,
            partition: self.partition,
            replicas: &self.replicas,
            log_dirs: None,
            removing: 0,
        }
    }
}

fn invalid(what: &str) -> Error {
    Error::new(ErrorCode::InvalidRequest, format_args!("plan: {what}")).with_field("plan")
}
