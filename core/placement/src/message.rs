//! How names and lists are shown in a message, which may be printed to a terminal or a log.
//!
//! Names come from outside: they may be as long as 32 KiB, or have control characters in them. So each is cut, and
//! escaped where it has to be.

use alloc::{borrow::Cow, format};
use core::fmt::{self, Write as _};

/// Characters of a name that are shown.
const LONGEST_SHOWN: usize = 60;
/// Items of a list that are shown.
const MOST_LISTED: usize = 12;

/// Truncates a string to the length of a line.
#[must_use]
pub fn cut(text: &str) -> Cow<'_, str> {
    match text.char_indices().nth(LONGEST_SHOWN) {
        None => text.into(),
        Some((end, _)) => format!("{}...", text.get(..end).unwrap_or(text)).into(),
    }
}

/// Truncates a name to the length of a line and escapes control characters.
///
/// ```
/// use podstripe_placement::message::brief;
/// assert_eq!(brief("canary").to_string(), "canary");
/// assert_eq!(brief("a\nb").to_string(), "a\\nb");
/// ```
#[must_use]
pub const fn brief(text: &str) -> Brief<'_> {
    Brief(text)
}

/// The return type of [`brief`].
#[derive(Clone, Copy, Debug)]
pub struct Brief<'t>(&'t str);

impl fmt::Display for Brief<'_> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = cut(self.0);
        if !text.contains(char::is_control) {
            return formatter.write_str(&text);
        }
        for letter in text.chars() {
            write!(formatter, "{}", letter.escape_default())?;
        }
        Ok(())
    }
}

/// Truncates a name to the length of a line and quotes it as a JSON string.
///
/// ```
/// use podstripe_placement::message::quoted;
/// assert_eq!(quoted("say \"a\"\u{1}").to_string(), r#""say \"a\"\u0001""#);
/// ```
#[must_use]
pub const fn quoted(text: &str) -> Quoted<'_> {
    Quoted(text)
}

/// The return type of [`quoted`].
#[derive(Clone, Copy, Debug)]
pub struct Quoted<'t>(&'t str);

impl fmt::Display for Quoted<'_> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_char('"')?;
        for letter in cut(self.0).chars() {
            match letter {
                '"' => formatter.write_str("\\\"")?,
                '\\' => formatter.write_str("\\\\")?,
                '\n' => formatter.write_str("\\n")?,
                '\r' => formatter.write_str("\\r")?,
                '\t' => formatter.write_str("\\t")?,
                '\u{8}' => formatter.write_str("\\b")?,
                '\u{c}' => formatter.write_str("\\f")?,
                '\0'..='\u{1f}' => write!(formatter, "\\u{:04x}", u32::from(letter))?,
                _ => formatter.write_char(letter)?,
            }
        }
        formatter.write_char('"')
    }
}

/// Formats a list for a message: `a, b, c`, and after twelve items `... (20 in all)`.
///
/// ```
/// use podstripe_placement::message::listed;
/// assert_eq!(listed([1, 2, 3]).to_string(), "1, 2, 3");
/// assert!(listed(0..20).to_string().ends_with("10, 11, ... (20 in all)"));
/// ```
pub fn listed<I: IntoIterator>(items: I) -> Listed<I::IntoIter> {
    Listed(items.into_iter())
}

/// The return type of [`listed`].
#[derive(Clone, Debug)]
pub struct Listed<I>(I);

impl<I: Iterator<Item: fmt::Display> + Clone> fmt::Display for Listed<I> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut items = self.0.clone();
        for index in 0..MOST_LISTED {
            let Some(item) = items.next() else { return Ok(()) };
            write_item(formatter, index, &item)?;
        }
        write_total(formatter, items.count())
    }
}

// These two are not generic, because messages list many types.
#[inline(never)]
fn write_item(formatter: &mut fmt::Formatter<'_>, index: usize, item: &dyn fmt::Display) -> fmt::Result {
    let comma = if index > 0 { ", " } else { "" };
    write!(formatter, "{comma}{item}")
}

#[inline(never)]
fn write_total(formatter: &mut fmt::Formatter<'_>, omitted: usize) -> fmt::Result {
    if omitted == 0 { Ok(()) } else { write!(formatter, ", ... ({} in all)", MOST_LISTED + omitted) }
}
