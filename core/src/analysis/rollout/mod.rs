//! The order in which brokers can be restarted for a deployment: which may be down together, and which must wait.
//!
//! # Goals
//! 1. No step takes a partition below its minimum in sync, by the ISR as it is, or stops a majority of the voters.
//! 2. As few steps as a good search finds, the canary pod first: a bad build is seen there, before it reaches the others.
//! 3. What each step can hurt is said before it is taken.
//!
//! # The order
//! Pods are waves: those with a rule first, then the others by name, then the brokers without a pod. A leader canary is a
//! wave of its own, before all of them. A wave's brokers are put into [groups](groups) that can be down together:
//!
//! | rule | in one group |
//! |---|---|
//! | strict, the default | no two brokers share a partition |
//! | exact | a partition keeps its minimum in sync, and a margin, when the whole group is down |
//!
//! The active controller is the last group, so that the cluster changes its controller only once. In the canary pod, it is the
//! last group of that wave.
//!
//! ```text
//! min ISR 2, RF 3    t-0 [1 2 3]  t-1 [2 3 4]      1 and 4 can be down together: {1 4} {2} {3}
//! ```
//!
//! A broker whose restart alone takes a partition below its minimum is in no group: it waits until somebody has mended what
//! holds it back, and that is listed first. A partition that is below its minimum already keeps at least one replica in sync:
//! it can still be read, and no step takes it offline. If its minimum is unknown, it loses one replica at a time.

mod constraints;
mod containment;
mod creation;
mod groups;
mod options;
mod overview;

use alloc::{format, string::String, vec, vec::Vec};
use serde::Serialize;

pub(crate) use self::containment::quorum_in_pod;
pub(crate) use self::options::Safeguards;
pub use self::{
    constraints::WaitingBroker,
    creation::BlockedCreation,
    options::{GroupRule, RolloutOptions},
};
use self::{
    constraints::{Constraints, cautious_condition},
    containment::containment,
    creation::Factors,
};
use super::{
    Coordinates, Counts, Finding, FindingCode, Judge, LeaderCanary, NotChecked, Overview, Severity, Share,
    Verdict,
    blast_radius::{
        counts::Tally,
        disjoint_sets::{DisjointSets, Hosting},
    },
    brokers_by_pod, by_name, leader_of,
    partitions::{condition::in_sync, min_isr::known_min_isr},
};
use crate::{
    cluster::BrokerId,
    error::Error,
    sorting::OrderBy as _,
    state::{ClusterState, ids_where},
    value::quoted,
};

/// Brokers that can be restarted together.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct RolloutStep {
    /// The pod, or `None` for brokers without one.
    pub pod: Option<String>,
    /// The brokers, sorted by id.
    pub brokers: Vec<BrokerId>,
    /// Share of partitions with a replica on these brokers.
    pub hosted: Share,
    /// Share of partitions led by these brokers. Their leadership moves away and back.
    pub led: Share,
    /// Number of partitions on these brokers that a rule confines to the pod.
    pub confined: u64,
    /// Number of partitions at min ISR during this step. One more failure blocks their writes.
    pub at_min_isr: u64,
    /// Number of group coordinators on these brokers.
    pub group_coordinators: u64,
    /// Number of transaction coordinators on these brokers.
    pub transaction_coordinators: u64,
    /// Number of share coordinators on these brokers.
    pub share_coordinators: u64,
    /// Partitions that the placer cannot place while these brokers shut down. Kafka still accepts an explicit assignment.
    pub cannot_create: Vec<BlockedCreation>,
    /// Whether this is the last step of a pod, and so a good time to check the new build.
    pub ends_wave: bool,
}

