//! Balances the preferred leaders with few changes.
//!
//! # Goals
//! 1. Every broker leads within 5% of its pod's mean bytes.
//! 2. Every broker leads within 5% of its pod's mean count, or the mean rounded up or down.
//! 3. No broker leads over three times its share of a topic, or over three quarters of it.
//!
//! The first two form one cost, which is zero within the tolerance. The third only takes steps that do not raise it.
//!
//! # Algorithm
//! ```text
//! repeat until nothing changes:
//!     move single leaders, those with the largest gain first
//!     exchange partitions of similar size, and spread crowded topics
//!     with write rates, pass busy partitions along chains of brokers
//!     undo the changes that are no longer needed
//! ```
//!
//! Which steps count as an improvement depends on neither the order of replicas nor earlier steps, so a second run
//! finds none, whichever planner makes it.
//!
//! # Noise
//! With write rates, the bytes are those written in a day, and differ in every measurement. A cautious run takes only
//! the steps that would be improvements even if both loads were a little off. If that needs under a third of the changes,
//! most of them only follow the noise, and its result is used.

use alloc::{collections::BTreeSet, vec, vec::Vec};

use super::{
    chains::ChainSearch,
    cost::{Load, TOLERANCE_PERCENT},
    state::{Leaders, MAX_PASSES, MEAN, Partition},
};
use crate::{
    reassign::dense::{Index, NONE, Table as _, Tally, index},
    state::BASE_BYTES,
};

/// A measured load may be off by this much. A broker's sum varies less than the rates of its partitions do.
const NOISE: i128 = MEAN * 4 / 100;
/// The partitions on either side in size that are tried for an exchange.
const PARTNERS: usize = 16;
/// The replicas per partition that take part in exchanges, whose pairs are indexed.
const PAIRED_REPLICAS: usize = 5;

/// Returns the fewest and the most leaders per broker that are within the tolerance.
pub(in crate::reassign) fn count_range(total: i128, brokers: i128) -> (i128, i128) {
    let (brokers, up) = (brokers.max(1), |sum: i128, by: i128| (sum + by - 1) / by);
    let fewest = up(total * (100 - TOLERANCE_PERCENT), brokers * 100).min(total / brokers);
    (fewest, (total * (100 + TOLERANCE_PERCENT) / (brokers * 100)).max(up(total, brokers)))
}

struct Balancer<'a> {
    leaders: &'a mut Leaders,
    loads: Vec<Load>,
    /// The bytes of each partition, relative to `MEAN`.
    shares: Vec<i128>,
    /// The partitions of each topic in each pod.
    topic_sizes: Tally,
    /// The topics that were crowded at some point. They are spread as evenly as possible.
    crowded: BTreeSet<Index>,
    /// Each pair of candidates with its partition, sorted. Empty until an exchange is tried.
    pairs: Vec<(Index, Index, Index)>,
    /// The error that each load is assumed to have.
    noise: i128,
}

/// With `spreads_all`, every topic is spread as evenly as possible, and not only one that is crowded.
pub(super) fn balance(leaders: &mut Leaders, spreads_all: bool, ignores_noise: bool) {
    cap_sizes(leaders);
    let cautious = ignores_noise.then(|| leaders.clone());
    let changes = improve(leaders, spreads_all, 0);
    if let Some(mut cautious) = cautious
        && changes > 0
        && improve(&mut cautious, spreads_all, NOISE) * 3 < changes
    {
        *leaders = cautious;
    }
}

/// Runs the algorithm, and returns the number of leaders that have changed.
fn improve(leaders: &mut Leaders, spreads_all: bool, noise: i128) -> usize {
    let original: Vec<Index> = leaders.partitions.iter().map(|partition| partition.leader).collect();
    let mut balancer = Balancer::new(leaders, noise);
    if spreads_all {
        balancer.crowded.extend(balancer.leaders.partitions.iter().map(|partition| partition.topic));
    }
    for _ in 0..MAX_PASSES {
        while balancer.shift() {}
        if !(balancer.exchange() || balancer.pass_on() || balancer.undo(&original)) {
            break;
        }
    }
    leaders.partitions.iter().zip(original).filter(|(partition, first)| partition.leader != *first).count()
}

