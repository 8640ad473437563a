//! What will go wrong when topics are created under isolation rules, or while a canary build is rolled out: known
//! before anything is placed, because whether a placement fails depends on counts of brokers alone.
//!
//! # How a topic fails
//! A partition may use the brokers of the pod whose rule matches it, or those outside all pods with a rule; brokers
//! without a pod are in both. The controller places what these brokers have the *capacity* for: as many replicas as there
//! are brokers, fenced ones included, and only if one of them is not fenced. One partition without capacity fails its
//! whole topic, so a topic fails from a number of partitions on:
//!
//! ```text
//! interval 10, pod canary = {4 5}, others = {1 2 3}, replication factor 3
//! partitions   0 1 2 3 4 5 6 7 8 | 9       9 is the first that goes to {4 5}
//! a topic of   1 ... 9 works     | 10 ... fails
//! ```
//!
//! Brokers are counted as the controller sees them: those that are shutting down or cordoned are not there, and a pod
//! of which all are gone has no rule. Then nothing fails, and new partitions of the pod go to the others.

mod capacity;
mod demand;
mod even;
mod exposure;
mod overview;
mod readiness;
mod scenario;
pub(crate) mod spare;

pub use capacity::FactorFit;
pub use demand::{PodLoad, Range};
pub use even::{Even, IntervalLoad};
pub use exposure::{PlannedTopic, TopicExposure};
pub use readiness::PodReadiness;
pub use scenario::{Outcome, PodState, Scenario};

use alloc::{format, string::String, vec::Vec};
use serde::Serialize;

use self::{
    capacity::{Capacities, Capacity, fails_from},
    demand::Demand,
    exposure::kinds_of,
    scenario::PodScenarios,
};
use super::{
    Counts, Finding, FindingCode, NotChecked, Overview, PodDisk, Severity, VACUOUS, Verdict, WhatIf,
    WhatIfChoices, brokers_by_pod,
    partitions::checks::pod_racks_narrow,
    unknown_name,
    what_if::{self, canary_exempts},
};
use crate::{
    analysis::with_advice,
    cluster::{BrokerId, BrokerOrder, Cluster},
    error::{count_of, listed, named},
    placement::{Eligibility, IsolationRules},
    value::brief,
};

/// The result of a preflight check.
///
/// ```json
/// {"verdict": "findings", "counts": {"error": 1, "warning": 0, "info": 1},
///  "findings": [{"code": "POD_TOO_SMALL", "severity": "error", "brokers": [4, 5], "message": "pod canary has
///                2 broker(s), RF 3: creating a topic with at least 10 partitions fails; smaller ones work"}],
///  "pods": [{"pod": "canary", "hasRule": true, "brokers": 2, "usable": 2, "unfenced": 2, "racks": 1,
///            "shareOfBrokers": {"part": 2, "whole": 5, "percent": "40"}}],
///  "replicationFactors": [{"replicationFactor": 3, "pod": "canary", "eligible": 2, "unfenced": 2, "racks": 1,
///                          "fits": false, "spare": null, "failsFromPartitions": 10}],
///  "scenarios": [{"pod": "canary", "state": "allShuttingDown", "outcome": "spills", "failsFromPartitions": null,
///                 "message": "..."}],
///  "exposure": [{"topic": "orders", "partitions": 19, "isolated": {"part": 1, "whole": 19, "percent": "5.3"},
///                "intended": {"part": 1, "whole": 10, "percent": "10"}, "internal": false}],
///  "load": [{"pod": null, "brokers": 3, "partitions": 18, "replicas": 54,
///            "replicasPerBroker": {"min": 18, "max": 18}}],
///  "even": {"intervals": [{"interval": 10, "isolatedReplicasPerBroker": ..., "otherReplicasPerBroker": ...}],
///           "bestInterval": 7, "bestPodSize": 3}, "whatIf": [],
///  "notChecked": [], "notes": []}
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Preflight {
    /// The overall result: fine if there are no warnings or errors.
    pub verdict: Verdict,
    /// The number of findings of each severity.
    pub counts: Counts,
    /// The predicted problems.
    pub findings: Vec<Finding>,
    /// The pods, sorted by name, with podless brokers last.
    pub pods: Vec<PodReadiness>,
    /// Whether each set of eligible brokers supports each replication factor.
    pub replication_factors: Vec<FactorFit>,
    /// The outcome of topic creation for each isolated pod: now, when fenced, and when shutting down.
    pub scenarios: Vec<Scenario>,
    /// How much of each topic is isolated, by name.
    pub exposure: Vec<TopicExposure>,
    /// The expected load: first for partitions without a rule, then for each rule.
    pub load: Vec<PodLoad>,
    /// The settings that would balance load. `None` unless a single interval is the only rule, topics are given, and
    /// there are brokers inside and outside the pod.
    pub even: Option<Even>,
    /// Alternative intervals and pod sizes for the given topics. Empty unless requested.
    pub what_if: Vec<WhatIf>,
    /// Checks that were skipped because of missing input.
    pub not_checked: Vec<NotChecked>,
    /// Notes about the input.
    pub notes: Vec<Finding>,
    /// The data that each pod holds under the rules. Empty without rules, current topics or replica sizes.
    pub disks: Vec<PodDisk>,
    /// The check in words: whether topics can be created, and their exposure and load under the rules.
    pub overview: Overview,
}

