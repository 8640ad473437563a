//! Evaluates a step of one or two hops without applying it. Unevenness is a sum of squares, so a step is judged by the few
//! counts that it changes.

use core::ops::AddAssign;

use super::board::{Board, Freedom, Hop};
use crate::reassign::dense::{Index, NONE, Table as _, index};

/// The net changes of a step, by key. Two relocations change at most four keys.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Net<K, V> {
    changes: [(K, V); 4],
    len: usize,
}

impl<K: Copy + PartialEq, V: Copy + AddAssign> Net<K, V> {
    fn add(&mut self, key: K, amount: V) {
        if let Some(change) = self.changes.iter_mut().take(self.len).find(|change| change.0 == key) {
            change.1 += amount;
        } else {
            self.changes.update(index(self.len), |change| *change = (key, amount));
            self.len += 1;
        }
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = (K, V)> {
        self.changes.iter().take(self.len).copied()
    }
}

impl<K: Copy + PartialEq> Net<K, i32> {
    fn shift(&mut self, from: K, to: K) {
        self.add(from, -1);
        self.add(to, 1);
    }

    /// Returns the change in the sum of the squared counts.
    #[cfg_attr(hot_paths, optimize(speed))]
    fn squares(&self, count: impl Fn(K) -> i32) -> i32 {
        self.iter().filter(|(_, by)| *by != 0).map(|(key, by)| by * (2 * count(key) + by)).sum()
    }
}

/// The effect of a step on the disks and on the number of moves.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Effect {
    pub(super) bytes: Net<Index, i128>,
    pub(super) moves: i64,
    /// The change in the bytes over the ceilings.
    pub(super) excess: i128,
    /// The change in the squared levels, weighted by capacity.
    pub(super) unevenness: i128,
    /// The highest level among the brokers whose bytes change, before and after.
    pub(super) peak: (i128, i128),
}

/// The change in the objectives that rank below even bytes, most important first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Cost {
    topic_replicas: i32,
    topic_leaders: i32,
    pub(super) replicas: i32,
    leaders: i32,
    successors: i32,
}

impl Board {
    /// Returns the effect of a step, or `None` if it breaks a limit.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(super) fn effect(&self, step: &[Hop]) -> Option<Effect> {
        let (mut effect, mut received, mut copied) = (Effect::default(), Net::<Index, i64>::default(), 0);
        let mut is_optional = false;
        for hop in step {
            let (replica, size) = (self.replicas.at(hop.replica), self.partition_of(hop.replica).size);
            let (was, is) = (i64::from(replica.is_moved()), i64::from(hop.to != replica.home));
            effect.bytes.add(replica.broker, -replica.bytes_on(replica.broker, size));
            effect.bytes.add(hop.to, replica.bytes_on(hop.to, size));
            effect.moves += is - was;
            copied += (i128::from(size) - self.padding) * i128::from(is - was);
            is_optional |= replica.home != NONE;
            if replica.freedom == Freedom::Copy {
                received.add(replica.broker, -was);
                received.add(hop.to, is);
            }
        }
        let is_over_quota = received.iter().any(|(broker, count)| count > self.nodes.at(broker).quota);
        if is_over_quota || effect.moves > self.moves_left || copied > self.bytes_left {
            return None;
        }
        for (broker, bytes) in effect.bytes.iter() {
            let disk = self.nodes.at(broker).disk;
            let is_copy = |hop: &Hop| hop.to == broker && self.replicas.at(hop.replica).home != broker;
            if is_optional && disk.excess(bytes) > 0 && (bytes > 0 || step.iter().any(is_copy)) {
                return None;
            }
            if bytes != 0 {
                let (before, after) = (disk.level(0), disk.level(bytes));
                effect.excess += disk.excess(bytes) - disk.excess(0);
                effect.unevenness += bytes * (before + after);
                effect.peak = (effect.peak.0.max(before), effect.peak.1.max(after));
            }
        }
        Some(effect)
    }

    /// Returns the first part of a step's cost, which decides most steps: the change in how topics crowd on brokers.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(super) fn crowding(&self, step: &[Hop]) -> i32 {
        let mut net = Net::default();
        for &Hop { replica, to } in step {
            let topic = self.partition_of(replica).topic;
            net.shift((topic, self.replicas.at(replica).broker), (topic, to));
        }
        net.squares(|(topic, broker)| self.topic_replicas.get(topic, broker))
    }

    /// Returns the cost of a step. It is negative for an improvement.
    pub(super) fn cost(&self, step: &[Hop]) -> Cost {
        Cost { topic_replicas: self.crowding(step), ..self.minor_cost(step) }
    }

    /// Returns the cost of a step that leaves crowding unchanged.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(super) fn minor_cost(&self, step: &[Hop]) -> Cost {
        let [mut topic_leaders, mut successors] = [Net::default(); 2];
        let [mut replicas, mut leaders] = [Net::default(); 2];
        let mut counted = NONE;
        for &Hop { replica, to } in step {
            let (from, partition) = (self.replicas.at(replica).broker, self.partition_of(replica));
            let (topic, first) = (partition.topic, partition.replicas.0);
            replicas.shift(from, to);
            if replica == first {
                topic_leaders.shift((topic, from), (topic, to));
                leaders.shift(from, to);
            }
            let [leader, successor] = self.succession(partition);
            if successor != NONE && counted != first {
                let after =
                    |at, before| step.iter().find(|hop| hop.replica == at).map_or(before, |hop| hop.to);
                successors.shift((leader, successor), (after(first, leader), after(first + 1, successor)));
                counted = first;
            }
        }
        Cost {
            topic_replicas: 0,
            topic_leaders: topic_leaders.squares(|(topic, broker)| self.topic_leaders.get(topic, broker)),
            replicas: replicas.squares(|broker| self.nodes.at(broker).replicas),
            leaders: leaders.squares(|broker| self.nodes.at(broker).leaders),
            successors: successors.squares(|(leader, successor)| self.successors.get(leader, successor)),
        }
    }
}
