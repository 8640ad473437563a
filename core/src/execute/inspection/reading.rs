//! What a driver has read from the brokers themselves. `None` is a value that could not be read.

use alloc::{collections::BTreeMap, string::String, vec::Vec};

use crate::cluster::BrokerId;

/// The answers to one step's `inspecting`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Inspection {
    /// When the round began, in milliseconds.
    pub at_millis: u64,
    /// The brokers that answered every request.
    pub brokers: Vec<InspectedBroker>,
}

/// The answers of one broker.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct InspectedBroker {
    /// The broker.
    pub broker: BrokerId,
    /// All its configs, if they were read. One that is unset or sensitive has an empty value.
    pub configs: Option<BTreeMap<String, String>>,
    /// Whether the driver is not permitted to read them.
    pub is_denied: bool,
    /// Whether these are the first sizes that a broker of `restarting` reported after it had been unreachable.
    pub has_returned: bool,
    /// Its replicas.
    pub replicas: Vec<InspectedReplica>,
    /// If it is denied, the configs that this broker describes for `inheritingTopics`, except the topics' own.
    pub topic_defaults: Option<BTreeMap<String, String>>,
}

/// One replica, as its own broker reports it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct InspectedReplica {
    /// The topic.
    pub topic: String,
    /// The partition id.
    pub partition: i32,
    /// The log start offset.
    pub start: Option<u64>,
    /// The size in bytes.
    pub bytes: Option<u64>,
    /// The offset of the record that a leader found for `sinceMillis`, if there is one.
    pub record_offset: Option<u64>,
    /// That record's timestamp.
    pub record_millis: Option<u64>,
}

impl Inspection {
    /// Creates the answers of one round.
    #[must_use]
    pub const fn new(at_millis: u64, brokers: Vec<InspectedBroker>) -> Self {
        Self { at_millis, brokers }
    }
}

impl InspectedBroker {
    /// Creates the answers of a broker, without configs.
    #[must_use]
    pub const fn new(broker: BrokerId, replicas: Vec<InspectedReplica>) -> Self {
        Self { broker, configs: None, is_denied: false, has_returned: false, replicas, topic_defaults: None }
    }
}

impl InspectedReplica {
    /// Creates a replica without a record.
    #[must_use]
    pub fn new(topic: impl Into<String>, partition: i32, start: Option<u64>, bytes: Option<u64>) -> Self {
        Self { topic: topic.into(), partition, start, bytes, record_offset: None, record_millis: None }
    }
}