/// Counts a partition that exceeds the mean of its pod as a little less than that mean.
///
/// No order evens it out, so it must not raise what all other brokers are expected to lead. Its leader may keep other
/// partitions that add up to the tolerance of its real size.
fn cap_sizes(leaders: &mut Leaders) {
    let Leaders { brokers, pods, partitions, .. } = leaders;
    let (mut rest, mut oversized) = (pods.clone(), Vec::new());
    for (partition, at) in partitions.iter().zip(0..) {
        let size = i128::from(partition.size);
        rest.update(brokers.at(partition.leader).pod.unwrap_or(NONE), |pod| {
            if size * pod.brokers > pod.bytes {
                (pod.bytes, pod.brokers) = (pod.bytes - size, pod.brokers - 1);
                oversized.push(at);
            }
        });
    }
    let mut unnoticed = Vec::new();
    for &at in &oversized {
        let Partition { size, leader, .. } = partitions.at(at);
        let pod = brokers.at(leader).pod.unwrap_or(NONE);
        let mean = u64::try_from(rest.at(pod).bytes / rest.at(pod).brokers.max(1)).unwrap_or(u64::MAX);
        let room = i128::from(size.saturating_sub(mean)) * TOLERANCE_PERCENT / 100;
        let room = u64::try_from(room).unwrap_or(u64::MAX);
        let cut = size.saturating_sub(mean.saturating_sub(room).max(BASE_BYTES));
        partitions.update(at, |partition| partition.size -= cut);
        brokers.update(leader, |broker| broker.bytes -= i128::from(cut));
        pods.update(pod, |pod| pod.bytes -= i128::from(cut));
        unnoticed.extend((room > mean / 2).then_some(at));
    }
    separate(leaders, &oversized, &unnoticed);
}

/// Gives oversized partitions different leaders, and keeps those. `unnoticed` are the ones that count for so little that
/// two of them on one broker would cost nothing.
fn separate(leaders: &mut Leaders, oversized: &[Index], unnoticed: &[Index]) {
    let mut led = vec![0_u32; leaders.brokers.len()];
    for at in oversized {
        led.update(leaders.partitions.at(*at).leader, |count| *count += 1);
    }
    // A move can make room for another, so a second run would otherwise find more.
    while let Some((at, from, to)) = unnoticed.iter().rev().find_map(|at| {
        let partition = leaders.partitions.at(*at);
        let to = leaders
            .candidates_of(partition)
            .iter()
            .copied()
            .min_by_key(|to| (led.at(*to), leaders.brokers.at(*to).bytes))?;
        (led.at(to) + 1 < led.at(partition.leader)).then_some((*at, partition.leader, to))
    }) {
        led.update(from, |count| *count -= 1);
        led.update(to, |count| *count += 1);
        leaders.transfer(at, to);
    }
    for at in unnoticed {
        leaders.partitions.update(*at, |partition| partition.candidates = (0, 0));
    }
}

impl<'a> Balancer<'a> {
    fn new(leaders: &'a mut Leaders, noise: i128) -> Self {
        let pod_of = |broker: Index| leaders.brokers.at(broker).pod.unwrap_or(NONE);
        let share = |broker, bytes: i128| {
            let pod = leaders.pods.at(pod_of(broker));
            (bytes * MEAN).saturating_mul(pod.brokers).checked_div(pod.bytes)
        };
        let mut fixed: Vec<i128> = leaders.brokers.iter().map(|broker| broker.bytes).collect();
        let mut movable = vec![0; fixed.len()];
        let mut topic_sizes = Tally::new(leaders.by_topic.rows().len());
        for (cells, topic) in leaders.by_topic.rows().zip(0..) {
            for (broker, count) in cells {
                topic_sizes.add(topic, pod_of(*broker), *count);
            }
        }
        let mut shares = Vec::with_capacity(leaders.partitions.len());
        for Partition { size, leader, .. } in &leaders.partitions {
            let share = share(*leader, i128::from(*size)).unwrap_or(0);
            fixed.update(*leader, |bytes| *bytes -= i128::from(*size));
            movable.update(*leader, |sum| *sum += share);
            shares.push(share);
        }
        // A load is a sum of rounded shares, so that it is the same when a second run computes it.
        let load = |at: Index| {
            let pod = leaders.pods.at(pod_of(at));
            Load {
                bytes: share(at, fixed.at(at)).map_or(MEAN, |fixed| fixed + movable.at(at)),
                count: leaders.brokers.at(at).count,
                count_range: count_range(pod.count, pod.brokers),
                per_leader: (MEAN * pod.brokers / pod.count.max(1)).max(1),
            }
        };
        let loads = (0..index(fixed.len())).map(load).collect();
        Self { leaders, loads, shares, topic_sizes, crowded: BTreeSet::new(), pairs: Vec::new(), noise }
    }

