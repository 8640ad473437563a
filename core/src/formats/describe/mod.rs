//! What `kafka-topics --describe` prints, of any version, and however it was pasted.
//!
//! ```text
//! Topic: orders   TopicId: bxjS5OIkQJOH8Q7vbGtqxg   PartitionCount: 6   ReplicationFactor: 3   Configs: k=v,k=v
//!         Topic: orders   Partition: 0   Leader: 4   Replicas: 4,5,0   Isr: 4,5,0   Elr:   LastKnownElr:
//! ```
//!
//! The format moves. Old versions print no blank after the colon and `-1` for no leader; newer ones add columns, which
//! are empty or `N/A`; a chat or a wiki turns tabs into blanks, takes the indent away and puts log lines between.
//!
//! # The one rule
//! A line is split at the labels that are known, never at blanks or by position. A label is its name with a colon, at
//! the start of the line or after white space; its value runs to the next label. `PartitionCount:` makes it a
//! topic's line, `Partition:` a partition's.
//!
//! # Configs
//! They run to the end of the line, or to a last `MarkedForDeletion: true`, whatever stands in them, be it a label.
//! Kafka joins them by commas and escapes nothing, while values hold commas too:
//!
//! ```text
//! cleanup.policy=compact,delete,leader.replication.throttled.replicas=0:0,0:1,retention.ms=100000
//! └────────────┬──────────────┘ └────────────────────┬──────────────────────┘ └──────┬──────────┘
//! ```
//!
//! So a piece between commas starts a new config if it starts with a key and `=`, else it belongs to the value before.
//! A key is a small letter, then small letters, digits, dots, underscores and hyphens. No value that Kafka accepts
//! has a piece like that; in one that someone invented, `a=1,b=2`, the second piece is taken for a config. Printed
//! again the text is the same.
//!
//! # What is no line of it
//! Log lines are passed over and counted. A line that starts with a label, or has the labels of a partition or topic
//! behind other text, is part of the listing and refused if it cannot be read: half a listing is worse than none.

mod labels;

use alloc::{string::String, vec::Vec};
use core::fmt::{Display, Write as _};

use self::labels::{Label, Values, labelled, values_of};
use super::text::{Joined, Line, Skipped, Topics, no_such_line, state_notes};
use crate::{
    cluster::BrokerId,
    error::{Error, listed},
    findings::{Finding, FindingCode},
    limits::MAX_TEXT_BYTES,
    state::{ClusterState, Leader, PartitionState, TopicState},
    value::checked_text,
};

/// Configs of all topics of one text: many times what a cluster of [`MAX_TOPICS`](crate::limits::MAX_TOPICS) sets.
const MAX_CONFIGS: usize = 5_000_000;

