//! `topicHash` and `groupHash`: one hash, from what it is over (KIP-1101).

use alloc::{
    collections::{BTreeMap, BTreeSet},
    string::String,
    vec::Vec,
};
use serde::Serialize;

use crate::{
    analysis::{self, hex},
    api::request::declared::{Declared, Signature, fields},
    error::{Error, ErrorCode},
    formats::{names_from, topic_id_from, topic_name},
    limits::{MAX_NAME_BYTES, MAX_PARTITIONS, MAX_TOPICS},
    state::{TopicId, check_name},
    value::{Decimal, Field, Value, quoted},
};

/// A topic hash or group hash.
///
/// ```json
/// {"hash": "-1311533173946490848", "hex": "edcc7f86efc76020"}
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct HashAnswer {
    /// The hash as Kafka stores it: a signed 64-bit integer.
    pub hash: Decimal,
    /// The hash as 16 hexadecimal digits.
    pub hex: String,
}

impl From<i64> for HashAnswer {
    fn from(hash: i64) -> Self {
        Self { hash: hash.into(), hex: hex(hash) }
    }
}

const TOPIC_FIELDS: &[Declared] = fields! {
    /// The topic's id.
    topic_id: "text",
    /// The topic's name.
    name: "text",
    /// The replica racks of each partition, with null for no rack.
    partition_racks: "partitionRacks",
};

pub(crate) const TOPIC: Signature = Signature {
    what: "a topic hash request",
    groups: &[TOPIC_FIELDS],
    required: &["topicId", "name", "partitionRacks"],
};

/// Request for [`topic_hash()`].
///
/// ```
/// use podstripe::{api::{TopicHashRequest, topic_hash}, state::TopicId};
///
/// let racks = [["rack1", "rack0"], ["rack1", "rack2"]];
/// let racks = racks.map(|racks| racks.map(|rack| Some(rack.into())).into());
/// let id = TopicId { most: 0x1122_3344_5566_7788, least: 0x99aa_bbcc_ddee_ff00 };
/// assert_eq!(topic_hash(&TopicHashRequest::new(id, "foo", racks.into())).hex, "edcc7f86efc76020");
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TopicHashRequest {
    /// The topic's id.
    pub topic_id: TopicId,
    /// The topic name.
    pub name: String,
    /// The rack of each replica, indexed by partition id. `None` if the broker has no rack or is not registered.
    pub partition_racks: Vec<Vec<Option<String>>>,
}

impl TopicHashRequest {
    /// Creates a request for the hash of this topic.
    #[must_use]
    pub fn new(
        topic_id: TopicId,
        name: impl Into<String>,
        partition_racks: Vec<Vec<Option<String>>>,
    ) -> Self {
        Self { topic_id, name: name.into(), partition_racks }
    }

    /// Reads a request from plain data: `topicId`, `name` and `partitionRacks`, in which null stands for no rack.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST`, `INVALID_TOPIC_EXCEPTION`, `LIMIT_EXCEEDED`, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        TOPIC.open(request, |object| {
            let id = topic_id_from(&object.required("topicId", "the topic's id")?)?;
            let name = object.required("name", "the topic's name")?;
            let partitions = object.required("partitionRacks", "a list of racks for each partition")?;
            let most = usize::try_from(MAX_PARTITIONS).unwrap_or(usize::MAX);
            let racks = partitions.list("partitions", most)?.map(|racks| racks_from(&racks));
            let racks = racks.collect::<Result<_, _>>()?;
            Ok(Self::new(id, topic_name(&name)?, racks))
        })
    }
}

fn racks_from(field: &Field<'_>) -> Result<Vec<Option<String>>, Error> {
    let rack = |rack: Field<'_>| {
        if rack.value().is_null() {
            return Ok(None);
        }
        rack.text("a rack's name", MAX_NAME_BYTES).map(|rack| Some(rack.into()))
    };
    field.list("racks", i16::MAX.unsigned_abs().into())?.map(rack).collect()
}

/// Returns the hash of one topic, from the racks of its replicas.
#[must_use]
pub fn topic_hash(request: &TopicHashRequest) -> HashAnswer {
    let partitions = request.partition_racks.iter();
    let racks: Vec<Vec<&str>> =
        partitions.map(|racks| racks.iter().flatten().map(String::as_str).collect()).collect();
    analysis::topic_hash(request.topic_id, &request.name, &racks).into()
}

const GROUP_FIELDS: &[Declared] = fields! {
    /// The hash of each subscribed topic, by name.
    topic_hashes: "bytesByBroker",
    /// Subscribed topics that do not exist, which do not affect the hash.
    missing_topics: "names",
};

pub(crate) const GROUP: Signature =
    Signature { what: "a group hash request", groups: &[GROUP_FIELDS], required: &["topicHashes"] };

/// Request for [`group_hash()`].
///
/// ```
/// use podstripe::api::{GroupHashRequest, group_hash};
///
/// let request = GroupHashRequest::new([("foo".into(), 456), ("bar".into(), 123)].into());
/// assert_eq!(group_hash(&request).hash, 1_482_712_172_080_382_793_i64.into());
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct GroupHashRequest {
    /// The hashes of the subscribed topics, by name. As in Kafka, topics that do not exist are omitted.
    pub topic_hashes: BTreeMap<String, i64>,
}

impl GroupHashRequest {
    /// Creates a request from topic hashes.
    #[must_use]
    pub const fn new(topic_hashes: BTreeMap<String, i64>) -> Self {
        Self { topic_hashes }
    }

    /// Reads a request from plain data: `topicHashes` by name, and `missingTopics`, which are ignored.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST`, `INVALID_TOPIC_EXCEPTION`, `LIMIT_EXCEEDED`, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        GROUP.open(request, |object| {
            let field = object.required("topicHashes", "the hashes of topics by name")?;
            let mut hashes = Vec::new();
            for (name, hash) in field.entries("hashes by topic", MAX_TOPICS)? {
                check_name(&hash, name)?;
                hashes.push((name, hash.wide_integer()?));
            }
            let mut names = BTreeSet::new();
            if let Some((name, _)) = hashes.iter().find(|(name, _)| !names.insert(*name)) {
                let name = quoted(name);
                let what = format_args!("topic {name} is given twice");
                return Err(field.error(ErrorCode::InvalidRequest, what));
            }
            if let Some(missing) = object.get("missingTopics")? {
                names_from(&missing)?;
            }
            Ok(Self::new(hashes.into_iter().map(|(name, hash)| (name.into(), hash)).collect()))
        })
    }
}

/// Returns the hash of a group, from those of the topics it is subscribed to.
#[must_use]
pub fn group_hash(request: &GroupHashRequest) -> HashAnswer {
    let hashes = request.topic_hashes.iter().map(|(name, hash)| (name.as_str(), *hash));
    analysis::group_hash(&hashes.collect::<Vec<_>>()).into()
}
