//! Builds a board from a plan's changes, and writes the result back.

use alloc::{collections::BTreeMap, vec, vec::Vec};
use core::cmp::Reverse;

use super::{
    board::{ANY_BYTES, Board, Freedom, Node, Partition, Replica, Span},
    replica_set::ReplicaSet,
};
use crate::{
    analysis::Judge,
    cluster::BrokerId,
    reassign::{
        change::{Change, Slot},
        dense::{Index, NONE, Table as _, Tally, index},
        fullness::Fullness,
        goal::Limits,
        pools::Pools,
    },
    state::{TopicState, is_internal, missing},
};

/// What the search may change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Scope<'a> {
    /// The brokers of new replicas, and which of two equivalent replicas is removed.
    Replacements,
    /// Any replica, towards these sorted brokers.
    Towards(&'a [BrokerId]),
    /// Any replica, within its pod.
    WithinPods,
    /// The preferred leader. Each partition then counts as a single replica.
    Leaders,
}

/// The cluster that a board describes.
pub(crate) struct Setup<'s> {
    pub(crate) judge: &'s Judge<'s>,
    pub(in crate::reassign) pools: &'s Pools<'s>,
    /// All topics, sorted by name.
    pub(crate) topics: &'s [&'s TopicState],
    /// The disks with the changes applied.
    pub(in crate::reassign) fullness: &'s Fullness<'s>,
    pub(crate) limits: &'s Limits,
    pub(crate) scope: Scope<'s>,
}

