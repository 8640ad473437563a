//! A snapshot: brokers, topics, log directories and groups of a cluster in one document, each in a form of its own.
//!
//! ```json
//! {"podstripeSnapshot": 1, "clusterId": "MkU3OEVBNTcwNTJENDM2Qg", "kafkaVersion": "4.4",
//!  "brokers": [{"id": 1, "rack": "a", "pod": null, "fenced": false, "inControlledShutdown": false, "cordoned": false}],
//!  "topics": [{"name": "orders", "topicId": "bxjS5OIkQJOH8Q7vbGtqxg", "configs": {"min.insync.replicas": "2"},
//!    "partitions": [{"partition": 0, "leader": 1, "replicas": [1], "isr": [1]}]}],
//!  "logDirs": {"version": 1, "brokers": [{"broker": 1, "logDirs": [{"logDir": "/d", "error": null, "partitions": []}]}]},
//!  "groups": [{"id": "billing", "topics": ["orders"], "type": "consumer", "clientRack": false}],
//!  "unknown": [{"what": "reassignments", "why": "the client cannot list them"}]}
//! ```
//!
//! A part that was not read is absent. The document has no timestamp.
//!
//! Version 2 adds `quorum`, `disks` and `throttles`, and always lists the stopped brokers that hold replicas. A snapshot
//! without these three parts is written as version 1, so that older releases can read it.
//!
//! Each input of a report takes the whole document and reads its own part; the others are skipped, not built.

use alloc::{borrow::Cow, format, string::String, vec::Vec};

use crate::{
    cluster::Broker,
    error::{Error, ErrorCode, listed},
    formats::{
        log_dirs::log_dirs_from,
        records::{brokers_from, disks_from, groups_from, quorum_from, state_from, throttles_from},
        text::{refused, state_notes},
    },
    limits::{MAX_NAME_BYTES, MAX_TEXT_BYTES, MAX_TOPICS},
    state::{
        ClusterState, DiskCapacity, Fact, Group, LogDirs, Part, Quorum, Snapshot, Unknown,
        add_stopped_brokers,
    },
    value::{Field, Note, NoteCode, Top, Value, json_parts, quoted},
};

const VERSION: &str = "podstripeSnapshot";
const KNOWN: [&str; 11] = [
    VERSION,
    "clusterId",
    "kafkaVersion",
    "brokers",
    "topics",
    "logDirs",
    "groups",
    "unknown",
    "quorum",
    "disks",
    "throttles",
];

/// A snapshot whose parts are still text.
#[derive(Debug)]
pub(crate) struct SnapshotText<'t> {
    source: &'t str,
    parts: Vec<(Cow<'t, str>, &'t str)>,
    unknown: Vec<Unknown>,
}

impl<'t> SnapshotText<'t> {
    /// Looks at the document. `source` names it in errors.
    ///
    /// # Errors
    /// `PARSE_ERROR` for what is no JSON; `INVALID_REQUEST` for another version, for an unknown key and one given twice.
    pub(crate) fn open(source: &'t str, text: &'t str) -> Result<Self, Error> {
        let parts = json_parts(source, text)?;
        for (at, (key, _)) in parts.iter().enumerate() {
            let what = match parts.iter().take(at).any(|(other, _)| other == key) {
                true => "given twice; expected it once",
                false if !KNOWN.contains(&&**key) => "unknown field of a snapshot",
                false => continue,
            };
            return Err(refused(&format!("{source}.{key}"), ErrorCode::InvalidRequest, what, &quoted(key)));
        }
        let mut snapshot = Self { source, parts, unknown: Vec::new() };
        if !matches!(snapshot.text_of(VERSION), Some("1" | "2")) {
            let shown = snapshot.text_of(VERSION).unwrap_or("null");
            let what = format_args!("expected version 1 or 2, got {shown}");
            return Err(refused(&format!("{source}.{VERSION}"), ErrorCode::InvalidRequest, what, &shown));
        }
        snapshot.unknown = snapshot.read("unknown", unknown_from)?.unwrap_or_default();
        Ok(snapshot)
    }

