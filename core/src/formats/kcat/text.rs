//! The text of `kcat -L`: brokers' ids, and topics as they stand. It shows no racks, pods or fencing.
//!
//! ```text
//! Metadata for all topics (from broker 0: k0:9092/0):
//!  2 brokers:
//!   broker 0 at k0:9092
//!   broker 1 at k1:9092 (controller)
//!  1 topics:
//!   topic "orders" with 2 partitions:
//!     partition 0, leader 0, replicas: 0,1, isrs: 0,1
//!     partition 1, leader -1, replicas: 1,0, isrs: , Broker: Leader not available
//! ```
//!
//! What it announces is counted: a paste that was cut off is refused. Partitions come in any order. The broker that
//! answered may be shown as -1 in the first line. With `-t`, that line names the topic.

use alloc::{format, vec::Vec};

use crate::{
    cluster::{Broker, BrokerId},
    error::{Error, listed},
    findings::{Finding, FindingCode},
    formats::{
        records::denies_topic,
        text::{BrokerLines, Line, Skipped, Topics, kcat_notes, no_such_line, state_notes},
    },
    limits::MAX_TEXT_BYTES,
    state::{ClusterState, Leader, PartitionState},
    value::{Value, brief, checked_text},
};

/// A number of things that a line says will follow.
#[derive(Clone, Copy)]
struct Announced<'t> {
    line: Line<'t>,
    what: &'static str,
    count: i32,
}

impl Announced<'_> {
    fn check(&self, found: usize) -> Result<(), Error> {
        let Self { line, what, count } = self;
        if usize::try_from(*count) == Ok(found) {
            return Ok(());
        }
        Err(line.error(
            format_args!("expected {count} {what}, found {found}; the input may be incomplete"),
            line.text,
        ))
    }
}

