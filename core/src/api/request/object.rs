//! From a request object to an answer: what every call that takes plain data begins and ends with.

use alloc::borrow::Cow;
use core::fmt::Display;

use crate::{
    error::{Error, ErrorCode},
    limits::MAX_TEXT_BYTES,
    spelling::Name,
    value::{Object, ToJson as _, Top, Value},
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

/// Reads an argument that is a text, or plain data that stands for a JSON text.
pub(crate) fn text_or_json<'a>(name: &str, what: &str, argument: &'a Value) -> Result<Cow<'a, str>, Error> {
    match argument {
        Value::List(_) | Value::Map(_) => Ok(Cow::Owned(argument.to_json())),
        _ => text_from(name, what, argument).map(Cow::Borrowed),
    }
}

/// Returns the error for a missing field of a request.
pub(crate) fn missing(name: &'static str, what: impl Display) -> Error {
    let name = Name(name);
    Error::new(ErrorCode::InvalidRequest, format_args!("{name}: missing; expected {what}"))
        .with_field(name)
        .with_value(&"null")
}
