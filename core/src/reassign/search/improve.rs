//! Improves a plan step by step: first bytes, then the other objectives within a narrow band of bytes.
//!
//! A step moves a replica to another broker, which may pass a second replica on:
//!
//! ```text
//! a -> b             a relocation
//! a -> b -> a        a swap
//! a -> b -> c        a chain; if c is the second replica's home, one move replaces another
//! ```
//!
//! Strictly even bytes would leave no choice for the other objectives, because sizes are rarely equal. Hence the band.

use alloc::{vec, vec::Vec};
use core::cmp::Reverse;

use super::{
    board::{Board, Freedom, Hop},
    cost::{Cost, Effect},
    replica_set::ReplicaSet,
};
use crate::{
    java::{JavaRandom, RandomBits as _},
    reassign::dense::{Index, NONE, Table as _, index},
};

/// Trials per move in small plans, up to `MAX_TRIALS` in all. Larger plans get at most one more per move.
const TRIALS_PER_MOVE: usize = 300;
const MAX_TRIALS: usize = 100_000;
/// After this many trials, a search ends once a window of trials gains too little.
const FEWEST_TRIALS: usize = 16_384;
const WINDOW: usize = 4096;
/// The gain that a window must have. A step gains 1, or `MAJOR_GAIN` if it evens out bytes or topics.
const WINDOW_GAIN: usize = WINDOW / 2;
const MAJOR_GAIN: usize = 32;
/// The candidates for the second hop of one trial.
const PARTNERS: usize = 6;
/// The destinations that are drawn for a crowded replica.
const DRAWS: usize = 16;
/// A follower is exchanged with one of so many next smaller replicas, if their sizes differ by at most one part in so many.
const MIXED_NEIGHBOURS: usize = 48;
const MIXED_PARTS: u64 = 32;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Aim {
    Bytes,
    Spread,
    /// Like `Spread`, but also takes steps that leave bytes, topics and counts equal. Evening out the last few topics can
    /// take several steps, of which only the last is an improvement.
    Wander,
    /// Spread topics between brokers that differ by at least this many replicas, even if that takes more moves.
    Topics {
        gap: i32,
    },
}

/// A local search on a board.
pub(crate) struct Search<'b> {
    pub(super) board: &'b mut Board,
    pub(super) random: JavaRandom,
    may_remove_leaders: bool,
    /// The takers of each eligible set, emptiest first.
    emptiest: Vec<Vec<Index>>,
    /// The lowest and highest level of each broker that spreading may cause.
    bands: Vec<(i128, i128)>,
    /// For each partition, the replicas of about its size. Empty until spreading starts.
    similar: Vec<(Index, Index)>,
    /// The gain of the steps in the current window of trials.
    gain: usize,
}

impl<'b> Search<'b> {
    pub(crate) fn new(board: &'b mut Board) -> Self {
        let emptiest = board.takers.clone();
        Self {
            board,
            random: JavaRandom::new(0),
            may_remove_leaders: false,
            emptiest,
            bands: Vec::new(),
            similar: Vec::new(),
            gain: 0,
        }
    }

    /// Creates a search that may remove leaders to even out bytes.
    pub(super) fn removing_leaders(board: &'b mut Board) -> Self {
        Self { may_remove_leaders: true, ..Self::new(board) }
    }

    /// Exchanges new followers among partitions of nearly equal size.
    ///
    /// Brokers that got one partition together are equally full afterwards, and so get the next one together too. Each would
    /// pass its leaders to the same few others. In a large plan, the search has too few trials to undo that.
    pub(super) fn mix_followers(&mut self) {
        let replicas = index(self.board.replicas.len());
        if self.board.moved.iter().map(ReplicaSet::len).sum::<usize>() * TRIALS_PER_MOVE <= MAX_TRIALS {
            return;
        }
        let is_new_follower = |board: &Board, at: Index| {
            board.replicas.at(at).freedom == Freedom::Copy && board.partition_of(at).replicas.0 != at
        };
        for at in 0..replicas {
            let (own, partition) = (self.board.replicas.at(at), self.board.partition_of(at));
            let new =
                partition.replicas.of(&self.board.replicas).iter().filter(|it| it.freedom == Freedom::Copy);
            if !is_new_follower(self.board, at) || new.count() < 2 {
                continue;
            }
            for _ in 0..PARTNERS {
                let partner = partition.replicas.1 + self.below(MIXED_NEIGHBOURS);
                let Some(other) = self.board.replicas.get(partner as usize) else { continue };
                let step = [Hop { replica: at, to: other.broker }, Hop { replica: partner, to: own.broker }];
                if is_new_follower(self.board, partner)
                    && partition.size - self.board.partition_of(partner).size <= partition.size / MIXED_PARTS
                    && step.iter().all(|hop| self.board.allows(*hop))
                    && self.board.crowding(&step) <= 0
                {
                    for hop in step {
                        self.board.apply(hop);
                    }
                    break;
                }
            }
        }
    }

