//! How one kind of text is told from another.
//!
//! A text of lines is known by a line that only its tool prints. JSON is known by the keys at its top, which are looked
//! for without building anything: a file may be large, and is read once, by the reader of its kind.

use alloc::{format, string::String, vec::Vec};

use super::{
    format::Format,
    json_pieces::{Piece, json_pieces},
    line::Line,
    pasted::as_printed,
    properties::sets_server_key,
    table::Table,
};
use crate::value::{Value, opens_json};

impl Format {
    /// Finds out what a piece of JSON is that was read already.
    pub(crate) fn of_value(value: &Value) -> Option<Self> {
        of_keys(&Keys::of_value(value))
    }

    /// Detects the format of an input.
    #[must_use]
    pub fn of(text: &str) -> Option<Self> {
        let text = text.strip_prefix('\u{feff}').unwrap_or(text);
        // A log line too may start with a bracket, and so do the prompts of ZooKeeper's shell and of Red Hat's.
        let start = text.trim_start();
        let is_json = opens_json(start)
            && !start.starts_with("[2")
            && !start.starts_with("[zk: ")
            && !is_bracketed_prompt(start);
        let found = if is_json { of_json(text) } else { None };
        found.or_else(|| of_lines(text)).or_else(|| {
            // A piece of JSON between other lines.
            let (pieces, _) = json_pieces(Piece { line: 1, text });
            of_json(pieces.first()?.text)
        })
    }
}

/// Returns whether a text starts like `[user@host folder]$`.
fn is_bracketed_prompt(text: &str) -> bool {
    let user = text.strip_prefix('[').and_then(|rest| rest.split_once('@'));
    user.is_some_and(|(user, _)| {
        user.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte))
    })
}

/// What lines of text begin with that only one tool prints. Where two of them match, the first says more.
const STARTS: [(&str, Format); 9] = [
    ("Proposed partition reassignment configuration", Format::Generate),
    ("Save this to use as the --reassignment-json-file", Format::Execute),
    ("Current partition replica assignment", Format::Generate),
    ("Current partition reassignments:", Format::InFlight),
    ("No partition reassignments found", Format::InFlight),
    ("Status of partition reassignment", Format::Verify),
    ("Querying brokers for log directories", Format::LogDirs),
    ("Received log directory information", Format::LogDirs),
    ("Metadata for ", Format::Kcat),
];

/// Whose output has this line, if only one tool prints such a line. It has no blanks before it.
pub(super) fn of_line(line: &str) -> Option<Format> {
    if line.starts_with("Topic:") {
        return Some(Format::Describe);
    }
    let start = STARTS.iter().find(|(start, _)| line.starts_with(start)).map(|(_, format)| *format);
    start
        .or_else(|| endpoints_heading(line).map(|_| Format::ListEndpoints))
        .or_else(|| rpk_brokers_heading(line).map(|_| Format::RpkClusterInfo))
        .or_else(|| shown_node(line).map(|_| Format::ApiVersions))
}

/// Returns whether a text is one or more `server.properties` files, which are read as [`Format::Brokers`].
pub(crate) fn is_server_properties(text: &str) -> bool {
    if opens_json(text.trim_start_matches('\u{feff}')) {
        return false;
    }
    let text = as_printed(text);
    sets_server_key(&text) && of_lines(&text) == Some(Format::Brokers)
}

fn of_lines(text: &str) -> Option<Format> {
    let mut best = STARTS.len();
    // Not trimmed at its end: one of the starts ends with a blank.
    for line in text.lines() {
        let line = line.trim_start();
        let found = STARTS.iter().take(best).position(|(start, _)| line.starts_with(start));
        best = found.unwrap_or(best);
    }
    if let Some((_, format)) = STARTS.get(best) {
        return Some(*format);
    }
    let has = |start: &str| Line::all("", text).any(|line| line.text.starts_with(start));
    let any = |fits: fn(&str) -> bool| Line::all("", text).any(|line| fits(line.text));
    if any(|line| endpoints_heading(line).is_some()) {
        return Some(Format::ListEndpoints);
    }
    if has("Topic:") {
        return Some(Format::Describe);
    }
    if any(|line| shown_node(line).is_some()) {
        return Some(Format::ApiVersions);
    }
    if any(|line| rpk_brokers_heading(line).is_some()) {
        return Some(Format::RpkClusterInfo);
    }
    if sets_server_key(text) || Table::find(text).is_some() {
        return Some(Format::Brokers);
    }
    let is_list = |text: &str| {
        !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit() || b",: \r\n\t".contains(&byte))
    };
    let text = text.trim();
    match (is_list(text), text.contains(':')) {
        (true, true) => Some(Format::ReplicaAssignment),
        (true, false) => Some(Format::BrokerList),
        (false, _) if has("staticAssignments") => Some(Format::Topicctl),
        _ => None,
    }
}

