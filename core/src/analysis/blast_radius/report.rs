//! What sets of brokers reach, side by side: if the next build on them is bad, which partitions can it hurt?
//!
//! # Goals
//! 1. One pass over the partitions for any number of sets: all pods and all racks cost what one of them costs.
//! 2. Exact counts, each with what it is a part of.
//!
//! # What counts
//! A partition of which the set has a replica is *hosted*. What the set does to it is the difference between its
//! [condition](crate::analysis::Condition) now and without the set's in-sync replicas: what is offline or under its minimum already
//! is not blamed on the set. Replicas on brokers that are fenced or not registered are in sync nowhere. Without a leader in
//! the source, the preferred one leads.
//!
//! A broker without a pod belongs to every pod, but it is not *of* one: a build that goes out to the pod's brokers does
//! not run on it. So it is in no pod's set, and reports name it.

use alloc::{collections::BTreeSet, format, string::String, vec, vec::Vec};
use serde::Serialize;

use super::{
    counts::{Tally, Totals},
    disjoint_sets::{DisjointSets, Hosting},
    indirect::IndirectReach,
};
use crate::{
    analysis::{
        BrokerIndex, Bytes, Condition, Coordinates, GroupCoordinator, NamedBrokers, Overview, Radius,
        SetRadius, Share, TopicConditions, TouchedTopic, WhatIf, WhatIfChoices, brokers_by_pod,
        brokers_by_rack, by_name, leader_of, min_isr,
        partitions::condition::in_sync,
        place_of,
        what_if::{TopicKinds, canary_exempts, what_if},
        with_replicas,
    },
    cluster::{Broker, BrokerId},
    error::{are, named},
    findings::{Finding, FindingCode, Verdict},
    placement::IsolationRule,
    state::{ClusterState, Sizes, TopicState},
};

/// How the failing brokers were selected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
pub enum SetKind {
    /// By pod.
    Pod,
    /// By rack.
    Rack,
    /// By broker id.
    Brokers,
}

/// The brokers assumed to fail.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct FailingSet {
    /// How the failing brokers were selected.
    pub kind: SetKind,
    /// The pod or rack name, or `None` if the brokers were selected by id.
    pub name: Option<String>,
    /// The brokers, sorted by id.
    pub brokers: Vec<BrokerId>,
}

impl FailingSet {
    /// Creates a set of brokers. `name` is their pod or rack.
    #[must_use]
    pub const fn new(kind: SetKind, name: Option<String>, brokers: Vec<BrokerId>) -> Self {
        Self { kind, name, brokers }
    }
}

/// The blast radius of the selected brokers, and of every pod and rack.
///
/// ```json
/// {"set": {"kind": "pod", "name": "canary", "brokers": [4, 5, 6]},
///  "radius": {"partitions": 20, "hosted": {"part": 2, "whole": 20, "percent": "10"}, "led": ..., "preferred": ...,
///             "inside": ..., "belowMinIsr": ..., "atMinIsr": ..., "offline": ..., "topics": ..., "groupCoordinators": ...,
///             "transactionCoordinators": ..., "bytesHosted": "60", "bytesLed": "20", "bytesTotal": "600"},
///  "pods": [{"name": "canary", "brokers": [4, 5, 6], "partitions": 20, ...}], "racks": [], "podless": [],
///  "whatIf": [{"interval": 10, "podSize": 3, "isolated": ..., "topicsWithout": ..., "isolatedReplicasPerBroker": ...,
///              "otherReplicasPerBroker": ..., "fits": true}],
///  "topics": [{"topic": "orders", "hosted": 2, "led": 2, "partitions": 20}],
///  "partitions": [{"topic": "orders", "partitions": [0], "pods": [null], "now": ["inSync"], "without": ["offline"],
///                  "led": [true]}],
///  "groups": [{"group": "billing", "partition": 9, "coordinator": 4, "pod": "canary"}], "notes": []}
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct BlastRadius {
    /// The selected brokers, or `None` if none were selected.
    pub set: Option<FailingSet>,
    /// The blast radius of the selected brokers, or `None` if none were selected.
    pub radius: Option<Radius>,
    /// The blast radius of each pod, sorted by name, with podless brokers last. Empty if no broker has a pod.
    pub pods: Vec<SetRadius>,
    /// The blast radius of each rack, sorted by name, with rackless brokers last. Empty if no broker has a rack.
    pub racks: Vec<SetRadius>,
    /// Brokers without a pod, if others have one. They count towards no pod, but host partitions of every pod.
    pub podless: Vec<BrokerId>,
    /// Alternative intervals and pod sizes. Empty if the brokers are unknown.
    pub what_if: Vec<WhatIf>,
    /// The topics with a replica on the selected brokers, sorted by name.
    pub topics: Vec<TouchedTopic>,
    /// The health of every partition with and without the selected brokers. Empty unless requested.
    pub partitions: Vec<TopicConditions>,
    /// The coordinator of each requested group.
    pub groups: Vec<GroupCoordinator>,
    /// Notes about the input.
    pub notes: Vec<Finding>,
    /// What the selected brokers affect through coordinators and the quorum, or `None` if none were selected.
    pub indirect: Option<IndirectReach>,
    /// The bytes per second written to the partitions on the selected brokers, as a share of all writes. Needs write rates.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub writes: Option<Share>,
    /// The blast radius in words. In the npm entry `podstripe/blast-radius`, it has only a short headline.
    pub overview: Overview,
    /// `"fine"` unless the input is in doubt. It does not judge the size of the radius.
    pub verdict: Verdict,
    /// The doubts about the input.
    pub findings: Vec<Finding>,
}

