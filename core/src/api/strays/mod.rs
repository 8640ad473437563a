//! `findStrays`: logs on brokers' disks that should not be there.

use alloc::{collections::BTreeSet, vec::Vec};

use super::request::{
    inputs::{
        has_all_topics, is_json_list, log_dirs_of_answer, needed_log_dirs_from_input, whole_state_from_input,
    },
    object::requested,
};
use crate::{
    analysis::{self, Completeness, Strays},
    error::{Error, ErrorCode},
    formats::DiskReader,
    setter::setter,
    spelling::Name,
    state::{ClusterState, Disks},
    value::{Field, Note, NoteCode, Top, Value, quoted},
};

/// What is left out where Kafka lists the logs, and not the disk.
const RENAMED_LOGS_NOT_SHOWN: &str = "Kafka does not list stray replicas that a broker has already renamed; a listing of the \
                                      log directories shows them";

/// Request for [`find_strays()`].
///
/// ```
/// use podstripe::{
///     analysis::StrayReason,
///     api::{FindStraysRequest, find_strays},
///     state::{ClusterState, LogDirs, PartitionState, ReplicaSize, TopicState},
/// };
///
/// let partition = PartitionState { replicas: vec![1, 2], ..PartitionState::default() };
/// let topic = TopicState { name: "t".into(), partitions: vec![partition], ..TopicState::default() };
/// let size = ReplicaSize { topic: "t".into(), broker: 3, size: 700, ..ReplicaSize::default() };
/// let disks = LogDirs { brokers: vec![3], sizes: vec![size], ..LogDirs::default() };
/// let found = find_strays(&FindStraysRequest::new(ClusterState { topics: vec![topic] }, disks.into()))?;
/// assert_eq!(found.strays[0].reason, Some(StrayReason::NotAReplica));
/// assert_eq!(found.stray_bytes_by_broker[&3], 700_i64.into());
/// # Ok::<(), podstripe::Error>(())
/// ```
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct FindStraysRequest {
    /// The current topics.
    pub current: ClusterState,
    /// The logs on the brokers' disks.
    pub disks: Disks,
    /// Whether `current` has all of the cluster's topics.
    pub completeness: Completeness,
    /// Whether to accept a cluster without topics.
    pub allow_empty_metadata: bool,
    /// Notes from parsing the inputs, copied to the result.
    pub notes: Vec<Note>,
}

impl FindStraysRequest {
    /// Creates a request from a complete, non-empty list of topics.
    #[must_use]
    pub const fn new(current: ClusterState, disks: Disks) -> Self {
        Self {
            current,
            disks,
            completeness: Completeness::AllTopics,
            allow_empty_metadata: false,
            notes: Vec::new(),
        }
    }

    setter!(const fn with_completeness, completeness: Completeness);
    setter!(const fn with_allow_empty_metadata, allow_empty_metadata: bool);

