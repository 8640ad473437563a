//! Cruise Control's `brokerSets.json`: which brokers belong together.
//!
//! ```json
//! {"brokerSets": [{"brokerSetId": "canary", "brokerIds": [4, 5], "doc": "first to get a new build"}]}
//! ```

use alloc::{borrow::ToOwned as _, collections::BTreeSet, format, string::String, vec::Vec};
use core::fmt::Write as _;
use serde::Serialize;

use crate::{
    cluster::BrokerId,
    error::Error,
    findings::Finding,
    formats::text::{Joined, Wanted, invalid, read_as},
    limits::{MAX_BROKERS, MAX_JSON_BYTES, MAX_NAME_BYTES},
    value::{Field, json_text},
};

/// A Cruise Control broker set.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[serde(rename = "BrokerSet")]
pub struct BrokerSetEntry {
    /// The set's name, which may be blank.
    #[serde(rename = "brokerSetId")]
    pub id: String,
    /// The ids of the brokers in the set.
    #[serde(rename = "brokerIds")]
    pub brokers: Vec<BrokerId>,
    /// The set's description, or `None` if it has none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub doc: Option<String>,
}

/// Reads the sets, in input order.
///
/// # Errors
/// Returns `PARSE_ERROR` for invalid JSON; `UNEXPECTED_FORMAT` for another format; `INVALID_REQUEST` for an invalid
/// field, and for a broker in two sets.
pub fn parse_broker_sets(
    source: &str,
    text: &str,
    notes: &mut Vec<Finding>,
) -> Result<Vec<BrokerSetEntry>, Error> {
    read_as(source, text, &WANTED, notes, |field, _| broker_sets_from(field))
}

pub(crate) const WANTED: Wanted<'_> =
    Wanted { key: "brokerSets", name: "a brokerSets file", known_lines: &[] };

pub(crate) fn broker_sets_from(field: &Field<'_>) -> Result<Vec<BrokerSetEntry>, Error> {
    let root = field.object("a brokerSets file", &["brokerSets"])?;
    sets_from(&root.required("brokerSets", "a list of sets")?)
}

/// Reads the list of sets.
pub(crate) fn sets_from(list: &Field<'_>) -> Result<Vec<BrokerSetEntry>, Error> {
    let mut sets = Vec::new();
    let mut seen = BTreeSet::new();
    // A broker of two sets is an error, after those of single fields.
    let mut twice = None;
    for (at, set) in list.list("sets", MAX_BROKERS)?.enumerate() {
        let set = set.object("a broker set", &["brokerSetId", "brokerIds", "doc"])?;
        let id = set.text("brokerSetId", "the set's name", MAX_NAME_BYTES)?;
        let ids = set.required("brokerIds", "a list of broker ids")?;
        let brokers = ids.ids("broker ids", MAX_BROKERS)?;
        let doc = set.optional_text("doc", "the doc", MAX_JSON_BYTES)?;
        let again = brokers.iter().position(|id| !seen.insert(*id));
        twice = twice.or(again.and_then(|place| Some((at, place, *brokers.get(place)?))));
        sets.push(BrokerSetEntry { id: id.to_owned(), brokers, doc: doc.map(str::to_owned) });
    }
    let Some((set, place, id)) = twice else { return Ok(sets) };
    let path = format!("{}[{set}].brokerIds[{place}]", list.path());
    Err(invalid(&path, format_args!("broker {id} is given twice; expected one name"), &id)
        .with_number("broker", id))
}

/// Formats the sets as compact JSON, with keys in Cruise Control's order.
#[must_use]
pub fn broker_sets_json(sets: &[BrokerSetEntry]) -> String {
    let mut text = String::from(r#"{"brokerSets":["#);
    for (at, BrokerSetEntry { id, brokers, doc }) in sets.iter().enumerate() {
        let comma = if at == 0 { "" } else { "," };
        let (id, ids) = (json_text(id), Joined(brokers, ","));
        // Writing into a string cannot fail.
        let _ = write!(text, r#"{comma}{{"brokerSetId":{id},"brokerIds":[{ids}]"#);
        if let Some(doc) = doc {
            let _ = write!(text, r#","doc":{}"#, json_text(doc));
        }
        text.push('}');
    }
    text.push_str("]}");
    text
}
