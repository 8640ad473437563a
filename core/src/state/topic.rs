//! Topics as they stand.

use alloc::{string::String, vec::Vec};
use serde::{Serialize, Serializer};

use super::{
    CLEANUP_POLICY, EntriesByTopic, Plan, PlanEntry, REMOTE_STORAGE, Row, USED_TOPIC_CONFIGS,
    config_names::CONFLUENT_TIERING, missing,
};
use crate::{cluster::BrokerId, sorting::OrderBy as _};

/// The topics of a cluster, in input order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct ClusterState {
    /// The topics. Names are unique.
    pub topics: Vec<TopicState>,
}

/// The current state of a topic.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct TopicState {
    /// The name.
    pub name: String,
    /// The topic id as Kafka prints it, or `None` if unknown.
    #[serde(rename = "topicId", skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    /// The partition count stated in the input, which may list fewer partitions. `None` if not stated.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub partition_count: Option<i32>,
    /// The replication factor stated in the input, or `None` if not stated. Individual partitions may differ.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replication_factor: Option<i32>,
    /// The configs that are set, in input order, or `None` if unknown.
    #[serde(serialize_with = "as_map", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schemars(with = "alloc::collections::BTreeMap<String, String>"))]
    pub configs: Option<Vec<(String, String)>>,
    /// Whether the input may omit partitions, as `kafka-topics --under-replicated-partitions` does.
    #[serde(skip_serializing_if = "is_false")]
    #[cfg_attr(feature = "schema", schemars(extend("const" = true)))]
    pub partial: bool,
    /// Whether the topic is marked for deletion.
    #[serde(skip_serializing_if = "is_false")]
    #[cfg_attr(feature = "schema", schemars(extend("const" = true)))]
    pub marked_for_deletion: bool,
    /// The partitions in the input, sorted by id, without duplicates.
    pub partitions: Vec<PartitionState>,
}

/// The leader of a partition.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Leader {
    /// The source does not show the leader.
    #[default]
    Unknown,
    /// The partition has no leader and is offline.
    None,
    /// The id of the leader.
    Broker(BrokerId),
}

impl Leader {
    #[allow(
        clippy::trivially_copy_pass_by_ref,
        reason = "serde's derive hands over a reference; on 32 bits the lint is silent"
    )]
    const fn is_unknown(&self) -> bool {
        matches!(self, Self::Unknown)
    }
}

/// The broker's id, or null for nobody.
impl Serialize for Leader {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Unknown | Self::None => serializer.serialize_none(),
            Self::Broker(id) => serializer.serialize_some(id),
        }
    }
}

crate::schema::schema_as!(Leader => Option<BrokerId>);

/// Configs as an object, in their order.
#[expect(clippy::ref_option, reason = "serde's derive hands over a reference")]
fn as_map<S: Serializer>(configs: &Option<Vec<(String, String)>>, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_map(configs.iter().flatten().map(|(name, value)| (name, value)))
}

#[allow(
    clippy::trivially_copy_pass_by_ref,
    reason = "serde's derive hands over a reference; on 32 bits the lint is silent"
)]
const fn is_false(flag: &bool) -> bool {
    !*flag
}

/// The current state of a partition.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct PartitionState {
    /// The partition id.
    pub partition: i32,
    /// The leader: `None` if the partition is offline, and absent if it is unknown.
    #[serde(skip_serializing_if = "Leader::is_unknown")]
    #[cfg_attr(feature = "schema", schemars(extend("x-absent" = "unknown")))]
    pub leader: Leader,
    /// The replicas, preferred leader first. Includes both old and new replicas during a reassignment.
    pub replicas: Vec<BrokerId>,
    /// The in-sync replicas, in input order rather than replica order, or `None` if unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub isr: Option<Vec<BrokerId>>,
    /// The eligible leader replicas (KIP-966): out of sync, but electable without data loss. `None` if unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub elr: Option<Vec<BrokerId>>,
    /// The last known eligible leader replicas, or `None` if unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub last_known_elr: Option<Vec<BrokerId>>,
    /// The replicas that a reassignment in progress is adding.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub adding: Vec<BrokerId>,
    /// The replicas that a reassignment in progress is removing.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub removing: Vec<BrokerId>,
    /// The replicas that are Confluent observers, which do not join the ISR automatically.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub observers: Vec<BrokerId>,
    /// The log directory of each replica, or "any". `None` if the input has no directories.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub log_dirs: Option<Vec<String>>,
}

