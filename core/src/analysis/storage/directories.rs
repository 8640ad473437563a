//! The use of each volume on brokers that have several.
//!
//! Kafka puts a new replica in the directory with the fewest logs, whatever their size (`LogManager.nextLogDirs`), so one
//! volume can fill up while the broker has room. The prediction assumes that replicas are created in the order of the
//! plan, before any old one is deleted.

use alloc::{format, string::String, vec, vec::Vec};

use super::{
    capacity::{is_one_volume, readable_dirs},
    sizes::TopicSizes,
};
use crate::{
    analysis::{Finding, FindingCode, Severity, Share},
    cluster::BrokerId,
    sorted_map::SortedMap,
    state::{DiskCapacity, PartitionState, Sizes},
    value::brief,
};

#[derive(Clone, Debug)]
struct Directory {
    path: String,
    logs: u64,
    /// An index into the broker's volumes.
    volume: usize,
}

/// One volume, in bytes.
#[derive(Clone, Debug, Default)]
struct Volume {
    /// The first of its directories.
    path: String,
    total: i128,
    used: i128,
    received: i128,
    freed: i128,
    /// Whether it gets a replica of a new partition, which counts as used.
    is_reserved: bool,
}

/// The use of a volume or of a whole broker, in bytes.
pub(crate) struct Usage<'a> {
    pub(crate) path: Option<&'a str>,
    pub(crate) used: i128,
    pub(crate) total: i128,
}

impl Volume {
    const fn after(&self) -> i128 {
        self.used + self.received - self.freed
    }

    fn exceeds(&self, bytes: i128, percent: u32) -> bool {
        bytes * 100 > self.total * i128::from(percent)
    }

    fn percent(&self, bytes: i128) -> String {
        Share::of_wide(bytes, self.total).percent()
    }
}

#[derive(Clone, Debug, Default)]
struct Broker {
    directories: Vec<Directory>,
    volumes: Vec<Volume>,
}

impl Broker {
    fn find(&self, path: Option<&str>) -> Option<usize> {
        self.directories.iter().position(|directory| Some(directory.path.as_str()) == path)
    }

    fn volume(&mut self, directory: Option<usize>) -> Option<&mut Volume> {
        self.volumes.get_mut(self.directories.get(directory?)?.volume)
    }

    /// Returns the directory that Kafka would choose for a replica.
    fn next(&self) -> Option<usize> {
        self.directories.iter().enumerate().min_by_key(|(_, directory)| directory.logs).map(|(at, _)| at)
    }

    /// Adds a log to the named directory, or else to the next one, and returns its volume.
    fn add_log(&mut self, named: Option<usize>) -> Option<&mut Volume> {
        let chosen = named.or(self.next());
        self.directories.get_mut(chosen?)?.logs += 1;
        self.volume(chosen)
    }
}

/// The brokers with several volumes, all of known capacity.
#[derive(Clone, Debug, Default)]
pub(crate) struct Directories(SortedMap<BrokerId, Broker>);

impl Directories {
    pub(super) fn new(sizes: &Sizes, capacities: &[DiskCapacity]) -> Self {
        let dirs = readable_dirs(sizes, &mut capacities.iter().filter(|dir| dir.total_bytes.get() > 0));
        let mut listed = dirs
            .chunk_by(|left, right| left.broker == right.broker)
            .filter(|dirs| dirs.len() > 1 && dirs.iter().all(|dir| dir.capacity.is_some()))
            .peekable();
        if listed.peek().is_none() {
            return Self::default();
        }
        let mut logs = vec![0; sizes.dirs.len()];
        for log in sizes.topics().flat_map(|(_, logs)| logs) {
            logs.get_mut(log.dir as usize).into_iter().for_each(|count| *count += 1);
        }
        let mut brokers = Vec::new();
        for dirs in listed {
            let mut broker = Broker::default();
            for alike in dirs.chunk_by(|left, right| left.capacity == right.capacity) {
                let is_shared = is_one_volume(alike.iter().map(|dir| dir.replica_bytes));
                for (position, dir) in alike.iter().enumerate() {
                    if let Some((total, free)) = dir.capacity.filter(|_| position == 0 || !is_shared) {
                        let used = (total - free).max(0);
                        broker.volumes.push(Volume {
                            path: dir.path.into(),
                            total,
                            used,
                            ..Volume::default()
                        });
                    }
                    let (logs, volume) =
                        (logs.get(dir.index).copied().unwrap_or(0), broker.volumes.len() - 1);
                    broker.directories.push(Directory { path: dir.path.into(), logs, volume });
                }
            }
            if broker.volumes.len() > 1
                && let Some(dir) = dirs.first()
            {
                brokers.push((dir.broker, broker));
            }
        }
        Self(brokers.into())
    }

