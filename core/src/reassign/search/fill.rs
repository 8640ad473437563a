//! Gives brokers, typically new ones, their share of the replicas.
//!
//! A rack whose brokers are all takers first gets a replica of each partition that could use it. Then, while some broker has
//! at least two replicas more than the emptiest taker, one of them moves there. No plan reaches even counts with fewer moves:
//!
//! ```text
//! 7 6 0 0  fill 3 and 4  ->  4 3 3 3   6 moves
//! ```
//!
//! The replica is the one among a sample that spreads topics and leaders best. Bytes are evened out afterwards, which
//! can leave the counts uneven. A run therefore starts only if some move would reduce a [`Shortage`], and ends by making
//! all such moves, so a second run finds none.

use alloc::{
    collections::{BTreeMap, BTreeSet, BinaryHeap},
    vec,
    vec::Vec,
};
use core::cmp::Reverse;

use super::{
    board::{Board, Hop, Partition, Replica, Span},
    improve::Search,
    racks::widen,
    replica_set::ReplicaSet,
    shortage::{Shortage, headroom, missing_bytes},
};
use crate::{
    java::JavaRandom,
    reassign::dense::{Index, Table as _, index},
};

/// With sizes, takers are filled to one part in this many below the other brokers. Each byte less is a byte not copied,
/// and raises the fullest broker by only a fraction of that.
const MARGIN_PARTS: i128 = 50;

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
    if board.has_sizes {
        for taker in board.takers.iter().flatten().copied().collect::<BTreeSet<_>>() {
            board.nodes.update(taker, |node| node.disk.share -= node.disk.share / MARGIN_PARTS);
        }
    }
    if !is_needed(board) {
        let mut unlimited = (is_limited || is_nearly_full(board)).then(|| board.without_limits());
        return unlimited
            .as_mut()
            .map_or(0, |board| if is_needed(board) { construct(board, 0).1 } else { 0 });
    }
    if !is_limited || !board.has_sizes {
        return plan(board, is_limited);
    }
    // A search within the budget would reach even bytes early, and the runs that even out the counts would overshoot.
    let mut whole = board.without_budget();
    let blocked = plan(&mut whole, false);
    // The largest partitions come first.
    let deferred = adopt(board, &whole, &mut whole.partitions.iter());
    if deferred > 0 {
        let is_empty = board.moved.iter().all(ReplicaSet::is_empty);
        top_up(board, if is_empty { Shortage::new } else { |board, _| Shortage::none(board) });
    }
    blocked + deferred
}

/// Fills some of the takers of a board that has no budget, and leaves it ready for other moves.
pub(super) fn fill_only(board: &mut Board, brokers: &BTreeSet<Index>) {
    let (takers, nodes) = (board.takers.clone(), board.nodes.clone());
    board.takers.iter_mut().for_each(|takers| takers.retain(|it| brokers.contains(it)));
    fill(board, false);
    board.takers = takers;
    for (node, before) in board.nodes.iter_mut().zip(nodes) {
        node.disk.share = before.disk.share;
    }
}

/// Returns whether the disk of some taker has no room for the largest replica.
fn is_nearly_full(board: &Board) -> bool {
    let largest = board.partitions.first().map_or(0, |partition| partition.size.into());
    board.takers.iter().flatten().any(|taker| board.nodes.at(*taker).disk.excess(largest) > 0)
}

/// Makes the moves of `whole` that fit the budget, in the order of `partitions`. Returns how many are left incomplete.
pub(super) fn adopt(
    board: &mut Board,
    whole: &Board,
    partitions: &mut dyn Iterator<Item = &Partition>,
) -> usize {
    let mut deferred = 0;
    for Span(first, end) in partitions.map(|partition| partition.replicas) {
        let moved = (first..end).filter(|at| whole.replicas.at(*at).is_moved());
        let hops = moved.map(|replica| Hop { replica, to: whole.replicas.at(replica).broker });
        // Two moves may keep the racks only together.
        hops.clone().for_each(|hop| board.apply(hop));
        if board.moves_left >= 0
            && board.bytes_left >= 0
            && hops
                .clone()
                .map(|hop| board.nodes.at(hop.to))
                .all(|node| node.quota >= 0 && node.disk.excess(0) == 0)
        {
            continue;
        }
        deferred += 1;
        hops.clone().for_each(|hop| board.apply(Hop { to: whole.replicas.at(hop.replica).home, ..hop }));
        for hop in hops {
            if board.allows(hop) && board.effect(&[hop]).is_some() {
                board.apply(hop);
            }
        }
    }
    deferred
}

