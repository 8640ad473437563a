//! A producer's partitioner from plain data: made once, and then asked for each record.

use alloc::{borrow::ToOwned as _, vec::Vec};

use crate::{
    api::{
        model::read::rules_in,
        request::{
            declared::{Declared, Signature, fields},
            object::requested,
        },
    },
    client::{DEFAULT_BATCH_SIZE, Draw, KeyHash, PartitionSet, Partitioner, Traffic},
    error::{Error, ErrorCode},
    findings::{Finding, FindingCode},
    formats::{Readers, canary_from},
    limits::{MAX_NAME_BYTES, MAX_PARTITIONS, MAX_TEXT_BYTES, MAX_VALUES},
    placement::{CanarySpec, Exemptions, IsolationRules},
    state::rules_text,
    value::{Field, Object, Value},
};

/// The fields that say what a producer sends to a topic.
pub(crate) const PRODUCER: &[Declared] = fields! {
    /// The topic's partition count.
    partitions: "integer",
    /// The canary rule.
    canary: "canary",
    /// Defaults to "other".
    traffic: "traffic",
    /// The bytes of keyless records sent before switching partition (`batch.size`). Defaults to 16384.
    batch_size: "integer",
    /// Defaults to "murmur2". With `preserveKeys`, a plug-in defaults to its client's hash.
    hash: "keyHash",
    /// Whether a key keeps its stock partition, unless that belongs to the other traffic. Required if it affects keys.
    preserve_keys: "flag",
};

pub(crate) const TOPIC: &[Declared] = fields! {
    /// The topic's name. Required if the rule exempts topics by name or prefix.
    topic: "text",
};

const PLUGIN: &[Declared] = fields! {
    /// Set by a plug-in: the hash of its client's default partitioner.
    client_hash: "keyHash",
};

const PARTITIONER: Signature =
    Signature { what: "a partitioner", groups: &[TOPIC, PRODUCER, PLUGIN], required: &["partitions"] };

/// Creates a partitioner for one topic from `{topic, partitions, canary, traffic, batchSize, hash, preserveKeys}`.
/// Errors name the topic, if it is given.
///
/// Client plug-ins add `clientHash`, the hash of their client. They reuse the result until the partition count changes,
/// because parsing a request per record would dominate the cost.
///
/// ```
/// use podstripe::{api::partitioner, value::Value};
/// let request = Value::from_json("request", r#"{"partitions": 20, "canary": {"interval": 10}, "preserveKeys": true}"#)?;
/// assert_eq!(partitioner(&request)?.for_key(b"order-1"), 6);
/// # Ok::<(), podstripe::Error>(())
/// ```
///
/// # Errors
/// Returns `INVALID_REQUEST`, `INVALID_PARTITIONS`, `INVALID_CONFIG`, with the field path.
pub fn partitioner(request: &Value) -> Result<Partitioner, Error> {
    PARTITIONER.open(request, |object| {
        let topic = object.optional_text("topic", "the topic's name", MAX_NAME_BYTES)?;
        let client_hash = object.optional_choice("clientHash", KeyHash::NAMES)?;
        match (partitioner_from(&object, client_hash, true), topic) {
            (Err(error), Some(topic)) => Err(error.with_topic(topic)),
            (read, _) => Ok(read?.0),
        }
    })
}

