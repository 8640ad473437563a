//! Detects the format of a text, and passes it to the reader of that format.

use alloc::{format, sync::Arc, vec::Vec};

use super::{
    brokers::{read_json_brokers, read_listed},
    content::{Content, sets_of},
    data::{Shape, read_data, read_response},
    input::{Hints, Input},
    name_map::{is_name_map, labels_in},
    several::read_several,
    snapshot::{after_first_key, is_snapshot, opens_snapshot, read_snapshot},
    supplement::Supplement,
    yaml::{as_last_resort, likelier},
};
use crate::{
    cluster::Cluster,
    error::{Error, ErrorCode},
    findings::{Finding, FindingCode},
    formats::{
        SettingsFile,
        consoles::Response,
        cruise_control::{self, broker_sets, proposals},
        log_dirs::parse_sizes,
        parse_broker_list, parse_describe, parse_generate, parse_in_flight, parse_kcat_json, parse_kcat_text,
        parse_reassignment, parse_replica_assignment, parse_zookeeper,
        server_properties::server_properties,
        text::{
            Format, Joined, SERVER_PROPERTIES, Wanted, as_printed, json_alone, kind_of_text,
            needs_full_entry, or_file_name, outputs, read_as, refused, table::Table, unexpected,
        },
        topicctl, topics_to_move,
    },
    limits::{MAX_JSON_BYTES, MAX_TEXT_BYTES},
    state::{ClusterFacts, ClusterState, Part, Rank},
    value::{Field, Top, Value, checked_text, opens_json},
};

/// Reads a text in any format. `source` names it in errors. If the hints name a part, the text must have it.
pub(crate) fn read_text(source: &str, text: &str, hints: Hints) -> Result<Input, Error> {
    let read = |text: &str| detect(source, text, hints)?.with_part(source, hints);
    let input = read(text).or_else(|first| {
        let Some(json) = as_last_resort(source, text) else { return Err(first) };
        json.and_then(|json| read(&json)).map_err(|error| likelier(text, first, error))
    });
    with_valid_brokers(source, input.map_err(|error| or_file_name(source, text, error))?, hints)
}

/// Like [`read_text`], for only a snapshot, a pod map, or JSON that a client has written.
pub(super) fn read_json_text(source: &str, text: &str, hints: Hints) -> Result<Input, Error> {
    let input = if is_snapshot(text) {
        snapshot_input(source, text)?
    } else if let Some(input) = response_in(source, text, hints)? {
        input
    } else {
        let text = checked_text(source, text, MAX_TEXT_BYTES)?;
        let format = Format::of(text);
        let mut input = None;
        if opens_json(text.trim_start()) && matches!(format, None | Some(Format::State | Format::Brokers)) {
            input = read_json(source, text, format, hints)?;
        }
        input.ok_or_else(|| {
            syntax_error(source, text)
                .unwrap_or_else(|| or_file_name(source, text, needs_full_entry(source, kind_of_text(text))))
        })?
    };
    with_valid_brokers(source, input.with_part(source, hints)?, hints)
}

/// Reads a text that is the response of a web console. Returns `None` for any other, and for invalid JSON.
fn response_in(source: &str, text: &str, hints: Hints) -> Result<Option<Input>, Error> {
    let text = text.trim_start_matches('\u{feff}');
    if text.len() > MAX_JSON_BYTES || !opens_json(text.trim_start()) || !Response::may_be_in(text) {
        return Ok(None);
    }
    let Ok(value) = Value::from_json(source, text) else { return Ok(None) };
    let input = read_response(&Top::of_text(source, &value).field(), hints)?;
    Ok(input.filter(|input| hints.format.is_none_or(|format| format == input.format)))
}

fn snapshot_input(source: &str, text: &str) -> Result<Input, Error> {
    Ok(Input::whole(Format::Snapshot, Format::Snapshot.what(), read_snapshot(source, text)?))
}

