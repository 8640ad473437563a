//! How the isolation rules are kept before the plan and after it, by the same judgment as everywhere: see
//! [`Judge`](crate::analysis::Judge).

use alloc::vec::Vec;
use serde::Serialize;

use super::partition_at::PartitionAt;
use crate::cluster::BrokerId;

/// Compliance with the isolation rules.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct CanaryCheck {
    /// Number of partitions that a rule confines to a pod.
    pub canary_partitions: u64,
    /// Confined partitions with a replica outside their pod.
    pub canary_outside: Vec<PartitionAt>,
    /// Ordinary partitions with a replica in an isolated pod.
    pub ordinary_inside: Vec<PartitionAt>,
}

/// Compliance with the isolation rules before and after a plan.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct CanaryChange {
    /// Compliance before the plan.
    pub before: CanaryCheck,
    /// Compliance after the plan.
    pub after: CanaryCheck,
    /// Brokers without a pod, sorted by id.
    pub podless_brokers: Vec<BrokerId>,
}

impl CanaryCheck {
    /// Counts a partition.
    pub(super) fn add(&mut self, is_confined: bool, is_misplaced: bool, name: impl FnOnce() -> PartitionAt) {
        self.canary_partitions += u64::from(is_confined);
        if is_misplaced {
            let list = if is_confined { &mut self.canary_outside } else { &mut self.ordinary_inside };
            list.push(name());
        }
    }
}