    /// Reads a request from plain data.
    ///
    /// Requires `current` and `logDirs` (the output of `kafka-log-dirs --describe`, or plain data). Accepts
    /// `containsAllReplicas` (whether `current` is complete) and `allowEmptyMetadata`. By default, plain data is
    /// considered complete, as are a snapshot without hidden topics and any other input that shows internal topics.
    ///
    /// # Errors
    /// Returns `EMPTY_METADATA`, `DUPLICATE_TOPIC`, `BAD_PARTITION_NAME`, `BAD_DIR_NAME`, `NEGATIVE_SIZE`, or a format
    /// error, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        let own = ["current", "logDirs", "containsAllReplicas", "allowEmptyMetadata"];
        requested(request, "a strays request", &[&own], |object| {
            let mut notes = Vec::new();
            let field = object.required("current", "the current topics")?;
            check_names(&field)?;
            let mut request = Self::new(whole_state_from_input(&field, &mut notes)?, Disks::default())
                .with_completeness(match (object.get("containsAllReplicas")?, field.value()) {
                    (Some(flag), _) => stated(flag.flag()?),
                    (None, Value::Text(_)) => has_all_topics(&field)?.map_or(Completeness::Unstated, stated),
                    (None, _) => Completeness::AllTopics,
                })
                .with_allow_empty_metadata(object.flag_or("allowEmptyMetadata", false)?);
            request.check_metadata().map_err(|error| error.with_value(field.value()))?;
            let dirs = object.required("logDirs", "the log directories of the brokers")?;
            let path = dirs.path();
            request.disks = match dirs.value() {
                Value::Text(text) if is_json_list(text) => {
                    let value = Value::from_json(&path, text)?;
                    DiskReader::read(&Top::of_text(&path, &value).field(), &mut notes)?
                }
                Value::Text(_) => {
                    let log_dirs = needed_log_dirs_from_input(&dirs, &mut notes)?;
                    notes.push(Note::new(NoteCode::RenamedLogsNotShown, RENAMED_LOGS_NOT_SHOWN));
                    log_dirs.into()
                }
                _ => match log_dirs_of_answer(&dirs)? {
                    Some(log_dirs) => {
                        notes.push(Note::new(NoteCode::RenamedLogsNotShown, RENAMED_LOGS_NOT_SHOWN));
                        log_dirs.into()
                    }
                    None => DiskReader::read(&dirs, &mut notes)?,
                },
            };
            request.notes = notes;
            Ok(request)
        })
    }

    /// Without any partition every log would be stray, and most likely the metadata is what is missing.
    fn check_metadata(&self) -> Result<(), Error> {
        let is_empty = self.current.topics.iter().all(|topic| topic.partitions.is_empty());
        if !is_empty || self.completeness == Completeness::SomeTopics || self.allow_empty_metadata {
            return Ok(());
        }
        let what = format_args!(
            "current: no partitions, so every log would be stray; give all topics, or set {} to false, or {} to true \
             if the cluster has none",
            Name("containsAllReplicas"),
            Name("allowEmptyMetadata")
        );
        Err(Error::new(ErrorCode::EmptyMetadata, what).with_field("current"))
    }
}

const fn stated(has_all: bool) -> Completeness {
    if has_all { Completeness::AllTopics } else { Completeness::SomeTopics }
}

/// A topic that is there twice is no mere slip here: which of the two is right decides what is stray.
fn check_names(current: &Field<'_>) -> Result<(), Error> {
    let topics = match current.value() {
        Value::Map(_) => current.open_object("topics")?.get("topics")?,
        Value::List(_) => Some(*current),
        _ => None,
    };
    let Some(Value::List(topics)) = topics.map(|topics| topics.value()) else { return Ok(()) };
    let mut seen = BTreeSet::new();
    for topic in topics {
        let name = topic.entries().iter().find(|(key, _)| key == "name" || key == "topic");
        if let Some((_, Value::Text(name))) = name
            && !seen.insert(name)
        {
            let name = quoted(name);
            let what = format_args!("{}: topic {name} is given twice; expected it once", current.path());
            return Err(Error::new(ErrorCode::DuplicateTopic, what)
                .with_field(current.path())
                .with_value(&name));
        }
    }
    Ok(())
}

/// Finds logs that are on disk but not in the metadata (KIP-550). Nothing is deleted.
///
/// # Errors
/// Returns `EMPTY_METADATA`, `DUPLICATE_TOPIC_ID`, `DUPLICATE_LOG`; `INVALID_REQUEST` for an invalid topic id.
pub fn find_strays(request: &FindStraysRequest) -> Result<Strays, Error> {
    request.check_metadata()?;
    let FindStraysRequest { current, disks, completeness, notes, .. } = request;
    let mut found = analysis::find_strays(current, disks, *completeness).map_err(|error| {
        let field = if error.code() == ErrorCode::DuplicateLog { Name("logDirs") } else { Name("current") };
        error.with_field(field).led_by(format_args!("{field}: "))
    })?;
    found.notes.splice(..0, notes.iter().cloned());
    Ok(found)
}
