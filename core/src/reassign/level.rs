//! Chains of moves that make brokers more alike, once every new replica has a place.
//!
//! A broker with too much may have no replica that the emptiest one could take, while a third broker passes one on:
//!
//! ```text
//! 1 has 4, 2 has 3, 3 has 2       a replica goes 1 -> 2, another one 2 -> 3:      3 3 3
//! ```
//!
//! The shortest chain is looked for from the fullest broker on. Brokers that it reaches in vain are not asked again, as
//! whatever leads to them leads nowhere either. No chain changes the number of moves, nor how a partition spreads over
//! racks. Those for preferred leaders leave every broker its number of replicas, too.

use alloc::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    vec,
    vec::Vec,
};

use super::{
    change::{Change, RackCounts, Slot},
    leaders::count_range,
    pools::Pools,
};
use crate::{analysis::Judge, cluster::BrokerId};

/// How often a partition is looked at, on average: it bounds the time where chains are long and many.
const LOOKS: usize = 16;
/// So many looks are free: small clusters get all that they need.
const FREE_LOOKS: usize = 1_000_000;

/// What brokers are to have as many of as others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Share {
    Replicas,
    /// Preferred leaders: those that are new.
    NewLeaders,
    /// All preferred leaders: another replica of their partition comes first.
    Leaders,
}

/// A replica, or the first place, that goes from one broker to another within a partition.
#[derive(Clone, Copy, Debug)]
struct Step {
    change: usize,
    from: BrokerId,
    /// The partition in which a follower goes the other way.
    back: Option<usize>,
}

/// How each broker was reached; the source has no step.
type Reached = BTreeMap<BrokerId, Option<Step>>;

/// The brokers of each rack that a search has not reached yet, by eligible set.
type Fresh = Vec<BTreeMap<u32, Vec<BrokerId>>>;

struct Leveller<'p, 'a, 'j> {
    judge: &'p Judge<'j>,
    pools: &'p mut Pools<'j>,
    changes: &'p mut [Change<'a>],
    share: Share,
    /// The changes in which a broker has, or had, a replica; those that it leads where only leaders change.
    held: BTreeMap<BrokerId, Vec<usize>>,
    /// Brokers from which no chain leads to one that has less.
    closed: BTreeSet<BrokerId>,
    looks: usize,
}

/// Makes brokers as alike as chains can.
pub(super) fn level<'j>(judge: &Judge<'j>, pools: &mut Pools<'j>, changes: &mut [Change<'_>], share: Share) {
    let mut held: BTreeMap<BrokerId, Vec<usize>> = BTreeMap::new();
    for (at, change) in changes.iter().enumerate() {
        let count = if share == Share::Leaders { 1 } else { usize::MAX };
        for broker in change.brokers().into_iter().take(count) {
            held.entry(broker).or_default().push(at);
        }
    }
    let looks = FREE_LOOKS + LOOKS * changes.len();
    Leveller { judge, pools, changes, share, held, closed: BTreeSet::new(), looks }.run();
}

