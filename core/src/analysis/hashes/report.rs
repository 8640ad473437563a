//! The hashes of topics as they stand, and of groups that are subscribed to them.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    format,
    string::String,
    vec::Vec,
};

/// The most bytes of rack names that are hashed for one topic.
const MAX_TOPIC_BYTES: usize = 256 << 20;
use serde::Serialize;

use super::hasher::TopicHasher;
use crate::{
    analysis::{Group, GroupType, Overview, Racks, by_name, check_whole, group_hash},
    cluster::Cluster,
    error::{Error, ErrorCode},
    findings::Finding,
    limits::MAX_STEPS,
    state::{ClusterState, TopicId, TopicState},
    value::Decimal,
};

/// A topic's hash, as computed by Kafka 4.1 and later.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TopicHash {
    /// The topic.
    pub topic: String,
    /// The topic id from the input, or `None` if unknown.
    pub topic_id: Option<String>,
    /// Number of partitions in the input.
    pub partitions: u64,
    /// The signed 64-bit hash, or `None` if the topic id is unknown.
    pub hash: Option<Decimal>,
    /// The hash as 16 hexadecimal digits, or `None` if the topic id is unknown.
    pub hex: Option<String>,
}

/// The metadata hash that Kafka stores for a group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct GroupHash {
    /// The group's id.
    pub group: String,
    /// The hash, or `None` if the hash of a subscribed topic is unknown.
    pub hash: Option<Decimal>,
    /// Subscribed topics that do not exist, sorted by name. Kafka omits them from the hash.
    pub missing_topics: Vec<String>,
}

/// The hashes of topics and of groups.
///
/// ```json
/// {"topics": [{"topic": "orders", "topicId": "AAAAAAAAAAEAAAAAAAAAAg", "partitions": 3, "hash": "123", "hex": "..."}],
///  "groups": [{"group": "g", "hash": "456", "missingTopics": []}], "notes": []}
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TopicHashes {
    /// The topics, by name.
    pub topics: Vec<TopicHash>,
    /// The groups, in the order given.
    pub groups: Vec<GroupHash>,
    /// Notes about the input.
    pub notes: Vec<Finding>,
    /// The number of known hashes, in words.
    pub overview: Overview,
}

/// A hash in hexadecimal.
pub(crate) fn hex(hash: i64) -> String {
    format!("{hash:016x}")
}

/// Computes topic and group hashes. Only the id and topics of each group are used.
///
/// # Errors
/// Returns `PARTITION_IDS_NOT_CONTIGUOUS` if a topic has missing partitions, or `LIMIT_EXCEEDED` if the rack names are
/// too long to hash for every replica.
pub fn topic_hashes(cluster: &Cluster, state: &ClusterState, groups: &[Group]) -> Result<TopicHashes, Error> {
    let racks = Racks::new(cluster);
    let mut hashed = 0;
    let mut topics = Vec::with_capacity(state.topics.len());
    let mut known = BTreeMap::new();
    for topic in by_name(&state.topics) {
        check_whole(topic)?;
        let id = topic.id.as_deref().and_then(TopicId::parse);
        if id.is_some() {
            check_bytes(topic, &racks, &mut hashed)?;
        }
        let hash = id.map(|id| hash_of(id, topic, &racks));
        known.insert(topic.name.as_str(), hash);
        topics.push(TopicHash {
            topic: topic.name.clone(),
            topic_id: topic.id.clone(),
            partitions: topic.partitions.len() as u64,
            hash: hash.map(Decimal::from),
            hex: hash.map(hex),
        });
    }
    let groups = groups.iter().map(|group| of_group(group, &known)).collect();
    Ok(TopicHashes { topics, groups, ..TopicHashes::default() })
}

fn hash_of(id: TopicId, topic: &TopicState, racks: &Racks<'_>) -> i64 {
    let mut hasher = TopicHasher::new(id, &topic.name, topic.partitions.len());
    let (mut numbers, mut bytes) = (Vec::new(), Vec::new());
    for partition in &topic.partitions {
        racks.sorted(&partition.replicas, &mut numbers);
        racks.write_partition(partition.partition, &numbers, &mut bytes);
        hasher.add(&bytes);
    }
    hasher.hash()
}

/// Adds a topic's bytes to those that are hashed. A long rack counts for each replica, so that a short request may ask
/// for more than anyone would wait for.
fn check_bytes(topic: &TopicState, racks: &Racks<'_>, hashed: &mut u64) -> Result<(), Error> {
    let mut bytes = topic.partitions.len() * 4;
    for partition in &topic.partitions {
        bytes = bytes.saturating_add(racks.bytes_of(&partition.replicas));
    }
    *hashed = hashed.saturating_add(bytes as u64);
    if bytes <= MAX_TOPIC_BYTES && *hashed <= MAX_STEPS {
        return Ok(());
    }
    Err(Error::new(
        ErrorCode::LimitExceeded,
        format_args!(
            "the rack names of its replicas total {bytes} bytes; the limit is {MAX_TOPIC_BYTES} per topic and \
             {MAX_STEPS} for all topics"
        ),
    )
    .with_topic(&topic.name))
}

/// A group's hash, from the hashes of the topics that are there. Kafka keeps none of a classic group.
fn of_group(group: &Group, topics: &BTreeMap<&str, Option<i64>>) -> GroupHash {
    let (mut hashes, mut missing_topics) = (Vec::new(), Vec::new());
    for name in group.topics.iter().map(String::as_str).collect::<BTreeSet<_>>() {
        match topics.get(name) {
            Some(hash) => hashes.push(hash.map(|hash| (name, hash))),
            None => missing_topics.push(name.into()),
        }
    }
    let hashes: Option<Vec<_>> = hashes.into_iter().collect();
    let hashes = hashes.filter(|_| group.group_type != GroupType::Classic);
    GroupHash {
        group: group.id.clone(),
        hash: hashes.map(|hashes| group_hash(&hashes).into()),
        missing_topics,
    }
}
