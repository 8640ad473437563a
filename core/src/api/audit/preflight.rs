//! `preflight`: what will go wrong under isolation rules, before it does.

use alloc::{borrow::Cow, collections::BTreeSet, vec::Vec};

use crate::{
    analysis::{
        self, DiskLimits, Finding, InputFindings, Judge, Known, PlannedTopic, PodDisks, Preflight, Proposal,
        Review, WhatIfChoices, largest_factor, with_replicas,
    },
    api::{
        model::{
            cluster::ClusterModel,
            options::{DISK_PERCENT, FLAG, Kind, WHAT_IF, options},
        },
        placement::manual::manual_topic_in,
        request::{adapter::adapter, declared::Signature, parts},
    },
    cluster::{Broker, Cluster},
    error::{Error, ErrorCode},
    formats::topic_name,
    limits::MAX_TOPICS,
    placement::Assignment,
    planning::{place::checks::check_unique, ruled_cluster::RuledCluster},
    setter::setter,
    state::{ClusterState, Coverage, LogDirs, NO_SIZES, Part, PlacementDetails, Row},
    value::{Field, Value},
};

options! {
    /// Options for [`ClusterModel::preflight`].
    pub struct PreflightOptions {
        /// Topics to create. One replaces a current topic of the same name.
        topics: Vec<PlannedTopic> = Kind::new("plannedTopics", |field, _| topics_from(field)),
        /// The replication factors to check. Defaults to those of the topics, or to 3 if there are none.
        replication_factors: Vec<u32> = Kind::new("integers", |field, _| factors_from(field)),
        /// Whether to check `__consumer_offsets` and `__transaction_state` if the input lacks them. Defaults to true.
        internal_topics: Option<bool> = FLAG,
        /// Other intervals and pod sizes to compare.
        what_if: Option<WhatIfChoices> = WHAT_IF,
    /// The highest allowed disk use in percent. Needs disk capacities. By default, over 90 is a warning and over 100 an
    /// error.
    max_disk_percent: Option<u32> = DISK_PERCENT,
    }
}

pub(crate) const SIGNATURE: Signature = Signature {
    what: "a preflight request",
    groups: &[
        parts::BROKERS,
        parts::CURRENT,
        parts::LOG_DIRS,
        PreflightOptions::FIELDS,
        parts::RULES,
        parts::RACK_AWARE,
    ],
    required: &["brokers"],
};

const PARTS: [Part; 3] = [Part::Brokers, Part::Topics, Part::LogDirs];

impl ClusterModel<'_> {
    /// Checks pods and rules for fit, failures, exposure and disk space before they are enabled.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` without a list of brokers.
    pub fn preflight(&self, options: &PreflightOptions) -> Result<Preflight, Error> {
        let ruled @ RuledCluster { cluster, rules, .. } = &*self.without_drained_brokers()?;
        let mut found = self.preflight_of_counts(options)?;
        if let Some(current) = self.representative_topics().filter(|_| !rules.as_slice().is_empty()) {
            let (sizes, limits) =
                (self.sizes().unwrap_or(&NO_SIZES), self.disk_limits(options.max_disk_percent));
            // Conflicting rules are already a finding.
            if let Ok(disks) = ruled.judged(|judge| PodDisks::new(judge, current, sizes, &limits, None)) {
                found.findings.extend(disks.findings);
                found.not_checked.extend(disks.not_checked);
                found.disks = disks.pods;
            }
        }
        found.notes = self.notes_on(&PARTS);
        found.notes.extend(self.unlisted_brokers_in_sync());
        (found.verdict, found.counts) =
            InputFindings::take(&mut found.notes, cluster).add_to(&mut found.findings);
        found.summarize(cluster.brokers().len());
        Ok(found)
    }

    /// Returns the part of a preflight check that needs only the numbers of brokers and partitions.
    pub(in crate::api) fn preflight_of_counts(&self, options: &PreflightOptions) -> Result<Preflight, Error> {
        let ruled @ RuledCluster { cluster, rules, rack_aware, .. } = &*self.without_drained_brokers()?;
        let mut topics = options.topics.clone();
        if let Some(current) = self.representative_topics() {
            add_current(&mut topics, current);
        }
        let required = &options.replication_factors;
        let factors = factors_of(required, &topics);
        if options.internal_topics.unwrap_or(true) {
            add_internal(&mut topics);
        }
        let what_if = options.what_if.as_ref();
        let mut found =
            analysis::preflight::preflight(cluster, rules, *rack_aware, &topics, &factors, required, what_if);
        let spares = ruled.judged(|judge| {
            Ok(analysis::preflight::spare::partial_spares(judge, &found.replication_factors))
        })?;
        found.findings.extend(spares);
        // Conflicting rules are already a finding.
        if let Ok(findings) = ruled.judged(|judge| manual_findings(&options.topics, judge)) {
            found.findings.extend(findings);
        }
        Ok(found)
    }

    /// Returns the brokers and rules, without the retiring brokers that are empty. They add no capacity.
    fn without_drained_brokers(&self) -> Result<Cow<'_, RuledCluster>, Error> {
        let ruled = self.listed_brokers()?;
        let retiring = &ruled.marks.retiring;
        let Some(current) = self.representative_topics().filter(|_| !retiring.is_empty()) else {
            return Ok(Cow::Borrowed(ruled));
        };
        let in_use = with_replicas(current, retiring.iter());
        let is_drained = |broker: &Broker| retiring.contains(&broker.id) && !in_use.contains(&broker.id);
        // A pod without any other broker keeps them, or it would look misspelt.
        let is_replaced =
            |broker: &Broker| self.brokers().iter().any(|it| it.pod == broker.pod && !is_drained(it));
        let mut brokers = self.brokers().to_vec();
        brokers.retain(|broker| !is_drained(broker) || !is_replaced(broker));
        Ok(Cow::Owned(RuledCluster { cluster: Cluster::new(brokers)?, ..ruled.clone() }))
    }

    fn representative_topics(&self) -> Option<&ClusterState> {
        // The one topic of `kcat -L -t` says nothing about the cluster if that output was given for its brokers.
        let is_incidental = self.scope.has_implied_topics && self.coverage() == Coverage::Partial;
        if is_incidental { None } else { self.topics() }
    }
}

