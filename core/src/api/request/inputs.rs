//! What a request may hold as text or as plain data: brokers, topics as they stand, plans.
//!
//! A person has a paste, a program has objects. Every call but `place` takes either, in any format that holds what is
//! needed; what does not is named for what it is.

use alloc::{string::String, vec::Vec};

use crate::{
    analysis::{DiskLimits, Group, KafkaVersion},
    cluster::{Broker, BrokerId},
    error::{Error, ErrorCode},
    formats::{
        Content, DiskReader, Format, Half, Note, NoteCode, SnapshotText, brokers_from, capacities_from,
        groups_from, parse_broker_list, parse_topics_to_move, parse_with_capacities, plan_from,
        read_document, refused, state_from, topic_name, topics_to_move_from,
    },
    limits::{MAX_BROKERS, MAX_NAME_BYTES, MAX_REPLICAS, MAX_TEXT_BYTES, MAX_TOPICS},
    state::{ClusterState, DiskCapacity, FailedLogDir, LogDir, LogDirs, Plan, Quorum, ReplicaSize, Row},
    value::{Field, Object, Top, Value, opens_json},
};

/// A current or planned assignment.
#[derive(Clone, Debug)]
pub enum StateOrPlan {
    /// The current topics.
    State(ClusterState),
    /// A plan, which may cover only some partitions.
    Plan(Plan),
}

impl StateOrPlan {
    pub(crate) fn rows(&self) -> Vec<Row<'_>> {
        match self {
            Self::State(state) => state.rows(),
            Self::Plan(plan) => plan.rows(),
        }
    }
}

/// Which half of an output of `--generate` is meant: the field `half`.
pub(crate) fn half_from(object: &Object<'_>) -> Result<Option<Half>, Error> {
    object.optional_choice("half", &[("current", Half::Current), ("proposed", Half::Proposed)])
}

fn content_of(field: &Field<'_>, half: Option<Half>, notes: &mut Vec<Note>) -> Result<Content, Error> {
    let text = field.text("the text", MAX_TEXT_BYTES)?;
    let mut read = read_document(&field.path(), text, None, half)?;
    notes.append(&mut read.notes);
    Ok(read.content)
}

/// Reads a part of the snapshot that a field may hold as text. `None` for everything else.
fn of_snapshot<T>(
    field: &Field<'_>,
    read: impl FnOnce(&SnapshotText<'_>) -> Result<T, Error>,
) -> Result<Option<T>, Error> {
    let Value::Text(text) = field.value() else { return Ok(None) };
    if !opens_json(text) || Format::of(text) != Some(Format::Snapshot) {
        return Ok(None);
    }
    read(&SnapshotText::open(&field.path(), text)?).map(Some)
}

/// Whether a field's topics are all that the cluster has, if it is a snapshot.
pub(crate) fn has_all_topics(field: &Field<'_>) -> Result<Option<bool>, Error> {
    of_snapshot(field, |snapshot| Ok(snapshot.has_all_topics()))
}

/// Returns the cluster's id if the field is a snapshot that has one.
pub(crate) fn cluster_id_from(field: &Field<'_>) -> Result<Option<String>, Error> {
    #[expect(
        clippy::redundant_closure_for_method_calls,
        reason = "the method is not generic over the lifetime"
    )]
    Ok(of_snapshot(field, |snapshot| snapshot.cluster_id())?.flatten())
}

/// The fields that an answer of a call has, by which it is known where it is given as an input.
const ANSWERS: [[&str; 2]; 4] =
    [["format", "what"], ["current", "proposed"], ["plan", "rollback"], ["plan", "notes"]];

/// The first of these parts of an answer of `parse`, of `generate` or of a call that plans. `None` for everything else.
fn part_of_answer<'f>(
    field: &Field<'f>,
    what: &str,
    parts: &[&'static str],
) -> Result<Option<Field<'f>>, Error> {
    let Value::Map(_) = field.value() else { return Ok(None) };
    let object = field.open_object(what)?;
    let is_answer = |marks: &[&str]| marks.iter().all(|mark| object.keys().any(|key| key == *mark));
    if !ANSWERS.iter().any(|marks| is_answer(marks)) {
        return Ok(None);
    }
    for part in parts {
        if let Some(part) = object.get(part)? {
            return Ok(Some(part));
        }
    }
    let has = object.get("what")?.and_then(|what| what.text("text", MAX_NAME_BYTES).ok()).unwrap_or("a plan");
    Err(field.error(ErrorCode::UnexpectedFormat, format_args!("the input contains {has}; expected {what}")))
}

