//! Logs on brokers' disks, for [`find_strays`](crate::analysis::find_strays).

use alloc::{sync::Arc, vec::Vec};
use serde::Serialize;

use super::{LogDirs, TopicId};
use crate::cluster::BrokerId;

/// The topic id recorded in a log's directory.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum IdOnDisk {
    /// The source, such as Kafka's API, does not show ids.
    #[default]
    NotShown,
    /// There is no id, because `partition.metadata` is missing.
    Missing,
    /// The recorded id.
    Id(TopicId),
}

/// The state of a log that its broker renamed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum MovedState {
    /// The log is being deleted.
    Deleting,
    /// The log is marked as stray and is not deleted automatically.
    StrayDir,
}

/// A log on a broker's disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DiskLog {
    /// The broker.
    pub broker: BrokerId,
    /// The log directory.
    pub log_dir: Arc<str>,
    /// The topic in the log's name.
    pub topic: Arc<str>,
    /// The partition's id.
    pub partition: i32,
    /// The size in bytes.
    pub size: i64,
    /// Whether this is the target of a move between directories.
    pub is_future: bool,
    /// The topic's id.
    pub id: IdOnDisk,
    /// The log's state, if the broker has already renamed it.
    pub moved: Option<MovedState>,
}

/// A log directory that could not be read.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct UnscannedDir {
    /// The broker.
    pub broker: BrokerId,
    /// The directory.
    pub log_dir: Arc<str>,
    /// The error reported by the broker.
    pub error: Arc<str>,
}

impl UnscannedDir {
    /// Creates an entry for an unreadable directory.
    #[must_use]
    pub fn new(broker: BrokerId, log_dir: impl Into<Arc<str>>, error: impl Into<Arc<str>>) -> Self {
        Self { broker, log_dir: log_dir.into(), error: error.into() }
    }
}

/// The logs on the brokers' disks.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Disks {
    /// The brokers that responded, including those without logs.
    pub brokers: Vec<BrokerId>,
    /// The directories that could not be read.
    pub unscanned: Vec<UnscannedDir>,
    /// The logs, in input order.
    pub logs: Vec<DiskLog>,
}

/// What brokers say through Kafka's API, which shows neither topic ids nor what was renamed.
impl From<LogDirs> for Disks {
    fn from(read: LogDirs) -> Self {
        let (mut dirs, mut topics) = (SharedName::default(), SharedName::default());
        let unscanned = read.failed.into_iter();
        let logs = read.sizes.iter().map(|log| DiskLog {
            broker: log.broker,
            log_dir: dirs.of(&log.log_dir),
            topic: topics.of(&log.topic),
            partition: log.partition,
            size: log.size,
            is_future: log.is_future,
            id: IdOnDisk::NotShown,
            moved: None,
        });
        Self {
            logs: logs.collect(),
            brokers: read.brokers,
            unscanned: unscanned.map(|dir| UnscannedDir::new(dir.broker, dir.log_dir, dir.error)).collect(),
        }
    }
}

/// A name that stands in row after row, and is kept once for as long as it does.
#[derive(Debug, Default)]
pub(crate) struct SharedName(Option<Arc<str>>);

impl SharedName {
    /// The name, shared with the last one if it is the same.
    pub(crate) fn of(&mut self, name: &str) -> Arc<str> {
        match &self.0 {
            Some(last) if **last == *name => last.clone(),
            _ => self.0.insert(name.into()).clone(),
        }
    }
}