/// Rejects a listing of brokers that is empty or repeats an id.
fn with_valid_brokers(source: &str, input: Input, hints: Hints) -> Result<Input, Error> {
    let is_listing = hints.part == Some(Part::Brokers) || input.format == Format::Brokers && !input.is_whole;
    if let Some(brokers) = input.facts.snapshot.brokers.as_ref().filter(|_| is_listing) {
        if brokers.is_empty() && input.format != Format::Snapshot {
            let of_properties = "these properties describe no broker; add the files of the brokers";
            let what = if input.is_whole { of_properties } else { "the input has no brokers" };
            return Err(refused(source, ErrorCode::ParseError, what, &"0 brokers"));
        }
        // Duplicate ids are found here, not only when something is placed.
        Cluster::new(brokers.clone())?;
    }
    Ok(input)
}

fn detect(source: &str, text: &str, hints: Hints) -> Result<Input, Error> {
    if hints.format == Some(Format::Describe) && text.trim().is_empty() {
        let note = Finding::note(
            FindingCode::NothingListed,
            "nothing is listed: no partition matches, or the tool has failed",
        );
        let input = Input::of_content(Format::Describe, Content::State(ClusterState::default()));
        return Ok(input.with_notes([note].into(), hints));
    }
    if hints.format.is_none_or(|format| format == Format::Snapshot) && opens_snapshot(text) {
        return snapshot_input(source, text);
    }
    // A list on one line can only be JSON, so its limit is known without the many passes that detect a format.
    let is_list =
        text.starts_with('[') && !text.trim_end().contains('\n') && hints.part != Some(Part::LogDirs);
    let limit = if is_list { MAX_JSON_BYTES } else { MAX_TEXT_BYTES };
    let text = &*as_printed(checked_text(source, text, limit)?);
    if let Some(input) = response_in(source, text, hints)? {
        return Ok(input);
    }
    if hints.format.is_none()
        && let Some(supplement) = Supplement::take(source, text)?
    {
        return with_supplement(source, supplement, hints);
    }
    if hints.format.is_none_or(|format| format == Format::Brokers)
        && let Some(facts) = server_properties(source, text)?
    {
        return Ok(Input::whole(Format::Brokers, SERVER_PROPERTIES, facts));
    }
    if hints.format.is_none()
        && let Some(input) = with_outputs(source, text, hints)?
    {
        return Ok(input);
    }
    if matches!(hints.format, None | Some(Format::BrokerList))
        && hints.part.is_none()
        && let Some(ids) = text.trim().strip_prefix('[').and_then(|rest| rest.strip_suffix(']'))
        && ids.bytes().all(|byte| byte.is_ascii_digit() || b", \r\n\t".contains(&byte))
        && !ids.trim().is_empty()
    {
        // A list of ids in JSON.
        return detect(source, &ids.split_whitespace().collect::<Vec<_>>().join(" "), hints);
    }
    let (format, mut notes) = (hints.format.or_else(|| Format::of(text)), Vec::new());
    let input = read_format(source, text, format, hints, &mut notes)?;
    Ok(input.with_notes(notes, hints))
}

/// Reads the rest of a text that shows the quorum or configs, and merges both.
fn with_supplement(
    source: &str,
    Supplement { facts, rest }: Supplement,
    hints: Hints,
) -> Result<Input, Error> {
    let Some(rest) = rest else { return Ok(Input::whole(Format::Snapshot, Supplement::WHAT, facts)) };
    let mut input = detect(source, &rest, hints)?;
    if input.other.is_some() && hints.part.is_none() {
        let note = Finding::note(FindingCode::LinesSkipped, format_args!("skipped {}", Supplement::WHAT));
        return Ok(input.with_notes([note].into(), hints));
    }
    let mut all = input.take_facts();
    all.merge(facts, Rank::Input { field: source, name: Supplement::WHAT })?;
    Ok(Input { other: input.other, ..Input::whole(Format::Snapshot, Format::Snapshot.what(), all) })
}

