//! `generate`: what `kafka-reassign-partitions --generate` proposes, with pods and canary partitions.
//!
//! Source: `ReassignPartitionsCommand.generateAssignment`; KIP-1095 for `--canary-name` and `--canary-interval`.
//!
//! # What the tool does, and where this differs
//! The tool places every topic anew over the listed brokers, as if none were fenced and nothing were there yet: from
//! Kafka 4.1 on with the controller's striped placer (KAFKA-18798), before that with `AdminUtils`. So does this, bit for
//! bit for a given seed, except where the tool guesses:
//!
//! | | the tool | here |
//! |---|---|---|
//! | order of topics | that of a hash map | by name |
//! | replication factor | of any one partition | of all of them, or an error that shows the counts |
//! | a listed broker that is not there | dropped | an error |
//! | partitions missing from the listing | `0..n` all the same | an error |
//! | a partition in mid-reassignment | six replicas where three replace three, so a plan for six | the three that stay |

use alloc::{
    collections::{BTreeMap, BTreeSet},
    format,
    string::{String, ToString as _},
    vec::Vec,
};
use core::mem;
use serde::{Serialize, Serializer};

use super::request::GenerateRequest;
use crate::{
    analysis::{
        BlockKind, BrokerStatus, Cause, Feasibility, Finding, InputFindings, KafkaVersion, Known, NotChecked,
        Overview, Proposal, Purpose, Review, Sizes,
    },
    cluster::{Broker, BrokerId, Cluster},
    error::{Error, ErrorCode, listed, named},
    findings::FindingCode,
    findings::{Severity, Verdict, export_obstacle, problems},
    formats::{self, nothing},
    placement::Spread,
    planning::export::refuse_error,
    planning::place::{
        checked::{code_in_check, merged},
        diagnostics::pods_without_rule,
        leaders::move_from_lead,
        request::{Algorithm, PlaceRequest, TopicRequest, spread_name},
        result::Placement,
        run::{Program, Source, place_as},
    },
    planning::{place::checks::checked_rules, ruled_cluster::RuledCluster},
    sorting::{CollectByInsertion as _, OrderBy as _},
    spelling::Name,
    state::{
        ClusterState, Leader, Marks, PartitionState, PlanOrigin, PrintedPlan, Row, TopicState, ids_where,
        takes_replicas,
    },
    value::{Decimal, brief, quoted},
};

/// The current and proposed assignments.
///
/// Both are serialized as plans, in the format of Kafka's tool:
///
/// ```json
/// {"seed": "42", "algorithm": "striped", "spread": "controller",
///  "current": {"version": 1, "partitions": [{"topic": "orders", "partition": 0, "replicas": [1, 2], "log_dirs": ["any", "any"]}]},
///  "proposed": {"version": 1, "partitions": [{"topic": "orders", "partition": 0, "replicas": [2, 3], "log_dirs": ["any", "any"]}]},
///  "warnings": [], "notes": []}
/// ```
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Generated {
    /// The current topics, sorted by name.
    pub current: ClusterState,
    /// The proposed placement and its seed.
    pub proposed: Placement,
    /// Partitions omitted from the plan because their reassignment could not finish, as sorted (topic, id) pairs.
    pub left_out: Vec<(String, i32)>,
    /// Notes about the input.
    pub notes: Vec<Finding>,
    /// What the placer reports, and what `validate` reports for the proposed plan.
    pub findings: Vec<Finding>,
    /// The root causes of the findings that `validate` also reports, most harmful first.
    pub causes: Vec<Cause>,
    /// The checks that were skipped for lack of input.
    pub not_checked: Vec<NotChecked>,
    /// The plan in words.
    pub overview: Overview,
}

