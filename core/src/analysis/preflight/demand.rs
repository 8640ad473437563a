//! What topics ask of the brokers: how much of each topic is isolated, and how much each pod's brokers carry.

use alloc::{format, string::String, vec, vec::Vec};
use serde::Serialize;

use super::{
    super::{Coordinates, Finding, FindingCode, Severity, Share},
    capacity::Capacities,
    even::{Even, less},
    exposure::{PlannedTopic, TopicExposure, kinds_of},
};
use crate::{
    error::{count_of, listed},
    placement::{Eligibility, IsolationRule},
    sorting::OrderBy as _,
    value::brief,
};

/// An inclusive range.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Range {
    /// The minimum.
    pub min: u64,
    /// The maximum.
    pub max: u64,
}

/// The expected load on a set of eligible brokers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PodLoad {
    /// The pod that the partitions are confined to, or `None` for partitions without a rule.
    pub pod: Option<String>,
    /// Number of brokers that share the load.
    pub brokers: u64,
    /// Number of partitions placed on these brokers.
    pub partitions: u64,
    /// Number of replicas placed on these brokers.
    pub replicas: u64,
    /// The mean number of replicas per broker, rounded down and up.
    pub replicas_per_broker: Range,
}

impl PodLoad {
    fn add(&mut self, topic: &PlannedTopic, partitions: u64) {
        if !topic.assumed {
            self.partitions += partitions;
            self.replicas += partitions * u64::from(topic.replication_factor);
        }
    }

    /// The replicas over the brokers.
    const fn per_broker(&self) -> Share {
        Share { part: self.replicas, whole: self.brokers }
    }
}

/// What the topics ask.
pub(super) struct Demand<'t> {
    /// The topics by name.
    topics: Vec<&'t PlannedTopic>,
    /// Each topic's, in the same order.
    pub(super) exposure: Vec<TopicExposure>,
    /// First that of the partitions without a rule, then each rule's. Topics that are assumed do not count.
    pub(super) load: Vec<PodLoad>,
    /// What would make it even: for one interval as the only rule, topics, and brokers on both sides.
    pub(super) even: Option<Even>,
    vacuous: bool,
}

impl<'t> Demand<'t> {
    pub(super) fn new(
        eligibility: &Eligibility<'_>,
        capacities: &Capacities<'_>,
        topics: &'t [PlannedTopic],
    ) -> Self {
        let rules = eligibility.active_rules();
        let mut topics: Vec<&PlannedTopic> = topics.iter().collect();
        topics.order_by_key(|topic| topic.name.as_str());
        let mut ends: Vec<u32> = topics.iter().map(|topic| topic.partitions).collect();
        ends.sort_unstable();
        ends.dedup();
        let mut isolated = vec![0_u64; topics.len()];
        let mut load: Vec<PodLoad> = capacities
            .all()
            .iter()
            .map(|capacity| PodLoad {
                pod: capacity.pod.map(Into::into),
                brokers: capacity.count.brokers,
                partitions: 0,
                replicas: 0,
                replicas_per_broker: Range::default(),
            })
            .collect();
        for (rule, load) in rules.iter().zip(load.iter_mut().skip(1)) {
            let counts = rule.matcher.counts_below(&ends);
            for (topic, isolated) in
                topics.iter().zip(&mut isolated).filter(|(topic, _)| !rule.exempts(&topic.name))
            {
                let at = ends.binary_search(&topic.partitions).unwrap_or_default();
                let count = u64::from(counts.get(at).copied().unwrap_or(0));
                *isolated += count;
                load.add(topic, count);
            }
        }
        let interval = single_interval(rules);
        let mut exposure = Vec::with_capacity(topics.len());
        for (topic, isolated) in topics.iter().zip(isolated) {
            let partitions = u64::from(topic.partitions);
            // Rules that match one partition count it twice.
            let isolated = Share { part: isolated.min(partitions), whole: partitions };
            if let Some(load) = load.first_mut() {
                load.add(topic, isolated.whole - isolated.part);
            }
            let exempt = eligibility.exempts(&topic.name);
            exposure.push(TopicExposure {
                topic: topic.name.clone(),
                partitions,
                isolated,
                intended: interval
                    .filter(|_| !exempt)
                    .map(|interval| Share { part: 1, whole: interval.into() }),
                internal: Coordinates::of(&topic.name).is_some(),
                exempt,
            });
        }
        for load in &mut load {
            let brokers = load.brokers.max(1);
            load.replicas_per_broker =
                Range { min: load.replicas / brokers, max: load.replicas.div_ceil(brokers) };
        }
        let vacuous = eligibility.is_vacuous();
        let even = match (interval, load.as_slice()) {
            (Some(interval), [others, pod]) if !vacuous && others.replicas + pod.replicas > 0 => {
                let kinds = kinds_of(topics.iter().copied(), |topic| eligibility.exempts(topic));
                Some(Even::new(interval, &kinds, pod.brokers, others.brokers, capacities.podless()))
            }
            _ => None,
        };
        Self { topics, exposure, load, even, vacuous }
    }

    pub(super) fn add_findings(&self, findings: &mut Vec<Finding>) {
        if self.load.len() < 2 {
            return;
        }
        self.internal_topics(findings);
        self.not_isolated(findings);
        self.below_intended(findings);
        let [others, pods @ ..] = self.load.as_slice() else { return };
        if !self.vacuous && others.replicas + pods.iter().map(|pod| pod.replicas).sum::<u64>() > 0 {
            for pod in pods {
                self.uneven(findings, pod, others);
            }
        }
    }

