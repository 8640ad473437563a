//! Brokers in as few groups as a good search finds, so that no group breaks a limit.
//!
//! # The problem
//! Each limit names some brokers and how many of them one group may have. Limits of one are the edges of a graph, and the
//! groups its colours; so this is graph colouring, a little widened, and finding the fewest groups is hard.
//!
//! # The search
//! 1. Greedy: brokers in the order of how many limits bind them, each into the first group that takes it.
//! 2. Iterated greedy: the same again with whole groups put in another order. A group fits by itself, so this never needs
//!    more groups than before, and often fewer.
//! 3. Backtracking with one group less, for a bounded number of steps: small clusters get the optimum.
//!
//! ```text
//! limits {1 2} {2 3} {3 4}, one each      greedy 1 3 | 2 4
//! ```
//!
//! Nothing is drawn at random: the same brokers give the same groups.

use alloc::{vec, vec::Vec};

use crate::sorting::OrderBy as _;

/// Brokers, by their places, of which a group may have only so many.
#[derive(Clone, Debug)]
pub(super) struct Limit {
    pub(super) members: Vec<u32>,
    pub(super) most: u32,
}

/// No group yet.
const NONE: u32 = u32::MAX;
/// How often groups are put in another order.
const ROUNDS: usize = 24;
/// How many placements the backtracking tries for each number of groups.
const STEPS: u32 = 20_000;

/// The places `0..count` in groups of at most `size`, each ascending, in the order in which they were opened.
pub(super) fn group(count: usize, limits: &[Limit], size: usize) -> Vec<Vec<usize>> {
    let mut search = Search::new(count, limits, size.max(1));
    let mut order: Vec<usize> = (0..count).collect();
    order.order_by_key(|place| core::cmp::Reverse(search.limits_of.get(*place).map_or(0, Vec::len)));
    let mut best = search.greedy(&order);
    for round in 0..ROUNDS {
        match round % 3 {
            0 => best.reverse(),
            1 => best.order_by_key(|group| core::cmp::Reverse(group.len())),
            _ => best.order_by_key(Vec::len),
        }
        let order: Vec<usize> = best.iter().flatten().copied().collect();
        best = search.greedy(&order);
    }
    while best.len() > 1
        && let Some(fewer) = search.backtrack(&order, best.len() - 1)
    {
        best = fewer;
    }
    for group in &mut best {
        group.sort_unstable();
    }
    best.sort();
    best
}

struct Search<'l> {
    limits: &'l [Limit],
    /// The limits that name a place.
    limits_of: Vec<Vec<u32>>,
    /// The group of each place.
    group_of: Vec<u32>,
    sizes: Vec<usize>,
    most: usize,
    /// The groups that the place at hand may not join, by the turn in which that was found.
    closed: Vec<u32>,
    turn: u32,
}

impl<'l> Search<'l> {
    fn new(count: usize, limits: &'l [Limit], most: usize) -> Self {
        let mut limits_of = vec![Vec::new(); count];
        for (number, limit) in (0_u32..).zip(limits) {
            for member in &limit.members {
                if let Some(of) = limits_of.get_mut(*member as usize) {
                    of.push(number);
                }
            }
        }
        Self {
            limits,
            limits_of,
            group_of: vec![NONE; count],
            sizes: Vec::new(),
            most,
            closed: vec![0; count + 1],
            turn: 0,
        }
    }

    fn clear(&mut self) {
        self.group_of.fill(NONE);
        self.sizes.clear();
    }

    fn greedy(&mut self, order: &[usize]) -> Vec<Vec<usize>> {
        self.clear();
        for place in order {
            self.close(*place);
            let open = (0..self.sizes.len()).find(|group| self.is_open(*group));
            self.put(*place, open.unwrap_or(self.sizes.len()));
        }
        self.groups()
    }

