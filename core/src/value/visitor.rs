//! The tree from any self-describing source.
//!
//! A text has an end, and its own limits. A runtime's objects may have none (a list can hold itself, or hold another twice
//! that holds another twice), so they are read within a [`Budget`].

use alloc::{borrow::ToOwned as _, format, string::String, vec::Vec};
use core::fmt;
use serde::de::{Deserialize, DeserializeSeed, Deserializer, Error as _, MapAccess, SeqAccess, Visitor};

use super::{Budget, Value, checked_text, mark::marked};
use crate::{
    error::{Error, ErrorCode},
    limits::MAX_JSON_BYTES,
};

impl Value {
    /// Parses JSON. `source` names the input in errors, such as "brokers".
    ///
    /// # Errors
    /// Returns `LIMIT_EXCEEDED` for an input over [`MAX_JSON_BYTES`]; `PARSE_ERROR` with line and column for empty or
    /// invalid JSON.
    pub fn from_json(source: &str, text: &str) -> Result<Self, Error> {
        let text = checked_text(source, text, MAX_JSON_BYTES)?;
        let mut json = serde_json::Deserializer::from_str(text);
        let read = Tree::of_text().deserialize(&mut json);
        read.and_then(|value| json.end().map(|()| value)).map_err(|cause| not_json(source, &cause))
    }
}

/// The error that a text is not valid JSON, with the position.
pub(super) fn not_json(source: &str, cause: &serde_json::Error) -> Error {
    let (line, column) = (cause.line(), cause.column());
    // serde_json ends its message with the position, which is told apart here.
    let cause = format!("{cause}");
    let what = cause.split_once(" at line ").map_or(cause.as_str(), |(what, _)| what);
    // serde_json names the range of letters, and counts no column behind a line break.
    let is_line_break = column == 0 && what.starts_with("control character ");
    let what = if is_line_break {
        "a string contains a line break; a long line may have been wrapped"
    } else {
        what
    };
    let what = format_args!("{source}: not valid JSON: {what} (line {line}, column {column})");
    Error::new(ErrorCode::ParseError, what)
        .with_field(source)
        .with_number("line", i64::try_from(line).unwrap_or(i64::MAX))
        .with_number("column", i64::try_from(column).unwrap_or(i64::MAX))
}

/// Objects of any runtime that has a serde deserializer, within a [`Budget`]: beyond it the error is the source's own, with
/// the budget's message.
impl<'de> Deserialize<'de> for Value {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Tree::of_objects(&mut Objects::default()).deserialize(deserializer)
    }
}

/// What is to be known while a runtime's objects are read.
#[derive(Debug, Default)]
pub(super) struct Objects {
    pub(super) budget: Budget,
    /// The budget's error, while the source's own stands for it.
    pub(super) refused: Option<Error>,
    /// Texts that stand beside the objects.
    pub(super) texts: Vec<String>,
}

/// Reads one value with all that is in it.
pub(super) struct Tree<'o> {
    /// None for the JSON text that somebody has.
    objects: Option<&'o mut Objects>,
    /// How deep inside the request; none for the list that requests stand in.
    depth: Option<u32>,
}

impl<'o> Tree<'o> {
    pub(super) const fn of_text() -> Self {
        Self { objects: None, depth: Some(0) }
    }

    pub(super) const fn of_objects(objects: &'o mut Objects) -> Self {
        Self { objects: Some(objects), depth: Some(0) }
    }

    pub(super) const fn of_arguments(objects: &'o mut Objects) -> Self {
        Self { objects: Some(objects), depth: None }
    }

    /// For what lies in the value.
    fn inner(&mut self) -> Tree<'_> {
        Tree {
            objects: self.objects.as_deref_mut(),
            depth: Some(self.depth.map_or(0, |depth| depth.saturating_add(1))),
        }
    }
}

impl<'de> DeserializeSeed<'de> for Tree<'_> {
    type Value = Value;

    fn deserialize<D: Deserializer<'de>>(mut self, deserializer: D) -> Result<Value, D::Error> {
        if let (Some(objects), Some(depth)) = (self.objects.as_deref_mut(), self.depth)
            && let Err(error) = objects.budget.take(depth)
        {
            let cause = D::Error::custom(&error);
            objects.refused = Some(error);
            return Err(cause);
        }
        deserializer.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for Tree<'_> {
    type Value = Value;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a value")
    }

    fn visit_unit<E>(self) -> Result<Value, E> {
        Ok(Value::Null)
    }

    fn visit_none<E>(self) -> Result<Value, E> {
        Ok(Value::Null)
    }

    fn visit_some<D: Deserializer<'de>>(self, deserializer: D) -> Result<Value, D::Error> {
        deserializer.deserialize_any(self)
    }

    fn visit_bool<E>(self, value: bool) -> Result<Value, E> {
        Ok(Value::Bool(value))
    }

    fn visit_i64<E>(self, value: i64) -> Result<Value, E> {
        Ok(Value::Int(value))
    }

    fn visit_u64<E>(self, value: u64) -> Result<Value, E> {
        Ok(i64::try_from(value).map_or_else(|_| Value::Huge(format!("{value}")), Value::Int))
    }

    fn visit_f64<E>(self, value: f64) -> Result<Value, E> {
        Ok(Value::of_float(value))
    }

    fn visit_str<E>(self, value: &str) -> Result<Value, E> {
        Ok(Value::Text(value.to_owned()))
    }

    fn visit_string<E>(self, value: String) -> Result<Value, E> {
        Ok(Value::Text(value))
    }

    fn visit_seq<A: SeqAccess<'de>>(mut self, mut sequence: A) -> Result<Value, A::Error> {
        let mut items = Vec::new();
        while let Some(item) = sequence.next_element_seed(self.inner())? {
            items.push(item);
        }
        Ok(Value::List(items))
    }

    fn visit_map<A: MapAccess<'de>>(mut self, mut map: A) -> Result<Value, A::Error> {
        let mut entries = Vec::new();
        // A key is no value of its own: it is not counted.
        while let Some(key) = map.next_key_seed(Tree::of_text())? {
            let key = match key {
                Value::Text(text) => text,
                other => other.shown(),
            };
            entries.push((key, map.next_value_seed(self.inner())?));
        }
        let marked = self.objects.and_then(|objects| marked(&entries, &mut objects.texts));
        Ok(marked.unwrap_or(Value::Map(entries)))
    }
}
