//! The error type of every call: a code to match on, a message, and the numbers involved.
//!
//! Where Kafka has an equivalent error, the code is its protocol name, and the message is that of the newest release,
//! prefixed with its subject. Other errors, such as parse errors, have their own codes and no number.
//!
//! Adding a code breaks the build of every binding until it maps it: bindings match on [`ErrorCode`] without a
//! catch-all arm.

use alloc::{
    borrow::ToOwned as _,
    boxed::Box,
    format,
    string::{String, ToString as _},
    vec::Vec,
};
use core::fmt;

pub(crate) use podstripe_placement::message::listed;
use serde::ser::{Serialize, SerializeMap as _, Serializer};

use crate::{codes::codes, spelling::Sentence};

codes! {
    /// The kind of error. Names and numbers do not change within a major version.
    pub enum ErrorCode {
        /// A request field is missing, unknown, duplicated, of the wrong type or out of range.
        InvalidRequest = "INVALID_REQUEST",
        /// A topic name is not valid in Kafka.
        InvalidTopic = "INVALID_TOPIC_EXCEPTION",
        /// A topic is not in the current assignment.
        UnknownTopicOrPartition = "UNKNOWN_TOPIC_OR_PARTITION",
        /// The partition count is invalid for creating or growing a topic.
        InvalidPartitions = "INVALID_PARTITIONS",
        /// The replication factor is not positive, or the eligible brokers cannot hold it.
        InvalidReplicationFactor = "INVALID_REPLICATION_FACTOR",
        /// A rule is invalid, for example because its interval is negative.
        InvalidConfig = "INVALID_CONFIG",
        /// A broker is not in the cluster.
        BrokerIdNotRegistered = "BROKER_ID_NOT_REGISTERED",
        /// One partition matches the rules of two pods.
        ConflictingPodRules = "CONFLICTING_POD_RULES",
        /// The input has no rack information, so no brokers are chosen.
        RacksUnknown = "RACKS_UNKNOWN",
        /// Some brokers have a rack and some do not, but Kafka requires all or none.
        RacksIncomplete = "RACKS_INCOMPLETE",
        /// The input cannot be parsed. The error has the line, and for JSON the column.
        ParseError = "PARSE_ERROR",
        /// The input is not in the expected format.
        UnexpectedFormat = "UNEXPECTED_FORMAT",
        /// A size limit was exceeded. Nothing was allocated.
        LimitExceeded = "LIMIT_EXCEEDED",
        /// The metadata is complete but has no topics, so every replica would be a stray.
        EmptyMetadata = "EMPTY_METADATA",
        /// A log name is not of the form `topic-partition`.
        BadPartitionName = "BAD_PARTITION_NAME",
        /// A log's directory has a name that Kafka would not load.
        BadDirName = "BAD_DIR_NAME",
        /// A size is negative.
        NegativeSize = "NEGATIVE_SIZE",
        /// A topic is listed twice.
        DuplicateTopic = "DUPLICATE_TOPIC",
        /// Two topics have the same id.
        DuplicateTopicId = "DUPLICATE_TOPIC_ID",
        /// A broker has two logs of one partition, and it is unknown which is current.
        DuplicateLog = "DUPLICATE_LOG",
        /// An offset is negative.
        NegativeOffset = "NEGATIVE_OFFSET",
        /// A log's start, local start and end offsets are out of order.
        OffsetsOutOfOrder = "OFFSETS_OUT_OF_ORDER",
        /// The local start offset is after the log start offset, but nothing is tiered.
        LocalStartWithoutTiering = "LOCAL_START_WITHOUT_TIERING",
        /// The highest tiered offset is not below the log's end.
        RemoteBeyondLogEnd = "REMOTE_BEYOND_LOG_END",
        /// A partition in the plan is already being reassigned, and its target is unknown.
        ReassignmentInProgress = "REASSIGNMENT_IN_PROGRESS",
        /// A topic's partitions are not numbered 0, 1, 2 and so on.
        PartitionIdsNotContiguous = "PARTITION_IDS_NOT_CONTIGUOUS",
        /// A result is not exported, because it has an error or the format would lose a part of it.
        ExportRefused = "EXPORT_REFUSED",
        /// The cluster may have a published rule, but it was not read, so no brokers are chosen.
        RuleUnknown = "RULE_UNKNOWN",
        /// A bug in this library. Please report it.
        Internal = "INTERNAL_ERROR",
    }
}