/// Computes the blast radius of a set of brokers, except [`BlastRadius::indirect`].
///
/// The exemptions of `rules` apply to the what-if rows.
pub(crate) fn blast_radius(
    current: &ClusterState,
    brokers: &[Broker],
    rules: &[IsolationRule],
    sizes: Option<&Sizes>,
    failing: Option<FailingSet>,
    min_isr: Option<u32>,
    choices: &WhatIfChoices,
) -> BlastRadius {
    let (pods, racks) = (brokers_by_pod(brokers), brokers_by_rack(brokers));
    let asked = failing.as_ref().map_or(&[][..], |set| &set.brokers);
    let registered = BrokerIndex::of_brokers(brokers);
    let index = BrokerIndex::new(registered.ids().iter().chain(asked).copied());
    let strangers = || with_replicas(current, asked.iter().filter(|id| registered.place(**id).is_none()));
    let ids_of = |groups: &[NamedBrokers<'_>]| groups.iter().map(NamedBrokers::ids).collect::<Vec<_>>();
    let mut walk = Walk {
        asked: DisjointSets::new(&index, &failing.iter().map(|set| set.brokers.clone()).collect::<Vec<_>>()),
        pods: DisjointSets::new(&index, &ids_of(&pods)),
        racks: DisjointSets::new(&index, &ids_of(&racks)),
        index: &index,
        live: live_brokers(&index, brokers),
        others_live: brokers.is_empty(),
        totals: Totals::default(),
        kinds: TopicKinds::default(),
        topics: Vec::new(),
        strangers: (!brokers.is_empty()).then(strangers),
    };
    let topics = by_name(&current.topics);
    walk.partitions(&topics, min_isr, rules);
    if let Some(sizes) = sizes {
        walk.bytes(sizes, &topics);
    }
    let Walk { asked, pods: of_pods, racks: of_racks, totals, kinds, topics, strangers, .. } = walk;
    let radii = |groups: &[NamedBrokers<'_>], sets: &DisjointSets| {
        groups
            .iter()
            .zip(sets.tallies())
            .map(|(group, tally)| Radius::new(tally, &totals).named(group.name.map(Into::into), group.ids()))
            .collect()
    };
    BlastRadius {
        set: failing,
        radius: asked.tallies().next().map(|tally| Radius::new(tally, &totals)),
        pods: radii(&pods, &of_pods),
        racks: radii(&racks, &of_racks),
        podless: pods.last().filter(|group| group.name.is_none()).map(NamedBrokers::ids).unwrap_or_default(),
        what_if: if brokers.is_empty() { Vec::new() } else { what_if(&kinds, brokers.len() as u64, choices) },
        topics,
        partitions: Vec::new(),
        groups: Vec::new(),
        indirect: None,
        writes: None,
        overview: Overview::default(),
        verdict: Verdict::Fine,
        findings: Vec::new(),
        notes: strangers
            .as_ref()
            .filter(|strangers| !strangers.is_empty())
            .map(unknown_brokers)
            .into_iter()
            .collect(),
    }
}

/// Brokers with replicas that are not registered are in no pod and no rack.
fn unknown_brokers(strangers: &BTreeSet<BrokerId>) -> Finding {
    let strangers: Vec<BrokerId> = strangers.iter().copied().collect();
    let (brokers, are) = (named(&strangers), are(strangers.len()));
    let message = format!(
        "{brokers} {are} assigned replicas but not registered, and so not counted in any pod or rack"
    );
    Finding::note(FindingCode::UnknownBrokers, message)
}

/// What is counted in the pass over the partitions.
struct Walk<'a> {
    /// The brokers of the cluster and of the set that is asked about.
    index: &'a BrokerIndex,
    /// Which of them are live.
    live: Vec<bool>,
    /// Whether all others are: where no brokers are given.
    others_live: bool,
    /// One set, if one is asked about.
    asked: DisjointSets,
    pods: DisjointSets,
    racks: DisjointSets,
    totals: Totals,
    kinds: TopicKinds,
    topics: Vec<TouchedTopic>,
    /// The brokers with replicas that the index does not have, if any are registered.
    strangers: Option<BTreeSet<BrokerId>>,
}