/// The columns of `kafka-cluster list-endpoints` that not every release prints.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct EndpointColumns {
    pub pod: bool,
    pub state: bool,
}

/// The columns, if a line is the heading of `kafka-cluster list-endpoints`.
pub(crate) fn endpoints_heading(line: &str) -> Option<EndpointColumns> {
    let rest = line.strip_prefix("ID")?.trim_start().strip_prefix("HOST")?;
    let mut columns = rest.split_whitespace().peekable();
    if !(columns.next() == Some("PORT") && columns.next() == Some("RACK")) {
        return None;
    }
    let pod = columns.next_if_eq(&"POD").is_some();
    let state = columns.next_if_eq(&"STATE").is_some();
    (columns.next() == Some("ENDPOINT_TYPE") && columns.next().is_none())
        .then_some(EndpointColumns { pod, state })
}

/// Whether there is a column for racks, if a line is the heading of the brokers of `rpk cluster info`.
pub(crate) fn rpk_brokers_heading(line: &str) -> Option<bool> {
    let is = |columns: &[&str]| line.split_whitespace().eq(columns.iter().copied());
    if is(&["ID", "HOST", "PORT", "RACK"]) {
        return Some(true);
    }
    is(&["ID", "HOST", "PORT"]).then_some(false)
}

/// What stands in brackets in a line of `kafka-broker-api-versions` that shows a broker:
/// `host:9092 (id: 1 rack: a isFenced: false) -> (`.
pub(crate) fn shown_node(line: &str) -> Option<&str> {
    let (_, node) = line.split_once(" (id: ")?;
    node.rsplit_once(") -> ").map(|(node, _)| node)
}

fn of_json(text: &str) -> Option<Format> {
    of_keys(&Keys::of(text))
}

/// Returns whether a JSON object has all keys of one of these sets, which are written as in [`OBJECTS`].
pub(crate) fn has_keys(text: &str, sets: &str) -> bool {
    Keys::of(text).fit(sets)
}

/// What the top of a list has in its objects, and what the text then is: the first that fits.
const LISTS: [(&str, Format); 3] = [
    ("ID topic", Format::TopicctlPartitions),
    ("partitions", Format::State),
    ("id|nodeId|brokerId|broker|node_id|broker_id", Format::Brokers),
];
/// The same for an object. A key behind a dot stands one level down.
const OBJECTS: [(&str, Format); 18] = [
    ("podstripeSnapshot", Format::Snapshot),
    ("originating_broker|controllerid", Format::KcatJson),
    ("current proposed", Format::Generate),
    ("KafkaPartitionState", Format::CruiseControlState),
    // Brokers as other tools list them: see `tool_brokers`.
    ("hosts brokers|cluster_name brokers|Controller Brokers|data .broker_id .port", Format::Brokers),
    ("NodeInfoList|nodeInfoList", Format::Brokers),
    // A plan may have a name; without it, it is one topic.
    ("partitions .topic", Format::Reassignment),
    ("name partitions|topic partitions|topicName partitions", Format::State),
    ("partitions removing_replicas|partitions .0|listener_security_protocol_map", Format::ZooKeeper),
    ("partitions", Format::Reassignment),
    ("brokerSets", Format::BrokerSets),
    ("proposals", Format::Proposals),
    ("meta spec", Format::Topicctl),
    ("topics brokers|topics .partitions|topics .replicas|topics .leader", Format::State),
    ("topics", Format::TopicsToMove),
    ("brokers version|brokers .logDirs", Format::LogDirs),
    ("brokers|nodes", Format::Brokers),
    ("observers|replicas .count|replicas version", Format::PlacementConstraints),
];

/// What other tools print and nothing here reads, though some looks like one of the above. The order of replicas says who
/// is the preferred leader: a tool that sorts them hides it.
const UNREAD: [(&str, &str); 5] = [
    ("apiVersion kind", "a Kubernetes resource (Strimzi node pools define pods)"),
    (
        "data .partition_id|data .topic_name",
        "a topic list from Confluent's REST API, which shows the replicas of one partition at a time",
    ),
    ("Name Partitions", "a topic list from kafkactl, which sorts replicas and so hides preferred leaders"),
    (
        ".Topic .Partitions",
        "a topic list from franz-go, which may sort replicas and so hide preferred leaders",
    ),
    (
        "summary partitions",
        "the output of rpk topic describe, which sorts replicas and so hides preferred leaders",
    ),
];