/// Reads a text that has the outputs of several tools. Returns `None` for any other.
fn with_outputs(source: &str, text: &str, hints: Hints) -> Result<Option<Input>, Error> {
    let outputs =
        outputs(text, |json| Format::of(json).or_else(|| Response::may_be_in(json).then_some(Format::State)));
    if outputs.is_empty() {
        return Ok(None);
    }
    let all = read_several(source, text, &outputs, hints, |text| detect(source, text, Hints::default()));
    let error = match (&all, hints.part) {
        (Err(error), Some(Part::Brokers)) => error,
        // The parser of log directories skips other lines.
        (Err(_), Some(Part::LogDirs)) => return Ok(None),
        _ => return all.map(Some),
    };
    // The brokers are of use even if the outputs are not one cluster. Of all tools, kcat says least about them.
    let lists_brokers = |format| {
        use Format::{ApiVersions, Brokers, Kcat, KcatJson, ListEndpoints, RpkClusterInfo};
        matches!(format, ListEndpoints | ApiVersions | RpkClusterInfo | Brokers | Kcat | KcatJson)
    };
    let listing =
        outputs.iter().filter(|it| lists_brokers(it.format)).min_by_key(|it| it.format == Format::Kcat);
    let Some(listing) = listing else { return all.map(Some) };
    let note = Finding::note(
        FindingCode::SeveralOutputs,
        format_args!("only the brokers of this input were read: {error}"),
    );
    Ok(Some(detect(source, &listing.text_in(text), hints)?.with_notes([note].into(), hints)))
}

/// Reads the output of one tool.
fn read_format(
    source: &str,
    text: &str,
    format: Option<Format>,
    hints: Hints,
    notes: &mut Vec<Finding>,
) -> Result<Input, Error> {
    let text = &*json_alone(source, text, format, notes)?;
    // The response may have been between other lines.
    if !notes.is_empty()
        && let Some(input) = response_in(source, text, hints)?
    {
        return Ok(input);
    }
    let is_json =
        format == Some(Format::State) || opens_json(text.trim_start()) && Table::find(text).is_none();
    // A result of `parse` has the keys of these formats, but not their form.
    let is_parsed = matches!(format, Some(Format::Generate | Format::BrokerSets))
        && after_first_key(text, "format").is_some();
    if is_json
        && (is_parsed || matches!(format, None | Some(Format::State | Format::Brokers)))
        && let Some(input) = read_json(source, text, format, hints)?
    {
        return Ok(input);
    }
    let format = match (format, hints.part) {
        (Some(Format::Snapshot), _) => {
            return snapshot_input(source, text);
        }
        (Some(Format::LogDirs), None | Some(Part::Topics)) | (_, Some(Part::LogDirs)) => {
            let (sizes, disks) = parse_sizes(source, text, notes)?;
            let mut facts = ClusterFacts { sizes: Some(Arc::new(sizes)), ..ClusterFacts::default() };
            facts.snapshot.disks = disks;
            return Ok(Input::of_facts(Format::LogDirs, facts));
        }
        (Some(format @ (Format::Kcat | Format::KcatJson | Format::ZooKeeper)), _) => format,
        (Some(Format::Brokers | Format::ListEndpoints | Format::ApiVersions | Format::RpkClusterInfo), _)
        | (_, Some(Part::Brokers)) => return read_listed(source, text, format, notes),
        (None, None) if SettingsFile::is_in(text) => {
            let facts = SettingsFile::parse(source, text)?.facts(source)?;
            return Ok(Input::whole(Format::Snapshot, SettingsFile::WHAT, facts));
        }
        (None, _) => return Err(unrecognized(source, text)),
        (Some(format), _) => format,
    };
    let mut input = Input::of_content(format, content_of(source, text, format, hints, notes)?);
    input.facts.scope.lists_all_topics = match format {
        // A paste may end after the brokers. Even a cluster without topics has the line `0 topics:`.
        Format::Kcat => text.contains("Metadata for all topics") && text.contains(" topics:"),
        // No topic can have this name, so it is the query.
        Format::KcatJson => text.contains("\"*\"") && text.contains("\"topics\""),
        _ => false,
    };
    Ok(input)
}

