//! Reduces a cluster to the sums that the search needs.

use alloc::{collections::BTreeMap, string::String, vec, vec::Vec};

use crate::{
    analysis::{
        DiskLimits, Judge, Ledger, QuorumReach, Share, fair_share::tolerance::tiny_bytes, is_shared,
        largest_factor,
    },
    cluster::{Broker, BrokerId},
    placement::{Exemptions, Matcher, RULE_TOPIC},
    sorting::OrderBy as _,
    state::{ClusterState, Quorum, Sizes, TopicState, is_internal, takes_replicas},
};

/// Every interval up to this one is tried. Above it, each is about 6% larger than the last.
const DENSE_INTERVALS: u32 = 256;

/// Kafka's usual replication factor. A cluster that has no topic yet is taken to use it.
pub(super) const USUAL_FACTOR: usize = 3;

/// The level of a full disk.
pub(super) const FULL: i128 = 1 << 30;

pub(super) fn level(used: i128, capacity: i128) -> i128 {
    (used.max(0).saturating_mul(FULL) / capacity.max(1)).min(FULL << 20)
}

/// A cluster, and the caller's constraints on its pod.
#[derive(Clone, Copy)]
pub(crate) struct Problem<'a> {
    pub(crate) judge: &'a Judge<'a>,
    pub(crate) current: &'a ClusterState,
    pub(crate) sizes: &'a Sizes,
    pub(crate) disks: &'a DiskLimits,
    pub(crate) quorum: Option<&'a Quorum>,
    pub(crate) exempt: &'a Exemptions,
    pub(crate) max_exposure_percent: u32,
    pub(crate) include: &'a [BrokerId],
    pub(crate) exclude: &'a [BrokerId],
    pub(crate) interval: Option<u32>,
    pub(crate) pod_size: Option<u32>,
}

/// Whether a broker can be in the pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Membership {
    Required,
    Optional,
    Excluded,
}

/// A broker that is live and accepts replicas.
#[derive(Clone, Debug)]
pub(super) struct Node {
    pub(super) id: BrokerId,
    /// An index into [`Survey::racks`].
    pub(super) rack: usize,
    pub(super) membership: Membership,
    /// Whether it is a healthy voter of the controller quorum.
    pub(super) is_voter: bool,
    /// The weight of its replicas.
    pub(super) weight: i128,
    /// The part of it that can leave its rack without a partition losing one.
    pub(super) loose: i128,
    /// The bytes in use and the capacity of its disks, if they are known.
    pub(super) disk: Option<(i128, i128)>,
    /// The same, or else its weight and a typical capacity.
    pub(super) space: (i128, i128),
}

/// The canary partitions of one interval.
#[derive(Clone, Debug)]
pub(super) struct Demand {
    pub(super) interval: u32,
    /// Their share of all partitions.
    pub(super) exposure: Share,
    /// Number of topics that have one.
    pub(super) topics: u64,
    /// The number of their replicas.
    pub(super) replicas: i128,
    /// The bytes in those whose size is known, counting one replica each.
    pub(super) bytes: i128,
    /// The bytes per second that are written to them, or 0 without write rates.
    pub(super) writes: i128,
    /// The weight of all their replicas.
    pub(super) weight: i128,
    /// The part of it that each node holds today.
    pub(super) on_node: Vec<i128>,
    /// The weight that every rack must hold of them.
    pub(super) in_each_rack: i128,
    /// The level of each node before it receives anything, outside the pod and inside it.
    pub(super) floors: Vec<(i128, i128)>,
    /// How far it is over the limit for the topics that are not exempt, or from using the pod. 0 is best.
    pub(super) misfit: i128,
    /// Whether a longer interval covers as many topics, and so would expose less of later topics at no cost.
    pub(super) is_needlessly_short: bool,
}

impl Demand {
    fn empty(interval: u32, partitions: u64, nodes: usize) -> Self {
        Self {
            interval,
            exposure: Share { part: 0, whole: partitions },
            topics: 0,
            replicas: 0,
            bytes: 0,
            writes: 0,
            weight: 0,
            on_node: vec![0; nodes],
            in_each_rack: 0,
            floors: Vec::new(),
            misfit: 0,
            is_needlessly_short: false,
        }
    }
}

