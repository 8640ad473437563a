//! Errors about a text, about one of its lines, or about a field of what it holds.

use core::fmt::Display;

pub(crate) use crate::error::refused;
use crate::{
    error::{Error, ErrorCode},
    value::{Quoted, quoted},
};

/// The error about a field that has a wrong value.
pub(crate) fn invalid(field: &str, what: impl Display, value: &dyn Display) -> Error {
    refused(field, ErrorCode::InvalidRequest, what, value)
}

/// The error that a list has something twice.
pub(crate) fn listed_twice(field: &str, what: &dyn Display) -> Error {
    invalid(field, format_args!("{what} is listed twice; expected it once"), what)
}

/// The error about a line: `value` is what it shows of it.
pub(crate) fn line_error(
    source: &str,
    number: i64,
    code: ErrorCode,
    what: impl Display,
    value: &str,
) -> Error {
    refused(source, code, format_args!("line {number}: {what}"), &shown_line(value))
        .with_number("line", number)
}

/// A line as an error shows it.
pub(crate) fn shown_line(line: &str) -> Quoted<'_> {
    quoted(line.trim())
}
