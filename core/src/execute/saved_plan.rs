//! A plan together with the state that it was made for.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};
use serde::Serialize;
use xxhash_rust::xxh3::xxh3_64;

use crate::{
    cluster::BrokerId,
    error::{Error, ErrorCode},
    formats::{
        SAVED_PLAN, TOPIC_CONFIGS, details_from, is_placement, origin_from, placed_rows,
        placement_details_from, plan_from, topic_name,
    },
    limits::{MAX_NAME_BYTES, MAX_TOPICS},
    reassign::{current_of, original_replicas},
    sorted_map::SortedMap,
    sorting::CollectByInsertion as _,
    sorting::OrderBy as _,
    state::{ClusterState, Details, PlacementDetails, Plan, PlanGoal, Row, Start, Unplaced},
    value::{Decimal, Field, Object, ToJson, Value, quoted},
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
/// A plan with `topicConfigs` has version 2 in both fields, so that Kafka's tool and older releases reject it. One with
/// `partitionBytes`, `maxDiskPercent`, `allowProtectedGrowth`, `desiredState` or `drains` has 3 as its `podstripePlan`.
/// One whose [`goal`](PlanGoal) says more than `drains` has 4, and one with a `throttle` has 5.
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
    /// The expected size of each new replica, by topic.
    #[serde(skip_serializing_if = "SortedMap::is_empty")]
    partition_bytes: SortedMap<String, Decimal>,
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    allow_protected_growth: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    max_disk_percent: Option<u32>,
    /// Whether it was made from topics files.
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    desired_state: bool,
    /// The brokers that the goal retires.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    drains: Vec<BrokerId>,
    #[serde(skip_serializing_if = "PlanGoal::only_empties")]
    pub(super) goal: PlanGoal,
    /// The replication throttle in bytes per second.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) throttle: Option<u64>,
}

impl SavedPlan {
    pub(super) fn of(cluster_id: Option<String>, mut partitions: Vec<Target>) -> Self {
        partitions
            .order_by(|left, right| (&left.topic, left.partition).cmp(&(&right.topic, right.partition)));
        Self {
            version: 1,
            podstripe_plan: 1,
            cluster_id,
            partitions,
            topic_configs: BTreeMap::new(),
            partition_bytes: SortedMap::new(),
            allow_protected_growth: false,
            max_disk_percent: None,
            desired_state: false,
            drains: Vec::new(),
            goal: PlanGoal::NONE,
            throttle: None,
        }
    }

    /// Adds a planner's goal and throttle, or a placement's cluster id and the configs and expected sizes of its topics.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` for a topic that was not placed, or for configs of one that is not created.
    pub fn with_details(mut self, details: &PlacementDetails) -> Result<Self, Error> {
        if let Some(Unplaced { topic, reason }) = details.unplaced.first() {
            return Err(invalid(&format!("topic {topic} could not be placed: {reason}")));
        }
        for (topic, configs) in details.configs() {
            let first = self.partitions.get(self.partitions.partition_point(|it| it.topic.as_str() < topic));
            if !first.is_some_and(|it| it.topic == topic && it.partition == 0 && it.is_new()) {
                return Err(invalid(&format!(
                    "it has configs for {}, but does not create that topic",
                    quoted(topic)
                )));
            }
            self.topic_configs.insert(topic.into(), configs.iter().cloned().collect_by_insertion());
            (self.version, self.podstripe_plan) = (2, 2);
        }
        self.cluster_id = self.cluster_id.or(details.cluster_id.clone());
        let sizes = details.sizes().map(|(topic, bytes)| (topic.into(), bytes.into()));
        self.partition_bytes = self.partition_bytes.into_iter().chain(sizes).collect();
        self.allow_protected_growth |= details.allows_protected_growth;
        self.max_disk_percent = self.max_disk_percent.or(details.max_disk_percent);
        self.desired_state |= details.is_desired_state;
        if self.goal.is_none() {
            self.goal.clone_from(&details.goal);
        }
        self.drains = self.goal.retires().to_vec();
        let has_limits = self.max_disk_percent.is_some() || !self.partition_bytes.is_empty();
        self.throttle = self.throttle.or(details.throttle);
        if self.throttle.is_some() {
            self.podstripe_plan = 5;
        } else if !self.goal.only_empties() {
            self.podstripe_plan = 4;
        } else if self.allow_protected_growth || self.desired_state || has_limits || !self.drains.is_empty() {
            self.podstripe_plan = 3;
        }
        Ok(self)
    }