    pub(super) fn even_bytes(&mut self) {
        if !self.board.has_sizes {
            return;
        }
        let mut pods = vec![Vec::new(); self.board.nodes.len()];
        self.repeat(8, |search, trial| {
            let board = &*search.board;
            if trial % (32 + board.nodes.len()) == 0 {
                pods.resize(board.nodes.len(), Vec::new());
                pods.iter_mut().for_each(Vec::clear);
                for (_, broker) in board.held.iter().zip(0..).filter(|(held, _)| !held.is_empty()) {
                    pods.update(board.nodes.at(broker).pod, |pod| pod.push(broker));
                }
                pods.retain(|pod| !pod.is_empty());
                for pod in &mut pods {
                    pod.sort_by_cached_key(|broker| Reverse(board.level(*broker)));
                }
                for takers in &mut search.emptiest {
                    takers.sort_by_cached_key(|broker| board.level(*broker));
                }
            }
            let pod = pods.get(search.below(pods.len()) as usize)?;
            let (broker, start) =
                (pod.at(search.early(pod.len())), search.early(search.board.replicas.len()));
            search.trial(next(&search.board.held, broker, start)?, Aim::Bytes)
        });
    }

    pub(crate) fn spread(&mut self) {
        self.similar = self.board.partitions.iter().map(|it| self.board.near_size(it.size.into())).collect();
        let is_optional = self.board.replicas.first().is_none_or(|replica| replica.home != NONE);
        if is_optional && self.board.topic_replicas.rows().len() > 1 {
            self.spread_by(Aim::Wander);
        }
        // In a large plan, most trials would go to replicas whose topic is already spread.
        if self.board.moved.iter().map(ReplicaSet::len).sum::<usize>() * TRIALS_PER_MOVE > MAX_TRIALS {
            self.thin_out();
        }
        self.spread_by(Aim::Spread);
    }

    /// Passes over the moved replicas, and tries only brokers that have at least two fewer of their topic.
    #[cfg_attr(hot_paths, optimize(speed))]
    fn thin_out(&mut self) {
        self.fix_bands();
        let mut crowded: Vec<Index> = self.board.moved.iter().flat_map(ReplicaSet::iter).copied().collect();
        crowded.sort_unstable();
        let (moves, mut budget) = (crowded.len(), MAX_TRIALS + crowded.len());
        while budget > 0 {
            let mut steps = 0;
            crowded.retain(|at| self.board.siblings(*at) > 1);
            for &replica in crowded.iter().rev().take(budget) {
                let (topic, has) = (self.board.partition_of(replica).topic, self.board.siblings(replica));
                let first = (0..DRAWS).find_map(|_| {
                    let hop = self.draw(replica, Aim::Spread)?;
                    (has - self.board.topic_replicas.get(topic, hop.to) > 1 && self.board.allows(hop))
                        .then_some(hop)
                });
                steps += usize::from(first.and_then(|first| self.try_hop(first, Aim::Spread)).is_some());
            }
            budget = if steps * 200 > moves { budget.saturating_sub(crowded.len()) } else { 0 };
        }
    }

    #[cfg_attr(hot_paths, optimize(speed))]
    fn spread_by(&mut self, aim: Aim) {
        self.fix_bands();
        let mut pending = Vec::new();
        self.repeat(usize::MAX, |search, trial| {
            if pending.is_empty() {
                pending.extend(search.board.moved.iter().flat_map(ReplicaSet::iter));
                #[expect(clippy::stable_sort_primitive, reason = "it merges the brokers' sorted runs")]
                pending.sort();
            }
            let replica =
                if trial % 4 == 3 { search.below(search.board.replicas.len()) } else { pending.pop()? };
            search.trade_places(replica).or_else(|| search.trial(replica, aim))
        });
    }

    /// Adds moves where a broker has clearly more of a topic than another.
    pub(crate) fn spread_topics(&mut self) {
        self.fix_bands();
        let replicas = self.board.replicas.len();
        // Smallest first, because they are the cheapest to copy. The widest gaps close first, in case the budget ends.
        let crowded: Vec<_> = (0..index(replicas))
            .rev()
            .map(|at| (at, self.board.siblings(at)))
            .filter(|(_, count)| *count > 1)
            .collect();
        for gap in [8, 4, 2] {
            for _ in 0..=(2 * MAX_TRIALS / replicas.max(1)).min(20) {
                for (at, _) in crowded.iter().filter(|(_, count)| *count >= gap) {
                    if self.board.moves_left > 0 && self.board.siblings(*at) >= gap {
                        self.trial(*at, Aim::Topics { gap });
                    }
                }
            }
        }
    }

