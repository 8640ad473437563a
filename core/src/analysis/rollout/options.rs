//! The options of a rollout.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use crate::{cluster::BrokerId, state::Quorum};

/// Which brokers may be down together.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
pub enum GroupRule {
    /// Those that leave every partition its minimum in sync.
    #[default]
    Exact,
    /// Those that share no partition.
    Strict,
}

/// What is asked of the order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RolloutOptions {
    /// The cluster's `min.insync.replicas`, for topics that do not show their own.
    pub min_isr: Option<u32>,
    /// Which brokers may be down together.
    pub rule: GroupRule,
    /// How many more than the minimum must stay in sync.
    pub margin: u32,
    /// How many brokers may be down at once.
    pub at_once: Option<u32>,
    /// The pods in their order; those that are not named come after them.
    pub pods: Option<Vec<String>>,
    /// The broker that is the active controller, which comes last.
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
}
