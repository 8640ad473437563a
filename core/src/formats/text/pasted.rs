//! Text as it comes back from people: a mail has put `> ` before each line, a web page no-break spaces between words.

use alloc::{borrow::Cow, string::String};

use super::log_prefix::without_prefix;

/// How often a mail may have been answered.
const MOST_LEVELS: usize = 9;

/// The text as the tool printed it. Numbers of lines stay the same.
pub(crate) fn as_printed(text: &str) -> Cow<'_, str> {
    let text = unquoted(text);
    // In JSON such a space may belong to a name.
    if text.contains('\u{a0}') && !(text.contains('{') && text.contains('"')) {
        return Cow::Owned(text.replace('\u{a0}', " "));
    }
    text
}

/// Returns the text without the quotation marks of a mail and the prefixes of a log.
fn unquoted(text: &str) -> Cow<'_, str> {
    let mut text = Cow::Borrowed(text);
    for _ in 0..MOST_LEVELS {
        let Some(once_less) = without_marks(&text).or_else(|| without_prefix(&text)) else { break };
        text = Cow::Owned(once_less);
    }
    text
}

fn without_marks(text: &str) -> Option<String> {
    let is_quoted = |line: &str| line.starts_with('>') || line.trim().is_empty();
    if !text.trim_start().starts_with('>') || !text.lines().all(is_quoted) {
        return None;
    }
    let mut unquoted = String::with_capacity(text.len());
    for line in text.split_inclusive('\n') {
        let line = line.strip_prefix('>').unwrap_or(line);
        unquoted.push_str(line.strip_prefix(' ').unwrap_or(line));
    }
    Some(unquoted)
}

#[cfg(test)]
mod tests {
    use super::unquoted;

    #[test]
    fn marks_are_taken_off_where_all_lines_have_them() {
        assert_eq!(unquoted("> a: 1\n>\n>   b\n\n> c"), "a: 1\n\n  b\n\nc");
        assert_eq!(unquoted("> > a\n>> b\n"), "a\nb\n");
        for text in ["", "a\n> b", "> a\nb", "a > b"] {
            assert_eq!(unquoted(text), text);
        }
    }
}
