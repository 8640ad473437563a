//! From a request object to an answer: what every call that takes plain data begins and ends with.

use crate::{
    error::Error,
    limits::MAX_TEXT_BYTES,
    value::{Object, Top, Value},
};

/// Reads a request, which is `what` and has the fields of these lists, and nothing else.
///
/// # Errors
/// `INVALID_REQUEST` for what is no object or has another field; those of `read`.
pub(crate) fn requested<T>(
    request: &Value,
    what: &str,
    known: &[&[&'static str]],
    read: impl FnOnce(Object<'_>) -> Result<T, Error>,
) -> Result<T, Error> {
    let top = Top::new("", request);
    read(top.field().object(what, &known.concat())?)
}

/// Reads an argument that is a text: `what` it is.
///
/// # Errors
/// `INVALID_REQUEST` for anything else; `LIMIT_EXCEEDED` for a text that is too long.
pub(crate) fn text_from<'a>(name: &str, what: &str, argument: &'a Value) -> Result<&'a str, Error> {
    let top = Top::new(name, argument);
    top.field().text(what, MAX_TEXT_BYTES)?;
    if let Value::Text(text) = argument { Ok(text) } else { Ok("") }
}
