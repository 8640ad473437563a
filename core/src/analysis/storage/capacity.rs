//! The disk capacity of each broker, and how much of it a plan may use.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    vec::Vec,
};

use crate::{
    cluster::BrokerId,
    setter::setter,
    state::{DiskCapacity, LogDirs},
};

/// Disk capacities, and the limit on their use.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct DiskLimits {
    /// The volume of each log directory. A broker's capacity is known if all its readable directories are listed.
    pub capacities: Vec<DiskCapacity>,
    /// The highest allowed disk use, from 1 to 100. If `None`, more than 90% is a warning and more than 100% an error.
    pub max_percent: Option<u32>,
}

impl DiskLimits {
    /// Creates limits with the default thresholds.
    #[must_use]
    pub const fn new(capacities: Vec<DiskCapacity>) -> Self {
        Self { capacities, max_percent: None }
    }

    setter!(const fn with_max_percent, max_percent: Some(u32));
}

/// The volumes of one broker, in bytes.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Volumes {
    pub(crate) total: i128,
    /// Space that is neither free nor used by replicas.
    pub(crate) other: i128,
    /// The most free space on one volume. A replica cannot span volumes.
    pub(crate) most_free: i128,
}

/// Returns the replica bytes of each broker that reported its directories, and its volumes if they are known.
pub(crate) fn broker_volumes(
    dirs: &LogDirs,
    capacities: &[DiskCapacity],
) -> BTreeMap<BrokerId, (i128, Option<Volumes>)> {
    let mut logs: BTreeMap<_, i128> =
        dirs.dirs.iter().map(|dir| ((dir.broker, dir.log_dir.as_str()), 0)).collect();
    for run in
        dirs.sizes.chunk_by(|left, right| (left.broker, &left.log_dir) == (right.broker, &right.log_dir))
    {
        let Some(first) = run.first() else { continue };
        *logs.entry((first.broker, &first.log_dir)).or_default() +=
            run.iter().map(|log| i128::from(log.size)).sum::<i128>();
    }
    let failed: BTreeSet<_> = dirs.failed.iter().map(|dir| (dir.broker, dir.log_dir.as_str())).collect();
    let capacities: BTreeMap<_, _> = capacities
        .iter()
        .map(|dir| ((dir.broker, dir.log_dir.as_str()), (dir.total_bytes.get(), dir.usable_bytes.get())))
        .collect();
    let mut alike: BTreeMap<_, Vec<i128>> = BTreeMap::new();
    for (key, bytes) in logs.into_iter().filter(|(key, _)| !failed.contains(key)) {
        alike.entry((key.0, capacities.get(&key).filter(|(total, _)| *total > 0))).or_default().push(bytes);
    }
    let mut brokers = BTreeMap::new();
    for ((broker, capacity), dirs) in alike {
        let (bytes, volumes) = brokers.entry(broker).or_insert((0, Some(Volumes::default())));
        let logs: i128 = dirs.iter().sum();
        *bytes += logs;
        *volumes = volumes.zip(capacity).map(|(sum, &(total, free))| {
            // Kafka reports a volume once per directory. Equal free space despite different contents means one volume.
            let is_shared = dirs.iter().min() != dirs.iter().max();
            let count = if is_shared { 1 } else { dirs.len() as i128 };
            Volumes {
                total: sum.total + count * total,
                other: sum.other + count * (total - free).max(0) - logs,
                most_free: sum.most_free.max(free),
            }
        });
    }
    brokers
}
