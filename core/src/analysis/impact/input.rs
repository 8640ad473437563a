//! What an impact is computed from.

use alloc::collections::BTreeMap;
use core::num::NonZeroU64;

use super::partition_log::PartitionLog;
use crate::{
    analysis::{Group, Judge, KafkaVersion},
    cluster::{BrokerId, Cluster},
    state::{ClusterState, Plan, Sizes},
};

/// What an impact is computed from.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Input<'a> {
    pub(crate) cluster: &'a Cluster,
    pub(crate) current: &'a ClusterState,
    pub(crate) plan: &'a Plan,
    /// Whether an error names the row of the plan: a text has no rows that a caller could look at.
    pub(crate) names_rows: bool,
    pub(crate) sizes: &'a Sizes,
    pub(crate) logs: &'a [PartitionLog],
    pub(crate) groups: &'a [Group],
    /// The cluster under its rules.
    pub(crate) judge: &'a Judge<'a>,
    /// The brokers whose exposure is wanted; those of pods with a rule if not given.
    pub(crate) exposed: Option<&'a [BrokerId]>,
    /// Bytes that are free, as far as they are known.
    pub(crate) usable: &'a BTreeMap<BrokerId, u64>,
    pub(crate) min_isr: Option<u32>,
    /// Bytes a second, for each broker as a leader and as a follower.
    pub(crate) throttle: Option<NonZeroU64>,
    /// Bytes a second, for each broker, of copies between its log directories.
    pub(crate) directory_throttle: Option<NonZeroU64>,
    pub(crate) kafka_version: KafkaVersion,
    /// Whether the plan is given to `--cancel`.
    pub(crate) cancels: bool,
    /// Whether `follower.fetch.last.tiered.offset.enable` is set.
    pub(crate) last_tiered: bool,
}
