//! A text of any kind, read as what it is.
//!
//! ```text
//! text ── Format::of ──> the reader of its kind ──> Content ──> any format that can hold it
//! ```

use alloc::{vec, vec::Vec};

use super::{
    brokers::brokers_beside_topics, content::Content, parse_brokers, several::read_several,
    snapshot::read_snapshot, supplement::Supplement,
};
use crate::{
    cluster::Broker,
    error::{Error, ErrorCode},
    formats::{
        Half,
        cruise_control::{self, broker_sets, proposals},
        log_dirs, parse_broker_list, parse_describe, parse_generate, parse_in_flight, parse_kcat_json,
        parse_kcat_text, parse_reassignment, parse_replica_assignment, parse_zookeeper,
        records::state_from,
        server_properties::{ServerProperties, server_properties},
        text::{
            Format, Joined, SERVER_PROPERTIES, Wanted, as_printed, json_alone, kind_of_text, outputs,
            read_as, refused,
        },
        topicctl, topics_to_move,
    },
    limits::MAX_TEXT_BYTES,
    state::{ClusterState, Part, Snapshot},
    value::{Field, Note, NoteCode, Top, Value, checked_text, quoted},
};

/// A parsed input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Document {
    /// The format.
    pub format: Format,
    /// The content.
    pub content: Content,
    /// Notes about the input.
    pub notes: Vec<Note>,
}

impl Document {
    fn empty_listing() -> Self {
        let what = "nothing is listed: no partition matches, or the tool has failed";
        let notes = vec![Note::new(NoteCode::NothingListed, what)];
        Self { format: Format::Describe, content: Content::State(ClusterState::default()), notes }
    }

    /// Wraps the brokers in a snapshot, because only that can hold the rule too.
    fn of_properties(ServerProperties { brokers, settings, notes }: ServerProperties) -> Self {
        let snapshot = Snapshot { brokers: Some(brokers), settings, ..Snapshot::default() };
        Self { format: Format::Brokers, content: Content::Snapshot(snapshot.into()), notes }
    }

    /// Returns a description of the format.
    pub(crate) const fn what(&self) -> &'static str {
        match (self.format, &self.content) {
            (Format::Brokers, Content::Snapshot(_)) => SERVER_PROPERTIES,
            (format, _) => format.what(),
        }
    }
}

/// Parses an input in the given format, or detects the format. `source` names the input in errors.
///
/// Concatenated outputs of several tools are read as one cluster. The full output of `--generate` yields both plans,
/// unless a half is selected. An empty input is accepted if the format is given as `kafka-topics --describe`, because
/// `--unavailable-partitions` prints nothing on a healthy cluster.
///
/// # Errors
/// Returns `UNEXPECTED_FORMAT` for an unrecognized or unreadable format, or an error from the format's parser.
pub fn read_document(
    source: &str,
    text: &str,
    format: Option<Format>,
    half: Option<Half>,
) -> Result<Document, Error> {
    if format == Some(Format::Describe) && text.trim().is_empty() {
        return Ok(Document::empty_listing());
    }
    let text = &*as_printed(checked_text(source, text, MAX_TEXT_BYTES)?);
    if format.is_none_or(|format| format == Format::Brokers)
        && let Some(read) = server_properties(source, text)?
    {
        return Ok(Document::of_properties(read));
    }
    if format.is_none() {
        if let Some(supplement) = Supplement::take(source, text)? {
            return with_supplement(source, supplement, half);
        }
        let outputs = outputs(text);
        if !outputs.is_empty() {
            let mut notes = Vec::new();
            let read = read_several(source, text, &outputs, &mut notes, |text, notes| {
                let mut read = read_document(source, text, None, None)?;
                notes.append(&mut read.notes);
                Ok(read.content)
            })?;
            return Ok(Document { format: Format::Snapshot, content: Content::Snapshot(read.into()), notes });
        }
    }
    let Some(format) = format.or_else(|| Format::of(text)) else {
        return Err(unrecognized(source, text));
    };
    let mut notes = Vec::new();
    let text = &*json_alone(source, text, Some(format), &mut notes)?;
    let content = match format {
        Format::Snapshot => {
            let facts = read_snapshot(source, text)?;
            notes.extend(facts.notes.collect(&Part::ALL));
            let Snapshot { brokers, settings, .. } = &facts.snapshot;
            let brokers = brokers.as_deref().unwrap_or_default();
            notes.extend(settings.published.as_ref().and_then(|it| it.note(brokers, &settings.rules)));
            Content::Snapshot(facts.into_snapshot().into())
        }
        Format::LogDirs => match log_dirs::parse_sizes(source, text, &mut notes)? {
            (sizes, disks) if disks.is_empty() => Content::LogDirs(sizes.to_log_dirs()),
            // Only a snapshot can hold the capacities too.
            (sizes, disks) => Content::Snapshot(
                Snapshot { log_dirs: Some(sizes.to_log_dirs()), disks, ..Snapshot::default() }.into(),
            ),
        },
        Format::Brokers | Format::ListEndpoints | Format::ApiVersions | Format::RpkClusterInfo => {
            let mut read = parse_brokers(source, text)?;
            notes.append(&mut read.notes);
            Content::Brokers(read.brokers)
        }
        Format::Kcat => cluster(parse_kcat_text(source, text, &mut notes)?),
        Format::KcatJson => cluster(parse_kcat_json(source, text, &mut notes)?),
        Format::ZooKeeper => match parse_zookeeper(source, text, &mut notes)? {
            (brokers, state) if state.topics.is_empty() => Content::Brokers(brokers),
            (brokers, state) if brokers.is_empty() => Content::State(state),
            both => cluster(both),
        },
        Format::Describe | Format::InFlight => {
            let parse = if format == Format::Describe { parse_describe } else { parse_in_flight };
            Content::State(parse(source, text, &mut notes)?)
        }
        Format::State => {
            let value = Value::from_json(source, text)?;
            let top = Top::of_text(source, &value);
            let state = state_from(&top.field(), &mut notes)?;
            match brokers_beside_topics(&top.field())? {
                Some(brokers) if !brokers.is_empty() => cluster((brokers, state)),
                _ => Content::State(state),
            }
        }
        Format::Generate | Format::Execute if half.is_none() => {
            Content::Plans(parse_generate(source, text, &mut notes)?)
        }
        Format::Reassignment | Format::Generate | Format::Execute => {
            Content::Plan(parse_reassignment(source, text, half, &mut notes)?)
        }
        Format::BrokerList => Content::BrokerList(parse_broker_list(source, text)?),
        Format::ReplicaAssignment => Content::Replicas(parse_replica_assignment(source, text)?),
        Format::TopicsToMove
        | Format::BrokerSets
        | Format::Proposals
        | Format::CruiseControlState
        | Format::TopicctlPartitions
        | Format::Topicctl => json_content(source, text, format, &mut notes)?,
        Format::Verify | Format::PlacementConstraints | Format::Kcl | Format::Rpk | Format::Kafkactl => {
            return Err(refused(
                source,
                ErrorCode::UnexpectedFormat,
                format_args!("this is {}; it cannot be read", format.what()),
                &format.name(),
            ));
        }
    };
    Ok(Document { format, content, notes })
}