/// Evens out the counts, and then improves bytes and topics. Returns the same count as [`fill`].
fn plan(board: &mut Board, is_limited: bool) -> usize {
    if !Shortage::new(board, &counts(board)).is_large(board) {
        // Racks or disks explain the counts. Evening them out would make moves that `rebalance` takes back.
        widen_into_new_racks(board);
        while top_up(board, Shortage::new) {}
        return 0;
    }
    // In a small cluster a few large partitions decide the result, and the search can get stuck, so it starts over.
    let restarts = if board.has_sizes { (5_000 / board.replicas.len().max(1)).min(5) } else { 0 };
    let others: Vec<_> = (0..restarts).map(|_| board.clone()).collect();
    let made = construct(board, 0);
    let may_be_short = is_limited || is_nearly_full(board);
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
    trim(board);
    while top_up(board, Shortage::new) {}
    if made.0 < wanted.0 { wanted.1.saturating_sub(made.1).max(1) } else { 0 }
}

/// Takes back moves, largest first, from takers that even counts have made too full.
fn trim(board: &mut Board) {
    for taker in board.takers.concat() {
        let moved: Vec<Index> =
            board.moved.get(taker as usize).into_iter().flat_map(ReplicaSet::iter).copied().collect();
        for replica in moved {
            if headroom(board, taker) >= 0 {
                break;
            }
            let back = Hop { replica, to: board.replicas.at(replica).home };
            if board.allows(back) && board.effect(&[back]).is_some_and(|effect| effect.unevenness < 0) {
                board.apply(back);
            }
        }
    }
}

/// Returns whether any move would gain a rack or reduce a shortage.
fn is_needed(board: &Board) -> bool {
    let budget = board.moves_left.min(1);
    let mut trial = Board { moves_left: budget, ..board.clone() };
    widen_into_new_racks(&mut trial);
    top_up(&mut trial, Shortage::new);
    trial.moves_left < budget
}

/// Makes moves that reduce a shortage, and returns whether there were any.
fn top_up(board: &mut Board, shortage: fn(&Board, &[u32]) -> Shortage) -> bool {
    let (counts, budget) = (counts(board), board.moves_left);
    let shortage = shortage(board, &counts);
    even_counts(&mut Search::new(board), counts, |search, deck, giver, taker| {
        give_missing(search.board, deck, missing_bytes(search.board, giver, taker), &shortage, taker)
    });
    board.moves_left < budget
}

/// Spreads partitions over the new racks and evens out the counts. Returns the number of moves and of changed partitions.
fn construct(board: &mut Board, seed: i64) -> (usize, usize) {
    widen_into_new_racks(board);
    let counts = counts(board);
    let mut search = Search::new(board);
    search.random = JavaRandom::new(seed);
    even_counts(&mut search, counts, |search, deck, _, taker| give(search, deck, taker));
    let partitions = board
        .partitions
        .iter()
        .filter(|each| each.replicas.of(&board.replicas).iter().any(Replica::is_moved))
        .count();
    (board.moved.iter().map(ReplicaSet::len).sum(), partitions)
}

/// Spreads partitions over the racks that have only takers. In any other rack, the takers would also get the share of their
/// neighbours, even if those are still empty.
fn widen_into_new_racks(board: &mut Board) {
    let takers: BTreeSet<Index> = board.takers.iter().flatten().copied().collect();
    let others = board.nodes.iter().zip(0..).filter(|(_, at)| !takers.contains(at));
    let used: BTreeSet<(Index, u32)> = others.map(|(node, _)| (node.pod, node.rack)).collect();
    let is_new: Vec<bool> = board.nodes.iter().map(|node| !used.contains(&(node.pod, node.rack))).collect();
    widen(board, &|taker| is_new.at(taker));
}

