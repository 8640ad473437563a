//! Picks the replicas of new partitions.

use alloc::{collections::BTreeMap, vec, vec::Vec};
use core::cmp::Reverse;
use xxhash_rust::xxh3::xxh3_64_with_seed;

use super::{
    leaders::{Candidate, choose_leaders},
    load::ClusterLoad,
    mixing::{Dice, mix},
    request::{BalanceRequest, Balanced, NewPartitions},
};
use crate::{
    cluster::BrokerId,
    placement::Assignment,
    reassign::{change::RackCounts, dense::Table as _, load::Loads, pools::Pool},
    sorting::OrderBy as _,
    state::is_stopped_in_unknown_rack,
};

/// The bits of a seed that count, as in Kafka's placer.
const SEED_MASK: u64 = (1 << 48) - 1;
/// The random amounts for one partition reach this percentage of the range of the brokers' values. Over 100, any broker
/// can win.
const NOISE_PERCENT: u64 = 150;
/// The number of random amounts that remain for a very large topic, so that ties still break at random.
const MIN_NOISE: u64 = 2;
/// A disk of median size gets at most this many of a topic's replicas in a round, however small another disk is.
const MAX_REPLICAS_PER_ROUND: i128 = 4;
/// The units of one leader, so that a random amount can be a fraction of it.
const LEADER_UNITS: u64 = 1 << 10;

/// Places the topics with the largest partitions first, because small ones can even out what those leave.
pub(crate) fn balance(request: BalanceRequest<'_>) -> Balanced {
    let BalanceRequest { topics, expected_mean, judge, current, sizes, ledger, candidates, drained, seed } =
        request;
    let load = ClusterLoad::new(judge, current, sizes, ledger, expected_mean);
    let before = load.rows();
    let mut balancer = Balancer { load, candidates, drained, seed: seed.cast_unsigned() & SEED_MASK };
    let mut assignments = vec![Assignment::default(); topics.len()];
    let mut work: Vec<_> = topics.iter().zip(&mut assignments).collect();
    work.order_by_key(|(topic, _)| Reverse(topic.bytes));
    for (topic, assignment) in work {
        *assignment = balancer.place(topic);
    }
    Balanced { assignments, before, after: balancer.load.rows() }
}

/// Why a broker is used only if the rules and racks leave no other, from the mildest reason to the worst.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
enum Objection {
    #[default]
    None,
    Drained,
    Full,
    Down,
}

/// The order in which brokers get a replica.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    objection: Objection,
    /// The topic's replicas on the broker, relative to its capacity.
    of_topic: u32,
    /// The disk use with the new replica, plus a random amount.
    level: i64,
}

/// Places topics one after another, each on the load that the earlier ones leave.
#[derive(Debug)]
struct Balancer<'j> {
    load: ClusterLoad<'j>,
    /// The brokers that may get replicas, for each eligible set.
    candidates: &'j [Vec<BrokerId>],
    drained: &'j [BrokerId],
    seed: u64,
}

/// The state of one topic while it is placed.
struct Placing<'j> {
    counts: Loads<'j>,
    factor: usize,
    weight: i128,
    stated: Option<u64>,
    dice: Dice,
}

