//! The offsets of some partitions at one time. `None` is an offset that could not be read.

use alloc::{string::String, vec::Vec};
use serde::{Deserialize, Serialize};

use crate::cluster::BrokerId;

/// The time between two readings.
pub(super) const INTERVAL_SECONDS: u32 = 3;
pub(super) const INTERVAL_MILLIS: u64 = INTERVAL_SECONDS as u64 * 1000;

/// The offsets that a driver has read in one round.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct OffsetReading {
    /// When the round began, in milliseconds.
    pub at_millis: u64,
    /// The topics.
    pub topics: Vec<TopicOffsets>,
    /// Whether it answers a survey: the `survey` of the step's `watching`.
    pub survey: bool,
    /// What the driver is not permitted to read. This becomes a warning.
    pub problem: Option<String>,
}

/// The offsets of one topic.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct TopicOffsets {
    /// The topic's name.
    pub topic: String,
    /// Some or all of its partitions.
    pub partitions: Vec<PartitionOffsets>,
    /// The groups that have committed offsets for them.
    pub groups: Vec<GroupOffsets>,
}

/// The offsets that a partition's leader has reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct PartitionOffsets {
    /// The partition id.
    pub partition: i32,
    /// The broker that was asked.
    pub leader: BrokerId,
    /// The latest offset for `read_uncommitted`: the high watermark.
    pub end: Option<u64>,
    /// The latest offset for `read_committed`: the last stable offset.
    pub stable: Option<u64>,
}

/// The committed offsets of one group on one topic.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct GroupOffsets {
    /// The group id.
    pub group: String,
    /// The offsets, in the order of the topic's `partitions`.
    pub offsets: Vec<Option<u64>>,
}

impl OffsetReading {
    /// Creates a reading that is no survey and has no problem.
    #[must_use]
    pub const fn new(at_millis: u64, topics: Vec<TopicOffsets>) -> Self {
        Self { at_millis, topics, survey: false, problem: None }
    }
}

impl TopicOffsets {
    /// Creates the offsets of a topic.
    #[must_use]
    pub fn new(
        topic: impl Into<String>,
        partitions: Vec<PartitionOffsets>,
        groups: Vec<GroupOffsets>,
    ) -> Self {
        Self { topic: topic.into(), partitions, groups }
    }
}

impl PartitionOffsets {
    /// Creates the offsets of a partition.
    #[must_use]
    pub const fn new(partition: i32, leader: BrokerId, end: Option<u64>, stable: Option<u64>) -> Self {
        Self { partition, leader, end, stable }
    }
}

impl GroupOffsets {
    /// Creates the offsets of a group.
    #[must_use]
    pub fn new(group: impl Into<String>, offsets: Vec<Option<u64>>) -> Self {
        Self { group: group.into(), offsets }
    }
}
