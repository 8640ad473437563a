//! Everything that is known about a cluster.

use alloc::{borrow::Cow, sync::Arc, vec::Vec};

use crate::{
    analysis::{Cache, DiskLimits, Doubts, Judge, KafkaVersion, Known, Totals},
    api::request::object::missing,
    cluster::{Broker, BrokerId, Cluster},
    error::{Error, ErrorCode},
    findings::{Finding, FindingCode},
    formats::{Readers, missing_part, nothing, refused},
    placement::{Exemptions, IsolationRule, IsolationRules},
    planning::ruled_cluster::RuledCluster,
    spelling::Name,
    state::{
        ClusterState, Group, Listing, LogDirs, Marks, NO_SIZES, Origin, PROBE_TOPIC, Part, PartNotes,
        Published, Scope, Settings, Sizes, Snapshot, TopicState, WriteRates, lists_unread_rule,
    },
};

/// Everything that is known about a cluster: brokers, pods, rules, topics, sizes, disks, groups, quorum and release.
///
/// Load it once, and call any report or planner on it. Each uses every fact that bears on its result. A loaded model
/// owns its data, and so is a `ClusterModel<'static>`.
///
/// ```
/// use podstripe::{
///     api::{ClusterModel, Failing, TopicRequest, options::{BlastRadiusOptions, PlaceOptions, PlanOptions}},
///     placement::CanarySpec,
/// };
///
/// let brokers = r#"[{"id": 1, "rack": null}, {"id": 2, "rack": null}]"#;
/// let topics = "Topic: t\tPartition: 0\tLeader: 2\tReplicas: 2\tIsr: 2\n\
///               Topic: t\tPartition: 1\tLeader: 2\tReplicas: 2\tIsr: 2";
/// let cluster = ClusterModel::load([brokers, topics])?
///     .with_pod("stable", [1])?
///     .with_pod("canary", [2])?
///     .with_canary(CanarySpec { pod: "canary".into(), interval: 2 })?;
/// let planned = cluster.isolate(&PlanOptions::default().max_moves(10))?;
/// assert_eq!((planned.moves[0].partition, &planned.moves[0].after[..]), (0, &[1][..]));
///
/// let placed = cluster.place(&PlaceOptions::default().topics([TopicRequest::new("new", 2, 1)]).seed(7))?;
/// assert_eq!(placed.to_replica_assignment(None)?, "1,2");
///
/// let pod = Failing::Pod("canary".into());
/// let after = cluster.after(&planned.plan)?.blast_radius(Some(&pod), &BlastRadiusOptions::default())?;
/// assert_eq!(after.radius.map(|radius| radius.hosted.part), Some(1));
/// # Ok::<(), podstripe::Error>(())
/// ```
#[derive(Clone, Debug)]
pub struct ClusterModel<'a> {
    /// The brokers and rules. It has no brokers if they are unknown.
    pub(crate) cluster: RuledCluster,
    pub(crate) has_brokers: bool,
    /// What the cluster itself declares, which the pods and rules in use may differ from.
    pub(crate) published: Option<Published>,
    pub(super) topics: Option<Cow<'a, ClusterState>>,
    /// The indexes of the topics in the order of their names, or empty.
    pub(super) by_name: Arc<[usize]>,
    /// The topic of a running probe, which only the search for strays sees.
    pub(super) probe_topic: Option<TopicState>,
    pub(super) sizes: Option<Arc<Sizes>>,
    /// The table that holds the write rates if no size is known.
    pub(super) rates_only: Option<Arc<Sizes>>,
    /// What calls have derived from the brokers, topics, sizes and capacities. Reset it when any of those changes.
    pub(crate) cache: Arc<Cache>,
    pub(crate) listing: Option<Arc<Listing>>,
    /// The cluster id, groups, quorum, capacities, throttles and unknown facts.
    pub(crate) details: Arc<Snapshot>,
    pub(super) kafka_version: Option<KafkaVersion>,
    pub(crate) min_isr: Option<u32>,
    /// The brokers that a what-if has added.
    pub(crate) new_brokers: Vec<BrokerId>,
    /// Whether the caller has said that the pods have no rule.
    pub(super) no_rule: bool,
    /// The exemptions of a settings file that has no rule.
    pub(crate) exempt: Option<Exemptions>,
    pub(crate) scope: Scope,
    pub(crate) notes: PartNotes,
    /// Notes that every result lists, such as those about a plan.
    pub(crate) other_notes: Vec<Finding>,
    /// The formats that its methods accept.
    pub(crate) readers: &'static Readers,
}

