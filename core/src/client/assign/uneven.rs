//! Kafka's uniform assignor for members with different subscriptions (`UniformHeterogeneousAssignmentBuilder`).
//!
//! # Algorithm
//! 1. Everybody keeps what it holds of its topics.
//! 2. Topic by topic, those with the most partitions for each subscriber first, free partitions go to the least loaded
//!    subscriber.
//! 3. Topic by topic, partitions go from the most to the least loaded subscriber until both are within one; again and
//!    again until nothing moves, 16 times at most.

use alloc::{collections::BTreeMap, vec, vec::Vec};
use core::cmp::Ordering;

use super::{
    group::{Group, Owners},
    levels::Levels,
};
use crate::sorting::OrderBy as _;

const MOST_ROUNDS: usize = 16;

pub(super) fn uneven(group: &Group<'_>) -> Owners {
    let mut state = State::new(group);
    let order = state.topic_order();
    for topic in &order {
        state.give_out(*topic);
    }
    state.level(&order);
    state.owners
}

struct State<'g> {
    group: &'g Group<'g>,
    /// The members of each topic, ascending.
    subscribers: Vec<Vec<usize>>,
    /// How many partitions each member has.
    loads: Vec<i64>,
    owners: Owners,
}

impl<'g> State<'g> {
    fn new(group: &'g Group<'g>) -> Self {
        let mut subscribers = vec![Vec::new(); group.topics.len()];
        let (owners, loads) = (group.unowned(), vec![0; group.members.len()]);
        for (at, member) in group.members.iter().enumerate() {
            for topic in member.topics.iter() {
                if let Some(subscribers) = subscribers.get_mut(*topic) {
                    subscribers.push(at);
                }
            }
        }
        let mut state = Self { group, subscribers, loads, owners };
        for (at, member) in group.members.iter().enumerate() {
            for (topic, held) in &member.held {
                if state.subscribers(*topic).binary_search(&at).is_err() {
                    continue;
                }
                for partition in held {
                    state.give(*topic, *partition, at);
                }
            }
        }
        state
    }

    /// Gives a partition to a member, whoever had it.
    fn give(&mut self, topic: usize, partition: usize, member: usize) {
        let Some(owner) = self.owners.get_mut(topic).and_then(|owners| owners.get_mut(partition)) else {
            return;
        };
        if let Some(load) = owner.and_then(|before| self.loads.get_mut(before)) {
            *load -= 1;
        }
        *owner = Some(member);
        if let Some(load) = self.loads.get_mut(member) {
            *load += 1;
        }
    }

    fn subscribers(&self, topic: usize) -> &[usize] {
        self.subscribers.get(topic).map(Vec::as_slice).unwrap_or_default()
    }

    /// Most partitions for each subscriber first, then fewest subscribers, then by id.
    fn topic_order(&self) -> Vec<usize> {
        let mut order: Vec<usize> =
            (0..self.group.topics.len()).filter(|topic| !self.subscribers(*topic).is_empty()).collect();
        order.order_by(|one, two| {
            let counts = |topic| (self.group.size(topic) as u64, self.subscribers(topic).len() as u64);
            let ((size_one, of_one), (size_two, of_two)) = (counts(*one), counts(*two));
            (size_two * of_one)
                .cmp(&(size_one * of_two))
                .then(of_one.cmp(&of_two))
                .then_with(|| self.by_id(*one, *two))
        });
        order
    }

    /// Java compares the halves of ids as numbers with a sign.
    fn by_id(&self, one: usize, two: usize) -> Ordering {
        let id = |topic: usize| {
            let id = self.group.topics.get(topic)?.id?;
            Some((id.most.cast_signed(), id.least.cast_signed()))
        };
        id(one).cmp(&id(two))
    }

    fn give_out(&mut self, topic: usize) {
        let free: Vec<usize> = (0..self.group.size(topic))
            .filter(|at| self.owners.get(topic).is_some_and(|owners| owners.get(*at) == Some(&None)))
            .collect();
        let mut levels = Levels::new(self.subscribers(topic), &self.loads);
        for partition in free {
            if let Some(member) = levels.next_taker(&self.loads) {
                self.give(topic, partition, member);
            }
        }
    }

    fn level(&mut self, order: &[usize]) {
        let shared: Vec<usize> =
            order.iter().copied().filter(|topic| self.subscribers(*topic).len() > 1).collect();
        let mut last_moved = None;
        for _ in 0..MOST_ROUNDS {
            for (at, topic) in shared.iter().enumerate() {
                // All others had their turn since, and nothing moved.
                if last_moved == Some(at) {
                    return;
                }
                if self.level_topic(*topic) || last_moved.is_none() {
                    last_moved = Some(at);
                }
            }
        }
    }

    /// Says whether a partition moved.
    fn level_topic(&mut self, topic: usize) -> bool {
        let loads = self.subscribers(topic).iter().filter_map(|member| self.loads.get(*member));
        let (least, most) = (loads.clone().min(), loads.max());
        if most.zip(least).is_none_or(|(most, least)| most - least <= 1) {
            return false;
        }
        let mut held: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
        for (partition, owner) in self.owners.get(topic).into_iter().flatten().enumerate() {
            held.entry(owner.unwrap_or(usize::MAX)).or_default().push(partition);
        }
        let mut levels = Levels::new(self.subscribers(topic), &self.loads);
        let mut has_moved = false;
        while !levels.are_even() {
            let Some(from) = levels.next_giver(&self.loads) else { break };
            let Some(partition) = held.get_mut(&from).and_then(Vec::pop) else {
                levels.leave_out();
                continue;
            };
            let Some(to) = levels.next_taker(&self.loads).filter(|_| !levels.are_even()) else { break };
            self.give(topic, partition, to);
            has_moved = true;
        }
        has_moved
    }
}