/// Reads a listing. `source` names the input in errors.
///
/// Topic header lines are optional, because filters such as `--under-min-isr-partitions` omit them. Notes report
/// anomalies, including missing partitions.
///
/// ```
/// use podstripe::{formats::parse_describe, state::Leader};
/// let text = "Topic: t Partition: 0 Leader: none Replicas: 1,2 Isr: ";
/// let state = parse_describe("current", text, &mut Vec::new())?;
/// let partition = &state.topics[0].partitions[0];
/// assert_eq!((partition.leader, partition.isr.as_deref()), (Leader::None, Some([].as_slice())));
/// # Ok::<(), podstripe::Error>(())
/// ```
///
/// # Errors
/// Returns `PARSE_ERROR` for a malformed or duplicate line, `UNEXPECTED_FORMAT` if the input has no listing, or
/// `LIMIT_EXCEEDED`.
pub fn parse_describe(source: &str, text: &str, notes: &mut Vec<Finding>) -> Result<ClusterState, Error> {
    let text = checked_text(source, text, MAX_TEXT_BYTES)?;
    let mut topics = Topics::new(source);
    let mut skipped = Skipped::default();
    let mut ignored = Vec::new();
    let mut configs_left = MAX_CONFIGS;
    for line in Line::all(source, text) {
        if !is_listed(line.text) {
            skipped.add(&line);
            continue;
        }
        let values = values_of(&line)?;
        if values.get(Label::PartitionCount).is_some() {
            read_topic(&line, &values, &mut topics, &mut configs_left)?;
        } else {
            read_partition(&line, &values, &mut topics)?;
        }
        for (label, column) in [(Label::Offline, "Offline"), (Label::LiveObservers, "LiveObservers")] {
            if values.get(label).is_some() && !ignored.contains(&column) {
                ignored.push(column);
            }
        }
    }
    if topics.len() == 0 {
        return Err(no_such_line(source, text, "the output of kafka-topics --describe"));
    }
    let mut state = topics.finish()?;
    for topic in &mut state.topics {
        // No topic has 0 partitions: the source could not show them.
        topic.partition_count.take_if(|count| *count == 0 && topic.partitions.is_empty());
        // Without a line of its own, the topic was listed for the state of some of its partitions.
        topic.partial = topic.partition_count.is_none();
    }
    skipped.note(notes);
    if let Some(topic) = state.topics.iter_mut().find(|topic| has_cut_line(topic)) {
        // A plan would take the remaining replicas for all.
        topic.partitions.pop();
        let message =
            format_args!("a line of {} seems to be cut off, so its partition is left out", topic.name);
        notes.push(Finding::note(FindingCode::PartialView, message));
    }
    if !ignored.is_empty() {
        notes.push(Finding::note(
            FindingCode::FieldsIgnored,
            format_args!("ignored columns: {}", listed(&ignored)),
        ));
    }
    state_notes(&state, notes);
    Ok(state)
}

/// Returns whether the last partition lacks the ISR that Kafka prints after the replicas, although it has too few of them
/// or another partition has its ISR.
fn has_cut_line(topic: &TopicState) -> bool {
    let Some((last, factor)) = topic.partitions.last().zip(topic.replication_factor) else { return false };
    last.leader != Leader::Unknown
        && last.isr.is_none()
        && (last.replicas.len() < factor.unsigned_abs() as usize
            || topic.partitions.iter().any(|other| other.isr.is_some()))
}

/// Whether the line is one of the listing, readable or not.
fn is_listed(text: &str) -> bool {
    text.split_once(':').is_some_and(|(first, _)| Label::of(first).is_some())
        || (text.contains("Topic:") && (text.contains("PartitionCount:") || text.contains("Replicas:")))
}

/// The topic's name, if the line has no label of the other kind of line.
fn name_of<'t>(line: &Line<'t>, values: &Values<'t>, other: &[Label], kind: &str) -> Result<&'t str, Error> {
    if let Some(label) = values.first_of(other) {
        return Err(labelled(line, label, format_args!("does not belong in a {kind}'s line"), line.text));
    }
    if !line.text.starts_with("Topic:") {
        return Err(line.expected("a line that starts with Topic:", line.text));
    }
    Ok(values.get(Label::Topic).unwrap_or_default())
}

fn read_topic<'t>(
    line: &Line<'t>,
    values: &Values<'t>,
    topics: &mut Topics<'t>,
    configs_left: &mut usize,
) -> Result<(), Error> {
    let others = [
        Label::Partition,
        Label::Leader,
        Label::Replicas,
        Label::Isr,
        Label::Adding,
        Label::Removing,
        Label::Elr,
        Label::LastKnownElr,
    ];
    let name = name_of(line, values, &others, "topic")?;
    let topic = topics.described(line, name, "described")?;
    let count = |label, what| values.get(label).map(|text| line.number(what, text)).transpose();
    topic.partition_count = count(Label::PartitionCount, "a number of partitions")?;
    topic.replication_factor = count(Label::ReplicationFactor, "a replication factor")?;
    topic.id = match values.get(Label::TopicId) {
        None | Some("") => None,
        Some(id) if id.contains(char::is_whitespace) => return Err(line.expected("a topic's id", id)),
        Some(id) => Some(id.into()),
    };
    topic.marked_for_deletion |= is_marked(line, values.get(Label::MarkedForDeletion))?;
    if let Some(text) = values.get(Label::Configs) {
        let (configs, marked) = without_mark(text);
        let configs = read_configs(line, configs, *configs_left)?;
        *configs_left -= configs.len();
        topic.configs = Some(configs);
        topic.marked_for_deletion |= marked;
    }
    Ok(())
}

