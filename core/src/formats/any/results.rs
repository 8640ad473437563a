//! Reads one part of plain data, which may be the result of another call. The small modules link only these readers.

use alloc::vec::Vec;

use crate::{
    cluster::Broker,
    error::{Error, ErrorCode},
    findings::{Finding, FindingCode},
    formats::records::{brokers_from, plan_from, state_from},
    limits::{MAX_NAME_BYTES, MAX_TOPICS},
    state::ClusterState,
    value::{Field, Value},
};

/// The fields that identify a result of another call.
const RESULTS: [[&str; 2]; 4] =
    [["format", "what"], ["current", "proposed"], ["plan", "rollback"], ["plan", "notes"]];

/// Returns the first of these parts of a result of `parse`, `generate` or a planner. Any other value is returned whole.
pub(crate) fn part_of_result<'f>(
    field: &Field<'f>,
    what: &str,
    parts: &[&'static str],
) -> Result<Field<'f>, Error> {
    let Value::Map(_) = field.value() else { return Ok(*field) };
    let object = field.open_object(what)?;
    if !RESULTS.iter().any(|marks| marks.iter().all(|mark| object.keys().any(|key| key == *mark))) {
        return Ok(*field);
    }
    for part in parts {
        if let Some(part) = object.get(part)? {
            return Ok(part);
        }
    }
    let has = object.get("what")?.and_then(|what| what.text("text", MAX_NAME_BYTES).ok()).unwrap_or("a plan");
    Err(field.error(ErrorCode::UnexpectedFormat, format_args!("the input contains {has}; expected {what}")))
}

/// Returns the notes of a result that have one of these codes.
pub(crate) fn notes_of_result(result: &Value, codes: &[FindingCode]) -> Vec<Finding> {
    let Some(Value::List(notes)) = result.at("notes") else { return Vec::new() };
    let read = |note: &Value| {
        let code = codes.iter().find(|code| note.text_at("code") == Some(code.name()))?;
        Some(Finding::note(*code, note.text_at("message")?))
    };
    notes.iter().filter_map(read).collect()
}

/// Rejects `{}`, which is what remains of many objects after they are copied or sent.
pub(crate) fn reject_empty(field: &Field<'_>, what: &str) -> Result<(), Error> {
    if !matches!(field.value(), Value::Map(entries) if entries.is_empty()) {
        return Ok(());
    }
    let what = format_args!("expected {what}, got an object without fields; for none, pass an empty list");
    Err(field.error(ErrorCode::InvalidRequest, what))
}

/// Reads brokers.
pub(crate) fn brokers_from_data(field: &Field<'_>) -> Result<Vec<Broker>, Error> {
    reject_empty(field, "brokers")?;
    brokers_from(&part_of_result(field, "brokers", &["brokers"])?)
}

/// Reads the current topics, or a plan that stands for them.
pub(crate) fn topics_from_data(field: &Field<'_>, notes: &mut Vec<Finding>) -> Result<ClusterState, Error> {
    reject_empty(field, "topics or a plan")?;
    notes.extend(notes_of_result(field.value(), &[FindingCode::PartialView]));
    let part = part_of_result(field, "an assignment", &["topics", "current", "plan"])?;
    let state = match part.value().at("partitions").filter(|rows| !rows.is_null()) {
        Some(_) => ClusterState::from_plan(&plan_from(&part, notes)?),
        None => state_from(&part, notes)?,
    };
    field.check_count(state.topics.len(), "topics", MAX_TOPICS)?;
    Ok(state)
}
