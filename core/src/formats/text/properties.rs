//! The syntax of Java's properties files, and the keys that identify a Kafka `server.properties`.

use alloc::{borrow::Cow, format, string::String, vec::Vec};

use super::line::Line;
pub(crate) use crate::state::{BROKER_POD, BROKER_RACK};
use crate::value::opens_json;

pub(crate) const NODE_ID: &str = "node.id";
pub(crate) const BROKER_ID: &str = "broker.id";
pub(crate) const PROCESS_ROLES: &str = "process.roles";
pub(crate) const CANARY_POD: &str = "canary.pod.name";
pub(crate) const CANARY_INTERVAL: &str = "canary.partition.interval";

/// The keys that are read. The values of other keys may be secrets, and must not appear in messages.
pub(crate) const KEYS: [&str; 7] =
    [NODE_ID, BROKER_ID, PROCESS_ROLES, BROKER_RACK, BROKER_POD, CANARY_POD, CANARY_INTERVAL];

const BLANKS: [char; 3] = [' ', '\t', '\u{c}'];

/// Returns whether a line sets one of [`KEYS`]. A table heading such as `node.id<tab>rack` does not.
pub(super) fn sets_server_key(text: &str) -> bool {
    let sets = |line: &str, key: &str| {
        let Some(rest) = line.strip_prefix(key) else { return false };
        let value = rest.trim_start_matches(BLANKS);
        value.starts_with(['=', ':'])
            || (value.len() < rest.len() && value.starts_with(|it: char| it.is_ascii_digit()))
    };
    !opens_json(text) && text.lines().map(content).any(|line| KEYS.iter().any(|key| sets(line, key)))
}

/// Removes indentation, and the byte order mark that each concatenated file may have.
fn content(line: &str) -> &str {
    line.trim_start_matches('\u{feff}').trim_start_matches(BLANKS)
}

/// A key and its value.
pub(crate) struct Property {
    /// The first line, counted from the start of its file.
    pub line: u32,
    pub key: String,
    /// The value, or `None` if it has a malformed `\u` escape.
    pub value: Option<String>,
    /// Whether it continues over several lines.
    pub is_continued: bool,
}

impl Property {
    /// Returns the position for errors, without the text of the line.
    pub(crate) fn at<'a>(&'a self, source: &'a str) -> Line<'a> {
        Line { source, number: self.line, text: "" }
    }
}

/// The properties of one file, in order.
#[derive(Default)]
pub(crate) struct PropertiesFile<'t> {
    /// The name in the file's heading, if it has one.
    pub name: Option<&'t str>,
    pub properties: Vec<Property>,
}

/// Parses properties as `java.util.Properties` does. A heading `==> NAME <==`, as `tail` prints it, starts a new file.
pub(crate) fn properties_files(text: &str) -> Vec<PropertiesFile<'_>> {
    let (mut files, mut file) = (Vec::new(), PropertiesFile::default());
    let (mut lines, mut number) = (text.lines().map(content).peekable(), 0_u32);
    while let Some(line) = lines.next() {
        number = number.saturating_add(1);
        if let Some(name) = heading(line) {
            files.push(file);
            (file, number) = (PropertiesFile { name: Some(name), properties: Vec::new() }, 0);
        } else if !line.is_empty() && !line.starts_with(['#', '!']) {
            let (first, mut whole, mut last) = (number, Cow::Borrowed(line), line);
            while last.bytes().rev().take_while(|byte| *byte == b'\\').count() % 2 == 1 {
                whole.to_mut().pop();
                let Some(next) = lines.next_if(|next| heading(next).is_none()) else { break };
                whole.to_mut().push_str(next);
                (last, number) = (next, number.saturating_add(1));
            }
            let (key, value) = split(&whole);
            let (key, value) = (unescaped(key).unwrap_or_default(), unescaped(value));
            file.properties.push(Property { line: first, key, value, is_continued: number > first });
        }
    }
    files.push(file);
    files
}

fn heading(line: &str) -> Option<&str> {
    line.trim_start_matches(['#', ' ']).strip_prefix("==> ")?.trim_end().strip_suffix(" <==")
}

/// Splits a line at the first `=`, `:` or blank that is not escaped.
fn split(line: &str) -> (&str, &str) {
    let mut is_escaped = false;
    let end = line.char_indices().find(|(_, letter)| {
        let ends = !is_escaped && (matches!(letter, '=' | ':') || BLANKS.contains(letter));
        is_escaped = !is_escaped && *letter == '\\';
        ends
    });
    let (key, rest) = end.and_then(|(at, _)| line.split_at_checked(at)).unwrap_or((line, ""));
    let rest = rest.trim_start_matches(BLANKS);
    (key, rest.strip_prefix(['=', ':']).unwrap_or(rest).trim_start_matches(BLANKS))
}

fn unescaped(text: &str) -> Option<String> {
    let (mut units, mut letters) = (Vec::new(), text.chars());
    while let Some(mut letter) = letters.next() {
        if letter == '\\' {
            letter = match letters.next()? {
                'u' => {
                    let unit =
                        (0..4).try_fold(0, |unit, _| Some(unit * 16 + letters.next()?.to_digit(16)?))?;
                    units.push(u16::try_from(unit).ok()?);
                    continue;
                }
                't' => '\t',
                'n' => '\n',
                'r' => '\r',
                'f' => '\u{c}',
                other => other,
            };
        }
        units.extend_from_slice(letter.encode_utf16(&mut [0; 2]));
    }
    String::from_utf16(&units).ok()
}

/// Escapes a value. The result is ASCII, because Kafka reads the file as ISO 8859-1.
pub(crate) fn escaped(value: &str) -> String {
    let escape = |unit: u16| match u8::try_from(unit).map(char::from) {
        Ok(letter @ ('\\' | '=' | ':' | '#' | '!')) => format!("\\{letter}"),
        Ok(letter @ ' '..='~') => letter.into(),
        _ => format!("\\u{unit:04X}"),
    };
    value.encode_utf16().map(escape).collect()
}

/// Trims a value as Kafka's `ConfigDef` does.
pub(crate) fn trimmed(value: &str) -> &str {
    value.trim_matches(|letter| letter <= ' ')
}
