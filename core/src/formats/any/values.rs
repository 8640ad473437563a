//! Passes a field of a request to the reader of texts or to that of plain data.

use alloc::{borrow::Cow, string::ToString as _};

use super::{
    data::{Shape, is_input, read_data, read_response},
    input::{Hints, Input},
    snapshot::{after_first_key, opens_snapshot},
    texts::read_text,
};
use crate::{
    error::Error,
    formats::{
        consoles::Response,
        text::{Format, Joined, is_server_properties, or_file_name},
    },
    limits::{MAX_BROKERS, MAX_TEXT_BYTES},
    state::Part,
    value::{Field, ToJson as _, Value, opens_json},
};

/// Reads a text, which the first argument names in errors.
pub(crate) type TextReader = fn(&str, &str, Hints) -> Result<Input, Error>;

/// Reads a text in any format, or plain data. If the hints name a part, the input must have it.
pub(crate) fn read_input(field: &Field<'_>, hints: Hints) -> Result<Input, Error> {
    read_input_with(field, hints, read_text)
}

/// Like [`read_input`], with this reader for texts and decoded files.
pub(super) fn read_input_with(
    field: &Field<'_>,
    hints: Hints,
    read_text: TextReader,
) -> Result<Input, Error> {
    let (value, source) = (field.value(), field.path());
    if let Some(input) = read_response(field, hints)? {
        return input.with_part(&source, hints);
    }
    let is_data = matches!(value, Value::List(_) | Value::Map(_));
    let text = match value.text_at("snapshot").filter(|_| value.at("inputs").is_some()) {
        Some(merged) => Cow::Borrowed(merged),
        // Groups have no format of their own.
        None if hints.part == Some(Part::Groups)
            && matches!(value, Value::Text(text) if !opens_json(text) && !is_cluster(value)) =>
        {
            let text = field.text("the text", MAX_TEXT_BYTES)?;
            return read_data(field, None, hints).map_err(|error| or_file_name(&source, text, error));
        }
        None if matches!(value, Value::Text(_)) => field.text("the text", MAX_TEXT_BYTES)?.into(),
        None if hints.part.is_none() && is_id_list(value) => {
            Joined(&field.ids_in_any_order("broker ids", MAX_BROKERS)?, ",").to_string().into()
        }
        None if !is_data && hints.part.is_none() => field.text("the input", MAX_TEXT_BYTES)?.into(),
        None => match Shape::of(value) {
            shape if (shape.is_some() || hints.part.is_some()) && !is_file(value, shape, hints) => {
                return read_data(field, shape, hints).and_then(|input| input.with_part(&source, hints));
            }
            _ => value.to_json().into(),
        },
    };
    read_text(&source, &text, hints)
}

fn is_id_list(value: &Value) -> bool {
    matches!(value, Value::List(items) | Value::Set(items) if matches!(items.first(), Some(Value::Int(_))))
}

/// Returns whether data is a decoded file that only the parser of its format reads.
fn is_file(value: &Value, shape: Option<Shape>, hints: Hints) -> bool {
    match Format::of_value(value).filter(|_| shape != Some(Shape::Parsed)) {
        Some(
            Format::Snapshot | Format::KcatJson | Format::CruiseControlState | Format::TopicctlPartitions,
        ) => true,
        Some(Format::LogDirs | Format::TopicsToMove) => hints.part.is_none() && value.at("version").is_some(),
        Some(Format::Brokers | Format::State) | None => false,
        Some(_) => hints.part.is_none(),
    }
}

impl Input {
    /// Returns whether a list holds several inputs, and not the records of one.
    pub(crate) fn is_several(value: &Value) -> bool {
        let Value::List(items) = value else { return false };
        let response = Response::of(value);
        if response.is_some_and(|response| response.has_records(items)) {
            return false;
        }
        let has_records =
            || response.is_some() || Shape::of(value).is_some() || Format::of_value(value).is_some();
        items.iter().any(is_input) || matches!(items.first(), Some(Value::Map(_))) && !has_records()
    }
}

/// Returns whether a value is a whole cluster, or anything else that carries rules. It reads little of the value.
pub(crate) fn is_cluster(value: &Value) -> bool {
    match value {
        Value::Text(text) if opens_snapshot(text) => true,
        Value::Text(text)
            if after_first_key(text, "format").is_some_and(|it| it.starts_with("\"snapshot\"")) =>
        {
            true
        }
        // A snapshot may follow a comment.
        Value::Text(text) if text.contains("Snapshot") => Format::of(text) == Some(Format::Snapshot),
        Value::Text(text) => is_server_properties(text),
        _ => {
            value.at("podstripeSnapshot").is_some()
                || value.text_at("format") == Some(Format::Snapshot.name())
                || value.at("inputs").and(value.at("snapshot")).is_some()
                || value.at("settings").is_some_and(|settings| settings.at("rules").is_some())
        }
    }
}
