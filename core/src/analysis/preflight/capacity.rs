//! What the brokers that partitions may use can hold, counted once for each rule, and where creating topics fails.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    format,
    string::{String, ToString as _},
    vec::Vec,
};
use serde::Serialize;

use super::exposure::PlannedTopic;
use crate::{
    cluster::{BrokerId, BrokerSet, ClusterView},
    placement::{Eligibility, TopicSpecs},
    value::brief,
};

/// Brokers that may take a replica, and those of them that may lead.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Count {
    pub(super) brokers: u64,
    pub(super) unfenced: u64,
}

impl Count {
    pub(super) fn add(&mut self, fenced: bool) {
        self.brokers += 1;
        self.unfenced += u64::from(!fenced);
    }

    pub(super) fn without(self, other: Self) -> Self {
        Self {
            brokers: self.brokers.saturating_sub(other.brokers),
            unfenced: self.unfenced.saturating_sub(other.unfenced),
        }
    }

    /// Whether the controller places a partition there. Source: `StripedReplicaPlacer`.
    pub(super) fn fits(self, factor: u32) -> bool {
        self.unfenced > 0 && u64::from(factor) <= self.brokers
    }
}

/// The brokers that some partitions may use, counted.
#[derive(Clone, Debug)]
pub(super) struct Capacity<'a> {
    /// The pod of the rule; `None` for the partitions that no rule matches.
    pub(super) pod: Option<&'a str>,
    pub(super) ids: &'a [BrokerId],
    pub(super) count: Count,
    pub(super) racks: u64,
    /// The brokers of the rack that has most of them.
    pub(super) largest_rack: u64,
    /// Those of the brokers that have no pod.
    pub(super) podless: u64,
    /// The first partition that uses them, if one does.
    pub(super) first: Option<u32>,
    /// The brokers that declare the pod.
    pub(super) own: Count,
    /// Whether there are rules at all.
    ruled: bool,
    /// The replication factors that only exempt topics have.
    exempt_factors: BTreeSet<u32>,
}

impl Capacity<'_> {
    /// Returns whether these brokers must support a replication factor.
    pub(super) fn needs(&self, factor: u32) -> bool {
        !self.exempt_factors.contains(&factor)
    }

    /// What a sentence calls these brokers.
    pub(super) fn named(&self) -> String {
        match self.pod {
            Some(pod) => format!("pod {}", brief(pod)),
            None if self.ruled => "the non-canary part of the cluster".into(),
            None => "the cluster".into(),
        }
    }
}

/// The capacities of a cluster under its rules.
#[derive(Clone, Debug)]
pub(super) struct Capacities<'a> {
    /// That of the partitions without a rule, and one for each rule that counts, in their order.
    all: Vec<Capacity<'a>>,
    /// Racks of the cluster, for placement.
    pub(super) racks: u64,
    /// The lowest partition that two rules match, and what the controller says.
    pub(super) conflict: Option<Conflict>,
    pub(super) vacuous: bool,
}

/// Two rules that match one partition.
#[derive(Clone, Debug)]
pub(super) struct Conflict {
    pub(super) partition: u32,
    pub(super) message: String,
}

impl<'a> Capacities<'a> {
    pub(super) fn new(
        view: &ClusterView,
        eligibility: &'a Eligibility<'a>,
        brokers: &[BrokerSet<'_>],
    ) -> Self {
        let rules = eligibility.active_rules();
        let (unmatched, conflict) = first_unmatched(eligibility);
        let capacity = |pod: Option<&'a str>, at: usize, first: Option<u32>| {
            let mut capacity = Capacity {
                pod,
                ids: eligibility.sets().get(at).map_or(&[][..], |set| &set.brokers),
                count: Count::default(),
                racks: 0,
                largest_rack: 0,
                podless: 0,
                first,
                own: Count::default(),
                ruled: !rules.is_empty(),
                exempt_factors: BTreeSet::new(),
            };
            for broker in view.brokers() {
                let own = broker.pod.and_then(|pod| view.pods().get(pod as usize));
                if own.is_none() {
                    capacity.podless += 1;
                } else if own.map(String::as_str) == pod {
                    capacity.own.add(broker.member.fenced);
                }
            }
            if let Some(set) = brokers.get(at) {
                for member in &set.members {
                    capacity.count.add(member.fenced);
                }
                capacity.racks = set.count_racks() as u64;
                let mut by_rack: BTreeMap<u32, u64> = BTreeMap::new();
                for member in &set.members {
                    *by_rack.entry(member.rack).or_default() += 1;
                }
                capacity.largest_rack = by_rack.into_values().max().unwrap_or_default();
            }
            capacity
        };
        // The sets come in the rules' order. A rule whose pod is the whole cluster has the set of the others.
        let mut next = 1;
        let mut all = Vec::with_capacity(rules.len() + 1);
        all.push(capacity(None, 0, unmatched));
        for rule in rules {
            let own = eligibility.sets().get(next).is_some_and(|set| set.pod.as_ref() == Some(&rule.pod));
            let first = rule.matcher.first_run().map(|run| run.start);
            all.push(capacity(Some(&rule.pod), if own { next } else { 0 }, first));
            next += usize::from(own);
        }
        Self { all, racks: view.racks().len() as u64, conflict, vacuous: eligibility.is_vacuous() }
    }

