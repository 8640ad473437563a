//! A text that is about to be read.

use crate::{
    error::{Error, ErrorCode},
    limits::MAX_JSON_BYTES,
};

/// Refuses a text that is too long, has nothing in it or is saved in a way that hides its lines, and takes a byte order mark
/// off the rest.
pub(crate) fn checked_text<'t>(source: &str, text: &'t str, limit: usize) -> Result<&'t str, Error> {
    if text.len() > limit {
        let advice = if limit == MAX_JSON_BYTES {
            "only a snapshot or the output of kafka-log-dirs may be larger"
        } else {
            "list fewer topics, or pass topics and log directories separately"
        };
        return Err(Error::new(
            ErrorCode::LimitExceeded,
            format_args!("{source}: the input has {} bytes, the limit is {limit}; {advice}", text.len()),
        )
        .with_field(source)
        .with_value(&format_args!("{} bytes", text.len()))
        .with_number("limit", i64::try_from(limit).unwrap_or(i64::MAX)));
    }
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    if is_utf16(text.as_bytes()) {
        let what = format_args!("{source}: this is UTF-16 text; expected UTF-8");
        return Err(Error::new(ErrorCode::UnexpectedFormat, what).with_field(source).with_value(&"UTF-16"));
    }
    if text.trim().is_empty() {
        return Err(Error::new(ErrorCode::ParseError, format_args!("{source}: the input is empty"))
            .with_field(source)
            .with_value(&"\"\""));
    }
    if !opens_json(text) && !text.contains('\n') && text.trim().contains('\r') {
        let what = format_args!("{source}: the lines end with carriage returns alone; expected newlines");
        return Err(Error::new(ErrorCode::UnexpectedFormat, what).with_field(source).with_value(&"\\r"));
    }
    Ok(text)
}

/// Whether bytes that were read as UTF-8 are ASCII letters of two bytes each, with the lower one first or last.
const fn is_utf16(bytes: &[u8]) -> bool {
    matches!(bytes, [first, 0, second, 0, ..] | [0, first, 0, second, ..] if *first != 0 && *second != 0)
}

/// Whether a text starts as a JSON object or list does.
pub(crate) fn opens_json(text: &str) -> bool {
    text.trim_start().starts_with(['{', '['])
}
