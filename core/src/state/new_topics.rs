//! What is known about topics that do not exist yet.

use alloc::{string::String, vec::Vec};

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
        }
    }

    setter!(const fn with_partitions, partitions: Some(i32));
    setter!(const fn with_replication_factor, replication_factor: Some(i16));
    setter!(const fn with_expected_bytes, expected_bytes: Some(u64));

    /// Sets a config.
    #[must_use]
    pub fn with_config(mut self, name: impl Into<String>, value: impl Into<String>) -> Self {
        let name = name.into();
        self.configs.retain(|(other, _)| *other != name);
        self.configs.insert(self.configs.partition_point(|(other, _)| *other < name), (name, value.into()));
        self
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

/// The configs and expected sizes of a placement's topics, which a [`Plan`](super::Plan) cannot hold.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PlacementDetails {
    /// Sorted by name, and without the topics that have no details. A map would add a kilobyte to `podstripe/place`.
    topics: Vec<(String, Details)>,
    /// Whether the plan only creates partitions.
    pub(crate) is_creation: bool,
}

impl PlacementDetails {
    /// The details of any other plan.
    pub(crate) const NONE: Self = Self { topics: Vec::new(), is_creation: false };

    pub(crate) fn new(mut topics: Vec<(String, Details)>, is_creation: bool) -> Self {
        topics.retain(|(_, it)| {
            !it.configs.is_empty() || it.partition_bytes.is_some() || !it.existing_replicas.is_empty()
        });
        topics.order_by(|left, right| left.0.cmp(&right.0));
        Self { topics, is_creation }
    }

    pub(crate) fn of(&self, topic: &str) -> &Details {
        static NONE: Details =
            Details { configs: Vec::new(), partition_bytes: None, existing_replicas: Vec::new() };
        let at = self.topics.partition_point(|(name, _)| name.as_str() < topic);
        self.topics.get(at).filter(|(name, _)| name == topic).map_or(&NONE, |(_, details)| details)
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