impl Leveller<'_, '_, '_> {
    fn run(&mut self) {
        // A replica that is kept instead of another may be on any broker.
        let groups = if self.changes.iter().any(|change| !change.dropped().is_empty()) {
            vec![self.judge.index().ids().to_vec()]
        } else {
            self.pools.groups()
        };
        for group in groups {
            let mut tolerated = (0, 0);
            if self.share == Share::Leaders {
                let total = group.iter().map(|broker| i128::from(self.amount(*broker))).sum();
                let (fewest, most) = count_range(total, group.len() as i128);
                tolerated = (fewest.try_into().unwrap_or(0), most.try_into().unwrap_or(0));
                self.hand_over(&group, tolerated.1);
            }
            self.run_group(group.iter().map(|broker| (self.amount(*broker), *broker)).collect(), tolerated);
        }
    }

    /// Brokers that lead more than `most` leave those partitions to followers that lead less: most need no chain.
    fn hand_over(&mut self, group: &[BrokerId], most: u32) {
        let total: usize = group.iter().map(|broker| self.amount(*broker) as usize).sum();
        let even = total.div_ceil(group.len().max(1));
        for from in group {
            for at in self.held.get(from).cloned().unwrap_or_default() {
                if self.amount(*from) <= most {
                    break;
                }
                let Some(change) = self.changes.get(at).filter(|change| change.place(*from) == Some(0))
                else {
                    continue;
                };
                let mut followers = change.brokers();
                followers.retain(|to| to != from && self.pools.may_lead(change, *to));
                let least = followers.into_iter().min_by_key(|to| (self.amount(*to), *to));
                if let Some(to) = least.filter(|to| (self.amount(*to) as usize) < even) {
                    self.take(Step { change: at, from: *from, back: None }, to);
                }
            }
        }
    }

    /// Levels brokers that have nothing to do with others, until they have from `fewest` to `most`.
    fn run_group(&mut self, mut brokers: BTreeSet<(u32, BrokerId)>, (fewest, most): (u32, u32)) {
        while let Some((amount, broker)) = brokers.pop_last() {
            // A broker within the range gives only to one below it.
            let amount = if amount > most { amount } else { amount.min(fewest + 1) };
            if brokers.first().is_none_or(|(least, _)| least + 2 > amount) {
                return;
            }
            let chain = self.chain(broker, amount);
            let Some((last, _)) = chain.first().copied() else { continue };
            brokers.remove(&(self.amount(last), last));
            for (to, step) in chain {
                self.take(step, to);
            }
            brokers.extend([broker, last].map(|broker| (self.amount(broker), broker)));
        }
    }

    fn amount(&self, broker: BrokerId) -> u32 {
        let load = self.pools.load(broker);
        if self.share == Share::Replicas { load.replicas } else { load.leaders }
    }

    /// The shortest chain to a broker that has at least two less, from its end; empty if there is none.
    fn chain(&mut self, source: BrokerId, amount: u32) -> Vec<(BrokerId, Step)> {
        let mut fresh = self.pools.open();
        let mut reached = Reached::from([(source, None)]);
        let mut next = VecDeque::from([source]);
        while let Some(from) = next.pop_front() {
            for at in 0..self.held.get(&from).map_or(0, Vec::len) {
                let Some(change) = self.held.get(&from).and_then(|held| held.get(at)).copied() else { break };
                for (to, step) in self.steps(change, from, amount, &reached, &mut fresh) {
                    if self.closed.contains(&to) || reached.contains_key(&to) {
                        continue;
                    }
                    reached.insert(to, Some(step));
                    if self.amount(to) + 2 <= amount {
                        return way(&reached, to).collect();
                    }
                    next.push_back(to);
                }
                if self.looks == 0 {
                    return Vec::new();
                }
            }
        }
        self.closed.extend(reached.into_keys());
        Vec::new()
    }

    /// The brokers that could have what this one has of a partition.
    fn steps(
        &mut self,
        at: usize,
        from: BrokerId,
        amount: u32,
        reached: &Reached,
        fresh: &mut Fresh,
    ) -> Vec<(BrokerId, Step)> {
        self.looks = self.looks.saturating_sub(1);
        let Some(change) = self.changes.get(at) else { return Vec::new() };
        let Some(place) = change.place(from) else { return Vec::new() };
        // A partition takes part once, as its steps depend on each other.
        if is_on_way(reached, from, at) {
            return Vec::new();
        }
        let is_new = change.slots.get(place).is_some_and(|slot| slot.is_new());
        let step = Step { change: at, from, back: None };
        if self.share == Share::Replicas {
            let brokers = if is_new { self.others(change, from, fresh) } else { self.instead(change, from) };
            return brokers.into_iter().map(|to| (to, step)).collect();
        }
        if place > 0 || self.share == Share::NewLeaders && !is_new {
            return Vec::new();
        }
        if self.share == Share::Leaders {
            let followers = change.slots.iter().skip(1).filter_map(|slot| slot.broker());
            return followers.filter(|to| self.pools.may_lead(change, *to)).map(|to| (to, step)).collect();
        }
        let followers = change.slots.iter().skip(1).filter(|slot| slot.is_new());
        let mut steps: Vec<_> = followers.filter_map(|slot| Some((slot.broker()?, step))).collect();
        let mut others = self.others(change, from, fresh);
        others.retain(|to| !reached.contains_key(to) && !self.closed.contains(to));
        others.sort_by_key(|to| self.amount(*to));
        for to in others {
            if let Some(back) = self.way_back(from, to, reached) {
                steps.push((to, Step { back: Some(back), ..step }));
                // The chain ends here.
                if self.amount(to) + 2 <= amount {
                    break;
                }
            }
        }
        steps
    }

    /// The brokers that could have a new replica instead of this one, without more replicas in one rack.
    fn others(&self, change: &Change<'_>, from: BrokerId, fresh: &mut Fresh) -> Vec<BrokerId> {
        let mut brokers = change.brokers();
        brokers.retain(|id| *id != from);
        let racks = RackCounts::new(self.judge, &brokers);
        let most = self.judge.rack_number(from).map_or(0, |rack| racks.of(rack));
        let mut found = Vec::new();
        for (rack, free) in fresh.get_mut(change.set).into_iter().flatten() {
            if racks.of(*rack) <= most {
                found.extend(free.iter().filter(|id| !brokers.contains(id)));
                free.retain(|id| brokers.contains(id));
            }
        }
        found
    }

    /// The brokers that could keep their replica instead of this one, where some are taken away.
    fn instead(&self, change: &Change<'_>, from: BrokerId) -> Vec<BrokerId> {
        let mut dropped = change.dropped();
        dropped.retain(|to| {
            !self.judge.is_refused(*to)
                && !change.is_led_by(from)
                && self.is_no_narrower(change, from, *to)
                && change.standing(self.judge, *to) == change.standing(self.judge, from)
        });
        dropped
    }

    /// Whether a partition spreads over racks as before when a replica goes from one broker to another.
    fn is_no_narrower(&self, change: &Change<'_>, from: BrokerId, to: BrokerId) -> bool {
        let mut brokers = change.brokers();
        brokers.retain(|id| *id != from);
        let racks = RackCounts::new(self.judge, &brokers);
        let in_rack = |id| self.judge.rack_number(id).map_or(0, |rack| racks.of(rack));
        in_rack(to) <= in_rack(from)
    }

    /// A partition in which a new follower could go back, so that both brokers have as many replicas as before.
    fn way_back(&mut self, to: BrokerId, from: BrokerId, reached: &Reached) -> Option<usize> {
        let held = self.held.get(&from)?;
        let fits = |at: &usize| {
            self.changes.get(*at).is_some_and(|change| {
                let place = change.place(from).filter(|place| *place > 0);
                place.and_then(|place| change.slots.get(place)).is_some_and(|slot| slot.is_new())
                    && change.place(to).is_none()
                    && self.pools.has(change.set, to)
                    && self.is_no_narrower(change, from, to)
                    && !is_on_way(reached, to, *at)
            })
        };
        let found = held.iter().take(self.looks).position(fits);
        self.looks -= found.unwrap_or(held.len()).min(self.looks);
        held.get(found?).copied()
    }

    /// Takes a step of a chain.
    fn take(&mut self, step: Step, to: BrokerId) {
        if let Some(back) = step.back {
            self.go(step.change, step.from, to);
            self.go(back, to, step.from);
            return;
        }
        if self.share == Share::Replicas {
            self.go(step.change, step.from, to);
            return;
        }
        let Some(change) = self.changes.get_mut(step.change) else { return };
        if let Some((first, other)) = change.place(step.from).zip(change.place(to)) {
            change.slots.swap(first, other);
            self.pools.lead(to, step.from);
            if self.share == Share::Leaders {
                self.held.entry(to).or_default().push(step.change);
            }
        }
    }

    /// A replica goes from one broker to another.
    fn go(&mut self, at: usize, from: BrokerId, to: BrokerId) {
        let Some(change) = self.changes.get_mut(at) else { return };
        let Some(place) = change.place(from) else { return };
        self.held.entry(to).or_default().push(at);
        if let Some(slot) = change.slots.get_mut(place).filter(|slot| slot.is_new()) {
            *slot = Slot::New(Some(to));
            self.pools.take_back(from, place == 0);
            self.pools.give(to, place == 0);
        } else {
            let before = change.slots.clone();
            change.keep_instead(from, to);
            self.pools.recount(&before, &change.slots);
        }
    }
}

/// The steps that led to a broker, the last one first.
fn way(reached: &Reached, end: BrokerId) -> impl Iterator<Item = (BrokerId, Step)> {
    let step = |to: BrokerId| Some((to, (*reached.get(&to)?)?));
    core::iter::successors(step(end), move |(_, last)| step(last.from))
}

/// Whether a partition has a part in them.
fn is_on_way(reached: &Reached, end: BrokerId, change: usize) -> bool {
    way(reached, end).any(|(_, step)| step.change == change || step.back == Some(change))
}
