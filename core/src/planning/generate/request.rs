//! What `generate` is asked, and how it is read.

use alloc::{string::String, vec::Vec};

use crate::{
    analysis::KafkaVersion, cluster::BrokerId, planning::place::request::PlaceRequest, setter::setter,
    state::ClusterState, value::Note,
};

/// What [`generate`](crate::api::generate()) is asked.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct GenerateRequest {
    /// Brokers, rules, seed and the like; its topics are not looked at.
    pub place: PlaceRequest,
    /// The topics as they stand.
    pub current: ClusterState,
    /// Which of them to place anew; all of them if none are named.
    pub topics: Option<Vec<String>>,
    /// Over which brokers; if none are listed, over all that are neither fenced, shutting down nor cordoned.
    pub broker_ids: Option<Vec<BrokerId>>,
    /// The replication factor of every topic, in place of the one that it has.
    pub replication_factor: Option<i16>,
    /// The release of Kafka that runs the plan; the newest that is known if not given.
    pub kafka_version: KafkaVersion,
    /// What the readers of the inputs had to say; the answer repeats it.
    pub notes: Vec<Note>,
}

impl GenerateRequest {
    /// A request to place all topics anew, over all brokers that are available.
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
        }
    }

    setter!(fn with_topics, topics: Some(Vec<String>));
    setter!(fn with_broker_ids, broker_ids: Some(Vec<BrokerId>));
    setter!(const fn with_replication_factor, replication_factor: Some(i16));
}