adapter! {
    /// Request for [`preflight`].
    ///
    /// ```
    /// use podstripe::{
    ///     analysis::PlannedTopic,
    ///     api::{PreflightRequest, RuledCluster, preflight},
    ///     cluster::{Broker, Cluster},
    ///     placement::{CanarySpec, IsolationRules},
    /// };
    ///
    /// let brokers = (1..=5).map(|id| Broker::new(id).with_pod(if id <= 3 { "stable" } else { "canary" }));
    /// let canary = CanarySpec { pod: "canary".into(), interval: 10 };
    /// let rules = IsolationRules::new(canary.rule().into_iter().collect())?;
    /// let cluster = RuledCluster::new(Cluster::new(brokers.collect())?).with_rules(rules);
    /// let found = preflight(&PreflightRequest::new(cluster).with_topics([PlannedTopic::new("orders", 20, 3)]))?;
    /// assert_eq!(found.findings[0].code.name(), "POD_TOO_SMALL");
    /// # Ok::<(), podstripe::Error>(())
    /// ```
    #[derive(Clone, Debug)]
    pub struct PreflightRequest from |model, options: PreflightOptions| {
        facts {
            cluster, notes(&PARTS), disks(options.max_disk_percent),
            /// An entry of the same name in [`topics`](Self::topics) takes precedence.
            current as optional,
            /// With them and the capacities, the disks of each pod are checked.
            log_dirs,
        }
        /// The planned topics.
        pub topics: Vec<PlannedTopic> = Vec::new() => options.topics,
        /// The replication factors to check. Defaults to those of the topics, or to 3 if there are no topics.
        pub replication_factors: Vec<u32> = Vec::new() => options.replication_factors,
        /// Whether to check `__consumer_offsets` and `__transaction_state` even if the request omits them, with Kafka's
        /// default of 50 partitions each.
        pub internal_topics: bool = true => options.internal_topics.unwrap_or(true),
        /// Alternative intervals and pod sizes to compare.
        pub what_if: Option<WhatIfChoices> = None => options.what_if,
    }

    /// Creates a request for a cluster that has only internal topics.
    pub const fn new(cluster: RuledCluster);
    /// An invalid count is `INVALID_PARTITIONS` or `INVALID_REPLICATION_FACTOR`, and a negative interval `INVALID_CONFIG`.
    pub fn from_value() = |base, request| base.with_request(&SIGNATURE, request);

    setter!(fn with_topics, topics: impl IntoIterator<Item = PlannedTopic> => topics.into_iter().collect());
    setter!(fn with_current, current: Some(ClusterState));
    setter!(fn with_replication_factors, replication_factors: impl IntoIterator<Item = u32> => replication_factors.into_iter().collect());
    setter!(const fn with_internal_topics, internal_topics: bool);
    setter!(fn with_what_if, what_if: Some(WhatIfChoices));
}

