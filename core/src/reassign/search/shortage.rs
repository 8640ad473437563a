//! Decides whether a broker that is being filled still lacks its share.
//!
//! With sizes, `fill` trades even counts for even bytes, so a difference in counts is not enough. The broker must also be
//! clearly emptier than the giver, or the brokers being filled must have too few replicas on average. Trading one move
//! for another does not change that average.

use alloc::{collections::BTreeMap, vec::Vec};

use super::board::Board;
use crate::reassign::dense::{Index, Table as _};

/// A broker is clearly emptier than another if it is below it by one part in this many.
const TOLERANCE_PARTS: i128 = 20;

/// The number of brokers in a group, and of their replicas.
#[derive(Clone, Copy, Debug, Default)]
struct Total {
    brokers: u64,
    replicas: u64,
}

/// The brokers that lack replicas, whatever their bytes.
#[derive(Debug, Default)]
pub(super) struct Shortage(Vec<bool>);

impl Shortage {
    /// Compares the takers with the other brokers, both in their pod and in their rack of that pod.
    pub(super) fn new(board: &Board, counts: &[u32]) -> Self {
        let mut is_taker = alloc::vec![false; board.nodes.len()];
        board.takers.iter().flatten().for_each(|taker| is_taker.update(*taker, |it| *it = true));
        let mut totals: BTreeMap<_, Total> = BTreeMap::new();
        for ((node, count), is_taker) in board.nodes.iter().zip(counts).zip(is_taker) {
            for rack in [None, Some(node.rack)] {
                let total = totals.entry((node.pod, rack, is_taker)).or_default();
                total.brokers += 1;
                total.replicas += u64::from(*count);
            }
        }
        let is_short = |pod, rack| {
            let [takers, others] =
                [true, false].map(|is_taker| totals.get(&(pod, rack, is_taker)).copied().unwrap_or_default());
            others.replicas == 0
                || (takers.replicas + takers.brokers) * others.brokers < others.replicas * takers.brokers
        };
        let lacks = |pod, rack| !board.has_sizes || (is_short(pod, None) && is_short(pod, Some(rack)));
        Self(board.nodes.iter().map(|node| lacks(node.pod, node.rack)).collect())
    }

    pub(super) fn lacks_replicas(&self, taker: Index) -> bool {
        self.0.at(taker)
    }
}

/// Returns the bytes that would make two brokers equally full, if the taker is clearly emptier than the giver.
pub(super) fn missing_bytes(board: &Board, giver: Index, taker: Index) -> Option<i128> {
    let level = board.level(giver);
    (board.has_sizes && board.level(taker) < level - level / TOLERANCE_PARTS)
        .then(|| board.surplus(giver, taker))
}
