//! Which broker has which rack, or which pod. Kafka's clients do not show pods, and some inputs no racks.
//!
//! ```json
//! {"1": "stable", "4": "canary", "6": null}
//! {"stable": [1, 2, 3], "canary": [4, 5]}
//! {"brokerSets": [{"brokerSetId": "canary", "brokerIds": [4, 5], "doc": "first to get a new build"}]}
//! ```
//!
//! The last is Cruise Control's `brokerSets.json`. A CSV inventory, Strimzi's node pools, `server.properties` files and a
//! snapshot are read too.

use alloc::{borrow::ToOwned as _, collections::BTreeMap, string::String};

use super::{
    snapshot::{is_snapshot, missing_part, read_snapshot},
    yaml::{as_last_resort, likelier},
};
use crate::{
    cluster::{Broker, BrokerId},
    error::{Error, ErrorCode},
    formats::{
        cruise_control::broker_sets::{BrokerSetEntry, broker_sets_from},
        inventory::parse_inventory,
        node_pools::{node_pools_from, parse_node_pool_table},
        records::{broker_id_key, name_from},
        server_properties::server_properties,
        text::{
            file_name_error, invalid, is_file_name, is_yaml, kind_of_json, kind_of_text, needs_full_entry,
            or_file_name,
            table::{POD, RACK, Table},
            unexpected,
        },
    },
    limits::{MAX_BROKERS, MAX_JSON_BYTES},
    sorting::CollectByInsertion as _,
    state::{ClusterFacts, Labels, Part},
    value::{Field, Top, Value, checked_text, opens_json},
};

/// Reads a map from broker id to rack or pod name, with `None` for a broker that has none. `source` names the input in
/// errors: "pods", "racks". It also selects the column of an inventory.
///
/// # Errors
/// Returns `PARSE_ERROR` for invalid JSON; `INVALID_REQUEST` for an invalid field, and for a broker that is given two
/// names.
pub fn parse_name_map(source: &str, text: &str) -> Result<BTreeMap<BrokerId, Option<String>>, Error> {
    Ok(read_labels(source, text)?.0.names)
}

/// Like [`parse_name_map`], and also returns the other facts in an input that lists brokers.
pub(crate) fn read_labels(source: &str, text: &str) -> Result<(Labels, ClusterFacts<'static>), Error> {
    if is_file_name(text) {
        return Err(file_name_error(source, text));
    }
    labels_and_facts(source, text).or_else(|first| {
        let Some(json) = as_last_resort(source, text) else { return Err(first) };
        json.and_then(|json| labels_and_facts(source, &json)).map_err(|error| likelier(text, first, error))
    })
}

/// Like [`read_labels`], for only a snapshot or JSON.
pub(super) fn read_json_labels(source: &str, text: &str) -> Result<(Labels, ClusterFacts<'static>), Error> {
    if is_snapshot(text) {
        return with_labels(source, read_snapshot(source, text)?);
    }
    if !opens_json(checked_text(source, text, MAX_JSON_BYTES)?.trim_start()) {
        return Err(or_file_name(source, text, needs_full_entry(source, kind_of_text(text))));
    }
    Ok((labels_in(source, text)?, ClusterFacts::default()))
}

fn labels_and_facts(source: &str, text: &str) -> Result<(Labels, ClusterFacts<'static>), Error> {
    let facts = if is_snapshot(text) {
        Some(read_snapshot(source, text)?)
    } else {
        let plain = checked_text(source, text, MAX_JSON_BYTES)?;
        let in_table = || Table::find(plain).map(|table| facts_in_table(source, table)).transpose();
        server_properties(source, plain)?.map_or_else(in_table, |facts| Ok(Some(facts)))?
    };
    let Some(facts) = facts else { return Ok((labels_in(source, text)?, ClusterFacts::default())) };
    with_labels(source, facts)
}

/// Returns the racks or pods of the brokers that these facts list, with the facts.
fn with_labels(source: &str, facts: ClusterFacts<'static>) -> Result<(Labels, ClusterFacts<'static>), Error> {
    let brokers = facts
        .snapshot
        .brokers
        .as_ref()
        .ok_or_else(|| missing_part(source, &facts.snapshot, Part::Brokers))?;
    let name = |it: &Broker| if source == "racks" { it.rack.name().map(Into::into) } else { it.pod.clone() };
    Ok((
        Labels {
            names: brokers.iter().map(|broker| (broker.id, name(broker))).collect_by_insertion(),
            is_by_id: false,
        },
        facts,
    ))
}

