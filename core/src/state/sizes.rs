//! The replicas on the brokers' disks, as a compact table.
//!
//! [`LogDirs`] holds two strings per replica, which is too much for a million partitions. This table holds each name
//! once and 32 bytes per replica. Every report uses it; `LogDirs` is only its public form.

use alloc::{
    boxed::Box,
    collections::{BTreeMap, BTreeSet},
    format,
    string::String,
    sync::Arc,
    vec::Vec,
};
use hashbrown::HashTable;
use xxhash_rust::xxh3::xxh3_64;

use super::{ClusterState, FailedLogDir, LogDir, LogDirs, Plan, ReplicaSize, WriteRates};
use crate::{cluster::BrokerId, sorted_map::SortedMap, value::quoted};

/// The weight of an empty partition, so that a few kilobytes in an idle cluster decide nothing.
pub(crate) const BASE_BYTES: u64 = 1 << 20;

/// The log of one replica.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Log {
    pub(crate) partition: i32,
    /// The index of its directory in [`Sizes::dirs`].
    pub(crate) dir: u32,
    /// Its position in the input, which writers preserve. The positions of a table have no gaps.
    position: u32,
    pub(crate) is_future: bool,
    pub(crate) size: i64,
    pub(crate) offset_lag: i64,
}

impl Log {
    pub(crate) const fn new(partition: i32, dir: u32, size: i64, offset_lag: i64, is_future: bool) -> Self {
        Self { partition, dir, position: 0, is_future, size, offset_lag }
    }

    /// Sets the position of a log for [`Sizes::with_logs`].
    pub(crate) const fn at(self, position: u32) -> Self {
        Self { position, ..self }
    }
}

/// The log directories that brokers reported, and the replicas in them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Sizes {
    /// The brokers that responded, including those without replicas.
    pub(crate) brokers: Vec<BrokerId>,
    pub(crate) dirs: Vec<LogDir>,
    pub(crate) failed: Vec<FailedLogDir>,
    /// The logs of each topic, sorted by partition and broker.
    topics: SortedMap<Box<str>, Vec<Log>>,
    /// The bytes in each directory.
    dir_bytes: Vec<i128>,
    /// The number of logs and their bytes, without targets of moves between directories.
    replicas: u64,
    replica_bytes: u128,
    /// How fast the logs grow. This is derived from the snapshot's rates and topics, and is not part of `LogDirs`.
    pub(crate) rates: Option<Arc<WriteRates>>,
}

/// A table without brokers.
pub(crate) static NO_SIZES: Sizes = Sizes {
    brokers: Vec::new(),
    dirs: Vec::new(),
    failed: Vec::new(),
    topics: SortedMap::new(),
    dir_bytes: Vec::new(),
    replicas: 0,
    replica_bytes: 0,
    rates: None,
};

/// Collects logs in any order.
#[derive(Debug, Default)]
pub(crate) struct SizesBuilder {
    sizes: Sizes,
    topics: Vec<(Box<str>, Vec<Log>)>,
    /// The index of each topic by the hash of its name. It is looked up for every replica.
    by_hash: HashTable<usize>,
    count: u32,
}

impl SizesBuilder {
    pub(crate) fn add_broker(&mut self, broker: BrokerId) {
        self.sizes.brokers.push(broker);
    }

    /// Adds a directory, and returns its index.
    pub(crate) fn add_dir(&mut self, broker: BrokerId, log_dir: &str, error: Option<&str>) -> u32 {
        let failed = error.map(|error| FailedLogDir { broker, log_dir: log_dir.into(), error: error.into() });
        self.sizes.failed.extend(failed);
        self.sizes.dirs.push(LogDir { broker, log_dir: log_dir.into() });
        self.sizes.dir_bytes.push(0);
        u32::try_from(self.sizes.dirs.len() - 1).unwrap_or(u32::MAX)
    }

    /// Adds a log. Returns whether it is the first of its topic.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(crate) fn add_log(&mut self, topic: &str, log: Log) -> bool {
        let known = self.topics.len();
        let name_at = |at: &usize| self.topics.get(*at).map_or("", |(name, _)| name);
        let hash = |name: &str| xxh3_64(name.as_bytes());
        let entry = self.by_hash.entry(hash(topic), |at| name_at(at) == topic, |at| hash(name_at(at)));
        let at = *entry.or_insert(known).get();
        if at == known {
            self.topics.push((topic.into(), Vec::new()));
        }
        if let Some((_, logs)) = self.topics.get_mut(at) {
            logs.push(Log { position: self.count, ..log });
        }
        self.count = self.count.saturating_add(1);
        self.sizes.add_to_sums(&log);
        self.topics.len() > known
    }

    pub(crate) fn finish(self) -> Sizes {
        let Self { mut sizes, mut topics, .. } = self;
        for (_, logs) in &mut topics {
            let rest = |log: &Log| (sizes.broker_of(log), log.is_future);
            logs.sort_by(|left, right| {
                left.partition.cmp(&right.partition).then_with(|| rest(left).cmp(&rest(right)))
            });
            logs.shrink_to_fit();
        }
        sizes.topics = topics.into();
        sizes
    }
}