fn of_keys(keys: &Keys<'_>) -> Option<Format> {
    if unread(keys).is_some() {
        return None;
    }
    let known: &[(&str, Format)] = if keys.is_list { &LISTS } else { &OBJECTS };
    known.iter().find(|(marks, _)| keys.fit(marks)).map(|(_, format)| *format)
}

fn unread(keys: &Keys<'_>) -> Option<&'static str> {
    UNREAD.iter().find(|(marks, _)| keys.fit(marks)).map(|(_, what)| *what)
}

/// What JSON is that another tool printed and nothing here reads.
pub(super) fn unread_json(text: &str) -> Option<&'static str> {
    if opens_json(text.trim_start()) { unread(&Keys::of(text)) } else { None }
}

/// The same, of a piece that was read already.
pub(super) fn unread_value(value: &Value) -> Option<&'static str> {
    unread(&Keys::of_value(value))
}

/// Returns the key in [`OBJECTS`] that a key with JSON escapes spells, if any.
fn unescaped_mark(key: &str) -> Option<&'static str> {
    let key: String = serde_json::from_str(&format!("\"{key}\"")).ok()?;
    OBJECTS.iter().flat_map(|(marks, _)| marks.split(['|', ' ', '.'])).find(|mark| *mark == key)
}

const MOST: usize = 64;

/// The keys of a piece of JSON, each once: of its own objects, and of those one level down.
///
/// For a list, its items are the first level. Few are kept, however long the text is.
pub(crate) struct Keys<'t> {
    pub(crate) is_list: bool,
    first: Vec<&'t str>,
    second: Vec<&'t str>,
}

impl<'t> Keys<'t> {
    /// Returns whether there are all keys of one of these sets. `|` separates the sets, and a blank their keys. A key
    /// behind a dot is one level down.
    pub(crate) fn fit(&self, marks: &str) -> bool {
        let has = |name: &str| match name.strip_prefix('.') {
            Some(name) => self.second.contains(&name),
            None => self.first.contains(&name),
        };
        marks.split('|').any(|all| all.split(' ').all(has))
    }

    pub(crate) fn of_value(value: &'t Value) -> Self {
        let (mut first, mut second) = (Vec::new(), Vec::new());
        let is_list = matches!(value, Value::List(_));
        // The object's own, or those of a list's first item.
        let entries = |value: &'t Value| {
            let object = match value {
                Value::List(items) => items.first(),
                other => Some(other),
            };
            object.map(Value::entries).unwrap_or_default().iter().take(MOST)
        };
        for (key, value) in entries(value) {
            first.push(key.as_str());
            for (key, _) in entries(value) {
                second.push(key.as_str());
            }
        }
        Self { is_list, first, second }
    }

    pub(crate) fn of(text: &'t str) -> Self {
        let is_list = text.trim_start().starts_with('[');
        let mut keys = Self { is_list, first: Vec::new(), second: Vec::new() };
        let (mut objects, mut start, mut is_escaped) = (0_usize, None, false);
        let mut last = "";
        for (at, byte) in text.bytes().enumerate() {
            match (byte, start) {
                (_, Some(_)) if is_escaped => is_escaped = false,
                (b'\\', Some(_)) => is_escaped = true,
                (b'"', Some(from)) => {
                    last = text.get(from..at).unwrap_or_default();
                    start = None;
                }
                (b'"', None) => start = Some(at + 1),
                (b'{', None) => objects += 1,
                (b'}', None) => objects = objects.saturating_sub(1),
                (b':', None) => {
                    let level = match objects {
                        1 => &mut keys.first,
                        2 => &mut keys.second,
                        _ => continue,
                    };
                    if last.contains('\\') && level.len() < MOST {
                        last = unescaped_mark(last).unwrap_or_default();
                    }
                    if level.len() < MOST && !level.contains(&last) {
                        level.push(last);
                    }
                }
                _ => {}
            }
        }
        keys
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_in_texts_and_deeper_down_do_not_count() {
        let keys = Keys::of(r#"{"a": "\"b\": {", "c": [{"d": {"e": 1}}], "c": 2}"#);
        assert_eq!((keys.first, keys.second), (["a", "c"].into(), ["d"].into()));
    }
}
