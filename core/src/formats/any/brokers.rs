//! Reads the formats that list brokers and nothing else.

use alloc::vec::Vec;

use super::{
    content::Content,
    data::{Shape, is_of_tool, read_data},
    input::{EXPECTED, Hints, Input},
};
use crate::{
    error::Error,
    findings::{Finding, FindingCode},
    formats::{
        inventory::parse_inventory,
        parse_api_versions, parse_broker_list, parse_list_endpoints, parse_rpk_cluster_info,
        rpk_cluster_info::rpk_cluster_id,
        text::{Format, kind_of_json, kind_of_text, table::Table, unexpected},
    },
    state::{Part, unknown_broker},
    value::{Field, Value},
};

/// The fields of a file with brokers: ours, or what a client's `describeCluster` returned.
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

/// Reads a text that is not JSON.
pub(super) fn read_listed(
    source: &str,
    text: &str,
    format: Option<Format>,
    notes: &mut Vec<Finding>,
) -> Result<Input, Error> {
    let (format, brokers) = match format {
        Some(format @ Format::ListEndpoints) => (format, parse_list_endpoints(source, text, notes)?),
        Some(format @ Format::ApiVersions) => (format, parse_api_versions(source, text, notes)?),
        Some(format @ Format::RpkClusterInfo) => (format, parse_rpk_cluster_info(source, text, notes)?),
        Some(format @ Format::BrokerList) => {
            notes.push(Finding::note(
                FindingCode::RacksUnknown,
                "a list of ids shows no racks, so racks are unknown",
            ));
            let ids: Vec<&str> =
                text.split([',', ' ', '\t', '\r', '\n']).filter(|id| !id.is_empty()).collect();
            (format, parse_broker_list(source, &ids.join(","))?.into_iter().map(unknown_broker).collect())
        }
        _ => {
            let table = Table::find(text).ok_or_else(|| unexpected(source, kind_of_text(text), EXPECTED))?;
            return Ok(Input::of_facts(Format::Brokers, parse_inventory(source, table)?));
        }
    };
    let mut input = Input::of_content(format, Content::Brokers(brokers));
    input.facts.scope.hides_fenced = format == Format::BrokerList;
    input.facts.snapshot.cluster_id =
        rpk_cluster_id(text).filter(|_| format == Format::RpkClusterInfo).map(Into::into);
    Ok(input)
}

/// Reads a JSON file of brokers. Unlike a client's object, it may have no unknown field.
pub(super) fn read_json_brokers(source: &str, field: &Field<'_>) -> Result<Input, Error> {
    let (value, hints) = (field.value(), Hints::of(Part::Brokers));
    let format = Format::of_value(value);
    match (format, kind_of_json(value)) {
        // A list is read as one of brokers, whatever else it looks like.
        (Some(Format::Brokers), _) => {}
        (Some(_), _) if matches!(value, Value::List(_)) => {}
        (_, Some(kind)) => return Err(unexpected(source, kind, EXPECTED)),
        (_, None) => {}
    }
    // A result of `read_brokers` has notes.
    if !matches!(value, Value::List(_)) && !is_of_tool(value) && value.at("notes").is_none() {
        let object = field.object("a brokers file", &KNOWN)?;
        if !object.has("nodes")? {
            object.required("brokers", "a list of brokers")?;
        }
    }
    read_data(field, Shape::of(value), hints)
}
