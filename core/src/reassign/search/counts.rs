//! Evens out the replica counts of a rebalance, with the smallest replicas that keep the bytes even and the topics spread.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    vec::Vec,
};

use super::{
    board::{Board, Hop},
    rebalance::{Rebalancer, TAKERS, TAKERS_PER_RACK},
};
use crate::reassign::dense::{Index, Table as _};

/// Counts are even if they differ by at most one part in this many.
const COUNT_PARTS: i128 = 20;

impl Board {
    /// Returns whether one broker has clearly more replicas than another, both in number and for the size of its disk.
    fn has_more_replicas(&self, from: Index, to: Index) -> bool {
        let (from, to) = (self.nodes.at(from), self.nodes.at(to));
        let (more, fewer) = (i128::from(from.replicas), i128::from(to.replicas));
        let exceeds = |own: i128, other: i128| {
            (more - 1) * other >= (fewer + 1) * own
                && more * other * COUNT_PARTS > fewer * own * (COUNT_PARTS + 1)
        };
        exceeds(1, 1) && exceeds(from.disk.share, to.disk.share)
    }
}

impl Rebalancer<'_> {
    /// Moves replicas from the brokers that have the most. Returns whether anything moved.
    pub(super) fn even_counts(&mut self) -> bool {
        let steps = self.steps.len();
        let count = |board: &Board, broker: Index| (board.nodes.at(broker).replicas, broker);
        for pod in self.pods.clone().values() {
            let mut all: BTreeSet<(i32, Index)> =
                pod.iter().map(|broker| count(self.board, *broker)).collect();
            let (mut givers, mut decks) = (all.clone(), BTreeMap::new());
            while let Some((_, giver)) = givers.pop_last().filter(|_| self.board.moves_left > 0) {
                let takers = self.lacking(giver, &all);
                let Some(held) = self.board.held.get(giver as usize).filter(|_| !takers.is_empty()) else {
                    continue;
                };
                // The smallest replica is the last.
                let deck: &mut Vec<Index> =
                    decks.entry(giver).or_insert_with(|| held.iter().copied().collect());
                let found = core::iter::from_fn(|| deck.pop()).find_map(|replica| {
                    takers.iter().find_map(|to| Some((*to, self.count_step(replica, giver, *to)?)))
                });
                let Some((taker, step)) = found else { continue };
                for broker in [giver, taker] {
                    all.remove(&count(self.board, broker));
                    givers.remove(&count(self.board, broker));
                }
                self.take(step);
                all.extend([giver, taker].map(|broker| count(self.board, broker)));
                givers.extend([giver, taker].map(|broker| count(self.board, broker)));
            }
        }
        self.steps.len() > steps
    }

    /// Returns the brokers that have the fewest replicas in their racks, and clearly fewer than the giver.
    fn lacking(&self, giver: Index, by_count: &BTreeSet<(i32, Index)>) -> Vec<Index> {
        let (board, mut takers) = (&*self.board, Vec::<Index>::new());
        for &(_, broker) in by_count.range(..(board.nodes.at(giver).replicas - 1, 0)) {
            let node = board.nodes.at(broker);
            let mut neighbours = takers.iter().filter(|it| board.nodes.at(**it).rack == node.rack);
            let is_wanted = node.quota > 0
                && neighbours.clone().count() < TAKERS_PER_RACK
                && neighbours.next().is_none_or(|first| !board.has_more_replicas(broker, *first))
                && board.has_more_replicas(giver, broker);
            takers.extend(is_wanted.then_some(broker));
            if takers.len() == TAKERS {
                break;
            }
        }
        takers
    }

    #[cfg_attr(hot_paths, optimize(speed))]
    fn count_step(&self, at: Index, from: Index, to: Index) -> Option<Vec<Hop>> {
        let (replica, partition) = (self.board.replicas.at(at), self.board.partition_of(at));
        let is_useful =
            replica.broker == from && self.may_move(at) && self.lead(partition.topic, from, to) >= 1;
        let step = is_useful.then(|| self.route(Hop { replica: at, to }))??;
        (self.stays_even(from, to, partition.size.into()) && self.board.effect(&step).is_some())
            .then_some(step)
    }
}
