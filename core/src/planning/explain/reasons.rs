//! From the placer's reasons to sentences, partition by partition.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    format,
    string::String,
    sync::Arc,
    vec::Vec,
};
use core::fmt::Write as _;

use super::result::{ExplainedBroker, ExplainedPartition, ExplainedReplica, ExplainedSpec};
use crate::{
    cluster::BrokerId,
    error::count_of,
    placement::{EligibleSet, PlacementSpec, Reason},
    planning::place::{request::Algorithm, run::Ready, topic::TopicPlacement},
    sorting::CollectByInsertion as _,
    value::brief,
};

/// Brokers and sets of them, as a placement saw them.
pub(crate) struct Reasons {
    algorithm: Algorithm,
    brokers: BTreeMap<BrokerId, SeenBroker>,
    sets: Vec<SeenSet>,
}

struct SeenBroker {
    shown: ExplainedBroker,
    /// The number of its rack in the placer's view of the cluster.
    rack: u32,
}

struct SeenSet {
    pod: Option<Arc<str>>,
    /// Ascending.
    brokers: Vec<BrokerId>,
    /// How many racks they are in.
    racks: usize,
}

impl Reasons {
    pub(crate) fn new(algorithm: Algorithm, ready: &Ready, eligible: &[EligibleSet]) -> Self {
        let racks: BTreeMap<BrokerId, u32> = ready
            .view
            .brokers()
            .iter()
            .map(|broker| (broker.member.id, broker.member.rack))
            .collect_by_insertion();
        let rack_of = |id: &BrokerId| racks.get(id).copied().unwrap_or(0);
        let brokers = ready.cluster.brokers().iter().map(|broker| {
            let shown = ExplainedBroker {
                id: broker.id,
                rack: broker.rack.name().map(Into::into),
                pod: broker.pod.as_deref().map(Into::into),
                fenced: broker.fenced,
            };
            (broker.id, SeenBroker { shown, rack: rack_of(&broker.id) })
        });
        let sets = eligible.iter().map(|set| {
            let mut brokers = set.brokers.clone();
            brokers.sort_unstable();
            let racks: BTreeSet<u32> = brokers.iter().map(rack_of).collect();
            SeenSet { pod: set.pod.as_deref().map(Into::into), brokers, racks: racks.len() }
        });
        Self { algorithm, brokers: brokers.collect(), sets: sets.collect() }
    }

    /// The brokers, ascending by id.
    pub(crate) fn brokers(&self) -> Vec<ExplainedBroker> {
        self.brokers.values().map(|broker| broker.shown.clone()).collect()
    }

    /// The specs of a topic, with their brokers.
    pub(crate) fn specs(&self, topic: &TopicPlacement) -> Vec<ExplainedSpec> {
        let specs = topic.specs.iter().filter_map(|spec| {
            let SeenSet { pod, brokers, racks } = self.set(spec)?;
            let (eligible, racks) = (brokers.clone(), *racks);
            Some(ExplainedSpec { start: spec.start, count: spec.count, pod: pod.clone(), eligible, racks })
        });
        specs.collect()
    }

    /// The partitions of a topic, with the reasons of their replicas.
    pub(crate) fn partitions(&self, topic: &TopicPlacement) -> Vec<ExplainedPartition> {
        let factor = topic.assignment.replication_factor().max(1);
        let reasons = topic.assignment.reasons().unwrap_or_default();
        let mut reasons = reasons.chunks_exact(factor);
        let mut rows = topic.assignment.partitions();
        let mut explained = Vec::new();
        for (at, spec) in topic.specs.iter().enumerate() {
            let Some(set) = self.set(spec) else { continue };
            for (partition, replicas) in rows.by_ref().take(spec.count as usize) {
                let replicas = if topic.manual {
                    self.listed(replicas)
                } else {
                    self.replicas(set, replicas, reasons.next().unwrap_or_default())
                };
                explained.push(ExplainedPartition { partition, pod: set.pod.clone(), spec: at, replicas });
            }
        }
        explained
    }