impl ClusterState {
    /// Creates a state from a plan, with topics sorted by name and leaders unknown.
    #[must_use]
    pub fn from_plan(plan: &Plan) -> Self {
        let mut entries: Vec<&PlanEntry> = plan.entries.iter().collect();
        entries.order_by_key(|entry| entry.key());
        let topics = entries.chunk_by(|left, right| left.topic == right.topic).map(|topic| TopicState {
            partitions: topic.iter().copied().map(PartitionState::of_entry).collect(),
            ..TopicState::named(topic.first().map_or("", |entry| &entry.topic))
        });
        Self { topics: topics.collect() }
    }

    /// Returns the assignment as a plan, using the targets of any reassignments in progress.
    #[must_use]
    pub fn to_plan(&self) -> Plan {
        let topics = self.topics.iter();
        let entries =
            topics.flat_map(|topic| topic.partitions.iter().map(|partition| partition.planned(&topic.name)));
        Plan::new(entries.collect())
    }

    /// Returns the state after a plan completes. The plan's replicas are all in sync, and their leaders are unknown.
    #[must_use]
    pub fn after(&self, plan: &Plan) -> Self {
        self.changed_by(&plan.by_topic(), &|_, entry| PartitionState::of_entry(entry))
    }

    /// Returns the state just after a plan starts, when no new replica has caught up.
    pub(crate) fn during(&self, plan: &Plan) -> Self {
        self.changed_by(&plan.by_topic(), &|partition, PlanEntry { replicas: target, .. }| {
            let removing = missing(&partition.replicas, target);
            PartitionState {
                replicas: [target.as_slice(), &removing].concat(),
                adding: missing(target, &missing(&partition.replicas, &partition.adding)),
                removing,
                log_dirs: None,
                ..partition.clone()
            }
        })
    }

    /// Returns a copy in which `change` has replaced each partition that a plan names.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(crate) fn changed_by(
        &self,
        plan: &EntriesByTopic<'_>,
        change: &dyn Fn(&PartitionState, &PlanEntry) -> PartitionState,
    ) -> Self {
        let mut topics = Vec::with_capacity(self.topics.len());
        for topic in &self.topics {
            let entries = plan.get(topic.name.as_str()).map_or(&[][..], Vec::as_slice);
            let mut partitions = Vec::with_capacity(topic.partitions.len());
            for now in &topic.partitions {
                let found = entries.binary_search_by_key(&now.partition, |entry| entry.partition);
                partitions.push(match found.ok().and_then(|at| entries.get(at)) {
                    Some(entry) => change(now, entry),
                    None => now.clone(),
                });
            }
            topics.push(TopicState {
                name: topic.name.clone(),
                id: topic.id.clone(),
                configs: topic.configs.clone(),
                partitions,
                ..*topic
            });
        }
        Self { topics }
    }

    /// Returns the topic with this name.
    #[must_use]
    pub fn topic(&self, name: &str) -> Option<&TopicState> {
        self.topics.iter().find(|topic| topic.name == name)
    }

    /// Returns whether the source shows the ISR of every partition.
    #[must_use]
    pub fn shows_isr(&self) -> bool {
        let mut partitions = self.topics.iter().flat_map(|topic| &topic.partitions);
        partitions.all(|partition| partition.isr.is_some())
    }

    /// Returns all partitions with their topics.
    #[must_use]
    pub fn rows(&self) -> Vec<Row<'_>> {
        let topics = self.topics.iter();
        let partitions =
            topics.flat_map(|topic| topic.partitions.iter().map(move |partition| (topic, partition)));
        partitions
            .map(|(topic, partition)| Row {
                topic: &topic.name,
                partition: partition.partition,
                replicas: &partition.replicas,
                log_dirs: partition.log_dirs.as_deref(),
                removing: partition.removing.len(),
            })
            .collect()
    }
}

impl TopicState {
    /// Returns whether the configs show that the topic uses tiered storage.
    pub(crate) fn is_tiered(&self) -> bool {
        self.is_enabled(REMOTE_STORAGE)
    }

    /// Like [`is_tiered`](Self::is_tiered), but includes Confluent's tiering, whose replication is not modelled.
    pub(crate) fn drops_local_segments(&self) -> bool {
        self.is_tiered() || self.is_enabled(CONFLUENT_TIERING)
    }