impl ErrorCode {
    /// Returns the number of this error in Kafka's protocol (`org.apache.kafka.common.protocol.Errors`), where it has
    /// one.
    #[must_use]
    pub const fn kafka_number(self) -> Option<i16> {
        match self {
            Self::UnknownTopicOrPartition => Some(3),
            Self::InvalidTopic => Some(17),
            Self::InvalidPartitions => Some(37),
            Self::InvalidReplicationFactor => Some(38),
            Self::InvalidConfig => Some(40),
            Self::InvalidRequest => Some(42),
            Self::BrokerIdNotRegistered => Some(102),
            Self::ReassignmentInProgress => Some(60),
            Self::Internal => Some(-1),
            Self::ConflictingPodRules
            | Self::RacksUnknown
            | Self::RacksIncomplete
            | Self::ParseError
            | Self::UnexpectedFormat
            | Self::LimitExceeded
            | Self::EmptyMetadata
            | Self::BadPartitionName
            | Self::BadDirName
            | Self::NegativeSize
            | Self::DuplicateTopic
            | Self::DuplicateTopicId
            | Self::DuplicateLog
            | Self::NegativeOffset
            | Self::OffsetsOutOfOrder
            | Self::LocalStartWithoutTiering
            | Self::RemoteBeyondLogEnd
            | Self::ExportRefused
            | Self::RuleUnknown
            | Self::PartitionIdsNotContiguous => None,
        }
    }
}

