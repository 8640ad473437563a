//! How full each broker is, relative to its share of all data.

use alloc::vec::Vec;

use super::{
    change::Change,
    dense::{Index, NONE, Table as _, index},
};
use crate::{
    analysis::{BrokerIndex, Ledger, Sizes},
    cluster::BrokerId,
    state::ClusterState,
};

/// The level of a broker that holds exactly its share, and the weight of a replica when no sizes are known.
pub(super) const EVEN: u32 = 1 << 20;

/// The disk of one broker, in bytes.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Disk {
    pub(super) used: i128,
    /// What it would hold if all disks were equally full.
    pub(super) share: i128,
    /// The use that optional moves never exceed.
    pub(super) ceiling: i128,
}

impl Disk {
    /// Returns the level after adding bytes. The upper bound keeps products of levels and sizes from overflowing.
    pub(super) fn level(&self, added: i128) -> i128 {
        let (scaled, share) = ((self.used + added) * i128::from(EVEN), self.share.max(1));
        // WebAssembly divides 128-bit integers in software.
        match (u64::try_from(scaled), u64::try_from(share)) {
            (Ok(scaled), Ok(share)) => (scaled / share).min(1 << 40).into(),
            _ => (scaled / share).clamp(0, 1 << 40),
        }
    }

    /// Returns the bytes over the ceiling after adding bytes.
    pub(super) fn excess(&self, added: i128) -> i128 {
        (self.used + added).saturating_sub(self.ceiling).max(0)
    }
}

/// The disks of all registered brokers, in the order of their ids.
#[derive(Clone, Debug)]
pub(super) struct Fullness<'j> {
    brokers: &'j BrokerIndex,
    pub(super) disks: Vec<Disk>,
    /// The estimate for a replica of unknown size. If `None`, no sizes are known and replicas are counted instead.
    mean: Option<u64>,
}

impl<'j> Fullness<'j> {
    /// Weighs the first `positions` replicas of each partition, on brokers whose use the ledger does not know.
    pub(super) fn new(
        brokers: &'j BrokerIndex,
        current: &ClusterState,
        sizes: &Sizes,
        ledger: &Ledger,
        positions: usize,
    ) -> Self {
        let mean = sizes.mean();
        let usage: Vec<_> = brokers.ids().iter().map(|id| mean.and(ledger.usage(*id))).collect();
        let mut all = Self { brokers, disks: alloc::vec![Disk::default(); usage.len()], mean };
        for topic in current.topics.iter().take(if usage.contains(&None) { usize::MAX } else { 0 }) {
            let sizes = sizes.of(topic);
            for now in &topic.partitions {
                let weight = all.weight(sizes.partition(now));
                now.target().iter().take(positions).for_each(|id| all.add(*id, weight.into()));
            }
        }
        let known: Vec<i128> = usage.iter().flatten().filter_map(|(_, capacity)| *capacity).collect();
        let percent = ledger.optional_percent();
        let typical = known.iter().sum::<i128>().checked_div(known.len() as i128).unwrap_or(1);
        for (disk, usage) in all.disks.iter_mut().zip(usage) {
            let (used, capacity) = usage.unwrap_or((disk.used, None));
            let ceiling = capacity.map_or(i128::MAX, |total| total * percent / 100);
            *disk = Disk { used, share: capacity.unwrap_or(typical), ceiling };
        }
        let (used, capacity) =
            all.disks.iter().fold((0, 0), |sum, disk| (sum.0 + disk.used, sum.1 + disk.share));
        for disk in &mut all.disks {
            disk.share = disk.share.saturating_mul(used) / capacity;
        }
        all
    }

    pub(super) const fn has_sizes(&self) -> bool {
        self.mean.is_some()
    }

    /// Returns the weight of a replica, given its size.
    pub(super) fn weight(&self, size: Option<u64>) -> u64 {
        self.mean.map_or(EVEN.into(), |mean| size.unwrap_or(mean))
    }

    pub(super) fn index(&self, broker: BrokerId) -> Index {
        self.brokers.place(broker).map_or(NONE, index)
    }

    pub(super) fn add(&mut self, broker: BrokerId, bytes: i128) {
        let at = self.index(broker);
        self.disks.update(at, |disk| disk.used += bytes);
    }

    /// Accounts for a change, or with a `sign` of -1 reverts that.
    pub(super) fn apply(&mut self, change: &Change<'_>, positions: usize, sign: i128) {
        let weight = sign * i128::from(self.weight(change.size));
        change.now.target().iter().take(positions).for_each(|id| self.add(*id, -weight));
        change
            .slots
            .iter()
            .take(positions)
            .filter_map(|slot| slot.broker())
            .for_each(|id| self.add(id, weight));
    }

    /// Returns a broker's level in steps of about 0.1%, so that replica counts decide between nearly equal brokers.
    pub(super) fn rank(&self, broker: BrokerId) -> u32 {
        if self.has_sizes() {
            u32::try_from(self.disks.at(self.index(broker)).level(0) >> 10).unwrap_or(u32::MAX)
        } else {
            0
        }
    }
}
