//! Reads the fields with which a driver reports its inspections of the brokers.

use alloc::{collections::BTreeMap, string::String, vec::Vec};

use super::offsets::offset_from;
use crate::{
    api::request::{
        declared::{Declared, fields},
        inputs::time_from,
    },
    error::Error,
    execute::{InspectedBroker, InspectedReplica, Inspection},
    limits::{MAX_BROKERS, MAX_NAME_BYTES, MAX_PARTITIONS, MAX_READINGS, MAX_TEXT_BYTES, MAX_TOPICS},
    value::{Field, Object, Value},
};

/// The most configs of one broker. Kafka has about 350.
const MAX_CONFIGS: usize = 10_000;

pub(super) const FIELDS: &[Declared] = fields! {
    /// Whether the driver reads each step's `inspecting`. A driver of `deployStep` must then perform `reassign` actions.
    inspects_brokers: "flag",
    /// The answers to `inspecting` since the previous step.
    inspections: "inspections",
    /// The dangerous changes that are intended: the name of a broker config, `records`, or `records:` and a topic.
    accept_changes: "names",
};

pub(super) const TOPIC_OVERRIDES: &[Declared] = fields! {
    /// The names of the configs that each topic of the snapshot sets itself, by the source that Kafka states. For a topic
    /// that is not listed, a retention that equals some broker's default is taken as inherited.
    topic_overrides: "namesByTopic",
};

/// Reads `topicOverrides`.
pub(super) fn overrides_from(object: &Object<'_>) -> Result<BTreeMap<String, Vec<String>>, Error> {
    let mut overrides = BTreeMap::new();
    let Some(field) = object.get("topicOverrides")? else { return Ok(overrides) };
    for (topic, names) in field.entries("config names by topic", MAX_TOPICS)? {
        let names = names.list("config names", MAX_CONFIGS)?;
        let names = names.map(|name| name.text("a config's name", MAX_NAME_BYTES).map(String::from));
        overrides.insert(topic.into(), names.collect::<Result<_, _>>()?);
    }
    Ok(overrides)
}

/// Reads `acceptChanges`.
pub(super) fn accepted_from(object: &Object<'_>) -> Result<Vec<String>, Error> {
    let Some(field) = object.get("acceptChanges")? else { return Ok(Vec::new()) };
    let names = field.list("changes", MAX_TOPICS)?;
    names.map(|name| name.text("the name of a change", MAX_NAME_BYTES).map(String::from)).collect()
}

/// Reads `inspections`.
pub(super) fn inspections_from(object: &Object<'_>) -> Result<Vec<Inspection>, Error> {
    let Some(field) = object.get("inspections")? else { return Ok(Vec::new()) };
    field.list("inspections", MAX_READINGS)?.map(inspection_from).collect()
}

fn inspection_from(field: Field<'_>) -> Result<Inspection, Error> {
    let inspection = field.object("an inspection", &["atMillis", "brokers"])?;
    let at = time_from(&inspection.required("atMillis", "the time in milliseconds")?, "milliseconds")?;
    let brokers = inspection.required("brokers", "a list of brokers")?.list("brokers", MAX_BROKERS)?;
    Ok(Inspection::new(at, brokers.map(broker_from).collect::<Result<_, _>>()?))
}

fn broker_from(field: Field<'_>) -> Result<InspectedBroker, Error> {
    let broker = field.object(
        "a broker's answers",
        &["broker", "configs", "isDenied", "hasReturned", "replicas", "topicDefaults"],
    )?;
    let most = usize::try_from(MAX_PARTITIONS).unwrap_or(usize::MAX);
    let replicas = broker.get("replicas")?.map(|it| it.list("replicas", most)).transpose()?;
    Ok(InspectedBroker {
        broker: broker.id("broker", "the broker's id")?,
        configs: broker.get("configs")?.map(configs_from).transpose()?,
        topic_defaults: broker.get("topicDefaults")?.map(configs_from).transpose()?,
        is_denied: broker.flag_or("isDenied", false)?,
        has_returned: broker.flag_or("hasReturned", false)?,
        replicas: replicas.into_iter().flatten().map(replica_from).collect::<Result<_, _>>()?,
    })
}

fn configs_from(field: Field<'_>) -> Result<BTreeMap<String, String>, Error> {
    let mut configs = BTreeMap::new();
    for (name, value) in field.entries("configs by name", MAX_CONFIGS)? {
        let text = match value.value() {
            Value::Null => "",
            _ => value.text("a config's value", MAX_TEXT_BYTES)?,
        };
        configs.insert(name.into(), text.into());
    }
    Ok(configs)
}

fn replica_from(field: Field<'_>) -> Result<InspectedReplica, Error> {
    let replica = field
        .object("a replica", &["topic", "partition", "start", "bytes", "recordOffset", "recordMillis"])?;
    let number = |name| replica.get(name)?.map_or(Ok(None), offset_from);
    Ok(InspectedReplica {
        topic: replica.text("topic", "the topic's name", MAX_NAME_BYTES)?.into(),
        partition: replica.id("partition", "the partition id")?,
        start: number("start")?,
        bytes: number("bytes")?,
        record_offset: number("recordOffset")?,
        record_millis: number("recordMillis")?,
    })
}