fn topics_from(field: &Field<'_>) -> Result<Vec<PlannedTopic>, Error> {
    let mut topics = Vec::new();
    for topic in field.list("topics", MAX_TOPICS)? {
        let object =
            topic.object("a topic", &["name", "partitions", "replicationFactor", "replicaAssignment"])?;
        let name = topic_name(&object.required("name", "the topic's name")?)?;
        if let Some((request, lists)) = manual_topic_in(&object, name)? {
            let partitions = lists.partitions().len().try_into().unwrap_or(u32::MAX);
            let planned =
                PlannedTopic::new(name, partitions, request.replication_factor.unsigned_abs().into());
            topics.push(PlannedTopic { manual: Some(lists), ..planned });
            continue;
        }
        let partitions = object.optional_number("partitions", i32::MAX, ErrorCode::InvalidPartitions)?;
        let outside = ErrorCode::InvalidReplicationFactor;
        let factor = object.optional_number("replicationFactor", i16::MAX.into(), outside)?;
        let partitions = partitions.ok_or_else(|| object.missing("partitions", "a number of partitions"))?;
        let factor =
            factor.ok_or_else(|| object.missing("replicationFactor", "an integer from 1 to 32767"))?;
        topics.push(PlannedTopic::new(name, partitions, factor));
    }
    check_unique(topics.iter().map(|topic: &PlannedTopic| topic.name.as_str()))?;
    Ok(topics)
}

/// Returns what the check of a placement finds about the topics that have their own replica lists.
fn manual_findings(topics: &[PlannedTopic], judge: &Judge<'_>) -> Result<Vec<Finding>, Error> {
    let mut rows = Vec::new();
    for topic in topics {
        for ((_, replicas), partition) in topic.manual.iter().flat_map(Assignment::partitions).zip(0..) {
            rows.push(Row { topic: &topic.name, partition, replicas, log_dirs: None, removing: 0 });
        }
    }
    if rows.is_empty() {
        return Ok(Vec::new());
    }
    let known = Known { judge: Some(judge), ..Known::default() };
    let mut findings =
        Review::of(Proposal::new(&rows, &PlacementDetails::new(Vec::new(), true)), &known)?.findings;
    // The rest of the preflight check reports on the brokers and rules.
    findings.retain(|finding| finding.topic.is_some());
    Ok(findings)
}

/// How many replication factors are checked at most.
const MOST_FACTORS: usize = 100;

fn factors_from(field: &Field<'_>) -> Result<Vec<u32>, Error> {
    let mut factors = Vec::new();
    for factor in field.list("replication factors", MOST_FACTORS)? {
        let factor = factor.integer(1, i16::MAX.into(), ErrorCode::InvalidReplicationFactor)?;
        factors.extend(u32::try_from(factor).ok());
    }
    if factors.is_empty() {
        return Err(field.expected(format_args!("at least one replication factor")));
    }
    Ok(factors)
}

/// Predicts problems with topic creation and canary deployments.
///
/// # Errors
/// Currently never fails. Returns a `Result` for consistency with other calls.
pub fn preflight(request: &PreflightRequest) -> Result<Preflight, Error> {
    let options = PreflightOptions {
        topics: request.topics.clone(),
        replication_factors: request.replication_factors.clone(),
        internal_topics: Some(request.internal_topics),
        what_if: request.what_if.clone(),
        max_disk_percent: request.disks.max_percent,
    };
    request.facts().model().preflight(&options)
}

/// The topics as they stand, but for those that are given as they will be.
fn add_current(topics: &mut Vec<PlannedTopic>, current: &ClusterState) {
    let given: BTreeSet<&str> = topics.iter().map(|topic| topic.name.as_str()).collect();
    let others = current.topics.iter().filter(|topic| !given.contains(topic.name.as_str()));
    let others: Vec<PlannedTopic> = others
        .map(|topic| {
            let partitions = u32::try_from(topic.partitions.len()).unwrap_or(u32::MAX);
            let factor = u32::try_from(largest_factor(topic)).unwrap_or(u32::MAX);
            PlannedTopic::new(&topic.name, partitions, factor)
        })
        .collect();
    topics.extend(others);
}

/// Kafka makes these two by itself, of 50 partitions (`offsets.topic.num.partitions`,
/// `transaction.state.log.num.partitions`).
fn add_internal(topics: &mut Vec<PlannedTopic>) {
    for name in ["__consumer_offsets", "__transaction_state"] {
        if !topics.iter().any(|topic| topic.name == name) {
            topics.push(PlannedTopic::assumed(name, 50, 3));
        }
    }
}

/// The replication factors to check, ascending.
fn factors_of(given: &[u32], topics: &[PlannedTopic]) -> Vec<u32> {
    let mut factors = given.to_vec();
    if factors.is_empty() {
        factors.extend(topics.iter().map(|topic| topic.replication_factor).filter(|factor| *factor > 0));
    }
    if factors.is_empty() {
        factors.push(3);
    }
    factors.sort_unstable();
    factors.dedup();
    // The largest ask for most.
    factors.drain(..factors.len().saturating_sub(MOST_FACTORS));
    factors
}
