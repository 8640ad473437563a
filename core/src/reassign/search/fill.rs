//! Gives brokers, typically new ones, their share of the replicas.
//!
//! While some broker has at least two replicas more than the emptiest taker, one of them moves there. No plan reaches even
//! counts with fewer moves:
//!
//! ```text
//! 7 6 0 0  fill 3 and 4  ->  4 3 3 3   6 moves
//! ```
//!
//! The replica is the one among a sample that spreads topics and leaders best. Bytes are evened out afterwards.

use alloc::{
    collections::{BTreeMap, BTreeSet, BinaryHeap},
    vec,
    vec::Vec,
};
use core::cmp::Reverse;

use super::{
    board::{Board, Hop, Replica},
    improve::Search,
};
use crate::{
    java::JavaRandom,
    reassign::dense::{Index, Table as _, index},
};

/// Returns the candidates per move. Very large clusters get fewer, because each is a cache miss.
const fn sample(board: &Board) -> usize {
    if board.replicas.len() < 500_000 { 12 } else { 4 }
}

/// Why a giver has nothing for a taker.
enum Refusal {
    /// Rules or racks forbid it, for every taker in that pod and rack.
    Class,
    Taker,
}

/// Makes and improves the moves. Returns how many more partitions would change without any limit.
pub(crate) fn fill(board: &mut Board, is_limited: bool) -> usize {
    // In a small cluster a few large partitions decide the result, and the search can get stuck, so it starts over.
    let restarts = if board.has_sizes { (5_000 / board.replicas.len().max(1)).min(5) } else { 0 };
    let others: Vec<_> = (0..restarts).map(|_| board.clone()).collect();
    let made = construct(board, 0);
    let is_full = |taker: &Index| board.nodes.at(*taker).disk.excess(board.partitions.at(0).size.into()) > 0;
    let may_be_short = is_limited || board.takers.iter().flatten().any(is_full);
    let wanted = if may_be_short { construct(&mut board.without_limits(), 0) } else { made };
    Search::new(board).even_bytes();
    let levels = |board: &Board| {
        board
            .nodes
            .iter()
            .map(|node| Reverse(node.disk.level(0)))
            .collect::<BinaryHeap<_>>()
            .into_sorted_vec()
    };
    for (mut other, seed) in others.into_iter().zip(1..) {
        let has_as_many_moves = construct(&mut other, seed).0 == made.0;
        Search::new(&mut other).even_bytes();
        if has_as_many_moves && levels(&other) > levels(board) {
            *board = other;
        }
    }
    Search::new(board).spread();
    if made.0 < wanted.0 { wanted.1.saturating_sub(made.1).max(1) } else { 0 }
}

/// Evens out the counts, and returns the number of moves and of changed partitions.
fn construct(board: &mut Board, seed: i64) -> (usize, usize) {
    let mut counts = vec![0_u32; board.nodes.len()];
    board.replicas.iter().for_each(|replica| counts.update(replica.broker, |count| *count += 1));
    let mut decks: Vec<Vec<Index>> = board
        .held
        .iter()
        .map(|held| held.iter().copied().filter(|at| !board.replicas.at(*at).is_moved()).collect())
        .collect();
    let mut takers: BTreeSet<_> = board.takers.iter().flatten().map(|at| (counts.at(*at), *at)).collect();
    let givers: BinaryHeap<_> = counts.iter().copied().zip(0..).collect();
    let (mut classes, mut refused) = (BTreeMap::new(), BTreeSet::new());
    let mut search = Search::new(board);
    search.random = JavaRandom::new(seed);
    while let Some((count, taker)) = takers.pop_first().filter(|_| search.board.moves_left > 0) {
        let node = search.board.nodes.at(taker);
        let givers = classes.entry((node.pod, node.rack)).or_insert_with(|| givers.clone());
        let mut asked = Vec::new();
        while let Some(&(listed, giver)) =
            givers.peek().filter(|(most, _)| *most >= count + 2 && node.quota > 0)
        {
            givers.pop();
            if listed != counts.at(giver) {
                givers.push((counts.at(giver), giver));
                continue;
            }
            let deck = decks.get_mut(giver as usize).filter(|_| !refused.contains(&(taker, giver)));
            match deck.map_or(Err(Refusal::Taker), |deck| give(&mut search, deck, taker)) {
                Err(Refusal::Class) => {}
                Err(Refusal::Taker) => {
                    refused.insert((taker, giver));
                    asked.push((listed, giver));
                }
                Ok(()) => {
                    counts.update(giver, |count| *count -= 1);
                    asked.push((listed - 1, giver));
                    takers.insert((count + 1, taker));
                    break;
                }
            }
        }
        givers.extend(asked);
    }
    let partitions = board
        .partitions
        .iter()
        .filter(|each| each.replicas.of(&board.replicas).iter().any(Replica::is_moved))
        .count();
    (board.moved.iter().map(BTreeSet::len).sum(), partitions)
}

/// Moves the best of a sample of a giver's replicas. Looks at all of them only if none fits.
fn give(search: &mut Search<'_>, deck: &mut Vec<Index>, to: Index) -> Result<(), Refusal> {
    let (mut best, mut refusal) = (None, Refusal::Class);
    for at in 0..deck.len() {
        let samples = |(is_leader, ..): (bool, _, _)| sample(search.board) * if is_leader { 4 } else { 1 };
        if best.is_some_and(|best| at >= samples(best)) {
            break;
        }
        let drawn = at + search.below(deck.len() - at) as usize;
        deck.swap(at, drawn);
        let (board, hop) = (&*search.board, Hop { replica: deck.at(index(at)), to });
        if board.allows(hop) && board.effect(&[hop]).is_some() {
            best = best
                .into_iter()
                .chain([(board.replicas.at(hop.replica).is_kept_leader, board.cost(&[hop]), at)])
                .min();
        } else if board.suits(hop) {
            refusal = Refusal::Taker;
        }
    }
    let (.., at) = best.ok_or(refusal)?;
    search.board.apply(Hop { replica: deck.swap_remove(at), to });
    Ok(())
}