/// Predicts problems with existing or planned `topics`. `factors` lists the replication factors to check in ascending
/// order, and scenarios use the largest. `what_if` lists alternative intervals and pod sizes.
///
/// `required` are the replication factors that must fit even if no topic has them.
pub(crate) fn preflight(
    cluster: &Cluster,
    rules: &IsolationRules,
    rack_aware: bool,
    topics: &[PlannedTopic],
    factors: &[u32],
    required: &[u32],
    what_if: Option<&WhatIfChoices>,
) -> Preflight {
    let view = cluster.as_controller(BrokerOrder::Controller, rack_aware);
    let (eligibility, sets) = Eligibility::new(&view, rules);
    let mut capacities = Capacities::new(&view, &eligibility, &sets);
    capacities.exempt(&eligibility, topics, required);
    let pods = PodReadiness::of_all(cluster, rules);
    let demand = Demand::new(&eligibility, &capacities, topics);
    let mut findings = ignored(cluster, &eligibility, &capacities);
    if let Some(conflict) = &capacities.conflict {
        let mut finding = Finding::new(FindingCode::ConflictingPodRules, Severity::Error, &conflict.message);
        finding.partition = i32::try_from(conflict.partition).ok();
        findings.push(finding);
    }
    for capacity in capacities.all() {
        lacking(&mut findings, capacity, &capacities, factors);
    }
    for capacity in capacities.all() {
        let fitting =
            factors.iter().rev().find(|factor| capacity.needs(**factor) && capacity.count.fits(**factor));
        if let Some(factor) = fitting {
            spare::add_findings(&mut findings, capacity, *factor);
        }
    }
    if !rules.as_slice().is_empty() {
        let podless = cluster.brokers().iter().filter(|broker| broker.pod.is_none());
        let mut podless: Vec<BrokerId> = podless.map(|broker| broker.id).collect();
        podless.sort_unstable();
        if !podless.is_empty() {
            let message = format!(
                "{} have no pod: they are in every pod, so isolation is partial; set their pods",
                named(&podless)
            );
            findings.push(
                Finding::new(FindingCode::PodlessBrokers, Severity::Warning, message).with_brokers(podless),
            );
        }
    }
    if eligibility.is_vacuous() {
        findings.push(with_advice(Finding::new(FindingCode::VacuousIsolation, Severity::Warning, VACUOUS)));
    }
    demand.add_findings(&mut findings);
    let largest =
        factors.iter().rfind(|factor| capacities.all().iter().skip(1).any(|pod| pod.needs(**factor)));
    let mut scenarios = Vec::new();
    for PodScenarios { now, all_fenced, all_shutting_down } in
        PodScenarios::of_all(&capacities, &pods, largest.or(factors.last()).copied().unwrap_or(1))
    {
        let message = format!("{}; {}", all_fenced.message, all_shutting_down.message);
        findings.push(Finding::new(FindingCode::Fragile, Severity::Info, message));
        scenarios.extend([now, all_fenced, all_shutting_down]);
    }
    let fits = factors.iter().flat_map(|factor| {
        capacities
            .all()
            .iter()
            .filter(|capacity| capacity.needs(*factor))
            .map(|capacity| FactorFit::new(*factor, capacity))
    });
    let lacks = [
        (rules.as_slice().is_empty(), NotChecked::ISOLATION),
        (rack_aware && cluster.racks_unknown(), NotChecked::RACKS),
        (topics.iter().all(|topic| topic.assumed), NotChecked::TOPICS),
    ];
    let not_checked = lacks.into_iter().filter(|(lacks, _)| *lacks).map(|(_, check)| check).collect();
    let counts = Counts::ordered(&mut findings);
    Preflight {
        verdict: counts.verdict(),
        counts,
        findings,
        pods,
        replication_factors: fits.collect(),
        scenarios,
        exposure: demand.exposure,
        load: demand.load,
        even: demand.even,
        what_if: what_if.map(|choices| other_choices(cluster, rules, topics, choices)).unwrap_or_default(),
        not_checked,
        notes: Vec::new(),
        disks: Vec::new(),
        overview: Overview::default(),
    }
}