/// Reads the rest of a text that shows the quorum or configs, and joins both in a snapshot.
fn with_supplement(source: &str, mut supplement: Supplement, half: Option<Half>) -> Result<Document, Error> {
    let rest = supplement.rest.take().map(|rest| read_document(source, &rest, None, half)).transpose()?;
    let (mut snapshot, mut notes) = (Snapshot::default(), Vec::new());
    if let Some(mut rest) = rest {
        match rest.content {
            Content::Snapshot(whole) => snapshot = *whole,
            Content::Brokers(brokers) => snapshot.brokers = Some(brokers),
            Content::State(state) => snapshot.topics = Some(state),
            Content::Cluster(brokers, state) => {
                (snapshot.brokers, snapshot.topics) = (Some(brokers), Some(state));
            }
            Content::LogDirs(log_dirs) => snapshot.log_dirs = Some(log_dirs),
            _ => {
                rest.notes
                    .push(Note::new(NoteCode::LinesSkipped, format_args!("skipped {}", Supplement::WHAT)));
                return Ok(rest);
            }
        }
        notes = rest.notes;
    }
    supplement.add_to(&mut snapshot, &mut notes);
    Ok(Document { format: Format::Snapshot, content: Content::Snapshot(snapshot.into()), notes })
}

/// Returns the error for a text of no known format.
fn unrecognized(source: &str, text: &str) -> Error {
    // A syntax error says more than that the format is unknown.
    if (text.trim_start().starts_with('{') || text.trim_start().starts_with("[{"))
        && let Err(error) = Value::from_json(source, text)
    {
        return error;
    }
    let known: Vec<&str> = Format::readable().map(|(name, _)| name).collect();
    let known = Joined(&known, ", ");
    let first = text.trim().lines().next().unwrap_or_default();
    refused(
        source,
        ErrorCode::UnexpectedFormat,
        format_args!("this is {}; expected one of {known}", kind_of_text(text)),
        &quoted(first),
    )
}

/// Reads a file of JSON.
fn json_content(source: &str, text: &str, format: Format, notes: &mut Vec<Note>) -> Result<Content, Error> {
    type Read = fn(&Field<'_>, &mut Vec<Note>) -> Result<Content, Error>;
    let (wanted, read): (&Wanted<'_>, Read) = match format {
        Format::TopicsToMove => (&topics_to_move::WANTED, |field, notes| {
            topics_to_move::topics_to_move_from(field, notes).map(Content::Topics)
        }),
        Format::BrokerSets => {
            (&broker_sets::WANTED, |field, _| broker_sets::broker_sets_from(field).map(Content::BrokerSets))
        }
        Format::Proposals => (&proposals::WANTED, |field, notes| {
            proposals::proposals_from(field, notes).map(Content::Proposals)
        }),
        Format::CruiseControlState => (&cruise_control::state::WANTED, |field, notes| {
            cruise_control::state::state_from(field, notes).map(Content::State)
        }),
        Format::TopicctlPartitions => (&topicctl::PARTITIONS, |field, notes| {
            topicctl::partitions_from(field, notes).map(Content::State)
        }),
        _ => (&topicctl::CONFIG, |field, notes| topicctl::topic_from(field, notes).map(Content::Plan)),
    };
    read_as(source, text, wanted, notes, read)
}

fn cluster((brokers, state): (Vec<Broker>, ClusterState)) -> Content {
    Content::Cluster(brokers, state)
}
