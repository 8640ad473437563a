//! `audit`: a cluster as it stands, against its rules.

use alloc::vec::Vec;

use crate::{
    analysis::{self, Audit, AuditOptions, InputFindings, KafkaVersion},
    api::request::{
        inputs::{state_from_input, version_from},
        object::requested,
        place::RULES,
    },
    error::{Error, ErrorCode},
    formats::nothing,
    planning::ruled_cluster::RuledCluster,
    setter::setter,
    state::ClusterState,
    value::{Note, NoteCode, Value},
};

/// Request for [`audit()`].
///
/// ```
/// use podstripe::{
///     api::{AuditRequest, RuledCluster, audit},
///     cluster::{Broker, Cluster},
///     state::{ClusterState, PartitionState, TopicState},
/// };
///
/// let cluster = Cluster::new((1..=3).map(Broker::new).collect())?;
/// let mut topic = TopicState { name: "orders".into(), ..TopicState::default() };
/// topic.partitions.push(PartitionState { replicas: vec![1, 2, 9], ..PartitionState::default() });
/// let current = ClusterState { topics: vec![topic] };
/// let cluster = RuledCluster::new(cluster).with_rack_aware(false);
/// let found = audit(&AuditRequest::new(cluster, current).with_replication_factor(3))?;
/// assert_eq!(found.findings[1].code.name(), "UNDER_REPLICATED");
/// assert_eq!(found.causes[0].message, "broker 9 is not registered: 1 partition is under-replicated");
/// # Ok::<(), podstripe::Error>(())
/// ```
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct AuditRequest {
    /// The brokers and isolation rules.
    pub cluster: RuledCluster,
    /// The current topics.
    pub current: ClusterState,
    /// The `min.insync.replicas` for topics that do not show their own. Defaults to 1.
    pub min_insync_replicas: Option<u32>,
    /// The expected replication factor of every partition. Not checked if `None`.
    pub replication_factor: Option<usize>,
    /// The Kafka release that completes reassignments. Defaults to the newest known release.
    pub kafka_version: KafkaVersion,
    /// Whether to accept an input without partitions, such as `--unavailable-partitions` output from a healthy cluster.
    pub allow_empty: bool,
    /// Notes from parsing the inputs, copied to the result.
    pub notes: Vec<Note>,
}

impl AuditRequest {
    /// Creates a request with default options.
    #[must_use]
    pub const fn new(cluster: RuledCluster, current: ClusterState) -> Self {
        Self {
            cluster,
            current,
            min_insync_replicas: None,
            replication_factor: None,
            kafka_version: KafkaVersion::NEWEST,
            allow_empty: false,
            notes: Vec::new(),
        }
    }

    setter!(const fn with_min_insync_replicas, min_insync_replicas: Some(u32));
    setter!(const fn with_replication_factor, replication_factor: Some(usize));
    setter!(const fn with_kafka_version, kafka_version: KafkaVersion);
    setter!(const fn with_allow_empty, allow_empty: bool);

    /// Reads a request from plain data.
    ///
    /// Requires `brokers` and `current`, which may be text or plain data, and optionally `canary`, `rules`,
    /// `rackAware`, `minInsyncReplicas`, `replicationFactor`, `kafkaVersion` and `allowEmpty`.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` or a format error, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        let own =
            ["brokers", "current", "minInsyncReplicas", "replicationFactor", "kafkaVersion", "allowEmpty"];
        requested(request, "an audit request", &[&own, &RULES], |object| {
            let invalid = ErrorCode::InvalidRequest;
            let min_insync_replicas = object.optional_number("minInsyncReplicas", i32::MAX, invalid)?;
            let outside = ErrorCode::InvalidReplicationFactor;
            let factor = object.optional_number("replicationFactor", i16::MAX.into(), outside)?;
            let mut notes = Vec::new();
            let allow_empty = object.flag_or("allowEmpty", false)?;
            let current = object.required("current", "the current topics")?;
            let is_blank = matches!(current.value(), Value::Text(text) if text.trim().is_empty());
            let current = if allow_empty && is_blank {
                ClusterState::default()
            } else {
                state_from_input(&current, &mut notes)?
            };
            let cluster = RuledCluster::required(&object, &mut notes)?;
            let replication_factor = factor.and_then(|number| number.try_into().ok());
            let kafka_version = version_from(&object)?;
            Ok(Self {
                cluster,
                current,
                min_insync_replicas,
                replication_factor,
                kafka_version,
                allow_empty,
                notes,
            })
        })
    }
}

/// Audits a cluster.
///
/// # Errors
/// Returns `INVALID_REQUEST` without brokers or partitions; `CONFLICTING_POD_RULES`.
pub fn audit(request: &AuditRequest) -> Result<Audit, Error> {
    let AuditRequest { cluster, current, .. } = request;
    if cluster.cluster.brokers().is_empty() {
        return Err(nothing("brokers", "broker"));
    }
    let is_empty = current.topics.iter().all(|topic| topic.partitions.is_empty());
    if is_empty && !request.allow_empty {
        return Err(nothing("current", "partition"));
    }
    let options = AuditOptions {
        min_isr: request.min_insync_replicas,
        replication_factor: request.replication_factor,
        kafka_version: request.kafka_version,
    };
    cluster.judged(|judge| {
        let mut audit = analysis::audit(current, judge, options)?;
        audit.notes.clone_from(&request.notes);
        (audit.verdict, audit.counts) = InputFindings::take(&mut audit.notes, &cluster.cluster)
            .explained_in(&mut audit.causes)
            .add_to(&mut audit.findings);
        if is_empty {
            let message = "no partitions matched, so nothing was checked";
            audit.notes.push(Note::new(NoteCode::EmptyListing, message));
        }
        Ok(audit)
    })
}
