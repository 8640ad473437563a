//! Reads brokers, topics and plans, as text in any format or as plain data.
//!
//! An input that holds something else is rejected with an error that says what it holds.

use alloc::{string::String, vec::Vec};
use core::num::NonZeroU64;

use crate::{
    analysis::{Group, KafkaVersion},
    cluster::{Broker, BrokerId},
    error::{Error, ErrorCode},
    formats::{
        Content, Document, Format, Half, Note, NoteCode, brokers_from, groups_from, is_snapshot,
        missing_part, parse_broker_list, parse_brokers, parse_topics_to_move, plan_from, read_document,
        read_snapshot, refused, state_from, topic_name, topics_to_move_from,
    },
    limits::{MAX_BROKERS, MAX_NAME_BYTES, MAX_TEXT_BYTES, MAX_TOPICS},
    state::{ClusterState, Part, Plan, Row, Snapshot},
    value::{Field, Object, Value},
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

/// Reads `half`, which selects a plan in the output of `--generate`.
pub(crate) fn half_from(object: &Object<'_>) -> Result<Option<Half>, Error> {
    object.optional_choice("half", &[("current", Half::Current), ("proposed", Half::Proposed)])
}

/// The fields that identify a result of another call when it is given as an input.
const ANSWERS: [[&str; 2]; 4] =
    [["format", "what"], ["current", "proposed"], ["plan", "rollback"], ["plan", "notes"]];

/// Returns the first of these fields of a result of `parse`, `generate` or a planner, or `None` for any other value.
pub(super) fn part_of_answer<'f>(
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

/// Rejects a planner's result that has no plan because its goal is unreachable. It must not pass for "nothing to do".
pub(crate) fn check_not_withheld(result: &Field<'_>) -> Result<(), Error> {
    let has_items = |list: Option<&Value>| matches!(list, Some(Value::List(items)) if !items.is_empty());
    let value = result.value();
    if has_items(value.at("unreachable"))
        && !has_items(value.at("plan").and_then(|plan| plan.at("partitions")))
    {
        let what =
            format_args!("this result has no plan, because its goal cannot be reached; see its findings");
        return Err(result.error(ErrorCode::InvalidRequest, what));
    }
    Ok(())
}

/// Returns a note from a result of `parse` that is used as an input.
pub(crate) fn parsed_note(parsed: &Value, code: NoteCode) -> Option<Note> {
    let Value::List(notes) = parsed.at("notes")? else { return None };
    let note = notes.iter().find(|note| note.text_at("code") == Some(code.name()))?;
    Some(Note::new(code, note.text_at("message")?))
}

/// Rejects `{}`, which is what remains of many objects after they are copied or sent.
fn reject_empty(field: &Field<'_>, what: &str) -> Result<(), Error> {
    if !matches!(field.value(), Value::Map(entries) if entries.is_empty()) {
        return Ok(());
    }
    let what = format_args!("expected {what}, got an object without fields; for none, pass an empty list");
    Err(field.error(ErrorCode::InvalidRequest, what))
}

/// Reads brokers.
pub(crate) fn brokers_from_input(field: &Field<'_>, notes: &mut Vec<Note>) -> Result<Vec<Broker>, Error> {
    let Value::Text(_) = field.value() else { return brokers_from_objects(field) };
    let mut read = parse_brokers(&field.path(), field.text("the text", MAX_TEXT_BYTES)?)?;
    notes.append(&mut read.notes);
    Ok(read.brokers)
}

/// Like [`brokers_from_input`], but does not accept text.
pub(crate) fn brokers_from_objects(field: &Field<'_>) -> Result<Vec<Broker>, Error> {
    reject_empty(field, "brokers")?;
    brokers_from(&part_of_answer(field, "brokers", &["brokers"])?.unwrap_or(*field))
}

/// Reads the current topics, or a plan that stands for them.
pub(crate) fn state_from_input(field: &Field<'_>, notes: &mut Vec<Note>) -> Result<ClusterState, Error> {
    let (mut state, _) = cluster_from_input(field, notes)?;
    state.remove_probe_topic();
    Ok(state)
}

/// Like [`state_from_input`], but does not accept text.
pub(crate) fn state_from_objects(field: &Field<'_>, notes: &mut Vec<Note>) -> Result<ClusterState, Error> {
    into_state(field, without_probe(state_or_plan_from_objects(field, Some(Half::Current), notes)?))
}

/// Reads a plan, or topics that stand for one.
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

/// Reads topics or a plan, without the topic of a running probe.
pub(crate) fn state_or_plan_from(
    field: &Field<'_>,
    half: Option<Half>,
    notes: &mut Vec<Note>,
) -> Result<StateOrPlan, Error> {
    assignment_from(field, half, notes).map(|(read, _)| without_probe(read))
}

/// Reads topics, and the other parts of an input that describes a whole cluster. Keeps the topic of a running probe.
pub(crate) fn cluster_from_input(
    field: &Field<'_>,
    notes: &mut Vec<Note>,
) -> Result<(ClusterState, Option<Snapshot>), Error> {
    let (read, rest) = assignment_from(field, Some(Half::Current), notes)?;
    Ok((into_state(field, read)?, rest))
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

fn assignment_from(
    field: &Field<'_>,
    half: Option<Half>,
    notes: &mut Vec<Note>,
) -> Result<(StateOrPlan, Option<Snapshot>), Error> {
    let Value::Text(_) = field.value() else {
        return Ok((state_or_plan_from_objects(field, half, notes)?, None));
    };
    let (path, text) = (field.path(), field.text("the text", MAX_TEXT_BYTES)?);
    if is_snapshot(text) {
        let mut facts = read_snapshot(&path, text)?;
        notes.append(facts.notes.of(Part::Topics));
        let state = facts.snapshot.topics.take();
        return Ok((
            StateOrPlan::State(state.ok_or_else(|| missing_part(&path, &facts.snapshot, Part::Topics))?),
            None,
        ));
    }
    let document = read_document(&path, text, None, half)?;
    if document.format == Format::Brokers && matches!(document.content, Content::Snapshot(_)) {
        let what = format_args!("this is {}; expected topics or a plan", document.what());
        return Err(refused(&path, ErrorCode::UnexpectedFormat, what, &document.what()));
    }
    let Document { mut content, notes: mut found, .. } = document;
    notes.append(&mut found);
    Ok(match (content.take_topics(), content) {
        (Some(state), Content::Snapshot(rest)) => (StateOrPlan::State(state), Some(*rest)),
        (Some(state), _) => (StateOrPlan::State(state), None),
        (None, content) => (StateOrPlan::Plan(content.plan(&path, None)?.into_owned()), None),
    })
}

/// Reads a plan. Unlike [`plan_from_input`], this accepts the empty plan of a planner that has nothing to do.
pub(crate) fn plan_or_nothing(
    field: &Field<'_>,
    half: Option<Half>,
    notes: &mut Vec<Note>,
) -> Result<Plan, Error> {
    let plan = field.value().at("plan").unwrap_or(field.value());
    if half.is_none() && matches!(plan.at("partitions"), Some(Value::List(rows)) if rows.is_empty()) {
        return Ok(Plan::default());
    }
    plan_from_input(field, half, notes)
}

fn without_probe(mut read: StateOrPlan) -> StateOrPlan {
    if let StateOrPlan::State(state) = &mut read {
        state.remove_probe_topic();
    }
    read
}

fn state_or_plan_from_objects(
    field: &Field<'_>,
    half: Option<Half>,
    notes: &mut Vec<Note>,
) -> Result<StateOrPlan, Error> {
    reject_empty(field, "topics or a plan")?;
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

/// Reads topic names: a list, or a topics-to-move file.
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

/// Reads broker ids whose order does not matter: a list, a set, or text as `--broker-list` takes it.
pub(crate) fn ids_from_input(field: &Field<'_>) -> Result<Vec<BrokerId>, Error> {
    if let Value::Text(text) = field.value() {
        return parse_broker_list(&field.path(), text);
    }
    field.ids_in_any_order("broker ids", MAX_BROKERS)
}

/// Reads groups: `[{id, topics, type, clientRack}]`.
pub(crate) fn groups_from_input(field: &Field<'_>) -> Result<Vec<Group>, Error> {
    groups_from(&part_of_answer(field, "groups", &["groups"])?.unwrap_or(*field))
}

/// Reads a Kafka release, such as `"4.2"`.
pub(crate) fn version_from_text(field: &Field<'_>) -> Result<KafkaVersion, Error> {
    let version = KafkaVersion::parse(field.text("a Kafka release", MAX_NAME_BYTES)?);
    version.ok_or_else(|| field.expected(format_args!("a Kafka release, such as 4.2 or 4.3.1")))
}

/// `what` it is, at least 1.
pub(crate) fn positive(field: &Field<'_>, what: &str) -> Result<NonZeroU64, Error> {
    let number = u64::try_from(field.wide_integer()?).ok().and_then(NonZeroU64::new);
    number.ok_or_else(|| field.expected(format_args!("{what}, at least 1")))
}