/// Returns a note from a result of `parse` that is used as an input.
pub(crate) fn parsed_note(parsed: &Value, code: NoteCode) -> Option<Note> {
    let Value::List(notes) = parsed.at("notes")? else { return None };
    let note = notes.iter().find(|note| note.text_at("code") == Some(code.name()))?;
    Some(Note::new(code, note.text_at("message")?))
}

/// Reads the controller quorum from `voters` (ids or a snapshot), or else from a snapshot among the other inputs.
pub(crate) fn quorum_from_input(object: &Object<'_>) -> Result<Option<Quorum>, Error> {
    for name in ["voters", "brokers", "current"] {
        let Some(field) = object.get(name)? else { continue };
        #[expect(
            clippy::redundant_closure_for_method_calls,
            reason = "the method is not generic over the lifetime"
        )]
        match of_snapshot(&field, |snapshot| snapshot.quorum())? {
            Some(Some(quorum)) => return Ok(Some(quorum)),
            None if name == "voters" => return Ok(Some(Quorum::new(ids_from_input(&field)?))),
            _ => {}
        }
    }
    Ok(None)
}

/// Brokers.
pub(crate) fn brokers_from_input(field: &Field<'_>, notes: &mut Vec<Note>) -> Result<Vec<Broker>, Error> {
    if !matches!(field.value(), Value::Text(_)) {
        return brokers_from_objects(field);
    }
    if let Some(brokers) = of_snapshot(field, |snapshot| snapshot.brokers(notes))? {
        return Ok(brokers);
    }
    let mut content = content_of(field, None, notes)?;
    content.take_brokers().ok_or_else(|| {
        field.error(
            ErrorCode::UnexpectedFormat,
            format_args!("the input contains {}; expected brokers", content.what()),
        )
    })
}

/// Like [`brokers_from_input`], but does not accept text.
pub(crate) fn brokers_from_objects(field: &Field<'_>) -> Result<Vec<Broker>, Error> {
    brokers_from(&part_of_answer(field, "brokers", &["brokers"])?.unwrap_or(*field))
}

/// Topics as they stand. A plan says what they are to be, and can stand for it.
pub(crate) fn state_from_input(field: &Field<'_>, notes: &mut Vec<Note>) -> Result<ClusterState, Error> {
    into_state(field, state_or_plan_from(field, Some(Half::Current), notes)?)
}

/// Like [`state_from_input`], but keeps the topic of a running probe.
pub(crate) fn whole_state_from_input(
    field: &Field<'_>,
    notes: &mut Vec<Note>,
) -> Result<ClusterState, Error> {
    into_state(field, whole_state_or_plan_from(field, Some(Half::Current), notes)?)
}

/// Like [`state_from_input`], but does not accept text.
pub(crate) fn state_from_objects(field: &Field<'_>, notes: &mut Vec<Note>) -> Result<ClusterState, Error> {
    into_state(field, without_probe(state_or_plan_from_objects(field, Some(Half::Current), notes)?))
}

fn into_state(field: &Field<'_>, read: StateOrPlan) -> Result<ClusterState, Error> {
    let state = match read {
        StateOrPlan::State(state) => state,
        StateOrPlan::Plan(plan) => ClusterState::from_plan(&plan),
    };
    // Formats that list partitions, such as plans, do not count topics while they are read.
    field.check_count(state.topics.len(), "topics", MAX_TOPICS)?;
    Ok(state)
}

/// A plan.
pub(crate) fn plan_from_input(
    field: &Field<'_>,
    half: Option<Half>,
    notes: &mut Vec<Note>,
) -> Result<Plan, Error> {
    Ok(match state_or_plan_from(field, half, notes)? {
        StateOrPlan::Plan(plan) => plan,
        StateOrPlan::State(state) => state.to_plan(),
    })
}

/// Either, without the topic of a running probe.
pub(crate) fn state_or_plan_from(
    field: &Field<'_>,
    half: Option<Half>,
    notes: &mut Vec<Note>,
) -> Result<StateOrPlan, Error> {
    whole_state_or_plan_from(field, half, notes).map(without_probe)
}

fn without_probe(mut read: StateOrPlan) -> StateOrPlan {
    if let StateOrPlan::State(state) = &mut read {
        state.remove_probe_topic();
    }
    read
}