/// Proposes an assignment.
///
/// # Errors
/// - `UNKNOWN_TOPIC_OR_PARTITION` for an unknown topic.
/// - `BROKER_ID_NOT_REGISTERED` for an unknown broker in the list.
/// - `RACKS_INCOMPLETE` if only some listed brokers have a rack.
/// - `INVALID_REPLICATION_FACTOR` if a topic has mixed replication factors and none is given.
/// - `INVALID_REQUEST` if no partition's reassignment could finish.
/// - Any error from [`place`](crate::api::place()).
pub fn generate(request: GenerateRequest) -> Result<Generated, Error> {
    let sizes = request.log_dirs.as_ref().map(Sizes::from);
    generate_on(request, &Known { sizes: sizes.as_ref(), ..Known::default() }, Marks::default())
}

/// Proposes an assignment, and checks it with the known sizes instead of the request's.
pub(crate) fn generate_on(
    mut request: GenerateRequest,
    known: &Known<'_>,
    marks: Marks,
) -> Result<Generated, Error> {
    let (brokers, whole) =
        (request.place.brokers.clone(), request.topics.as_ref().map(|_| request.current.clone()));
    let mut generated = propose(&mut request)?;
    let unfit_leaders = [&*marks.demoted, &marks.suspects].concat();
    for placed in generated.proposed.topics.iter_mut().flat_map(|topic| &mut topic.outcome) {
        move_from_lead(&mut placed.assignment, &unfit_leaders);
    }
    let cluster =
        RuledCluster { marks, version: request.kafka_version, ..RuledCluster::new(Cluster::new(brokers)?) }
            .with_rules(checked_rules(request.place.canary.as_ref(), &request.place.rules)?)
            .with_rack_aware(request.place.rack_aware);
    let mut findings;
    (generated.causes, findings, generated.not_checked) = cluster.judged(|judge| {
        let (rows, current) = (generated.planned(), whole.as_ref().unwrap_or(&generated.current));
        let version = Some(request.kafka_version);
        let known = Known {
            judge: Some(judge),
            current: Some(current),
            disks: Some(&request.disks),
            version,
            has_no_rule: request.place.states_rules() && cluster.rules.as_slice().is_empty(),
            ..*known
        };
        let mut review = Review::of(Proposal { purpose: Purpose::Plan, ..Proposal::moving(&rows) }, &known)?;
        Ok((review.causes(Some(judge)), review.findings, review.not_checked))
    })?;
    InputFindings::take(&mut generated.notes, &cluster.cluster)
        .explained_in(&mut generated.causes)
        .add_to(&mut findings);
    let is_repeated = |own: &Finding| findings.iter().any(|it| code_in_check(own.code) == Some(it.code));
    generated.findings.retain(|own| !is_repeated(own));
    generated.findings = merged(findings, generated.findings);
    // The placement alone must not be exported either.
    generated.proposed.edit_findings(|own| own.clone_from(&generated.findings));
    generated.summarize();
    Ok(generated)
}

