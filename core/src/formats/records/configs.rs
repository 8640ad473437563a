//! Reads the configs of topics and brokers as admin clients describe them.
//!
//! ```text
//! kafkajs              {resources: [{resourceType, resourceName, configEntries: [{configName, configValue}]}]}
//! @platformatic/kafka  [{resourceType, resourceName, configs: [{name, value}]}]
//! kafka-python, parse  {topic: {NAME: {CONFIG: {value}}}, broker: {ID: {CONFIG: {value}}}}, or with bare values
//! ```

use alloc::{collections::BTreeMap, string::String, vec::Vec};

use super::{fields::topic_name, members::members, rules::canary_rules};
use crate::{
    error::Error,
    formats::text::properties::{CANARY_INTERVAL, CANARY_POD},
    limits::{MAX_BROKERS, MAX_NAME_BYTES, MAX_TEXT_BYTES, MAX_TOPICS},
    state::{
        BROKER_POD, BROKER_RACK, CORDONED_LOG_DIRS, ClusterFacts, Configs, LOG_DIRS, MIN_ISR, Published,
    },
    value::{Field, Value},
};

/// Kafka's ids of resource types.
pub(crate) const TOPIC_RESOURCE: i64 = 2;
pub(crate) const BROKER_RESOURCE: i64 = 4;

/// Sets a broker's config if podstripe uses it. Others may be secrets.
pub(crate) fn set_broker_config(configs: &mut Configs, broker: &str, name: &str, value: Option<&str>) {
    let used = [MIN_ISR, CORDONED_LOG_DIRS, BROKER_RACK, BROKER_POD, CANARY_POD, CANARY_INTERVAL];
    if used.contains(&name) || LOG_DIRS.contains(&name) {
        configs.set(broker, name, value.unwrap_or_default());
    }
}

/// Adds configs to the facts, with the canary rule that the brokers' configs declare.
pub(crate) fn add_configs(facts: &mut ClusterFacts<'_>, configs: Configs) {
    // An interval of 0 is the default, and the rule may be set on the controllers alone.
    let declared = configs.broker.values().filter_map(|entries| {
        let interval =
            entries.get(CANARY_INTERVAL).filter(|interval| !matches!(interval.trim(), "" | "0"))?;
        Some(canary_rules(entries.get(CANARY_POD).map(String::as_str), interval))
    });
    let mut declared: Vec<_> = declared.collect();
    declared.dedup();
    let settings = &mut facts.snapshot.settings;
    match declared.pop() {
        Some(Ok(rules)) if declared.is_empty() => settings.rules = rules,
        Some(Ok(_)) => {
            settings.published = Some(Published::unknown("the brokers' configs disagree about it".into()));
        }
        Some(Err(problem)) => settings.published = Some(Published::unknown(problem)),
        None => {}
    }
    facts.pending.configs.append(configs);
}

/// Reads a client's result.
pub(crate) fn client_configs_from(field: &Field<'_>) -> Result<Configs, Error> {
    let mut configs = Configs::default();
    let mut resources = *field;
    if let Value::Map(_) = field.value() {
        let object = field.open_object("configs")?;
        let Some(listed) = object.get("resources")? else {
            for (kind, name) in [(TOPIC_RESOURCE, "topic"), (BROKER_RESOURCE, "broker")] {
                let Some(by_name) = object.get(name)? else { continue };
                for (name, entries) in by_name.entries("configs by name", MAX_TOPICS)? {
                    add_resource(&mut configs, kind, name, &entries)?;
                }
            }
            return Ok(configs);
        };
        resources = listed;
    }
    for resource in resources.list("resources", MAX_TOPICS)? {
        let resource = resource.open_object("a resource with its configs")?;
        let kind = resource.wide("resourceType", "2 for a topic, or 4 for a broker")?;
        let name = resource.required("resourceName", "the topic's name or the broker's id")?;
        let name =
            if kind == TOPIC_RESOURCE { topic_name(&name)? } else { name.text("the name", MAX_NAME_BYTES)? };
        let entries = resource.first_of(&["configs", "configEntries"])?;
        let entries = entries.ok_or_else(|| resource.missing("configs", "a list of configs"))?;
        add_resource(&mut configs, kind, name, &entries)?;
    }
    Ok(configs)
}

/// Reads configs by topic, or a client's list of resources. A topic without any is left out.
pub(crate) fn topic_configs_from(field: &Field<'_>) -> Result<Configs, Error> {
    if matches!(field.value().at("resources").unwrap_or(field.value()), Value::List(items) if !items.is_empty())
    {
        return client_configs_from(field);
    }
    let mut configs = Configs::default();
    for (topic, entries) in field.entries("configs by topic {name: {config: value}}", MAX_TOPICS)? {
        add_resource(&mut configs, TOPIC_RESOURCE, topic, &entries)?;
    }
    configs.topic.retain(|_, entries| !entries.is_empty());
    Ok(configs)
}

/// Reads configs by broker id.
pub(crate) fn broker_configs_from(field: &Field<'_>) -> Result<Configs, Error> {
    let mut configs = Configs::default();
    for (broker, entries) in field.entries("configs by broker id {id: {config: value}}", MAX_BROKERS)? {
        add_resource(&mut configs, BROKER_RESOURCE, broker, &entries)?;
    }
    Ok(configs)
}

/// Reads the configs of one topic or broker.
pub(crate) fn add_resource(
    configs: &mut Configs,
    kind: i64,
    resource: &str,
    entries: &Field<'_>,
) -> Result<(), Error> {
    // A user who may not see a topic's configs gets none of them, and every topic has some.
    if matches!(entries.value(), Value::List(items) if items.is_empty()) {
        if kind == TOPIC_RESOURCE {
            configs.unread.push(resource.into());
        }
        return Ok(());
    }
    let mut of_topic = BTreeMap::new();
    for (key, entry) in members(entries, "configs {name: value}", MAX_NAME_BYTES)? {
        let (name, value) =
            if let (Some(name), Value::Null | Value::Text(_) | Value::Int(_)) = (key, entry.value()) {
                (name, Some(entry))
            } else {
                let object = entry.open_object("a config")?;
                if object.flag_or("isSensitive", false)? {
                    continue;
                }
                let name = object.first_of(&["name", "configName"])?;
                let name = name.map(|name| name.text("the config's name", MAX_NAME_BYTES)).transpose()?;
                let name = key.or(name).ok_or_else(|| object.missing("name", "the config's name"))?;
                (name, object.first_of(&["value", "configValue"])?)
            };
        let value = value.filter(|value| !value.value().is_null());
        match (kind, value.map(|value| value.text("the config's value", MAX_TEXT_BYTES)).transpose()?) {
            (BROKER_RESOURCE, value) => set_broker_config(configs, resource, name, value),
            (_, Some(value)) if !value.is_empty() => drop(of_topic.insert(name.into(), value.into())),
            _ => {}
        }
    }
    if kind == TOPIC_RESOURCE {
        configs.topic.insert(resource.into(), of_topic);
    }
    Ok(())
}
