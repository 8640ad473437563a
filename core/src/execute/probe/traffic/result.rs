//! The verdict on the traffic. A deployment's journal stores it, so a change to the public types changes that format.

use alloc::{string::String, vec::Vec};
use serde::{Deserialize, Serialize};

use crate::{
    cluster::BrokerId,
    execute::probe::status::{Judgment, ProbeReason, ProbeStatus},
};

pub(super) const MAX_PROBLEMS: usize = 50;

/// A partition on a broker with the new build whose traffic is worse than on the old build, has stopped, or is unknown.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TrafficProblem {
    /// The partition's leader.
    pub broker: BrokerId,
    /// `bad`, or `inconclusive` while it has not lasted long enough.
    pub status: ProbeStatus,
    /// `writes`, `reads` or `transactions` for one partition; `stopped` for a whole application; `lostEvidence`; or
    /// `tooFewSamples` while evidence is awaited.
    pub reason: ProbeReason,
    /// The topic.
    pub topic: String,
    /// The partition id.
    pub partition: i32,
    /// The group that has stopped, or `None` for writes and transactions.
    pub group: Option<String>,
    /// For how long.
    pub seconds: u32,
    /// The records that were written in that time, or else the records that wait.
    pub records: u32,
    /// For writes with a steady share, the fewest records that were expected. Otherwise `None`.
    pub expected: Option<u32>,
    /// A description with these figures, which follows the broker's name.
    pub message: String,
    /// For a stop, when the new build first served the partition, if that is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contact_millis: Option<u64>,
    /// For a stop, when the application last ran, if that is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stopped_millis: Option<u64>,
    /// For lost evidence, whether the offsets cannot be read at all.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub is_unreadable: bool,
}

/// The verdict on the applications' traffic.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TrafficVerdict {
    /// The worst status of any broker. It is `inconclusive` if nothing was judged, which alone fails no broker.
    pub status: ProbeStatus,
    /// How much of the traffic was judged.
    pub message: String,
    /// The share of the baseline's writes to the brokers with the new build that was judged, or `None` if there were none.
    pub judged_percent: Option<u32>,
    /// The number of topics whose writes were judged.
    pub topics: u32,
    /// The number of groups that were judged.
    pub groups: u32,
    /// At most 50 problems, the bad ones first.
    pub problems: Vec<TrafficProblem>,
    /// The topics and groups that hold a deployment, sorted. To go on without their evidence, pass them as `disregard`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub held: Vec<String>,
}

/// The verdict, and what it adds to the probe's.
pub(in crate::execute) struct Judged {
    pub(in crate::execute::probe) verdict: TrafficVerdict,
    /// Each broker with the new build, and what keeps it from passing.
    pub(in crate::execute::probe) brokers: Vec<(BrokerId, Option<Judgment>)>,
    pub(in crate::execute::probe) warnings: Vec<String>,
}

impl TrafficProblem {
    /// Creates an inconclusive problem without figures. `place` is the topic, the partition and the group.
    pub(super) fn new(
        broker: BrokerId,
        reason: ProbeReason,
        (topic, partition, group): (&str, i32, Option<&str>),
        message: String,
    ) -> Self {
        Self {
            broker,
            status: ProbeStatus::Inconclusive,
            reason,
            topic: topic.into(),
            partition,
            group: group.map(Into::into),
            seconds: 0,
            records: 0,
            expected: None,
            message,
            contact_millis: None,
            stopped_millis: None,
            is_unreadable: false,
        }
    }

    pub(super) fn is_same(&self, other: &Self) -> bool {
        (&self.topic, self.partition, self.reason, &self.group)
            == (&other.topic, other.partition, other.reason, &other.group)
    }
}