    /// The text of a part, unless it is null.
    fn text_of(&self, name: &str) -> Option<&'t str> {
        self.parts.iter().find(|(key, _)| key == name).map(|(_, text)| *text).filter(|text| *text != "null")
    }

    fn read<T>(
        &self,
        name: &str,
        read: impl FnOnce(&Field<'_>) -> Result<T, Error>,
    ) -> Result<Option<T>, Error> {
        let Some(text) = self.text_of(name) else { return Ok(None) };
        let path = format!("{}.{name}", self.source);
        let value = Value::from_json(&path, text)?;
        read(&Top::of_text(&path, &value).field()).map(Some)
    }

    /// A part, with notes of what the snapshot lacks of it.
    fn part<T>(
        &self,
        part: Part,
        notes: &mut Vec<Note>,
        read: impl FnOnce(&Field<'_>, &mut Vec<Note>) -> Result<T, Error>,
    ) -> Result<Option<T>, Error> {
        let found = self.read(part.name(), |field| read(field, notes))?;
        for (_, what) in Fact::ALL.into_iter().filter(|(_, what)| what.part() == part) {
            let reasons =
                self.unknown.iter().filter(|unknown| unknown.what == what).map(|unknown| &unknown.why);
            if reasons.clone().next().is_some() {
                let (what, reasons) = (what.what(), listed(reasons));
                notes.push(Note::new(
                    NoteCode::NotRead,
                    format_args!("not read from the cluster: {what}: {reasons}"),
                ));
            }
        }
        Ok(found)
    }

    /// The error that a part is missing which a report is about.
    fn missing(&self, part: Part) -> Error {
        let name = part.name();
        let reason = self.unknown.iter().find(|unknown| unknown.what.part() == part);
        let reason = reason.map(|unknown| format!(": {}", unknown.why)).unwrap_or_default();
        let what = format_args!("the snapshot has no {name}{reason}");
        refused(self.source, ErrorCode::UnexpectedFormat, what, &name)
    }

    /// The brokers.
    pub(crate) fn brokers(&self, notes: &mut Vec<Note>) -> Result<Vec<Broker>, Error> {
        let brokers = self.part(Part::Brokers, notes, |field, _| brokers_from(field))?;
        let mut brokers = brokers.ok_or_else(|| self.missing(Part::Brokers))?;
        if self.lacks(Fact::FencedBrokers) {
            let message =
                "a stopped broker is known only from the replicas that it holds, and its rack is unknown";
            notes.push(Note::new(NoteCode::FencedBrokersMissing, message));
            if self.text_of(VERSION) == Some("1")
                && let Some(state) =
                    self.read(Part::Topics.name(), |field| state_from(field, &mut Vec::new()))?
            {
                add_stopped_brokers(&mut brokers, &state);
            }
        }
        Ok(brokers)
    }

    fn lacks(&self, fact: Fact) -> bool {
        self.unknown.iter().any(|unknown| unknown.what == fact)
    }

    /// Returns the controller quorum, if it was read.
    pub(crate) fn quorum(&self) -> Result<Option<Quorum>, Error> {
        self.read("quorum", quorum_from)
    }

    /// Returns the known disk capacities.
    pub(crate) fn disks(&self) -> Result<Vec<DiskCapacity>, Error> {
        Ok(self.read("disks", disks_from)?.unwrap_or_default())
    }

    /// The topics.
    pub(crate) fn topics(&self, notes: &mut Vec<Note>) -> Result<ClusterState, Error> {
        let topics = self.part(Part::Topics, notes, |field, notes| {
            let state = state_from(field, notes)?;
            state_notes(&state, notes);
            Ok(state)
        })?;
        let topics = topics.ok_or_else(|| self.missing(Part::Topics))?;
        if !self.has_all_topics() {
            let message = "topics may be hidden from the user who read the cluster, and those were not checked; grant \
                           that user the Describe permission on all topics";
            notes.push(Note::new(NoteCode::PartialView, message));
        } else if self.lacks(Fact::Brokers) && self.text_of(Part::Brokers.name()).is_some() {
            let message = "a broker or the controller did not respond, so this state may be out of date; read the cluster again";
            notes.push(Note::new(NoteCode::PartialView, message));
        } else if self.lacks(Fact::Configs) {
            let message = "topic configs could not be read, so min.insync.replicas may be higher than assumed; grant \
                           the DescribeConfigs permission on all topics";
            notes.push(Note::new(NoteCode::PartialView, message));
        }
        Ok(topics)
    }

    /// Whether the topics are all that the cluster has.
    pub(crate) fn has_all_topics(&self) -> bool {
        !self.lacks(Fact::Topics) && !self.lacks(Fact::HiddenTopics)
    }

    /// The log directories, for a report that is about them.
    pub(crate) fn log_dirs(&self, notes: &mut Vec<Note>) -> Result<LogDirs, Error> {
        self.log_dirs_if_read(notes)?.ok_or_else(|| self.missing(Part::LogDirs))
    }

    /// The log directories, if they were read.
    pub(crate) fn log_dirs_if_read(&self, notes: &mut Vec<Note>) -> Result<Option<LogDirs>, Error> {
        self.part(Part::LogDirs, notes, log_dirs_from)
    }

    /// The groups, if they were read.
    pub(crate) fn groups_if_read(&self, notes: &mut Vec<Note>) -> Result<Option<Vec<Group>>, Error> {
        self.part(Part::Groups, notes, |field, _| groups_from(field))
    }

    /// The release of the brokers, if it is known.
    pub(crate) fn kafka_version(&self) -> Result<Option<String>, Error> {
        self.read("kafkaVersion", |field| Ok(field.text("a Kafka release", MAX_NAME_BYTES)?.into()))
    }

    /// Returns the cluster's id, if it is known.
    pub(crate) fn cluster_id(&self) -> Result<Option<String>, Error> {
        self.read("clusterId", |field| Ok(field.text("the cluster's id", MAX_NAME_BYTES)?.into()))
    }

    /// All of it.
    pub(crate) fn whole(&self, notes: &mut Vec<Note>) -> Result<Snapshot, Error> {
        let has = |part: Part| self.text_of(part.name()).is_some();
        Ok(Snapshot {
            cluster_id: self.cluster_id()?,
            kafka_version: self.kafka_version()?,
            brokers: has(Part::Brokers).then(|| self.brokers(notes)).transpose()?,
            topics: has(Part::Topics).then(|| self.topics(notes)).transpose()?,
            log_dirs: self.log_dirs_if_read(notes)?,
            groups: self.groups_if_read(notes)?,
            unknown: self.unknown.clone(),
            quorum: self.quorum()?,
            disks: self.disks()?,
            throttles: self.read("throttles", throttles_from)?.unwrap_or_default(),
        })
    }
}

/// Reads what is unknown: `[{what, why}]`.
pub(crate) fn unknown_from(field: &Field<'_>) -> Result<Vec<Unknown>, Error> {
    // A client may give a reason for each topic.
    let unknown = |field: Field<'_>| {
        let object = field.object("something unknown", &["what", "why"])?;
        let what = object.required("what", "what is unknown")?.choice(&Fact::ALL)?;
        Ok(Unknown { what, why: object.text("why", "the reason", MAX_TEXT_BYTES)?.into() })
    };
    field.list("what is unknown", MAX_TOPICS)?.map(unknown).collect()
}
