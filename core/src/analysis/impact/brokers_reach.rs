//! How much of the cluster a set of brokers can hurt, in partitions and in bytes.

use alloc::vec::Vec;
use serde::Serialize;

use crate::{cluster::BrokerId, value::Decimal};

/// Bytes on leaders' disks, of the partitions whose size is known.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct BytesReach {
    /// How many partitions it is of.
    pub known: u64,
    /// Of all of them.
    pub total: Decimal,
    /// Of those with a replica in the set.
    pub any_replica: Decimal,
    /// Of those that it leads.
    pub leader: Decimal,
    /// Of those with all replicas in it.
    pub all_replicas: Decimal,
    /// Of those that it takes below the minimum in sync.
    pub below_min_isr: Decimal,
}

/// How many of all partitions a set of brokers can hurt. All replicas count as in sync: nobody knows who will be when
/// the plan ends.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct BrokersReach {
    /// All partitions.
    pub partitions: u64,
    /// Those with a replica in the set.
    pub any_replica: u64,
    /// Those that it leads.
    pub leader: u64,
    /// Those with all replicas in it.
    pub all_replicas: u64,
    /// Those that it takes below the minimum in sync.
    pub below_min_isr: u64,
    /// The same in bytes; none if no size is known.
    pub bytes: Option<BytesReach>,
}

/// What a set of brokers can hurt, before the plan and after it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ExposureChange {
    /// The set, ascending.
    pub brokers: Vec<BrokerId>,
    /// Before.
    pub before: BrokersReach,
    /// After.
    pub after: BrokersReach,
}

/// What a set of brokers is to one partition.
#[derive(Clone, Copy, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "each is counted by itself, and any of them may hold")]
pub(super) struct Hold {
    pub(super) any_replica: bool,
    pub(super) leader: bool,
    pub(super) all_replicas: bool,
    pub(super) below_min_isr: bool,
}

impl BrokersReach {
    /// Counts a partition, whose bytes may be known.
    pub(super) fn add(&mut self, hold: Hold, bytes: Option<i64>) {
        self.partitions += 1;
        self.any_replica += u64::from(hold.any_replica);
        self.leader += u64::from(hold.leader);
        self.all_replicas += u64::from(hold.all_replicas);
        self.below_min_isr += u64::from(hold.below_min_isr);
        if let Some(bytes) = bytes {
            self.bytes.get_or_insert_default().add(hold, bytes);
        }
    }
}

impl BytesReach {
    fn add(&mut self, hold: Hold, bytes: i64) {
        self.known += 1;
        self.total += bytes;
        for (sum, counts) in [
            (&mut self.any_replica, hold.any_replica),
            (&mut self.leader, hold.leader),
            (&mut self.all_replicas, hold.all_replicas),
            (&mut self.below_min_isr, hold.below_min_isr),
        ] {
            *sum += if counts { bytes } else { 0 };
        }
    }
}
