//! `parse` and `convert`: a text of any kind, as plain data and as another kind.

use alloc::{
    string::{String, ToString as _},
    vec::Vec,
};
use serde::{Serialize, Serializer};

use crate::{
    analysis::{PartitionCondition, listed_conditions},
    api::request::{
        declared::{Declared, Signature, fields},
        inputs::{details_of_input, half_from},
        result_texts::plan_of_result,
    },
    api::{placement::export::check_export_of_text, request::parts},
    cluster::BrokerId,
    error::Error,
    findings::{Finding, FindingCode},
    formats::{
        BrokerSetEntry, Content, Document, Format, GenerateOutput, Half, Hints, Input, Proposal, SAVED_PLAN,
        names_from, read_text,
    },
    limits::{MAX_NAME_BYTES, MAX_TEXT_BYTES},
    setter::setter,
    spelling::Name,
    state::{
        BrokerList, BrokerThrottle, Configs, DiskCapacity, Group, LogDirs, Origin, Plan, PlanOrigin, Quorum,
        Settings, Snapshot, TopicFilter, TopicState, TopicWriteRates, Unknown,
    },
    value::{Object, Top, Value},
};

const PARSE_FIELDS: &[Declared] = fields! {
    /// The input.
    text: "text",
    /// The input format. Defaults to auto-detection.
    format: "readableFormat",
    /// Selects one of the two plans in the output of `kafka-reassign-partitions --generate`.
    half: "half",
    /// The topics to read. Defaults to all.
    topics: "names",
    /// Whether to read internal topics, such as `__consumer_offsets`. Defaults to true.
    internal_topics: "flag",
};

pub(crate) const PARSE: Signature =
    Signature { what: "a parse request", groups: &[PARSE_FIELDS], required: &["text"] };

/// Request for [`parse()`].
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ParseRequest<'a> {
    /// The input.
    pub text: &'a str,
    /// The input format. Detected if `None`.
    pub format: Option<Format>,
    /// Which of two plans to read. Both are read if `None`.
    pub half: Option<Half>,
    /// The topics to read.
    pub topics: TopicFilter,
}

impl<'a> ParseRequest<'a> {
    /// Creates a request to read the whole input.
    #[must_use]
    pub const fn new(text: &'a str) -> Self {
        Self { text, format: None, half: None, topics: TopicFilter::ALL }
    }

    setter!(const fn with_format, format: Some(Format));
    setter!(const fn with_half, half: Some(Half));
    setter!(fn with_topics, topics: TopicFilter);

    /// Reads a request from plain data: `text`, and optionally `format`, `half`, `topics` and `internalTopics`.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` and `LIMIT_EXCEEDED`, with the field path.
    pub fn from_value(request: &'a Value) -> Result<Self, Error> {
        PARSE.open(request, |object| Self::read(&object, request))
    }

    fn read(object: &Object<'_>, request: &'a Value) -> Result<Self, Error> {
        object.required("text", "the output of a Kafka tool")?.text("the text", MAX_TEXT_BYTES)?;
        let readable: Vec<(&str, Format)> = Format::readable().collect();
        let format = object.optional_choice("format", &readable)?;
        // Borrowed from the request itself: it may be long.
        let text = request.text_at("text").unwrap_or_default();
        let mut topics = TopicFilter::ALL;
        if let Some(names) = object.get("topics")? {
            topics.topics = Some(names_from(&names)?.into_iter().collect());
        }
        topics.internal = object.flag_or("internalTopics", true)?;
        Ok(Self { text, format, half: half_from(object)?, topics })
    }
}

/// Parses an input in any supported format.
///
/// ```
/// use podstripe::{
///     api::{ParseRequest, parse},
///     formats::{Content, Format},
/// };
///
/// let read = parse(&ParseRequest::new("1,2,3").with_format(Format::BrokerList))?;
/// assert_eq!(read.content, Content::BrokerList(vec![1, 2, 3]));
/// # Ok::<(), podstripe::Error>(())
/// ```
///
/// # Errors
/// Returns the errors of [`read_document`](crate::formats::read_document).
pub fn parse(request: &ParseRequest<'_>) -> Result<Document, Error> {
    parsed(request).map(|parsed| parsed.document)
}