    /// Allows each broker to change by 1%, but to end at most 0.5% above the fullest broker of its pod.
    fn fix_bands(&mut self) {
        if !self.bands.is_empty() || !self.board.has_sizes {
            return;
        }
        let mut fullest = vec![0; self.board.nodes.len()];
        for node in &self.board.nodes {
            fullest.update(node.pod, |most| *most = node.disk.level(0).max(*most));
        }
        for node in &self.board.nodes {
            let (level, most) = (node.disk.level(0), fullest.at(node.pod));
            self.bands.push((level - most / 100, (level + most / 100).min(most + most / 200)));
        }
    }

    /// Runs trials until the allowance is spent, a quarter of it brings no improvement, or the gain has become small.
    #[cfg_attr(hot_paths, optimize(speed))]
    fn repeat(&mut self, moves_per_trial: usize, mut trial: impl FnMut(&mut Self, usize) -> Option<()>) {
        let moves: usize = self.board.moved.iter().map(ReplicaSet::len).sum();
        let allowance = moves.saturating_mul(TRIALS_PER_MOVE).min(MAX_TRIALS) + moves / moves_per_trial;
        let mut improved = 0;
        for at in 0..allowance {
            if trial(self, at).is_some() {
                improved = at;
            } else if at - improved > allowance / 4 {
                break;
            }
            if (at + 1) % WINDOW == 0 {
                let gain = core::mem::take(&mut self.gain);
                let has_tried = at + 1 >= FEWEST_TRIALS.max(moves / moves_per_trial);
                if (gain < WINDOW_GAIN && has_tried) || (gain == 0 && moves >= WINDOW) {
                    break;
                }
            }
        }
    }

    /// Tries one destination for a replica. Returns `Some` if it took a step.
    #[cfg_attr(hot_paths, optimize(speed))]
    fn trial(&mut self, replica: Index, aim: Aim) -> Option<()> {
        let first = (0..4).find_map(|_| self.draw_hop(replica, aim))?;
        self.try_hop(first, aim)
    }

    /// Tries a hop alone, and then with a second one.
    #[cfg_attr(hot_paths, optimize(speed))]
    fn try_hop(&mut self, first: Hop, aim: Aim) -> Option<()> {
        let replica = first.replica;
        let (mover, partition) = (self.board.replicas.at(replica), self.board.partition_of(replica));
        let mut wanted = i128::from(partition.size);
        if let Aim::Topics { gap } = aim {
            let [has, other] =
                [mover.broker, first.to].map(|at| self.board.topic_replicas.get(partition.topic, at));
            if has - other < gap + has / 10 {
                return None;
            }
        } else if aim == Aim::Bytes {
            wanted -= self.board.surplus(mover.broker, first.to);
        }
        if self.take(&[first], aim).is_some() {
            return Some(());
        }
        let known = self.similar.get(mover.partition as usize).filter(|_| aim != Aim::Bytes).copied();
        let similar = known.unwrap_or_else(|| self.board.near_size(wanted));
        let all = (0, index(self.board.replicas.len()));
        (0..PARTNERS).find_map(|attempt| {
            let (low, high) = if attempt % 3 == 2 || similar.0 == NONE { all } else { similar };
            let start = low + self.below(high.min(all.1).saturating_sub(low) as usize);
            let must_save_move = !mover.is_moved() && !matches!(aim, Aim::Topics { .. });
            let partner =
                next(if must_save_move { &self.board.moved } else { &self.board.held }, first.to, start)?;
            let other = self.board.replicas.at(partner);
            let second = if must_save_move {
                Hop { replica: partner, to: other.home }
            } else if attempt % 2 == 0 {
                Hop { replica: partner, to: mover.broker }
            } else {
                self.draw_hop(partner, aim)?
            };
            (other.partition != mover.partition && self.board.allows(second)).then_some(())?;
            self.take(&[first, second], aim)
        })
    }

    /// Tries to swap the positions of two new replicas of a partition, which changes its leader or successor for free.
    #[cfg_attr(hot_paths, optimize(speed))]
    fn trade_places(&mut self, at: Index) -> Option<()> {
        let span = self.board.partition_of(at).replicas;
        let other = span.0 + self.below((span.1 - span.0) as usize);
        let [left, right] = [at, other].map(|at| self.board.replicas.at(at));
        (at != other && [left, right].iter().all(|new| new.freedom == Freedom::Copy && new.home == NONE))
            .then_some(())?;
        self.take(
            &[Hop { replica: at, to: right.broker }, Hop { replica: other, to: left.broker }],
            Aim::Spread,
        )
    }

