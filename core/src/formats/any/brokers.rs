//! A brokers file of any kind: finds out which, and reads it.

use alloc::vec::Vec;
use serde::Serialize;

use super::{snapshot::snapshot_brokers, supplement::Supplement};
use crate::{
    cluster::{Broker, Cluster},
    error::{Error, ErrorCode},
    formats::{
        inventory::parse_inventory,
        kcat,
        msk::msk_brokers_from,
        parse_api_versions, parse_broker_list, parse_kcat_text, parse_list_endpoints, parse_rpk_cluster_info,
        parse_zookeeper,
        records::brokers_from,
        server_properties,
        text::{
            Format, as_printed, json_alone, kind_of_json, kind_of_text, outputs, refused, table::Table,
            unexpected,
        },
        tool_brokers::tool_brokers_from,
    },
    limits::MAX_TEXT_BYTES,
    state::{Settings, as_brokers, unknown_broker},
    value::{Field, Note, NoteCode, Top, Value, checked_text, opens_json},
};

/// The brokers parsed from an input.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct BrokersText {
    /// The brokers, in input order.
    #[serde(serialize_with = "as_brokers")]
    #[cfg_attr(feature = "schema", schemars(with = "crate::state::BrokerList<'static>"))]
    pub brokers: Vec<Broker>,
    /// Notes about the input.
    pub notes: Vec<Note>,
    /// The rules and settings of a snapshot or of `server.properties`. They apply where this result is given as brokers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub settings: Option<Settings>,
}

const EXPECTED: &str =
    "brokers as JSON, the output of kafka-cluster list-endpoints, or the output of kcat -L";

/// An object with brokers, ours or what a client's `describeCluster` gave; of the latter only the brokers are looked at.
const KNOWN: [&str; 11] = [
    "brokers",
    "nodes",
    "controller",
    "controllerId",
    "clusterId",
    "authorizedOperations",
    "clusterAuthorizedOperations",
    "throttleTimeMs",
    "errorCode",
    "errorMessage",
    "endpointType",
];

/// Reads brokers as JSON (a list, or an object with `brokers`), a list of ids, CSV or TSV, `server.properties` files, the table that
/// `kafka-cluster list-endpoints` prints, or the output of `kcat -L`. `source` names the input in errors.
///
/// # Errors
/// Returns `PARSE_ERROR` with the line; `UNEXPECTED_FORMAT` for another format, naming it; `INVALID_REQUEST` for an
/// invalid field.
pub fn parse_brokers(source: &str, text: &str) -> Result<BrokersText, Error> {
    let text = &*as_printed(checked_text(source, text, MAX_TEXT_BYTES)?);
    if let Some(read) = server_properties(source, text)? {
        if read.brokers.is_empty() {
            let what = "these properties describe no broker; add the files of the brokers";
            return Err(refused(source, ErrorCode::ParseError, what, &"0 brokers"));
        }
        let settings = read.settings.if_any().cloned();
        return Ok(BrokersText { brokers: read.brokers, notes: read.notes, settings });
    }
    if let Some(Supplement { rest: Some(rest), .. }) = Supplement::take(source, text)? {
        return brokers_alone(source, &rest);
    }
    let outputs = outputs(text);
    // Where several tools have printed, kcat says least of brokers.
    if let Some(output) = outputs
        .iter()
        .filter(|output| lists_brokers(output.format))
        .min_by_key(|output| output.format == Format::Kcat)
    {
        return brokers_alone(source, &output.text_in(text));
    }
    let mut read = BrokersText::default();
    let notes = &mut read.notes;
    let format = Format::of(text);
    let text = &*json_alone(source, text, format, notes)?;
    read.brokers = match format {
        Some(Format::Snapshot) => snapshot_brokers(source, text, notes, &mut read.settings)?,
        Some(Format::ListEndpoints) => parse_list_endpoints(source, text, notes)?,
        Some(Format::ApiVersions) => parse_api_versions(source, text, notes)?,
        Some(Format::RpkClusterInfo) => parse_rpk_cluster_info(source, text, notes)?,
        Some(Format::Kcat) => parse_kcat_text(source, text, notes)?.0,
        Some(Format::ZooKeeper) => parse_zookeeper(source, text, notes)?.0,
        Some(Format::BrokerList) => {
            notes.push(Note::new(
                NoteCode::RacksUnknown,
                "a list of ids shows no racks, so racks are unknown",
            ));
            let ids: Vec<&str> =
                text.split([',', ' ', '\t', '\r', '\n']).filter(|id| !id.is_empty()).collect();
            parse_broker_list(source, &ids.join(","))?.into_iter().map(unknown_broker).collect()
        }
        _ => match Table::find(text) {
            Some(table) => parse_inventory(source, table, notes)?,
            None if opens_json(text) => parse_json(source, text, notes)?,
            None => return Err(unexpected(source, kind_of_text(text), EXPECTED)),
        },
    };
    if read.brokers.is_empty() {
        return Err(refused(source, ErrorCode::ParseError, "the input has no brokers", &"0 brokers"));
    }
    // Duplicate ids are found here, not only when something is placed.
    Cluster::new(read.brokers.clone())?;
    Ok(read)
}

/// Reads the part of a text that lists brokers, and notes that there are other parts.
fn brokers_alone(source: &str, part: &str) -> Result<BrokersText, Error> {
    let mut read = parse_brokers(source, part)?;
    let message = "the input for brokers has the output of other tools too, which is read only where it is given for topics";
    if read.notes.iter().all(|note| note.code != NoteCode::SeveralOutputs) {
        read.notes.push(Note::new(NoteCode::SeveralOutputs, message));
    }
    Ok(read)
}

const fn lists_brokers(format: Format) -> bool {
    matches!(
        format,
        Format::ListEndpoints
            | Format::ApiVersions
            | Format::RpkClusterInfo
            | Format::Brokers
            | Format::Kcat
            | Format::KcatJson
    )
}

/// The brokers that an object has beside its topics, if it has any.
pub(super) fn brokers_beside_topics(field: &Field<'_>) -> Result<Option<Vec<Broker>>, Error> {
    let Value::Map(_) = field.value() else { return Ok(None) };
    let has_brokers = field.open_object("topics")?.has("brokers")?;
    has_brokers.then(|| brokers_from(field)).transpose()
}

fn parse_json(source: &str, text: &str, notes: &mut Vec<Note>) -> Result<Vec<Broker>, Error> {
    let value = Value::from_json(source, text)?;
    let top = Top::of_text(source, &value);
    let field = top.field();
    let format = Format::of_value(&value);
    if format == Some(Format::State)
        && let Some(brokers) = brokers_beside_topics(&field)?
    {
        return Ok(brokers);
    }
    match format {
        Some(Format::KcatJson) => return Ok(kcat::json::metadata_from(&field, notes)?.0),
        // A list is read as one of brokers, whatever else it looks like.
        Some(format) if format != Format::Brokers && !matches!(value, Value::List(_)) => {
            return Err(unexpected(source, format.what(), EXPECTED));
        }
        None => {
            if let Some(kind) = kind_of_json(&value) {
                return Err(unexpected(source, kind, EXPECTED));
            }
        }
        Some(_) => {}
    }
    if let Some(brokers) = tool_brokers_from(&field, notes)?.or(msk_brokers_from(&field, notes)?) {
        return Ok(brokers);
    }
    if !matches!(value, Value::List(_)) {
        let object = field.object("a brokers file", &KNOWN)?;
        if !object.has("nodes")? {
            object.required("brokers", "a list of brokers")?;
        }
    }
    brokers_from(&field)
}