impl Walk<'_> {
    fn partitions(&mut self, topics: &[&TopicState], given_min_isr: Option<u32>, rules: &[IsolationRule]) {
        let (mut replicas, mut live) = (Vec::new(), Vec::new());
        for topic in topics {
            let coordinates = Coordinates::of(&topic.name);
            let count = topic.partitions.len() as u64;
            self.totals.partitions += count;
            self.totals.topics += u64::from(count > 0);
            self.totals.coordinators.add(coordinates, count);
            let min_isr = min_isr(topic, given_min_isr);
            let before = self.asked();
            let mut factor = 0;
            for partition in &topic.partitions {
                factor = factor.max(partition.target_count());
                replicas.clear();
                for id in &partition.replicas {
                    let place = self.index.place(*id);
                    replicas.push(place);
                    if let (None, Some(strangers)) = (place, &mut self.strangers) {
                        strangers.insert(*id);
                    }
                }
                let is_live = |place: &Option<usize>| {
                    place.map_or(self.others_live, |at| self.live.get(at).copied().unwrap_or(false))
                };
                live.clear();
                live.extend(in_sync(partition).iter().map(|id| self.index.place(*id)));
                live.retain(is_live);
                let leader = leader_of(partition, &partition.replicas);
                let now = Hosting {
                    replicas: &replicas,
                    in_sync: &live,
                    condition: &Condition::of(partition, min_isr, |id| is_live(&self.index.place(id))),
                    leader: leader.and_then(|id| self.index.place(id)),
                    topic: self.totals.topics,
                    coordinates,
                };
                for sets in [&mut self.asked, &mut self.pods, &mut self.racks] {
                    sets.add(&now);
                }
            }
            self.kinds.add(count, factor as u64, canary_exempts(rules, &topic.name));
            let after = self.asked();
            if after.hosted > before.hosted {
                self.topics.push(TouchedTopic {
                    topic: topic.name.as_str().into(),
                    hosted: after.hosted - before.hosted,
                    led: after.led - before.led,
                    partitions: count,
                });
            }
        }
    }

    /// What is counted so far of the set that is asked about.
    fn asked(&self) -> Tally {
        self.asked.tallies().next().copied().unwrap_or_default()
    }

    /// Adds the sizes to the sets that have the replicas, and to the sum of all.
    fn bytes(&mut self, sizes: &Sizes, topics: &[&TopicState]) {
        let mut sum = Bytes::ZERO;
        for (name, logs) in sizes.topics() {
            let topic = topics
                .binary_search_by(|topic| topic.name.as_str().cmp(name))
                .ok()
                .and_then(|at| topics.get(at));
            for log in logs.iter().filter(|log| !log.is_future) {
                sum.add(log.size);
                let broker = sizes.broker_of(log);
                let partition = topic.and_then(|topic| topic.partitions.get(place_of(topic, log.partition)?));
                let leader = partition.and_then(|partition| leader_of(partition, &partition.replicas));
                let Some(place) = self.index.place(broker) else { continue };
                for sets in [&mut self.asked, &mut self.pods, &mut self.racks] {
                    if let Some(tally) = sets.tally_of(place) {
                        tally.bytes_hosted.add(log.size);
                        if leader == Some(broker) {
                            tally.bytes_led.add(log.size);
                        }
                    }
                }
            }
        }
        self.totals.bytes = Some(sum);
    }
}

/// Which brokers of the index are live: registered and not fenced, or all of them where no brokers are given.
fn live_brokers(index: &BrokerIndex, brokers: &[Broker]) -> Vec<bool> {
    let mut live = vec![brokers.is_empty(); index.ids().len()];
    for broker in brokers {
        if let Some(entry) = index.place(broker.id).and_then(|at| live.get_mut(at)) {
            *entry = !broker.fenced;
        }
    }
    live
}
