//! The arguments of a call as one JSON text, which a binding writes from its runtime's objects.
//!
//! # Why text
//! A runtime's own `JSON.stringify` and one copy cost less than a call for each property: measured in the JavaScript
//! bindings, a half to a third. And nothing of the caller's own (a getter, a proxy) runs while the core is on the stack.

use alloc::{string::String, vec::Vec};
use serde::de::{DeserializeSeed as _, Deserializer};

use super::{
    Value,
    visitor::{Objects, Tree},
};
use crate::error::Error;

impl Value {
    /// Reads the arguments of a call: a JSON list, written by a binding, with long strings passed separately.
    ///
    /// ```
    /// use podstripe::value::Value;
    /// let written = r#"[{"seed": 42, "text": {"\u0000": 0}}, {"\u0000": "function"}]"#;
    /// let arguments = Value::arguments(written, vec!["a long text".into()])?;
    /// assert_eq!(arguments[0].entries()[0], ("seed".into(), Value::Int(42)));
    /// assert_eq!(arguments[0].entries()[1], ("text".into(), Value::Text("a long text".into())));
    /// assert_eq!(arguments[1].shown(), "a value of type function");
    /// # Ok::<(), podstripe::Error>(())
    /// ```
    ///
    /// # Errors
    /// Returns `LIMIT_EXCEEDED` as soon as the [`Budget`](super::Budget) is exhausted, so a writer may truncate its
    /// output after that point. Returns `INTERNAL_ERROR` for a malformed list.
    pub fn arguments(text: &str, texts: Vec<String>) -> Result<Vec<Self>, Error> {
        let mut objects = Objects { texts, ..Objects::default() };
        let mut json = serde_json::Deserializer::from_str(text);
        let read = Tree::of_arguments(&mut objects).deserialize(&mut json);
        match read.and_then(|list| json.end().map(|()| list)) {
            Ok(Self::List(arguments)) => Ok(arguments),
            Ok(other) => Err(Error::internal(format_args!("a binding wrote {other} as the arguments"))),
            Err(cause) => Err(objects.refused.unwrap_or_else(|| {
                Error::internal(format_args!("a binding wrote arguments that are not JSON: {cause}"))
            })),
        }
    }

    /// Reads one argument from a runtime's deserializer. Unlike `deserialize`, this keeps the code of a limit error.
    ///
    /// # Errors
    /// Returns `LIMIT_EXCEEDED` if the [`Budget`](super::Budget) is exhausted, and `INTERNAL_ERROR` if the deserializer
    /// fails.
    pub fn from_deserializer<'de>(deserializer: impl Deserializer<'de>) -> Result<Self, Error> {
        let mut objects = Objects::default();
        Tree::of_objects(&mut objects).deserialize(deserializer).map_err(|cause| {
            objects.refused.unwrap_or_else(|| {
                Error::internal(format_args!("a binding passed an unreadable argument: {cause}"))
            })
        })
    }
}