    /// Accounts for exempt topics, which need nothing of a pod. The `required` factors apply to every pod regardless.
    pub(super) fn exempt(
        &mut self,
        eligibility: &Eligibility<'_>,
        topics: &[PlannedTopic],
        required: &[u32],
    ) {
        let [others, pods @ ..] = self.all.as_mut_slice() else { return };
        if topics.iter().any(|topic| eligibility.exempts(&topic.name)) {
            others.first = Some(0);
        }
        let named = || topics.iter().filter(|topic| !topic.assumed);
        for (pod, rule) in pods.iter_mut().zip(eligibility.active_rules()) {
            let factors = |exempt| {
                named()
                    .filter(move |topic| rule.exempts(&topic.name) == exempt)
                    .map(|topic| topic.replication_factor)
            };
            pod.exempt_factors.extend(factors(true));
            for factor in factors(false).chain(required.iter().copied()) {
                pod.exempt_factors.remove(&factor);
            }
        }
    }

    /// All of them, that of the partitions without a rule first.
    pub(super) fn all(&self) -> &[Capacity<'a>] {
        &self.all
    }

    /// How many brokers without a pod there are, which all sets have.
    pub(super) fn podless(&self) -> u64 {
        self.all.first().map_or(0, |others| others.podless)
    }

    /// That of the partitions without a rule.
    pub(super) fn others(&self) -> Option<&Capacity<'a>> {
        self.all.first()
    }

    /// From how many partitions on a topic fails with one of these factors, for whatever reason.
    pub(super) fn fails_from(&self, factors: &[u32]) -> Option<u64> {
        let conflict = self.conflict.as_ref().map(|conflict| conflict.partition);
        let unfit = self
            .all
            .iter()
            .filter(|of| factors.iter().any(|factor| of.needs(*factor) && !of.count.fits(*factor)));
        let least = conflict.into_iter().chain(unfit.filter_map(|of| of.first)).min();
        least.map(|first| u64::from(first) + 1)
    }
}

/// The first partition that no rule matches, and the first that two do.
///
/// One rule tells by itself. Of several, the specs are looked at: all that ids can make, unless an interval is so short
/// that there would be millions; then those of a topic of 2^20 partitions, beyond what Kafka can run.
fn first_unmatched(eligibility: &Eligibility<'_>) -> (Option<u32>, Option<Conflict>) {
    const ALL: u32 = i32::MAX.unsigned_abs();
    let rules = eligibility.active_rules();
    if let [] | [_] = rules {
        let run = rules.first().and_then(|rule| rule.matcher.first_run());
        let first = run.map_or(0, |run| if run.start == 0 { run.end } else { 0 });
        return (Some(first).filter(|first| *first < ALL), None);
    }
    let short = |interval: u32| (2..1 << 11).contains(&interval);
    let is_short = rules.iter().any(|rule| rule.matcher.every().is_some_and(short));
    let of_others = |topic: &TopicSpecs| topic.specs.iter().find(|spec| spec.set == 0).map(|spec| spec.start);
    let mut unmatched = None;
    for end in [1 << 12, if is_short { 1 << 20 } else { ALL }] {
        match eligibility.specs(0..end) {
            Ok(specs) => unmatched = of_others(&specs),
            Err(error) => {
                let partition = match error {
                    podstripe_placement::Error::ConflictingRules { partition, .. } => partition,
                    _ => 0,
                };
                let before = eligibility.specs(0..partition).unwrap_or_default();
                let conflict = Conflict { partition, message: error.to_string() };
                return (of_others(&before), Some(conflict));
            }
        }
    }
    (unmatched, None)
}

/// From how many partitions on creation fails; `lowest` is where the first topic does, for whatever reason.
pub(super) fn fails_from(partitions: u64, lowest: Option<u64>) -> String {
    if partitions <= 1 {
        return "creating any topic fails".into();
    }
    let smaller = if lowest == Some(partitions) { "; smaller ones work" } else { "" };
    format!("creating a topic with at least {partitions} partitions fails{smaller}")
}

/// Whether a set of eligible brokers supports a replication factor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct FactorFit {
    /// The replication factor.
    pub replication_factor: u32,
    /// The pod that the partitions are confined to, or `None` for partitions without a rule.
    pub pod: Option<String>,
    /// Number of eligible brokers.
    pub eligible: u64,
    /// Number of eligible brokers that are unfenced and can lead.
    pub unfenced: u64,
    /// Number of racks with eligible brokers. Brokers without a rack count as one rack.
    pub racks: u64,
    /// Whether a partition can be placed on the eligible brokers.
    pub fits: bool,
    /// Number of brokers that can be lost without making placement fail, or `None` if it already fails.
    pub spare: Option<u64>,
    /// The smallest partition count at which topic creation fails, or `None` if it never fails.
    pub fails_from_partitions: Option<u64>,
}

impl FactorFit {
    pub(super) fn new(factor: u32, capacity: &Capacity<'_>) -> Self {
        let fits = capacity.count.fits(factor);
        Self {
            replication_factor: factor,
            pod: capacity.pod.map(Into::into),
            eligible: capacity.count.brokers,
            unfenced: capacity.count.unfenced,
            racks: capacity.racks,
            fits,
            spare: fits.then(|| capacity.count.brokers - u64::from(factor)),
            fails_from_partitions: capacity.first.filter(|_| !fits).map(|first| u64::from(first) + 1),
        }
    }
}
