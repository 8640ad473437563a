//! The disk capacity of each broker, and how much of it a plan may use.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    vec::Vec,
};

use crate::{
    cluster::BrokerId,
    setter::setter,
    sorting::CollectByInsertion as _,
    state::{DiskCapacity, Sizes},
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
    sizes: &Sizes,
    capacities: &[DiskCapacity],
) -> BTreeMap<BrokerId, (i128, Option<Volumes>)> {
    let logs = sizes.dir_bytes().map(|(dir, bytes)| ((dir.broker, dir.log_dir.as_str()), bytes));
    let failed: BTreeSet<_> =
        sizes.failed.iter().map(|dir| (dir.broker, dir.log_dir.as_str())).collect_by_insertion();
    let capacities: BTreeMap<_, _> = capacities
        .iter()
        .map(|dir| ((dir.broker, dir.log_dir.as_str()), (dir.total_bytes.get(), dir.usable_bytes.get())))
        .collect_by_insertion();
    let mut alike: BTreeMap<_, Vec<i128>> = BTreeMap::new();
    for (key, bytes) in logs.filter(|(key, _)| !failed.contains(key)) {
        alike.entry((key.0, capacities.get(&key).filter(|(total, _)| *total > 0))).or_default().push(bytes);
    }
    let mut brokers = BTreeMap::new();
    for ((broker, capacity), dirs) in alike {
        let (bytes, volumes) = brokers.entry(broker).or_insert((0, Some(Volumes::default())));
        let logs: i128 = dirs.iter().sum();
        *bytes += logs;
        *volumes = volumes.zip(capacity).map(|(sum, &(total, free))| {
            let count = if is_one_volume(dirs.iter().copied()) { 1 } else { dirs.len() as i128 };
            Volumes {
                total: sum.total + count * total,
                other: sum.other + count * (total - free).max(0) - logs,
                most_free: sum.most_free.max(free),
            }
        });
    }
    brokers
}

/// Returns whether directories that report the same capacity and free space share a volume, given the bytes in each.
///
/// Kafka reports a volume once per directory. Equal free space despite different contents means one volume.
pub(super) fn is_one_volume(bytes: impl Iterator<Item = i128> + Clone) -> bool {
    bytes.clone().min() != bytes.max()
}
