//! What `kafka-broker-api-versions` and `kafka-cluster api-versions` print: each broker with its rack, and the versions of
//! the protocol that it speaks.
//!
//! ```text
//! k1:9092 (id: 1 rack: a isFenced: false) -> (
//!         Produce(0): 0 to 13 [usable: 13],
//!         Fetch(1): 4 to 18 [usable: 18]
//! )
//! k2:9092 (id: 2 rack: null isFenced: false) -> ERROR: org.apache.kafka.common.errors.DisconnectException
//! ```
//!
//! Up to Kafka 4.0 there is no `isFenced`. The tool asks for metadata, which has live brokers only, so it is always false.
//! Asked of a controller, the tool lists controllers: they do not speak `Produce`.

use alloc::vec::Vec;

use super::text::{BrokerLines, Line, Skipped, live_brokers_note, no_such_line, rack_in, shown_node};
use crate::{cluster::Broker, error::Error, findings::Finding, limits::MAX_TEXT_BYTES, value::checked_text};

/// Reads the brokers. `source` names the input in errors.
///
/// # Errors
/// Returns `PARSE_ERROR` for a malformed line, for a broker that is listed twice and for a controller;
/// `UNEXPECTED_FORMAT` for an input without a broker; `LIMIT_EXCEEDED`.
pub fn parse_api_versions(source: &str, text: &str, notes: &mut Vec<Finding>) -> Result<Vec<Broker>, Error> {
    let text = checked_text(source, text, MAX_TEXT_BYTES)?;
    let mut brokers = BrokerLines::default();
    let mut skipped = Skipped::default();
    // The node whose versions follow, and whether the first of them is still to come.
    let mut open: Option<(Line<'_>, bool)> = None;
    for line in Line::all(source, text) {
        if let Some(node) = shown_node(line.text) {
            brokers.add(&line, broker_from(&line, node)?)?;
            open = line.text.ends_with('(').then_some((line, true));
        } else if let Some((node, is_first)) = open {
            if is_first && !line.text.starts_with("Produce(") && line.text != ")" {
                let what = "this node does not accept records, so it is a controller; expected brokers";
                return Err(node.error(what, node.text));
            }
            open = (line.text != ")").then_some((node, false));
        } else {
            skipped.add(&line);
        }
    }
    if brokers.is_empty() {
        return Err(no_such_line(source, text, "the output of kafka-broker-api-versions"));
    }
    skipped.note(notes);
    notes.push(live_brokers_note("kafka-broker-api-versions"));
    Ok(brokers.finish(notes))
}

/// `1 rack: a isFenced: false`.
fn broker_from(line: &Line<'_>, node: &str) -> Result<Broker, Error> {
    let Some((id, rest)) = node.split_once(" rack: ") else {
        return Err(line.expected("HOST:PORT (id: ID rack: RACK) -> (", line.text));
    };
    let (rack, fenced) = match rest.rsplit_once(" isFenced: ") {
        Some((rack, "true")) => (rack, true),
        Some((rack, "false")) => (rack, false),
        _ => (rest, false),
    };
    Ok(Broker { rack: rack_in(line, rack)?, fenced, ..Broker::new(line.number("a broker id", id)?) })
}
