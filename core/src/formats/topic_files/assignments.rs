//! Recognizes a topic's own replica lists among its fields.
//!
//! Unlike other fields, they are known by name and value together, because `assignment` may as well name a team or a topic.

use super::spellings::{AMBIGUOUS_ASSIGNMENT, ASSIGNMENT, is_one_of, mentions};
use crate::value::Value;

/// Returns whether a field of a plain list is read as the topic's replica lists.
pub(super) fn is_assignment(key: &str, value: &Value) -> bool {
    // A name with other punctuation, such as `// assignment`, is a comment.
    if !key.starts_with(|it: char| it.is_ascii_alphabetic()) {
        return false;
    }
    if is_one_of(key, ASSIGNMENT) {
        return has_digit(value);
    }
    // `replicas: 1,2,3` may mean one partition or three.
    let is_unclear = matches!(value, Value::Text(text) if !text.contains(':'));
    is_one_of(key, AMBIGUOUS_ASSIGNMENT) && has_lists(value) && !is_unclear
}

/// Returns whether a field seems to hold replica lists, under any name.
pub(super) fn resembles_assignment(key: &str, value: &Value) -> bool {
    is_assignment(key, value) || mentions(key, "assignment replica placement") && has_lists(value)
}

/// Returns whether a value has the form of replica lists.
fn has_lists(value: &Value) -> bool {
    let is_id = |id: &Value| match id {
        Value::Text(digits) => digits.parse::<i64>().is_ok(),
        other => matches!(other, Value::Int(_)),
    };
    let has_ids = |list: &Value| matches!(list, Value::List(ids) if ids.iter().any(is_id));
    match value {
        Value::Text(text) => {
            text.contains([':', ','])
                && has_digit(value)
                && text.bytes().all(|it| it.is_ascii_digit() || b":, \n".contains(&it))
        }
        Value::List(rows) => {
            rows.iter().any(|row| has_ids(row) || row.entries().iter().any(|(_, inner)| has_ids(inner)))
        }
        _ => value.entries().iter().any(|(key, row)| key.parse::<i64>().is_ok() && has_ids(row)),
    }
}

pub(super) fn has_digit(value: &Value) -> bool {
    match value {
        Value::Text(text) => text.contains(|it: char| it.is_ascii_digit()),
        Value::List(items) => items.iter().any(has_digit),
        Value::Map(entries) => entries.iter().any(|(_, inner)| has_digit(inner)),
        Value::Null | Value::Bool(_) => false,
        _ => true,
    }
}
