//! Finds the topics in files, and checks that they belong together.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    format,
    string::String,
    vec::Vec,
};

use super::{
    resources::{Declared, Resource, plain_from, strimzi_from, topicctl_from},
    yaml::documents,
};
use crate::{
    error::{Error, ErrorCode, listed},
    formats::text::{Joined, as_printed, refused},
    limits::{MAX_TOPIC_FILE_BYTES, MAX_TOPICS},
    state::DesiredTopic,
    value::{Field, Note, NoteCode, Top, Value, brief, checked_text, opens_json, quoted},
};

/// The most names of ignored fields that a note lists.
const MOST_FIELDS: usize = 20;

/// Reads the topics of one cluster from files, each given as its name and its text.
///
/// # Errors
/// Returns `PARSE_ERROR` or `LIMIT_EXCEEDED`; `INVALID_REQUEST` for a topic that is declared twice, or for topics of
/// several clusters; and the codes of invalid names, counts and configs.
pub fn parse_topics_files(files: &[(&str, &str)], notes: &mut Vec<Note>) -> Result<Vec<DesiredTopic>, Error> {
    let (mut reader, mut topics) = (TopicFiles::default(), Vec::new());
    for (source, text) in files {
        topics.append(&mut reader.read_text(source, text)?);
    }
    notes.extend(reader.notes());
    Ok(topics)
}

/// Reads the files of one call.
#[derive(Debug, Default)]
pub(crate) struct TopicFiles {
    names: BTreeSet<String>,
    /// Each label of the cluster, with the first topic that has it.
    cluster: BTreeMap<&'static str, (String, String)>,
    ignored: BTreeSet<String>,
    skipped: BTreeSet<String>,
}

impl TopicFiles {
    /// Returns whether a value is a file, as text or decoded, and not a topic of a request.
    pub(crate) fn is_file(value: &Value) -> bool {
        match value {
            Value::Text(text) => text.trim().is_empty() || text.contains([':', '\n', '[', '{']),
            _ => ["kind", "meta", "items", "topics"].iter().any(|name| value.at(name).is_some()),
        }
    }

    /// Reads a file, as text or decoded.
    pub(crate) fn read(&mut self, field: &Field<'_>) -> Result<Vec<DesiredTopic>, Error> {
        if let Value::Text(text) = field.value() {
            return self.read_text(&field.path(), text);
        }
        let mut topics = Vec::new();
        self.add(field, &mut topics).map(|()| topics)
    }

    fn read_text(&mut self, source: &str, text: &str) -> Result<Vec<DesiredTopic>, Error> {
        if text.len() > MAX_TOPIC_FILE_BYTES {
            let what = format_args!("the file has {} bytes, the limit is {MAX_TOPIC_FILE_BYTES}", text.len());
            return Err(refused(source, ErrorCode::LimitExceeded, what, &text.len()));
        }
        let text = as_printed(checked_text(source, text, MAX_TOPIC_FILE_BYTES)?);
        let documents = match opens_json(&text).then(|| Value::from_json(source, &text)) {
            Some(Ok(value)) => [(1, value)].into(),
            Some(Err(error)) if error.code() != ErrorCode::ParseError => return Err(error),
            // YAML may also start with a bracket.
            Some(Err(error)) => documents(source, &text).map_err(|_| error)?,
            None => documents(source, &text)?,
        };
        if documents.is_empty() {
            let what = "the file has no document; for no topics, write []";
            return Err(refused(source, ErrorCode::ParseError, what, &"0 documents"));
        }
        let mut topics = Vec::new();
        for (line, document) in &documents {
            self.add(&Top::of_text(source, document).field(), &mut topics).map_err(|error| {
                let has_others = documents.len() > 1;
                if has_others {
                    error.followed_by(format_args!(", in the document at line {line}"))
                } else {
                    error
                }
            })?;
        }
        Ok(topics)
    }

    fn add(&mut self, field: &Field<'_>, topics: &mut Vec<DesiredTopic>) -> Result<(), Error> {
        let has = |name| field.value().at(name).is_some();
        if let Value::List(_) = field.value() {
            return field.list("topics", MAX_TOPICS)?.try_for_each(|item| self.add(&item, topics));
        }
        let object = field.open_object("a KafkaTopic, a topic config of topicctl, or a list of topics")?;
        if let Some(name) = ["items", "topics"].into_iter().find(|name| has(name) && !has("name")) {
            let is_used = |key: &&str| [name, "apiVersion", "kind", "metadata"].contains(key);
            self.ignore(object.keys().filter(|key| !is_used(key)).map(|key| format!("{}", brief(key))));
            let items = object.required(name, "a list of topics")?;
            return items.list("topics", MAX_TOPICS)?.try_for_each(|item| self.add(&item, topics));
        }
        let read = match (has("kind") || has("apiVersion"), has("meta")) {
            (true, _) => strimzi_from,
            (_, true) => topicctl_from,
            _ => plain_from,
        };
        match read(field)? {
            Resource::Skipped(what) => drop(self.skipped.insert(what)),
            Resource::Topic(declared) => topics.push(self.accept(field, declared)?),
        }
        Ok(())
    }

    fn accept(&mut self, field: &Field<'_>, declared: Declared) -> Result<DesiredTopic, Error> {
        let Declared { topic, cluster, ignored } = declared;
        let name = &topic.name;
        let reject = |what: &str| {
            Err(refused(&field.path(), ErrorCode::InvalidRequest, what, &quoted(name)).with_topic(name))
        };
        for (what, value) in cluster {
            let (first, other) = self.cluster.entry(what).or_insert_with(|| (value.clone(), name.clone()));
            if *first != value {
                let (first, value) = (quoted(first), quoted(&value));
                return reject(&format!(
                    "its {what} is {value}, but that of topic {other} is {first}; give the topics of one cluster"
                ));
            }
        }
        if !self.names.insert(name.clone()) {
            return reject("it is declared twice");
        }
        field.check_count(self.names.len(), "topics", MAX_TOPICS)?;
        self.ignore(ignored);
        Ok(topic)
    }

    fn ignore(&mut self, fields: impl IntoIterator<Item = String>) {
        for field in fields {
            if self.ignored.len() <= MOST_FIELDS {
                self.ignored.insert(field);
            }
        }
    }

    /// Returns the notes about what was skipped.
    pub(crate) fn notes(&self) -> Vec<Note> {
        let mut notes = Vec::new();
        if !self.skipped.is_empty() {
            notes.push(Note::new(NoteCode::LinesSkipped, format_args!("skipped {}", listed(&self.skipped))));
        }
        if !self.ignored.is_empty() {
            let fields: Vec<_> = self.ignored.iter().take(MOST_FIELDS).collect();
            let more = if self.ignored.len() > MOST_FIELDS { " and more" } else { "" };
            let message = format_args!("ignored fields of topics: {}{more}", Joined(&fields, ", "));
            notes.push(Note::new(NoteCode::FieldsIgnored, message));
        }
        notes
    }
}
