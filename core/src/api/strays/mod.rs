//! `findStrays`: logs on brokers' disks that should not be there.

use alloc::{borrow::Cow, collections::BTreeSet, vec::Vec};

use crate::{
    analysis::{self, Completeness, Strays},
    api::{
        model::{
            cluster::ClusterModel,
            options::{FLAG, options},
        },
        request::{declared::Signature, object::missing, parts},
    },
    error::{Error, ErrorCode},
    findings::{Finding, FindingCode},
    formats::missing_part,
    setter::setter,
    spelling::Name,
    state::{ClusterState, Coverage, Disks, Origin, Part, Sizes, is_internal},
    value::{Field, Value, quoted},
};

const HIDDEN_TOPICS: &str = "a topic that a filter or a permission hides from the listing can look like a stray; check before you delete its logs";

/// What is left out where Kafka lists the logs, and not the disk.
const RENAMED_LOGS_NOT_SHOWN: &str = "Kafka does not list stray replicas that a broker has already renamed; a listing of the \
                                      log directories shows them";

options! {
    /// Options for [`ClusterModel::find_strays`].
    pub struct StraysOptions {
        /// Whether the topics are all that the cluster has, so that any other log is stray. Defaults to true for
        /// objects. A snapshot records it, and other text counts as complete if it lists internal topics.
        contains_all_replicas: Option<bool> = FLAG,
        /// Whether the cluster may have no topics, which marks every log as stray.
        allow_empty_metadata: bool = FLAG,
    }
}

pub(crate) const SIGNATURE: Signature = Signature {
    what: "a strays request",
    groups: &[parts::CURRENT, parts::LOG_DIRS, StraysOptions::FIELDS],
    required: &["current", "logDirs"],
};

/// Reads a request.
pub(crate) fn read<'a>(
    base: &'a ClusterModel<'_>,
    request: &Value,
) -> Result<(ClusterModel<'a>, StraysOptions), Error> {
    SIGNATURE.open(request, |object| object.get("current")?.map_or(Ok(()), |field| check_names(&field)))?;
    base.with_request(&SIGNATURE, request)
}

impl ClusterModel<'_> {
    /// Finds logs on the brokers' disks that the metadata does not have (KIP-550).
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` without topics or log directories, and the errors of [`find_strays()`].
    pub fn find_strays(&self, options: &StraysOptions) -> Result<Strays, Error> {
        find_strays(&self.strays_request(options)?)
    }

    fn strays_request(&self, options: &StraysOptions) -> Result<FindStraysRequest, Error> {
        self.current()?;
        let current = self.topics_with_probe().map(Cow::into_owned).unwrap_or_default();
        let mut request = FindStraysRequest::new(current, Disks::default())
            .with_allow_empty_metadata(options.allow_empty_metadata)
            .with_completeness(match (options.contains_all_replicas, self.scope.topics) {
                (Some(has_all), _) => stated(has_all),
                (None, _) if self.notes.topic_filter().is_some() => stated(false),
                (None, Origin::Snapshot) => stated(self.details.has_all_topics()),
                (None, Origin::Text) => Completeness::Unstated,
                (None, Origin::Data) => Completeness::AllTopics,
            });
        request.check_metadata()?;
        request.notes = self.notes_on(&[Part::Topics, Part::LogDirs]);
        let mut logged = self.read_sizes().into_iter().flat_map(Sizes::topics);
        let is_assumed = options.contains_all_replicas.is_none() && self.coverage() == Coverage::Unstated;
        // Without internal topics, the listing does not look complete, and such logs are only unknown.
        let looks_whole = request.current.topics.iter().any(|topic| is_internal(&topic.name));
        let is_unlisted = |name: &str| !name.starts_with("__") && self.topic(name).is_none();
        if is_assumed && looks_whole && logged.any(|(name, _)| is_unlisted(name)) {
            request.notes.push(Finding::note(FindingCode::ListingMayBePartial, HIDDEN_TOPICS));
        }
        request.disks = match (&self.listing, self.read_sizes()) {
            (Some(listing), _) => listing.disks.clone(),
            (None, Some(sizes)) => {
                request.notes.push(Finding::note(FindingCode::RenamedLogsNotShown, RENAMED_LOGS_NOT_SHOWN));
                sizes.to_log_dirs().into()
            }
            (None, None) if self.sizes().is_some() => {
                return Err(missing_part("logDirs", &self.details, Part::LogDirs));
            }
            (None, None) => return Err(missing("logDirs", "the log directories of the brokers")),
        };
        Ok(request)
    }
}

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
    pub notes: Vec<Finding>,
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
        let base = ClusterModel::default();
        let (model, options) = read(&base, request)?;
        model.strays_request(&options)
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
        Err(Error::new(ErrorCode::EmptyMetadata, what).with_field("current").with_value(&"0 partitions"))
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
    found.summarize();
    Ok(found)
}