/// The restart order for a deployment.
///
/// ```json
/// {"waiting": [{"broker": 3, "count": 1, "partitions": [{"topic": "orders", "partition": 0}]}],
///  "steps": [{"pod": "canary", "brokers": [4], "hosted": {"part": 2, "whole": 20, "percent": "10"}, "led": ...,
///             "confined": 2, "atMinIsr": 2, "groupCoordinators": 0, "transactionCoordinators": 0, "shareCoordinators": 0,
///             "cannotCreate": [{"pod": "canary", "replicationFactor": 3, "brokers": 2}], "endsWave": false}],
///  "down": [], "rule": "strict", "margin": 0, "notChecked": [], "notes": []}
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Rollout {
    /// Brokers that cannot be restarted yet, sorted by id.
    pub waiting: Vec<WaitingBroker>,
    /// The steps, in order.
    pub steps: Vec<RolloutStep>,
    /// Brokers that are already fenced, sorted by id. Restarting them affects no partition.
    pub down: Vec<BrokerId>,
    /// The rule for grouping brokers into a restart step.
    pub rule: GroupRule,
    /// Number of replicas above min ISR that must stay in sync.
    pub margin: u32,
    /// Checks that were skipped because of missing input.
    pub not_checked: Vec<NotChecked>,
    /// Notes about the input.
    pub notes: Vec<Finding>,
    /// The overall result: fine if there are no warnings or errors.
    pub verdict: Verdict,
    /// The number of findings of each severity.
    pub counts: Counts,
    /// Why brokers must wait, and the risks that remain.
    pub findings: Vec<Finding>,
    /// The order in words: the pods, the first and the largest step, and the brokers that must wait.
    pub overview: Overview,
    /// The broker of the first step and the partitions that it leads, if a leader canary was asked for.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub leader_canary: Option<LeaderCanary>,
}

/// Computes the restart order for a cluster.
///
/// # Errors
/// Returns `CONFLICTING_POD_RULES` if the rules of two pods match the same partition.
pub(crate) fn rollout(
    current: &ClusterState,
    judge: &Judge<'_>,
    options: &RolloutOptions,
    safeguards: Safeguards<'_>,
) -> Result<Rollout, Error> {
    let index = judge.index();
    let mut found = Constraints::new(index, safeguards);
    let mut lacks_min_isr = false;
    for topic in by_name(&current.topics) {
        let known = known_min_isr(topic, options.min_isr);
        lacks_min_isr |= known.is_none();
        for partition in &topic.partitions {
            found.add(judge, &topic.name, partition, known, options);
        }
    }
    let mut findings = found.findings(options.margin);
    findings.extend(safeguards.quorum.and_then(|quorum| found.add_quorum(judge, current, quorum)));
    findings.extend(check_canaries(judge, options, &mut found));
    let canaries = canary_brokers(judge, options.pods.as_deref());
    findings.extend(containment(current, judge, &canaries, safeguards)?);
    let first = safeguards.leader_canary.map(|canary| canary.broker);
    if let Some(id) = first.filter(|id| found.waits(index, *id)) {
        found.blocked.extend(index.ids().iter().filter(|other| **other != id && judge.is_up(**other)));
    }
    let counts = Counts::ordered(&mut findings);
    let controller = options.controller.or(safeguards.quorum.and_then(|quorum| quorum.leader));
    let last = controller.filter(|id| first.is_some() || !canaries.contains(id));
    let mut groups = Vec::new();
    for (pod, brokers) in waves(judge, options, first, last) {
        let ready = brokers.into_iter().filter(|id| !found.waits(index, *id));
        let (active, others): (Vec<BrokerId>, Vec<BrokerId>) = ready.partition(|id| Some(*id) == controller);
        let mut of_wave = found.groups(index, &others, options);
        of_wave.extend((!active.is_empty()).then_some(active));
        let last = of_wave.len();
        for (at, brokers) in (1..).zip(of_wave) {
            groups.push(Group { pod: pod.clone(), brokers, ends_wave: at == last });
        }
    }
    let mut answer = Rollout {
        waiting: found.waiting(index),
        down: judge.index().ids().iter().filter(|id| !judge.is_up(**id)).copied().collect(),
        rule: options.rule,
        margin: options.margin,
        not_checked: judge.not_checked(),
        verdict: counts.verdict(),
        counts,
        findings,
        leader_canary: safeguards.leader_canary.cloned(),
        ..Rollout::default()
    };
    if first.is_some() {
        answer.not_checked.retain(|check| *check != NotChecked::ISOLATION);
    }
    if !current.shows_isr() {
        answer.not_checked.push(NotChecked::IN_SYNC);
    }
    if lacks_min_isr {
        answer.not_checked.push(NotChecked::MIN_ISR);
    }
    match safeguards.quorum {
        None => answer.not_checked.push(NotChecked::QUORUM),
        Some(quorum) => {
            let brokers = quorum.voters.iter().filter(|id| judge.broker(**id).is_some()).count();
            if quorum.lagging.is_none() && (1..quorum.voters.len()).contains(&brokers) {
                answer.not_checked.push(NotChecked::VOTERS);
            }
        }
    }
    answer.steps = described(current, judge, groups, options.min_isr)?;
    Ok(answer)
}

