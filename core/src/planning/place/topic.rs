//! One topic of a placement.

use alloc::{string::String, vec::Vec};

use crate::{
    cluster::BrokerId,
    error::Error,
    placement::{Assignment, PlacementSpec},
};

/// The placement result for one topic.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TopicAnswer {
    /// The topic.
    pub name: String,
    /// The placement or error.
    pub outcome: Result<TopicPlacement, Error>,
}

/// The replicas and specs of a topic's new partitions.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TopicPlacement {
    /// The replication factor.
    pub replication_factor: i16,
    /// The replicas.
    pub assignment: Assignment,
    /// The runs of partitions that were placed together, in partition order.
    pub specs: Vec<PlacementSpec>,
    /// How many partitions each pod's rule matches, in the order of [`Placement::isolated_pods`](crate::api::Placement::isolated_pods).
    pub confined: Vec<u32>,
    /// The confined partition counts for the whole topic. `None` unless partitions are added to an existing topic.
    pub confined_of_all: Option<Vec<u32>>,
    /// The configs to create the topic with, sorted by name.
    pub configs: Vec<(String, String)>,
    /// The expected size of each new replica, if the topic states its size.
    pub partition_bytes: Option<u64>,
    /// The replicas of the partitions that a growing topic already has, if the cluster shows them.
    pub existing_replicas: Vec<Vec<BrokerId>>,
    /// Whether the replicas are the topic's own assignment. Unlike a placer's, they may lie outside their specs' brokers.
    pub manual: bool,
}
