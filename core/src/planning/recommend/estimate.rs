//! Estimates the load, cost and disk use of a pod without planning it.

use alloc::{vec, vec::Vec};

use super::{
    result::Obstacle,
    survey::{Demand, Node, Survey},
};

/// Loads whose ratios differ by less than this many percentage points count as equally even.
const EVENNESS_STEP: i128 = 10;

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
        Self { imbalance: imbalance(survey, &pod, demand), pod, demand: at, cost, tightest, overflows }
    }

    pub(super) fn disk_percent(&self) -> i128 {
        self.tightest.map_or(0, |group| group.percent())
    }

    /// Returns by how many percentage points the fullest disks exceed the preferred use.
    pub(super) fn excess(&self, survey: &Survey) -> i128 {
        (self.disk_percent() - i128::from(survey.preferred_percent)).max(0)
    }

    /// Returns the order of preference, best first: room on the disks, even load, the fewest bytes, the most canaries.
    pub(super) fn rank(&self, survey: &Survey) -> (i128, i128, i128, usize) {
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

/// Each rack holds a fixed share of a partition's replicas, so a rack with fewer members has busier ones.
fn imbalance(survey: &Survey, pod: &[usize], demand: &Demand) -> i128 {
    let mut counts = survey.per_rack(survey.members(pod));
    counts.retain(|count| *count > 0);
    let (factor, racks) = (survey.usual_factor, counts.len().max(1));
    let per_broker = |weight: i128, brokers: usize| (weight * 1000 / brokers.max(1) as i128).max(1);
    let in_rack = |replicas: usize, brokers: Option<&usize>| {
        per_broker(demand.weight * replicas as i128, factor * brokers.copied().unwrap_or(1))
    };
    let mean = per_broker(demand.weight, pod.len());
    let busiest = mean.max(in_rack(factor / racks, counts.iter().min()));
    let idlest = mean.min(in_rack(factor.div_ceil(racks), counts.iter().max()));
    let other = per_broker(survey.weight - demand.weight, survey.nodes.len() - pod.len());
    (busiest * 100 / other).max(other * 100 / idlest)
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
