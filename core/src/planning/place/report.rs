//! What a placement reports about the cluster that it was made for.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use crate::analysis::{BrokerDisk, BrokerLoad};

/// The load of the whole cluster before and after a balanced placement, which is not the one that Kafka would choose.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase", rename = "PlacementBalance")]
#[non_exhaustive]
pub struct Balance {
    /// The replicas and preferred leaders of each broker before the placement, sorted by id.
    pub before: Vec<BrokerLoad>,
    /// The same after the placement.
    pub after: Vec<BrokerLoad>,
    /// The disk use of each broker that reported its log directories. It grows only by the bytes that topics expect.
    pub disks: Vec<BrokerDisk>,
}

/// A topic of a topics file that the cluster already has.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ExistingTopic {
    /// The topic name.
    pub name: String,
    /// The differences from the file that the placement does not remove.
    pub differences: Vec<TopicDifference>,
}

/// A setting in which a topic differs from its file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TopicDifference {
    /// `"partitions"`, `"replicationFactor"`, or the name of a config.
    pub name: String,
    /// The value in the cluster.
    pub current: String,
    /// The value in the file.
    pub desired: String,
}
