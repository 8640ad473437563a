//! `compare`: what a cluster would be with other canary intervals, pods and plans, and what it takes to get there.
//!
//! Each choice is answered by the calls that answer it alone, over one cluster that is read once:
//!
//! ```text
//! choice ──> brokers of the pod ──> plan: fewest moves, placed anew, or given ──> impact ──> a row of counts
//! ```
//!
//! A choice that this cluster cannot have is a row with its reason, and the others are answered all the same.

use alloc::{collections::BTreeMap, format, vec::Vec};

use super::{
    request::{Choice, CompareRequest},
    result::{ChoiceOutcome, ComparedChoice, Comparison},
};
use crate::{
    analysis::{
        BrokerChange, DiskLimits, Finding, FindingCode, InputFindings, Judge, Overview, PodDisks,
        impact::{Impact, Input, impact},
        plan_totals, with_pod_of,
    },
    cluster::{Broker, BrokerId, Cluster},
    error::{Error, ErrorCode, count_of},
    formats::nothing,
    placement::{CanarySpec, Eligibility, IsolationRule, IsolationRules},
    planning::{
        generate::{request::GenerateRequest, run::propose},
        place::{
            request::PlaceRequest,
            run::{check_steps, unevenness},
        },
        ruled_cluster::RuledCluster,
    },
    reassign::{self, Goal, Limits, PlanInput, Reassigned},
    spelling::Name,
    state::{ClusterState, NO_SIZES, Plan, PlanEntry, Sizes, is_internal},
    value::{Decimal, quoted},
};

/// Compares choices of canary rule, pod and plan on one cluster.
///
/// # Errors
/// Returns `INVALID_REQUEST` if there are no brokers or partitions, or `LIMIT_EXCEEDED` if trying the seeds would take
/// minutes. An error in a single choice is reported in its row.
pub fn compare(request: &CompareRequest) -> Result<Comparison, Error> {
    compare_on(request, &Sizes::from(&request.log_dirs))
}

/// Compares the choices with these sizes instead of the request's.
pub(crate) fn compare_on(request: &CompareRequest, sizes: &Sizes) -> Result<Comparison, Error> {
    let CompareRequest { cluster, current, choices, .. } = request;
    if cluster.brokers().is_empty() {
        return Err(nothing("brokers", "broker"));
    }
    if current.topics.iter().all(|topic| topic.partitions.is_empty()) {
        return Err(nothing("current", "partition"));
    }
    let partitions = current.topics.iter().flat_map(|topic| &topic.partitions);
    let replicas: u64 = partitions.clone().map(|partition| partition.target_count() as u64).sum();
    let seeds: u64 = choices.iter().map(|choice| u64::from(choice.best_of)).sum();
    check_steps("choices", seeds.saturating_mul(replicas), "fewer seeds")?;
    let mut comparison = Comparison {
        brokers: cluster.brokers().len() as u64,
        racks: racks_of(cluster, |_| true),
        topics: current.topics.len() as u64,
        partitions: partitions.count() as u64,
        replicas,
        pod: request.pod.clone(),
        choices: choices.iter().map(|choice| compared(request, sizes, choice)).collect(),
        notes: request.notes.clone(),
        overview: Overview::default(),
    };
    comparison.summarize();
    Ok(comparison)
}

/// Returns the number of racks of the wanted brokers, or `None` if racks are unknown. No rack counts as one.
pub(crate) fn racks_of(cluster: &Cluster, wanted: impl Fn(&Broker) -> bool) -> Option<u64> {
    let mut racks: Vec<Option<&str>> =
        cluster.brokers().iter().filter(|broker| wanted(broker)).map(|broker| broker.rack.name()).collect();
    racks.sort_unstable();
    racks.dedup();
    (!cluster.racks_unknown()).then_some(racks.len() as u64)
}

/// The row of a choice.
fn compared(request: &CompareRequest, sizes: &Sizes, choice: &Choice) -> ComparedChoice {
    let mut row = ComparedChoice {
        interval: choice.interval,
        pod_size: choice.pod_size.map(|size| size as u64),
        fits: Some(true),
        error: None,
        pod_brokers: Vec::new(),
        pod_racks: None,
        seed: None,
        outcome: None,
    };
    if let Err(error) = fill(request, sizes, choice, &mut row) {
        // Too few brokers say how many there are.
        let lacks_brokers = error.code() == ErrorCode::InvalidReplicationFactor
            && error.numbers().iter().any(|(name, _)| *name == "brokers");
        row.fits = lacks_brokers.then_some(false);
        row.error = Some(error);
    }
    row
}

