//! Finds the topics in files, and checks that they belong together.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    format,
    string::String,
    vec::Vec,
};

use super::{
    declared::Declared,
    foreign::unclear,
    kustomize::{Kustomizations, normalized},
    layout::{CONVERT, Layout, Origin, children, is_resource},
    resources::{strimzi_from, topicctl_from},
    spellings::{Meaning, expected_instead, mentions},
    yaml::{Document, documents},
};
use crate::{
    error::{Error, ErrorCode},
    findings::{Finding, FindingCode},
    formats::text::{Joined, as_printed, file_name_error, is_file_name, refused},
    limits::{MAX_NAME_BYTES, MAX_TOPIC_FILE_BYTES, MAX_TOPICS},
    state::{DesiredTopic, name_fault},
    value::{Field, Top, Value, brief, checked_text, excerpt, opens_json, quoted, shown},
};

/// The most names that a note lists.
const MOST_NAMES: usize = 20;
const RENDER: &str = "render the template first, for example with helm template or envsubst, and pass its output as the topics";

/// Reads the topics of one cluster from files, each given as its name and its text.
///
/// # Errors
/// Returns `PARSE_ERROR` or `LIMIT_EXCEEDED`; `INVALID_REQUEST` for an unsupported layout, a topic that is declared twice,
/// or topics of several clusters; and the codes of invalid names, counts and configs.
pub fn parse_topics_files(
    files: &[(&str, &str)],
    notes: &mut Vec<Finding>,
) -> Result<Vec<DesiredTopic>, Error> {
    let mut reader = TopicFiles::default();
    for (source, text) in files {
        reader.read_text(source, text, None)?;
    }
    notes.extend(reader.finish()?);
    Ok(reader.topics)
}

/// A label of the cluster, with the first topic that has it.
#[derive(Debug)]
struct Label {
    what: &'static str,
    value: String,
    topic: String,
}

/// Reads the files of one call.
#[derive(Debug, Default)]
pub(crate) struct TopicFiles {
    /// The topics that have not been returned yet.
    topics: Vec<DesiredTopic>,
    names: BTreeSet<String>,
    /// The topics that a list of other things names, each with the error to return unless a file declares it.
    owned: BTreeMap<String, Error>,
    /// The size of all configs, which the defaults of a file multiply.
    config_bytes: usize,
    cluster: Vec<Label>,
    kustomizations: Kustomizations,
    /// Whether any document has a supported layout or is a resource.
    has_documents: bool,
    ignored: BTreeSet<String>,
    skipped: BTreeSet<String>,
    skipped_files: BTreeSet<String>,
}

impl TopicFiles {
    /// Returns whether a value is a file, as text or decoded, and not a topic of a request.
    pub(crate) fn is_file(value: &Value) -> bool {
        match value {
            Value::Text(text) => {
                text.trim().is_empty() || text.contains([':', '\n', '[', '{']) || is_path(text)
            }
            _ => ["kind", "meta", "items", "topics", "pathInFolder"]
                .iter()
                .any(|name| value.at(name).is_some()),
        }
    }

    /// Reads a file: its text, its decoded data, or `{pathInFolder, text}`.
    pub(crate) fn read(&mut self, field: &Field<'_>) -> Result<Vec<DesiredTopic>, Error> {
        if let Value::Text(text) = field.value() {
            if is_file_name(text) {
                return Err(file_name_error(&field.path(), text));
            }
            self.read_text(&field.path(), text, None)?;
        } else if field.value().at("pathInFolder").is_some() {
            let file = field.object("a file of a folder", &["pathInFolder", "text"])?;
            let path = file.text("pathInFolder", "a path", MAX_NAME_BYTES)?;
            match file.get("text")?.as_ref().map(Field::value) {
                Some(Value::Text(text)) => self.read_text(&field.path(), text, Some(path))?,
                _ => drop(self.skipped_files.insert(path.into())),
            }
        } else {
            self.add(field, Origin { path: None, templates: &BTreeSet::new() })?;
        }
        Ok(core::mem::take(&mut self.topics))
    }

    fn read_text(&mut self, source: &str, text: &str, path: Option<&str>) -> Result<(), Error> {
        // A neighbour of the topics may be empty, or the template of another resource.
        let is_unrelated =
            || text.trim().is_empty() || text.contains("apiVersion:") && !mentions(text, "topic partition");
        let documents = match (parsed(source, text), path) {
            (Err(_), Some(_)) if is_unrelated() => Vec::new(),
            (documents, _) => documents?,
        };
        if let Some(path) = path {
            self.kustomizations.add_file(path, &documents)?;
        }
        if documents.is_empty() {
            let what = "the file has no document; for no topics, write []";
            self.skipped_files.insert(
                path.ok_or_else(|| refused(source, ErrorCode::ParseError, what, &"0 documents"))?.into(),
            );
        }
        let before = self.names.len();
        for Document { line, value, templates } in &documents {
            self.add(&Top::of_text(source, value).field(), Origin { path, templates }).map_err(
                |mut error| {
                    if documents.len() > 1 {
                        error = error.followed_by(format_args!(", in the document at line {line}"));
                    }
                    if error.value().is_some_and(|it| it.starts_with('"') && it.contains('{')) {
                        error = error.followed_by(format_args!("; {RENDER}"));
                    }
                    error
                },
            )?;
        }
        if let Some(path) = path.filter(|_| self.names.len() > before) {
            self.kustomizations.with_topics.insert(normalized(path));
            if self.skipped_files.remove(path) {
                self.skipped.insert(format!("the documents without topics in {path}"));
            }
        }
        Ok(())
    }