/// Reads a format that has nothing but the names.
pub(super) fn labels_in(source: &str, text: &str) -> Result<Labels, Error> {
    let expected = "a map from broker id to name, from name to broker ids, or a brokerSets file";
    let plain = checked_text(source, text, MAX_JSON_BYTES)?;
    let by_name = |names| Labels { names, is_by_id: false };
    if let Some(pods) = parse_node_pool_table(source, plain)? {
        return Ok(by_name(pods));
    }
    let value = Value::from_json(source, text).map_err(|error| {
        if is_yaml(plain) {
            unexpected(source, kind_of_text(plain), expected)
        } else if has_header(plain) {
            let what =
                format_args!("expected a header with a broker column and a {} column", column_of(source).0);
            invalid(source, what, &"another header")
        } else {
            error
        }
    })?;
    let top = Top::of_text(source, &value);
    let field = top.field();
    let Value::Map(entries) = &value else { return Err(field.expected(format_args!("{expected}"))) };
    if entries.iter().any(|(key, _)| key == "brokerSets") {
        return Ok(labels_of(&broker_sets_from(&field)?));
    }
    if value.text_at("kind").is_some() {
        return node_pools_from(&field).map(by_name);
    }
    if let Some(kind) = kind_of_json(&value) {
        return Err(unexpected(source, kind, expected));
    }
    let mut names = BTreeMap::new();
    let mut add = |id, name, field: Field<'_>| {
        if names.insert(id, name).is_none() {
            return Ok(());
        }
        let what = format_args!("broker {id} is given twice; expected one name");
        Err(field.error(ErrorCode::InvalidRequest, what).with_number("broker", id))
    };
    for (key, entry) in field.entries("brokers", MAX_BROKERS)? {
        if let Value::List(_) = entry.value() {
            for id in entry.list("broker ids", MAX_BROKERS)? {
                add(id.id()?, Some(key.to_owned()), id)?;
            }
        } else {
            let name = name_from(&entry, "the name")?;
            add(broker_id_key(&entry, key)?, name, entry)?;
        }
    }
    Ok(Labels { names, is_by_id: entries.iter().all(|(_, entry)| !matches!(entry, Value::List(_))) })
}

/// Returns broker sets as pods.
pub(super) fn labels_of(sets: &[BrokerSetEntry]) -> Labels {
    let names = sets.iter().flat_map(|set| set.brokers.iter().map(|id| (*id, Some(set.id.clone()))));
    Labels { names: names.collect_by_insertion(), is_by_id: false }
}

/// Returns whether a text is a JSON map from names to broker ids, or the reverse.
pub(super) fn is_name_map(text: &str) -> bool {
    /// Longer inputs are not parsed just to find out.
    const MAX_BYTES: usize = 1 << 20;
    // One id is enough, so that the reader names what is wrong with the others.
    let is_id = |id: &Value| match id {
        Value::Text(digits) => digits.parse::<BrokerId>().is_ok(),
        other => matches!(other, Value::Int(_) | Value::Float(_)),
    };
    let is_entry = |(key, value): &(String, Value)| match value {
        Value::List(ids) => ids.is_empty() || ids.iter().any(is_id),
        Value::Text(_) | Value::Null => key.parse::<BrokerId>().is_ok(),
        _ => false,
    };
    text.len() <= MAX_BYTES
        && Value::from_json("", text)
            .is_ok_and(|map| !map.entries().is_empty() && map.entries().iter().all(is_entry))
}

/// Returns whether the first line looks like the header of a table, rather than like JSON.
fn has_header(text: &str) -> bool {
    let line = text.trim_start().lines().next().unwrap_or_default();
    line.contains([',', ';', '\t', '|']) && !line.contains(['{', '[', ':'])
}

/// Returns the column that has the names for `source`, and its possible headings.
fn column_of(source: &str) -> (&'static str, &'static [&'static str]) {
    if source == "racks" { ("rack", RACK) } else { ("pod", POD) }
}

fn facts_in_table(source: &str, table: Table<'_>) -> Result<ClusterFacts<'static>, Error> {
    let (column, names) = column_of(source);
    if table.columns(names).is_empty() {
        return Err(invalid(source, format_args!("the table has no {column} column"), &column));
    }
    parse_inventory(source, table)
}
