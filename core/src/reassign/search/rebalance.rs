//! Evens out bytes and then topics within each pod. The most useful moves come first, so a budget cuts off the others.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    vec::Vec,
};
use core::cmp::Reverse;

use super::{
    board::{Board, Hop},
    improve::Search,
};
use crate::{
    analysis::Share,
    reassign::{
        answer::BalanceStep,
        dense::{Index, Table as _},
        fullness::{Disk, EVEN},
    },
};

/// Brokers that differ by less than one part in this many are even. Smaller differences would come back within hours.
const TOLERANCE: i128 = 50;
/// The takers per rack, the takers in all, and the replicas on either side of the ideal size that a move is chosen from.
const TAKERS_PER_RACK: usize = 3;
const TAKERS: usize = 12;
const NEIGHBOURS: usize = 8;
/// The number of steps in the reported progress.
const STEPS: usize = 10;

/// Makes the moves, and returns the balance after each tenth of them.
pub(crate) fn rebalance(board: &mut Board) -> Vec<BalanceStep> {
    let mut search = Search::new(board);
    while shed(&mut search) {}
    search.even_bytes();
    let mut order = fullest_first(search.board);
    search.history.clear();
    search.spread();
    search.spread_topics();
    order.append(&mut search.history);
    progress(board, &order)
}

/// Returns the brokers that take part, by pod.
fn pods(board: &Board) -> BTreeMap<Index, BTreeSet<Index>> {
    let mut pods: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
    for broker in board.takers.iter().flatten() {
        pods.entry(board.nodes.at(*broker).pod).or_default().insert(*broker);
    }
    pods
}

fn mean_level(board: &Board, brokers: &BTreeSet<Index>) -> i128 {
    let disks = brokers.iter().map(|broker| board.nodes.at(*broker).disk);
    let sum =
        |sum: Disk, disk: Disk| Disk { used: sum.used + disk.used, share: sum.share + disk.share, ..sum };
    disks.fold(Disk::default(), sum).level(0).max(1)
}

/// Repeatedly relieves the broker that is furthest above its pod's mean. Returns whether anything moved.
fn shed(search: &mut Search<'_>) -> bool {
    let pods = pods(search.board);
    let means: BTreeMap<_, _> =
        pods.iter().map(|(pod, brokers)| (*pod, mean_level(search.board, brokers))).collect();
    let key = |board: &Board, broker: Index| {
        (
            board.level(broker) * i128::from(EVEN) / means.get(&board.nodes.at(broker).pod).unwrap_or(&1),
            broker,
        )
    };
    let mut all: BTreeSet<_> = pods.values().flatten().map(|broker| key(search.board, *broker)).collect();
    let (mut givers, mut has_moved) = (all.clone(), false);
    while let Some((level, giver)) = givers.pop_last().filter(|_| search.board.moves_left > 0) {
        let (pod, mut racks) = (search.board.nodes.at(giver).pod, Vec::new());
        let emptier = all.range(..(level - level / TOLERANCE, 0)).map(|(_, taker)| *taker).filter(|taker| {
            let node = search.board.nodes.at(*taker);
            let is_wanted = node.pod == pod
                && node.quota > 0
                && racks.iter().filter(|rack| **rack == node.rack).count() < TAKERS_PER_RACK;
            racks.extend(is_wanted.then_some(node.rack));
            is_wanted
        });
        let takers: Vec<Index> = emptier.take(TAKERS).collect();
        let Some(hop) = best_hop(search, giver, &takers) else { continue };
        for broker in [giver, hop.to] {
            all.remove(&key(search.board, broker));
            givers.remove(&key(search.board, broker));
        }
        search.board.apply(hop);
        all.extend([giver, hop.to].map(|broker| key(search.board, broker)));
        givers.extend([giver, hop.to].map(|broker| key(search.board, broker)));
        has_moved = true;
    }
    has_moved
}

