//! What a caller knows of a partition's log beyond its size.

use alloc::string::String;

use crate::{analysis::KnownLog, setter::setter};

/// A partition's log as its leader holds it.
///
/// Its bytes are, where they are not given, those that log directories show; whether it is tiered or compacted is, where
/// it is not given, what the topic's configs show.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct PartitionLog {
    /// The topic.
    pub topic: String,
    /// The partition's id.
    pub partition: i32,
    /// Its offsets and bytes, as far as they are known.
    pub log: KnownLog,
    /// Bytes a second that producers write.
    pub write_rate: u64,
    /// Whether it is tiered (`remote.storage.enable`).
    pub remote: Option<bool>,
    /// Whether it is compacted.
    pub compact: Option<bool>,
}

impl PartitionLog {
    /// What is known of the log of this partition.
    #[must_use]
    pub fn new(topic: impl Into<String>, partition: i32, log: KnownLog) -> Self {
        Self { topic: topic.into(), partition, log, write_rate: 0, remote: None, compact: None }
    }

    setter!(const fn with_write_rate, write_rate: u64);
    setter!(const fn with_remote, remote: Some(bool));
    setter!(const fn with_compact, compact: Some(bool));
}
