//! Decodes results that come back as the text of their `to_json`, so that every reader sees them as data.

use alloc::{borrow::Cow, string::String, vec::Vec};

use crate::{
    error::Error,
    formats::has_keys,
    value::{ToJson as _, Value},
};

/// The fields of a request that take the result of a planner, of `generate`, of `rollback` or of `merge`.
const FIELDS: [&str; 8] = ["plan", "before", "after", "current", "brokers", "inputs", "canary", "rules"];

/// The keys that identify those results.
const RESULTS: &str = "plan rollback|plan notes|current proposed|snapshot inputs";

/// A result of `parse` may have the same keys. The reader of texts knows it.
const PARSED: &str = "format what";

fn opens_object(text: &str) -> bool {
    text.trim_start_matches('\u{feff}').trim_start().starts_with('{')
}

fn is_result(value: &Value) -> bool {
    matches!(value, Value::Text(text) if is_result_text(text))
}

fn is_result_text(text: &str) -> bool {
    // Other inputs can be very large, so the quick tests come first. Every one of these results has notes.
    let is_snapshot = || text.split('"').nth(1) == Some("podstripeSnapshot");
    opens_object(text)
        && !is_snapshot()
        && text.contains("\"notes\"")
        && has_keys(text, RESULTS)
        && !has_keys(text, PARSED)
}

/// Returns the data of a text that is a JSON object, and any other value as it is.
pub(crate) fn decoded_object<'v>(name: &str, value: &'v Value) -> Result<Cow<'v, Value>, Error> {
    match value {
        Value::Text(text) if opens_object(text) => Value::from_json(name, text).map(Cow::Owned),
        _ => Ok(Cow::Borrowed(value)),
    }
}

/// Returns the data of a text that is a result, and any other value as it is.
pub(crate) fn decoded_result<'v>(name: &str, value: &'v Value) -> Result<Cow<'v, Value>, Error> {
    if is_result(value) { decoded_object(name, value) } else { Ok(Cow::Borrowed(value)) }
}

/// Returns the plan as JSON, if the text is a planner's result.
pub(crate) fn plan_of_result(name: &str, text: &str) -> Result<Option<String>, Error> {
    let result = is_result_text(text).then(|| Value::from_json(name, text)).transpose()?;
    Ok(result.as_ref().and_then(|it| it.at("plan")).filter(|it| !it.is_null()).map(Value::to_json))
}

/// Returns a request in which every result is data.
pub(crate) fn with_decoded_results(request: &Value) -> Result<Cow<'_, Value>, Error> {
    let has_result = |(name, value): &(String, Value)| match value {
        Value::List(inputs) => name == "inputs" && inputs.iter().any(is_result),
        _ => FIELDS.contains(&name.as_str()) && is_result(value),
    };
    if !request.entries().iter().any(has_result) {
        return Ok(Cow::Borrowed(request));
    }
    let mut entries = Vec::new();
    for entry @ (name, value) in request.entries() {
        let decoded = |value| decoded_result(name, value).map(Cow::into_owned);
        let value = match value {
            _ if !has_result(entry) => value.clone(),
            Value::List(inputs) => Value::List(inputs.iter().map(decoded).collect::<Result<_, _>>()?),
            _ => decoded(value)?,
        };
        entries.push((name.clone(), value));
    }
    Ok(Cow::Owned(Value::Map(entries)))
}