/// Like [`generate`], without validating the plan. Takes the topics and notes out of the request.
pub(crate) fn propose(request: &mut GenerateRequest) -> Result<Generated, Error> {
    let current = mem::take(&mut request.current);
    let current = ClusterState { topics: topics_to_move(current, request.topics.as_deref())? };
    if current.topics.is_empty() {
        let field = if request.topics.is_some() { TOPICS } else { Name("current") };
        return Err(nothing(&field.to_string(), "topic"));
    }
    if current.topics.iter().all(|topic| topic.partitions.is_empty()) {
        return Err(nothing("current", "partition"));
    }
    let all: BTreeMap<BrokerId, Broker> =
        request.place.brokers.iter().map(|broker| (broker.id, broker.clone())).collect_by_insertion();
    request.place.brokers = listed_brokers(request)?;
    check_racks(&request.place)?;
    let mut warnings = warnings_of(request, &current);
    let place = &mut request.place;
    for broker in &mut place.brokers {
        // The tool knows no state of a broker.
        (broker.fenced, broker.in_controlled_shutdown, broker.cordoned) = (false, false, false);
    }
    for topic in &current.topics {
        let partitions = partitions_of(topic)?;
        let factor = request.replication_factor.map_or_else(|| factor_of(topic), Ok)?;
        check_list(request.broker_ids.as_deref(), topic, factor)?;
        place.topics.push(TopicRequest::new(topic.name.as_str(), partitions, factor));
    }
    let proposed = place_as(Program::Tool, place, Source::seeded(place));
    let mut proposed = proposed.map_err(|error| match error.field() {
        // The topics are none of the caller's.
        Some(field) if field.starts_with("topics[") => {
            error.with_field(Name(if request.replication_factor.is_some() {
                "replicationFactor"
            } else {
                "current"
            }))
        }
        _ => error,
    })?;
    proposed.seed = Some(place.seed);
    let mut of_placer = proposed.findings().to_vec();
    for warning in &mut of_placer {
        let pod = warning.pod.as_deref().filter(|_| warning.code == FindingCode::RuleIgnored);
        if let Some(pod) = pod.filter(|pod| all.values().any(|broker| broker.pod.as_deref() == Some(pod))) {
            warning.message = format!(
                "pod {}: the plan uses none of its brokers, so its rule is ignored{}",
                brief(pod),
                leaving(&current, pod, &all)
            );
        }
    }
    warnings.append(&mut of_placer);
    let left_out = unfinishable(&current, &proposed, &all, request.kafka_version);
    if !left_out.is_empty() {
        let named =
            listed(left_out.iter().map(|(topic, partition)| format!("{topic}-{partition}"))).to_string();
        if left_out.len() == proposed.rows().len() {
            let message = format!(
                "no partition's reassignment could finish, so there is no plan: {named}; run validate for details"
            );
            return Err(Error::new(ErrorCode::InvalidRequest, message)
                .with_field("current")
                .with_value(&named));
        }
        let message = format!(
            "omitted from the plan because their reassignment could not finish: {named}; run validate for details"
        );
        let mut topics: Vec<String> = left_out.iter().map(|(topic, _)| topic.clone()).collect();
        topics.dedup();
        warnings.push(Finding::warning(FindingCode::CannotFinish, message).with_topics(topics));
    }
    Ok(Generated {
        current,
        proposed,
        left_out,
        notes: mem::take(&mut request.notes),
        findings: warnings,
        causes: Vec::new(),
        not_checked: Vec::new(),
        overview: Overview::default(),
    })
}

impl Generated {
    /// Returns both assignments exactly as Kafka's tool prints them.
    ///
    /// # Errors
    /// Returns `EXPORT_REFUSED` if a finding is an error, unless `allow_errors` is set.
    pub fn to_text(&self, allow_errors: bool) -> Result<String, Error> {
        refuse_error(export_obstacle(&self.findings).filter(|_| !allow_errors).map(|it| &*it.message))?;
        Ok(formats::generate_text(self.current.rows(), self.planned()))
    }

    /// The rows of the plan.
    pub(crate) fn planned(&self) -> Vec<Row<'_>> {
        let mut rows = self.proposed.rows();
        if !self.left_out.is_empty() {
            rows.retain(|row| {
                let key = |(topic, partition): &(String, i32)| (topic.as_str(), *partition).cmp(&row.key());
                self.left_out.binary_search_by(key).is_err()
            });
        }
        rows
    }
}

impl Serialize for Generated {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self { current, proposed, notes, findings, causes, .. } = self;
        let origin = PlanOrigin::guarded(None, findings);
        GeneratedData {
            not_checked: &self.not_checked,
            overview: &self.overview,
            seed: proposed.seed.map(Decimal::from),
            algorithm: proposed.algorithm,
            spread: proposed.spread,
            current: PrintedPlan::new(current.rows()),
            proposed: PrintedPlan::new(self.planned()).with_origin(origin),
            warnings: problems(findings),
            verdict: Verdict::of(findings),
            notes,
            findings,
            causes,
        }
        .serialize(serializer)
    }
}