    /// Marks the groups that have as many members of a limit as it allows.
    fn close(&mut self, place: usize) {
        self.turn += 1;
        let limits = self.limits_of.get(place).map(Vec::as_slice).unwrap_or_default();
        for limit in limits.iter().filter_map(|number| self.limits.get(*number as usize)) {
            let groups = limit.members.iter().filter_map(|member| self.group_of.get(*member as usize));
            let groups = groups.filter(|group| **group != NONE);
            for group in groups.clone() {
                let there = groups.clone().filter(|other| *other == group).count();
                if there >= limit.most as usize
                    && let Some(closed) = self.closed.get_mut(*group as usize)
                {
                    *closed = self.turn;
                }
            }
        }
    }

    fn is_open(&self, group: usize) -> bool {
        self.closed.get(group).is_some_and(|closed| *closed != self.turn)
            && self.sizes.get(group).is_some_and(|size| *size < self.most)
    }

    fn put(&mut self, place: usize, group: usize) {
        if group == self.sizes.len() {
            self.sizes.push(0);
        }
        if let (Some(size), Some(of)) = (self.sizes.get_mut(group), self.group_of.get_mut(place)) {
            *size += 1;
            *of = u32::try_from(group).unwrap_or(NONE);
        }
    }

    fn take(&mut self, place: usize, group: usize) {
        if let (Some(size), Some(of)) = (self.sizes.get_mut(group), self.group_of.get_mut(place)) {
            *size -= 1;
            *of = NONE;
        }
        while self.sizes.last() == Some(&0) {
            self.sizes.pop();
        }
    }

    fn groups(&self) -> Vec<Vec<usize>> {
        let mut groups = vec![Vec::new(); self.sizes.len()];
        for (place, group) in self.group_of.iter().enumerate() {
            if let Some(group) = groups.get_mut(*group as usize) {
                group.push(place);
            }
        }
        groups
    }

    /// All places in so many groups, if that is found in time. Each place goes into the groups that there are, or opens the
    /// next one: which of the empty groups that is makes no difference.
    fn backtrack(&mut self, order: &[usize], groups: usize) -> Option<Vec<Vec<usize>>> {
        self.clear();
        // The groups that are still to be tried for each place that is in one.
        let mut path: Vec<(usize, usize)> = Vec::with_capacity(order.len());
        let (mut steps, mut from) = (0, 0);
        while let Some(place) = order.get(path.len()) {
            steps += 1;
            if steps > STEPS {
                return None;
            }
            self.close(*place);
            let there = self.sizes.len();
            let next = (from..there).find(|group| self.is_open(*group));
            let next = next.or_else(|| (from <= there && there < groups).then_some(there));
            if let Some(group) = next {
                self.put(*place, group);
                path.push((*place, group));
                from = 0;
            } else {
                let (place, group) = path.pop()?;
                self.take(place, group);
                from = group + 1;
            }
        }
        Some(self.groups())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pairs(pairs: &[[u32; 2]]) -> Vec<Limit> {
        pairs.iter().map(|pair| Limit { members: pair.to_vec(), most: 1 }).collect()
    }

    #[test]
    fn a_path_needs_two_groups_and_a_triangle_three() {
        assert_eq!(group(4, &pairs(&[[0, 1], [1, 2], [2, 3]]), 9), [[0, 2], [1, 3]]);
        assert_eq!(group(3, &pairs(&[[0, 1], [1, 2], [2, 0]]), 9).len(), 3);
        assert_eq!(group(4, &[], 9), [[0, 1, 2, 3]]);
        assert_eq!(group(4, &[], 3).len(), 2);
        assert_eq!(group(0, &[], 3), Vec::<Vec<usize>>::new());
    }

    #[test]
    fn a_limit_of_two_lets_two_of_three_go_together() {
        let limits = [Limit { members: vec![0, 1, 2], most: 2 }];
        assert_eq!(group(3, &limits, 9).len(), 2);
    }

    #[test]
    fn the_search_finds_what_greedy_misses() {
        // A crown: greedy in the order of the places needs four groups, two are enough.
        let crown: Vec<[u32; 2]> = (0..4)
            .flat_map(|left| {
                (0..4).filter(move |right| *right != left).map(move |right| [2 * left, 2 * right + 1])
            })
            .collect();
        assert_eq!(group(8, &pairs(&crown), 9).len(), 2);
    }
}
