//! One topic of a placement.

use alloc::{string::String, vec::Vec};

use crate::{
    error::Error,
    placement::{Assignment, PlacementSpec},
};

/// A topic's placement, or why it has none.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TopicAnswer {
    /// The topic.
    pub name: String,
    /// Its placement.
    pub outcome: Result<TopicPlacement, Error>,
}

/// The replicas of a topic's new partitions, and how they came about.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TopicPlacement {
    /// Replicas of each partition.
    pub replication_factor: i16,
    /// The replicas.
    pub assignment: Assignment,
    /// The specs of partitions that were placed together.
    pub specs: Vec<PlacementSpec>,
    /// How many partitions each pod's rule matches, in the order of [`Placement::isolated_pods`](crate::api::Placement::isolated_pods).
    pub confined: Vec<u32>,
    /// The same of the whole topic, where these partitions are added to others.
    pub confined_of_all: Option<Vec<u32>>,
}