crate::schema::schema_as!(Generated => GeneratedData<'static>);

/// The current and the proposed assignment.
#[derive(Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[serde(rename = "Generated")]
struct GeneratedData<'a> {
    /// The random seed. The same request and seed give the same placement.
    #[cfg_attr(feature = "schema", schemars(with = "Decimal"))]
    seed: Option<Decimal>,
    /// The placement algorithm.
    algorithm: Algorithm,
    /// How partitions were passed to the placer.
    #[serde(serialize_with = "spread_name")]
    #[cfg_attr(feature = "schema", schemars(with = "crate::planning::place::request::SpreadName"))]
    spread: Spread,
    /// The current assignment.
    current: PrintedPlan<'a>,
    /// The proposed assignment.
    proposed: PrintedPlan<'a>,
    /// The errors and warnings among the findings.
    warnings: Vec<Finding>,
    /// Notes about the input.
    notes: &'a [Finding],
    /// What the placer reports, and what `validate` reports for the proposed plan.
    findings: &'a [Finding],
    /// The root causes of the findings, most harmful first.
    causes: &'a [Cause],
    /// The checks that were skipped for lack of input.
    not_checked: &'a [NotChecked],
    /// The plan in words.
    overview: &'a Overview,
    /// `"fine"` if no finding is an error or a warning.
    verdict: Verdict,
}

/// "; partitions would leave it: orders-9, orders-19", if there are any.
fn leaving(current: &ClusterState, pod: &str, brokers: &BTreeMap<BrokerId, Broker>) -> String {
    let is_inside = |id: &BrokerId| brokers.get(id).is_some_and(|broker| broker.pod.as_deref() == Some(pod));
    let mut names = Vec::new();
    for topic in &current.topics {
        let inside = topic.partitions.iter().filter(|partition| partition.target().iter().any(is_inside));
        names.extend(inside.map(|partition| format!("{}-{}", topic.name, partition.partition)));
    }
    if names.is_empty() { String::new() } else { format!("; partitions would leave it: {}", listed(&names)) }
}

/// The partitions whose reassignment could not finish, ascending.
fn unfinishable(
    current: &ClusterState,
    proposed: &Placement,
    brokers: &BTreeMap<BrokerId, Broker>,
    version: KafkaVersion,
) -> Vec<(String, i32)> {
    let status = |id| BrokerStatus::of(brokers.get(&id));
    let planned = proposed.rows();
    let planned: BTreeMap<(&str, i32), &Row<'_>> = planned.iter().map(|row| (row.key(), row)).collect();
    let mut found = Vec::new();
    for topic in &current.topics {
        // A listing that shows neither leaders nor who is in sync proves nothing about who can be copied from.
        let shown = |now: &&PartitionState| now.leader != Leader::Unknown || now.isr.is_some();
        for now in topic.partitions.iter().filter(shown) {
            // A broker that is listed though it is fenced or cordoned has a warning of its own.
            let row = planned.get(&(topic.name.as_str(), now.partition));
            let feasibility = row.map(|row| Feasibility::new(now, row.replicas, version, status));
            let blocks = feasibility.map(|feasibility| feasibility.blocks).unwrap_or_default();
            if blocks
                .iter()
                .any(|block| !matches!(block.kind, BlockKind::NewReplicaUnavailable | BlockKind::Cordoned))
            {
                found.push((topic.name.clone(), now.partition));
            }
        }
    }
    found
}

fn topics_to_move(current: ClusterState, names: Option<&[String]>) -> Result<Vec<TopicState>, Error> {
    let mut topics = current.topics;
    topics.order_by(|left, right| left.name.cmp(&right.name));
    let Some(names) = names else { return Ok(topics) };
    let refused = |code, message: String, name: &String| {
        Error::new(code, message).with_field(TOPICS).with_value(&quoted(name))
    };
    let mut wanted = BTreeSet::new();
    if let Some(name) = names.iter().find(|name| !wanted.insert(name.as_str())) {
        let message = format!("{TOPICS}: List of topics to reassign contains duplicate entries: [{name}]");
        return Err(refused(ErrorCode::InvalidRequest, message, name));
    }
    topics.retain(|topic| wanted.contains(topic.name.as_str()));
    let is_missing = |name: &&String| topics.binary_search_by(|topic| topic.name.cmp(name)).is_err();
    match names.iter().find(is_missing) {
        None => Ok(topics),
        Some(name) => {
            Err(refused(ErrorCode::UnknownTopicOrPartition, format!("Topic {name} not found."), name))
        }
    }
}