/// The sums of a cluster. The weight of a replica is its size, or the mean if that is unknown, or 1 without any sizes.
#[derive(Clone, Debug)]
pub(super) struct Survey {
    /// Sorted by id.
    pub(super) nodes: Vec<Node>,
    /// The names of the racks, including those whose brokers are all down. One `None` if racks do not count.
    pub(super) racks: Vec<Option<String>>,
    /// Sorted by interval.
    pub(super) demands: Vec<Demand>,
    /// The weight of all replicas.
    pub(super) weight: i128,
    pub(super) partitions: u64,
    pub(super) replicas: i128,
    /// The topics that have partitions and are not exempt.
    pub(super) ruled_topics: u64,
    /// The partitions of the topics that are not exempt.
    pub(super) ruled_partitions: u64,
    /// The known bytes in them, counting one replica each.
    pub(super) ruled_bytes: i128,
    /// The bytes per second that are written to them, or 0 without write rates.
    pub(super) ruled_writes: i128,
    /// The largest replication factor of a topic that is not exempt.
    pub(super) pod_factor: usize,
    /// The largest replication factor of any topic.
    pub(super) factor: usize,
    /// The replication factor of most partitions.
    pub(super) usual_factor: usize,
    /// The most healthy voters that the quorum can lose.
    pub(super) spare_voters: usize,
    pub(super) max_exposure_percent: u32,
    pub(super) preferred_percent: u32,
    pub(super) allowed_percent: u32,
    /// Whether the capacity of every node is known.
    pub(super) has_capacities: bool,
    /// The level of today's fullest disk, which is at least 1.
    pub(super) fullest: i128,
    /// The most topics that an interval of the least misfit covers.
    pub(super) most_topics: u64,
    /// Whether the cluster has no topics besides the internal and shared ones.
    pub(super) awaits_topics: bool,
    /// Whether it awaits topics, or their data is tiny.
    pub(super) is_nearly_empty: bool,
}