/// Reads JSON that a client or podstripe has written, or a pod map. Returns `None` for any other JSON.
fn read_json(source: &str, text: &str, format: Option<Format>, hints: Hints) -> Result<Option<Input>, Error> {
    if format.is_none() && hints.part.is_none() && is_name_map(text) {
        let (mut facts, pods) = (ClusterFacts::default(), labels_in(source, text)?);
        let sets = Content::BrokerSets(sets_of(pods.names.iter().map(|(id, pod)| (*id, pod))));
        facts.pending.pods.push(pods);
        return Ok(Some(Input { other: Some(sets), ..Input::whole(Format::BrokerSets, "a pod map", facts) }));
    }
    let value = match Value::from_json(source, text) {
        Err(_) if format.is_none() && hints.part != Some(Part::Brokers) => return Ok(None),
        value => value?,
    };
    let (top, shape) = (Top::of_text(source, &value), Shape::of(&value));
    let field = top.field();
    let input = match (hints.part, format, shape) {
        (_, _, Some(Shape::Parsed))
        | (None, _, Some(Shape::Part(Part::LogDirs | Part::Groups) | Shape::Configs | Shape::Quorum))
        | (Some(Part::Groups), ..)
        | (Some(Part::LogDirs), _, Some(Shape::Part(_))) => read_data(&field, shape, hints),
        (Some(Part::LogDirs), ..) | (None | Some(Part::Topics), None, _) => return Ok(None),
        (_, Some(Format::State), Some(Shape::Cluster)) if value.at("brokers").is_some() => {
            read_data(&field, shape, hints)
        }
        (Some(Part::Brokers), ..) | (_, Some(Format::Brokers), _) => read_json_brokers(source, &field),
        _ => read_data(
            &field,
            shape.filter(|it| *it == Shape::Cluster).or(Some(Shape::Part(Part::Topics))),
            Hints::default(),
        ),
    };
    input.map(Some)
}

fn content_of(
    source: &str,
    text: &str,
    format: Format,
    hints: Hints,
    notes: &mut Vec<Finding>,
) -> Result<Content, Error> {
    let cluster = |(brokers, state)| Content::Cluster(brokers, state);
    Ok(match format {
        Format::Kcat => cluster(parse_kcat_text(source, text, notes)?),
        Format::KcatJson => cluster(parse_kcat_json(source, text, notes)?),
        Format::ZooKeeper => match parse_zookeeper(source, text, notes)? {
            (brokers, state) if state.topics.is_empty() => Content::Brokers(brokers),
            (brokers, state) if brokers.is_empty() => Content::State(state),
            both => cluster(both),
        },
        Format::Describe => Content::State(parse_describe(source, text, notes)?),
        Format::InFlight => Content::State(parse_in_flight(source, text, notes)?),
        Format::Generate | Format::Execute if hints.half.is_none() => {
            Content::Plans(parse_generate(source, text, notes)?)
        }
        Format::Reassignment | Format::Generate | Format::Execute => {
            Content::Plan(parse_reassignment(source, text, hints.half, notes)?)
        }
        Format::BrokerList => Content::BrokerList(parse_broker_list(source, text)?),
        Format::ReplicaAssignment => Content::Replicas(parse_replica_assignment(source, text)?),
        Format::TopicsToMove
        | Format::BrokerSets
        | Format::Proposals
        | Format::CruiseControlState
        | Format::TopicctlPartitions
        | Format::Topicctl => json_content(source, text, format, notes)?,
        _ => {
            let kind = format.what();
            let what = format_args!("this is {kind}; it cannot be read");
            return Err(refused(source, ErrorCode::UnexpectedFormat, what, &format.name()));
        }
    })
}

/// Returns the error for a text of no known format.
fn unrecognized(source: &str, text: &str) -> Error {
    // A syntax error says more than that the format is unknown.
    if let Some(error) = syntax_error(source, text) {
        return error;
    }
    let known: Vec<&str> = Format::readable().map(|(name, _)| name).collect();
    let known = Joined(&known, ", ");
    unexpected(source, kind_of_text(text), &format!("one of {known}"))
}

/// Returns the error in a text that starts as JSON does.
fn syntax_error(source: &str, text: &str) -> Option<Error> {
    let start = text.trim_start();
    if start.starts_with('{') || start.starts_with("[{") {
        Value::from_json(source, text).err()
    } else {
        None
    }
}

/// Reads a file of JSON.
fn json_content(
    source: &str,
    text: &str,
    format: Format,
    notes: &mut Vec<Finding>,
) -> Result<Content, Error> {
    type Read = fn(&Field<'_>, &mut Vec<Finding>) -> Result<Content, Error>;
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