impl From<&LogDirs> for Sizes {
    fn from(LogDirs { brokers, dirs, failed, sizes }: &LogDirs) -> Self {
        let mut builder = SizesBuilder::default();
        builder.sizes.brokers.clone_from(brokers);
        builder.sizes.failed.clone_from(failed);
        let mut indexes = BTreeMap::new();
        for LogDir { broker, log_dir } in dirs {
            indexes.insert((*broker, log_dir.as_str()), builder.add_dir(*broker, log_dir, None));
        }
        for rows in sizes.chunk_by(|left, right| left.broker == right.broker && left.log_dir == right.log_dir)
        {
            let Some(ReplicaSize { broker, log_dir, .. }) = rows.first() else { continue };
            let dir =
                *indexes.entry((*broker, log_dir)).or_insert_with(|| builder.add_dir(*broker, log_dir, None));
            for row in rows {
                builder.add_log(
                    &row.topic,
                    Log::new(row.partition, dir, row.size, row.offset_lag, row.is_future),
                );
            }
        }
        builder.finish()
    }
}

impl LogDirs {
    /// Records the log directory of each replica in `state`, where known.
    pub fn show_in(&self, state: &mut ClusterState) {
        Sizes::from(self).show_in(state);
    }
}

impl Sizes {
    /// Converts the public form. The table is empty without one.
    pub(crate) fn new(dirs: Option<&LogDirs>) -> Self {
        dirs.map(Self::from).unwrap_or_default()
    }

    /// Returns the public form.
    pub(crate) fn to_log_dirs(&self) -> LogDirs {
        let row = |(topic, log): (&str, &Log)| ReplicaSize {
            topic: topic.into(),
            partition: log.partition,
            broker: self.broker_of(log),
            log_dir: self.dir_of(log).into(),
            size: log.size,
            offset_lag: log.offset_lag,
            is_future: log.is_future,
        };
        LogDirs {
            brokers: self.brokers.clone(),
            dirs: self.dirs.clone(),
            failed: self.failed.clone(),
            sizes: self.in_input_order().into_iter().map(row).collect(),
        }
    }

    /// Returns whether these logs are on more than one broker.
    pub(crate) fn spans_brokers(&self, logs: &[Log]) -> bool {
        let mut brokers = logs.iter().map(|log| self.broker_of(log));
        let first = brokers.next();
        brokers.any(|id| Some(id) != first)
    }

    pub(crate) fn broker_of(&self, log: &Log) -> BrokerId {
        self.dirs.get(log.dir as usize).map_or(-1, |dir| dir.broker)
    }

    pub(crate) fn dir_of(&self, log: &Log) -> &str {
        self.dirs.get(log.dir as usize).map_or("", |dir| &dir.log_dir)
    }

    /// Returns each directory with the bytes in it.
    pub(crate) fn dir_bytes(&self) -> impl Iterator<Item = (&LogDir, i128)> {
        self.dirs.iter().zip(self.dir_bytes.iter().copied())
    }

    /// Returns the logs of each topic, sorted by name.
    pub(crate) fn topics(&self) -> impl Iterator<Item = (&str, &[Log])> {
        self.topics.iter().map(|(name, logs)| (&**name, logs.as_slice()))
    }