impl Survey {
    /// Returns a survey whose intervals have not been judged.
    pub(super) fn of_sums(problem: &Problem<'_>) -> Self {
        let Problem { judge, current, sizes, exempt, .. } = *problem;
        let ledger = Ledger::new(current, sizes, problem.disks);
        let (mut nodes, racks) = nodes_of(problem, &ledger);
        let ruled = || current.topics.iter().filter(|topic| !exempt.keeps_out(&topic.name));
        let longest = ruled().filter_map(|topic| topic.partitions.last()).map(|last| last.partition).max();
        let longest = longest.map_or(0, |last| last.unsigned_abs() + 1);
        let partitions = current.topics.iter().map(|topic| topic.partitions.len() as u64).sum();
        // The interval after the longest topic has no canary, and ends the grid.
        let is_system_topic =
            |it: &TopicState| is_internal(&it.name) || it.name == RULE_TOPIC || is_shared(&it.name, Some(it));
        let awaits_topics = longest == 0 && current.topics.iter().all(is_system_topic);
        let only = problem.interval.or(awaits_topics.then(|| safe_interval(problem.max_exposure_percent)));
        let intervals = only.map_or_else(|| intervals_up_to(longest), |interval| vec![interval]);
        let mut demands: Vec<Demand> =
            intervals.into_iter().map(|it| Demand::empty(it, partitions, nodes.len())).collect();
        let (mean, mut weight, mut factors) = (sizes.mean().unwrap_or(1), 0, BTreeMap::new());
        // For each partition id, the demands that it is a canary of.
        let mut matching: BTreeMap<i32, Vec<usize>> = BTreeMap::new();
        let (mut replicas, mut ruled_partitions, mut ruled_bytes, mut ruled_writes) = (0, 0, 0, 0);
        let (mut counted, mut places) = (vec![usize::MAX; demands.len()], Vec::new());
        for (number, topic) in current.topics.iter().enumerate() {
            let (sizes, is_exempt) = (sizes.of(topic), exempt.keeps_out(&topic.name));
            for now in &topic.partitions {
                let (known, target) = (sizes.partition(now), now.target());
                let (size, bytes) =
                    (i128::from(known.unwrap_or(mean).max(1)), i128::from(known.unwrap_or(0)));
                replicas += target.len() as i128;
                places.clear();
                places.extend(target.iter().filter_map(|id| place_of(&nodes, *id)));
                weight += size * target.len() as i128;
                *factors.entry(target.len()).or_insert(0_u64) += 1;
                let spans_racks = target.len() >= racks.len();
                add_replicas(&mut nodes, &places, size, spans_racks);
                if is_exempt {
                    continue;
                }
                (ruled_partitions, ruled_bytes) = (ruled_partitions + 1, ruled_bytes + bytes);
                let writes = i128::from(sizes.traffic(now).unwrap_or(0));
                ruled_writes += writes;
                for at in
                    &*matching.entry(now.partition).or_insert_with(|| demands_of(&demands, now.partition))
                {
                    let Some((demand, last_topic)) = demands.get_mut(*at).zip(counted.get_mut(*at)) else {
                        continue;
                    };
                    demand.exposure.part += 1;
                    demand.replicas += target.len() as i128;
                    demand.bytes += bytes;
                    demand.writes += writes;
                    demand.topics += u64::from(core::mem::replace(last_topic, number) != number);
                    demand.weight += size * target.len() as i128;
                    demand.in_each_rack += if spans_racks { size } else { 0 };
                    for place in &places {
                        demand.on_node.get_mut(*place).into_iter().for_each(|sum| *sum += size);
                    }
                }
            }
        }
        let voters: Vec<BrokerId> = nodes.iter().filter(|node| node.is_voter).map(|node| node.id).collect();
        assume_capacities(&mut nodes, weight);
        let capacity = nodes.iter().map(|node| Some(node.disk?.1)).sum::<Option<i128>>();
        let factor = current.topics.iter().map(largest_factor).max().unwrap_or(USUAL_FACTOR).max(1);
        let mut survey = Self {
            has_capacities: capacity.is_some(),
            awaits_topics,
            is_nearly_empty: awaits_topics || sizes.count() > 0 && weight < tiny_bytes(capacity, replicas),
            fullest: nodes.iter().map(|node| level(node.space.0, node.space.1)).max().unwrap_or(0).max(1),
            most_topics: 0,
            spare_voters: problem.quorum.map_or(0, |quorum| spare_voters(judge, current, quorum, &voters)),
            nodes,
            racks,
            demands,
            weight,
            partitions,
            replicas,
            ruled_topics: ruled().filter(|topic| !topic.partitions.is_empty()).count() as u64,
            ruled_partitions,
            ruled_bytes,
            ruled_writes,
            pod_factor: ruled()
                .map(largest_factor)
                .max()
                .unwrap_or(if awaits_topics { factor } else { 1 })
                .max(1),
            factor,
            usual_factor: factors
                .into_iter()
                .max_by_key(|(_, count)| *count)
                .map_or(factor, |(factor, _)| factor.max(1)),
            max_exposure_percent: problem.max_exposure_percent,
            preferred_percent: ledger.preferred_percent(),
            allowed_percent: ledger.allowed_percent(),
        };
        survey.set_floors();
        survey
    }

    fn set_floors(&mut self) {
        for demand in &mut self.demands {
            let floor = |(node, canary): (&Node, &i128)| {
                let (used, capacity) = node.space;
                (level(used - canary, capacity), level(used - node.weight + canary, capacity))
            };
            demand.floors = self.nodes.iter().zip(&demand.on_node).map(floor).collect();
        }
    }

    /// Returns how far a level is above the preferred disk use, or 0 if a capacity is unknown.
    pub(super) fn over_preferred(&self, level: i128) -> i128 {
        if self.has_capacities { (level - FULL * i128::from(self.preferred_percent) / 100).max(0) } else { 0 }
    }

    /// Returns the racks that a set of brokers must span so that no partition of this factor loses one.
    pub(super) fn racks_for(&self, factor: usize) -> usize {
        self.racks.len().min(factor)
    }

    /// Returns the number of nodes in each rack.
    pub(super) fn per_rack<'n>(&self, nodes: impl IntoIterator<Item = &'n Node>) -> Vec<usize> {
        let mut counts = vec![0; self.racks.len()];
        for node in nodes {
            counts.get_mut(node.rack).into_iter().for_each(|count| *count += 1);
        }
        counts
    }

    /// Returns the nodes at these indexes.
    pub(super) fn members<'s>(&'s self, pod: &'s [usize]) -> impl Iterator<Item = &'s Node> + Clone {
        pod.iter().filter_map(|at| self.nodes.get(*at))
    }
}

/// Returns whether a broker can take the replicas of a new pod.
pub(crate) fn is_healthy(broker: &Broker, sizes: &Sizes) -> bool {
    takes_replicas(broker) && sizes.failed.iter().all(|dir| dir.broker != broker.id)
}