impl Balancer<'_> {
    fn place(&mut self, topic: &NewPartitions<'_>) -> Assignment {
        let NewPartitions { name, existing, specs, replication_factor, bytes } = *topic;
        let mut assignment = Assignment::zeroed(specs.start, specs.partitions(), replication_factor);
        let mut placing = Placing {
            counts: Loads::new(self.load.judge.index()),
            factor: assignment.replication_factor(),
            weight: self.load.weight(bytes, existing),
            stated: bytes,
            dice: Dice(xxh3_64_with_seed(name.as_bytes(), self.seed ^ (u64::from(specs.start) << 32))),
        };
        for now in existing.iter().flat_map(|topic| &topic.partitions) {
            placing.counts.add(&now.target());
        }
        let mut by_set: BTreeMap<usize, Vec<_>> = BTreeMap::new();
        for spec in specs.specs.iter().filter(|spec| spec.count > 0) {
            by_set.entry(spec.set).or_default().push(spec);
        }
        for (set, specs) in by_set {
            let members = self.members(set, placing.factor);
            let count = specs.iter().map(|spec| spec.count as usize).sum();
            let mut replicas = self.pick(&members, count, &mut placing);
            mix(&mut replicas, placing.factor, self.load.judge, &mut placing.dice);
            self.order(&mut replicas, &members, &mut placing);
            let mut rows = replicas.chunks_exact(placing.factor.max(1));
            for spec in specs {
                for (row, chosen) in assignment.rows_mut(spec.start, spec.count).zip(&mut rows) {
                    row.copy_from_slice(chosen);
                    placing.counts.add(chosen);
                    self.load.counts.add(chosen);
                }
            }
        }
        assignment
    }

    /// Returns the candidates of a set. A stopped broker in an unknown rack is left out unless it is needed, because it
    /// would count as a rack of its own.
    fn members(&self, set: usize, factor: usize) -> Vec<BrokerId> {
        let (all, judge) = (self.candidates.get(set).map_or(&[][..], Vec::as_slice), self.load.judge);
        let is_located = |id: &&BrokerId| !judge.broker(**id).is_some_and(is_stopped_in_unknown_rack);
        let located: Vec<BrokerId> = all.iter().filter(is_located).copied().collect();
        if located.len() >= factor { located } else { all.to_vec() }
    }

    fn objection(&self, broker: BrokerId, stated: Option<u64>) -> Objection {
        let ledger = &self.load.ledger;
        if !self.load.judge.is_active(broker) {
            Objection::Down
        } else if ledger
            .room_for_next(broker, ledger.preferred_percent())
            .is_some_and(|it| it < stated.unwrap_or(0).into())
        {
            Objection::Full
        } else if self.drained.contains(&broker) {
            Objection::Drained
        } else {
            Objection::None
        }
    }

    /// Returns the replicas of `count` partitions, row by row.
    #[cfg_attr(hot_paths, optimize(speed))]
    fn pick(&mut self, members: &[BrokerId], count: usize, topic: &mut Placing<'_>) -> Vec<BrokerId> {
        let (judge, size) = (self.load.judge, self.load.disks.len());
        let (reference, noise) = (self.reference_share(members, topic), self.noise(members, count, topic));
        let mut held = vec![0_u32; size];
        let rank_of = |this: &Self, id: BrokerId, held: u32| {
            let at = this.load.index(id);
            let (disk, held) = (this.load.disks.at(at), held + topic.counts.of(id).replicas);
            let of_topic = (2 * i128::from(held) + 1) * reference / (2 * disk.share);
            Rank {
                objection: this.objection(id, topic.stated),
                of_topic: of_topic.try_into().unwrap_or(u32::MAX),
                level: i64::try_from(disk.level(topic.weight)).unwrap_or(0) + noise.at(at),
            }
        };
        let (mut pool, mut ranks) = (Pool::default(), vec![Rank::default(); size]);
        for id in members {
            let first = rank_of(self, *id, 0);
            ranks.update(self.load.index(*id), |it| *it = first);
            pool.insert(judge.rack_number(*id).unwrap_or(0), first, *id);
        }
        let mut replicas = Vec::with_capacity(count * topic.factor);
        for start in (0..count).map(|row| row * topic.factor) {
            for _ in 0..topic.factor {
                let row = replicas.get(start..).unwrap_or_default();
                replicas.extend(pool.pick(&RackCounts::new(judge, row), row));
            }
            for id in replicas.get(start..).unwrap_or_default() {
                let (at, rack) = (self.load.index(*id), judge.rack_number(*id).unwrap_or(0));
                held.update(at, |held| *held += 1);
                self.load.disks.update(at, |disk| disk.used += topic.weight);
                self.load.ledger.reserve(*id, topic.stated.unwrap_or(0));
                let next = rank_of(self, *id, held.at(at));
                pool.remove(rack, ranks.at(at), *id);
                pool.insert(rack, next, *id);
                ranks.update(at, |it| *it = next);
            }
        }
        debug_assert_eq!(replicas.len(), count * topic.factor, "a missing replica would become broker 0");
        replicas
    }

    /// Returns the share of the disk that gets one of a topic's replicas in each round. A larger disk gets more.
    fn reference_share(&self, members: &[BrokerId], topic: &Placing<'_>) -> i128 {
        let open = members.iter().filter(|id| self.objection(**id, topic.stated) == Objection::None);
        let mut shares: Vec<i128> = open.map(|id| self.load.disks.at(self.load.index(*id)).share).collect();
        shares.sort_unstable();
        let median = shares.get(shares.len() / 2).map_or(0, |median| median / MAX_REPLICAS_PER_ROUND);
        shares.first().map_or(1, |least| median.max(*least))
    }

    /// Returns a random amount to add to each broker's level, so that callers with the same snapshot choose differently.
    ///
    /// It is proportional to the differences among the brokers that compete for a replica, so the emptiest is likely but
    /// never certain to win. Larger topics get less, because they use most brokers anyway.
    fn noise(&self, members: &[BrokerId], count: usize, topic: &mut Placing<'_>) -> Vec<i64> {
        let judge = self.load.judge;
        let uses_all_racks = RackCounts::new(judge, members).len() <= topic.factor;
        let group = |id: BrokerId| judge.rack_number(id).filter(|_| uses_all_racks);
        let mut ranges = BTreeMap::new();
        for id in members.iter().filter(|id| self.objection(**id, topic.stated) == Objection::None) {
            let disk = self.load.disks.at(self.load.index(*id));
            let (low, high) = ranges.entry(group(*id)).or_insert((i128::MAX, 0));
            (*low, *high) = (disk.level(0).min(*low), disk.level(topic.weight).max(*high));
        }
        let mut noise = vec![0; self.load.disks.len()];
        for id in members {
            let range = ranges.get(&group(*id)).map_or(0, |(low, high)| high - low);
            let amount = topic.dice.below(spread(u64::try_from(range).unwrap_or(0), count));
            noise.update(self.load.index(*id), |it| *it = amount.cast_signed());
        }
        noise
    }

    /// Puts a leader first in each row, and brokers that are down last.
    fn order(&self, replicas: &mut [BrokerId], members: &[BrokerId], topic: &mut Placing<'_>) {
        let (judge, rows) = (self.load.judge, replicas.len() / topic.factor.max(1));
        let live: Vec<BrokerId> = members.iter().copied().filter(|id| judge.is_active(*id)).collect();
        let led = || live.iter().map(|id| u64::from(self.load.counts.of(*id).leaders));
        let range = led().max().unwrap_or(0) - led().min().unwrap_or(0) + 1;
        let mut candidates = vec![None; self.load.disks.len()];
        for (id, led) in live.iter().zip(led()) {
            let candidate = Candidate {
                is_drained: self.drained.contains(id),
                of_topic: topic.counts.of(*id).leaders,
                of_cluster: led * LEADER_UNITS + topic.dice.below(spread(range * LEADER_UNITS, rows)),
            };
            candidates.update(self.load.index(*id), |it| *it = Some(candidate));
        }
        choose_leaders(replicas, topic.factor, judge.index(), candidates);
        for row in replicas.chunks_exact_mut(topic.factor.max(1)) {
            let followers = row.get_mut(1..).unwrap_or_default();
            followers.rotate_left(topic.dice.index(followers.len()));
            followers.sort_by_key(|id| !judge.is_active(*id));
        }
    }
}

/// Returns the bound of the random amounts for values that differ by `range`.
fn spread(range: u64, partitions: usize) -> u64 {
    range * NOISE_PERCENT / 100 / partitions.max(1) as u64 + MIN_NOISE
}
