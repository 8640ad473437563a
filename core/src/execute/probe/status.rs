//! The status of a broker and its reason. A deployment's journal stores them, so a change here changes that format.

use alloc::string::String;
use core::cmp::Reverse;
use serde::{Deserialize, Serialize};

/// Whether the samples show that a build serves clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum ProbeStatus {
    /// There are enough samples, and they are within the thresholds.
    Good,
    /// There are too few samples, or there is trouble that cannot be blamed on the build.
    Inconclusive,
    /// The new build is worse than the old one.
    Bad,
}

/// Why a broker has its status.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum ProbeReason {
    /// Nothing is wrong.
    Healthy,
    /// Records were lost or altered.
    Corruption,
    /// Too many requests failed.
    Errors,
    /// Latency is too high.
    Slow,
    /// The broker has too few recent samples.
    TooFewSamples,
    /// The broker serves requests, but its latency has not been compared yet.
    WarmingUp,
    /// The broker serves requests, but the other brokers have too few samples for a comparison.
    NoBaseline,
    /// The broker freezes for too much of the time.
    Stalls,
    /// A codec, a large record, a transaction or a group fails.
    Feature,
    /// The applications' writes have stopped or fallen.
    Writes,
    /// An application's group has stopped advancing while records wait.
    Reads,
    /// An application's transaction stays open.
    Transactions,
    /// An application stopped or collapsed on all partitions, and the new build may be the cause.
    Stopped,
    /// A partition or group that was judged in the baseline cannot be judged on the new build.
    LostEvidence,
    /// Since its restart, the broker has a config that endangers data, or has lost records.
    EndangersData,
    /// Writes are slow where a leader canary is a follower. It or the partition's leader may be the cause.
    SlowFollower,
}

impl ProbeReason {
    /// Returns whether nothing speaks against the broker, although it may not have passed yet.
    pub(in crate::execute) const fn is_serving(self) -> bool {
        matches!(self, Self::Healthy | Self::WarmingUp | Self::NoBaseline)
    }

    /// Returns whether a deployment holds until the cause is gone, disregarded or accepted.
    pub(in crate::execute) const fn holds(self) -> bool {
        matches!(self, Self::Stopped | Self::LostEvidence | Self::EndangersData | Self::SlowFollower)
    }
}

/// A status, its reason, and a description that follows the broker's name.
pub(in crate::execute) type Judgment = (ProbeStatus, ProbeReason, String);

/// Returns the first judgment with the worst status.
pub(super) fn worst(judgments: impl IntoIterator<Item = Judgment>) -> Option<Judgment> {
    judgments.into_iter().min_by_key(|(status, ..)| Reverse(*status))
}