fn nodes_of(problem: &Problem<'_>, ledger: &Ledger) -> (Vec<Node>, Vec<Option<String>>) {
    let judge = problem.judge;
    let mut brokers: Vec<&Broker> = judge.cluster().brokers().iter().collect();
    brokers.order_by_key(|broker| broker.id);
    brokers.retain(|broker| !judge.lasting(&[broker.id]).is_empty());
    let rack_of = |broker: &Broker| broker.rack.name().filter(|_| judge.knows_racks()).map(String::from);
    let mut racks: Vec<_> = brokers.iter().map(|broker| rack_of(broker)).collect();
    racks.sort_unstable();
    racks.dedup();
    let voters =
        problem.quorum.map(|quorum| judge.healthy_voters(problem.current, quorum)).unwrap_or_default();
    let node = |broker: &Broker| Node {
        id: broker.id,
        rack: racks.binary_search(&rack_of(broker)).unwrap_or(0),
        membership: if problem.include.contains(&broker.id) {
            Membership::Required
        } else if problem.exclude.contains(&broker.id) || !is_healthy(broker, problem.sizes) {
            Membership::Excluded
        } else {
            Membership::Optional
        },
        is_voter: voters.contains(&broker.id),
        weight: 0,
        loose: 0,
        space: (0, 1),
        disk: ledger.usage(broker.id).and_then(|(used, total)| Some((used, total?))),
    };
    let nodes = brokers.into_iter().filter(|broker| takes_replicas(broker)).map(node).collect();
    (nodes, racks)
}

fn place_of(nodes: &[Node], id: BrokerId) -> Option<usize> {
    nodes.binary_search_by_key(&id, |node| node.id).ok()
}

/// Gives the nodes of unknown capacity the mean of the others, or else all the same.
fn assume_capacities(nodes: &mut [Node], weight: i128) {
    let known: Vec<i128> = nodes.iter().filter_map(|node| Some(node.disk?.1)).collect();
    let typical = known.iter().sum::<i128>().checked_div(known.len() as i128).unwrap_or(weight);
    for node in nodes {
        node.space = node.disk.unwrap_or((node.weight, typical));
    }
}

/// Adds the replicas of one partition to the nodes at these indexes.
fn add_replicas(nodes: &mut [Node], places: &[usize], size: i128, spans_racks: bool) {
    for place in places {
        let is_pinned = spans_racks && is_alone_in_rack(nodes, places, *place);
        let Some(node) = nodes.get_mut(*place) else { continue };
        node.weight += size;
        node.loose += if is_pinned { 0 } else { size };
    }
}

/// Returns whether no other of these nodes is in the rack of the one at `place`.
fn is_alone_in_rack(nodes: &[Node], places: &[usize], place: usize) -> bool {
    let rack = |at: usize| nodes.get(at).map(|node| node.rack);
    places.iter().all(|other| *other == place || rack(*other) != rack(place))
}

fn demands_of(demands: &[Demand], partition: i32) -> Vec<usize> {
    let matches = |demand: &Demand| Matcher::interval(demand.interval).matches(partition.unsigned_abs());
    demands.iter().enumerate().filter(|(_, demand)| matches(demand)).map(|(at, _)| at).collect()
}

/// Returns the intervals from 2 to one more than the longest topic.
fn intervals_up_to(longest: u32) -> Vec<u32> {
    let next =
        |interval: &u32| interval.checked_add(if *interval < DENSE_INTERVALS { 1 } else { interval / 16 });
    let smaller = core::iter::successors(Some(2), next).take_while(|interval| *interval < longest);
    smaller.chain([longest, longest.saturating_add(1).max(2)]).filter(|interval| *interval >= 2).collect()
}

/// Returns how many of these voters can fail while the quorum is known to keep its majority.
fn spare_voters(judge: &Judge<'_>, current: &ClusterState, quorum: &Quorum, voters: &[BrokerId]) -> usize {
    let survives = |count: &usize| {
        let fails = |id| voters.iter().take(*count).any(|voter| *voter == id);
        QuorumReach::new(judge, current, quorum, fails).keeps_majority == Some(true)
    };
    (1..=voters.len()).take_while(survives).count()
}

/// Returns the shortest interval that keeps a limit on exposure for topics of any length.
pub(super) fn safe_interval(max_exposure_percent: u32) -> u32 {
    100_u32.div_ceil(max_exposure_percent.max(1)).max(2)
}
