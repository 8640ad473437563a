//! Estimates the load, cost and disk use of a pod without planning it.

use alloc::{vec, vec::Vec};

use super::{
    exposure::breach,
    result::Obstacle,
    survey::{Demand, Node, Survey},
};
use crate::analysis::{Extent, IDLE_PERCENT};

/// Loads whose ratios differ by less than this many percentage points count as equally even.
const EVENNESS_STEP: i128 = 10;

/// If capacities are unknown, no broker should get more than this percentage of what the fullest one holds today.
const BLIND_GROWTH_PERCENT: i128 = 150;

/// A pod and interval, with estimates.
#[derive(Clone, Debug)]
pub(super) struct Candidate {
    /// Indexes into [`Survey::nodes`], sorted.
    pub(super) pod: Vec<usize>,
    /// An index into [`Survey::demands`].
    pub(super) demand: usize,
    /// The load of the pod's busiest or idlest broker relative to another broker, as a percentage of at least 100.
    pub(super) imbalance: i128,
    /// The weight to copy.
    pub(super) cost: i128,
    /// The brokers whose disks end up fullest, or `None` if no capacity is known.
    pub(super) tightest: Option<DiskGroup>,
    /// Whether the data exceeds the disks of the pod, of the rest, or of a rack that it cannot leave.
    pub(super) overflows: bool,
    /// How far the exposure of the topics that are not exempt is over the limit.
    pub(super) breach: i128,
    /// The number of warnings that the pod's shape is expected to cause.
    pub(super) warnings: usize,
    /// Those of them that are about skew. The estimate is cautious, and a plan may avoid them.
    pub(super) skew_warnings: usize,
    /// By how many steps a broker grows more than is safe without knowing its disk.
    strain: i128,
    /// By how many steps the pod's busiest broker exceeds the load of another broker.
    overload: i128,
    /// The cost, divided by the square of the covered topics: a tenth more topics are worth a fifth more bytes.
    price: i128,
}

/// Brokers that share data evenly: those of one side in one rack, or in all racks if the data can change racks.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct DiskGroup {
    pub(super) is_pod: bool,
    pub(super) rack: Option<usize>,
    pub(super) brokers: i128,
    pub(super) used: i128,
    /// The part of it that could go to another group.
    loose: i128,
    pub(super) capacity: i128,
}

impl DiskGroup {
    pub(super) fn percent(&self) -> i128 {
        (self.used * 100 + self.capacity - 1) / self.capacity.max(1)
    }
}

impl Candidate {
    pub(super) fn new(survey: &Survey, pod: Vec<usize>, at: usize, demand: &Demand) -> Self {
        let cost = demand.weight + pod.iter().map(|node| price(survey, demand, *node)).sum::<i128>();
        let sides = [true, false].map(|is_pod| disk_groups(survey, &pod, demand, is_pod));
        let overflows = sides.iter().any(|groups| {
            let (used, capacity) =
                groups.iter().fold((0, 0), |sum, it| (sum.0 + it.used, sum.1 + it.capacity));
            let exceeds =
                |used: i128, capacity: i128| used * 100 > capacity * i128::from(survey.allowed_percent);
            exceeds(used, capacity)
                || groups.iter().any(|it| !it.is_pod && exceeds(it.used - it.loose, it.capacity))
        });
        let tightest = sides.into_iter().flatten().max_by_key(DiskGroup::percent);
        let inside = survey.per_rack(survey.members(&pod));
        let outside: Vec<usize> =
            survey.per_rack(&survey.nodes).iter().zip(&inside).map(|(all, inside)| all - inside).collect();
        let sides = |own: i128, all: i128| {
            (Spread::new(survey, &inside, own), Spread::new(survey, &outside, all - own))
        };
        let ((own, other), counts) =
            (sides(demand.weight, survey.weight), sides(demand.replicas, survey.replicas));
        let fullest = survey.nodes.iter().map(|node| node.weight * SCALE).max().unwrap_or(0).max(1);
        let growth = if tightest.is_some() { 0 } else { own.most.max(other.most) * 100 / fullest };
        let skew_warnings = 2 * usize::from(counts.0.is_skewed() || counts.1.is_skewed());
        let is_idle = counts.0.mean * 100 < counts.1.mean * i128::from(IDLE_PERCENT);
        let mut candidate = Self {
            imbalance: (own.most * 100 / other.mean).max(other.mean * 100 / own.least),
            breach: breach(survey, demand),
            warnings: usize::from(is_idle || counts.0.mean > 2 * counts.1.mean) + skew_warnings,
            skew_warnings,
            strain: (growth - BLIND_GROWTH_PERCENT + EVENNESS_STEP - 1).max(0) / EVENNESS_STEP,
            overload: (own.most * 100 / other.mean - 101).max(0) / EVENNESS_STEP,
            price: (cost << 32) / i128::from(demand.topics.max(1)).pow(2),
            pod,
            demand: at,
            cost,
            tightest,
            overflows,
        };
        candidate.warnings += usize::from(candidate.lacks_spare(survey));
        candidate
    }

    /// Returns whether the pod or the rest has no more brokers than its replication factor.
    pub(super) fn lacks_spare(&self, survey: &Survey) -> bool {
        self.pod.len() <= survey.pod_factor || survey.nodes.len() <= self.pod.len() + survey.factor
    }

    pub(super) fn disk_percent(&self) -> i128 {
        self.tightest.map_or(0, |group| group.percent())
    }