/// Reports isolated pods that get no step. If one is entirely down, every broker after it in the order must wait.
fn check_canaries(
    judge: &Judge<'_>,
    options: &RolloutOptions,
    constraints: &mut Constraints<'_>,
) -> Vec<Finding> {
    let first = options.pods.iter().flatten().next();
    let pods = ordered_pods(judge, options);
    let mut findings = Vec::new();
    for (at, (pod, ids)) in pods.iter().enumerate() {
        let Some(pod) = pod.as_ref().filter(|pod| is_ruled(judge, pod) || Some(*pod) == first) else {
            continue;
        };
        let later = pods.iter().skip(at + 1).flat_map(|(_, ids)| ids).filter(|id| judge.is_up(**id));
        let live = || ids.iter().filter(|id| judge.is_up(**id));
        let waits = |id: &BrokerId| constraints.waits(judge.index(), *id);
        let (severity, problem) = if live().next().is_none() {
            constraints.blocked.extend(later);
            (
                Severity::Error,
                "are down, possibly because of the new build; later pods must wait until it is back",
            )
        } else if live().all(waits) && !later.clone().all(waits) {
            (
                Severity::Warning,
                "are down or must wait, so these steps would deploy a build that it has not run; restore the pod first",
            )
        } else {
            continue;
        };
        let message = format!("all brokers of pod {} {problem}", quoted(pod));
        findings
            .push(Finding::new(FindingCode::CanaryNotDeployed, severity, message).with_brokers(ids.clone()));
        if severity == Severity::Error {
            break;
        }
    }
    findings
}

/// Returns the brokers that get a build first, ascending: the pods with a rule, or else the first of `pods`.
pub(crate) fn canary_brokers(judge: &Judge<'_>, pods: Option<&[String]>) -> Vec<BrokerId> {
    match (judge.eligibility().active_rules(), pods.and_then(<[String]>::first)) {
        ([], Some(first)) => {
            ids_where(judge.cluster().brokers(), |broker| broker.pod.as_ref() == Some(first))
        }
        _ => judge.isolated_brokers(),
    }
}

fn is_ruled(judge: &Judge<'_>, pod: &str) -> bool {
    judge.eligibility().active_rules().iter().any(|rule| rule.pod == pod)
}

/// Brokers that can be down together, before it is counted what they reach.
struct Group {
    pod: Option<String>,
    brokers: Vec<BrokerId>,
    ends_wave: bool,
}

