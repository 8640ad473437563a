//! The topics that `kafka-reassign-partitions --generate` takes with `--topics-to-move-json-file`.
//!
//! ```json
//! {"version":1,"topics":[{"topic":"orders"},{"topic":"pay-ments.v1"}]}
//! ```
//!
//! Kafka's tool reads a plan given here as a list of no topics, and succeeds. Both are versioned JSON with topic names,
//! so the swap is easily made: it is an error here, as is a list without a topic.

use alloc::{borrow::ToOwned as _, collections::BTreeSet, format, string::String, vec::Vec};
use core::fmt::Write as _;

use super::{
    records::{Ignored, topic_name, versioned},
    text::{Format, Wanted, invalid, read_as, unexpected},
};
use crate::{
    error::{Error, ErrorCode},
    findings::Finding,
    limits::MAX_TOPICS,
    value::{Field, Value, quoted},
};

const NAME: &str = "topics to move";

/// Reads the topics, in input order. A missing version defaults to 1, as in Kafka's tool. Unknown fields are skipped
/// with a note.
///
/// # Errors
/// Returns `PARSE_ERROR` for invalid JSON; `UNEXPECTED_FORMAT` for another format, such as a plan; `INVALID_REQUEST`
/// for an invalid field, for a topic listed twice, or for an empty list; `INVALID_TOPIC_EXCEPTION` for an invalid name.
pub fn parse_topics_to_move(
    source: &str,
    text: &str,
    notes: &mut Vec<Finding>,
) -> Result<Vec<String>, Error> {
    read_as(source, text, &WANTED, notes, topics_to_move_from)
}

pub(crate) const WANTED: Wanted<'_> = Wanted { key: "topics", name: NAME, known_lines: &[] };

/// Reads the same as plain data.
///
/// # Errors
/// As [`parse_topics_to_move`].
pub(crate) fn topics_to_move_from(field: &Field<'_>, notes: &mut Vec<Finding>) -> Result<Vec<String>, Error> {
    if matches!(field.value(), Value::Map(_))
        && let Some(format) = Format::of_value(field.value()).filter(|format| *format != Format::TopicsToMove)
    {
        return Err(unexpected(&field.path(), format.what(), NAME));
    }
    let mut ignored = Ignored::default();
    let what = "an object {version, topics}";
    let list = versioned(field, what, "topics", "a list of topics", &mut ignored)?;
    let mut topics = Vec::new();
    for entry in list.list("topics", MAX_TOPICS)? {
        let object = entry.open_object("a topic {topic}")?;
        ignored.all_but(&object, &["topic"]);
        topics.push(topic_name(&object.required("topic", "the topic's name")?)?.to_owned());
    }
    if topics.is_empty() {
        return Err(list.error(
            ErrorCode::InvalidRequest,
            format_args!("the topic list is empty; expected at least one topic"),
        ));
    }
    let mut seen = BTreeSet::new();
    if let Some((at, name)) = (0..).zip(&topics).find(|(_, topic)| !seen.insert(topic.as_str())) {
        let what = format_args!("topic {name} is listed twice; expected it once");
        return Err(invalid(&format!("{}[{at}]", list.path()), what, &quoted(name)));
    }
    ignored.note(notes);
    Ok(topics)
}

/// Formats a topics-to-move file as compact JSON. Names must be valid in Kafka, so that they need no escaping.
#[must_use]
pub fn topics_to_move_json(topics: &[String]) -> String {
    let mut text = String::from(r#"{"version":1,"topics":["#);
    for (at, topic) in topics.iter().enumerate() {
        let comma = if at == 0 { "" } else { "," };
        // Writing into a string cannot fail.
        let _ = write!(text, r#"{comma}{{"topic":"{topic}"}}"#);
    }
    text.push_str("]}");
    text
}
