//! What a driver must read from the brokers themselves.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use crate::cluster::BrokerId;

/// One round of requests. A driver may skip it while the previous round is running.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct InspectionWork {
    /// The brokers whose configs to read.
    pub configs: Vec<BrokerId>,
    /// The replicas to read: first the followers' start offsets, then the leaders', and then all sizes.
    pub topics: Vec<TopicToInspect>,
    /// The brokers that are being restarted. Report the sizes of all their replicas as soon as they answer again.
    pub restarting: Vec<BrokerId>,
    /// If a broker's configs may not be read, ask it for those of these topics. They show its defaults.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub inheriting_topics: Vec<String>,
}

/// The partitions of a topic whose replicas a driver must read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TopicToInspect {
    /// The topic's name.
    pub topic: String,
    /// The partitions.
    pub partitions: Vec<PartitionToInspect>,
}

/// A partition whose replicas a driver must read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PartitionToInspect {
    /// The partition id.
    pub partition: i32,
    /// The leader.
    pub leader: BrokerId,
    /// The other replicas on live brokers.
    pub followers: Vec<BrokerId>,
    /// If set, also ask the leader for its first record with this timestamp or a later one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub since_millis: Option<u64>,
}
