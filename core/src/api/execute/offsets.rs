//! Reads the fields that `probeStep` and `deployStep` share for the applications' traffic and the memory.

use alloc::{string::String, vec::Vec};

use crate::{
    api::request::{
        declared::{Declared, fields},
        inputs::time_from,
    },
    error::Error,
    execute::{GroupOffsets, OffsetReading, PartitionOffsets, ProbeMemory, TopicOffsets},
    limits::{MAX_MEMBERS, MAX_NAME_BYTES, MAX_PARTITIONS, MAX_READINGS, MAX_TEXT_BYTES, MAX_TOPICS},
    value::{Field, Object, Value},
};

pub(super) const FIELDS: &[Declared] = fields! {
    /// The memory of the previous step. Without it, the verdict describes only the recent samples.
    memory: "text",
    /// Whether the driver tests the features in each step's `probing`.
    tests_features: "flag",
    /// Whether the driver reads the offsets in each step's `watching`.
    watches_traffic: "flag",
    /// The readings of those offsets since the previous step.
    offsets: "readings",
};

pub(super) const DISREGARD: &[Declared] = fields! {
    /// The topics and groups whose traffic does not count. A topic includes its groups.
    disregard: "names",
};

/// Reads `disregard`.
pub(super) fn disregard_from(object: &Object<'_>) -> Result<Vec<String>, Error> {
    let Some(field) = object.get("disregard")? else { return Ok(Vec::new()) };
    let names = field.list("topics and groups", MAX_MEMBERS)?;
    names.map(|name| name.text("a topic or a group", MAX_NAME_BYTES).map(String::from)).collect()
}

/// Reads `memory`.
pub(super) fn memory_from(object: &Object<'_>) -> Result<Option<ProbeMemory>, Error> {
    object
        .optional_text("memory", "the memory of a step", MAX_TEXT_BYTES)?
        .map(ProbeMemory::from_text)
        .transpose()
}

/// Reads `offsets`.
pub(super) fn readings_from(object: &Object<'_>) -> Result<Vec<OffsetReading>, Error> {
    let Some(field) = object.get("offsets")? else { return Ok(Vec::new()) };
    field.list("readings", MAX_READINGS)?.map(reading_from).collect()
}

fn reading_from(field: Field<'_>) -> Result<OffsetReading, Error> {
    let reading = field.object("a reading", &["atMillis", "topics", "survey", "problem"])?;
    let topics = reading.required("topics", "a list of topics")?.list("topics", MAX_TOPICS)?;
    Ok(OffsetReading {
        at_millis: time_from(&reading.required("atMillis", "the time in milliseconds")?, "milliseconds")?,
        topics: topics.map(topic_from).collect::<Result<_, _>>()?,
        survey: reading.flag_or("survey", false)?,
        problem: reading.optional_text("problem", "a description", MAX_NAME_BYTES)?.map(Into::into),
    })
}

fn topic_from(field: Field<'_>) -> Result<TopicOffsets, Error> {
    let topic = field.object("a topic's offsets", &["topic", "partitions", "groups"])?;
    let most = usize::try_from(MAX_PARTITIONS).unwrap_or(usize::MAX);
    let rows = topic.required("partitions", "a list of partitions")?.list("partitions", most)?;
    let partitions: Vec<PartitionOffsets> = rows.map(partition_from).collect::<Result<_, _>>()?;
    let groups = topic.get("groups")?.map(|field| field.list("groups", MAX_MEMBERS)).transpose()?;
    let groups = groups
        .into_iter()
        .flatten()
        .map(|field| group_from(field, partitions.len()))
        .collect::<Result<_, _>>()?;
    Ok(TopicOffsets::new(topic.text("topic", "the topic's name", MAX_NAME_BYTES)?, partitions, groups))
}

fn partition_from(field: Field<'_>) -> Result<PartitionOffsets, Error> {
    let row = field.object("a partition's offsets", &["partition", "leader", "end", "stable"])?;
    let offset = |name| row.get(name)?.map_or(Ok(None), offset_from);
    let (partition, leader) =
        (row.id("partition", "the partition id")?, row.id("leader", "the leader's id")?);
    Ok(PartitionOffsets::new(partition, leader, offset("end")?, offset("stable")?))
}

fn group_from(field: Field<'_>, partitions: usize) -> Result<GroupOffsets, Error> {
    let group = field.object("a group's offsets", &["group", "offsets"])?;
    let field = group.required("offsets", "one offset for each partition")?;
    let offsets = field.list("offsets", usize::MAX)?;
    if offsets.len() != partitions {
        return Err(field.expected(format_args!("one offset for each partition, {partitions} in all")));
    }
    let offsets = offsets.map(offset_from).collect::<Result<_, _>>()?;
    Ok(GroupOffsets::new(group.text("group", "the group id", MAX_NAME_BYTES)?, offsets))
}

/// Kafka reports -1 for an offset that it does not have.
pub(super) fn offset_from(field: Field<'_>) -> Result<Option<u64>, Error> {
    if matches!(field.value(), Value::Null) { Ok(None) } else { Ok(field.wide_integer()?.try_into().ok()) }
}