/// Returns the partition of a producer's next record, from `{key, size, available, random}`.
///
/// Like [`Partitioner::next`], but validates its input. `random` is a number from 0 to 2147483647. A record
/// without a key and a size ends its batch, so that such records do not all go to one partition.
///
/// ```
/// use podstripe::{api::{next_partition, partitioner}, value::Value};
/// let mut producer = partitioner(&Value::from_json("request", r#"{"partitions": 20}"#)?)?;
/// let record = Value::from_json("record", r#"{"size": 120, "random": 1, "available": [3, 9]}"#)?;
/// assert_eq!(next_partition(&mut producer, &record)?, 9);
/// # Ok::<(), podstripe::Error>(())
/// ```
///
/// # Errors
/// Returns `INVALID_REQUEST`, `UNKNOWN_TOPIC_OR_PARTITION`, `LIMIT_EXCEEDED`, with the field path.
pub fn next_partition(partitioner: &mut Partitioner, record: &Value) -> Result<u32, Error> {
    requested(record, "a record", &[&["key", "size", "available", "random"]], |object| {
        let key = object.get("key")?.map(|key| key_from(&key)).transpose()?.flatten();
        let size = object.optional_id("size")?.map_or(u32::MAX, i32::unsigned_abs);
        let random = object.id("random", "a random number")?;
        let available = available_in(&object, partitioner.set().partitions())?;
        partitioner.next(key.as_deref(), size, || Ok(Draw { random, available }))
    })
}

/// The partitions that have a leader, of so many.
pub(crate) fn available_in(object: &Object<'_>, partitions: u32) -> Result<Option<Vec<i32>>, Error> {
    let Some(field) = object.get("available")? else { return Ok(None) };
    let ids = field.ids_in_any_order("partition ids", MAX_VALUES as usize)?;
    ids.iter().try_for_each(|id| check_there(&field, *id, partitions))?;
    Ok(Some(ids))
}

/// Refuses the id of a partition that a topic with so many does not have.
pub(crate) fn check_there(field: &Field<'_>, id: i32, partitions: u32) -> Result<(), Error> {
    if id.unsigned_abs() < partitions {
        return Ok(());
    }
    let fault = format_args!("partition {id} does not exist; the topic has {partitions}");
    Err(field.error(ErrorCode::UnknownTopicOrPartition, fault))
}

/// A key as text, of which the bytes in UTF-8 count, or as a list of bytes.
pub(crate) fn key_from(field: &Field<'_>) -> Result<Option<Vec<u8>>, Error> {
    Ok(Some(match field.value() {
        Value::Null => return Ok(None),
        Value::List(_) => {
            let bytes = field.list("bytes", MAX_TEXT_BYTES)?;
            let byte = |byte: Field<'_>| {
                let Value::Int(number) = byte.value() else { return None };
                u8::try_from(*number).ok()
            };
            bytes
                .map(|item| byte(item).ok_or_else(|| item.expected(format_args!("a byte, from 0 to 255"))))
                .collect::<Result<_, _>>()?
        }
        Value::Text(_) => field.text("the key", MAX_TEXT_BYTES)?.as_bytes().to_owned(),
        _ => return Err(field.expected(format_args!("the key as text or bytes"))),
    }))
}

/// Returns the partitioner, and a note if the rule does not split the topic.
///
/// `preserveKeys` is required wherever it changes a key's partition: true would move the keys of a producer that ran 0.7
/// without it, and false those of any other. A plug-in may write to any topic, so this topic's size does not excuse it.
pub(crate) fn partitioner_from(
    object: &Object<'_>,
    client_hash: Option<KeyHash>,
    has_keys: bool,
) -> Result<(Partitioner, Option<Finding>), Error> {
    let partitions = partitions_in(object, "partitions")?;
    let (canary, exempt) = topic_canary_in(object, partitions)?;
    let traffic = object.optional_choice("traffic", &Traffic::NAMES)?;
    if (client_hash.is_some() || traffic == Some(Traffic::Canary)) && !object.has("canary")? {
        return Err(missing_rule(object));
    }
    let is_mentioned = canary.is_some() || traffic.is_some();
    let canary = canary.unwrap_or_default();
    let set = PartitionSet::new(partitions, &canary, traffic.unwrap_or_default());
    let note = set.note(&canary).filter(|_| is_mentioned);
    let batch_size = object.optional_number("batchSize", i32::MAX, ErrorCode::InvalidConfig)?;
    let hash = object.optional_choice("hash", KeyHash::NAMES)?;
    let hash_if = |preserve_keys| hash.or(client_hash.filter(|_| preserve_keys)).unwrap_or_default();
    let splits = if client_hash.is_some() { canary.interval > 1 } else { set.len() < partitions };
    if has_keys && (splits || hash_if(true) != hash_if(false)) {
        object.required(
            "preserveKeys",
            "true or false, because the wrong value moves most keys to other partitions. Choose true for a new \
             topic, or if the keys must stay where the client's default partitioner put them. Choose false if \
             podstripe 0.7 or earlier already wrote to the topic without this option",
        )?;
    }
    let preserve_keys = object.flag_or("preserveKeys", false)?;
    let partitioner = Partitioner::new(set, batch_size.unwrap_or(DEFAULT_BATCH_SIZE), preserve_keys);
    Ok((partitioner.with_hash(hash_if(preserve_keys)), exempt.or(note)))
}