    fn add(&mut self, field: &Field<'_>, origin: Origin<'_>) -> Result<(), Error> {
        let none = Declared::new(String::new());
        match origin.layout_of(field)? {
            Layout::List(list) => {
                let items: Vec<_> = list.list("topics", MAX_TOPICS)?.collect();
                let is_plain = items.iter().any(|item| origin.is_topic(item.value()));
                self.has_documents |= items.is_empty();
                for item in &items {
                    if is_plain && !is_document(item.value()) {
                        self.accept(item, origin.plain_from("", item)?, &none)?;
                    } else {
                        self.add(item, origin)?;
                    }
                }
                return origin.require_topics(if is_plain { &items } else { &[] });
            }
            Layout::Strimzi => {
                let declared = strimzi_from(field, origin)?;
                if declared.has_resource_name {
                    self.kustomizations.renamable.insert(normalized(origin.path.unwrap_or_default()));
                }
                self.accept(field, declared, &none)?;
            }
            Layout::Topicctl => match topicctl_from(field, origin)? {
                Some(declared) => self.accept(field, declared, &none)?,
                None => drop(self.skipped.insert("topicctl's configs of clusters and ACLs".into())),
            },
            Layout::Kustomization => {
                self.skipped.insert("resources of kind Kustomization".into());
                return self.kustomizations.add(field, origin.path);
            }
            Layout::Topic => {
                self.accept(field, origin.plain_from("", field)?, &none)?;
                origin.require_topics(&[*field])?;
            }
            Layout::Keyed(topics) => {
                self.add_plain(&topics, origin.defaults_in(field, false)?, origin, false)?;
            }
            Layout::Named => {
                self.add_plain(field, origin.defaults_in(field, true)?, origin, true)?;
                origin.require_topics(&[*field])?;
            }
            Layout::Owned(topics) => {
                for (_, name) in children(&topics) {
                    let text = name.text("a topic's name", MAX_NAME_BYTES)?;
                    // A pattern names no topic, but a template does.
                    if name_fault(text).is_none() || text.contains("${") || text.contains("{{") {
                        self.owned.entry(text.into()).or_insert_with(|| unclear(&name));
                    }
                }
                self.skipped_files.extend(origin.path.map(Into::into));
                return Ok(());
            }
            Layout::Resource(kind) => drop(self.skipped.insert(format!("resources of kind {}", brief(kind)))),
            Layout::Other(what) => {
                let Some(path) = origin.path.filter(|_| !origin.promises_topics()) else {
                    let what = format_args!("this is {what}; if it has topics, {CONVERT}");
                    return Err(field.error(ErrorCode::InvalidRequest, what).with_value(&"no topics"));
                };
                self.skipped_files.insert(path.into());
                return Ok(());
            }
        }
        self.has_documents = true;
        Ok(())
    }

    fn add_plain(
        &mut self,
        topics: &Field<'_>,
        mut defaults: Declared<'_>,
        origin: Origin<'_>,
        has_defaults: bool,
    ) -> Result<(), Error> {
        if !matches!(topics.value(), Value::Map(_)) {
            topics.list("topics", MAX_TOPICS).map(drop)?;
        }
        self.ignored.extend(defaults.ignored.drain(..));
        for (key, item) in children(topics) {
            if key.is_empty() && is_resource(item.value()) {
                self.add(&item, origin)?;
            } else if !(has_defaults && Meaning::of(key) == Meaning::Defaults) {
                self.accept(&item, origin.plain_from(key, &item)?, &defaults)?;
            }
        }
        Ok(())
    }