fn other_choices(
    cluster: &Cluster,
    rules: &IsolationRules,
    topics: &[PlannedTopic],
    choices: &WhatIfChoices,
) -> Vec<WhatIf> {
    let kinds = kinds_of(topics, |topic| canary_exempts(rules.as_slice(), topic));
    what_if::what_if(&kinds, cluster.brokers().len() as u64, choices)
}

/// Rules that do nothing: the pod is misspelt, or gone for the moment.
fn ignored(cluster: &Cluster, eligibility: &Eligibility<'_>, capacities: &Capacities<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    if eligibility.ignored_rules().is_empty() {
        return findings;
    }
    let pods = brokers_by_pod(cluster.brokers());
    for rule in eligibility.ignored_rules() {
        let Some(pod) = pods.iter().find(|pod| pod.name == Some(&rule.pod)) else {
            let message = format!("a rule is ignored: {}", unknown_name("pod", &rule.pod, &pods));
            findings.push(with_advice(Finding::new(FindingCode::UnknownPod, Severity::Error, message)));
            continue;
        };
        let brokers = pod.ids();
        let message = format!(
            "pod {}: all its brokers ({}) are shutting down or cordoned, so its rule is ignored: new partitions that \
             it matches spill over {}; restart or uncordon its brokers",
            brief(&rule.pod),
            listed(&brokers),
            count_of("other broker", capacities.others().map_or(0, |others| others.count.brokers))
        );
        findings.push(Finding::new(FindingCode::RuleIgnored, Severity::Error, message).with_brokers(brokers));
    }
    findings
}

/// What some brokers cannot hold. A rule that matches no partition asks nothing of its brokers.
fn lacking(
    findings: &mut Vec<Finding>,
    capacity: &Capacity<'_>,
    capacities: &Capacities<'_>,
    factors: &[u32],
) {
    let Some(first) = capacity.first else { return };
    let what = capacity.named();
    let fails = fails_from(u64::from(first) + 1, capacities.fails_from(factors));
    let mut ids = capacity.ids.to_vec();
    ids.sort_unstable();
    let mut add = |code, severity, message: String| {
        findings.push(Finding::new(code, severity, message).with_brokers(ids.clone()));
    };
    let brokers = capacity.count.brokers;
    let factors: Vec<u32> = factors.iter().copied().filter(|factor| capacity.needs(*factor)).collect();
    // The factors ascend.
    let (fitting, too_many) =
        factors.split_at(factors.partition_point(|factor| u64::from(*factor) <= brokers));
    if !too_many.is_empty() {
        let without = match capacity.podless {
            0 => String::new(),
            podless => format!(" ({podless} of them without a pod)"),
        };
        let factors = listed(too_many);
        add(
            FindingCode::PodTooSmall,
            Severity::Error,
            format!(
                "{what} has {}{without}, RF {factors}: {fails}; add brokers",
                count_of("broker", brokers)
            ),
        );
    }
    if brokers > 0 && capacity.count.unfenced == 0 {
        add(
            FindingCode::PodAllFenced,
            Severity::Error,
            if brokers == 1 {
                format!("{what}: its only broker is fenced: {fails}; start the broker")
            } else {
                format!("{what}: all {brokers} brokers are fenced: {fails}; start the brokers")
            },
        );
    }
    let could = |factor: u32| capacities.racks.min(factor.into());
    if let Some(factor) = fitting.last().filter(|factor| capacity.racks < could(**factor)) {
        add(
            FindingCode::PodRacksNarrow,
            Severity::Warning,
            pod_racks_narrow(&what, capacity.racks, capacities.racks, u64::from(*factor))
                + "; add brokers in other racks",
        );
    }
}
