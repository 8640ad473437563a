//! Estimates the load, cost and disk use of a pod without planning it.

use alloc::vec::Vec;

use super::{
    result::Obstacle,
    survey::{Demand, FULL, Node, Survey, level},
};

/// A pod and interval, with estimates.
#[derive(Clone, Debug)]
pub(super) struct Candidate {
    /// Indexes into [`Survey::nodes`], sorted.
    pub(super) pod: Vec<usize>,
    /// An index into [`Survey::demands`].
    pub(super) demand: usize,
    /// The level of the fullest disk after the plan. An estimate is rarely too high.
    pub(super) fullest: i128,
    /// The weight to copy.
    pub(super) cost: i128,
    /// The brokers whose disks end up fullest, or `None` if no capacity is known.
    pub(super) tightest: Option<DiskGroup>,
    /// Whether the data exceeds the disks of the pod, of the rest, or of a rack that it cannot leave.
    pub(super) overflows: bool,
    pub(super) class: Class,
    /// The sum of its costs. Lower is better.
    pub(super) score: i128,
}

/// The drawbacks that no score makes up for, the worst first. The least class is the best.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Class {
    pub(super) has_most_brokers: bool,
    /// How badly the interval keeps the limit on exposure and uses the pod. See [`Demand::misfit`].
    pub(super) misfit: i128,
    pub(super) has_nearly_full_disk: bool,
    pub(super) is_needlessly_short: bool,
}

/// Brokers that share data evenly: those of one side, or those in one of its racks with the data that cannot leave it.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct DiskGroup {
    pub(super) is_pod: bool,
    pub(super) rack: Option<usize>,
    pub(super) brokers: i128,
    pub(super) used: i128,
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
        let (mut fullest, mut tightest) = (0, None::<(i128, DiskGroup)>);
        for is_pod in [true, false] {
            let side = Side::new(survey, &pod, demand, is_pod);
            fullest = side.floor.max(fullest);
            for group in side.groups {
                let level = level(group.used, group.capacity);
                fullest = level.max(fullest);
                if side.is_known && tightest.is_none_or(|(most, _)| level > most) {
                    tightest = Some((level, group));
                }
            }
        }
        let overflows =
            tightest.is_some_and(|(level, _)| level * 100 > FULL * i128::from(survey.allowed_percent));
        let (tightest, class) = (tightest.map(|(_, group)| group), Class::default());
        let mut candidate = Self { pod, demand: at, fullest, cost, tightest, overflows, class, score: 0 };
        candidate.rate(survey, demand);
        candidate
    }

    /// Returns whether the pod or the rest has no more brokers than its replication factor.
    pub(super) fn lacks_spare(&self, survey: &Survey) -> bool {
        self.pod.len() <= survey.pod_factor || survey.nodes.len() <= self.pod.len() + survey.factor
    }

    pub(super) fn disk_percent(&self) -> i128 {
        self.tightest.map_or(0, |group| group.percent())
    }

    /// Returns how far the fullest disk is above the preferred use.
    pub(super) fn excess(&self, survey: &Survey) -> i128 {
        survey.over_preferred(self.fullest)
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

/// The disks of the pod, or of the other brokers, after the plan.
///
/// The planner fills the emptiest brokers first. So the fullest one either receives nothing, or is as full as its group.
struct Side {
    /// The highest level of a broker before it receives anything.
    floor: i128,
    groups: Vec<DiskGroup>,
    /// Whether all capacities are known.
    is_known: bool,
}

impl Side {
    fn new(survey: &Survey, pod: &[usize], demand: &Demand, is_pod: bool) -> Self {
        let start = |used, rack| DiskGroup {
            is_pod,
            rack,
            used: if is_pod { used } else { 0 },
            ..DiskGroup::default()
        };
        let groups = (0..survey.racks.len()).map(|rack| start(demand.in_each_rack, Some(rack))).collect();
        let (mut side, mut all) = (Self { floor: 0, groups, is_known: true }, start(demand.weight, None));
        let mut members = pod.iter().peekable();
        for (at, (node, (canary, floors))) in
            survey.nodes.iter().zip(demand.on_node.iter().zip(&demand.floors)).enumerate()
        {
            let (Node { weight, loose, space: (used, capacity), .. }, is_member) =
                (node, members.next_if_eq(&&at).is_some());
            let Some(rack) = side.groups.get_mut(node.rack) else { continue };
            if is_member == is_pod {
                side.is_known &= node.disk.is_some();
                side.floor = side.floor.max(if is_pod { floors.1 } else { floors.0 });
                for group in [rack, &mut all] {
                    group.used += used - if is_pod { weight } else { canary };
                    (group.brokers, group.capacity) = (group.brokers + 1, group.capacity + capacity);
                }
            } else if is_member {
                rack.used += (weight - canary - loose).max(0);
                all.used += weight - canary;
            }
        }
        side.groups.push(all);
        side.groups.retain(|group| group.brokers > 0);
        side
    }
}