impl Default for ClusterModel<'_> {
    fn default() -> Self {
        Self::empty(Readers::ALL)
    }
}

impl<'a> ClusterModel<'a> {
    /// Returns a cluster of which nothing is known.
    pub(crate) fn empty(readers: &'static Readers) -> Self {
        Self {
            cluster: RuledCluster::new(Cluster::default()),
            has_brokers: false,
            published: None,
            topics: None,
            by_name: Arc::default(),
            probe_topic: None,
            sizes: None,
            rates_only: None,
            cache: Arc::default(),
            listing: None,
            details: Arc::default(),
            kafka_version: None,
            min_isr: None,
            new_brokers: Vec::new(),
            no_rule: false,
            exempt: None,
            scope: Scope::default(),
            notes: PartNotes::default(),
            other_notes: Vec::new(),
            readers,
        }
    }

    /// Replaces the isolation rules. An empty list says that the pods have no rule.
    #[must_use]
    pub fn with_rules(mut self, rules: IsolationRules) -> Self {
        self.no_rule = rules.as_slice().is_empty() && self.brokers().iter().any(|it| it.pod.is_some());
        self.cluster.rules = rules;
        self
    }

    /// Sets whether replicas are spread over racks. Defaults to true.
    #[must_use]
    pub const fn with_rack_aware(mut self, rack_aware: bool) -> Self {
        self.cluster.rack_aware = rack_aware;
        self
    }

    /// Adds brokers that get neither replicas nor leaders.
    #[must_use]
    pub fn with_retiring(mut self, brokers: &[BrokerId]) -> Self {
        self.cluster.marks = self.cluster.marks.with(&Marks::new(brokers, &[]));
        self
    }

    /// Adds brokers that lead only if no other replica can.
    #[must_use]
    pub fn with_demoted(mut self, brokers: &[BrokerId]) -> Self {
        self.cluster.marks = self.cluster.marks.with(&Marks::new(&[], brokers));
        self
    }

    /// Sets the `min.insync.replicas` of topics that do not show their own.
    #[must_use]
    pub fn with_min_insync_replicas(self, min_insync_replicas: impl Into<Option<u32>>) -> Self {
        Self { min_isr: min_insync_replicas.into(), ..self }
    }

    /// Sets the controller's release. Defaults to that of a snapshot, or else the latest known.
    #[must_use]
    pub const fn with_kafka_version(mut self, kafka_version: KafkaVersion) -> Self {
        self.kafka_version = Some(kafka_version);
        self.cluster.version = kafka_version;
        self
    }

    /// Returns the brokers, or an empty slice if no input lists them.
    #[must_use]
    pub fn brokers(&self) -> &[Broker] {
        self.cluster.cluster.brokers()
    }

    /// Returns the topics, or `None` if no input lists them.
    #[must_use]
    pub fn topics(&self) -> Option<&ClusterState> {
        self.topics.as_deref()
    }

    /// Returns the release that reports assume.
    #[must_use]
    pub fn kafka_version(&self) -> KafkaVersion {
        self.kafka_version.unwrap_or(KafkaVersion::NEWEST)
    }