    #[cfg_attr(hot_paths, optimize(speed))]
    fn draw_hop(&mut self, at: Index, aim: Aim) -> Option<Hop> {
        self.draw(at, aim).filter(|hop| self.board.allows(*hop))
    }

    /// Draws a destination for a replica, which may not be allowed.
    #[cfg_attr(hot_paths, optimize(speed))]
    fn draw(&mut self, at: Index, aim: Aim) -> Option<Hop> {
        let replica = self.board.replicas.at(at);
        let to = match replica.freedom {
            Freedom::Fixed => return None,
            Freedom::Among(span) => {
                let drawn = span.0 + self.below((span.1 - span.0) as usize);
                self.board.lists.at(drawn)
            }
            Freedom::Copy if replica.is_moved() && replica.home != NONE && self.below(2) == 0 => replica.home,
            Freedom::Copy => {
                let set = self.board.partition_of(at).set as usize;
                let count = self.emptiest.get(set)?.len();
                let drawn = if aim == Aim::Bytes && self.below(2) == 0 {
                    self.early(count)
                } else {
                    self.below(count)
                };
                *self.emptiest.get(set)?.get(drawn as usize)?
            }
        };
        Some(Hop { replica: at, to })
    }

    /// Applies a step if it serves the aim.
    #[cfg_attr(hot_paths, optimize(speed))]
    fn take(&mut self, step: &[Hop], aim: Aim) -> Option<()> {
        let removes_leader = step.iter().any(|hop| self.board.replicas.at(hop.replica).is_kept_leader);
        (self.may_remove_leaders || !removes_leader).then_some(())?;
        let crowding = if aim == Aim::Bytes { 0 } else { self.board.crowding(step) };
        (crowding <= 0).then_some(())?;
        let effect = self.board.effect(step).filter(|effect| effect.excess <= 0)?;
        let is_free = || effect.moves == 0 && self.is_in_band(&effect);
        let is_better = match aim {
            Aim::Bytes => effect.moves == 0 && evens_bytes(&effect, if removes_leader { 100 } else { 1000 }),
            Aim::Spread => is_free() && (crowding < 0 || self.board.minor_cost(step) < Cost::default()),
            Aim::Wander => {
                is_free()
                    && (crowding < 0 || effect.unevenness <= 0 && self.board.minor_cost(step).replicas <= 0)
            }
            Aim::Topics { .. } => crowding < 0 && self.is_in_band(&effect),
        };
        is_better.then(|| {
            self.gain +=
                if aim == Aim::Bytes || crowding < 0 { MAJOR_GAIN } else { (aim == Aim::Spread).into() };
            for hop in step {
                self.board.apply(*hop);
            }
        })
    }

    #[cfg_attr(hot_paths, optimize(speed))]
    fn is_in_band(&self, effect: &Effect) -> bool {
        let is_inside = |(broker, bytes)| {
            let (disk, (low, high)) = (self.board.nodes.at(broker).disk, self.bands.at(broker));
            // Above the ceiling, even a small rise could fill the disk.
            if bytes > 0 {
                disk.level(bytes) <= high && disk.excess(bytes) == 0
            } else {
                bytes == 0 || disk.level(bytes) >= low
            }
        };
        (effect.unevenness <= 0 && effect.peak.1 <= effect.peak.0)
            || (self.board.has_sizes && effect.bytes.iter().all(is_inside))
    }

    /// Draws an index below `count`, or 0.
    pub(super) fn below(&mut self, count: usize) -> Index {
        Index::try_from((u64::from(self.random.next(31).unsigned_abs()) * count as u64) >> 31).unwrap_or(0)
    }

    /// Draws an index below `count` with a strong preference for low ones: full brokers and large replicas matter most.
    fn early(&mut self, count: usize) -> Index {
        let halvings = self.below(count.max(1).ilog2() as usize + 1);
        self.below(count >> halvings)
    }
}

/// Returns whether a step moves data towards brokers that are emptier by one in `parts`, without raising the highest level.
fn evens_bytes(effect: &Effect, parts: i128) -> bool {
    let shifted: i128 = effect.bytes.iter().map(|(_, bytes)| bytes.max(0)).sum();
    effect.peak.1 <= effect.peak.0
        && (effect.excess < 0 || -effect.unevenness > shifted * (2 * effect.peak.0 / parts))
}

/// Returns the first replica of a broker from an index on, or else its last one.
#[cfg_attr(hot_paths, optimize(speed))]
fn next(lists: &[ReplicaSet], broker: Index, start: Index) -> Option<Index> {
    let list = lists.get(broker as usize)?;
    list.around(start).1.next().or_else(|| list.iter().next_back()).copied()
}