/// A document, with the facts of its input that [`Content`] cannot hold.
pub(crate) struct Parsed {
    document: Document,
    rest: Input,
}

/// Like [`parse`], but loses no fact, so that the result can stand for its input.
pub(crate) fn parsed(request: &ParseRequest<'_>) -> Result<Parsed, Error> {
    let plan = plan_of_result("text", request.text)?;
    let hints = Hints { format: request.format, half: request.half, part: None };
    let mut rest = read_text("text", plan.as_deref().unwrap_or(request.text), hints)?;
    let mut document = rest.take_document();
    if let Content::Plan(plan @ Plan { origin: None, .. }) = &mut document.content
        && request.text.contains(SAVED_PLAN)
    {
        let text = Value::Text(request.text.into());
        plan.origin = PlanOrigin::of_saved(&details_of_input(&Top::new("text", &text).field())?.0);
    }
    if request.topics != TopicFilter::ALL {
        let field = if request.topics.topics.is_some() { "topics" } else { "internalTopics" };
        document.content = document.content.of_topics(&Name(field).to_string(), &request.topics)?;
        rest.facts.scope.topics = Origin::Text;
    }
    Ok(Parsed { document, rest })
}

const CONVERT_FIELDS: &[Declared] = fields! {
    /// The format to write.
    to: "text",
    /// The topic's name, if either format holds only one.
    topic: "text",
};

pub(crate) const CONVERT: Signature = Signature {
    what: "a convert request",
    groups: &[PARSE_FIELDS, CONVERT_FIELDS, parts::EXPORT],
    required: &["text", "to"],
};

/// Request for [`convert()`].
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ConvertRequest<'a> {
    /// The input and its parse options.
    pub from: ParseRequest<'a>,
    /// The format to write.
    pub to: Format,
    /// The only topic to write, or the topic name for an input that has none.
    pub topic: Option<&'a str>,
    /// Whether to convert a result although it has an error, or although the format leaves out its configs.
    pub allow_errors: bool,
}

impl<'a> ConvertRequest<'a> {
    /// Creates a request to convert an input to another format.
    #[must_use]
    pub const fn new(from: ParseRequest<'a>, to: Format) -> Self {
        Self { from, to, topic: None, allow_errors: false }
    }

    setter!(const fn with_topic, topic: Some(&'a str));

    /// Reads a request from plain data: `text` and `to`, and optionally `format`, `half`, `topics`, `internalTopics`
    /// and `topic`.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` and `LIMIT_EXCEEDED`, with the field path.
    pub fn from_value(request: &'a Value) -> Result<Self, Error> {
        CONVERT.open(request, |object| {
            let writable: Vec<(&str, Format)> = Format::writable().collect();
            let to = object.required("to", "the name of a format")?.choice(&writable)?;
            object.optional_text("topic", "the topic's name", MAX_NAME_BYTES)?;
            Ok(Self {
                from: ParseRequest::read(&object, request)?,
                to,
                topic: request.text_at("topic"),
                allow_errors: object.flag_or("allowErrors", false)?,
            })
        })
    }
}

/// Converts an input to another format.
///
/// # Errors
/// Returns the errors of [`read_document`](crate::formats::read_document), [`Content::of_topics`] and [`Content::write`].
pub fn convert(request: &ConvertRequest<'_>) -> Result<String, Error> {
    let has_replicas = !matches!(request.to, Format::Brokers | Format::BrokerList | Format::TopicsToMove);
    if has_replicas && !request.allow_errors {
        check_export_of_text(request.from.text, &|other| request.topic.is_some_and(|name| name != other))?;
    }
    let mut content = parse(&request.from)?.content;
    if let Some(topic) = request.topic {
        let only = TopicFilter { topics: Some([topic.into()].into()), internal: true };
        content = content.of_topics("topic", &only)?;
    }
    content.write(request.to, request.topic)
}

/// What it holds stands under one or two of the optional keys.
///
/// ```json
/// {"format": "describe", "what": "the output of kafka-topics --describe",
///  "topics": [{"name": "orders", "partitions": [{"partition": 0, "leader": 1, "replicas": [1, 2], "isr": [1, 2]}]}],
///  "conditions": [{"topic": "orders", "partition": 0, "conditions": ["underReplicated"]}], "notes": []}
/// ```
impl Serialize for Document {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        DocumentData::from(self).serialize(serializer)
    }
}

impl Serialize for Parsed {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let (facts, mut data) = (&self.rest.facts, DocumentData::from(&self.document));
        if !matches!(self.document.content, Content::Snapshot(_)) {
            data.add_details(&facts.snapshot);
            // The note of a tool's output already says that stopped brokers are missing.
            data.unknown.take_if(|_| {
                self.document.notes.iter().any(|note| note.code == FindingCode::FencedBrokersMissing)
            });
        }
        data.what = self.rest.what;
        data.configs = Some(&facts.pending.configs).filter(|configs| !configs.is_empty());
        data.may_be_filtered = (self.document.format == Format::Snapshot
            && facts.scope.topics != Origin::Snapshot)
            .then_some(true);
        data.serialize(serializer)
    }
}

