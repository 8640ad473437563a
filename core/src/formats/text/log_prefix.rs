//! Removes what `kubectl logs`, `docker compose logs` and the journal put before each line.

use alloc::string::String;

/// The lines at the start of a text in which a prefix must occur. A prompt or two may come first.
const FIRST_LINES: usize = 5;

type Strip = fn(&str) -> Option<&str>;

/// Returns the text without a prefix that most of its lines have, or `None` if there is none.
pub(super) fn without_prefix(text: &str) -> Option<String> {
    let lines = || text.lines().filter(|line| !line.trim().is_empty());
    let is_common = |strip: &Strip| {
        // A table with two columns can look like a service's name and its log, but its cells are single words.
        let has_content = |line| strip(line).is_some_and(|rest| rest.trim().contains([' ', '\t', ':', ',']));
        lines().take(FIRST_LINES).any(|line| strip(line).is_some())
            && lines().any(has_content)
            && 2 * lines().filter_map(strip).count() > lines().count()
    };
    let strip = [pod, service, journal, timestamp].into_iter().find(is_common)?;
    Some(text.split_inclusive('\n').map(|line| strip(line).unwrap_or(line)).collect())
}

fn after_space(rest: &str) -> &str {
    rest.strip_prefix(' ').unwrap_or(rest)
}

/// Returns whether a text starts like a pattern, in which `9` stands for any digit.
fn has_shape(text: &str, pattern: &str) -> bool {
    let fits = |(byte, wanted): (u8, u8)| if wanted == b'9' { byte.is_ascii_digit() } else { byte == wanted };
    text.len() >= pattern.len() && text.bytes().zip(pattern.bytes()).all(fits)
}

/// `[pod/kafka-0/kafka] `
fn pod(line: &str) -> Option<&str> {
    line.strip_prefix("[pod/")?.split_once(']').map(|(_, rest)| after_space(rest))
}

/// `kafka-1  | `
fn service(line: &str) -> Option<&str> {
    let rest =
        line.trim_start_matches(|letter: char| letter.is_ascii_alphanumeric() || "._-".contains(letter));
    let rest = rest.strip_prefix(' ')?.trim_start_matches(' ').strip_prefix('|')?;
    (line.starts_with(|first: char| first.is_ascii_alphabetic()) && !rest.contains(" | "))
        .then(|| after_space(rest))
}

/// `Dec 01 10:00:00 host sh[77]: `, or the same with an ISO timestamp.
fn journal(line: &str) -> Option<&str> {
    let short = || {
        let has_month = line.get(..3)?.bytes().all(|byte| byte.is_ascii_alphabetic());
        let time = line.get(7..).filter(|time| has_month && has_shape(time, "99:99:99"))?;
        time.split_once(' ').map(|(_, rest)| rest)
    };
    let (host, rest) = short().or_else(|| timestamp(line))?.split_once(' ')?;
    let (program, rest) = rest.split_once(':')?;
    // `timestamp` takes the lines in which output follows the time.
    let is_program = !program.contains(char::is_whitespace) && (program.ends_with(']') || short().is_some());
    (is_program && !host.is_empty() && !host.contains([':', '\t'])).then(|| after_space(rest))
}

/// `2026-12-01T10:00:00.123456789Z `, which a container runtime's log file follows with `stdout F `.
fn timestamp(line: &str) -> Option<&str> {
    let time = Some(line).filter(|line| has_shape(line, "9999-99-99T99:99:99"))?;
    let rest = time.trim_start_matches(|letter: char| letter.is_ascii_digit() || "TZ:.+-".contains(letter));
    let rest =
        Some(rest).filter(|rest| rest.is_empty() || rest.starts_with([' ', '\r', '\n'])).map(after_space)?;
    Some(rest.strip_prefix("stdout F").map_or(rest, after_space))
}