    /// Returns by how much the cost falls if bytes and leaders pass between two brokers. A trifling gain counts as none.
    fn gain(&self, from: Index, to: Index, bytes: i128, count: i128) -> i128 {
        let (Some(from), Some(to)) = (self.loads.get(from as usize), self.loads.get(to as usize)) else {
            return -1;
        };
        let both = |bytes: i128, count: i128| {
            let (from, to) = (from.costs(-bytes, -count), to.costs(bytes, count));
            (from.0 + to.0, from.1 + to.1)
        };
        let (before, after) = (both(0, 0), both(bytes, count));
        let gain = before.0 + before.1 - after.0 - after.1;
        let is_worthwhile = after.1 < before.1 || bytes >= from.smallest_shift();
        let survives_noise =
            || from.saving(-bytes, -count, self.noise) + to.saving(bytes, count, self.noise) > 0;
        if is_worthwhile && (self.noise == 0 || survives_noise()) { gain } else { gain.min(0) }
    }

    fn is_uneven(&self, from: Index, to: Index) -> bool {
        let (from, to) = (self.loads.get(from as usize), self.loads.get(to as usize));
        from.is_some_and(Load::is_high) || to.is_some_and(Load::is_low)
    }

    /// Returns the gain and the new leader of a partition's best move, if it has a gain.
    #[cfg_attr(hot_paths, optimize(speed))]
    fn best_move(&self, at: Index) -> Option<(i128, Index)> {
        let partition = self.leaders.partitions.at(at);
        let (from, others) = (partition.leader, self.leaders.candidates_of(partition).iter().copied());
        let (gain, _, to) = (others.filter(|to| *to != from && self.is_uneven(from, *to)))
            .map(|to| (self.gain(from, to, self.shares.at(at), 1), -self.loads.at(to).bytes, to))
            .max()?;
        (gain > 0).then_some((gain, to))
    }

    /// Moves single leaders, roughly in the order of their gain. Returns whether it moved any.
    ///
    /// A move lowers most other gains, so a gain is computed again only when its turn has come.
    fn shift(&mut self) -> bool {
        let all = 0..index(self.shares.len());
        let mut waiting: Vec<(i128, Index)> =
            all.filter_map(|at| Some((self.best_move(at)?.0, at))).collect();
        let has_moves = !waiting.is_empty();
        while let Some(largest) = waiting.iter().map(|(gain, _)| *gain).max() {
            let threshold = largest - largest / 3;
            waiting.retain_mut(|(known, at)| {
                if *known >= threshold {
                    let Some((gain, to)) = self.best_move(*at) else { return false };
                    if gain >= threshold {
                        self.transfer(*at, to);
                        return false;
                    }
                    *known = gain;
                }
                true
            });
        }
        has_moves
    }

    /// Returns whether a broker would lead far more than its share of a topic, with `added` more leaders.
    fn is_crowded(&self, topic: Index, broker: Index, added: i32) -> bool {
        let pod = self.leaders.brokers.at(broker).pod.unwrap_or(NONE);
        let brokers = self.leaders.pods.at(pod).brokers.max(1);
        let size = i128::from(self.topic_sizes.get(topic, pod));
        let (even, led) =
            ((size + brokers - 1) / brokers, i128::from(self.leaders.by_topic.get(topic, broker) + added));
        size > 0 && (led > 3 * even || (led > even + 1 && 4 * led > 3 * size))
    }

    /// Returns how many more leaders of a partition's topic its leader has than another broker.
    fn topic_gap(&self, partition: Partition, to: Index) -> i32 {
        let led = |broker| self.leaders.by_topic.get(partition.topic, broker);
        led(partition.leader) - led(to)
    }

