//! What each broker leads, and which replicas may lead each partition.

use alloc::vec::Vec;

use crate::reassign::{
    change::Change,
    dense::{Index, Table as _, Tally},
};

/// The mean load of a pod, as a fixed-point number.
pub(super) const MEAN: i128 = 1 << 24;
/// The cost of a deviation in bytes, relative to the same deviation in counts.
pub(super) const BYTES_WEIGHT: i128 = 32;
pub(super) const MAX_PASSES: usize = 100;

/// The brokers that may give up leaders.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::reassign) enum Givers {
    All,
    /// Those that lead over 5% more bytes than the mean. Tiered topics are left alone.
    Overloaded,
    /// Those that a plan made the preferred leader in place of a replica that it removes.
    Replaced,
    /// Like `Replaced`, and a leader that stays may also yield to a new replica.
    Filled,
}

impl Givers {
    /// Returns whether the preferred leader of a partition may change.
    pub(super) fn includes(self, change: &Change<'_>) -> bool {
        match self {
            Self::All => true,
            Self::Overloaded => !change.is_tiered(),
            Self::Replaced => change.loses_leader(),
            Self::Filled => change.loses_leader() || (change.moves() > 0 && !change.is_tiered()),
        }
    }
}

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Broker {
    /// Its pod as an index, or `None` if it may not lead.
    pub(super) pod: Option<Index>,
    pub(super) bytes: i128,
    pub(super) count: i128,
}

/// The totals of a pod.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Pod {
    pub(super) brokers: i128,
    pub(super) bytes: i128,
    pub(super) count: i128,
}

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Partition {
    pub(super) change: Index,
    pub(super) topic: Index,
    pub(super) size: u64,
    pub(super) leader: Index,
    /// The brokers that may lead it, as a range of `Leaders::candidates`.
    pub(super) candidates: (Index, Index),
}

pub(super) struct Leaders {
    pub(super) brokers: Vec<Broker>,
    pub(super) pods: Vec<Pod>,
    /// Sorted by descending size.
    pub(super) partitions: Vec<Partition>,
    pub(super) candidates: Vec<Index>,
    pub(super) by_topic: Tally,
    pub(super) givers: Givers,
}

impl Leaders {
    pub(super) fn candidates_of(&self, partition: Partition) -> &[Index] {
        self.candidates
            .get(partition.candidates.0 as usize..partition.candidates.1 as usize)
            .unwrap_or_default()
    }

    pub(super) fn transfer(&mut self, at: Index, to: Index) {
        let Partition { topic, size, leader, .. } = self.partitions.at(at);
        for (broker, sign) in [(leader, -1), (to, 1)] {
            self.by_topic.add(topic, broker, sign);
            self.brokers.update(broker, |broker| {
                broker.bytes += i128::from(sign) * i128::from(size);
                broker.count += i128::from(sign);
            });
        }
        self.partitions.update(at, |partition| partition.leader = to);
    }
}
