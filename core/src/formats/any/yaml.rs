//! Reads the JSON formats when they are written as YAML.

use alloc::{borrow::Cow, string::String, vec::Vec};

use crate::{
    error::{Error, ErrorCode},
    formats::{
        text::{Format, as_printed, kind_of_text, refused},
        topic_files::{unquoted, unresolved_documents},
    },
    limits::MAX_TEXT_BYTES,
    value::{ToJson as _, Value, opens_json},
};

const MAX_CHARACTERS: usize = 1 << 20;

/// Converts YAML other than a topics file to JSON. `source` names it in errors.
///
/// Names stay as they were typed, such as the racks `no`, `01` and `1.10`. Several documents must be Kubernetes
/// resources, and become a list of them.
///
/// # Errors
/// Returns `PARSE_ERROR` or `LIMIT_EXCEEDED`.
pub fn yaml_as_json(source: &str, text: &str) -> Result<String, Error> {
    if text.chars().count() > MAX_CHARACTERS {
        let what = format_args!("the input is too large, the limit is {MAX_CHARACTERS} characters of YAML");
        return Err(refused(source, ErrorCode::LimitExceeded, what, &text.len()));
    }
    let mut values = Vec::new();
    let text = text.trim_start_matches('\u{feff}');
    let documents = unresolved_documents(source, text).or_else(|error| match as_printed(text) {
        Cow::Owned(printed) => unresolved_documents(source, &printed),
        Cow::Borrowed(_) => Err(error),
    });
    for document in &mut documents? {
        resolve(&mut document.value, "");
        values.push(core::mem::replace(&mut document.value, Value::Null));
    }
    match values.as_slice() {
        [value] => Ok(value.to_json()),
        [_, ..] if values.iter().all(|value| value.at("kind").is_some()) => {
            Ok([r#"{"apiVersion":"v1","kind":"List","items":"#, &Value::List(values).to_json(), "}"].concat())
        }
        _ => {
            let count = values.len();
            let what = format_args!("expected one YAML document, found {count}");
            Err(refused(source, ErrorCode::ParseError, what, &count))
        }
    }
}

/// Gives unquoted scalars their types. `key` is that of the value, or empty.
fn resolve(value: &mut Value, key: &str) {
    match value {
        Value::List(items) => {
            for item in items {
                resolve(item, if key == "topics" { key } else { "" });
            }
        }
        Value::Map(entries) => entries.iter_mut().for_each(|(key, item)| resolve(item, key)),
        Value::Foreign(text) => {
            let is_name = ["rack", "pod", "name", "topic", "topics", "brokerSetId"].contains(&key)
                || !key.is_empty() && key.bytes().all(|byte| byte.is_ascii_digit());
            *value = match unquoted(text) {
                Value::Null => Value::Null,
                _ if is_name => Value::Text(core::mem::take(text)),
                _ if ["yes", "Yes", "YES", "on", "On", "ON"].contains(&text.as_str()) => Value::Bool(true),
                _ if ["no", "No", "NO", "off", "Off", "OFF"].contains(&text.as_str()) => Value::Bool(false),
                Value::Foreign(text) => Value::Text(text),
                typed => typed,
            };
        }
        _ => {}
    }
}

/// Returns the JSON form of a text that no other reader accepts, or `None` if it must not be read as YAML.
///
/// Broken JSON is often valid YAML, and must stay an error. So must a plan in YAML, which Kafka's tool cannot read.
pub(super) fn as_last_resort(source: &str, text: &str) -> Option<Result<String, Error>> {
    // The first reader has rejected such a text for its length, without reading it.
    if text.len() > MAX_TEXT_BYTES {
        return None;
    }
    let text = text.trim_start_matches('\u{feff}');
    let first = text.lines().map(str::trim).find(|line| !line.is_empty() && !line.starts_with('#'))?;
    if opens_json(first) || Format::of(text) == Some(Format::ReplicaAssignment) && !text.contains(": ") {
        return None;
    }
    match yaml_as_json(source, text) {
        Ok(json) if !opens_json(&json) || Format::of(&json) == Some(Format::Reassignment) => None,
        json => Some(json),
    }
}

/// Returns the error that helps more, for a text that was also tried as YAML.
pub(super) fn likelier(text: &str, first: Error, as_yaml: Error) -> Error {
    if kind_of_text(text.trim_start_matches('\u{feff}')) == "YAML" { as_yaml } else { first }
}