    fn accept(
        &mut self,
        field: &Field<'_>,
        declared: Declared<'_>,
        defaults: &Declared<'_>,
    ) -> Result<(), Error> {
        let Declared { topic, cluster, ignored, skipped, .. } = declared.finish(defaults)?;
        let name = &topic.name;
        self.has_documents = true;
        if let Some(reason) = skipped {
            self.skipped.insert(format!("{name} ({reason})"));
            return Ok(());
        }
        let reject = |what: &str| {
            Err(refused(&field.path(), ErrorCode::InvalidRequest, what, &shown(name)).with_topic(name))
        };
        for (what, value) in cluster {
            let Some(Label { value: first, topic: other, .. }) =
                self.cluster.iter().find(|it| it.what == what)
            else {
                self.cluster.push(Label { what, value, topic: name.clone() });
                continue;
            };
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
        for (config, value) in &topic.configs {
            if value.contains("{{") || value.contains("${") {
                return reject(&format!("{} is a placeholder; {RENDER}", brief(&excerpt(config))));
            }
            if let Meaning::Config(meant) = Meaning::nearest(config)
                && meant != config
            {
                return reject(&format!(
                    "Kafka has no config {}; did you mean {meant}?",
                    brief(&excerpt(config))
                ));
            }
            if let Some(expected) = expected_instead(config, value) {
                return reject(&format!("{config}: expected {expected}, got {}", shown(value)));
            }
            self.config_bytes += config.len() + value.len();
        }
        field.check_count(self.config_bytes, "bytes of configs", 4 * MAX_TOPIC_FILE_BYTES)?;
        field.check_count(self.names.len(), "topics", MAX_TOPICS)?;
        self.ignored.extend(ignored);
        self.topics.push(topic);
        Ok(())
    }

    /// Checks the files together, and returns the notes about what was skipped.
    pub(crate) fn finish(&self) -> Result<Vec<Finding>, Error> {
        self.kustomizations.check()?;
        if let Some((_, error)) = self.owned.iter().find(|(name, _)| !self.names.contains(*name)) {
            return Err(error.clone());
        }
        if !self.has_documents && (!self.skipped.is_empty() || !self.skipped_files.is_empty()) {
            let what = "none of the files has topics; for no topics, write [] in one";
            return Err(refused("topics", ErrorCode::InvalidRequest, what, &"no topics"));
        }
        let lists = [
            (FindingCode::LinesSkipped, "skipped", &self.skipped),
            (
                FindingCode::LinesSkipped,
                "skipped files that are hidden or ignored, are not YAML or JSON, or have no topics:",
                &self.skipped_files,
            ),
            (FindingCode::FieldsIgnored, "ignored fields of topics:", &self.ignored),
        ];
        let note = |(code, what, all): (FindingCode, &str, &BTreeSet<String>)| {
            let names: Vec<_> = all.iter().take(MOST_NAMES).collect();
            let more = if all.len() > MOST_NAMES {
                format!(" and {} more", all.len() - MOST_NAMES)
            } else {
                String::new()
            };
            (!all.is_empty())
                .then(|| Finding::note(code, format_args!("{what} {}{more}", Joined(&names, ", "))))
        };
        Ok(lists.into_iter().filter_map(note).collect())
    }
}

/// Returns whether a text is rather the path of a topics file or folder than the name of a topic, which may have dots.
fn is_path(text: &str) -> bool {
    text.contains('/') || [".yaml", ".yml", ".json"].iter().any(|suffix| text.ends_with(suffix))
}

/// Returns whether an item of a list is a document of its own.
fn is_document(value: &Value) -> bool {
    is_resource(value)
        || matches!(value, Value::List(_))
        || value.at("topics").is_some() && value.at("name").is_none()
}

/// Decodes a file without looking for its topics.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn topic_documents(text: &str) -> Result<Vec<Value>, Error> {
    Ok(parsed("topics", text)?.into_iter().map(|document| document.value).collect())
}

/// Returns the documents of a file that are not empty.
fn parsed(source: &str, text: &str) -> Result<Vec<Document>, Error> {
    if text.len() > MAX_TOPIC_FILE_BYTES {
        let what = format_args!("the file has {} bytes, the limit is {MAX_TOPIC_FILE_BYTES}", text.len());
        return Err(refused(source, ErrorCode::LimitExceeded, what, &text.len()));
    }
    let text = as_printed(checked_text(source, text, MAX_TOPIC_FILE_BYTES)?);
    let documents = match opens_json(&text).then(|| Value::from_json(source, &text)) {
        Some(Ok(value)) => return Ok([Document { line: 1, value, templates: BTreeSet::new() }].into()),
        Some(Err(error)) if error.code() != ErrorCode::ParseError => return Err(error),
        // YAML may also start with a bracket.
        Some(Err(error)) => documents(source, &text).map_err(|_| error),
        None => documents(source, &text),
    };
    documents.map_err(|error| {
        let is_directive = |line: &str| {
            let line = line.trim_start_matches([' ', '-']);
            line.starts_with("{{")
                || line.starts_with("{%")
                || line.contains(": {{") && !line.starts_with('#')
        };
        match text.lines().position(is_directive).filter(|_| error.code() == ErrorCode::ParseError) {
            Some(at) => {
                let what = format_args!("line {} has a placeholder; {RENDER}", at + 1);
                refused(source, ErrorCode::ParseError, what, &"template")
            }
            None => error,
        }
    })
}
