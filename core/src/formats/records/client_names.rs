//! What Kafka's clients call things, in `camelCase`. The same in `snake_case` is taken too.

/// Names for one thing. A missing one is reported by the first.
pub(crate) type Names = &'static [&'static str];

/// A broker's id: ours, that of kafkajs, of Kafka's protocol, of `kafka-log-dirs`.
pub(crate) const BROKER_ID: Names = &["id", "nodeId", "brokerId", "broker"];
/// Whether a broker is fenced.
pub(crate) const FENCED: Names = &["fenced", "isFenced"];
/// The brokers in a description of a cluster: that of kafkajs and the protocol, of confluent-kafka.
pub(crate) const BROKERS: Names = &["brokers", "nodes"];
/// All fields of a broker. `host`, `port` and `idString` come with clients' records and are not looked at.
pub(crate) const BROKER: Names = ALL_OF_BROKERS.split_at(13).0;

pub(crate) const TOPIC: Names = &["name", "topic", "topicName"];
pub(crate) const PARTITION: Names = &["partition", "partitionId", "partitionIndex", "id"];
pub(crate) const LEADER: Names = &["leader", "leaderId"];
pub(crate) const REPLICAS: Names = &["replicas", "replicaNodes"];
pub(crate) const ISR: Names = &["isr", "isrs", "isrNodes", "inSyncReplicas"];
pub(crate) const ELR: Names = &["elr", "eligibleLeaderReplicas"];
pub(crate) const LAST_KNOWN_ELR: Names = &["lastKnownElr"];
pub(crate) const ADDING: Names = &["adding", "addingReplicas"];
pub(crate) const REMOVING: Names = &["removing", "removingReplicas"];
pub(crate) const ERROR: Names = &["partitionErrorCode", "errorCode", "error", "partitionError"];
pub(crate) const PARTITION_COUNT: Names = &["partitionCount", "partitionsCount"];

/// The fields of a broker, then those of a cluster.
const ALL_OF_BROKERS: Names = &[
    "id",
    "nodeId",
    "brokerId",
    "broker",
    "rack",
    "pod",
    "fenced",
    "isFenced",
    "inControlledShutdown",
    "cordoned",
    "host",
    "port",
    "idString",
    "brokers",
    "nodes",
    "clusterId",
];

/// Returns the attributes that a binding looks up on a client object that is not a list or map. Python uses
/// `snake_case`.
///
/// There are four kinds of objects: clusters with topics, topics, partitions, and brokers or their holders. An object
/// belongs to the first kind whose first attribute it has, or else to the last kind. This keeps a broker from being
/// rejected for having a topic attribute.
#[must_use]
pub const fn attribute_names() -> [&'static [&'static str]; 4] {
    [
        &["topics", "brokers", "clusterId"],
        &["partitions", "name", "topic", "topicId", "error"],
        &["replicas", "id", "partition", "leader", "isr", "isrs", "error"],
        ALL_OF_BROKERS,
    ]
}