/// Returns the hop from a giver that evens out bytes most.
fn best_hop(search: &mut Search<'_>, giver: Index, takers: &[Index]) -> Option<Hop> {
    let mut hops = Vec::new();
    for &to in takers {
        let drawn = search.below(search.board.replicas.len());
        let (board, held) = (&*search.board, search.board.held.get(giver as usize)?);
        let disk = board.nodes.at(to).disk;
        let ideal =
            board.surplus(giver, to).min(board.bytes_left).min(disk.ceiling.saturating_sub(disk.used));
        let start = if board.has_sizes { board.first_up_to(ideal) } else { drawn };
        let allowed = |replica: &Index| Some(Hop { replica: *replica, to }).filter(|hop| board.allows(*hop));
        let smaller = held.range(start..).take(8 * NEIGHBOURS).filter_map(allowed).take(NEIGHBOURS);
        let larger = held.range(..start).rev().take(8 * NEIGHBOURS).filter_map(allowed).take(NEIGHBOURS);
        for hop in smaller.chain(larger) {
            let Some(effect) = board.effect(&[hop]) else { continue };
            // Shuffling tiny replicas around one that is too large to move would take many moves for nothing.
            let typical = effect.peak.0 / i128::from(board.nodes.at(giver).replicas.max(1));
            if effect.unevenness < 0 && effect.peak.0 - effect.peak.1 > (typical / 8).min(effect.peak.0 / 200)
            {
                hops.push((effect.unevenness, hop));
            }
        }
    }
    // Among nearly equal hops, the other objectives decide.
    let best = hops.iter().map(|(gain, _)| *gain).min()?;
    let good = hops.into_iter().filter(|(gain, _)| *gain <= best - best / 16);
    good.min_by_key(|(gain, hop)| (search.board.cost(&[*hop]), *gain, Reverse(hop.replica)))
        .map(|(_, hop)| hop)
}

/// Returns the moved replicas in the order that relieves the fullest brokers first.
fn fullest_first(board: &Board) -> Vec<Index> {
    let means: BTreeMap<_, _> =
        pods(board).iter().map(|(pod, brokers)| (*pod, mean_level(board, brokers))).collect();
    let (mut nodes, mut ranked) = (board.nodes.clone(), Vec::new());
    // Undoing the moves from the smallest up gives each giver's level before each of them.
    for at in board.moved.iter().flatten().collect::<BTreeSet<_>>().into_iter().rev() {
        nodes.update(board.replicas.at(*at).home, |node| {
            node.disk.used += i128::from(board.partition_of(*at).size);
            ranked.push((
                Reverse(node.disk.level(0) * i128::from(EVEN) / means.get(&node.pod).unwrap_or(&1)),
                *at,
            ));
        });
    }
    ranked.sort_unstable();
    ranked.into_iter().map(|(_, at)| at).collect()
}

/// Replays the moves in this order, and measures the balance along the way.
fn progress(board: &mut Board, order: &[Index]) -> Vec<BalanceStep> {
    let mut hops = Vec::new();
    for &at in order {
        let replica = board.replicas.at(at);
        if replica.is_moved() {
            hops.push(Hop { replica: at, to: replica.broker });
            board.apply(Hop { replica: at, to: replica.home });
        }
    }
    let (pods, mut moves, mut bytes) = (pods(board), 0, 0);
    let step = |hops: &[Hop]| {
        for hop in hops {
            board.apply(*hop);
            bytes += i128::from(board.partition_of(hop.replica).size);
        }
        moves += hops.len() as u64;
        let above_mean = |brokers: &BTreeSet<Index>| {
            let mean = mean_level(board, brokers);
            Share::of_wide(brokers.iter().map(|broker| board.level(*broker) - mean).max().unwrap_or(0), mean)
        };
        let worst = pods.values().map(above_mean).max_by_key(|share| share.part).unwrap_or_default();
        let (bytes, surplus_replicas) =
            (board.has_sizes.then(|| bytes.into()), surplus_replicas(board, &pods));
        BalanceStep { moves, bytes, percent_above_mean: worst.percent(), surplus_replicas }
    };
    [&[][..]].into_iter().chain(hops.chunks(hops.len().div_ceil(STEPS).max(1))).map(step).collect()
}

/// Counts the replicas beyond an even share of their topic within their pod.
fn surplus_replicas(board: &Board, pods: &BTreeMap<Index, BTreeSet<Index>>) -> u64 {
    let (mut surplus, mut totals) = (0, alloc::vec![0; board.nodes.len()]);
    for topic in &board.topic_replicas.0 {
        let counts = topic.iter().filter_map(|(broker, count)| {
            Some((board.nodes.get(*broker as usize)?.pod, u64::from(count.unsigned_abs())))
        });
        counts.clone().for_each(|(pod, _)| totals.update(pod, |total| *total = 0));
        counts.clone().for_each(|(pod, count)| totals.update(pod, |total| *total += count));
        let over = |(pod, count): (Index, u64)| {
            Some(count.saturating_sub(u64::div_ceil(totals.at(pod), pods.get(&pod)?.len() as u64)))
        };
        surplus += counts.filter_map(over).sum::<u64>();
    }
    surplus
}
