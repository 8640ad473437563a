//! The brokers that `rpk cluster info` prints.
//!
//! ```text
//! BROKERS
//! =======
//! ID    HOST      PORT   RACK
//! 0*    rp0.test  9092   a
//! 1     rp1.test  9092
//! ```
//!
//! The controller has a star. There is a column for racks if a broker has one. What follows about topics is not read: it
//! shows replicas sorted by id, or only how many there are.

use alloc::vec::Vec;

use super::text::{BrokerLines, Line, live_brokers_note, no_such_line, rack_in, rpk_brokers_heading};
use crate::{
    cluster::{Broker, Rack},
    error::Error,
    findings::Finding,
    limits::MAX_TEXT_BYTES,
    value::checked_text,
};

/// Reads the brokers. `source` names the input in errors.
///
/// # Errors
/// Returns `PARSE_ERROR` for a malformed line and for a broker that is listed twice; `UNEXPECTED_FORMAT` for an input
/// without the table; `LIMIT_EXCEEDED`.
pub fn parse_rpk_cluster_info(
    source: &str,
    text: &str,
    notes: &mut Vec<Finding>,
) -> Result<Vec<Broker>, Error> {
    let text = checked_text(source, text, MAX_TEXT_BYTES)?;
    let mut lines = Line::all(source, text);
    let Some(has_racks) = lines.find_map(|line| rpk_brokers_heading(line.text)) else {
        return Err(no_such_line(source, text, "the output of rpk cluster info"));
    };
    let mut brokers = BrokerLines::default();
    for line in lines.take_while(|line| line.text != "TOPICS") {
        brokers.add(&line, broker_from(&line, has_racks)?)?;
    }
    notes.push(live_brokers_note("rpk cluster info"));
    Ok(brokers.into_brokers())
}

fn broker_from(line: &Line<'_>, has_racks: bool) -> Result<Broker, Error> {
    let mut rest = line.text;
    let mut word = || {
        let (word, after) = rest.split_once(char::is_whitespace).unwrap_or((rest, ""));
        rest = after.trim_start();
        word
    };
    let (id, _host, port) = (word(), word(), word());
    if port.parse::<u16>().is_err() || !(has_racks || rest.is_empty()) {
        let columns = if has_racks { "id, host, port and rack" } else { "id, host and port" };
        return Err(line.expected(columns, line.text));
    }
    let id = line.number("a broker id", id.strip_suffix('*').unwrap_or(id))?;
    let rack = if rest.is_empty() { Rack::None } else { rack_in(line, rest)? };
    Ok(Broker { rack, ..Broker::new(id) })
}

/// Returns the cluster id, which follows the heading `CLUSTER` and its underline.
pub(super) fn rpk_cluster_id(text: &str) -> Option<&str> {
    let mut lines = text.lines().map(str::trim).skip_while(|line| *line != "CLUSTER");
    lines.nth(2).filter(|id| !id.is_empty() && !id.contains(char::is_whitespace))
}
