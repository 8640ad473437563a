//! The replica lists of new partitions, which change only by swaps. No swap changes a broker's number of replicas, costs a
//! row a rack, or moves a stopped broker to another row.
//!
//! Positions are settled from the front of each row. If a broker with an open position is wanted in a row that has no settled
//! one, some swap always brings it there, because the lists with the best rack spread are the bases of a matroid.

use alloc::{vec, vec::Vec};

use super::{dice::Dice, load::Node};
use crate::{
    analysis::keeps_racks,
    reassign::dense::{Index, Table as _, index},
};

/// The partners that a replica tries when the rows are mixed, and the positions of a broker that are tried for a swap.
const ATTEMPTS: usize = 4;
/// The distance within which a replica finds its partners, which keeps large topics in the cache.
const WINDOW: usize = 4096;

/// A broker, reduced to what a swap depends on.
#[derive(Clone, Copy, Debug, Default)]
struct Cell {
    broker: Index,
    rack: u32,
    is_live: bool,
    /// The index of this position in the broker's list of open ones.
    listed_at: Index,
}

/// Brings the replica at `from` into a row, in exchange for the one at `via`.
#[derive(Clone, Copy, Debug)]
pub(super) struct Swap {
    from: Index,
    via: Index,
}

#[derive(Debug)]
pub(super) struct Rows {
    cells: Vec<Cell>,
    factor: Index,
    /// The positions of each broker that are not settled.
    open: Vec<Vec<Index>>,
}

impl Rows {
    pub(super) fn new(replicas: &[Index], factor: usize, nodes: &[Node]) -> Self {
        let mut rows =
            Self { cells: Vec::new(), factor: index(factor.max(1)), open: vec![Vec::new(); nodes.len()] };
        for (broker, position) in replicas.iter().copied().zip(0..) {
            let Node { rack, is_live, .. } = nodes.at(broker);
            rows.open.update(broker, |open| {
                rows.cells.push(Cell { broker, rack, is_live, listed_at: index(open.len()) });
                open.push(position);
            });
        }
        rows
    }

    /// Returns the first position of each row.
    pub(super) fn starts(&self) -> impl ExactSizeIterator<Item = Index> + use<> {
        (0..index(self.cells.len())).step_by(self.factor as usize)
    }

    pub(super) fn broker_at(&self, position: Index) -> Index {
        self.cells.at(position).broker
    }

    /// Returns the positions from this one to the end of its row.
    pub(super) const fn rest_of_row(&self, position: Index) -> core::ops::Range<Index> {
        position..position - position % self.factor + self.factor
    }

    pub(super) fn has_open(&self, broker: Index) -> bool {
        self.open.get(broker as usize).is_some_and(|open| !open.is_empty())
    }

    /// Swaps replicas at random, so that the partitions of a broker have many different other brokers.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(super) fn mix(&mut self, dice: &mut Dice) {
        for at in self.factor..index(self.cells.len()) {
            for _ in 0..ATTEMPTS {
                let other = at - index(dice.index(WINDOW.min(at as usize + 1)));
                if self.fits(at, other) && self.fits(other, at) {
                    self.swap(at, other);
                    break;
                }
            }
        }
    }

    /// Returns the swap that makes a broker available for a position. The earlier positions of that row are settled.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(super) fn find(&self, broker: Index, position: Index) -> Option<Swap> {
        if let Some(own) = self.rest_of_row(position).find(|at| self.broker_at(*at) == broker) {
            return Some(Swap { from: own, via: own });
        }
        self.open.get(broker as usize)?.iter().rev().take(ATTEMPTS).find_map(|&from| {
            let via =
                self.rest_of_row(position).find(|via| self.fits(from, *via) && self.fits(*via, from))?;
            Some(Swap { from, via })
        })
    }

    /// Makes a swap, and settles the position with the replica that it brings.
    pub(super) fn settle(&mut self, position: Index, Swap { from, via }: Swap) {
        self.swap(from, via);
        self.swap(via, position);
        let Cell { broker, listed_at, .. } = self.cells.at(position);
        let Some(open) = self.open.get_mut(broker as usize) else { return };
        open.swap_remove(listed_at as usize);
        if let Some(moved) = open.get(listed_at as usize) {
            self.cells.update(*moved, |cell| cell.listed_at = listed_at);
        }
    }

    /// Returns whether the replica at `from` may replace the one at `to`.
    #[cfg_attr(hot_paths, optimize(speed))]
    fn fits(&self, from: Index, to: Index) -> bool {
        let (new, old) = (self.cells.at(from), self.cells.at(to));
        let row = self.rest_of_row(to - to % self.factor).map(|at| self.cells.at(at));
        new.is_live
            && row.clone().all(|cell| cell.broker != new.broker)
            && keeps_racks(row.map(|cell| cell.rack), old.rack, new.rack)
    }

    /// Swaps two open positions.
    fn swap(&mut self, left: Index, right: Index) {
        for (from, to) in [(left, right), (right, left)] {
            let Cell { broker, listed_at, .. } = self.cells.at(from);
            self.open.update(broker, |open| open.update(listed_at, |position| *position = to));
        }
        self.cells.swap(left as usize, right as usize);
    }
}
