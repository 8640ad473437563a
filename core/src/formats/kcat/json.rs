//! The metadata that `kcat -L -J` prints: brokers' ids, and topics as they stand. It shows no racks, pods or fencing.
//!
//! ```json
//! {"originating_broker": {"id": -1, "name": "k:9092/bootstrap"}, "query": {"topic": "*"}, "controllerid": 1,
//!  "brokers": [{"id": 1001, "name": "k1:9092"}],
//!  "topics": [{"topic": "t", "partitions": [{"partition": 0, "leader": 1001, "replicas": [{"id": 1001}], "isrs": [{"id": 1001}]}]}]}
//! ```
//!
//! The broker that answered may be shown as id -1; it is not one of the brokers. Partitions come in any order.

use alloc::{collections::BTreeSet, format, vec::Vec};

use crate::{
    cluster::Broker,
    error::Error,
    findings::Finding,
    formats::{
        records::{FieldNames, topics_from},
        text::{Format, invalid, kcat_notes, kind_of_text, state_notes, unexpected},
    },
    limits::{MAX_BROKERS, MAX_JSON_BYTES},
    state::ClusterState,
    value::{Field, Top, Value, checked_text, opens_json},
};

/// Reads the output of `kcat -L -J`: the brokers, of unknown rack, and the topics, in input order. `source` names the
/// input in errors.
///
/// # Errors
/// Returns `PARSE_ERROR` for invalid JSON; `UNEXPECTED_FORMAT` for JSON of another kind; `INVALID_REQUEST` for an
/// invalid field.
pub fn parse_kcat_json(
    source: &str,
    text: &str,
    notes: &mut Vec<Finding>,
) -> Result<(Vec<Broker>, ClusterState), Error> {
    let expected = "the output of kcat -L -J";
    let text = checked_text(source, text, MAX_JSON_BYTES)?;
    if !opens_json(text) {
        return Err(unexpected(source, kind_of_text(text), expected));
    }
    let value = Value::from_json(source, text)?;
    let format = Format::of_value(&value);
    if format != Some(Format::KcatJson) {
        return Err(unexpected(source, format.map_or("unrecognized JSON", Format::what), expected));
    }
    metadata_from(&Top::of_text(source, &value).field(), notes)
}

pub(crate) fn metadata_from(
    field: &Field<'_>,
    notes: &mut Vec<Finding>,
) -> Result<(Vec<Broker>, ClusterState), Error> {
    let root = field.open_object("an object")?;
    let list = root.required("brokers", "a list of brokers")?;
    let broker = |field: Field<'_>| {
        let broker = field.open_object("a broker {id, name}")?;
        Ok(Broker::new(broker.id("id", "the broker's id")?))
    };
    let brokers: Vec<Broker> =
        list.list("brokers", MAX_BROKERS)?.map(broker).collect::<Result<_, Error>>()?;
    let mut seen = BTreeSet::new();
    if let Some((at, Broker { id, .. })) = (0..).zip(&brokers).find(|(_, broker)| !seen.insert(broker.id)) {
        let what = format_args!("{id} is given twice; broker ids must be unique");
        return Err(invalid(&format!("{}[{at}].id", list.path()), what, id).with_number("broker", *id));
    }
    let asked_for = field.value().at("query").and_then(|query| query.text_at("topic"));
    kcat_notes(asked_for.is_some_and(|topic| topic != "*"), notes);
    let state = match root.get("topics")? {
        Some(topics) => topics_from(&topics, &FieldNames::KCAT, notes)?,
        None => ClusterState::default(),
    };
    state_notes(&state, notes);
    Ok((brokers, state))
}
