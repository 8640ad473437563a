//! A tree that represents input from any runtime, with validating readers.
//!
//! # Goals
//! 1. All engines share one reader, so JSON, Python and JavaScript input get the same error codes and messages.
//! 2. Every error gives the field path, the value, and what was expected.
//! 3. Nothing is coerced: floats and integers beyond 64 bits are rejected where an exact integer is required.
//! 4. Each request type is read by a few calls instead of generated visitors, which keeps the code small.
//!
//! ```text
//! JSON text ─ serde_json ─────────────────────┐
//! Python objects ─────────────────────────────┼─> Value ─> Field (value + path) ─> request structs
//! JavaScript requests ─ text ─ serde_json ────┤
//! JavaScript options ─ serde-wasm-bindgen ────┘
//! ```

mod arguments;
mod budget;
mod decimal;
mod distance;
mod excerpt;
mod field;
mod json;
mod key;
mod mark;
mod numbers;
mod object;
mod parts;
mod size;
mod text;
mod top;
mod visitor;

pub use budget::Budget;
pub use decimal::Decimal;
pub(crate) use decimal::as_decimal;
pub(crate) use distance::distance;
pub(crate) use excerpt::{excerpt, shown};
pub(crate) use field::Field;
pub use json::ToJson;
pub(crate) use json::{add_text, json_text};
pub(crate) use key::same_name;
pub(crate) use numbers::{Complete, Number};
pub use numbers::{NUMBER_FIELDS, WithNumbers};
pub(crate) use object::Object;
pub(crate) use parts::json_parts;
pub(crate) use podstripe_placement::message::{brief, cut, quoted};
pub use size::parse_size;
pub(crate) use text::{checked_text, opens_json};
pub(crate) use top::Top;

use alloc::{format, string::String, vec::Vec};
use core::fmt;
use serde::{Serialize, Serializer};

use crate::error::listed;

/// An input value. Maps preserve entry order and duplicate keys.
#[derive(Clone, Debug, PartialEq)]
pub enum Value {
    /// `null`, `None` or `undefined`.
    Null,
    /// A boolean. Never treated as a number.
    Bool(bool),
    /// A signed 64-bit integer.
    Int(i64),
    /// An integer outside the `i64` range: in decimal if it fits `u64`, and otherwise a description.
    Huge(String),
    /// A number that is not an integer, or that its runtime may have rounded.
    Float(f64),
    /// A string.
    Text(String),
    /// A list.
    List(Vec<Self>),
    /// An unordered set. Accepted instead of a list where order does not matter.
    Set(Vec<Self>),
    /// A map with string keys. Integer keys are written in decimal.
    Map(Vec<(String, Self)>),
    /// A value of any other type. Holds the type name.
    Foreign(String),
}

impl Value {
    /// Converts a float. Values of 2^64 and above are treated as out-of-range integers.
    #[must_use]
    pub fn of_float(number: f64) -> Self {
        const BEYOND: f64 = 18_446_744_073_709_551_616.0;
        const BELOW: f64 = -18_446_744_073_709_551_616.0;
        if number.is_finite() && (number >= BEYOND || number <= BELOW) {
            Self::beyond()
        } else {
            Self::Float(number)
        }
    }

    /// Returns a placeholder for an integer beyond 64 bits, whose digits JSON and JavaScript do not preserve.
    #[must_use]
    pub fn beyond() -> Self {
        Self::Huge("an integer beyond 64 bits".into())
    }

    /// Returns whether it is this integer.
    #[must_use]
    pub const fn is_int(&self, number: i64) -> bool {
        matches!(self, Self::Int(own) if *own == number)
    }

    /// Returns whether it is null.
    #[must_use]
    pub const fn is_null(&self) -> bool {
        matches!(self, Self::Null)
    }

    /// Returns the entries of a map, or an empty slice for other values.
    #[must_use]
    pub fn entries(&self) -> &[(String, Self)] {
        match self {
            Self::Map(entries) => entries,
            _ => &[],
        }
    }

    /// The text that a map has under this name, if it is there and is text.
    pub(crate) fn text_at(&self, name: &str) -> Option<&str> {
        if let Some(Self::Text(text)) = self.at(name) { Some(text) } else { None }
    }

    /// What a map has under this name.
    pub(crate) fn at(&self, name: &str) -> Option<&Self> {
        self.entries().iter().find(|(key, _)| same_name(name, key)).map(|(_, value)| value)
    }

    /// Returns the value as shown in messages, using [`Display`](fmt::Display).
    #[must_use]
    pub fn shown(&self) -> String {
        format!("{self}")
    }
}

/// As the data that it was read from. What no JSON can say, and no call accepts, becomes text.
impl Serialize for Value {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Null => serializer.serialize_unit(),
            Self::Bool(flag) => serializer.serialize_bool(*flag),
            Self::Int(number) => serializer.serialize_i64(*number),
            Self::Float(number) if number.is_finite() => serializer.serialize_f64(*number),
            Self::Huge(text) | Self::Text(text) => serializer.serialize_str(text),
            Self::List(items) | Self::Set(items) => serializer.collect_seq(items),
            Self::Map(entries) => serializer.collect_map(entries.iter().map(|(key, value)| (key, value))),
            Self::Float(_) | Self::Foreign(_) => serializer.serialize_str(&self.shown()),
        }
    }
}

/// The value as a sentence shows it: as JSON would, or its kind if it has parts. Text is cut where a secret could begin.
impl fmt::Display for Value {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let words = match self {
            Self::Null => "null",
            Self::Bool(true) => "true",
            Self::Bool(false) => "false",
            Self::Int(value) => return write!(formatter, "{value}"),
            Self::Huge(digits) => return formatter.write_str(&cut(digits)),
            Self::Float(value) if *value == f64::INFINITY => "Infinity",
            Self::Float(value) if *value == f64::NEG_INFINITY => "-Infinity",
            Self::Float(value) if value.is_nan() => "NaN",
            // A whole one too has its point: as an integer it would not have been refused.
            Self::Float(value) => return write_float(formatter, *value),
            Self::Text(text) => return formatter.write_str(&json_text(&cut(&excerpt(text)))),
            Self::List(items) if items.is_empty() => "an empty list",
            Self::List(items)
                if items.len() <= 4 && items.iter().all(|item| matches!(item, Self::Int(_))) =>
            {
                return write!(formatter, "[{}]", listed(items));
            }
            Self::List(items) => return write!(formatter, "a list of {}", items.len()),
            Self::Set(_) => "a set, which has no order",
            Self::Map(_) => "an object",
            Self::Foreign(kind) => return write!(formatter, "a value of type {}", cut(kind)),
        };
        formatter.write_str(words)
    }
}

/// Writes a finite number, such as `1.0` or `1e300`.
///
/// Every WebAssembly module has the float formatter of `serde_json`, while core's would add 5 KB to `podstripe/place`.
fn write_float(formatter: &mut fmt::Formatter<'_>, value: f64) -> fmt::Result {
    let json = serde_json::to_string(&value).map_err(|_| fmt::Error)?;
    json.split('+').try_for_each(|part| formatter.write_str(part))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn floats_are_shown_as_what_was_given() {
        let shown = [1.5, -0.25, 1.0, 9_007_199_254_740_992.0, 1e300, f64::NAN, f64::NEG_INFINITY]
            .map(|number| Value::Float(number).shown());
        assert_eq!(shown, ["1.5", "-0.25", "1.0", "9007199254740992.0", "1e300", "NaN", "-Infinity"]);
    }
}