/// The fields with brokers and topics, as errors name them.
const LIST: Name<'_> = Name("brokerIds");
const TOPICS: Name<'_> = Name("topicsToMove");

fn listed_brokers(request: &GenerateRequest) -> Result<Vec<Broker>, Error> {
    let all = &request.place.brokers;
    let Some(ids) = &request.broker_ids else {
        return Ok(all.iter().filter(|broker| takes_replicas(broker)).cloned().collect());
    };
    let refused = |code, message: String, id: BrokerId| {
        Error::new(code, format_args!("{LIST}: {message}"))
            .with_field(LIST)
            .with_value(&id)
            .with_number("broker", id)
    };
    let mut listed_ids = BTreeSet::new();
    if let Some(id) = ids.iter().find(|id| !listed_ids.insert(**id)) {
        let message = format!("Broker list contains duplicate entries: [{id}]");
        return Err(refused(ErrorCode::InvalidRequest, message, *id));
    }
    let mut known: BTreeMap<BrokerId, &Broker> = BTreeMap::new();
    for broker in all {
        known.entry(broker.id).or_insert(broker);
    }
    let unknown: Vec<BrokerId> = ids.iter().filter(|id| !known.contains_key(id)).copied().collect();
    if let Some(first) = unknown.first() {
        let message =
            format!("the cluster has no {}; it has {}", named(&unknown), listed(&ids_where(all, |_| true)));
        return Err(refused(ErrorCode::BrokerIdNotRegistered, message, *first));
    }
    if ids.is_empty() {
        let message = format_args!("{LIST}: the list is empty; expected at least one broker id");
        return Err(Error::new(ErrorCode::InvalidRequest, message)
            .with_field(LIST)
            .with_value(&"an empty list"));
    }
    Ok(ids.iter().filter_map(|id| known.get(id)).map(|broker| (*broker).clone()).collect())
}

/// A list that is too short is said to be so: the placer knows the brokers that it gets alone.
fn check_list(listed: Option<&[BrokerId]>, topic: &TopicState, factor: i16) -> Result<(), Error> {
    let Some(ids) = listed.filter(|ids| ids.len() < usize::from(factor.max(0).unsigned_abs())) else {
        return Ok(());
    };
    let message = format!(
        "a replication factor of {factor} needs {factor} brokers, and the broker list has {}",
        ids.len()
    );
    Err(Error::new(ErrorCode::InvalidReplicationFactor, message)
        .with_field(LIST)
        .with_value(&crate::error::listed(ids))
        .with_topic(&topic.name))
}

/// The tool wants all of the listed brokers to have a rack, or none.
fn check_racks(place: &PlaceRequest) -> Result<(), Error> {
    let lacking = ids_where(&place.brokers, |broker| broker.rack.name().is_none());
    if !place.rack_aware || lacking.is_empty() || lacking.len() == place.brokers.len() {
        return Ok(());
    }
    let lacking = named(&lacking).to_string();
    let message = format!(
        "brokers: Not all brokers have rack information: {lacking} without. Set rackAware to false to \
         make replica assignment without rack information, or give the racks."
    );
    Err(Error::new(ErrorCode::RacksIncomplete, message).with_field("brokers").with_value(&lacking))
}

