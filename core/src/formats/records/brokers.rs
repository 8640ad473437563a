//! Brokers as records: our own, and those of Kafka's clients, which name the same things differently.

use alloc::{borrow::ToOwned as _, string::String, vec::Vec};

use super::{
    client_names::{BROKER, BROKER_ID, BROKERS, FENCED},
    members::{id_in_key, members},
};
use crate::{
    cluster::{Broker, BrokerId, Rack},
    error::{Error, ErrorCode},
    limits::{MAX_BROKERS, MAX_NAME_BYTES},
    state::{ClusterFacts, unknown_broker},
    value::{Field, Object, Value},
};

/// Reads brokers: a list of records or ids, a map from id to record, or a client's description of a cluster that has either.
///
/// ```json
/// [{"id": 1, "rack": "a", "pod": "canary", "fenced": false, "inControlledShutdown": false, "cordoned": false}]
/// ```
///
/// Only the id is needed. A record without `rack` says nothing about its rack; `"rack": null` says it has none.
/// An empty name is a name like any other, as in Kafka.
///
/// # Errors
/// `INVALID_REQUEST` and `LIMIT_EXCEEDED`, naming the field.
pub(crate) fn brokers_from(field: &Field<'_>) -> Result<Vec<Broker>, Error> {
    let broker = |(key, record): (Option<&str>, Field<'_>)| {
        let key = key.map(|key| broker_id_key(&record, key)).transpose()?;
        broker_from(&record, key)
    };
    records_in(field)?.into_iter().map(broker).collect()
}

fn records_in<'f>(field: &Field<'f>) -> Result<Vec<(Option<&'f str>, Field<'f>)>, Error> {
    let mut records = *field;
    if let Value::Map(_) = field.value()
        // Once: a description within a description is no client's.
        && let Some(brokers) = field.open_object("brokers")?.first_of(BROKERS)?
    {
        records = brokers;
    }
    members(&records, "brokers", MAX_BROKERS)
}

/// Records what these brokers cannot show. Records with an address and no state are those of Kafka's metadata.
pub(crate) fn note_broker_fields(field: &Field<'_>, facts: &mut ClusterFacts<'_>) -> Result<(), Error> {
    let records = records_in(field)?;
    let has = |record: &Field<'_>, name: &str| record.value().at(name).is_some_and(|value| !value.is_null());
    let shows = |names: &[&str]| records.iter().any(|(_, record)| names.iter().any(|name| has(record, name)));
    (facts.scope.hides_fenced, facts.scope.hides_cordoned) = (!shows(FENCED), !shows(&["cordoned"]));
    let has_addresses = records.iter().all(|(_, record)| has(record, "host") && has(record, "port"));
    if facts.scope.hides_fenced && has_addresses && !records.is_empty() {
        facts.lists_live_brokers("a client's metadata does not list them");
    }
    Ok(())
}

/// A broker id that is the key of a map.
pub(crate) fn broker_id_key(field: &Field<'_>, key: &str) -> Result<BrokerId, Error> {
    id_in_key(field, key, "broker")
}

/// Text, or `null` for none.
pub(crate) fn name_from(field: &Field<'_>, what: &str) -> Result<Option<String>, Error> {
    match field.value() {
        Value::Null => Ok(None),
        Value::Text(_) => Ok(Some(field.text(what, MAX_NAME_BYTES)?.to_owned())),
        _ => Err(field.expected(format_args!("{what} as text, or null for none"))),
    }
}

fn broker_from(field: &Field<'_>, key: Option<BrokerId>) -> Result<Broker, Error> {
    if key.is_none()
        && !matches!(field.value(), Value::Map(_))
        && let Ok(id) = field.id()
    {
        return Ok(unknown_broker(id));
    }
    broker_in(&field.object("a broker", BROKER)?, key)
}

/// Reads a broker of a web console, which has many fields that are of no use here.
pub(crate) fn console_broker_from(field: &Field<'_>) -> Result<Broker, Error> {
    broker_in(&field.open_object("a broker")?, None)
}

fn broker_in(object: &Object<'_>, key: Option<BrokerId>) -> Result<Broker, Error> {
    let given = object.first_of(BROKER_ID)?;
    let id = match (key, given) {
        (None, None) => return Err(object.missing("id", "the broker's id")),
        (Some(key), None) => key,
        (key, Some(id_field)) => {
            let id = id_field.id()?;
            if key.is_some_and(|key| key != id) {
                return Err(
                    id_field.error(ErrorCode::InvalidRequest, format_args!("{id} is not the record's key"))
                );
            }
            id
        }
    };
    let flag = |names: &[&'static str]| match object.first_of(names)? {
        Some(field) if !field.value().is_null() => field.flag(),
        _ => Ok(false),
    };
    Ok(Broker {
        id,
        rack: match object.get_or_null("rack")? {
            None => Rack::Unknown,
            Some(rack) => name_from(&rack, "the rack")?.map_or(Rack::None, Rack::Named),
        },
        pod: match object.get("pod")? {
            None => None,
            Some(pod) => name_from(&pod, "the pod")?,
        },
        fenced: flag(FENCED)?,
        in_controlled_shutdown: flag(&["inControlledShutdown"])?,
        cordoned: flag(&["cordoned"])?,
    })
}
