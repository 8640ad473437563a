//! The table of `kafka-cluster list-endpoints [--include-fenced-brokers]`: the one text of Kafka's tools that shows
//! racks and fencing.
//!
//! ```text
//! ID         HOST      PORT       RACK STATE      ENDPOINT_TYPE
//! 0          127.0.0.1 9092       a unfenced   broker
//! 3          127.0.0.1 9092       row 2, left fenced     broker
//! ```
//!
//! Columns shift where a rack is wider than its heading, and a rack may hold blanks. So a line is read from both ends:
//! id, host and port from the left, type and state from the right, and what is between is the rack. `null` is no rack; a
//! rack really called so cannot be told apart, which a note says. Where there is a column POD (KIP-1095), it stands behind
//! the rack.

use alloc::vec::Vec;

use super::text::{BrokerLines, EndpointColumns, Line, endpoints_heading, rack_in};
use crate::{
    cluster::Broker,
    error::{Error, ErrorCode, count_of},
    findings::{Finding, FindingCode},
    limits::MAX_TEXT_BYTES,
    value::checked_text,
};

/// Reads the table. Lines before its heading, and log lines between, are skipped and counted.
///
/// # Errors
/// Returns `PARSE_ERROR` for a malformed line and for a broker that is listed twice; `LIMIT_EXCEEDED`.
pub fn parse_list_endpoints(
    source: &str,
    text: &str,
    notes: &mut Vec<Finding>,
) -> Result<Vec<Broker>, Error> {
    let text = checked_text(source, text, MAX_TEXT_BYTES)?;
    let mut brokers = BrokerLines::default();
    let mut columns = None;
    let mut skipped = 0;
    for line in Line::all(source, text) {
        let Some(columns) = columns else {
            columns = endpoints_heading(line.text);
            skipped += i64::from(columns.is_none());
            continue;
        };
        if is_log_line(line.text) {
            skipped += 1;
            continue;
        }
        brokers.add(&line, row(&line, columns)?)?;
    }
    let Some(columns) = columns else {
        return Err(Error::new(
            ErrorCode::ParseError,
            format_args!("{source}: no heading; expected ID HOST PORT RACK STATE ENDPOINT_TYPE"),
        )
        .with_field(source));
    };
    if !columns.state {
        notes.push(Finding::note(
            FindingCode::FencedBrokersMissing,
            format_args!("the table was made without --include-fenced-brokers, so it omits fenced brokers"),
        ));
    }
    if skipped > 0 {
        notes.push(Finding::note(
            FindingCode::LinesSkipped,
            format_args!("{} skipped, not part of the table", count_of("line", skipped)),
        ));
    }
    Ok(brokers.finish(notes))
}

/// A client's log line in a pasted output: `[2030-01-01 00:12:27,203] WARN ...`, `WARNING: ...`.
fn is_log_line(line: &str) -> bool {
    ["[20", "WARN", "ERROR", "SLF4J", "OpenJDK", "Picked up "].iter().any(|start| line.starts_with(start))
}

/// What a row says of a broker.
fn row(line: &Line<'_>, columns: EndpointColumns) -> Result<Broker, Error> {
    let shape = || {
        let what = match columns {
            EndpointColumns { pod: true, .. } => "id, host, port, rack, pod, state and type",
            EndpointColumns { state: true, .. } => "id, host, port, rack, state and type",
            _ => "id, host, port, rack and type",
        };
        line.expected(what, line.text)
    };
    let (id, rest) = first_word(line.text).ok_or_else(shape)?;
    id.parse::<i64>().map_err(|_| shape())?;
    let id = line.number("a broker id", id)?;
    let (_host, rest) = first_word(rest).ok_or_else(shape)?;
    let (port, rest) = first_word(rest).ok_or_else(shape)?;
    if port.parse::<u16>().is_err() {
        return Err(line.expected("a port after id and host", port));
    }
    let (kind, rest) = last_word(rest).ok_or_else(shape)?;
    if kind != "broker" {
        return Err(line.expected("endpoints of type broker", kind));
    }
    let (fenced, rack) = if columns.state {
        let (state, rest) = last_word(rest).ok_or_else(shape)?;
        if !matches!(state, "fenced" | "unfenced") {
            return Err(line.expected("the state fenced or unfenced", state));
        }
        (state == "fenced", rest)
    } else {
        (false, rest)
    };
    let (rack, pod) = if columns.pod {
        // Columns shift, so that only words can be told apart.
        let mut words = rack.split_whitespace();
        match (words.next(), words.next(), words.next()) {
            (Some(rack), Some(pod), None) => (rack, Some(pod)),
            _ => return Err(line.expected("one word for the rack and one for the pod, null for none", rack)),
        }
    } else {
        (rack, None)
    };
    let pod = pod.filter(|pod| *pod != "null").map(Into::into);
    Ok(Broker { rack: rack_in(line, rack)?, pod, fenced, ..Broker::new(id) })
}

/// The first word of a text, and what comes after it.
fn first_word(text: &str) -> Option<(&str, &str)> {
    let text = text.trim_start();
    let split = text.split_once(char::is_whitespace).unwrap_or((text, ""));
    Some(split).filter(|(word, _)| !word.is_empty())
}

/// The last word of a text, and what comes before it.
fn last_word(text: &str) -> Option<(&str, &str)> {
    let text = text.trim_end();
    let (rest, word) = text.rsplit_once(char::is_whitespace).unwrap_or(("", text));
    Some((word, rest)).filter(|(word, _)| !word.is_empty())
}