    /// Returns what the check of the plan needs besides its replicas.
    pub(crate) fn details(&self) -> PlacementDetails {
        let (mut topics, mut starts) = (Vec::new(), Vec::new());
        for targets in self.partitions.chunk_by(|left, right| left.topic == right.topic) {
            let Some(Target { topic, .. }) = targets.first() else { continue };
            let configs = self.topic_configs.get(topic).cloned().into_iter().flatten().collect();
            let partition_bytes =
                self.partition_bytes.get(topic).and_then(|bytes| bytes.get().try_into().ok());
            topics.push((topic.clone(), Details { configs, partition_bytes, ..Details::default() }));
        }
        for target in
            self.partitions.iter().filter(|it| !it.is_new() && it.from.as_ref() != Some(&it.replicas))
        {
            let Target { topic, partition, from: Some(replicas), topic_id, .. } = target.clone() else {
                continue;
            };
            starts.push(Start {
                topic: topic.into(),
                partition,
                replicas,
                topic_id: topic_id.map(Into::into),
            });
        }
        let mut details = PlacementDetails::new(topics, self.partitions.iter().all(Target::is_new));
        details.cluster_id.clone_from(&self.cluster_id);
        details.allows_protected_growth = self.allow_protected_growth;
        details.max_disk_percent = self.max_disk_percent;
        details.is_desired_state = self.desired_state;
        details.starts = starts;
        details.goal.clone_from(&self.goal);
        details.throttle = self.throttle;
        details
    }

    /// Creates a plan with the starting state, goal and throttle of its origin, if it has one.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` if the origin is damaged.
    pub fn new(plan: Plan) -> Result<Self, Error> {
        let details = plan.details_or(const { &PlacementDetails::NONE })?;
        let mut targets = Vec::with_capacity(plan.entries.len());
        for entry in plan.entries {
            let start = details.start_of(&entry.row());
            targets.push(Target {
                from: start.map(|it| it.replicas.clone()),
                topic_id: start.and_then(|it| it.topic_id.as_deref()).map(Into::into),
                log_dirs: entry.log_dirs.filter(|dirs| dirs.iter().any(|dir| dir != "any")),
                topic: entry.topic,
                partition: entry.partition,
                replicas: entry.replicas,
            });
        }
        Self::of(None, targets).with_details(&details)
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
        let before = current_of(current, &rows)?;
        for (target, (topic, now)) in self.partitions.iter_mut().filter(|it| it.from.is_none()).zip(before) {
            target.from = Some(original_replicas(now));
            target.topic_id.clone_from(&topic.id);
        }
        self.cluster_id = self.cluster_id.or(cluster_id.map(Into::into));
        Ok(self)
    }

    /// Takes the missing starting states from an assignment.
    pub(crate) fn planned_from(mut self, assignment: &Plan) -> Self {
        for entry in &assignment.entries {
            let key = (&entry.topic, entry.partition);
            let found = self.partitions.binary_search_by(|it| (&it.topic, it.partition).cmp(&key));
            // If both are equal, the caller has replaced the result's plan with its rollback.
            if let Some(target) = found.ok().and_then(|at| self.partitions.get_mut(at))
                && target.from.is_none()
                && target.replicas != entry.replicas
            {
                target.from = Some(entry.replicas.clone());
            }
        }
        self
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

    pub(crate) const fn is_empty(&self) -> bool {
        self.partitions.is_empty()
    }

    pub(crate) fn has_starting_state(&self) -> bool {
        self.partitions.iter().all(|target| target.from.is_some())
    }

    pub(crate) fn rows(&self) -> Vec<Row<'_>> {
        self.partitions.iter().map(Target::row).collect()
    }

    /// Returns whether it only creates partitions. An empty plan may as well be one of moves.
    pub(super) fn only_creates(&self) -> bool {
        self.partitions.iter().all(Target::is_new) && (self.desired_state || !self.partitions.is_empty())
    }

    /// Returns the plan for the topics whose last target matches.
    pub(super) fn only_topics(&self, matches: &dyn Fn(&Target) -> bool) -> Self {
        let mut plan = Self { partitions: Vec::new(), ..self.clone() };
        for targets in self.partitions.chunk_by(|left, right| left.topic == right.topic) {
            if targets.last().is_some_and(matches) {
                plan.partitions.extend_from_slice(targets);
            }
        }
        plan
    }

    /// Returns whether it reverses every reassignment of another plan, and no other.
    pub(crate) fn undoes(&self, plan: &Self) -> bool {
        let is_change = |it: &&Target| !it.is_new() && it.from.as_ref() != Some(&it.replicas);
        let changes: Vec<&Target> = plan.partitions.iter().filter(is_change).collect();
        let may_follow =
            |it: &Target, before: &Target| it.from.as_ref().is_none_or(|from| *from == before.replicas);
        let reverses = |(own, other): (&Target, &&Target)| {
            own.row().key() == other.row().key() && may_follow(own, other) && may_follow(other, own)
        };
        self.partitions.len() == changes.len() && self.partitions.iter().zip(&changes).all(reverses)
    }

