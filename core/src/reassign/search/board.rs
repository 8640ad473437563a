//! The state of the search: where each replica is, where it may go, and what each broker holds.

use alloc::{collections::BTreeSet, vec::Vec};

use super::replica_set::ReplicaSet;
use crate::{
    analysis::{fair_share::Disk, is_wasteful, keeps_racks},
    reassign::dense::{Index, NONE, Table as _, Tally},
};

/// The budget of a board that has none.
pub(super) const ANY_MOVES: i64 = u32::MAX as i64;
pub(super) const ANY_BYTES: i128 = i128::MAX / 2;

/// A range of rows in a table.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Span(pub(super) Index, pub(super) Index);

impl Span {
    pub(super) fn of<T>(self, table: &[T]) -> &[T] {
        table.get(self.0 as usize..self.1 as usize).unwrap_or_default()
    }
}

/// Where a replica may go.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Freedom {
    #[default]
    Fixed,
    /// To any taker of its eligible set, which copies data, or back home.
    Copy,
    /// To one of the brokers in this part of `lists`, which already have the data.
    Among(Span),
}

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Replica {
    pub(super) partition: Index,
    pub(super) broker: Index,
    /// The broker on which it costs no move, or `NONE` if its cost is the same everywhere.
    pub(super) home: Index,
    pub(super) freedom: Freedom,
    /// Whether relocating it removes a leader that could stay.
    pub(super) is_kept_leader: bool,
    /// The bytes by which it exceeds its partition's size while it is at home.
    pub(super) surplus: u64,
}

impl Replica {
    pub(super) const fn is_moved(&self) -> bool {
        self.broker != self.home
    }

    /// Returns the space that it takes on a broker, given the size of its partition.
    pub(super) const fn bytes_on(&self, broker: Index, size: u64) -> i128 {
        size as i128 + if broker == self.home { self.surplus as i128 } else { 0 }
    }
}

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Partition {
    /// The weight of one replica, which includes the board's padding.
    pub(super) size: u64,
    pub(super) topic: Index,
    pub(super) set: Index,
    pub(super) replicas: Span,
    /// Its current brokers, in `lists`.
    pub(super) current: Span,
}

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Node {
    pub(super) disk: Disk,
    pub(super) rack: u32,
    pub(super) pod: Index,
    pub(super) replicas: i32,
    pub(super) leaders: i32,
    /// How many more replicas it may receive.
    pub(super) quota: i64,
}

/// The relocation of one replica.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Hop {
    pub(super) replica: Index,
    pub(super) to: Index,
}

/// The replicas that a plan may change, sorted by descending size, and the load of every broker.
#[derive(Clone, Debug, Default)]
pub(crate) struct Board {
    pub(super) partitions: Vec<Partition>,
    pub(super) replicas: Vec<Replica>,
    pub(super) lists: Vec<Index>,
    pub(super) nodes: Vec<Node>,
    /// The brokers that may receive copies, sorted, for each eligible set.
    pub(super) takers: Vec<Vec<Index>>,
    /// The replicas on each broker that are not fixed, and those among them that have moved.
    pub(super) held: Vec<ReplicaSet>,
    pub(super) moved: Vec<ReplicaSet>,
    pub(super) topic_replicas: Tally,
    pub(super) topic_leaders: Tally,
    /// For each preferred leader, how often each broker is the second replica, which takes over if it fails.
    pub(super) successors: Tally,
    pub(super) moves_left: i64,
    pub(super) bytes_left: i128,
    /// The part of each replica's weight that is not copied.
    pub(super) padding: i128,
    /// The median size of the partitions.
    pub(super) median_size: u64,
    pub(super) has_sizes: bool,
    pub(super) has_full_disk: bool,
    /// The pods and racks whose disks cannot hold a replica of every partition that could use them.
    pub(super) small_racks: BTreeSet<(Index, u32)>,
    pub(super) stays_in_pod: bool,
}

impl Board {
    /// Returns a copy without the limits on moves and bytes.
    pub(super) fn without_budget(&self) -> Self {
        let mut board = Self { moves_left: ANY_MOVES, bytes_left: ANY_BYTES, ..self.clone() };
        board.nodes.iter_mut().for_each(|node| node.quota = ANY_MOVES);
        board
    }

    /// Returns whether the moves on a copy from `without_budget` fit the budget of its original.
    pub(super) fn fits_budget_of(&self, original: &Self) -> bool {
        ANY_MOVES - self.moves_left <= original.moves_left
            && ANY_BYTES - self.bytes_left <= original.bytes_left
            && self.nodes.iter().zip(&original.nodes).all(|(own, node)| ANY_MOVES - own.quota <= node.quota)
    }

    /// Returns a copy without the limits on moves, bytes and disks.
    pub(crate) fn without_limits(&self) -> Self {
        let mut board = self.without_budget();
        board.nodes.iter_mut().for_each(|node| node.disk.ceiling = i128::MAX);
        board
    }

