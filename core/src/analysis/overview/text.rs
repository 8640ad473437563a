//! Joins the lines of an overview into a text that fits a screen, however large the result is.

use alloc::{format, string::String, vec::Vec};

const MAX_LINES: usize = 40;
const MAX_BYTES: usize = 10_000;
const MAX_LINE_BYTES: usize = 800;
/// The space that is kept for the line that counts the omitted ones.
const OMISSION_BYTES: usize = 80;

/// Returns a text as one line of limited length. The names in it come from a cluster, and may contain anything.
pub(super) fn one_line(text: &str) -> String {
    let mut line = String::new();
    for letter in text.chars() {
        if line.len() >= MAX_LINE_BYTES {
            line.push_str("...");
            break;
        }
        if letter.is_control() || matches!(letter, '\u{2028}' | '\u{2029}') {
            line.extend(letter.escape_default());
        } else {
            line.push(letter);
        }
    }
    line
}

/// Returns a text, or as many of its words as fit into `bytes`.
pub(super) fn shortened(text: &str, bytes: usize) -> String {
    let end = text.match_indices(' ').map(|(at, _)| at).take_while(|at| *at <= bytes).last();
    match end.filter(|_| text.len() > bytes).and_then(|end| text.get(..end)) {
        Some(start) => format!("{}...", start.trim_end_matches([',', ':'])),
        None => text.into(),
    }
}

/// Joins as many of `lines` as fit above `last`. That is never omitted, because it says what is unknown.
pub(super) fn one_screen(lines: &[String], last: &[String]) -> String {
    let mut bytes = OMISSION_BYTES + last.iter().map(|line| line.len() + 1).sum::<usize>();
    let mut shown = Vec::new();
    for (at, line) in lines.iter().enumerate() {
        let line = one_line(line);
        let left = lines.len() - at;
        bytes += line.len() + 1;
        if bytes > MAX_BYTES || (left > 1 && at + last.len() + 1 >= MAX_LINES) {
            shown.push(format!("and {left} more, in the result's fields"));
            break;
        }
        shown.push(line);
    }
    shown.extend_from_slice(last);
    shown.join("\n")
}

#[cfg(test)]
mod tests {
    use alloc::vec;

    use super::*;

    #[test]
    fn a_text_has_at_most_40_lines_and_keeps_the_last() {
        for (count, before_last) in [(39, "line"), (40, "and 2 more, in the result's fields")] {
            let text = one_screen(&vec!["line".into(); count], &["unknown".into()]);
            assert_eq!(text.lines().skip(38).collect::<Vec<_>>(), [before_last, "unknown"]);
        }
    }

    #[test]
    fn long_lines_are_cut_and_then_omitted() {
        let text = one_screen(&vec!["é".repeat(5000); 30], &[]);
        assert!(text.len() <= MAX_BYTES && text.ends_with("é...\nand 18 more, in the result's fields"));
    }

    #[test]
    fn a_name_adds_no_line() {
        assert_eq!(one_line("é\n\r\u{1b}\u{85}\u{2028}"), r"é\n\r\u{1b}\u{85}\u{2028}");
    }
}
