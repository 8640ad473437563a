//! The one piece of JSON in what a tool printed, or a person pasted, read: see [`json_pieces`](super::json_pieces).
//!
//! A line that the tool is known to print around it is passed over in silence, any other with a note. Positions in errors
//! are those of the whole text, not of the piece.

use alloc::{borrow::Cow, string::String, vec::Vec};
use core::fmt::Display;

use super::{
    error::line_error,
    format::Format,
    json_pieces::{Piece, begins_json, json_pieces},
    other_kind::{kind_of_json, kind_of_text, unexpected},
    pasted::as_printed,
    table::Table,
};
use crate::{
    error::{Error, ErrorCode, count_of},
    findings::{Finding, FindingCode},
    limits::MAX_TEXT_BYTES,
    value::{Field, Top, Value, checked_text, opens_json},
};

/// A kind of file, for finding it in a text.
pub(crate) struct Wanted<'a> {
    /// The field that no other kind has; empty for a list, and `*` for any kind.
    pub key: &'a str,
    /// What it is called in errors.
    pub name: &'a str,
    /// How the lines begin that the tool prints around it.
    pub known_lines: &'a [&'a str],
}

/// Reads the one piece of JSON in a text.
pub(crate) fn read_json(
    source: &str,
    text: &str,
    wanted: &Wanted<'_>,
    notes: &mut Vec<Finding>,
) -> Result<Value, Error> {
    let text = &*as_printed(checked_text(source, text, MAX_TEXT_BYTES)?);
    let (pieces, others) = json_pieces(Piece { line: 1, text });
    let Some(piece) = only_piece(source, &pieces)? else {
        if opens_json(text) {
            return check_kind(source, Value::from_json(source, text)?, wanted);
        }
        return Err(match others.iter().rfind(|line| is_known(line, wanted.known_lines)) {
            Some(last) => error_at(source, *last, "no JSON comes after this line"),
            None => unexpected(source, kind_of_text(text), wanted.name),
        });
    };
    note_skipped(&others, wanted.known_lines, notes);
    check_kind(source, value_of(source, piece)?, wanted)
}

/// The text without the lines around its JSON, if nothing but JSON belongs to its format: a prompt, a log line, the fence of
/// a code block. Numbers of lines stay the same.
pub(crate) fn json_alone<'t>(
    source: &str,
    text: &'t str,
    format: Option<Format>,
    notes: &mut Vec<Finding>,
) -> Result<Cow<'t, str>, Error> {
    let is_json =
        matches!(format, Some(Format::Snapshot | Format::State | Format::Brokers | Format::KcatJson));
    if !is_json || begins_json(text.trim_start()) || Table::find(text).is_some() {
        return Ok(Cow::Borrowed(text));
    }
    let (pieces, others) = json_pieces(Piece { line: 1, text });
    let Some(piece) = only_piece(source, &pieces)? else { return Ok(Cow::Borrowed(text)) };
    note_skipped(&others, &[], notes);
    Ok(Cow::Owned(in_place(piece)))
}

/// Reads the one piece of JSON in a text, and what it holds.
pub(crate) fn read_as<T>(
    source: &str,
    text: &str,
    wanted: &Wanted<'_>,
    notes: &mut Vec<Finding>,
    read: fn(&Field<'_>, &mut Vec<Finding>) -> Result<T, Error>,
) -> Result<T, Error> {
    let value = read_json(source, text, wanted, notes)?;
    read(&Top::of_text(source, &value).field(), notes)
}

/// The piece, if there is one; an error if there are more.
pub(crate) fn only_piece<'t>(source: &str, pieces: &[Piece<'t>]) -> Result<Option<Piece<'t>>, Error> {
    match pieces.get(1) {
        Some(second) => Err(error_at(source, *second, "expected one JSON document; a second begins here")),
        None => Ok(pieces.first().copied()),
    }
}

/// Says how many lines were passed over, but for empty ones and those that a tool is known to print.
pub(crate) fn note_skipped(lines: &[Piece<'_>], known_lines: &[&str], notes: &mut Vec<Finding>) {
    let skipped = lines.iter().filter(|line| !is_known(line, known_lines)).count();
    if skipped > 0 {
        notes.push(Finding::note(
            FindingCode::LinesSkipped,
            format_args!("{} skipped, not part of the output", count_of("line", skipped)),
        ));
    }
}

fn is_known(line: &Piece<'_>, known_lines: &[&str]) -> bool {
    known_lines.iter().any(|known| line.text.trim_start().starts_with(known))
}

/// Reads a piece.
pub(crate) fn value_of(source: &str, piece: Piece<'_>) -> Result<Value, Error> {
    Value::from_json(source, piece.text).map_err(|error| {
        if piece.line == 1 || error.code() != ErrorCode::ParseError {
            return error;
        }
        // Once more, where it stands: that gives the position in the whole text.
        Value::from_json(source, &in_place(piece)).err().unwrap_or(error)
    })
}

/// A piece below as many empty lines as there are lines above it.
fn in_place(piece: Piece<'_>) -> String {
    let above = usize::try_from(piece.line - 1).unwrap_or_default();
    let mut text = "\n".repeat(above);
    text.push_str(piece.text);
    text
}

/// Refuses what is known to be a file of another kind.
pub(crate) fn check_kind(source: &str, value: Value, wanted: &Wanted<'_>) -> Result<Value, Error> {
    if matches!(value, Value::Map(_))
        && wanted.key != "*"
        && !value.entries().iter().any(|(key, _)| key == wanted.key)
        && let Some(kind) = kind_of_json(&value)
    {
        return Err(unexpected(source, kind, wanted.name));
    }
    Ok(value)
}

/// An error about the line that a piece begins with.
pub(crate) fn error_at(source: &str, piece: Piece<'_>, what: impl Display) -> Error {
    line_error(source, piece.line, ErrorCode::ParseError, what, None)
}

/// Reads the one piece of JSON in a text that podstripe wrote, whatever has been pasted around it.
pub(crate) fn own_json(source: &str, text: &str) -> Result<Value, Error> {
    read_json(source, text, &Wanted { key: "*", name: "a plan", known_lines: &[] }, &mut Vec::new())
}