fn fill(
    request: &CompareRequest,
    sizes: &Sizes,
    choice: &Choice,
    row: &mut ComparedChoice,
) -> Result<(), Error> {
    let canary = CanarySpec { pod: request.pod.clone(), interval: choice.interval };
    let cluster = cluster_with_pod(request, choice)?;
    let is_member = |broker: &Broker| broker.pod.as_ref() == Some(&request.pod);
    row.pod_brokers = cluster.brokers().iter().filter(|b| is_member(b)).map(|broker| broker.id).collect();
    row.pod_brokers.sort_unstable();
    row.pod_size = Some(row.pod_brokers.len() as u64);
    row.pod_racks = racks_of(&cluster, is_member);
    let exempting = |rule: IsolationRule| IsolationRule {
        matcher: rule.matcher.with_exemptions(request.exempt.clone()),
        ..rule
    };
    let rule = IsolationRules::new(canary.rule().map(exempting).into_iter().collect())?;
    let ruled = RuledCluster::new(cluster).with_rules(rule).with_rack_aware(request.rack_aware);
    let view = ruled.view();
    let (eligibility, _) = Eligibility::new(&view, &ruled.rules);
    let judge = Judge::new(&ruled.cluster, &eligibility, ruled.rack_aware);
    let made = match (&choice.plan, choice.seed) {
        (Some(plan), _) => Made::new(&request.current, plan.clone()),
        (None, Some(seed)) => placed_anew(request, choice, seed, &ruled)?,
        (None, None) => fewest_moves(request, choice, &judge)?,
    };
    row.seed = made.seed.map(Decimal::from);
    let input = Input {
        cluster: &ruled.cluster,
        current: &request.current,
        plan: &made.plan,
        names_rows: false,
        sizes,
        logs: &[],
        groups: &[],
        judge: &judge,
        exposed: Some(&row.pod_brokers),
        usable: &BTreeMap::new(),
        min_isr: request.min_insync_replicas,
        throttle: None,
        directory_throttle: None,
        kafka_version: request.kafka_version,
        cancels: false,
        last_tiered: false,
    };
    let costs = impact(&input)?;
    let factor = choice.replication_factor.and_then(|factor| usize::try_from(factor).ok());
    let disks = PodDisks::new(&judge, &request.current, sizes, &request.disks, factor)?;
    row.fits = Some(disks.findings.iter().all(|finding| finding.code != FindingCode::DiskFull));
    row.outcome = Some(outcome(request, choice, &row.pod_brokers, made, costs, disks));
    Ok(())
}

/// The cluster with a pod of the size that is asked for, or as its brokers declare it.
fn cluster_with_pod(request: &CompareRequest, choice: &Choice) -> Result<Cluster, Error> {
    let CompareRequest { cluster, pod, .. } = request;
    let brokers = cluster.brokers();
    let field = Name("podSize");
    let Some(size) = choice.pod_size else {
        if brokers.iter().any(|broker| broker.pod.as_ref() == Some(pod)) {
            return Ok(cluster.clone());
        }
        let message = format!("{field}: missing, and no broker declares pod {}", quoted(pod));
        return Err(Error::new(ErrorCode::InvalidRequest, message).with_field(field).with_value(&"null"));
    };
    let usable = brokers.iter().filter(|broker| broker.is_usable()).count();
    if let Some(brokers) = with_pod_of(brokers, pod, size).filter(|_| size < usable) {
        return Ok(Cluster::new(brokers)?);
    }
    let message = format!(
        "{field}: using {size} of {} that can accept replicas leaves none for the other partitions",
        count_of("broker", usable)
    );
    Err(Error::new(ErrorCode::InvalidReplicationFactor, message)
        .with_field(field)
        .with_value(&size)
        .with_number("brokers", i64::try_from(usable).unwrap_or(i64::MAX)))
}

/// A plan, and what is known of it already.
struct Made {
    plan: Plan,
    /// What each broker carries before it and after it.
    brokers: Vec<BrokerChange>,
    findings: Vec<Finding>,
    seed: Option<i64>,
}

impl Made {
    fn new(current: &ClusterState, plan: Plan) -> Self {
        Self { brokers: plan_totals(&plan.rows(), current).brokers, plan, findings: Vec::new(), seed: None }
    }
}

/// The plan with the fewest moves: first to the replication factor, if one is wanted, then under the rule.
fn fewest_moves(request: &CompareRequest, choice: &Choice, judge: &Judge<'_>) -> Result<Made, Error> {
    let limits = Limits { internal_topics: request.internal_topics, ..Limits::default() };
    let plan = |current: &ClusterState, goal: &Goal| {
        let (kafka_version, disks) = (request.kafka_version, DiskLimits::default());
        let input = PlanInput::new(current, goal, &limits, &NO_SIZES, &disks);
        reachable(reassign::plan(judge, &PlanInput { kafka_version, counts_only: true, ..input })?)
    };
    let Some(factor) = choice.replication_factor.and_then(|factor| usize::try_from(factor).ok()) else {
        let Reassigned { plan, brokers, findings, .. } = plan(&request.current, &Goal::Isolate)?;
        return Ok(Made { plan, brokers, findings, seed: None });
    };
    let first = plan(&request.current, &Goal::ReplicationFactor(factor))?;
    let then = plan(&request.current.after(&first.plan), &Goal::Isolate)?;
    let entries = first.plan.entries.into_iter().chain(then.plan.entries);
    // The second plan knows the first one's replicas, so its word counts.
    let entries: BTreeMap<_, PlanEntry> =
        entries.map(|entry| ((entry.topic.clone(), entry.partition), entry)).collect();
    let findings = first.findings.into_iter().chain(then.findings).collect();
    let plan = Plan::new(entries.into_values().collect());
    Ok(Made { plan, brokers: then.brokers, findings, seed: None })
}