    /// Identifies the plan in a journal.
    pub(crate) fn digest(&self) -> String {
        let configs =
            if self.topic_configs.is_empty() { String::new() } else { self.topic_configs.to_json() };
        format!("{:016x}", xxh3_64((self.partitions.to_json() + &configs).as_bytes()))
    }

    /// Reads a saved plan, a plan without partitions or a result of `place`. Returns `None` for any other data.
    pub(crate) fn from_field(field: &Field<'_>) -> Result<Option<Self>, Error> {
        let value = field.value();
        let is_empty = matches!(value.at("partitions"), Some(Value::List(rows)) if rows.is_empty());
        if value.at(SAVED_PLAN).is_none() {
            let placed = || {
                Self::placed(&field.open_object("a placement")?)?
                    .with_details(&placement_details_from(field)?)
            };
            let empty = || Self::new(Plan { origin: origin_from(field)?, ..Plan::default() });
            return is_placement(value).then(placed).or_else(|| is_empty.then(empty)).transpose();
        }
        Self::read_saved(field, true).map(Some)
    }

    /// Reads a saved plan. With `is_strict`, an unknown field is an error, because a run would ignore it.
    pub(crate) fn read_saved<'f>(field: &Field<'f>, is_strict: bool) -> Result<Self, Error> {
        let is_empty = matches!(field.value().at("partitions"), Some(Value::List(rows)) if rows.is_empty());
        let open = |field: &Field<'f>, what, names: &[&'static str]| {
            if is_strict { field.object(what, names) } else { field.open_object(what) }
        };
        let version = field.open_object("a saved plan")?.required(SAVED_PLAN, "the format version")?;
        if !(1..=5).any(|known| version.value().is_int(known)) {
            return Err(version.expected(format_args!("the number 1, 2, 3, 4 or 5")));
        }
        let root = open(
            field,
            "a saved plan",
            &[
                "version",
                SAVED_PLAN,
                "clusterId",
                "partitions",
                TOPIC_CONFIGS,
                "partitionBytes",
                "allowProtectedGrowth",
                "maxDiskPercent",
                "desiredState",
                "drains",
                "goal",
                "throttle",
            ],
        )?;
        let plan = if is_empty { Plan::default() } else { plan_from(field, &mut Vec::new())? };
        let mut targets = Vec::new();
        let rows = root.required("partitions", "a list of partitions")?.list("partitions", usize::MAX)?;
        for (entry, row) in plan.entries.into_iter().zip(rows) {
            let row = open(&row, "a partition", &["topic", "partition", "replicas", "from", "topicId"])?;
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
        let mut saved = Self::of(cluster_id.map(Into::into), targets);
        if is_strict {
            saved = saved.checked()?;
        }
        saved.allow_protected_growth = root.flag_or("allowProtectedGrowth", false)?;
        saved.desired_state = root.flag_or("desiredState", false)?;
        saved.max_disk_percent = root.optional_number("maxDiskPercent", 100, ErrorCode::InvalidRequest)?;
        saved.goal = match root.get("goal")? {
            Some(goal) => PlanGoal::read(&goal)?,
            None => PlanGoal { empties: root.broker_ids("drains")?, ..PlanGoal::NONE },
        };
        if let Some(field) = root.get("throttle")? {
            let rate = u64::try_from(field.size()?).ok().filter(|rate| *rate > 0);
            saved.throttle =
                Some(rate.ok_or_else(|| field.expected(format_args!("bytes per second, at least 1")))?);
        }
        if let Some(sizes) = root.get("partitionBytes")? {
            let mut read = Vec::new();
            for (topic, field) in sizes.entries("sizes by topic", MAX_TOPICS)? {
                let bytes = u64::try_from(field.wide_integer()?)
                    .map_err(|_| field.expected(format_args!("bytes, at least 0")))?;
                read.push((topic.into(), bytes.into()));
            }
            saved.partition_bytes = read.into();
        }
        saved.with_details(&details_from(field)?)
    }

    fn placed(placement: &Object<'_>) -> Result<Self, Error> {
        let mut plan = Plan::default();
        for topic in placement.required("topics", "a list of topics")?.list("topics", MAX_TOPICS)? {
            let topic = topic.open_object("a topic {name, startPartition, replicas}")?;
            let name = topic_name(&topic.required("name", "the topic's name")?)?;
            if !topic.has("error")? {
                placed_rows(&topic, &mut |partition, replicas| plan.add(name, partition, replicas))?;
            }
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