fn whole_state_or_plan_from(
    field: &Field<'_>,
    half: Option<Half>,
    notes: &mut Vec<Note>,
) -> Result<StateOrPlan, Error> {
    if !matches!(field.value(), Value::Text(_)) {
        return state_or_plan_from_objects(field, half, notes);
    }
    if let Some(state) = of_snapshot(field, |snapshot| snapshot.topics(notes))? {
        if state.topics.is_empty() && has_all_topics(field)? == Some(false) {
            let what = "not authorized to describe any topic; grant the Describe permission on all topics";
            return Err(refused(&field.path(), ErrorCode::InvalidRequest, what, &"0 topics"));
        }
        return Ok(StateOrPlan::State(state));
    }
    let mut content = content_of(field, half, notes)?;
    match content.take_topics() {
        Some(state) => Ok(StateOrPlan::State(state)),
        None => content.plan(&field.path(), None).map(|plan| StateOrPlan::Plan(plan.into_owned())),
    }
}

fn state_or_plan_from_objects(
    field: &Field<'_>,
    half: Option<Half>,
    notes: &mut Vec<Note>,
) -> Result<StateOrPlan, Error> {
    notes.extend(parsed_note(field.value(), NoteCode::PartialView));
    let parts: &[&str] = match half {
        Some(Half::Current) => &["topics", "current", "plan"],
        _ => &["proposed", "plan", "topics"],
    };
    let field = part_of_answer(field, "an assignment", parts)?.unwrap_or(*field);
    let is_plan = match field.value() {
        Value::Map(_) => field.open_object("an assignment")?.get("partitions")?.is_some(),
        _ => false,
    };
    if is_plan {
        plan_from(&field, notes).map(StateOrPlan::Plan)
    } else {
        state_from(&field, notes).map(StateOrPlan::State)
    }
}

/// Names of topics: a list, or the text of a topics-to-move file.
pub(crate) fn topics_from_input(field: &Field<'_>, notes: &mut Vec<Note>) -> Result<Vec<String>, Error> {
    if let Value::Text(text) = field.value() {
        return parse_topics_to_move(&field.path(), text, notes);
    }
    if let Value::Map(_) = field.value() {
        return topics_to_move_from(field, notes);
    }
    let mut names = Vec::new();
    for topic in field.list("topics", MAX_TOPICS)? {
        names.push(topic_name(&topic)?.into());
    }
    Ok(names)
}

/// Sizes of replicas and where they lie: text, what a client gives, or a listing of directories; none if a snapshot has
/// none.
pub(crate) fn log_dirs_from_input(field: &Field<'_>, notes: &mut Vec<Note>) -> Result<LogDirs, Error> {
    Ok(with_capacities(field, notes)?.0)
}

/// Reads the optional fields `logDirs` and `maxDiskPercent`.
pub(crate) fn storage_from(
    object: &Object<'_>,
    notes: &mut Vec<Note>,
) -> Result<(Option<LogDirs>, DiskLimits), Error> {
    let (dirs, capacities) =
        object.get("logDirs")?.map(|field| with_capacities(&field, notes)).transpose()?.unzip();
    let capacities = capacities.unwrap_or_default();
    let max_percent = object.optional_number("maxDiskPercent", 100, ErrorCode::InvalidRequest)?;
    if let Some(limit) = object.get("maxDiskPercent")?.filter(|_| capacities.is_empty()) {
        let what = format_args!(
            "no disk capacity is known, so the limit cannot be checked; use a snapshot or live cluster of Kafka 3.3 or later"
        );
        return Err(limit.error(ErrorCode::InvalidRequest, what));
    }
    Ok((dirs, DiskLimits { capacities, max_percent }))
}

fn with_capacities(field: &Field<'_>, notes: &mut Vec<Note>) -> Result<(LogDirs, Vec<DiskCapacity>), Error> {
    let stored = |snapshot: &SnapshotText<'_>| {
        Ok((snapshot.log_dirs_if_read(notes)?.unwrap_or_default(), snapshot.disks()?))
    };
    if let Some(found) = of_snapshot(field, stored)? {
        return Ok(found);
    }
    let mut listed =
        |field: &Field<'_>| Ok((DiskReader::read_log_dirs(field, notes)?.0, capacities_from(field)?));
    let Value::Text(text) = field.value() else {
        return log_dirs_of_answer(field)?.map_or_else(|| listed(field), |dirs| Ok((dirs, Vec::new())));
    };
    let path = field.path();
    if is_json_list(text) {
        return listed(&Top::of_text(&path, &Value::from_json(&path, text)?).field());
    }
    parse_with_capacities(&path, field.text("the output of kafka-log-dirs", MAX_TEXT_BYTES)?, notes)
}