/// Refuses a plan that does not bring all partitions where they are to be.
fn reachable(planned: Reassigned) -> Result<Reassigned, Error> {
    let Some(lacking) = planned.unreachable.first() else { return Ok(planned) };
    let why = planned.findings.iter().find(|finding| finding.code == FindingCode::TooFewBrokers);
    let message = why.map_or("", |finding| &finding.message);
    let number = |count: u64| i64::try_from(count).unwrap_or(i64::MAX);
    Err(Error::new(ErrorCode::InvalidReplicationFactor, message)
        .with_number("replicationFactor", number(lacking.replication_factor))
        .with_number("brokers", number(lacking.brokers)))
}

/// All topics placed anew, as `generate` does: the most even placement of some seeds.
fn placed_anew(
    request: &CompareRequest,
    choice: &Choice,
    seed: i64,
    ruled: &RuledCluster,
) -> Result<Made, Error> {
    let mut place = PlaceRequest::new(ruled.cluster.brokers().to_vec(), Vec::new(), seed);
    (place.rules, place.spread, place.rack_aware) =
        (ruled.rules.as_slice().to_vec(), choice.spread, request.rack_aware);
    let names = request.current.topics.iter().map(|topic| &topic.name);
    let names = names.filter(|name| request.internal_topics || !is_internal(name)).cloned().collect();
    let mut asked = GenerateRequest::new(place, request.current.clone()).with_topics(names);
    (asked.replication_factor, asked.kafka_version) = (choice.replication_factor, request.kafka_version);
    let mut best: Option<(_, i64, Plan)> = None;
    for at in 0..i64::from(choice.best_of.max(1)) {
        asked.place.seed = seed.wrapping_add(at);
        let generated = propose(&mut asked.clone())?;
        let rank = unevenness(&generated.proposed);
        if best.as_ref().is_none_or(|(least, ..)| rank < *least) {
            best = Some((rank, asked.place.seed, Plan::of(&generated.planned())));
        }
    }
    let (_, seed, plan) = best.ok_or_else(|| Error::internal("no seed was tried"))?;
    Ok(Made { seed: Some(seed), ..Made::new(&request.current, plan) })
}

/// The counts of a row.
fn outcome(
    request: &CompareRequest,
    choice: &Choice,
    pod: &[BrokerId],
    made: Made,
    costs: Impact,
    disks: PodDisks,
) -> ChoiceOutcome {
    let Impact { findings, moves, leaders, bytes, exposure, canary, .. } = costs;
    let mut findings: Vec<Finding> =
        made.findings.into_iter().chain(findings).chain(disks.findings).collect();
    let (verdict, _) =
        InputFindings::take(&mut request.notes.clone(), &request.cluster).add_to(&mut findings);
    let mut codes: Vec<FindingCode> = findings.iter().map(|finding| finding.code).collect();
    codes.sort_unstable();
    codes.dedup();
    let exposure = exposure.unwrap_or_default();
    let canary = canary.unwrap_or_default().after;
    let most = |inside: bool| {
        let side = made.brokers.iter().filter(|load| pod.binary_search(&load.broker).is_ok() == inside);
        side.map(|load| load.replicas_after).max().unwrap_or(0)
    };
    let is_short = |partitions: usize| i32::try_from(partitions).is_ok_and(|count| count < choice.interval);
    let topics = request.current.topics.iter().filter(|topic| !request.exempt.keeps_out(&topic.name));
    ChoiceOutcome {
        verdict,
        findings: codes,
        canary_partitions: canary.canary_partitions,
        topics_without: topics.filter(|topic| is_short(topic.partitions.len())).count() as u64,
        reached_now: exposure.before.any_replica,
        reached: exposure.after.any_replica,
        led: exposure.after.leader,
        below_min_isr: exposure.after.below_min_isr,
        misplaced: (canary.canary_outside.len() + canary.ordinary_inside.len()) as u64,
        partitions_moved: moves.partitions_with_adds,
        replicas_moved: moves.replica_adds,
        bytes_moved: if moves.replica_adds == 0 { Some(Decimal::from(0_i64)) } else { bytes.full_local },
        sizes_unknown: bytes.unknown.len() as u64,
        preferred_leader_changes: leaders.preferred_changed,
        most_replicas_in_pod: most(true),
        most_replicas_outside: most(false),
        disks: disks.pods,
    }
}