    /// Returns the logs of a topic, sorted by partition and broker.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(crate) fn logs_of(&self, topic: &str) -> &[Log] {
        self.topics.get(topic).map_or(&[], Vec::as_slice)
    }

    /// Returns the mean size of a replica, or `None` if no replica is known to hold data.
    pub(crate) fn mean(&self) -> Option<u64> {
        u64::try_from(self.replica_bytes.div_ceil(self.replicas.max(1).into())).ok().filter(|mean| *mean > 0)
    }

    /// Returns the number of logs.
    pub(crate) fn count(&self) -> usize {
        self.topics.values().map(Vec::len).sum()
    }

    /// Returns all logs with their topics, in input order.
    pub(crate) fn in_input_order(&self) -> Vec<(&str, &Log)> {
        let mut rows = alloc::vec![None; self.count()];
        for (topic, logs) in self.topics() {
            for log in logs {
                rows.get_mut(log.position as usize).into_iter().for_each(|row| *row = Some((topic, log)));
            }
        }
        rows.into_iter().flatten().collect()
    }

    /// Adds a broker that has one directory and no logs.
    pub(crate) fn add_empty_broker(&mut self, broker: BrokerId, log_dir: &str) {
        self.brokers.push(broker);
        self.dirs.push(LogDir { broker, log_dir: log_dir.into() });
        self.dir_bytes.push(0);
    }

    /// Renames the topics. The new names must be distinct.
    pub(crate) fn rename_topics(&mut self, rename: impl Fn(&str) -> String) {
        let topics = core::mem::take(&mut self.topics).into_iter();
        self.topics = topics.map(|(name, logs)| (rename(&name).into(), logs)).collect();
    }

    /// Returns a table in which some topics have other logs, and that has no write rates.
    ///
    /// The topics are sorted by name, and their logs by partition and broker. A log that stays has its position, and
    /// the `added` new ones are numbered from [`count`](Self::count).
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(crate) fn with_logs(&self, replaced: Vec<(Box<str>, Vec<Log>)>, added: usize) -> Self {
        let mut topics = Vec::with_capacity(self.topics.len());
        let mut replaced = replaced.into_iter().peekable();
        for (name, logs) in self.topics.iter() {
            while let Some(topic) = replaced.next_if(|(other, _)| other < name) {
                topics.push(topic);
            }
            topics.push(
                replaced.next_if(|(other, _)| other == name).unwrap_or_else(|| (name.clone(), logs.clone())),
            );
        }
        topics.extend(replaced);
        topics.retain(|(_, logs)| !logs.is_empty());

        let mut sizes = Self {
            brokers: self.brokers.clone(),
            dirs: self.dirs.clone(),
            failed: self.failed.clone(),
            dir_bytes: alloc::vec![0; self.dirs.len()],
            ..Self::default()
        };
        // Each position in use is marked with 1, and then replaced by the number of marks before it.
        let mut positions = alloc::vec![0_u32; self.count() + added];
        for (_, logs) in &topics {
            for log in logs {
                sizes.add_to_sums(log);
                if let Some(mark) = positions.get_mut(log.position as usize) {
                    *mark = 1;
                }
            }
        }
        let mut next = 0;
        for position in &mut positions {
            next += core::mem::replace(position, next);
        }
        for (_, logs) in &mut topics {
            for log in logs {
                log.position = positions.get(log.position as usize).copied().unwrap_or(u32::MAX);
            }
        }
        sizes.topics = topics.into();
        sizes
    }

    #[inline]
    #[cfg_attr(hot_paths, optimize(speed))]
    fn add_to_sums(&mut self, log: &Log) {
        if let Some(bytes) = self.dir_bytes.get_mut(log.dir as usize) {
            *bytes += i128::from(log.size);
        }
        if !log.is_future {
            self.replicas += 1;
            self.replica_bytes += u128::from(log.size.unsigned_abs());
        }
    }

    /// Describes the first broker, directory or replica that is listed twice.
    ///
    /// A broker may have a replica in two directories if one of them is the target of a move.
    pub(crate) fn duplicate(&self) -> Option<String> {
        let (mut brokers, mut dirs) = (BTreeSet::new(), BTreeSet::new());
        if let Some(broker) = self.brokers.iter().find(|broker| !brokers.insert(**broker)) {
            return Some(format!("broker {broker}"));
        }
        if let Some(LogDir { broker, log_dir }) =
            self.dirs.iter().find(|dir| !dirs.insert((dir.broker, dir.log_dir.as_str())))
        {
            return Some(format!("the directory {} of broker {broker}", quoted(log_dir)));
        }
        self.topics().find_map(|(topic, logs)| {
            let (log, _) = logs.iter().zip(logs.iter().skip(1)).find(|(left, right)| {
                left.partition == right.partition
                    && self.broker_of(left) == self.broker_of(right)
                    && (left.is_future == right.is_future || left.dir == right.dir)
            })?;
            Some(format!("the replica {topic}-{} of broker {}", log.partition, self.broker_of(log)))
        })
    }

    /// Returns the state with each replica's directory if a plan names directories, and otherwise `None`.
    pub(crate) fn shown_for(&self, plan: &Plan, state: &ClusterState) -> Option<ClusterState> {
        let names_dirs =
            plan.entries.iter().filter_map(|entry| entry.log_dirs.as_ref()).flatten().any(|dir| dir != "any");
        (names_dirs && !self.topics.is_empty()).then(|| {
            let mut state = state.clone();
            self.show_in(&mut state);
            state
        })
    }

    /// Records the log directory of each replica in `state`, where known.
    pub(crate) fn show_in(&self, state: &mut ClusterState) {
        for topic in &mut state.topics {
            let logs = self.logs_of(&topic.name);
            for now in &mut topic.partitions {
                let dir = |broker: &BrokerId| {
                    let log = current_logs(logs, now.partition).find(|log| self.broker_of(log) == *broker);
                    log.map_or("any", |log| self.dir_of(log)).into()
                };
                now.log_dirs = Some(now.replicas.iter().map(dir).collect());
            }
        }
    }
}

/// Returns the logs of a partition among those of its topic, except targets of moves between directories.
#[cfg_attr(hot_paths, optimize(speed))]
pub(crate) fn current_logs(logs: &[Log], partition: i32) -> impl Iterator<Item = &Log> + Clone {
    // Usually all partitions have the same number of logs, which saves the search.
    let each = logs.len() / logs.last().map_or(1, |last| last.partition.unsigned_abs() as usize + 1);
    let guess = each.saturating_mul(partition.unsigned_abs() as usize);
    let is_own = |at: usize| logs.get(at).is_some_and(|log| log.partition == partition);
    let is_first = is_own(guess) && !is_own(guess.wrapping_sub(1));
    let start = if is_first { guess } else { logs.partition_point(|log| log.partition < partition) };
    let rest = logs.get(start..).unwrap_or_default();
    rest.iter().take_while(move |log| log.partition == partition).filter(|log| !log.is_future)
}