/// Counts each broker's replicas of the selected topics.
fn counts(board: &Board) -> Vec<u32> {
    let mut counts = vec![0_u32; board.nodes.len()];
    board.replicas.iter().for_each(|replica| counts.update(replica.broker, |count| *count += 1));
    counts
}

/// Asks the brokers that have at least two replicas more than a taker for one, until all refuse. `give` receives the
/// giver's unmoved replicas, the giver and the taker.
fn even_counts(
    search: &mut Search<'_>,
    mut counts: Vec<u32>,
    give: impl Fn(&mut Search<'_>, &mut Vec<Index>, Index, Index) -> Result<(), Refusal>,
) {
    let board = &*search.board;
    let mut decks: Vec<Vec<Index>> = board
        .held
        .iter()
        .map(|held| held.iter().copied().filter(|at| !board.replicas.at(*at).is_moved()).collect())
        .collect();
    let mut takers: BTreeSet<_> = board.takers.iter().flatten().map(|at| (counts.at(*at), *at)).collect();
    let givers: BinaryHeap<_> = counts.iter().copied().zip(0..).collect();
    let (mut classes, mut refused) = (BTreeMap::new(), BTreeSet::new());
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
            match deck.map_or(Err(Refusal::Taker), |deck| give(search, deck, giver, taker)) {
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
}

/// Moves the best of a sample of a giver's replicas. Looks at all of them only if none fits.
fn give(search: &mut Search<'_>, deck: &mut Vec<Index>, to: Index) -> Result<(), Refusal> {
    let (mut best, mut refusal) = (None, Refusal::Class);
    // A move that gains a rack cannot be taken back, so `trim` could not relieve a small rack afterwards.
    let room = if search.board.is_in_small_rack(to) { headroom(search.board, to) } else { i128::MAX };
    for at in 0..deck.len() {
        let samples = |(is_leader, ..): (bool, _, _)| sample(search.board) * if is_leader { 4 } else { 1 };
        if best.is_some_and(|best| at >= samples(best)) {
            break;
        }
        let drawn = at + search.below(deck.len() - at) as usize;
        deck.swap(at, drawn);
        let (board, hop) = (&*search.board, Hop { replica: deck.at(index(at)), to });
        let fits = i128::from(board.partition_of(hop.replica).size) <= room;
        if fits && board.allows(hop) && board.effect(&[hop]).is_some() {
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

/// Moves the largest replica whose size is in `bytes`, or else the smallest one if the taker lacks replicas. The deck is sorted
/// by descending size.
fn give_missing(
    board: &mut Board,
    deck: &mut Vec<Index>,
    bytes: Option<(i128, i128)>,
    shortage: &Shortage,
    to: Index,
) -> Result<(), Refusal> {
    let size = |replica: &Index| i128::from(board.partition_of(*replica).size);
    let above = |bytes| deck.partition_point(|replica| size(replica) > bytes);
    let (first, end) = bytes.map_or((0, 0), |(least, most)| (above(most), above(least)));
    let smallest = if shortage.lacks_replicas(to) { deck.len() } else { 0 };
    let largest = if smallest > 0 { above(headroom(board, to)) } else { 0 };
    let hop = |at: usize| Hop { replica: deck.at(index(at)), to };
    let mut fitting = (first..end)
        .chain((largest..smallest).rev())
        .filter(|at| board.allows(hop(*at)) && board.effect(&[hop(*at)]).is_some());
    let Some(best) = fitting.next() else {
        let is_forbidden =
            (bytes.is_some() || smallest > 0) && !(0..deck.len()).any(|at| board.suits(hop(at)));
        return Err(if is_forbidden { Refusal::Class } else { Refusal::Taker });
    };
    let is_follower = |at: &usize| !board.replicas.at(hop(*at).replica).is_kept_leader;
    let at = core::iter::once(best).chain(fitting).find(is_follower).unwrap_or(best);
    board.apply(Hop { replica: deck.remove(at), to });
    Ok(())
}
