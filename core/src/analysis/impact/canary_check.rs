//! How the isolation rules are kept before the plan and after it, by the same judgment as everywhere: see
//! [`Judge`](crate::analysis::Judge).

use alloc::vec::Vec;
use serde::Serialize;

use super::partition_at::PartitionAt;
use crate::cluster::BrokerId;

/// How the rules are kept.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct CanaryCheck {
    /// Partitions that a rule confines to a pod.
    pub canary_partitions: u64,
    /// Those of them with a replica outside their pod.
    pub canary_outside: Vec<PartitionAt>,
    /// The others with a replica inside a pod that has a rule.
    pub ordinary_inside: Vec<PartitionAt>,
}

/// How the rules are kept before the plan and after it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct CanaryChange {
    /// Before.
    pub before: CanaryCheck,
    /// After.
    pub after: CanaryCheck,
    /// Brokers without a pod, ascending.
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
