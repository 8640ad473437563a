//! The error that a text is of another kind than the one that was asked for, which it names.

use super::{
    detect::Keys,
    detect::{is_server_properties, unread_json, unread_value},
    error::refused,
    format::Format,
    other_tools::output_of,
};
use crate::{
    error::{Error, ErrorCode},
    value::{Value, excerpt, opens_json, quoted},
};

/// The description of `server.properties` files, which have no [`Format`] of their own.
pub(crate) const SERVER_PROPERTIES: &str = "Kafka's server.properties";

const FILE_NAME: &str = "probably a file name instead of the file's contents";
/// Python's `_errors.py` recognizes this advice, and shows how to pass a path instead.
const READ_FILE: &str = "read the file first";
/// A name with one of these suffixes is that of a file even if it has spaces.
const SUFFIXES: [&str; 9] = [".json", ".yaml", ".yml", ".txt", ".csv", ".tsv", ".toml", ".properties", ".gz"];

/// Returns the error for the name of a file in place of its contents.
pub(crate) fn file_name_error(source: &str, name: &str) -> Error {
    let what = format_args!("this is {FILE_NAME}; {READ_FILE}");
    let error = refused(source, ErrorCode::UnexpectedFormat, what, &FILE_NAME);
    // A URL or a key may pass for a file name, which may itself have blanks and a drive letter.
    let (name, word) = (name.trim(), name.trim().replace(' ', "_").replace(":\\", "/"));
    if name.is_empty() || excerpt(&word) != word { error } else { error.with_value(&quoted(name)) }
}

/// Returns a reader's error, or that for a file name if the text is one.
pub(crate) fn or_file_name(source: &str, text: &str, error: Error) -> Error {
    if is_file_name(text) { file_name_error(source, text) } else { error }
}

/// The error that a text is of another kind.
pub(crate) fn unexpected(source: &str, kind: &str, expected: &str) -> Error {
    if kind == FILE_NAME {
        return file_name_error(source, "");
    }
    let what = format_args!("this is {kind}; expected {expected}");
    refused(source, ErrorCode::UnexpectedFormat, what, &kind)
}

/// Returns the error of `podstripe/create` for an input that it has no reader for.
pub(crate) fn needs_full_entry(source: &str, kind: &str) -> Error {
    let what = format_args!(
        "this is {kind}; podstripe/create reads only snapshots, and the results of admin clients as objects or JSON. \
         For other input, import from \"podstripe\""
    );
    refused(source, ErrorCode::UnexpectedFormat, what, &kind)
}

/// The error that a text has no line of the kind that was asked for.
pub(crate) fn no_such_line(source: &str, text: &str, expected: &str) -> Error {
    let kind = if opens_json(text) { "JSON" } else { kind_of_text(text) };
    unexpected(source, kind, expected)
}

/// What a piece of JSON is, if it is a file of a kind that operators have.
pub(crate) fn kind_of_json(value: &Value) -> Option<&'static str> {
    Format::of_value(value).map(Format::what).or_else(|| unread_value(value))
}

/// What a text is.
pub(crate) fn kind_of_text(text: &str) -> &'static str {
    if is_server_properties(text) {
        return SERVER_PROPERTIES;
    }
    let known =
        Format::of(text).filter(|format| *format != Format::Topicctl || opens_json(text)).map(Format::what);
    let known =
        known.or_else(|| unread_json(text)).or_else(|| output_of(text)).or_else(|| failed_request(text));
    known.unwrap_or(if is_file_name(text) { FILE_NAME } else { "an unrecognized format" })
}

/// Describes what a program is left with if its request to a web server has failed.
fn failed_request(text: &str) -> Option<&'static str> {
    let text = text.trim();
    let starts_with = |start: &str| text.get(..start.len()).is_some_and(|it| it.eq_ignore_ascii_case(start));
    match text {
        "[]" => Some("an empty list"),
        "{}" => Some("an empty object"),
        _ if starts_with("<!doctype html") || starts_with("<html") => Some("an HTML page"),
        _ if text.starts_with('{') && Keys::of(text).fit("message|error") => Some("an error response"),
        _ => None,
    }
}

/// Whether a text is one word that ends as names of files do: `brokers.txt`, `/tmp/plan`.
pub(crate) fn is_file_name(text: &str) -> bool {
    let text = text.trim();
    let name = text.rsplit(['/', '\\']).next().unwrap_or_default();
    let has_ending = name.rsplit_once('.').is_some_and(|(stem, ending)| {
        !stem.is_empty()
            && (1..=5).contains(&ending.len())
            && ending.bytes().all(|letter| letter.is_ascii_alphanumeric())
    });
    let may_have_spaces = SUFFIXES.iter().any(|suffix| name.ends_with(suffix))
        && !text.contains(": ")
        && !text.starts_with(['-', '!', '#']);
    let is_separator =
        |it: char| it.is_whitespace() && !(may_have_spaces && it == ' ') || "{[\",".contains(it);
    let is_word = !text.contains(is_separator);
    is_word && !name.is_empty() && (has_ending || name.len() < text.len())
}