    pub(super) fn partition_of(&self, replica: Index) -> Partition {
        self.partitions.at(self.replicas.at(replica).partition)
    }

    /// Returns how many replicas of a replica's topic its broker has.
    pub(super) fn siblings(&self, replica: Index) -> i32 {
        self.topic_replicas.get(self.partition_of(replica).topic, self.replicas.at(replica).broker)
    }

    pub(super) fn level(&self, broker: Index) -> i128 {
        self.nodes.at(broker).disk.level(0)
    }

    /// Returns the bytes that would make two brokers equally full if they moved from the first to the second.
    pub(super) fn surplus(&self, from: Index, to: Index) -> i128 {
        let [from, to] = [from, to].map(|broker| self.nodes.at(broker).disk);
        from.used - (from.used + to.used).saturating_mul(from.share) / (from.share + to.share).max(1)
    }

    pub(super) fn takers_of(&self, set: Index) -> &[Index] {
        self.takers.get(set as usize).map_or(&[], Vec::as_slice)
    }

    /// Returns the index of the first replica of at most this size.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(super) fn first_up_to(&self, size: i128) -> Index {
        let at = self.partitions.partition_point(|partition| i128::from(partition.size) > size);
        self.partitions.get(at).map_or(NONE, |partition| partition.replicas.0)
    }

    /// Returns the range of the replicas whose size is within an eighth of this one.
    pub(super) fn near_size(&self, size: i128) -> (Index, Index) {
        (self.first_up_to(size + size / 8), self.first_up_to(size - size / 8 - 1))
    }

    /// Returns whether a hop keeps the rules and leaves the rack spread no worse.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(super) fn allows(&self, hop: Hop) -> bool {
        let (replica, partition) = (self.replicas.at(hop.replica), self.partition_of(hop.replica));
        let is_free = partition.replicas.of(&self.replicas).iter().all(|other| other.broker != hop.to);
        // This comes last, because it is a cache miss.
        let is_former = || hop.to != replica.home && partition.current.of(&self.lists).contains(&hop.to);
        is_free && self.suits(hop) && !(replica.freedom == Freedom::Copy && is_former())
    }

    /// Like `allows`, but ignores whether the broker already has the partition.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(super) fn suits(&self, Hop { replica: at, to }: Hop) -> bool {
        let (replica, partition) = (self.replicas.at(at), self.partition_of(at));
        let (from, target) = (self.nodes.at(replica.broker), self.nodes.at(to));
        let siblings = partition.replicas.of(&self.replicas);
        let racks = siblings.iter().map(|other| self.nodes.at(other.broker).rack);
        keeps_racks(racks.clone(), from.rack, target.rack)
            && (replica.home == NONE
                || replica.freedom != Freedom::Copy
                || !is_wasteful(&racks, from.rack, target.rack))
            && match replica.freedom {
                Freedom::Fixed => false,
                Freedom::Among(brokers) => brokers.of(&self.lists).contains(&to),
                Freedom::Copy if self.stays_in_pod && from.pod != target.pod => false,
                Freedom::Copy => {
                    to == replica.home || self.takers_of(partition.set).binary_search(&to).is_ok()
                }
            }
    }

    /// Returns a partition's preferred leader and its successor.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(super) fn succession(&self, partition: Partition) -> [Index; 2] {
        [0, 1].map(|at| partition.replicas.of(&self.replicas).get(at).map_or(NONE, |replica| replica.broker))
    }

    pub(super) fn apply(&mut self, hop: Hop) {
        self.count(hop.replica, -1);
        self.replicas.update(hop.replica, |replica| replica.broker = hop.to);
        self.count(hop.replica, 1);
    }

    /// Adds a replica to all tables, or with a `sign` of -1 removes it.
    #[cfg_attr(hot_paths, optimize(speed))]
    fn count(&mut self, at: Index, sign: i32) {
        let (replica, partition) = (self.replicas.at(at), self.partition_of(at));
        let (broker, bytes) =
            (replica.broker, i128::from(sign) * replica.bytes_on(replica.broker, partition.size));
        let position = at - partition.replicas.0;
        let list = |set: &mut ReplicaSet| set.set(at, sign > 0);
        self.held.update(broker, list);
        if replica.is_moved() {
            self.moved.update(broker, list);
            self.moves_left -= i64::from(sign);
            self.bytes_left -= bytes - i128::from(sign) * self.padding;
        }
        self.nodes.update(broker, |node| {
            node.disk.used += bytes;
            node.replicas += sign;
            node.leaders += sign * i32::from(position == 0);
            node.quota -= i64::from(sign) * i64::from(replica.is_moved() && replica.freedom == Freedom::Copy);
        });
        self.topic_replicas.add(partition.topic, broker, sign);
        if position == 0 {
            self.topic_leaders.add(partition.topic, broker, sign);
        }
        if position < 2 {
            let [leader, successor] = self.succession(partition);
            self.successors.add(leader, successor, sign);
        }
    }
}
