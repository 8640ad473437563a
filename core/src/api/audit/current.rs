//! `audit`: checks the current topics against the brokers and rules.

use alloc::vec::Vec;

use crate::{
    analysis::{
        self, Audit, CurrentUse, DiskLimits, Finding, FindingCode, InputFindings, KafkaVersion, NotChecked,
        Severity, leftover_rates,
    },
    api::{
        model::{
            cluster::ClusterModel,
            options::{DISK_PERCENT, FACTOR, FLAG, options},
        },
        request::{adapter::adapter, declared::Signature, parts},
    },
    error::Error,
    planning::ruled_cluster::RuledCluster,
    setter::setter,
    state::{ClusterState, Fact, LogDirs, Part, Quorum},
    value::Value,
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
        /// Whether to suggest no remedies, which saves some time.
        skip_remedies: bool = FLAG,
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
    /// Audits the cluster's isolation, health, racks, balance and disks, and its controller quorum if that is known.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` without brokers or partitions; `CONFLICTING_POD_RULES`.
    pub fn audit(&self, options: &AuditOptions) -> Result<Audit, Error> {
        let mut audit = self.inspect(options)?;
        (audit.verdict, audit.counts) = InputFindings::default()
            .with(self.unlisted_brokers_in_sync())
            .explained_in(&mut audit.causes)
            .add_to(&mut audit.findings);
        self.verify_remedies(&mut audit, options);
        audit.summarize(self.write_rates());
        let brokers = audit.load.iter().map(|it| it.broker).collect();
        audit.doubtful = self
            .cluster
            .judged(|judge| Ok(self.doubts(judge, options.max_disk_percent).labels_with(judge, brokers)))?;
        Ok(audit)
    }

    /// Like [`audit`](Self::audit), but without an overview, and its remedies have not been checked.
    pub(in crate::api) fn inspect(&self, options: &AuditOptions) -> Result<Audit, Error> {
        let (current, cluster) = (self.current()?, self.ruled_brokers()?);
        let mut notes = self.notes_needing(self.default_needs(), &PARTS);
        if let Err(error) = self.partitions() {
            if !options.allow_empty {
                return Err(error);
            }
            notes.push(Finding::note(
                FindingCode::EmptyListing,
                "no partitions matched, so nothing was checked",
            ));
        }
        let limits = self.disk_limits(options.max_disk_percent);
        let disks = CurrentUse::new(&limits);
        let options = analysis::AuditOptions {
            min_isr: self.min_isr,
            replication_factor: options.replication_factor.map(|factor| factor as usize),
            kafka_version: self.kafka_version(),
        };
        let lists_live_brokers = self.details.lacks(Fact::FencedBrokers);
        let blind = analysis::BlindSpots {
            moves: self.details.lacks(Fact::Reassignments) || self.known(None, None).is_listing,
            stopped_brokers: self.scope.hides_fenced && !lists_live_brokers,
            lists_live_brokers,
        };
        let mut audit = cluster.judged(|judge| {
            let quorum = self.details.quorum.as_ref();
            let mut audit =
                analysis::audit_with(current, judge, options, (self.sizes(), &limits), quorum, blind)?;
            audit.not_checked.extend(disks.not_checked(judge));
            Ok(audit)
        })?;
        if self.details.lacks(Fact::Reassignments) {
            // A throttle may belong to a reassignment that the input cannot show.
            audit.findings.retain(|it| it.code != FindingCode::ThrottleLeftBehind);
            audit.causes.retain(|it| it.code != FindingCode::ThrottleLeftBehind);
            audit.not_checked.retain(|it| *it != NotChecked::REASSIGNMENTS);
            audit.not_checked.push(NotChecked::REASSIGNMENTS);
        } else {
            // A rate may be a standing policy, which a snapshot does not tell from a leftover.
            let rates = leftover_rates(current, &self.details.throttles);
            audit.findings.extend(rates.map(|finding| Finding { severity: Severity::Info, ..finding }));
        }
        (audit.verdict, audit.counts) = InputFindings::take(&mut notes, &cluster.cluster)
            .with(self.unknown_racks(true))
            .with(disks.findings())
            .with(disks.high_use())
            .explained_in(&mut audit.causes)
            .add_to(&mut audit.findings);
        audit.isolation.conclude(current, &audit.findings);
        Ok(Audit { notes, fullest_disk: disks.fullest(), ..audit })
    }
}

adapter! {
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
    pub struct AuditRequest from |model, options: AuditOptions| {
        facts {
            current, cluster, min_insync_replicas, kafka_version, notes(&PARTS),
            /// Without capacities, disks are not checked.
            disks(options.max_disk_percent),
            /// Failed directories are reported.
            log_dirs,
            quorum,
        }
        /// The expected replication factor of every partition. Not checked if `None`.
        pub replication_factor: Option<usize> = None => options.replication_factor.map(|factor| factor as usize),
        /// Whether to accept an input without partitions, such as `--unavailable-partitions` output from a healthy cluster.
        pub allow_empty: bool = false => options.allow_empty,
    }

    /// Creates a request with default options.
    pub const fn new(cluster: RuledCluster, current: ClusterState);
    pub fn from_value() = |base, request| base.with_request(&SIGNATURE, request);

    setter!(const fn with_min_insync_replicas, min_insync_replicas: Some(u32));
    setter!(const fn with_replication_factor, replication_factor: Some(usize));
    setter!(const fn with_kafka_version, kafka_version: KafkaVersion);
    setter!(const fn with_allow_empty, allow_empty: bool);
    setter!(fn with_disks, disks: DiskLimits);
}

/// Audits a cluster.
///
/// # Errors
/// Returns `INVALID_REQUEST` without brokers or partitions; `CONFLICTING_POD_RULES`.
pub fn audit(request: &AuditRequest) -> Result<Audit, Error> {
    let replication_factor = request.replication_factor.map(|factor| factor.try_into().unwrap_or(u32::MAX));
    request.facts().model().audit(&AuditOptions {
        replication_factor,
        allow_empty: request.allow_empty,
        max_disk_percent: request.disks.max_percent,
        skip_remedies: false,
    })
}
