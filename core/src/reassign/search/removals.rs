//! Chooses again which replicas to remove, largest partition first.
//!
//! The local search cannot move a very large replica if its new broker would first have to lose several others. Starting over
//! can. It also removes more leaders, so its result is kept only if it is clearly better.

use alloc::{vec, vec::Vec};

use super::{
    board::{Board, Freedom, Hop, Partition},
    improve::Search,
};
use crate::reassign::dense::{Index, Table as _, index};

/// With more replicas, a single one no longer matters enough to pay for the extra searches.
const MAX_REPLICAS: usize = 100_000;

/// Improves all objectives of a plan whose moves are required.
pub(crate) fn polish(board: &mut Board) {
    Search::new(board).mix_followers();
    Search::new(board).even_bytes();
    let is_small = board.has_sizes && board.replicas.len() <= MAX_REPLICAS;
    // Removing a leader interrupts its clients, so it is the last resort.
    if board.replicas.iter().any(|replica| replica.is_kept_leader) {
        Search::removing_leaders(board).even_bytes();
        for set in (0..index(board.takers.len())).filter(|_| is_small) {
            let peak = |board: &Board| {
                board.takers_of(set).iter().map(|broker| board.level(*broker)).max().unwrap_or(0)
            };
            for from_full in [true, false] {
                let mut other = board.clone();
                choose(&mut other, set, from_full);
                if peak(&other) < peak(board) - peak(board) / 100 && excess(&other) <= excess(board) {
                    Search::removing_leaders(&mut other).even_bytes();
                    *board = other;
                }
            }
        }
    }
    Search::new(board).spread();
}

fn excess(board: &Board) -> i128 {
    board.nodes.iter().map(|node| node.disk.excess(0)).sum()
}

/// Keeps each partition on its emptiest brokers. Undecided partitions count with all their current replicas if `from_full`
/// is set, and otherwise not at all.
fn choose(board: &mut Board, set: Index, from_full: bool) {
    let has_choice = |each: &Partition| {
        each.replicas.of(&board.replicas).iter().any(|replica| matches!(replica.freedom, Freedom::Among(_)))
    };
    let partitions: Vec<_> =
        board.partitions.iter().copied().filter(|each| each.set == set && has_choice(each)).collect();
    let mut offsets = vec![0; board.nodes.len()];
    let shift = |offsets: &mut [i128], board: &Board, partition: Partition, sign: i128| {
        let size = sign * i128::from(partition.size);
        for replica in partition.replicas.of(&board.replicas) {
            offsets.update(replica.broker, |offset| *offset -= size);
        }
        for broker in partition.current.of(&board.lists).iter().filter(|_| from_full) {
            offsets.update(*broker, |offset| *offset += size);
        }
    };
    for partition in &partitions {
        shift(&mut offsets, board, *partition, 1);
    }
    for partition in partitions {
        shift(&mut offsets, board, partition, -1);
        for at in partition.replicas.0..partition.replicas.1 {
            let replica = board.replicas.at(at);
            let Freedom::Among(brokers) = replica.freedom else { continue };
            let level = |broker, added| board.nodes.at(broker).disk.level(offsets.at(broker) + added);
            let allowed =
                brokers.of(&board.lists).iter().copied().filter(|&to| board.allows(Hop { replica: at, to }));
            let best = allowed.map(|to| (level(to, partition.size.into()), to)).min();
            if let Some((_, to)) = best.filter(|(after, _)| *after < level(replica.broker, 0)) {
                board.apply(Hop { replica: at, to });
            }
        }
    }
}