/// How many partitions a topic has, if all of them are in the listing.
fn partitions_of(topic: &TopicState) -> Result<i32, Error> {
    let there = i32::try_from(topic.partitions.len()).unwrap_or(i32::MAX);
    let expected = topic.partition_count.unwrap_or(there);
    let whole = (0..expected).eq(topic.partitions.iter().map(|partition| partition.partition));
    if whole && there > 0 {
        return Ok(there);
    }
    let ids: Vec<i32> = topic.partitions.iter().map(|partition| partition.partition).collect();
    let ids = if ids.is_empty() { "no partition".into() } else { format!("partitions {}", listed(&ids)) };
    let expected = match topic.partition_count {
        Some(count) => format!(" of {count}; expected all of them"),
        None => "; expected all partitions, starting at 0".into(),
    };
    let message = format!("the current assignment shows {ids}{expected}");
    Err(Error::new(ErrorCode::InvalidRequest, message)
        .with_field("current")
        .with_value(&format_args!("{there} partitions"))
        .with_topic(&topic.name))
}

/// The replication factor that all partitions have, or will have when what is in flight has ended.
fn factor_of(topic: &TopicState) -> Result<i16, Error> {
    let counts = topic.replica_counts();
    if let (1, Some(factor)) = (counts.groups(), counts.lowest()) {
        return Ok(i16::try_from(factor).unwrap_or(i16::MAX));
    }
    let message =
        format!("partitions have different numbers of replicas, {counts}; choose one with replicationFactor");
    Err(Error::new(ErrorCode::InvalidReplicationFactor, message)
        .with_field("current")
        .with_value(&counts)
        .with_topic(&topic.name))
}

fn warnings_of(request: &GenerateRequest, current: &ClusterState) -> Vec<Finding> {
    let brokers = &request.place.brokers;
    let what = "fenced, shutting down or cordoned; the plan treats all listed brokers as live";
    let unavailable = ids_where(brokers, |broker| !takes_replicas(broker));
    let mut warnings =
        Vec::from_iter(Finding::warning(FindingCode::UnavailableBrokersListed, what).about(unavailable));
    let mut about = |code, what: &str, matching: &dyn Fn(&PartitionState) -> bool| {
        let topics = current.topics.iter().filter(|topic| topic.partitions.iter().any(matching));
        let names: Vec<String> = topics.map(|topic| topic.name.clone()).collect();
        if !names.is_empty() {
            let message = format!("{}: {what}", listed(&names));
            warnings.push(Finding::warning(code, message).with_topics(names));
        }
    };
    about(
        FindingCode::ReassignmentInFlight,
        "partitions are being reassigned; replicas being removed are ignored, and the plan would replace that \
         reassignment",
        &PartitionState::is_moving,
    );
    about(
        FindingCode::ObserversLost,
        "partitions have observers, which a plan turns into ordinary replicas",
        &|partition| !partition.observers.is_empty(),
    );
    if let Some(factor) = request.replication_factor {
        let factor = usize::try_from(factor).unwrap_or(0);
        about(
            FindingCode::ReplicationFactorChange,
            &format!("the replication factor becomes {factor}"),
            &|partition| partition.target_count() != factor,
        );
    }
    let is_lowered = |topic: &&TopicState| {
        let factor = request.replication_factor.and_then(|it| usize::try_from(it).ok());
        factor.is_some_and(|factor| topic.partitions.iter().any(|now| now.target_count() > factor))
    };
    if let Some(topic) = current.topics.iter().find(is_lowered).filter(|_| request.topics.is_none()) {
        let message = format!(
            "{} would lose replicas; to lower a replication factor, name the topics",
            brief(&topic.name)
        );
        warnings.push(Finding::new(FindingCode::ReplicationFactorChange, Severity::Error, message));
    }
    let doomed: Vec<String> = current
        .topics
        .iter()
        .filter(|topic| topic.marked_for_deletion)
        .map(|topic| topic.name.clone())
        .collect();
    if !doomed.is_empty() {
        let message =
            format!("{}: marked for deletion, so the plan copies data that will be deleted", listed(&doomed));
        warnings.push(Finding::warning(FindingCode::TopicMarkedForDeletion, message).with_topics(doomed));
    }
    warnings.extend(pods_without_rule(&request.place));
    warnings
}
