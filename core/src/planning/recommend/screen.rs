//! Finds the most promising pods for each size and interval.

use alloc::{collections::BTreeMap, vec, vec::Vec};
use core::cmp::Reverse;

use super::{
    estimate::{Candidate, flaw, price},
    result::Obstacle,
    survey::{Demand, Membership, Node, Survey},
};
use crate::sorting::OrderBy as _;

/// With at most this many optional brokers, every pod is considered.
const EXHAUSTIVE: usize = 12;

/// Disks count as equal if their space is the same in this many steps of the largest.
const SPACE_STEPS: i128 = 64;

/// Every pod size up to this one is tried. Above it, each is about 6% larger than the last.
const DENSE_SIZES: usize = 32;

/// The candidates of a cluster.
#[derive(Debug, Default)]
pub(super) struct Screened {
    /// The sizes that were tried, with what rules each out at every interval.
    pub(super) sizes: BTreeMap<usize, Option<Obstacle>>,
    /// For each size and interval, the best pods.
    pub(super) candidates: Vec<Candidate>,
}

pub(super) fn screen(survey: &Survey, pod_size: Option<u32>) -> Screened {
    let [required, optional] = [Membership::Required, Membership::Optional].map(|wanted| {
        let nodes = survey.nodes.iter().enumerate();
        nodes.filter(|(_, node)| node.membership == wanted).map(|(at, _)| at).collect::<Vec<_>>()
    });
    let sizes =
        pod_size.map_or_else(|| sizes_of(survey, required.len(), optional.len()), |size| vec![size as usize]);
    let mut screened = Screened {
        sizes: sizes.iter().map(|size| (*size, Some(Obstacle::Members))).collect(),
        candidates: Vec::new(),
    };
    let mut every_pod: BTreeMap<usize, BTreeMap<_, Vec<Vec<usize>>>> = BTreeMap::new();
    if optional.len() <= EXHAUSTIVE {
        for pod in subsets(&required, &optional).filter(|pod| screened.admit(survey, pod)) {
            every_pod.entry(pod.len()).or_default().entry(shape(survey, &pod)).or_default().push(pod);
        }
    }
    for (at, demand) in survey.demands.iter().enumerate() {
        let orders = orders(survey, demand, &required, &optional);
        let is_promising = !survey.is_over_limit(demand.exposure) && 2 * demand.topics >= survey.most_topics;
        let prices: Vec<i128> = (0..survey.nodes.len()).map(|node| price(survey, demand, node)).collect();
        for size in &sizes {
            let estimate = |pod| Candidate::new(survey, pod, at, demand);
            let cost = |pod: &&Vec<usize>| pod.iter().filter_map(|node| prices.get(*node)).sum::<i128>();
            let shapes = every_pod.get(size).into_iter().flat_map(BTreeMap::values);
            let mut found: Vec<Candidate> =
                shapes.filter_map(|pods| pods.iter().min_by_key(cost)).cloned().map(estimate).collect();
            for order in orders.iter().filter(|_| *size >= required.len()) {
                let Some(mut pod) = order.get(..*size).map(<[usize]>::to_vec) else { continue };
                pod.sort_unstable();
                // An unlikely choice needs only one pod that fits.
                let is_likely = is_promising && 2 * size <= survey.nodes.len();
                if found.iter().all(|other| other.pod != pod && (is_likely || other.excess(survey) > 0))
                    && screened.admit(survey, &pod)
                {
                    found.push(estimate(pod));
                }
            }
            screened.keep_best(survey, &found);
        }
    }
    screened
}

impl Screened {
    /// Returns whether a pod can work, and records how close its size has come.
    fn admit(&mut self, survey: &Survey, pod: &[usize]) -> bool {
        let Some(closest) = self.sizes.get_mut(&pod.len()) else { return false };
        let flaw = flaw(survey, pod);
        *closest = closest.zip(flaw).map(|(old, new)| old.max(new));
        flaw.is_none()
    }

    /// Keeps the preferred pod, and the safest and roomiest ones in case the planner cannot fit the first.
    fn keep_best(&mut self, survey: &Survey, found: &[Candidate]) {
        let best = [
            found.iter().min_by_key(|it| it.rank()),
            found.iter().min_by_key(|it| it.safety(survey)),
            found.iter().min_by_key(|it| (it.fullest, it.cost)),
        ];
        let is_best = |it: &&Candidate| best.iter().flatten().any(|best| best.pod == it.pod);
        self.candidates.extend(found.iter().filter(is_best).cloned());
    }
}

