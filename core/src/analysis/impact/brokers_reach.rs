//! How much of the cluster a set of brokers can hurt, in partitions and in bytes.

use alloc::vec::Vec;
use serde::Serialize;

use crate::{analysis::Outage, cluster::BrokerId, value::Decimal};

/// The blast radius in bytes on the leaders' disks, for partitions of known size.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct BytesReach {
    /// Number of partitions of known size.
    pub known: u64,
    /// Bytes in all partitions of known size.
    pub total: Decimal,
    /// Bytes in partitions with a replica in the broker set.
    pub any_replica: Decimal,
    /// Bytes in partitions led by the broker set.
    pub leader: Decimal,
    /// Bytes in partitions with all replicas in the broker set.
    pub all_replicas: Decimal,
    /// Bytes in partitions that fall below min ISR if the broker set fails.
    pub below_min_isr: Decimal,
}

/// The blast radius of a broker set. All replicas are assumed to be in sync, because the future ISR is unknown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct BrokersReach {
    /// Total number of partitions.
    pub partitions: u64,
    /// Number of partitions with a replica in the broker set.
    pub any_replica: u64,
    /// Number of partitions led by the broker set.
    pub leader: u64,
    /// Number of partitions with all replicas in the broker set.
    pub all_replicas: u64,
    /// Number of partitions that fall below min ISR if the broker set fails.
    pub below_min_isr: u64,
    /// The blast radius in bytes, or `None` if no size is known.
    pub bytes: Option<BytesReach>,
    /// Number of partitions that go offline if the broker set fails, because it has all their live in-sync replicas.
    pub offline: u64,
}

/// The blast radius of a broker set before and after a plan.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ExposureChange {
    /// The brokers, sorted by id.
    pub brokers: Vec<BrokerId>,
    /// The blast radius before the plan.
    pub before: BrokersReach,
    /// The blast radius after the plan.
    pub after: BrokersReach,
}

/// What a set of brokers is to one partition.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Hold {
    pub(super) any_replica: bool,
    pub(super) leader: bool,
    pub(super) all_replicas: bool,
    pub(super) outage: Outage,
}

impl BrokersReach {
    /// Counts a partition, whose bytes may be known.
    pub(super) fn add(&mut self, hold: Hold, bytes: Option<i64>) {
        self.partitions += 1;
        self.any_replica += u64::from(hold.any_replica);
        self.leader += u64::from(hold.leader);
        self.all_replicas += u64::from(hold.all_replicas);
        self.below_min_isr += hold.outage.below_min_isr;
        self.offline += hold.outage.offline;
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
            (&mut self.below_min_isr, hold.outage.below_min_isr > 0),
        ] {
            *sum += if counts { bytes } else { 0 };
        }
    }
}
