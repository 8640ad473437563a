//! `audit`: checks the current topics against the brokers and rules.

use alloc::vec::Vec;

use crate::{
    analysis::{
        self, Audit, CurrentUse, DiskLimits, Finding, InputFindings, KafkaVersion, Severity, leftover_rates,
    },
    api::{
        model::{
            cluster::ClusterModel,
            options::{DISK_PERCENT, FACTOR, FLAG, options},
        },
        request::{declared::Signature, parts},
    },
    error::Error,
    planning::ruled_cluster::RuledCluster,
    setter::setter,
    state::{ClusterState, Part},
    value::{Note, NoteCode, Value},
};

options! {
    /// Options for [`ClusterModel::audit`].
    pub struct AuditOptions {
        /// The expected replication factor of every partition. Not checked by default.
        replication_factor: Option<u32> = FACTOR,
        /// Whether to accept a listing without partitions, such as when a filter matched none.
        allow_empty: bool = FLAG,
        /// The disk use in percent above which a log directory is reported. Needs disk capacities. Defaults to 90.
        max_disk_percent: Option<u32> = DISK_PERCENT,
    }
}

pub(crate) const SIGNATURE: Signature = Signature {
    what: "an audit request",
    groups: &[
        parts::BROKERS,
        parts::CURRENT,
        parts::MIN_ISR,
        parts::KAFKA_VERSION,
        AuditOptions::FIELDS,
        parts::RULES,
        parts::RACK_AWARE,
        parts::LOG_DIRS,
    ],
    required: &["brokers", "current"],
};

const PARTS: [Part; 2] = [Part::Topics, Part::Brokers];

impl ClusterModel<'_> {
    /// Audits the cluster's isolation, health, racks, balance and disks.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` without brokers or partitions; `CONFLICTING_POD_RULES`.
    pub fn audit(&self, options: &AuditOptions) -> Result<Audit, Error> {
        let (current, cluster) = (self.current()?, self.ruled_brokers()?);
        let mut notes = self.notes_on(&PARTS);
        if let Err(error) = self.partitions() {
            if !options.allow_empty {
                return Err(error);
            }
            notes.push(Note::new(NoteCode::EmptyListing, "no partitions matched, so nothing was checked"));
        }
        let limits = self.disk_limits(options.max_disk_percent);
        let disks = CurrentUse::new(&limits);
        let options = analysis::AuditOptions {
            min_isr: self.min_isr,
            replication_factor: options.replication_factor.map(|factor| factor as usize),
            kafka_version: self.kafka_version(),
        };
        let mut audit = cluster.judged(|judge| {
            let mut audit = analysis::audit(current, judge, options)?;
            audit.not_checked.extend(disks.not_checked(judge));
            Ok(audit)
        })?;
        // A rate may be a standing policy, which a snapshot does not tell from a leftover.
        let rates = leftover_rates(current, &self.details.throttles);
        audit.findings.extend(rates.map(|finding| Finding { severity: Severity::Info, ..finding }));
        (audit.verdict, audit.counts) = InputFindings::take(&mut notes, &cluster.cluster)
            .with(disks.findings())
            .explained_in(&mut audit.causes)
            .add_to(&mut audit.findings);
        Ok(Audit { notes, ..audit })
    }
}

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
    /// The capacity of each log directory, and the use above which it is reported. Without capacities, disks are not checked.
    pub disks: DiskLimits,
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
            disks: DiskLimits { capacities: Vec::new(), max_percent: None },
        }
    }

    setter!(const fn with_min_insync_replicas, min_insync_replicas: Some(u32));
    setter!(const fn with_replication_factor, replication_factor: Some(usize));
    setter!(const fn with_kafka_version, kafka_version: KafkaVersion);
    setter!(const fn with_allow_empty, allow_empty: bool);
    setter!(fn with_disks, disks: DiskLimits);

    /// Reads a request from plain data.
    ///
    /// Requires `brokers` and `current`, which may be text or plain data, and optionally `canary`, `rules`,
    /// `rackAware`, `minInsyncReplicas`, `replicationFactor`, `kafkaVersion`, `allowEmpty`, `maxDiskPercent` and `logDirs`.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` or a format error, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        let base = ClusterModel::default();
        let (mut model, options): (_, AuditOptions) = base.with_request(&SIGNATURE, request)?;
        Ok(Self {
            current: model.take_topics()?,
            cluster: model.listed_brokers()?.clone(),
            min_insync_replicas: model.min_isr,
            replication_factor: options.replication_factor.map(|factor| factor as usize),
            kafka_version: model.kafka_version(),
            allow_empty: options.allow_empty,
            notes: model.notes_on(&PARTS),
            disks: model.disk_limits(options.max_disk_percent),
        })
    }
}

/// Audits a cluster.
///
/// # Errors
/// Returns `INVALID_REQUEST` without brokers or partitions; `CONFLICTING_POD_RULES`.
pub fn audit(request: &AuditRequest) -> Result<Audit, Error> {
    let replication_factor = request.replication_factor.map(|factor| factor.try_into().unwrap_or(u32::MAX));
    ClusterModel::of(Some(&request.cluster), Some(&request.current), &request.notes)
        .with_min_insync_replicas(request.min_insync_replicas)
        .with_kafka_version(request.kafka_version)
        .with_storage(None, &request.disks)
        .audit(&AuditOptions {
            replication_factor,
            allow_empty: request.allow_empty,
            max_disk_percent: request.disks.max_percent,
        })
}
