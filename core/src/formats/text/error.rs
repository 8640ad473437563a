//! Errors about a text, about one of its lines, or about a field of what it holds.

use alloc::format;
use core::fmt::Display;

pub(crate) use crate::error::refused;
use crate::{
    error::{Error, ErrorCode},
    value::shown,
};

/// The error about a field that has a wrong value.
pub(crate) fn invalid(field: &str, what: impl Display, value: &dyn Display) -> Error {
    refused(field, ErrorCode::InvalidRequest, what, value)
}

/// The error that a list has something twice.
pub(crate) fn listed_twice(field: &str, what: &dyn Display) -> Error {
    invalid(field, format_args!("{what} is listed twice; expected it once"), what)
}

/// The error about a line: `piece` is the part of it that is wrong. A whole line is never repeated, because it may come
/// from another file and be a secret.
pub(crate) fn line_error(
    source: &str,
    number: i64,
    code: ErrorCode,
    what: impl Display,
    piece: Option<&str>,
) -> Error {
    let value = piece.map_or_else(|| format!("line {number}"), |piece| shown(piece.trim()));
    refused(source, code, format_args!("line {number}: {what}"), &value).with_number("line", number)
}
