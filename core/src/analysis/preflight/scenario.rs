//! What becomes of new partitions if all brokers of a pod are fenced, or shutting down.

use alloc::{format, string::String, vec::Vec};
use serde::Serialize;

use super::{
    PodReadiness,
    capacity::{Capacities, Capacity, Count, fails_from},
};
use crate::{error::count_of, value::brief};

/// The assumed state of a pod's brokers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub enum PodState {
    /// The current state.
    Now,
    /// All brokers are fenced, as when a build fails to start.
    AllFenced,
    /// All brokers are shutting down, as when they are redeployed at once.
    AllShuttingDown,
}

/// The outcome of placing new partitions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
pub enum Outcome {
    /// The partitions are placed in their pod.
    Confined,
    /// Placement fails, and the topic is not created.
    Fails,
    /// The rule is ignored, and the partitions are placed outside the pod.
    Spills,
}

/// The outcome of placing new partitions for one state of a pod's brokers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Scenario {
    /// The pod.
    pub pod: String,
    /// The assumed state of a pod's brokers.
    pub state: PodState,
    /// The outcome for the partitions that the pod's rule matches, or for all partitions.
    pub outcome: Outcome,
    /// The smallest partition count at which topic creation fails, or `None` if it never fails.
    pub fails_from_partitions: Option<u64>,
    /// A human-readable description.
    pub message: String,
}

/// The three states of a pod with a rule.
pub(super) struct PodScenarios {
    pub(super) now: Scenario,
    pub(super) all_fenced: Scenario,
    pub(super) all_shutting_down: Scenario,
}

impl PodScenarios {
    /// Those of each pod that has a rule and a broker.
    pub(super) fn of_all(capacities: &Capacities<'_>, pods: &[PodReadiness], factor: u32) -> Vec<Self> {
        let ruled = pods.iter().filter(|pod| pod.has_rule).filter_map(|pod| pod.pod.as_deref());
        ruled
            .map(|pod| {
                let capacity = capacities.all().iter().find(|capacity| capacity.pod == Some(pod));
                let scenario = |state| scenario(capacities, pod, capacity, state, factor);
                Self {
                    now: scenario(PodState::Now),
                    all_fenced: scenario(PodState::AllFenced),
                    all_shutting_down: scenario(PodState::AllShuttingDown),
                }
            })
            .collect()
    }
}

fn scenario(
    capacities: &Capacities<'_>,
    pod: &str,
    capacity: Option<&Capacity<'_>>,
    state: PodState,
    factor: u32,
) -> Scenario {
    let first = capacity.and_then(|capacity| capacity.first);
    let own = capacity.map(|capacity| capacity.own).unwrap_or_default();
    // Where every pod has a rule, the others use the whole cluster, this pod's brokers among it.
    let of_others = if capacities.vacuous { own } else { Count::default() };
    let fenced = |count: Count| Count { brokers: 0, unfenced: count.unfenced };
    let others = capacities.others().map(|others| others.count).unwrap_or_default().without(match state {
        PodState::Now => Count::default(),
        PodState::AllFenced => fenced(of_others),
        PodState::AllShuttingDown => of_others,
    });
    let confined = match (capacity, state) {
        (Some(capacity), PodState::Now) => Some(capacity.count),
        (Some(capacity), PodState::AllFenced) => Some(capacity.count.without(fenced(own))),
        _ => None,
    };
    let unfit = |count: Count, first: Option<u32>| first.filter(|_| !count.fits(factor));
    let others_first = capacities.others().and_then(|others| others.first);
    let failing = [unfit(confined.unwrap_or(others), first), unfit(others, others_first)];
    let fails = failing.into_iter().flatten().min().map(|first| u64::from(first) + 1);
    let Count { brokers, unfenced } = confined.unwrap_or(others);
    let (outcome, what) = match (fails, confined) {
        (Some(partitions), _) => (Outcome::Fails, format!("RF {factor}: {}", fails_from(partitions, fails))),
        (None, Some(_)) => (
            Outcome::Confined,
            format!("its partitions stay on {}, {unfenced} of which can lead", count_of("broker", brokers)),
        ),
        (None, None) => (
            Outcome::Spills,
            format!(
                "its rule is ignored, and its new partitions spill over {}",
                count_of("other broker", brokers)
            ),
        ),
    };
    let state_words = match state {
        PodState::Now => "now",
        PodState::AllFenced => "if all its brokers are down",
        PodState::AllShuttingDown => "if all its brokers are shutting down",
    };
    let message = format!("pod {}, {state_words}: {what}", brief(pod));
    Scenario { pod: pod.into(), state, outcome, fails_from_partitions: fails, message }
}
