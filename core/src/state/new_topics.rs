//! What is known about topics that do not exist yet.

use alloc::{string::String, sync::Arc, vec::Vec};

use super::{PlanGoal, Row};
use crate::{cluster::BrokerId, setter::setter, sorting::OrderBy as _};

/// The configs of a topic, sorted by name.
pub(crate) type TopicConfigs = Vec<(String, String)>;

/// A topic as it should be. It is created if it is missing, grows if it has fewer partitions, and is otherwise left alone.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct DesiredTopic {
    /// The name.
    pub name: String,
    /// The number of partitions, or `None` for the default.
    pub partitions: Option<i32>,
    /// The replication factor, or `None` for the default.
    pub replication_factor: Option<i16>,
    /// The configs to create it with.
    pub configs: Vec<(String, String)>,
    /// The expected size of one copy of the whole topic, in bytes.
    pub expected_bytes: Option<u64>,
    /// The replicas of each partition, preferred leader first, or `None` to let the placer choose. Both counts follow
    /// from them.
    pub replica_assignment: Option<Vec<Vec<BrokerId>>>,
}

impl DesiredTopic {
    /// Creates a topic that has only a name.
    #[must_use]
    pub fn new(name: impl Into<String>) -> Self {
        Self {
            name: name.into(),
            partitions: None,
            replication_factor: None,
            configs: Vec::new(),
            expected_bytes: None,
            replica_assignment: None,
        }
    }

    setter!(const fn with_partitions, partitions: Some(i32));
    setter!(const fn with_replication_factor, replication_factor: Some(i16));
    setter!(const fn with_expected_bytes, expected_bytes: Some(u64));
    setter!(fn with_replica_assignment, replica_assignment: Some(Vec<Vec<BrokerId>>));

    /// Sets a config.
    #[must_use]
    pub fn with_config(mut self, name: impl Into<String>, value: impl Into<String>) -> Self {
        let name = name.into();
        self.configs.retain(|(other, _)| *other != name);
        self.configs.insert(self.configs.partition_point(|(other, _)| *other < name), (name, value.into()));
        self
    }
}

/// Adds the defaults that a topic does not set itself.
pub(crate) fn add_default_configs(configs: &mut TopicConfigs, defaults: &TopicConfigs) {
    for default in defaults {
        if let Err(at) = configs.binary_search_by(|(name, _)| name.cmp(&default.0)) {
            configs.insert(at, default.clone());
        }
    }
}

/// What a placement says about one topic, apart from the replicas of its new partitions.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Details {
    pub(crate) configs: TopicConfigs,
    /// The expected size of each new replica.
    pub(crate) partition_bytes: Option<u64>,
    /// The replicas of the partitions that a growing topic already has, if they are known.
    pub(crate) existing_replicas: Vec<Vec<BrokerId>>,
}

/// A topic of a placement that has failed, or that is new and has no partitions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Unplaced {
    pub(crate) topic: String,
    pub(crate) reason: String,
}

impl Unplaced {
    /// Creates the entry of a topic that has an error, or else a count of 0.
    pub(crate) fn new(topic: &str, error: Option<&str>) -> Self {
        Self {
            topic: topic.into(),
            reason: error.unwrap_or("Kafka rejects a request for no partitions").into(),
        }
    }
}

/// The state of a partition when its move was saved.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Start {
    pub(crate) topic: Arc<str>,
    pub(crate) partition: i32,
    pub(crate) replicas: Vec<BrokerId>,
    pub(crate) topic_id: Option<Arc<str>>,
}

impl Start {
    pub(crate) fn key(&self) -> (&str, i32) {
        (&self.topic, self.partition)
    }
}

/// What a [`Plan`](super::Plan) cannot hold: a placement's cluster id, configs and expected sizes, or a planner's goal.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PlacementDetails {
    /// Sorted by name, and without the topics that have no details. A map would add a kilobyte to `podstripe/place`.
    topics: Vec<(String, Details)>,
    /// Whether the plan only creates partitions.
    pub(crate) is_creation: bool,
    /// Whether it was made from topics files, and no topic has a manual assignment. Any replicas within the rules then
    /// serve as well as the planned ones.
    pub(crate) is_desired_state: bool,
    /// The cluster that the plan was made for.
    pub(crate) cluster_id: Option<String>,
    pub(crate) allows_protected_growth: bool,
    /// The limit that the placer was given. A later one takes precedence.
    pub(crate) max_disk_percent: Option<u32>,
    pub(crate) unplaced: Vec<Unplaced>,
    /// Sorted by topic and partition.
    pub(crate) starts: Vec<Start>,
    pub(crate) goal: PlanGoal,
    /// The replication throttle that the plan was made with, in bytes per second.
    pub(crate) throttle: Option<u64>,
}

impl From<PlanGoal> for PlacementDetails {
    fn from(goal: PlanGoal) -> Self {
        Self { goal, ..Self::NONE }
    }
}

impl PlacementDetails {
    /// The details of any other plan.
    pub(crate) const NONE: Self = Self {
        topics: Vec::new(),
        is_creation: false,
        is_desired_state: false,
        cluster_id: None,
        allows_protected_growth: false,
        max_disk_percent: None,
        unplaced: Vec::new(),
        starts: Vec::new(),
        goal: PlanGoal::NONE,
        throttle: None,
    };

    pub(crate) fn new(mut topics: Vec<(String, Details)>, is_creation: bool) -> Self {
        topics.retain(|(_, it)| {
            !it.configs.is_empty() || it.partition_bytes.is_some() || !it.existing_replicas.is_empty()
        });
        topics.order_by(|left, right| left.0.cmp(&right.0));
        Self { topics, is_creation, ..Self::NONE }
    }

    pub(crate) fn of(&self, topic: &str) -> &Details {
        static NONE: Details =
            Details { configs: Vec::new(), partition_bytes: None, existing_replicas: Vec::new() };
        let at = self.topics.partition_point(|(name, _)| name.as_str() < topic);
        self.topics.get(at).filter(|(name, _)| name == topic).map_or(&NONE, |(_, details)| details)
    }

    /// Returns the state that the move of a partition starts from, if it was saved. One that equals the target is void,
    /// because the caller has then replaced the row with that of the rollback.
    pub(crate) fn start_of(&self, row: &Row<'_>) -> Option<&Start> {
        let at = self.starts.binary_search_by(|it| it.key().cmp(&row.key())).ok()?;
        self.starts.get(at).filter(|start| start.replicas != row.replicas)
    }

    /// Returns the expected size of each new replica, for the topics that state one.
    pub(crate) fn sizes(&self) -> impl Iterator<Item = (&str, u64)> {
        self.topics.iter().filter_map(|(name, details)| Some((name.as_str(), details.partition_bytes?)))
    }

    /// Returns the topics that have configs.
    pub(crate) fn configs(&self) -> impl Iterator<Item = (&str, &TopicConfigs)> {
        let configs = self.topics.iter().map(|(name, details)| (name.as_str(), &details.configs));
        configs.filter(|(_, configs)| !configs.is_empty())
    }
}

/// Serializes configs as an object.
pub(crate) fn as_configs<S: serde::Serializer>(
    configs: &[(String, String)],
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.collect_map(configs.iter().map(|(name, value)| (name, value)))
}
