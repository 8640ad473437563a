//! What a caller knows of a partition's log beyond its size.

use alloc::string::String;

use crate::{analysis::KnownLog, setter::setter};

/// A partition's log on its leader.
///
/// The size defaults to the one in the log directories. Tiering and compaction default to the topic's configs.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct PartitionLog {
    /// The topic.
    pub topic: String,
    /// The partition's id.
    pub partition: i32,
    /// The known offsets and sizes.
    pub log: KnownLog,
    /// The partition's produce rate in bytes per second. If it is 0, the cluster's measured rate applies.
    pub write_rate: u64,
    /// Whether it is tiered (`remote.storage.enable`).
    pub remote: Option<bool>,
    /// Whether it is compacted.
    pub compact: Option<bool>,
}

impl PartitionLog {
    /// Creates a log description for a partition.
    #[must_use]
    pub fn new(topic: impl Into<String>, partition: i32, log: KnownLog) -> Self {
        Self { topic: topic.into(), partition, log, write_rate: 0, remote: None, compact: None }
    }

    setter!(const fn with_write_rate, write_rate: u64);
    setter!(const fn with_remote, remote: Some(bool));
    setter!(const fn with_compact, compact: Some(bool));
}