/// Returns the pods with their brokers, in deployment order.
fn ordered_pods(judge: &Judge<'_>, options: &RolloutOptions) -> Vec<(Option<String>, Vec<BrokerId>)> {
    let brokers = judge.cluster().brokers();
    let mut pods = brokers_by_pod(brokers);
    let given = options.pods.as_deref().unwrap_or_default();
    pods.order_by_key(|pod| {
        let place = pod.name.and_then(|name| given.iter().position(|given| given == name));
        (place.unwrap_or(usize::MAX), pod.name.is_none(), !pod.name.is_some_and(|name| is_ruled(judge, name)))
    });
    pods.iter().map(|pod| (pod.name.map(Into::into), pod.ids())).collect()
}

/// The waves: the pod, and its live brokers. The brokers `first` and `last` are each a wave of their own.
fn waves(
    judge: &Judge<'_>,
    options: &RolloutOptions,
    first: Option<BrokerId>,
    last: Option<BrokerId>,
) -> Vec<(Option<String>, Vec<BrokerId>)> {
    let mut waves = ordered_pods(judge, options);
    if waves.is_empty() {
        waves.push((None, judge.index().ids().to_vec()));
    }
    let mut last_wave = None;
    for (pod, ids) in &mut waves {
        ids.retain(|id| judge.is_up(*id) && Some(*id) != first);
        if let Some(at) = ids.iter().position(|id| Some(*id) == last) {
            last_wave = Some((pod.clone(), vec![ids.remove(at)]));
        }
    }
    waves.extend(last_wave);
    if let Some(broker) = first.and_then(|id| judge.broker(id)) {
        waves.insert(0, (broker.pod.clone(), vec![broker.id]));
    }
    waves.retain(|(_, ids)| !ids.is_empty());
    waves
}

/// The steps with what each reaches: they share no broker, so one pass counts them all.
fn described(
    current: &ClusterState,
    judge: &Judge<'_>,
    groups: Vec<Group>,
    given_min_isr: Option<u32>,
) -> Result<Vec<RolloutStep>, Error> {
    let index = judge.index();
    let sets: Vec<Vec<BrokerId>> = groups.iter().map(|group| group.brokers.clone()).collect();
    let (mut all, mut confined) = (DisjointSets::new(index, &sets), DisjointSets::new(index, &sets));
    let mut factors = Factors::new(judge);
    let (mut partitions, mut number) = (0, 0);
    for topic in &current.topics {
        number += 1;
        let known = known_min_isr(topic, given_min_isr);
        for partition in &topic.partitions {
            partitions += 1;
            let place = |id: &BrokerId| index.place(*id);
            let replicas: Vec<Option<usize>> = partition.replicas.iter().map(place).collect();
            let in_sync = in_sync(partition);
            let live: Vec<Option<usize>> = in_sync.iter().filter(|id| judge.is_up(**id)).map(place).collect();
            let leader = leader_of(partition, &partition.settled());
            let now = Hosting {
                replicas: &replicas,
                in_sync: &live,
                condition: &cautious_condition(judge, partition, known),
                leader: leader.and_then(|id| index.place(id)),
                topic: number,
                coordinates: Coordinates::of(&topic.name),
            };
            all.add(&now);
            let set = judge.set_for(&topic.name, partition.partition)?;
            factors.add(set, partition.target_count());
            if judge.confines(set) {
                confined.add(&now);
            }
        }
    }
    let counted = groups.into_iter().zip(all.tallies().zip(confined.tallies()));
    let step = |(group, (tally, confined)): (Group, (&Tally, &Tally))| RolloutStep {
        pod: group.pod,
        cannot_create: factors.blocked(judge, &group.brokers),
        brokers: group.brokers,
        hosted: Share { part: tally.hosted, whole: partitions },
        led: Share { part: tally.led, whole: partitions },
        confined: confined.hosted,
        at_min_isr: tally.at_min_isr,
        group_coordinators: tally.coordinators.groups,
        transaction_coordinators: tally.coordinators.transactions,
        share_coordinators: tally.coordinators.shares,
        ends_wave: group.ends_wave,
    };
    Ok(counted.map(step).collect())
}