fn is_marked(line: &Line<'_>, value: Option<&str>) -> Result<bool, Error> {
    match value {
        None | Some("false") => Ok(false),
        Some("true") => Ok(true),
        Some(other) => Err(line.expected("MarkedForDeletion: true", other)),
    }
}

/// Takes the mark off the end of configs.
fn without_mark(text: &str) -> (&str, bool) {
    let unmarked = || {
        let before = text.strip_suffix("true")?.trim_end().strip_suffix("MarkedForDeletion:")?;
        (before.is_empty() || before.ends_with(char::is_whitespace)).then_some(before.trim_end())
    };
    unmarked().map_or((text, false), |text| (text, true))
}

fn read_configs(line: &Line<'_>, text: &str, most: usize) -> Result<Vec<(String, String)>, Error> {
    let mut configs: Vec<(String, String)> = Vec::new();
    if text.is_empty() {
        return Ok(configs);
    }
    for piece in text.split(',') {
        if let Some((key, value)) = config(piece) {
            if configs.len() == most {
                return Err(line.over(MAX_CONFIGS, "configs"));
            }
            configs.push((key.into(), value.into()));
        } else if let Some((_, value)) = configs.last_mut() {
            value.push(',');
            value.push_str(piece);
        } else {
            return Err(line.expected("configs as key=value", text));
        }
    }
    Ok(configs)
}

/// Key and value, if a piece between commas starts a config.
fn config(piece: &str) -> Option<(&str, &str)> {
    let (key, value) = piece.split_once('=')?;
    let key = key.trim_start();
    let legal =
        |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || matches!(byte, b'.' | b'_' | b'-');
    let is_key = key.starts_with(|letter: char| letter.is_ascii_lowercase()) && key.bytes().all(legal);
    is_key.then_some((key, value))
}

fn read_partition<'t>(line: &Line<'t>, values: &Values<'t>, topics: &mut Topics<'t>) -> Result<(), Error> {
    let others = [Label::TopicId, Label::ReplicationFactor, Label::Configs];
    let needed = |label| {
        let what = "is missing; expected a topic's or a partition's line";
        values.get(label).ok_or_else(|| labelled(line, label, what, line.text))
    };
    let partition = line.number("a partition id", needed(Label::Partition)?)?;
    let name = name_of(line, values, &others, "partition")?;
    let ids = |label| values.get(label).map(|text| line.ids("a broker id", text)).transpose();
    let elr = |label| if values.get(label) == Some("N/A") { Ok(None) } else { ids(label) };
    let read = PartitionState {
        partition,
        leader: match values.get(Label::Leader) {
            None => Leader::Unknown,
            Some("none" | "-1") => Leader::None,
            Some(id) => Leader::Broker(line.number("none or a broker id", id)?),
        },
        replicas: line.ids("a broker id", needed(Label::Replicas)?)?,
        isr: ids(Label::Isr)?,
        elr: elr(Label::Elr)?,
        last_known_elr: elr(Label::LastKnownElr)?,
        adding: ids(Label::Adding)?.unwrap_or_default(),
        removing: ids(Label::Removing)?.unwrap_or_default(),
        observers: ids(Label::Observers)?.unwrap_or_default(),
        log_dirs: None,
    };
    topics.add(line, name, read)?;
    if is_marked(line, values.get(Label::MarkedForDeletion))? {
        topics.topic(line, name)?.marked_for_deletion = true;
    }
    Ok(())
}

