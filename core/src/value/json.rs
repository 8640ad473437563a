//! Answers as JSON text.
//!
//! # Goals
//! 1. An answer's struct names its fields: serde's derive follows it. Only `numbers.rs` adds others.
//! 2. Every engine gives the same bytes: JSON text is made here and nowhere else.
//! 3. A type's serialisation is compiled once for each serializer that an engine uses, without a pointer between them.
//!    Measured with erased-serde between them: 110 ms in place of 41 for the JSON text of 1,000,000 partitions, and 5 % more
//!    WebAssembly.
//!
//! ```text
//! struct Audit ── derive(Serialize) ──┬── serde_json ───────> JSON text
//!                                     └── the Python edge ──> dataclasses
//! ```

use alloc::string::String;
use serde::Serialize;

use super::WithNumbers;

/// Converts a serializable value to JSON.
pub trait ToJson {
    /// Returns the value as JSON. Every engine produces the same bytes.
    ///
    /// A percentage, size, rate or number of seconds `x`, which is a string, is followed by its number `xNumber`.
    ///
    /// ```
    /// use podstripe::{analysis::Share, value::ToJson};
    /// let json = Share { part: 2, whole: 20 }.to_json();
    /// assert_eq!(json, r#"{"part":2,"whole":20,"percent":"10","percentNumber":10}"#);
    /// ```
    #[must_use]
    fn to_json(&self) -> String;
}

impl<T: Serialize + ?Sized> ToJson for T {
    fn to_json(&self) -> String {
        // serde_json fails on maps whose keys are neither text nor numbers, which no answer has, and on a writer's errors,
        // which a string does not have.
        serde_json::to_string(&WithNumbers::all(self)).unwrap_or_default()
    }
}

/// A text as JSON has it, in quotation marks.
pub(crate) fn json_text(text: &str) -> String {
    serde_json::to_string(text).unwrap_or_default()
}

/// The same, behind what is there.
pub(crate) fn add_text(json: &mut String, text: &str) {
    json.push_str(&json_text(text));
}