/// Returns the pod sizes to try. Large ones are multiples of the rack count, because others have uneven load.
fn sizes_of(survey: &Survey, required: usize, optional: usize) -> Vec<usize> {
    let racks = survey.racks.len().clamp(1, DENSE_SIZES);
    let next = |size: &usize| {
        Some(if *size < DENSE_SIZES { size + 1 } else { (size + size / 16).next_multiple_of(racks) })
    };
    let largest = (required + optional).min(survey.nodes.len().saturating_sub(1)).max(required).max(1);
    core::iter::successors(Some(required.max(1)), next).take_while(|size| *size <= largest).collect()
}

/// Returns the rack and approximate disk space of each member. Pods of one shape differ only in their cost.
fn shape(survey: &Survey, pod: &[usize]) -> Vec<(usize, Option<i128>)> {
    let space = |node: &Node| node.disk.map(|(used, capacity)| capacity - used + node.weight);
    let most = survey.nodes.iter().filter_map(space).max().unwrap_or(0).max(1);
    // Rounding down would give the largest disk a step of its own, however little the others differ from it.
    let step = |space: i128| (space * SPACE_STEPS + most - 1) / most;
    let mut shape: Vec<_> = survey.members(pod).map(|node| (node.rack, space(node).map(step))).collect();
    shape.sort_unstable();
    shape
}

/// Returns every pod with the required nodes, each sorted.
fn subsets<'a>(required: &'a [usize], optional: &'a [usize]) -> impl Iterator<Item = Vec<usize>> + 'a {
    (0..1_u32 << optional.len()).map(move |mask| {
        let chosen =
            optional.iter().enumerate().filter(|(bit, _)| mask >> bit & 1 == 1).map(|(_, node)| node);
        let mut pod: Vec<usize> = required.iter().chain(chosen).copied().collect();
        pod.sort_unstable();
        pod
    })
}

/// Returns orders of the nodes, whose prefixes are pods: the cheapest first, with voters last, by the size of their disks,
/// and the fullest first. In each turn, the largest rack gives a broker first.
fn orders(survey: &Survey, demand: &Demand, required: &[usize], optional: &[usize]) -> Vec<Vec<usize>> {
    let mut capacities = vec![0; survey.racks.len()];
    for node in &survey.nodes {
        capacities.get_mut(node.rack).into_iter().for_each(|sum| *sum += node.space.1);
    }
    // Whether voters come last, and the signs of the capacity and the level in the sort key.
    let keys = [(false, 0, 0), (true, 0, 0), (true, -1, 0), (true, 1, 0), (true, 0, -1)];
    let mut sorted = Vec::from(keys.map(|(avoids_voters, by_capacity, by_level)| {
        let mut sorted = optional.to_vec();
        sorted.order_by_cached_key(|at| {
            let first = survey.nodes.get(*at).zip(demand.floors.get(*at)).map(|(node, (level, _))| {
                let rack = Reverse(capacities.get(node.rack));
                (rack, avoids_voters && node.is_voter, by_capacity * node.space.1 + by_level * level)
            });
            (first, price(survey, demand, *at))
        });
        sorted
    }));
    sorted.dedup();
    sorted.into_iter().map(|sorted| by_turns(survey, required, sorted)).collect()
}

/// Lets the racks take turns. Nodes that the quorum or the other side cannot spare come last.
fn by_turns(survey: &Survey, required: &[usize], mut waiting: Vec<usize>) -> Vec<usize> {
    let (all, mut inside) = (survey.per_rack(&survey.nodes), survey.per_rack(survey.members(required)));
    let racks_outside = all.iter().zip(&inside).filter(|(all, inside)| all > inside).count();
    let mut spare_racks = racks_outside.saturating_sub(survey.racks_for(survey.factor));
    let voters = survey.members(required).filter(|node| node.is_voter).count();
    let mut spare_voters = survey.spare_voters.saturating_sub(voters);
    let (mut order, mut needed) = (required.to_vec(), Vec::new());
    for turn in 0.. {
        if waiting.is_empty() {
            break;
        }
        waiting.retain(|at| {
            let Some(node) = survey.nodes.get(*at) else { return false };
            let Some(count) = inside.get_mut(node.rack).filter(|count| **count <= turn) else { return true };
            let is_last = all.get(node.rack) == Some(&(*count + 1));
            if (is_last && spare_racks == 0) || (node.is_voter && spare_voters == 0) {
                needed.push(*at);
            } else {
                *count += 1;
                spare_racks -= usize::from(is_last);
                spare_voters -= usize::from(node.is_voter);
                order.push(*at);
            }
            false
        });
    }
    order.append(&mut needed);
    order
}