    fn set(&self, spec: &PlacementSpec) -> Option<&SeenSet> {
        self.sets.get(spec.set)
    }

    /// Returns the replicas of a topic that has its own lists.
    fn listed(&self, replicas: &[BrokerId]) -> Vec<ExplainedReplica> {
        let explained = replicas.iter().enumerate().map(|(place, broker)| {
            let role = if place == 0 { "leads" } else { "follows" };
            ExplainedReplica {
                broker: *broker,
                rack: self.brokers.get(broker).and_then(|seen| seen.shown.rack.clone()),
                why: format!("{role}: listed in the topic's replica assignment"),
            }
        });
        explained.collect()
    }

    fn replicas(&self, set: &SeenSet, replicas: &[BrokerId], reasons: &[Reason]) -> Vec<ExplainedReplica> {
        // By rack: how many replicas of the partition are there already.
        let mut taken: BTreeMap<u32, usize> = BTreeMap::new();
        let explained = replicas.iter().zip(reasons).enumerate().map(|(place, (broker, reason))| {
            let seen = self.brokers.get(broker);
            let rack = seen.and_then(|seen| seen.shown.rack.clone());
            let in_rack = taken.entry(seen.map_or(0, |seen| seen.rack)).or_default();
            let why = match self.algorithm {
                Algorithm::Striped => {
                    let turn =
                        (set.racks > 1).then_some(RackTurn { name: rack.as_deref(), earlier: *in_rack });
                    striped(reason, place == 0, turn.as_ref())
                }
                Algorithm::Classic => classic(reason, reasons.first().filter(|_| place > 0)),
            };
            *in_rack += 1;
            ExplainedReplica { broker: *broker, rack, why }
        });
        explained.collect()
    }
}

/// The rack whose turn it was, where there is more than one.
struct RackTurn<'a> {
    name: Option<&'a str>,
    /// How many replicas of the partition it has already.
    earlier: usize,
}

fn striped(reason: &Reason, leads: bool, turn: Option<&RackTurn<'_>>) -> String {
    let mut why = String::from(if leads {
        "leads: "
    } else if reason.fenced {
        "follows, fenced brokers never lead: "
    } else {
        "follows: "
    });
    // Writing into a string cannot fail.
    if let Some(RackTurn { name, earlier }) = turn {
        let _ = match name {
            Some(name) => write!(why, "rack {}", brief(name)),
            None => why.write_str("the group without a rack"),
        };
        why += " is next in turn";
        if *earlier > 0 {
            let _ = write!(why, " again, {} there already", count_of("replica", *earlier));
        }
    } else {
        why += "next in the list";
    }
    if reason.passed > 0 {
        let _ = write!(why, ", after skipping {} with no available broker", count_of("rack", reason.passed));
    }
    let (list, none_left) =
        if reason.fenced { ("fenced", ", no unfenced broker left") } else { ("unfenced", "") };
    why += none_left;
    if reason.of == 1 {
        let _ = write!(why, "; its only {list} broker");
    } else {
        let _ = write!(why, "; position {} of {} among its {list} brokers", reason.place + 1, reason.of);
        if reason.turns > 0 {
            let _ = write!(why, " after shuffle {}", reason.turns);
        }
    }
    why
}

/// `leader` is the reason of the leader, for a follower.
fn classic(reason: &Reason, leader: Option<&Reason>) -> String {
    let Reason { place, of, passed, start, turns, .. } = *reason;
    let at = format!("position {} of {of} in the list", place + 1);
    let Some(leader) = leader else {
        return format!("leads: {at}, where leaders rotate from position {}", start + 1);
    };
    let behind = if place < leader.place { place + of } else { place } - leader.place;
    let mut why = format!("follows: {at}, {behind} after the leader (shift {turns})");
    if passed > 0 {
        let _ = write!(why, ", {passed} skipped: the broker or its rack already has a replica");
    }
    why
}