/// Returns the listing as Kafka 4.4 prints it.
///
/// Unknown values are omitted with their labels, except the ELR, for which Kafka prints `N/A`. A topic has no header
/// line if only its partitions are known. Header counts come from the source, or else from the partitions. Log
/// directories are not written.
///
/// ```
/// use podstripe::formats::{describe_text, parse_describe};
/// let text = "Topic: t\tPartitionCount: 1\tReplicationFactor: 2\tConfigs: \n\
///             \tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 2,1\tElr: \tLastKnownElr: \n";
/// assert_eq!(describe_text(&parse_describe("current", text, &mut Vec::new())?), text);
/// # Ok::<(), podstripe::Error>(())
/// ```
#[must_use]
pub fn describe_text(state: &ClusterState) -> String {
    let mut text = String::new();
    for topic in &state.topics {
        let has_line = topic.id.is_some()
            || topic.configs.is_some()
            || topic.partition_count.is_some()
            || topic.replication_factor.is_some()
            || topic.partitions.is_empty();
        if has_line {
            write_topic(&mut text, topic);
        }
        for partition in &topic.partitions {
            write_partition(&mut text, topic, partition);
        }
    }
    text
}

fn write_topic(text: &mut String, topic: &TopicState) {
    put(text, "Topic: ", &topic.name);
    if let Some(id) = &topic.id {
        put_escaped(text, "\tTopicId: ", id);
    }
    let partitions = i32::try_from(topic.partitions.len()).unwrap_or(i32::MAX);
    put(text, "\tPartitionCount: ", topic.partition_count.unwrap_or(partitions));
    let replicas = || i32::try_from(topic.partitions.first()?.target_count()).ok();
    if let Some(factor) = topic.replication_factor.or_else(replicas) {
        put(text, "\tReplicationFactor: ", factor);
    }
    if let Some(configs) = &topic.configs {
        text.push_str("\tConfigs: ");
        for (at, (key, value)) in configs.iter().enumerate() {
            put_escaped(text, if at > 0 { "," } else { "" }, key);
            put_escaped(text, "=", value);
        }
    }
    end_line(text, topic);
}

fn write_partition(text: &mut String, topic: &TopicState, partition: &PartitionState) {
    put(text, "\tTopic: ", &topic.name);
    put(text, "\tPartition: ", partition.partition);
    match &partition.leader {
        Leader::Unknown => {}
        Leader::None => text.push_str("\tLeader: none"),
        Leader::Broker(id) => put(text, "\tLeader: ", id),
    }
    put_ids(text, "\tReplicas: ", &partition.replicas);
    if let Some(isr) = &partition.isr {
        put_ids(text, "\tIsr: ", isr);
    }
    if partition.is_moving() {
        put_ids(text, "\tAdding Replicas: ", &partition.adding);
        put_ids(text, "\tRemoving Replicas: ", &partition.removing);
    }
    if !partition.observers.is_empty() {
        put_ids(text, "\tObservers: ", &partition.observers);
    }
    for (label, ids) in [("\tElr: ", &partition.elr), ("\tLastKnownElr: ", &partition.last_known_elr)] {
        match ids {
            Some(ids) => put_ids(text, label, ids),
            None => put(text, label, "N/A"),
        }
    }
    end_line(text, topic);
}

fn put(text: &mut String, label: &str, value: impl Display) {
    // Writing into a string cannot fail.
    let _ = write!(text, "{label}{value}");
}

/// Escapes control characters, which could act on a terminal or forge a line.
fn put_escaped(text: &mut String, label: &str, value: &str) {
    text.push_str(label);
    for letter in value.chars() {
        if letter.is_control() {
            text.extend(letter.escape_default());
        } else {
            text.push(letter);
        }
    }
}

fn put_ids(text: &mut String, label: &str, ids: &[BrokerId]) {
    put(text, label, Joined(ids, ","));
}

fn end_line(text: &mut String, topic: &TopicState) {
    text.push_str(if topic.marked_for_deletion { "\tMarkedForDeletion: true\n" } else { "\n" });
}