crate::schema::schema_as!(Document => DocumentData<'static>);
crate::schema::schema_as!(Parsed => DocumentData<'static>);

/// The parsed content of an input. Only the fields that its format provides are set.
#[derive(Default, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename = "Document", rename_all = "camelCase")]
struct DocumentData<'a> {
    /// The format.
    #[cfg_attr(feature = "schema", schemars(with = "ReadableFormat"))]
    format: &'a str,
    /// A description of the format.
    what: &'a str,
    /// The brokers.
    #[serde(skip_serializing_if = "Option::is_none")]
    brokers: Option<BrokerList<'a>>,
    /// The topics.
    #[serde(skip_serializing_if = "Option::is_none")]
    topics: Option<&'a [TopicState]>,
    /// The partitions of `topics` that need attention.
    #[serde(skip_serializing_if = "Option::is_none")]
    conditions: Option<Vec<PartitionCondition>>,
    /// The plan, if the input has a single one.
    #[serde(skip_serializing_if = "Option::is_none")]
    plan: Option<&'a Plan>,
    /// The current assignment in the output of `--generate` or `--execute`.
    #[serde(skip_serializing_if = "Option::is_none")]
    current: Option<&'a Plan>,
    /// The proposed assignment in the output of `--generate`.
    #[serde(skip_serializing_if = "Option::is_none")]
    proposed: Option<&'a Plan>,
    /// The replicas of each partition in a `--replica-assignment` argument.
    #[serde(skip_serializing_if = "Option::is_none")]
    replicas: Option<&'a [Vec<BrokerId>]>,
    /// The topic names in a topics-to-move file.
    #[serde(skip_serializing_if = "Option::is_none")]
    topics_to_move: Option<&'a [String]>,
    /// The ids in a `--broker-list` argument.
    #[serde(skip_serializing_if = "Option::is_none")]
    broker_list: Option<&'a [BrokerId]>,
    /// The log directories and replica sizes.
    #[serde(skip_serializing_if = "Option::is_none")]
    log_dirs: Option<&'a LogDirs>,
    /// The groups in a snapshot.
    #[serde(skip_serializing_if = "Option::is_none")]
    groups: Option<&'a [Group]>,
    /// Cruise Control's broker sets.
    #[serde(skip_serializing_if = "Option::is_none")]
    broker_sets: Option<&'a [BrokerSetEntry]>,
    /// Cruise Control's proposals.
    #[serde(skip_serializing_if = "Option::is_none")]
    proposals: Option<&'a [Proposal]>,
    /// Notes about the input.
    notes: &'a [Finding],
    /// The capacities of the log directories.
    #[serde(skip_serializing_if = "Option::is_none")]
    disks: Option<&'a [DiskCapacity]>,
    /// The rules and settings in a snapshot or in `server.properties`.
    #[serde(skip_serializing_if = "Option::is_none")]
    settings: Option<&'a Settings>,
    /// The cluster id.
    #[serde(skip_serializing_if = "Option::is_none")]
    cluster_id: Option<&'a str>,
    /// The Kafka release of the brokers.
    #[serde(skip_serializing_if = "Option::is_none")]
    kafka_version: Option<&'a str>,
    /// The controller quorum.
    #[serde(skip_serializing_if = "Option::is_none")]
    quorum: Option<&'a Quorum>,
    /// The brokers' replication throttles.
    #[serde(skip_serializing_if = "Option::is_none")]
    throttles: Option<&'a [BrokerThrottle]>,
    /// The facts that the source could not show.
    #[serde(skip_serializing_if = "Option::is_none")]
    unknown: Option<&'a [Unknown]>,
    /// The configs of topics and brokers that this input does not list.
    #[serde(skip_serializing_if = "Option::is_none")]
    configs: Option<&'a Configs>,
    /// Set if the format is `snapshot`, but the topics come from a tool's output and so may not be all.
    #[serde(skip_serializing_if = "Option::is_none")]
    may_be_filtered: Option<bool>,
    /// The write rates of the topics that were measured.
    #[serde(skip_serializing_if = "Option::is_none")]
    write_rates: Option<&'a [TopicWriteRates]>,
}

impl<'a> DocumentData<'a> {
    fn add_details(&mut self, snapshot: &'a Snapshot) {
        // Lists every field, so that a new one does not compile until it is considered here.
        let Snapshot {
            cluster_id,
            kafka_version,
            groups,
            unknown,
            quorum,
            disks,
            throttles,
            settings,
            write_rates,
            brokers: _,
            topics: _,
            log_dirs: _,
        } = snapshot;
        (self.cluster_id, self.kafka_version) = (cluster_id.as_deref(), kafka_version.as_deref());
        (self.settings, self.groups, self.quorum) = (settings.if_any(), groups.as_deref(), quorum.as_ref());
        self.disks = Some(disks.as_slice()).filter(|disks| !disks.is_empty());
        self.throttles = Some(throttles.as_slice()).filter(|throttles| !throttles.is_empty());
        self.write_rates = Some(write_rates.as_slice()).filter(|rates| !rates.is_empty());
        self.unknown = Some(unknown.as_slice()).filter(|unknown| !unknown.is_empty());
    }
}

impl<'a> From<&'a Document> for DocumentData<'a> {
    fn from(document: &'a Document) -> Self {
        let Document { format, content, notes } = document;
        let state = content.topics_as_they_stand();
        let mut data = Self {
            format: format.name(),
            what: document.what(),
            brokers: content.brokers().map(BrokerList),
            topics: state.map(|state| state.topics.as_slice()),
            conditions: state.map(listed_conditions),
            log_dirs: content.log_dirs(),
            notes,
            ..Self::default()
        };
        match content {
            Content::Snapshot(snapshot) => data.add_details(snapshot),
            Content::Brokers(_) | Content::Cluster(..) | Content::State(_) | Content::LogDirs(_) => {}
            Content::Plan(plan) => data.plan = Some(plan),
            Content::Plans(GenerateOutput { current, proposed }) => {
                data.current = current.as_ref();
                data.proposed = proposed.as_ref();
            }
            Content::Replicas(rows) => data.replicas = Some(rows),
            Content::Topics(topics) => data.topics_to_move = Some(topics),
            Content::BrokerList(ids) => data.broker_list = Some(ids),
            Content::BrokerSets(sets) => data.broker_sets = Some(sets),
            Content::Proposals(proposals) => data.proposals = Some(proposals),
        }
        data
    }
}

crate::schema::named_schema!(struct ReadableFormat, "ReadableFormat", {
    "description": "A format that `parse` reads.",
    "enum": Format::readable().map(|(name, _)| name).collect::<Vec<_>>(),
});
crate::schema::named_schema!(struct WritableFormat, "WritableFormat", {
    "description": "A format that `convert` writes.",
    "enum": Format::writable().map(|(name, _)| name).collect::<Vec<_>>(),
});