/// Log directories that `parse` answered: the answer, or its part. `None` for everything else.
pub(crate) fn log_dirs_of_answer(field: &Field<'_>) -> Result<Option<LogDirs>, Error> {
    let field = part_of_answer(field, "log directories", &["logDirs"])?.unwrap_or(*field);
    if !matches!(field.value(), Value::Map(_)) || !field.open_object("log directories")?.has("sizes")? {
        return Ok(None);
    }
    let object = field.object("log directories", &["brokers", "dirs", "failed", "sizes"])?;
    let most = usize::try_from(MAX_REPLICAS).unwrap_or(usize::MAX);
    let mut found = LogDirs {
        brokers: object.required("brokers", "broker ids")?.ids("broker ids", MAX_BROKERS)?,
        ..LogDirs::default()
    };
    let broker_of = |row: &Object<'_>| row.id("broker", "the broker's id");
    let dir_of =
        |row: &Object<'_>| row.text("logDir", "the directory's path", MAX_NAME_BYTES).map(Into::into);
    for row in object.required("dirs", "a list of directories")?.list("directories", most)? {
        let row = row.object("a log directory", &["broker", "logDir"])?;
        found.dirs.push(LogDir { broker: broker_of(&row)?, log_dir: dir_of(&row)? });
    }
    for row in object.required("failed", "a list of directories")?.list("directories", most)? {
        let row = row.object("a log directory that failed", &["broker", "logDir", "error"])?;
        let error = row.text("error", "the error", MAX_NAME_BYTES)?.into();
        found.failed.push(FailedLogDir { broker: broker_of(&row)?, log_dir: dir_of(&row)?, error });
    }
    for row in object.required("sizes", "a list of replicas")?.list("replicas", most)? {
        let known = ["topic", "partition", "broker", "logDir", "size", "offsetLag", "isFuture"];
        let row = row.object("a replica", &known)?;
        let size = row.required("size", "bytes")?;
        let bytes = size.wide_integer()?;
        if bytes < 0 {
            let what = format_args!("expected bytes, at least 0, got {bytes}");
            return Err(size.error(ErrorCode::NegativeSize, what));
        }
        found.sizes.push(ReplicaSize {
            topic: topic_name(&row.required("topic", "the topic's name")?)?.into(),
            partition: row.id("partition", "the partition's id")?,
            broker: broker_of(&row)?,
            log_dir: dir_of(&row)?,
            size: bytes,
            offset_lag: row.optional_wide("offsetLag")?.unwrap_or(-1),
            is_future: row.flag_or("isFuture", false)?,
        });
    }
    Ok(Some(found))
}

/// The same for a report that is about them: a snapshot without any is refused.
pub(crate) fn needed_log_dirs_from_input(field: &Field<'_>, notes: &mut Vec<Note>) -> Result<LogDirs, Error> {
    match of_snapshot(field, |snapshot| snapshot.log_dirs(notes))? {
        Some(log_dirs) => Ok(log_dirs),
        None => log_dirs_from_input(field, notes),
    }
}

/// Whether a text with log directories is what a client gave, or a listing, saved as JSON: the tool prints an object.
pub(crate) fn is_json_list(text: &str) -> bool {
    text.trim_start().strip_prefix('[').is_some_and(|rest| rest.trim_start().starts_with('{'))
}

/// The field `groups`, if it is there: `[{id, topics, type, clientRack}]`, or a snapshot.
pub(crate) fn groups_from_input(object: &Object<'_>, notes: &mut Vec<Note>) -> Result<Vec<Group>, Error> {
    let Some(field) = object.get("groups")? else { return Ok(Vec::new()) };
    match of_snapshot(&field, |snapshot| snapshot.groups_if_read(notes))? {
        Some(groups) => Ok(groups.unwrap_or_default()),
        None => groups_from(&part_of_answer(&field, "groups", &["groups"])?.unwrap_or(field)),
    }
}

/// The field `kafkaVersion`: the release whose controller runs a plan, or a snapshot, which may know it.
pub(crate) fn version_from(object: &Object<'_>) -> Result<KafkaVersion, Error> {
    let Some(field) = object.get("kafkaVersion")? else { return Ok(KafkaVersion::NEWEST) };
    let known = |text: Option<String>| text.and_then(|text| KafkaVersion::parse(&text));
    if let Some(version) = of_snapshot(&field, |snapshot| snapshot.kafka_version().map(known))? {
        return Ok(version.unwrap_or(KafkaVersion::NEWEST));
    }
    let version = KafkaVersion::parse(field.text("a Kafka release", MAX_NAME_BYTES)?);
    version.ok_or_else(|| field.expected(format_args!("a Kafka release, such as 4.2 or 4.3.1")))
}

/// Ids of brokers whose order does not matter: a list, a set, or text as `--broker-list` takes it.
pub(crate) fn ids_from_input(field: &Field<'_>) -> Result<Vec<BrokerId>, Error> {
    if let Value::Text(text) = field.value() {
        return parse_broker_list(&field.path(), text);
    }
    field.ids_in_any_order("broker ids", MAX_BROKERS)
}
