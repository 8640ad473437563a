//! Finds a chain of handovers that evens out the leaders where no single move or exchange does.
//!
//! With a few busy partitions, an overloaded broker often shares none of them with an idle one. It can still pass one to
//! a broker that passes on one of its own:
//!
//! ```text
//! before   A: 3 busy   B: 2 busy   C: 1 busy
//!             └── p1 ──>  └── p2 ──>
//! after    A: 2 busy   B: 2 busy   C: 2 busy
//! ```
//!
//! The search is breadth first, so a chain is short. It follows only the handovers that keep a part of the first gain.

use alloc::{collections::VecDeque, vec, vec::Vec};

use super::{
    cost::{Load, TOLERANCE},
    state::Leaders,
};
use crate::reassign::dense::{Index, Table as _};

/// A partition and its new leader.
#[derive(Clone, Copy)]
pub(super) struct Handover {
    pub(super) partition: Index,
    pub(super) to: Index,
}

/// The state of the balancer.
pub(super) struct ChainSearch<'a> {
    pub(super) leaders: &'a Leaders,
    pub(super) loads: &'a [Load],
    pub(super) shares: &'a [i128],
    pub(super) noise: i128,
}

/// The start of a chain, which ends with a partition that still needs a leader.
struct OpenChain {
    handovers: Vec<Handover>,
    partition: Index,
    /// By how much the costs of its brokers fall.
    gain: i128,
}

impl ChainSearch<'_> {
    /// Returns the handovers of a chain that lowers the cost, if one is found.
    pub(super) fn find(&self) -> Option<Vec<Handover>> {
        // Smaller partitions fit into the tolerance, so single moves are enough for them.
        let mut large = vec![Vec::new(); self.loads.len()];
        for (partition, at) in self.leaders.partitions.iter().zip(0..) {
            if self.shares.at(at) > TOLERANCE
                && let Some(led) = large.get_mut(partition.leader as usize)
            {
                led.push(at);
            }
        }
        let overloaded = large.iter().zip(self.loads).filter(|(_, load)| load.is_high());
        overloaded.flat_map(|(led, _)| led).find_map(|first| self.starting_with(*first, &large))
    }

    fn starting_with(&self, first: Index, large: &[Vec<Index>]) -> Option<Vec<Handover>> {
        let giver = self.leaders.partitions.at(first).leader;
        let gain = self.loads.at(giver).saving(-self.shares.at(first), -1, self.noise);
        let mut is_reached = vec![false; self.loads.len()];
        is_reached.update(giver, |it| *it = true);
        let mut open = VecDeque::from([OpenChain { handovers: Vec::new(), partition: first, gain }]);
        while let Some(chain) = open.pop_front() {
            let received = self.shares.at(chain.partition);
            for &to in self.leaders.candidates_of(self.leaders.partitions.at(chain.partition)) {
                if is_reached.at(to) {
                    continue;
                }
                is_reached.update(to, |it| *it = true);
                let load = self.loads.at(to);
                let mut handovers = chain.handovers.clone();
                handovers.push(Handover { partition: chain.partition, to });
                if chain.gain + load.saving(received, 1, self.noise) > 0 {
                    return Some(handovers);
                }
                for &partition in large.get(to as usize).into_iter().flatten() {
                    let gain = chain.gain + load.saving(received - self.shares.at(partition), 0, self.noise);
                    if gain > 0 {
                        open.push_back(OpenChain { handovers: handovers.clone(), partition, gain });
                    }
                }
            }
        }
        None
    }
}