/// Reads the output of `kcat -L`. `source` names the input in errors.
///
/// ```
/// use podstripe::formats::parse_kcat_text;
/// let text = " 1 brokers:\n  broker 7 at k:9092\n 1 topics:\n  topic \"t\" with 1 partitions:\n    \
///             partition 0, leader 7, replicas: 7, isrs: 7\n";
/// let (brokers, state) = parse_kcat_text("metadata", text, &mut Vec::new())?;
/// assert_eq!((brokers[0].id, state.topics[0].partitions.len()), (7, 1));
/// # Ok::<(), podstripe::Error>(())
/// ```
///
/// # Errors
/// Returns `PARSE_ERROR` for a malformed or duplicate line or a wrong count, `UNEXPECTED_FORMAT` if the input has no
/// brokers or topics, or `LIMIT_EXCEEDED`.
pub fn parse_kcat_text(
    source: &str,
    text: &str,
    notes: &mut Vec<Finding>,
) -> Result<(Vec<Broker>, ClusterState), Error> {
    let text = checked_text(source, text, MAX_TEXT_BYTES)?;
    let mut topics = Topics::new(source);
    let mut skipped = Skipped::default();
    let mut brokers = BrokerLines::default();
    let (mut brokers_announced, mut topics_announced) = (None, None);
    // The topic whose partitions follow, and how many were found.
    let mut current: Option<(&str, Announced<'_>, usize)> = None;
    let mut faults: Vec<(u32, &str)> = Vec::new();
    let mut is_filtered = false;
    for line in Line::all(source, text) {
        let mut line_fault = None;
        if let Some(rest) = line.text.strip_prefix("partition ") {
            let Some((name, _, found)) = &mut current else {
                return Err(line.expected("a topic's line before its partitions", line.text));
            };
            *found += 1;
            let (partition, fault) = read_partition(&line, rest)?;
            topics.add(&line, name, partition)?;
            line_fault = fault;
        } else if let Some(rest) = line.text.strip_prefix("topic \"") {
            end_topic(current.take())?;
            let (name, count, fault) = read_topic(&line, rest)?;
            let topic = topics.described(&line, name, "given")?;
            topic.partial = count == 0 && !fault.is_some_and(|it| denies_topic(&Value::Text(it.into())));
            topic.partition_count = (!topic.partial).then_some(count);
            current = Some((name, Announced { line, what: "partitions", count }, 0));
            line_fault = fault;
        } else if let Some(rest) = line.text.strip_prefix("broker ") {
            brokers.add(&line, Broker::new(read_broker(&line, rest)?))?;
        } else if let Some(count) = line.text.strip_suffix(" brokers:") {
            announce(&mut brokers_announced, &line, "brokers", count)?;
        } else if let Some(count) = line.text.strip_suffix(" topics:") {
            announce(&mut topics_announced, &line, "topics", count)?;
        } else if let Some(subject) = line.text.strip_prefix("Metadata for ") {
            is_filtered = !subject.starts_with("all topics");
        } else {
            skipped.add(&line);
        }
        if let Some(fault) = line_fault {
            faults.push((line.number, fault));
        }
    }
    end_topic(current)?;
    if brokers.is_empty() && topics.len() == 0 {
        return Err(no_such_line(source, text, "the output of kcat -L"));
    }
    for (announced, found) in [(brokers_announced, brokers.len()), (topics_announced, topics.len())] {
        announced.map_or(Ok(()), |announced| announced.check(found))?;
    }
    let state = topics.finish()?;
    skipped.note(notes);
    kcat_notes(is_filtered, notes);
    if !faults.is_empty() {
        let faults = listed(faults.iter().map(|(line, fault)| format!("line {line}: {}", brief(fault))));
        notes.push(Finding::note(
            FindingCode::BrokerErrors,
            format_args!("brokers returned errors: {faults}"),
        ));
    }
    state_notes(&state, notes);
    Ok((brokers.into_brokers(), state))
}

fn end_topic(current: Option<(&str, Announced<'_>, usize)>) -> Result<(), Error> {
    current.map_or(Ok(()), |(_, announced, found)| announced.check(found))
}

/// `6 brokers:`, say, which may be said once.
fn announce<'t>(
    announced: &mut Option<Announced<'t>>,
    line: &Line<'t>,
    what: &'static str,
    count: &str,
) -> Result<(), Error> {
    let count = line.number("a count", count)?;
    match announced.replace(Announced { line: *line, what, count }) {
        None => Ok(()),
        Some(_) => Err(line.error(format_args!("the number of {what} is given twice"), line.text)),
    }
}

/// `4 at host:9092 (controller)`. The address is not looked at, but must be there: it may have been cut off.
fn read_broker(line: &Line<'_>, rest: &str) -> Result<BrokerId, Error> {
    match rest.split_once(" at ") {
        Some((id, address)) if address.contains(':') => line.number("a broker id", id),
        _ => Err(line.expected("broker ID at HOST:PORT", line.text)),
    }
}

/// `orders" with 4 partitions:`, and behind it an error.
fn read_topic<'t>(line: &Line<'t>, rest: &'t str) -> Result<(&'t str, i32, Option<&'t str>), Error> {
    let parts = || {
        let (name, rest) = rest.split_once("\" with ")?;
        let (count, fault) = rest.split_once(" partitions:")?;
        Some((name, count, fault))
    };
    let Some((name, count, fault)) = parts() else {
        return Err(line.expected("topic \"NAME\" with COUNT partitions:", line.text));
    };
    Ok((name, line.number("a number of partitions", count)?, some(fault)))
}

/// `0, leader 0, replicas: 0,1,2, isrs: 0,1,2`, and behind it an error.
fn read_partition<'t>(line: &Line<'t>, rest: &'t str) -> Result<(PartitionState, Option<&'t str>), Error> {
    let parts = || {
        let (id, rest) = rest.split_once(", leader ")?;
        let (leader, rest) = rest.split_once(", replicas:")?;
        let (replicas, rest) = rest.split_once(", isrs:")?;
        // Between ids there is no blank behind the comma.
        let (isr, fault) = rest.split_once(", ").unwrap_or((rest, ""));
        Some((id, leader, replicas.trim(), isr.trim(), fault))
    };
    let Some((id, leader, replicas, isr, fault)) = parts() else {
        return Err(line.expected("partition ID, leader ID, replicas: IDS, isrs: IDS", line.text));
    };
    let partition = PartitionState {
        partition: line.number("a partition id", id)?,
        leader: match leader {
            "-1" => Leader::None,
            _ => Leader::Broker(line.number("-1 or a broker id", leader)?),
        },
        replicas: line.ids("a broker id", replicas)?,
        isr: Some(line.ids("a broker id", isr)?),
        ..PartitionState::default()
    };
    Ok((partition, some(fault)))
}

fn some(text: &str) -> Option<&str> {
    Some(text.trim()).filter(|text| !text.is_empty())
}