    fn is_enabled(&self, config: &str) -> bool {
        self.config(config).is_some_and(|value| value.trim().eq_ignore_ascii_case("true"))
    }

    /// Returns whether its name shows that Kafka Streams deletes its records once they are processed.
    pub(crate) fn is_purged_by_streams(&self) -> bool {
        // A foreign-key join has two such topics. Without a name, it numbers them.
        let suffixes = ["-repartition", "-subscription-registration-topic", "-subscription-response-topic"];
        suffixes.iter().any(|suffix| self.name.ends_with(suffix))
            || self.name.ends_with("-topic") && self.name.contains("-KTABLE-FK-JOIN-SUBSCRIPTION-")
    }

    /// Returns whether the configs show that the topic is compacted.
    pub(crate) fn is_compacted(&self) -> bool {
        self.config(CLEANUP_POLICY)
            .is_some_and(|value| value.split(',').any(|policy| policy.trim() == "compact"))
    }

    /// Returns the value of a config, if it is known to be set.
    pub(crate) fn config(&self, name: &str) -> Option<&str> {
        debug_assert!(USED_TOPIC_CONFIGS.contains(&name), "live readers do not ask for {name}");
        self.any_config(name)
    }

    /// Like [`config`](Self::config), for one that is known only if all configs were read.
    pub(crate) fn any_config(&self, name: &str) -> Option<&str> {
        self.configs.iter().flatten().find(|(key, _)| key == name).map(|(_, value)| value.as_str())
    }

    /// A topic of which no more than the name is known.
    pub(crate) fn named(name: &str) -> Self {
        Self { name: name.into(), ..Self::default() }
    }

    /// Returns whether the input names the topic, but shows none of its partitions.
    pub(crate) const fn is_only_named(&self) -> bool {
        self.partial && self.partitions.is_empty()
    }

    /// Returns the stated partition count, or else that of a complete listing.
    pub(crate) fn known_partition_count(&self) -> Option<i32> {
        self.partition_count
            .or_else(|| self.partitions.len().try_into().ok().filter(|_| self.shows_all_partitions()))
    }

    /// Returns whether the source shows all partitions of the topic: the stated count, with ids starting at 0.
    #[must_use]
    pub fn shows_all_partitions(&self) -> bool {
        let shown = i32::try_from(self.partitions.len()).unwrap_or(i32::MAX);
        let expected = self.partition_count.unwrap_or(shown);
        !self.partial && (0..expected).eq(self.partitions.iter().map(|partition| partition.partition))
    }

    /// Returns whether the source states a partition count, and lists fewer partitions.
    pub(crate) fn lacks_counted_partitions(&self) -> bool {
        self.partition_count
            .is_some_and(|count| usize::try_from(count).is_ok_and(|all| self.partitions.len() < all))
    }
}

impl PartitionState {
    /// Returns the partition of a plan, whose leader and ISR are unknown.
    pub(crate) fn of_entry(entry: &PlanEntry) -> Self {
        Self {
            partition: entry.partition,
            replicas: entry.replicas.clone(),
            log_dirs: entry.log_dirs.clone(),
            ..Self::default()
        }
    }

    /// Returns whether the ISR is unknown, or lacks a replica.
    pub(crate) fn may_lag(&self) -> bool {
        self.isr.as_ref().is_none_or(|isr| isr.len() != self.replicas.len())
    }

    /// Returns the partition as a plan entry, using the target of any reassignment in progress.
    #[must_use]
    pub fn planned(&self, topic: &str) -> PlanEntry {
        PlanEntry {
            topic: topic.into(),
            partition: self.partition,
            replicas: self.target().into_owned(),
            log_dirs: self.log_dirs.clone().filter(|_| self.removing.is_empty()),
        }
    }

    /// Returns whether a reassignment of this partition is in progress.
    #[must_use]
    pub fn is_moving(&self) -> bool {
        !self.adding.is_empty() || !self.removing.is_empty()
    }

    /// Returns the replicas that should be in the ISR, and are known not to be.
    pub(crate) fn lagging(&self) -> Vec<BrokerId> {
        match &self.isr {
            Some(isr) if isr.len() < self.replicas.len() => {
                missing(&self.replicas, &[&isr[..], &self.adding, &self.observers].concat())
            }
            _ => Vec::new(),
        }
    }
}
