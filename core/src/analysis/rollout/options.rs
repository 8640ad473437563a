//! The options of a rollout.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use crate::{analysis::LeaderCanary, cluster::BrokerId, state::Quorum};

/// The rule for grouping brokers into a restart step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
pub enum GroupRule {
    /// Every partition stays at or above min ISR.
    Exact,
    /// No two brokers in a step share a partition.
    #[default]
    Strict,
}

/// Options for a rollout.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RolloutOptions {
    /// The `min.insync.replicas` for topics without their own setting. With `None`, their partitions lose one replica at a time.
    pub min_isr: Option<u32>,
    /// The rule for grouping brokers into a restart step.
    pub rule: GroupRule,
    /// Number of replicas above min ISR that must stay in sync.
    pub margin: u32,
    /// Maximum number of brokers down at once, or `None` for no limit.
    pub at_once: Option<u32>,
    /// The pods to restart first, in order. Unlisted pods follow.
    pub pods: Option<Vec<String>>,
    /// The active controller, which is restarted last. Defaults to the quorum's leader.
    pub controller: Option<BrokerId>,
}

/// Further inputs of a rollout. [`RolloutOptions`] is exhaustive, so it cannot take them.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Safeguards<'a> {
    /// The controller quorum, if known.
    pub(crate) quorum: Option<&'a Quorum>,
    /// Whether to schedule restarts that interrupt service even on a healthy cluster.
    pub(crate) allow_downtime: bool,
    /// Whether partitions may be missing from the input. Any two brokers may then share one.
    pub(crate) is_partial: bool,
    /// The highest acceptable share of partitions with a replica on the canary brokers.
    pub(crate) max_exposure_percent: Option<u32>,
    /// The broker that comes first, in place of a canary pod. The limit of the exposure then applies to what it leads.
    pub(crate) leader_canary: Option<&'a LeaderCanary>,
}
