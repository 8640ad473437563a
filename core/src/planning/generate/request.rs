//! What `generate` is asked, and how it is read.

use alloc::{string::String, vec::Vec};

use crate::{
    analysis::{DiskLimits, KafkaVersion},
    cluster::BrokerId,
    findings::Finding,
    planning::place::request::PlaceRequest,
    setter::setter,
    state::{ClusterState, LogDirs},
};

/// Request for [`generate`](crate::api::generate()).
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct GenerateRequest {
    /// The brokers, rules, seed and other placement options. Its topics are ignored.
    pub place: PlaceRequest,
    /// The current topics.
    pub current: ClusterState,
    /// The topics to reassign, or `None` for all topics.
    pub topics: Option<Vec<String>>,
    /// The target brokers, or `None` for all that are not fenced, shutting down or cordoned.
    pub broker_ids: Option<Vec<BrokerId>>,
    /// The replication factor for all topics. `None` keeps the current ones.
    pub replication_factor: Option<i16>,
    /// The Kafka version that executes the plan. Defaults to the newest known version.
    pub kafka_version: KafkaVersion,
    /// Notes about the input, copied to the result.
    pub notes: Vec<Finding>,
    /// The replica sizes. They do not affect the proposal, but its disk use is checked.
    pub log_dirs: Option<LogDirs>,
    /// The disk capacities, and the limit on their use.
    pub disks: DiskLimits,
}

impl GenerateRequest {
    /// Creates a request to reassign all topics across all available brokers.
    #[must_use]
    pub const fn new(place: PlaceRequest, current: ClusterState) -> Self {
        Self {
            place,
            current,
            topics: None,
            broker_ids: None,
            replication_factor: None,
            kafka_version: KafkaVersion::NEWEST,
            notes: Vec::new(),
            log_dirs: None,
            disks: DiskLimits::new(Vec::new()),
        }
    }

    setter!(fn with_topics, topics: Some(Vec<String>));
    setter!(fn with_broker_ids, broker_ids: Some(Vec<BrokerId>));
    setter!(const fn with_replication_factor, replication_factor: Some(i16));
}