impl Setup<'_> {
    /// Lets `search` improve the changes.
    pub(in crate::reassign) fn run<T>(
        &self,
        changes: &mut [Change<'_>],
        search: impl FnOnce(&mut Board) -> T,
    ) -> T {
        // Counting topic by topic keeps each topic's tally in the cache.
        changes.sort_by_cached_key(|change| (change.topic_index, change.now.partition));
        let mut board = self.without_changes();
        for change in changes.iter().filter(|change| change.differs()) {
            self.count(&mut board, change.topic_index, &change.now.target(), -1);
            self.count(&mut board, change.topic_index, &change.brokers(), 1);
        }
        let mut order: Vec<_> = changes
            .iter()
            .zip(0..)
            .map(|(change, at)| (Reverse(self.fullness.weight(change.size)), at))
            .collect();
        order.sort_unstable();
        for change in order.iter().filter_map(|(_, at): &(_, Index)| changes.get(*at as usize)) {
            self.add(&mut board, change);
        }
        board.held = vec![ReplicaSet::new(board.replicas.len(), board.nodes.len()); board.nodes.len()];
        board.moved.clone_from(&board.held);
        for (replica, at) in
            board.replicas.iter().zip(0..).filter(|(replica, _)| replica.freedom != Freedom::Fixed)
        {
            board.held.update(replica.broker, |set| set.set(at, true));
            board.moved.update(replica.broker, |set| set.set(at, replica.is_moved()));
        }
        board.median_size = self.median_size(&board.partitions);
        let result = search(&mut board);
        for (partition, (_, at)) in board.partitions.iter().zip(order) {
            changes.update(at, |change| self.write(partition.replicas.of(&board.replicas), change));
        }
        result
    }

    /// Leaves out internal topics unless there are no others, because one run may include them and the next may not.
    fn median_size(&self, partitions: &[Partition]) -> u64 {
        let are_internal: Vec<bool> = self.topics.iter().map(|topic| is_internal(&topic.name)).collect();
        let mut ordinary = partitions.iter().filter(|it| !are_internal.at(it.topic));
        let middle = ordinary.clone().count() / 2;
        ordinary.nth(middle).or(partitions.get(partitions.len() / 2)).map_or(0, |it| it.size)
    }

    const fn positions(&self) -> usize {
        if matches!(self.scope, Scope::Leaders) { 1 } else { usize::MAX }
    }

    fn without_changes(&self) -> Board {
        let Self { judge, pools, topics, fullness, limits, scope } = *self;
        let mut pods = BTreeMap::new();
        let node = |(id, disk): (&BrokerId, &_)| {
            let next = index(pods.len());
            Node {
                disk: *disk,
                rack: judge.rack_number(*id).unwrap_or_default(),
                pod: *pods.entry(judge.broker(*id).map(|broker| &broker.pod)).or_insert(next),
                quota: limits.max_moves_per_broker.unwrap_or(u32::MAX).into(),
                ..Node::default()
            }
        };
        let may_receive = |set, id: &BrokerId| {
            pools.has(set, *id) && !matches!(scope, Scope::Towards(ids) if ids.binary_search(id).is_err())
        };
        let takers = judge.all_members().enumerate().map(|(set, members)| {
            members.ids().iter().filter(|id| may_receive(set, id)).map(|id| fullness.index(*id)).collect()
        });
        let mut board = Board {
            nodes: judge.index().ids().iter().zip(&fullness.disks).map(node).collect(),
            takers: takers.collect(),
            topic_replicas: Tally::new(topics.len()),
            topic_leaders: Tally::new(topics.len()),
            successors: Tally::new(fullness.disks.len()),
            moves_left: limits
                .max_moves
                .and_then(|moves| u32::try_from(moves).ok())
                .unwrap_or(u32::MAX)
                .into(),
            bytes_left: limits.max_bytes.filter(|_| fullness.has_sizes()).map_or(ANY_BYTES, i128::from),
            padding: fullness.padding.into(),
            has_sizes: fullness.has_sizes(),
            has_full_disk: fullness.has_full_disk,
            stays_in_pod: scope == Scope::WithinPods,
            ..Board::default()
        };
        for (topic, at) in topics.iter().zip(0..) {
            topic.partitions.iter().for_each(|now| self.count(&mut board, at, &now.target(), 1));
        }
        board
    }

    #[cfg_attr(hot_paths, optimize(speed))]
    fn count(&self, board: &mut Board, topic: Index, replicas: &[BrokerId], sign: i32) {
        let mut brokers = replicas.iter().take(self.positions()).map(|id| self.fullness.index(*id));
        for broker in brokers.clone() {
            board.topic_replicas.add(topic, broker, sign);
            board.nodes.update(broker, |node| node.replicas += sign);
        }
        let Some(leader) = brokers.next() else { return };
        board.topic_leaders.add(topic, leader, sign);
        board.nodes.update(leader, |node| node.leaders += sign);
        board.successors.add(leader, brokers.next().unwrap_or(NONE), sign);
    }

    #[cfg_attr(hot_paths, optimize(speed))]
    fn add(&self, board: &mut Board, change: &Change<'_>) {
        let topic = change.topic_index;
        let (current, planned) = (change.now.target(), change.brokers());
        let removed = if change.may_choose { missing(&current, &planned) } else { Vec::new() };
        let first = index(board.replicas.len());
        for (slot, &id) in change.slots.iter().zip(&planned).take(self.positions()) {
            let broker = self.fullness.index(id);
            let (home, freedom) = match self.scope {
                Scope::Leaders => {
                    let leaders =
                        planned.iter().filter(|other| **other == id || self.pools.may_lead(change, **other));
                    (self.fullness.index(current.at(0)), Freedom::Among(self.list(board, leaders)))
                }
                Scope::Replacements if slot.is_new() => {
                    board.nodes.update(broker, |node| node.quota -= 1);
                    (NONE, Freedom::Copy)
                }
                Scope::Replacements => {
                    let others = current.iter().filter(|other| self.may_stay_instead(change, id, **other));
                    let is_fixed = !removed.iter().any(|other| self.may_stay_instead(change, id, *other));
                    (NONE, if is_fixed { Freedom::Fixed } else { Freedom::Among(self.list(board, others)) })
                }
                Scope::Towards(ids) if ids.binary_search(&id).is_ok() => (broker, Freedom::Fixed),
                Scope::WithinPods if !self.judge.is_up(id) => (broker, Freedom::Fixed),
                Scope::Towards(_) | Scope::WithinPods => (broker, Freedom::Copy),
            };
            // A new replica of a tiered topic does not lead, so moving the leader would also promote another one.
            let is_tiered_leader = freedom == Freedom::Copy
                && home != NONE
                && planned.len() > 1
                && planned.first() == Some(&id)
                && change.is_tiered();
            let is_kept_leader =
                is_tiered_leader || (change.may_choose && freedom != Freedom::Fixed && change.is_led_by(id));
            board.replicas.push(Replica {
                partition: index(board.partitions.len()),
                broker,
                home,
                freedom,
                is_kept_leader,
                surplus: if self.fullness.has_sizes() { change.surplus_on(id) } else { 0 },
            });
        }
        let (size, replicas) = (self.fullness.weight(change.size), Span(first, index(board.replicas.len())));
        let current = self.list(board, current.iter());
        board.partitions.push(Partition { size, topic, set: index(change.set), replicas, current });
    }

    /// Returns whether a replica that the plan removes could stay in place of one that it keeps.
    fn may_stay_instead(&self, change: &Change<'_>, kept: BrokerId, removed: BrokerId) -> bool {
        (self.fullness.has_sizes() || !change.is_led_by(kept))
            && !self.judge.is_refused(removed)
            && change.standing(self.judge, kept) == change.standing(self.judge, removed)
    }

    fn list<'i>(&self, board: &mut Board, ids: impl Iterator<Item = &'i BrokerId>) -> Span {
        let first = index(board.lists.len());
        board.lists.extend(ids.map(|id| self.fullness.index(*id)));
        Span(first, index(board.lists.len()))
    }

    #[cfg_attr(hot_paths, optimize(speed))]
    fn write(&self, replicas: &[Replica], change: &mut Change<'_>) {
        let id = |replica: &Replica| self.judge.index().ids().at(replica.broker);
        if self.scope == Scope::Leaders {
            if let Some(leader) = replicas.first() {
                change.promote(id(leader));
            }
            return;
        }
        for (slot, replica) in change.slots.iter_mut().zip(replicas) {
            let is_new = replica.freedom == Freedom::Copy && replica.is_moved();
            *slot = if is_new { Slot::New(Some(id(replica))) } else { Slot::Kept(id(replica)) };
        }
        // The preferred leader may have left its slot and come back in another.
        if change.may_choose
            && let Some(&leader) = change.now.target().first()
        {
            change.promote(leader);
        }
    }
}