/// The error returned by a failed call. A failed call has no partial effects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Error(pub(crate) Box<Body>);

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Body {
    pub(crate) code: ErrorCode,
    pub(crate) message: Sentence,
    pub(crate) field: Option<Sentence>,
    pub(crate) value: Option<String>,
    pub(crate) topic: Option<String>,
    pub(crate) needs: Option<&'static str>,
    pub(crate) pods: Vec<String>,
    pub(crate) numbers: Vec<(&'static str, i64)>,
}

impl Error {
    /// Creates an error with a code and a message. Use the `with_` methods to add details.
    #[must_use]
    pub fn new(code: ErrorCode, message: impl fmt::Display) -> Self {
        Self(Box::new(Body {
            code,
            message: Sentence::new(message),
            field: None,
            value: None,
            topic: None,
            needs: None,
            pods: Vec::new(),
            numbers: Vec::new(),
        }))
    }

    /// Creates an error for a violated internal invariant.
    #[must_use]
    pub fn internal(message: impl fmt::Display) -> Self {
        Self::new(ErrorCode::Internal, format_args!("a bug in podstripe, please report it: {message}"))
    }

    /// Sets the path of the request field, such as `topics[0].partitions`.
    #[must_use]
    pub fn with_field(mut self, field: impl fmt::Display) -> Self {
        self.0.field = Some(Sentence::new(field));
        self
    }

    /// Puts the path of an object before the field, which is one of its own.
    #[must_use]
    pub(crate) fn within(self, object: impl fmt::Display) -> Self {
        let field = match &self.0.field {
            Some(field) => format!("{object}.{field}"),
            None => object.to_string(),
        };
        self.with_field(field).led_by(format_args!("{object}."))
    }

    /// Converts the camelCase field names in the message and path to another naming convention. Text supplied by the
    /// caller is unchanged.
    ///
    /// ```
    /// use podstripe::api::PlaceRequest;
    /// let error = PlaceRequest::from_json(r#"{"brokers": [], "topics": [{"name": "t", "partitions": 1}]}"#).unwrap_err();
    /// assert_eq!(error.field(), Some("topics[0].replicationFactor"));
    /// assert_eq!(error.with_spelling(str::to_lowercase).field(), Some("topics[0].replicationfactor"));
    /// ```
    #[must_use]
    pub fn with_spelling(mut self, spell: fn(&str) -> String) -> Self {
        self.0.message = self.0.message.spelt(spell);
        self.0.field = self.0.field.map(|field| field.spelt(spell));
        self
    }

    /// Sets the invalid value, formatted as JSON and truncated if long.
    #[must_use]
    pub fn with_value(mut self, value: &dyn fmt::Display) -> Self {
        self.0.value = Some(value.to_string());
        self
    }

    /// Adds one of the numbers involved, under a name in camelCase.
    #[must_use]
    pub fn with_number(mut self, name: &'static str, number: impl Into<i64>) -> Self {
        self.0.numbers.push((name, number.into()));
        self
    }

    /// Adds a pod involved, without changing the message.
    #[must_use]
    pub fn with_pod(mut self, pod: impl Into<String>) -> Self {
        self.0.pods.push(pod.into());
        self
    }

    /// Sets the topic and prefixes the message with it.
    #[must_use]
    pub fn with_topic(mut self, topic: &str) -> Self {
        self.0.topic = Some(topic.to_owned());
        self.led_by(format_args!("topic {topic}: "))
    }

    /// Puts words before the sentence.
    #[must_use]
    pub(crate) fn led_by(mut self, words: impl fmt::Display) -> Self {
        self.0.message = Sentence::new(format_args!("{words}{}", self.0.message));
        self
    }

    /// Puts words behind the sentence.
    #[must_use]
    pub(crate) fn followed_by(mut self, words: impl fmt::Display) -> Self {
        self.0.message = Sentence::new(format_args!("{}{words}", self.0.message));
        self
    }

    /// Names an optional request field that would resolve the error.
    #[must_use]
    pub(crate) fn needing(mut self, field: &'static str) -> Self {
        self.0.needs = Some(field);
        self
    }

    /// Returns the optional request field that would resolve the error, if one is known.
    #[must_use]
    pub const fn needs(&self) -> Option<&'static str> {
        self.0.needs
    }

    /// Returns the message without its leading field path, so that a caller can name a file or an option instead.
    /// Returns `None` if the message has no such prefix, as with messages copied from Kafka.
    #[must_use]
    pub fn message_without_field(&self) -> Option<String> {
        let topic = self.topic().map(|topic| format!("topic {topic}: ")).unwrap_or_default();
        let rest =
            self.message().trim_start_matches(&topic).strip_prefix(self.field()?)?.strip_prefix(':')?;
        Some(format!("{topic}{}", rest.trim_start().trim_start_matches(&topic)))
    }

    /// Returns the code to match on.
    #[must_use]
    pub const fn code(&self) -> ErrorCode {
        self.0.code
    }

    /// Returns the human-readable message.
    #[must_use]
    pub fn message(&self) -> &str {
        self.0.message.as_str()
    }

    /// Returns the path of the field of the request, if the error is about one.
    #[must_use]
    pub fn field(&self) -> Option<&str> {
        self.0.field.as_ref().map(Sentence::as_str)
    }

    /// Returns the offending value, if the error is about one.
    #[must_use]
    pub fn value(&self) -> Option<&str> {
        self.0.value.as_deref()
    }

    /// Returns the topic, if the error is about one.
    #[must_use]
    pub fn topic(&self) -> Option<&str> {
        self.0.topic.as_deref()
    }

    /// Returns the pods involved.
    #[must_use]
    pub fn pods(&self) -> &[String] {
        &self.0.pods
    }

    /// Returns the numbers involved, by name: `replicationFactor`, `brokers`, `partition`, `line`, ...
    #[must_use]
    pub fn numbers(&self) -> &[(&'static str, i64)] {
        &self.0.numbers
    }
}

impl fmt::Display for Error {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.message())
    }
}

impl core::error::Error for Error {}