    /// Returns the room on a broker's fullest volume times the number of volumes, if it has several.
    pub(super) fn even_room(&self, id: BrokerId, percent: u32) -> Option<i128> {
        let volumes = &self.0.get(&id)?.volumes;
        let least =
            volumes.iter().map(|volume| volume.total * i128::from(percent) / 100 - volume.used).min()?;
        Some(least * volumes.len() as i128)
    }

    /// Returns the room on the volume that gets a broker's next replica, if it has several.
    pub(super) fn next_room(&self, id: BrokerId, percent: u32) -> Option<i128> {
        let broker = self.0.get(&id)?;
        let volume = broker.volumes.get(broker.directories.get(broker.next()?)?.volume)?;
        Some(volume.total * i128::from(percent) / 100 - volume.used)
    }

    /// Accounts for a replica of a new partition.
    pub(super) fn reserve(&mut self, id: BrokerId, bytes: u64) {
        if let Some(volume) = self.0.get_mut(&id).and_then(|broker| broker.add_log(None)) {
            volume.used += i128::from(bytes);
            volume.is_reserved = true;
        }
    }

    /// Returns the volumes of a broker that get replicas of new partitions.
    pub(super) fn reserved(&self, id: BrokerId) -> impl Iterator<Item = Usage<'_>> {
        let volumes = self.0.get(&id).into_iter().flat_map(|broker| &broker.volumes);
        volumes.filter(|it| it.is_reserved).map(|it| Usage {
            path: Some(&it.path),
            used: it.used,
            total: it.total,
        })
    }

    /// Accounts for the reassignment of a partition. `paths` are the directories that the plan names, if any.
    pub(crate) fn reassign(
        &mut self,
        sizes: TopicSizes<'_>,
        now: &PartitionState,
        target: &[BrokerId],
        paths: Option<&[String]>,
    ) {
        if self.0.is_empty() {
            return;
        }
        let removed = now.replicas.iter().filter(|id| !target.contains(id));
        for (at, id) in target.iter().chain(removed).enumerate() {
            let Some(broker) = self.0.get_mut(id) else { continue };
            let current = broker.find(sizes.directory(now, *id));
            let named = broker.find(paths.and_then(|paths| paths.get(at)).map(String::as_str));
            let changes_directory = named.is_some() && named != current;
            if (changes_directory || !now.replicas.contains(id))
                && let Some(volume) = broker.add_log(named)
            {
                volume.received += i128::from(sizes.partition(now).unwrap_or(0));
            }
            if let Some(volume) = broker.volume(current).filter(|_| changes_directory || at >= target.len()) {
                volume.freed += i128::from(sizes.replica(now, *id).unwrap_or(0));
            }
        }
    }

    /// Returns the most severe finding for the volumes of a broker that received data. The peak of an ordered plan
    /// depends on its batches, so only its end state is checked.
    pub(super) fn finding(
        &self,
        id: BrokerId,
        allowed: u32,
        preferred: u32,
        is_ordered: bool,
    ) -> Option<Finding> {
        let check = |volume: &Volume| {
            let (after, peak) = (volume.after(), volume.used + volume.received);
            let (rank, code, severity, bytes, when) = if volume.exceeds(after, allowed) {
                (2, FindingCode::DiskFull, Severity::Error, after, "")
            } else if !is_ordered && volume.exceeds(peak, allowed) {
                (1, FindingCode::DiskPeak, Severity::Warning, peak, " if all moves run at once")
            } else if volume.exceeds(after, preferred) {
                (0, FindingCode::DiskNearlyFull, Severity::Warning, after, "")
            } else {
                return None;
            };
            let message = format!(
                "log directory {} of broker {id} would reach {}% of its volume{when}. Kafka puts a new replica in \
                 the directory with the fewest logs, unless the plan names another in log_dirs",
                brief(&volume.path),
                volume.percent(bytes)
            );
            Some((rank, Finding::new(code, severity, message).with_brokers([id].into())))
        };
        let findings = self.0.get(&id)?.volumes.iter().filter(|volume| volume.received > 0).filter_map(check);
        findings.max_by_key(|(rank, _)| *rank).map(|(_, finding)| finding)
    }
}
