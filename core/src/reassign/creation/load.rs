//! The load of each broker, including what its new and empty replicas are expected to hold.

use alloc::{vec, vec::Vec};

use crate::{
    analysis::{BrokerLoad, Judge, Ledger, Sizes},
    cluster::BrokerId,
    reassign::{
        dense::{Index, NONE, Table as _, index},
        fullness::Disk,
        load::Loads,
    },
    state::{ClusterState, TopicState},
};

/// A replica weighs at least this fraction of a disk, so that counts decide while a cluster holds almost no data.
const REPLICAS_PER_DISK: i128 = 20_000;

/// The load of all registered brokers.
#[derive(Debug)]
pub(crate) struct ClusterLoad<'j> {
    pub(super) judge: &'j Judge<'j>,
    sizes: &'j Sizes,
    pub(super) counts: Loads<'j>,
    /// The expected use of each disk, in the order of the judge's index.
    pub(super) disks: Vec<Disk>,
    /// The use that is known or stated, for the disk limit.
    pub(super) ledger: Ledger,
    /// The weight of a replica whose size is unknown or still 0.
    typical: i128,
    least: i128,
}

impl<'j> ClusterLoad<'j> {
    /// Measures the cluster. Without sizes, a replica weighs `expected_mean`.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(crate) fn new(
        judge: &'j Judge<'j>,
        current: &ClusterState,
        sizes: &'j Sizes,
        ledger: Ledger,
        expected_mean: Option<u64>,
    ) -> Self {
        let ids = judge.index().ids();
        let mut counts = Loads::new(judge.index());
        for now in current.topics.iter().flat_map(|topic| &topic.partitions) {
            counts.add(&now.target());
        }
        let (mut by_dir, mut bytes, mut logs) = (vec![0_u32; sizes.dirs.len()], 0_u128, 0_u64);
        for log in sizes.topics().flat_map(|(_, logs)| logs).filter(|log| !log.is_future) {
            by_dir.update(log.dir, |count| *count += u32::from(log.size > 0));
            (bytes, logs) = (bytes + u128::from(log.size.unsigned_abs()), logs + 1);
        }
        let mut with_data = vec![0_u32; ids.len()];
        for (dir, count) in sizes.dirs.iter().zip(by_dir) {
            with_data.update(judge.index().place(dir.broker).map_or(NONE, index), |sum| *sum += count);
        }
        let usage: Vec<_> = ids.iter().map(|id| ledger.usage(*id).unwrap_or((0, None))).collect();
        let known: Vec<i128> = usage.iter().filter_map(|(_, capacity)| *capacity).collect();
        let capacity = known.iter().sum::<i128>().checked_div(known.len() as i128).unwrap_or(1);
        let least = (capacity / REPLICAS_PER_DISK).max(1);
        let mean = u64::try_from(bytes / u128::from(logs.max(1))).ok().filter(|mean| *mean > 0);
        let typical = mean.or(expected_mean).map_or(0, i128::from).max(least);
        let disk = |((id, (used, own)), with_data): ((&BrokerId, (i128, Option<i128>)), u32)| Disk {
            used: used + typical * i128::from(counts.of(*id).replicas.saturating_sub(with_data)),
            share: own.unwrap_or(capacity),
            ceiling: i128::MAX,
        };
        let mut disks: Vec<Disk> = ids.iter().zip(usage).zip(with_data).map(disk).collect();
        let (used, total) =
            disks.iter().fold((0, 0), |sum, it| (sum.0 + it.used + typical, sum.1 + it.share));
        // Shares keep the ratios of the capacities even if the disks are almost empty.
        let used = used.max(1024 * disks.len() as i128);
        for disk in &mut disks {
            disk.share = (disk.share.saturating_mul(used) / total).max(1);
        }
        Self { judge, sizes, counts, disks, ledger, typical, least }
    }

    /// Returns the replicas and preferred leaders of each broker, sorted by id.
    pub(crate) fn rows(&self) -> Vec<BrokerLoad> {
        let row = |id: &BrokerId| {
            let (mut row, load) = (BrokerLoad::new(self.judge.broker(*id)?), self.counts.of(*id));
            (row.replicas, row.preferred_leaders) = (load.replicas.into(), load.leaders.into());
            Some(row)
        };
        self.judge.index().ids().iter().filter_map(row).collect()
    }

    pub(super) fn index(&self, broker: BrokerId) -> Index {
        self.judge.index().place(broker).map_or(NONE, index)
    }

    /// Returns the weight of a new replica: its stated size, or else that of the topic's or the cluster's replicas.
    pub(super) fn weight(&self, stated: Option<u64>, topic: Option<&TopicState>) -> i128 {
        let logs = topic.map_or(&[][..], |topic| self.sizes.logs_of(&topic.name));
        let own = logs.iter().map(|log| i128::from(log.size)).sum::<i128>().checked_div(logs.len() as i128);
        stated.map(i128::from).or(own.filter(|mean| *mean > 0)).unwrap_or(self.typical).max(self.least)
    }
}