/// The code, the sentence, and as fields of their own whatever else is known.
impl Serialize for Error {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(None)?;
        map.serialize_entry("code", &self.code())?;
        if let Some(number) = self.code().kafka_number() {
            map.serialize_entry("kafkaCode", &number)?;
        }
        map.serialize_entry("message", self.message())?;
        for (name, text) in [("field", self.field()), ("value", self.value()), ("topic", self.topic())] {
            if let Some(text) = text {
                map.serialize_entry(name, text)?;
            }
        }
        if !self.pods().is_empty() {
            map.serialize_entry("pods", self.pods())?;
        }
        for (name, number) in self.numbers() {
            map.serialize_entry(name, number)?;
        }
        map.end()
    }
}

crate::schema::named_schema!(Error, "ErrorDetails", {
    "description": "An error as plain data.",
    "type": "object",
    "required": ["code", "message"],
    "properties": {
        "code": {"$ref": "#/$defs/ErrorCode", "description": "The code to match on."},
        "kafkaCode": {"type": "integer", "description": "The error's number in Kafka's protocol, if it has one."},
        "message": {"type": "string", "description": "A human-readable message."},
        "field": {"type": "string", "description": "The path of the invalid field, such as `topics[0].partitions`."},
        "value": {"type": "string", "description": "The invalid value, formatted as JSON."},
        "topic": {"type": "string", "description": "The topic concerned."},
        "pods": {"type": "array", "items": {"type": "string"}, "description": "The pods concerned."},
        "broker": {"type": "integer", "description": "The broker concerned."},
        "brokers": {"type": "integer", "description": "The number of available brokers."},
        "column": {"type": "integer", "description": "The column in the input."},
        "limit": {"type": "integer", "description": "The limit that was exceeded."},
        "line": {"type": "integer", "description": "The line in the input."},
        "partition": {"type": "integer", "description": "The partition concerned."},
        "partitions": {"type": "integer", "description": "The number of partitions."},
        "replicationFactor": {"type": "integer", "description": "The requested replication factor."},
        "startPartition": {"type": "integer", "description": "The first new partition."},
        "unfenced": {"type": "integer", "description": "The number of unfenced brokers."},
    },
});

/// Returns the error about an input or one of its fields. `what` completes the sentence "`field`: ...".
pub(crate) fn refused(
    field: &str,
    code: ErrorCode,
    what: impl fmt::Display,
    value: &dyn fmt::Display,
) -> Error {
    Error::new(code, format_args!("{field}: {what}")).with_field(field).with_value(value)
}

/// `broker 1`, `brokers 1, 2`.
pub(crate) fn named(brokers: &[i32]) -> impl fmt::Display {
    words(move |to| write!(to, "broker{} {}", plural(brokers.len()), listed(brokers)))
}

/// The ending of a noun.
pub(crate) const fn plural(count: usize) -> &'static str {
    if count == 1 { "" } else { "s" }
}

/// `1 broker`, `3 brokers`.
pub(crate) fn count_of(noun: &str, count: impl TryInto<u64>) -> String {
    let count = count.try_into().unwrap_or(u64::MAX);
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

/// `a`, `a and b`, `a, b and c`.
pub(crate) fn joined(parts: &[String]) -> String {
    match parts {
        [] => String::new(),
        [only] => only.clone(),
        [first @ .., last] => format!("{} and {last}", first.join(", ")),
    }
}

/// The verb that goes with a number of things.
pub(crate) const fn are(count: usize) -> &'static str {
    if count == 1 { "is" } else { "are" }
}

/// Words of a sentence, as the function that writes them: they need no text of their own.
pub(crate) const fn words<F: Fn(&mut fmt::Formatter<'_>) -> fmt::Result>(write: F) -> Words<F> {
    Words(write)
}

/// What [`words`] gives.
pub(crate) struct Words<F>(F);

impl<F: Fn(&mut fmt::Formatter<'_>) -> fmt::Result> fmt::Display for Words<F> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        (self.0)(formatter)
    }
}