/// Returns the error for a canary client without a rule. Its traffic would reach every partition.
pub(crate) fn missing_rule(object: &Object<'_>) -> Error {
    object.missing("canary", "the canary rule, or an interval of 0 if there is none")
}

/// How many partitions a topic has.
pub(crate) fn partitions_in(object: &Object<'_>, name: &'static str) -> Result<u32, Error> {
    partitions_from(&object.required(name, "the topic's partition count")?)
}

pub(crate) fn partitions_from(field: &Field<'_>) -> Result<u32, Error> {
    let most = i64::try_from(MAX_PARTITIONS).unwrap_or(i64::MAX);
    let partitions = field.integer(1, most, ErrorCode::InvalidPartitions)?;
    u32::try_from(partitions).map_err(|_| field.expected(format_args!("a 32-bit integer")))
}

/// The canary rule, of which only the interval is of use to clients.
pub(crate) fn canary_in(object: &Object<'_>) -> Result<Option<(CanarySpec, Exemptions)>, Error> {
    let read = |field: Field<'_>| {
        rules_in(&field, Readers::ALL)?.map_or_else(|| canary_from(&field), |it| only_canary(&field, &it))
    };
    object.get("canary")?.map(read).transpose()
}

/// Returns the canary rule among the rules of the cluster in a field.
pub(crate) fn only_canary(
    field: &Field<'_>,
    rules: &IsolationRules,
) -> Result<(CanarySpec, Exemptions), Error> {
    if let [rule] = rules.as_slice()
        && let Some(interval) = rule.matcher.every().and_then(|interval| interval.try_into().ok())
    {
        return Ok((CanarySpec { pod: rule.pod.clone(), interval }, rule.matcher.exemptions().clone()));
    }
    let described = rules_text(rules);
    let what = format_args!(
        "clients follow one rule with an interval, but the cluster has {described}; give that rule as canary"
    );
    Err(field.error(ErrorCode::InvalidRequest, what))
}

/// Reads the canary rule as it applies to the field `topic`. An exempt topic has no rule, and a note that says so.
pub(crate) fn topic_canary_in(
    object: &Object<'_>,
    partitions: u32,
) -> Result<(Option<CanarySpec>, Option<Finding>), Error> {
    let topic = object.optional_text("topic", "the topic's name", MAX_NAME_BYTES)?;
    let Some((canary, exempt)) = canary_in(object)? else { return Ok((None, None)) };
    match topic {
        Some(topic) if exempt.contains(topic) => {
            let message =
                "the topic is exempt from the canary rule: canary and other traffic share all partitions";
            Ok((None, Some(Finding::note(FindingCode::NoCanaryPartition, message))))
        }
        // The name cannot matter for a single partition, and clients do not write to internal topics.
        None if partitions > 1 && exempt != Exemptions::NONE && exempt != Exemptions::INTERNAL => {
            Err(object.missing("topic", "the topic's name, because the canary rule exempts topics"))
        }
        _ => Ok((Some(canary), None)),
    }
}