    /// Spreads crowded topics, and exchanges partitions where no single move helps. Returns whether anything changed.
    fn exchange(&mut self) -> bool {
        let has_crowd = |(row, topic): &(&[(Index, i32)], Index)| {
            row.iter().any(|(broker, led)| *led > 2 && self.is_crowded(*topic, *broker, 0))
        };
        let crowded: Vec<Index> =
            self.leaders.by_topic.rows().zip(0..).filter(has_crowd).map(|it| it.1).collect();
        self.crowded.extend(crowded);
        let (mut has_changed, mut others) = (false, Vec::new());
        for at in 0..index(self.shares.len()) {
            let partition = self.leaders.partitions.at(at);
            let (from, is_crowded) = (partition.leader, self.crowded.contains(&partition.topic));
            others.clear();
            others.extend(self.leaders.candidates_of(partition).iter().copied().filter(|to| *to != from));
            for to in others.iter().copied() {
                let spreads = is_crowded
                    && self.topic_gap(partition, to)
                        >= 2 + self.leaders.by_topic.get(partition.topic, from) / 10;
                if spreads && self.gain(from, to, self.shares.at(at), 1) >= 0 {
                    self.transfer(at, to);
                } else if let Some(partner) = self.partner(at, to, spreads) {
                    self.transfer(at, to);
                    self.transfer(partner, from);
                } else {
                    continue;
                }
                has_changed = true;
                break;
            }
        }
        has_changed
    }

    /// Returns the partition that `to` leads and that is most worth exchanging for this one.
    fn partner(&mut self, at: Index, to: Index, spreads: bool) -> Option<Index> {
        let partition = self.leaders.partitions.at(at);
        let from = partition.leader;
        // An exchange shifts at most this partition's bytes, and gains only if that is less than the brokers differ by.
        let (giver, taker) = (self.loads.get(from as usize)?, self.loads.get(to as usize)?);
        let may_gain = self.is_uneven(from, to)
            && self.shares.at(at).min(giver.bytes - taker.bytes) >= giver.smallest_shift();
        if !spreads && !may_gain {
            return None;
        }
        if self.pairs.is_empty() {
            self.index_pairs();
        }
        let key = (from.min(to), from.max(to), at);
        let (larger, smaller) = self.pairs.split_at_checked(self.pairs.binary_search(&key).ok()?)?;
        let nearest = smaller.iter().skip(1).take(PARTNERS).chain(larger.iter().rev().take(PARTNERS));
        let useful = nearest.filter(|pair| (pair.0, pair.1) == (key.0, key.1)).filter_map(|(.., partner)| {
            let other = Some(self.leaders.partitions.at(*partner)).filter(|other| other.leader == to)?;
            let gain = self.gain(from, to, self.shares.at(at) - self.shares.at(*partner), 0);
            let spreads = spreads
                && other.topic != partition.topic
                && self.topic_gap(partition, to) + self.topic_gap(other, from) > 2;
            (gain > 0 || (gain == 0 && spreads)).then_some((gain, *partner))
        });
        useful.max().map(|(_, partner)| partner)
    }

    fn index_pairs(&mut self) {
        for (partition, at) in self.leaders.partitions.iter().zip(0..) {
            let candidates = self.leaders.candidates_of(*partition).iter().take(PAIRED_REPLICAS);
            for (position, low) in candidates.clone().enumerate() {
                self.pairs.extend(candidates.clone().skip(position + 1).map(|high| (*low, *high, at)));
            }
        }
        // The partitions are in order already, and a stable sort keeps that. It is also the faster one in WebAssembly.
        self.pairs.sort_by_key(|(low, high, _)| (*low, *high));
    }

    /// Follows chains of handovers until none is left. Returns whether there was one.
    fn pass_on(&mut self) -> bool {
        if !self.leaders.has_rates {
            return false;
        }
        let mut has_changed = false;
        loop {
            let search = ChainSearch {
                leaders: self.leaders,
                loads: &self.loads,
                shares: &self.shares,
                noise: self.noise,
            };
            let Some(chain) = search.find() else { return has_changed };
            for handover in chain {
                self.transfer(handover.partition, handover.to);
            }
            has_changed = true;
        }
    }

    /// Restores the original leaders where that costs nothing. Returns whether it restored any.
    fn undo(&mut self, original: &[Index]) -> bool {
        let mut has_changed = false;
        for (to, at) in original.iter().copied().zip(0..) {
            let partition = self.leaders.partitions.at(at);
            if partition.leader != to
                && self.gain(partition.leader, to, self.shares.at(at), 1) >= 0
                && !self.crowded.contains(&partition.topic)
                && !self.is_crowded(partition.topic, to, 1)
            {
                self.transfer(at, to);
                has_changed = true;
            }
        }
        has_changed
    }

    fn transfer(&mut self, at: Index, to: Index) {
        let share = self.shares.at(at);
        for (broker, sign) in [(self.leaders.partitions.at(at).leader, -1), (to, 1)] {
            self.loads.update(broker, |load| {
                (load.bytes, load.count) = (load.bytes + sign * share, load.count + sign);
            });
        }
        self.leaders.transfer(at, to);
    }
}