    /// Returns the topic with this name, if it is known.
    #[must_use]
    pub fn topic(&self, name: &str) -> Option<&TopicState> {
        let state = self.topics()?;
        if self.by_name.is_empty() {
            return state.topic(name);
        }
        let at = self
            .by_name
            .binary_search_by_key(&Some(name), |at| state.topics.get(*at).map(|it| it.name.as_str()));
        state.topics.get(*self.by_name.get(at.ok()?)?)
    }

    /// Returns the isolation rules.
    #[must_use]
    pub fn rules(&self) -> &[IsolationRule] {
        self.cluster.rules.as_slice()
    }

    /// Returns the rules, and the settings that differ from the defaults.
    pub(crate) fn settings(&self) -> Settings {
        let published = self.published.as_ref().map(Published::marks).unwrap_or_default();
        let Marks { retiring, demoted, .. } = self.cluster.marks.without(&published);
        Settings {
            retiring,
            demoted,
            new_brokers: self.new_brokers.clone(),
            no_rule: self.no_rule,
            exempt: self.exempt.clone(),
            rules: self.cluster.rules.clone(),
            rack_aware: (!self.cluster.rack_aware).then_some(false),
            min_insync_replicas: self.min_isr,
            published: self.published.clone(),
        }
    }

    /// Borrows the facts of a typed request.
    pub(crate) fn of(
        cluster: Option<&RuledCluster>,
        topics: Option<&'a ClusterState>,
        notes: &[Finding],
    ) -> Self {
        let mut model = Self {
            has_brokers: cluster.is_some(),
            other_notes: notes.to_vec(),
            ..Self::empty(Readers::NONE)
        };
        (model.scope.topics, model.scope.lists_rule_topic) = (Origin::Data, lists_unread_rule(topics, notes));
        if let Some(cluster) = cluster {
            model.cluster = cluster.clone();
        }
        if let Some(topics) = topics {
            model.set_topics(Cow::Borrowed(topics));
        }
        model
    }

    /// Adds the sizes and capacities of a typed request.
    pub(crate) fn with_storage(mut self, log_dirs: Option<&LogDirs>, disks: &DiskLimits) -> Self {
        (self.sizes, self.cache) = (log_dirs.map(|dirs| Arc::new(dirs.into())), Arc::default());
        Arc::make_mut(&mut self.details).disks.clone_from(&disks.capacities);
        self
    }

