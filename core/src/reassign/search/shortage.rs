//! Decides whether a broker that is being filled still lacks its share.
//!
//! With sizes, `fill` trades even counts for even bytes, so a difference in counts is not enough. The broker must also be
//! clearly emptier than the giver, or the brokers being filled must have too few replicas on average. Trading one move
//! for another does not change that average.

use alloc::{collections::BTreeMap, vec::Vec};

use super::board::Board;
use crate::analysis::fair_share::tolerance::{FAIR, LOWEST, trifle};
use crate::reassign::dense::{Index, Table as _};

/// Brokers lack replicas if they are below their share by one part in this many.
const COUNT_PARTS: i128 = 10;

/// The brokers of a group, their replicas, and their share of the data.
#[derive(Clone, Copy, Debug, Default)]
struct Total {
    brokers: u64,
    replicas: u64,
    share: i128,
}

/// The brokers that lack replicas, whatever their bytes.
#[derive(Debug)]
pub(super) struct Shortage(Vec<bool>);

impl Shortage {
    /// Returns that no broker lacks replicas.
    pub(super) fn none(board: &Board) -> Self {
        Self(alloc::vec![false; board.nodes.len()])
    }

    /// Compares the takers with the other brokers, both in their pod and in their rack of that pod.
    pub(super) fn new(board: &Board, counts: &[u32]) -> Self {
        let mut is_taker = alloc::vec![false; board.nodes.len()];
        board.takers.iter().flatten().for_each(|taker| is_taker.update(*taker, |it| *it = true));
        let mut totals: BTreeMap<_, Total> = BTreeMap::new();
        for ((node, count), is_taker) in board.nodes.iter().zip(counts).zip(is_taker) {
            for rack in [None, Some(node.rack)] {
                let total = totals.entry((node.pod, rack, is_taker)).or_default();
                total.brokers += 1;
                total.share += node.disk.share;
                total.replicas += u64::from(*count);
            }
        }
        let is_short = |pod, rack| {
            let [takers, others] =
                [true, false].map(|is_taker| totals.get(&(pod, rack, is_taker)).copied().unwrap_or_default());
            // Smaller disks are meant to hold fewer replicas, and `rebalance` leaves the counts a little uneven.
            let [own, other] = [takers.replicas, others.replicas].map(i128::from);
            let is_short_for_disks = own.saturating_mul(others.share).saturating_mul(COUNT_PARTS)
                < other.saturating_mul(takers.share).saturating_mul(COUNT_PARTS - 1);
            others.replicas == 0
                || (takers.replicas + takers.brokers) * others.brokers < others.replicas * takers.brokers
                    && is_short_for_disks
        };
        let lacks = |pod, rack| !board.has_sizes || (is_short(pod, None) && is_short(pod, Some(rack)));
        Self(board.nodes.iter().map(|node| lacks(node.pod, node.rack)).collect())
    }

    pub(super) fn lacks_replicas(&self, taker: Index) -> bool {
        self.0.at(taker)
    }

    /// Returns whether some taker lacks replicas, or a quarter of the data of the fullest broker in its rack.
    pub(super) fn is_large(&self, board: &Board) -> bool {
        board.takers.iter().flatten().any(|taker| {
            let own = board.nodes.at(*taker);
            let neighbours = board.nodes.iter().filter(|it| (it.pod, it.rack) == (own.pod, own.rack));
            let fullest = neighbours.map(|it| it.disk.level(0)).max().unwrap_or(0);
            self.lacks_replicas(*taker) || own.disk.level(0) * 4 <= fullest * 3
        })
    }
}

/// Returns the bytes that a taker can gain before it is clearly fuller than all brokers of its pod that are not being
/// filled. They are negative if it already is.
pub(super) fn headroom(board: &Board, taker: Index) -> i128 {
    let node = board.nodes.at(taker);
    let is_taker = |at: &Index| board.takers.iter().any(|takers| takers.binary_search(at).is_ok());
    let others = board
        .nodes
        .iter()
        .zip(0..)
        .filter(|(other, at)| other.pod == node.pod && other.replicas > 0 && !is_taker(at));
    let fullest = others.map(|(other, _)| other.disk.level(0)).max().filter(|_| board.has_sizes);
    fullest.map_or(i128::MAX, |level| node.disk.share.saturating_mul(level) / LOWEST - node.disk.used)
}

/// Returns the sizes between which a replica is worth moving, if the taker is clearly emptier than the giver. `rebalance`
/// leaves smaller ones, and a larger one would make the taker the fuller of the two.
pub(super) fn missing_bytes(board: &Board, giver: Index, taker: Index) -> Option<(i128, i128)> {
    let (level, node) = (board.level(giver), board.nodes.at(giver));
    (board.has_sizes && board.level(taker) * FAIR < level * LOWEST)
        .then(|| (trifle(node.disk.used, node.replicas.into()), board.surplus(giver, taker)))
}
