//! `preflight`: what will go wrong under isolation rules, before it does.

use alloc::{collections::BTreeSet, vec::Vec};

use crate::{
    analysis::{self, InputFindings, PlannedTopic, Preflight, WhatIfChoices, largest_factor},
    api::request::{inputs::state_from_input, object::requested, place::RULES, what_if::what_if_from},
    error::{Error, ErrorCode},
    formats::topic_name,
    limits::MAX_TOPICS,
    planning::{place::checks::check_unique, ruled_cluster::RuledCluster},
    setter::setter,
    state::ClusterState,
    value::{Note, Object, Value},
};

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
#[non_exhaustive]
pub struct PreflightRequest {
    /// The brokers and isolation rules.
    pub cluster: RuledCluster,
    /// The planned topics.
    pub topics: Vec<PlannedTopic>,
    /// The current topics. An entry of the same name in [`topics`](Self::topics) takes precedence.
    pub current: Option<ClusterState>,
    /// The replication factors to check. Defaults to those of the topics, or to 3 if there are no topics.
    pub replication_factors: Vec<u32>,
    /// Whether to check `__consumer_offsets` and `__transaction_state` even if the request omits them, with Kafka's
    /// default of 50 partitions each.
    pub internal_topics: bool,
    /// Alternative intervals and pod sizes to compare.
    pub what_if: Option<WhatIfChoices>,
    /// Notes from parsing the inputs, copied to the result.
    pub notes: Vec<Note>,
}

impl PreflightRequest {
    /// Creates a request for a cluster that has only internal topics.
    #[must_use]
    pub const fn new(cluster: RuledCluster) -> Self {
        Self {
            cluster,
            topics: Vec::new(),
            current: None,
            replication_factors: Vec::new(),
            internal_topics: true,
            what_if: None,
            notes: Vec::new(),
        }
    }

    setter!(fn with_topics, topics: impl IntoIterator<Item = PlannedTopic> => topics.into_iter().collect());
    setter!(fn with_current, current: Some(ClusterState));
    setter!(fn with_replication_factors, replication_factors: impl IntoIterator<Item = u32> => replication_factors.into_iter().collect());
    setter!(const fn with_internal_topics, internal_topics: bool);
    setter!(fn with_what_if, what_if: Some(WhatIfChoices));

    /// Reads a request from plain data.
    ///
    /// Requires `brokers`, and optionally `canary`, `rules`, `rackAware`, `topics`
    /// (`{"name", "partitions", "replicationFactor"}` each), `current` (the current topics), `replicationFactors`,
    /// `internalTopics` and `whatIf`: `{"intervals": [10], "podSizes": [3]}`.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` or a format error, with the field path; `INVALID_PARTITIONS` and
    /// `INVALID_REPLICATION_FACTOR` for an invalid count; `INVALID_CONFIG` for a negative interval.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        let own = ["brokers", "topics", "current", "replicationFactors", "internalTopics", "whatIf"];
        requested(request, "a preflight request", &[&own, &RULES], |object| {
            let mut notes = Vec::new();
            let cluster = RuledCluster::required(&object, &mut notes)?;
            let topics = topics_from(&object)?;
            let current = match object.get("current")? {
                Some(current) => Some(state_from_input(&current, &mut notes)?),
                None => None,
            };
            let replication_factors = factors_from(&object)?;
            let internal_topics = object.flag_or("internalTopics", true)?;
            let what_if = what_if_from(&object, &cluster.cluster)?;
            Ok(Self { cluster, topics, current, replication_factors, internal_topics, what_if, notes })
        })
    }
}

fn topics_from(object: &Object<'_>) -> Result<Vec<PlannedTopic>, Error> {
    let mut topics = Vec::new();
    let Some(field) = object.get("topics")? else { return Ok(topics) };
    for topic in field.list("topics", MAX_TOPICS)? {
        let object = topic.object("a topic", &["name", "partitions", "replicationFactor"])?;
        let name = topic_name(&object.required("name", "the topic's name")?)?;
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

/// How many replication factors are checked at most.
const MOST_FACTORS: usize = 100;

fn factors_from(object: &Object<'_>) -> Result<Vec<u32>, Error> {
    let Some(field) = object.get("replicationFactors")? else { return Ok(Vec::new()) };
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
    let RuledCluster { cluster, rules, rack_aware } = &request.cluster;
    let mut topics = request.topics.clone();
    if let Some(current) = &request.current {
        add_current(&mut topics, current);
    }
    let factors = factors_of(&request.replication_factors, &topics);
    if request.internal_topics {
        add_internal(&mut topics);
    }
    let mut found = analysis::preflight_requiring(
        cluster,
        rules,
        *rack_aware,
        &topics,
        &factors,
        &request.replication_factors,
        request.what_if.as_ref(),
    );
    found.notes.clone_from(&request.notes);
    (found.verdict, found.counts) =
        InputFindings::take(&mut found.notes, cluster).add_to(&mut found.findings);
    Ok(found)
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