    /// Topics of Kafka's own of which partitions are isolated.
    fn internal_topics(&self, findings: &mut Vec<Finding>) {
        for TopicExposure { topic, isolated, intended, .. } in &self.exposure {
            let part = isolated.part;
            let Some(what) = Coordinates::of(topic).filter(|_| part > 0).map(Coordinates::name) else {
                continue;
            };
            let one_in = intended.map(|share| format!(", one in {}", share.whole)).unwrap_or_default();
            let message = format!(
                "{topic}: the rule would isolate {part} of {} partitions ({}%), and with them {part} {what}{one_in}; \
                 set exempt.internal if clients must not depend on the pod",
                isolated.whole,
                isolated.percent()
            );
            findings.push(
                Finding::new(FindingCode::InternalTopicsIsolated, Severity::Warning, message)
                    .with_topic(topic),
            );
        }
    }

    /// The topics without an isolated partition.
    fn not_isolated(&self, findings: &mut Vec<Finding>) {
        let named = self.topics.iter().zip(&self.exposure).filter(|(topic, _)| !topic.assumed);
        let named: Vec<_> = named
            .map(|(_, exposure)| exposure)
            .filter(|topic| topic.partitions > 0 && !topic.exempt)
            .collect();
        let without = named.iter().filter(|topic| topic.isolated.part == 0);
        let without: Vec<&str> = without.map(|topic| topic.topic.as_str()).collect();
        if without.is_empty() {
            return;
        }
        let severity = if without.len() == named.len() { Severity::Warning } else { Severity::Info };
        let message = format!(
            "no rule matches any partition in {} of {}, so isolated pods do not cover them: {}; \
             add partitions or widen the rule",
            without.len(),
            count_of("topic", named.len()),
            listed(&without)
        );
        findings.push(Finding::new(FindingCode::NoIsolatedPartition, severity, message));
    }

    /// The topics with a canary partition, and fewer than one of every `interval`: how many, and the least of them.
    fn below_intended(&self, findings: &mut Vec<Finding>) {
        let mut least: Option<(&TopicExposure, Share)> = None;
        let mut below = 0_u64;
        for topic in self.exposure.iter().filter(|topic| topic.isolated.part > 0) {
            let Some(intended) = topic.intended.filter(|intended| less(topic.isolated, *intended)) else {
                continue;
            };
            below += 1;
            if least.is_none_or(|(least, _)| less(topic.isolated, least.isolated)) {
                least = Some((topic, intended));
            }
        }
        let Some((topic, intended)) = least else { return };
        let name = &topic.topic;
        let message = format!(
            "{} would have less exposure than {}; the lowest is {name}, {}",
            count_of("topic", below),
            share_words(intended),
            share_words(topic.isolated)
        );
        findings
            .push(Finding::new(FindingCode::ExposureBelowIntended, Severity::Info, message).with_topic(name));
    }

    /// Whether a pod's brokers carry over twice, or under half of what the others do.
    fn uneven(&self, findings: &mut Vec<Finding>, pod: &PodLoad, others: &PodLoad) {
        let (own, other) = (pod.per_broker(), others.per_broker());
        let twice = |share: Share| Share { part: share.part.saturating_mul(2), ..share };
        let (code, severity) = if less(twice(other), own) {
            (FindingCode::PodOverloaded, Severity::Warning)
        } else if less(twice(own), other) {
            (FindingCode::PodIdle, Severity::Info)
        } else {
            return;
        };
        let name = pod.pod.as_deref().unwrap_or_default();
        // A light canary pod is a choice, and a shorter interval would raise what the canary can hurt.
        let even = self.even.as_ref().filter(|_| code == FindingCode::PodOverloaded);
        let now = self.exposure.iter().find_map(|topic| topic.intended).map_or(0, |share| share.whole);
        let interval = even.and_then(|even| even.best_interval).filter(|best| u64::from(*best) > now);
        let interval = interval.map(|best| format!("interval {best}"));
        let size = even.and_then(|even| even.best_pod_size).filter(|size| *size > pod.brokers);
        let size = size.map(|size| format!("a pod of {size}"));
        let ways: Vec<String> = interval.into_iter().chain(size).collect();
        let nearest = if code == FindingCode::PodIdle {
            String::new()
        } else if ways.is_empty() {
            "; add brokers to the pod or isolate fewer partitions".into()
        } else {
            format!("; {} would give the best balance", ways.join(" or "))
        };
        let message = format!(
            "pod {}: replicas per broker would be {} in the pod, {} elsewhere{nearest}",
            brief(name),
            quotient(own),
            quotient(other),
        );
        findings.push(Finding::new(code, severity, message));
    }
}

/// The part for each of the whole, to a tenth: what a broker carries on average.
fn quotient(share: Share) -> String {
    Share { part: share.part, whole: share.whole.saturating_mul(100) }.percent()
}

/// A share as a sentence has it: `1 of 19 (5.3%)`.
fn share_words(share: Share) -> String {
    format!("{} of {} ({}%)", share.part, share.whole, share.percent())
}

fn single_interval(rules: &[&IsolationRule]) -> Option<u32> {
    match rules {
        [rule] => rule.matcher.every(),
        _ => None,
    }
}
