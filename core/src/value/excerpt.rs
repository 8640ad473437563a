//! How much of a rejected text an error or a note may repeat. A file that was given by mistake may hold secrets.

use alloc::{borrow::Cow, format, string::String};

use super::quoted;

/// A text with blanks or commas is shown whole up to this many bytes.
const LONGEST_PHRASE: usize = 12;
/// The length from which a run of letters and digits may be a key or a token.
const SHORTEST_TOKEN: usize = 16;

/// Returns the start of a text, up to where a secret could begin.
///
/// A secret follows its name and a separator, as in properties, YAML, URLs and CSV. Or it stands alone, as a token or
/// as a line of a file. A mistyped word or number is none of these, and is returned whole.
pub(crate) fn excerpt(text: &str) -> Cow<'_, str> {
    if !text.contains(char::is_alphabetic) {
        return text.into();
    }
    let is_long = text.len() > LONGEST_PHRASE;
    let is_separator = |it: char| "=:".contains(it) || is_long && (it.is_whitespace() || ",;".contains(it));
    let start = text.split_inclusive(is_separator).next().unwrap_or_default();
    let is_token = |run: &str| {
        let has = |kind: fn(&u8) -> bool| run.as_bytes().iter().filter(|byte| kind(byte)).count();
        let (digits, capitals) = (has(u8::is_ascii_digit), has(u8::is_ascii_uppercase));
        // A name in camel case has fewer capitals.
        run.len() >= SHORTEST_TOKEN && (digits > 0 || capitals * 4 > run.len())
    };
    if text.contains('\n') || start.split(|it: char| !it.is_ascii_alphanumeric() && it != '+').any(is_token) {
        "...".into()
    } else if start.len() < text.len() {
        format!("{start}...").into()
    } else {
        text.into()
    }
}

/// Quotes the [`excerpt`] of a text.
pub(crate) fn shown(text: &str) -> String {
    format!("{}", quoted(&excerpt(text)))
}