    /// Returns by how many percentage points the fullest disks exceed the preferred use.
    pub(super) fn excess(&self, survey: &Survey) -> i128 {
        (self.disk_percent() - i128::from(survey.preferred_percent)).max(0)
    }

    /// Returns the order of preference, best first.
    pub(super) fn rank(&self, survey: &Survey) -> impl Ord + use<> {
        self.rank_with(survey, self.warnings)
    }

    /// Returns the order of preference if the candidate has this many warnings.
    pub(super) fn rank_with(&self, survey: &Survey, warnings: usize) -> impl Ord + use<> {
        let risks = (self.breach, self.excess(survey), self.strain, warnings, self.overload);
        (risks, self.price, self.imbalance, self.demand)
    }

    /// Returns the order in which candidates are likely to work: room on the disks, even load, and then the fewest bytes.
    pub(super) fn safety(&self, survey: &Survey) -> (i128, i128, i128, usize) {
        (self.excess(survey), self.imbalance / EVENNESS_STEP, self.cost, self.demand)
    }
}

/// Returns what a node adds to the cost of a pod: its ordinary replicas leave, and its canary replicas can stay.
pub(super) fn price(survey: &Survey, demand: &Demand, node: usize) -> i128 {
    survey.nodes.get(node).zip(demand.on_node.get(node)).map_or(0, |(node, canary)| node.weight - 2 * canary)
}

/// Returns what rules out a pod at every interval, if anything.
pub(super) fn flaw(survey: &Survey, pod: &[usize]) -> Option<Obstacle> {
    let (inside, all) = (survey.per_rack(survey.members(pod)), survey.per_rack(&survey.nodes));
    let racks_inside = inside.iter().filter(|count| **count > 0).count();
    let racks_outside = all.iter().zip(&inside).filter(|(all, inside)| all > inside).count();
    if pod.len() < survey.pod_factor || survey.nodes.len() < pod.len() + survey.factor {
        Some(Obstacle::ReplicationFactor)
    } else if racks_inside < survey.racks_for(survey.pod_factor)
        || racks_outside < survey.racks_for(survey.factor)
    {
        Some(Obstacle::Racks)
    } else {
        (survey.members(pod).filter(|node| node.is_voter).count() > survey.spare_voters)
            .then_some(Obstacle::Quorum)
    }
}

/// The factor by which the loads of a [`Spread`] are scaled.
const SCALE: i128 = 1000;

/// The load per broker on one side. Each rack holds a fixed share of a partition's replicas, so a rack with fewer brokers
/// has busier ones.
struct Spread {
    brokers: usize,
    least: i128,
    mean: i128,
    most: i128,
}

impl Spread {
    fn new(survey: &Survey, per_rack: &[usize], load: i128) -> Self {
        let counts = || per_rack.iter().copied().filter(|count| *count > 0);
        let (factor, racks, brokers) = (survey.usual_factor, counts().count().max(1), counts().sum());
        let per_broker = |load: i128, brokers: usize| (load * SCALE / brokers.max(1) as i128).max(1);
        let in_rack = |replicas: usize, brokers: Option<usize>| {
            per_broker(load * replicas as i128, factor * brokers.unwrap_or(1))
        };
        let mean = per_broker(load, brokers);
        let most = mean.max(in_rack(factor / racks, counts().min()));
        Self { brokers, least: mean.min(in_rack(factor.div_ceil(racks), counts().max())), mean, most }
    }

    /// Returns whether a report would call these replica counts skewed.
    fn is_skewed(&self) -> bool {
        let (brokers, count) =
            (self.brokers as u64, |load: i128| u64::try_from(load / SCALE).unwrap_or(u64::MAX));
        let total = count(self.mean) * brokers;
        Extent { min: count(self.least), max: count(self.most), total, brokers, ..Extent::default() }
            .is_skewed()
    }
}

/// Returns the disk use of one side after the plan, or nothing if a capacity is unknown.
fn disk_groups(survey: &Survey, pod: &[usize], demand: &Demand, is_pod: bool) -> Vec<DiskGroup> {
    let mut groups = vec![DiskGroup { is_pod, ..DiskGroup::default() }; survey.racks.len()];
    let mut members = pod.iter().peekable();
    for (at, (node, canary)) in survey.nodes.iter().zip(&demand.on_node).enumerate() {
        let (Node { rack, weight, loose, disk, .. }, is_member) = (node, members.next_if_eq(&&at).is_some());
        let Some(group) = groups.get_mut(*rack) else { continue };
        if is_member == is_pod {
            let Some((used, capacity)) = disk else { return Vec::new() };
            group.used += used - if is_pod { weight } else { canary };
            (group.brokers, group.capacity, group.rack) =
                (group.brokers + 1, group.capacity + capacity, Some(*rack));
        } else if is_member {
            group.used += weight - canary;
            group.loose += loose.min(&(weight - canary));
        }
    }
    let racks = groups.iter().filter(|group| group.brokers > 0).count();
    let arriving = if is_pod { demand.weight } else { 0 };
    // With one rack per replica, data that leaves a broker stays in its rack.
    if racks == survey.usual_factor && groups.iter().all(|group| group.brokers > 0 || group.used == 0) {
        groups.retain(|group| group.brokers > 0);
        for group in &mut groups {
            group.used += arriving / racks as i128;
        }
        return groups;
    }
    let all = groups.iter().fold(DiskGroup { is_pod, used: arriving, ..DiskGroup::default() }, |sum, it| {
        DiskGroup {
            brokers: sum.brokers + it.brokers,
            used: sum.used + it.used,
            capacity: sum.capacity + it.capacity,
            ..sum
        }
    });
    vec![all]
}