    /// Returns a copy with other topics, which shares the large parts.
    pub(super) fn with_topics<'t>(&self, topics: Option<Cow<'t, ClusterState>>) -> ClusterModel<'t> {
        ClusterModel {
            cluster: self.cluster.clone(),
            published: self.published.clone(),
            topics,
            by_name: self.by_name.clone(),
            probe_topic: self.probe_topic.clone(),
            sizes: self.sizes.clone(),
            rates_only: self.rates_only.clone(),
            cache: Arc::default(),
            listing: self.listing.clone(),
            details: self.details.clone(),
            notes: self.notes.clone(),
            other_notes: self.other_notes.clone(),
            has_brokers: self.has_brokers,
            kafka_version: self.kafka_version,
            min_isr: self.min_isr,
            new_brokers: self.new_brokers.clone(),
            no_rule: self.no_rule,
            exempt: self.exempt.clone(),
            scope: self.scope,
            readers: self.readers,
        }
    }

    /// Returns a copy that borrows the topics, so that a request can replace some facts.
    pub(crate) fn borrowed(&self) -> ClusterModel<'_> {
        ClusterModel {
            cache: self.cache.clone(),
            ..self.with_topics(self.topics.as_deref().map(Cow::Borrowed))
        }
    }

    pub(super) fn set_topics(&mut self, mut topics: Cow<'a, ClusterState>) {
        self.probe_topic = topics.topic(PROBE_TOPIC).cloned();
        if self.probe_topic.is_some() {
            topics.to_mut().remove_probe_topic();
        }
        (self.topics, self.by_name, self.cache) = (Some(topics), Arc::default(), Arc::default());
    }

    pub(crate) fn topics_with_probe(&self) -> Option<Cow<'_, ClusterState>> {
        let mut state = Cow::Borrowed(self.topics()?);
        if let Some(probe) = &self.probe_topic {
            let at = state.topics.partition_point(|topic| topic.name < probe.name);
            state.to_mut().topics.insert(at, probe.clone());
        }
        Some(state)
    }

    /// Moves the topics into a typed request.
    pub(crate) fn take_topics(&mut self) -> Result<ClusterState, Error> {
        self.current()?;
        Ok(self.topics.take().map(Cow::into_owned).unwrap_or_default())
    }

    /// Returns the topics for a call that needs them.
    pub(crate) fn current(&self) -> Result<&ClusterState, Error> {
        match self.topics() {
            Some(state) if state.topics.is_empty() && !self.details.has_all_topics() => {
                let what = match self.notes.partial_view() {
                    Some(note) if self.scope.topics != Origin::Snapshot => &note.message,
                    _ => "not authorized to describe any topic; grant the Describe permission on all topics",
                };
                Err(refused("current", ErrorCode::InvalidRequest, what, &"0 topics"))
            }
            Some(state) => Ok(state),
            None => Err(self.missing("current", Part::Topics, "the current topics")),
        }
    }

    /// Returns the topics for a call that needs at least one partition.
    pub(crate) fn partitions(&self) -> Result<&ClusterState, Error> {
        let state = self.current()?;
        let has_partitions = state.topics.iter().any(|topic| !topic.partitions.is_empty());
        has_partitions.then_some(state).ok_or_else(|| nothing("current", "partition"))
    }

    /// Returns the brokers and rules for a call that needs a list of brokers, even an empty one.
    pub(crate) fn listed_brokers(&self) -> Result<&RuledCluster, Error> {
        let expected = if self.topics.is_some() {
            "the brokers, such as the output of kafka-cluster list-endpoints or kafka-broker-api-versions"
        } else {
            "the brokers"
        };
        self.has_brokers
            .then_some(&self.cluster)
            .ok_or_else(|| self.missing("brokers", Part::Brokers, expected))
    }

    /// Returns the brokers and rules for a call that needs at least one broker.
    pub(crate) fn ruled_brokers(&self) -> Result<&RuledCluster, Error> {
        let cluster = self.listed_brokers()?;
        (!self.brokers().is_empty()).then_some(cluster).ok_or_else(|| nothing("brokers", "broker"))
    }

    /// Rejects a call that chooses brokers, if the cluster may have a rule that was not read and none is given.
    pub(crate) fn check_rule_is_known(&self) -> Result<(), Error> {
        let is_unread = self.published.as_ref().is_some_and(|it| it.problem.is_some());
        let notes = if is_unread || self.rules().is_empty() { self.notes_on(&[]) } else { Vec::new() };
        let is_waived = notes.iter().any(|note| note.code == FindingCode::RuleReplaced);
        let Some(note) = notes.iter().find(|note| note.code == FindingCode::RuleUnknown && !is_waived) else {
            return Ok(());
        };
        let message = format_args!("{}. To go without a rule, give a canary interval of 0", note.message);
        Err(Error::new(ErrorCode::RuleUnknown, message))
    }

    /// Returns whether the caller or the cluster says that the pods have no rule.
    pub(crate) fn has_no_rule(&self) -> bool {
        let declares_pods = |it: &Published| it.problem.is_none() && !it.pods.is_empty();
        self.rules().is_empty() && (self.no_rule || self.published.as_ref().is_some_and(declares_pods))
    }

    /// Returns the error for a part that a call needs.
    pub(crate) fn missing(&self, field: &'static str, part: Part, what: &str) -> Error {
        if self.scope.topics == Origin::Snapshot && (part != Part::Brokers || self.topics.is_none()) {
            missing_part(field, &self.details, part)
        } else {
            missing(field, what)
        }
    }

    /// Returns the replica sizes. They are empty, not `None`, if the input is a snapshot without any.
    pub(crate) fn sizes(&self) -> Option<&Sizes> {
        self.read_sizes().or(self.rates_only.as_deref()).or(self.scope.explicit_sizes.map(|_| &NO_SIZES))
    }

    /// Returns the replica sizes if they were read from the cluster.
    pub(crate) fn read_sizes(&self) -> Option<&Sizes> {
        self.sizes.as_deref()
    }

    /// Returns the write rates, if any partition has one.
    pub(crate) fn write_rates(&self) -> Option<&WriteRates> {
        self.sizes()?.rates.as_deref()
    }

    /// Returns the load of each broker. Only the first call walks the partitions.
    pub(crate) fn totals(&self) -> &Totals {
        self.cache.totals.get_or_init(|| {
            Totals::new(self.brokers(), self.topics(), self.sizes().unwrap_or(&NO_SIZES)).into()
        })
    }

    /// Returns the replica sizes for a typed request.
    pub(crate) fn log_dirs(&self) -> Option<LogDirs> {
        self.sizes().map(Sizes::to_log_dirs)
    }

    /// Rejects a limit on bytes if no sizes are given.
    pub(crate) fn check_byte_limit(&self, max_bytes: Option<u64>) -> Result<(), Error> {
        if max_bytes.is_none() || self.sizes().is_some() {
            return Ok(());
        }
        Err(missing(
            "logDirs",
            format_args!("the output of kafka-log-dirs, because {} needs replica sizes", Name("maxBytes")),
        ))
    }

    pub(crate) fn disk_limits(&self, max_percent: Option<u32>) -> DiskLimits {
        DiskLimits { capacities: self.details.disks.clone(), max_percent }
    }

    /// Returns the facts that a change is checked against.
    pub(crate) fn known<'k>(
        &'k self,
        judge: Option<&'k Judge<'k>>,
        disks: Option<&'k DiskLimits>,
    ) -> Known<'k> {
        Known {
            judge: judge.filter(|_| !self.brokers().is_empty()),
            current: self.topics(),
            coverage: self.coverage(),
            has_implied_topics: false,
            sizes: self.sizes(),
            disks,
            min_isr: self.min_isr,
            version: self.kafka_version,
            is_listing: self.scope.topics != Origin::Snapshot,
            has_no_rule: self.has_no_rule(),
            details: Some(&self.details),
            totals: self.cache.totals.get(),
            cache: None,
        }
    }

    /// Like [`known`](Self::known), for a caller that replaces none of the facts. `disks` has this cluster's capacities.
    pub(crate) fn known_with_cache<'k>(&'k self, judge: &'k Judge<'k>, disks: &'k DiskLimits) -> Known<'k> {
        Known { cache: Some(&self.cache), ..self.known(Some(judge), Some(disks)) }
    }

    /// Returns why brokers should get no replicas or no leadership, under a disk limit or the default one.
    pub(crate) fn doubts(&self, judge: &Judge<'_>, max_disk_percent: Option<u32>) -> Doubts {
        let limits = self.disk_limits(max_disk_percent);
        let known = self.known_with_cache(judge, &limits);
        known.doubts(judge, &known.ledger())
    }

    pub(crate) fn groups(&self) -> &[Group] {
        self.details.groups.as_deref().unwrap_or_default()
    }

    /// Returns the notes for a result that uses these parts.
    pub(crate) fn notes_on(&self, parts: &[Part]) -> Vec<Finding> {
        let mut notes = [self.notes.collect(parts), self.other_notes.clone()].concat();
        if let Some(note) = self.settings().rule_note(self.brokers(), self.scope.lists_rule_topic) {
            notes.retain(|other| other.code != note.code);
            notes.push(note);
        }
        notes
    }
}
