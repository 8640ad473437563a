//! The names of the configs that podstripe uses.

pub(crate) const CLEANUP_POLICY: &str = "cleanup.policy";
pub(crate) const COMPRESSION: &str = "compression.type";
pub(crate) const CONSTRAINTS: &str = "confluent.placement.constraints";
pub(crate) const CONFLUENT_TIERING: &str = "confluent.tier.enable";
pub(crate) const MIN_ISR: &str = "min.insync.replicas";
pub(crate) const REMOTE_STORAGE: &str = "remote.storage.enable";
pub(crate) const RETENTION_BYTES: &str = "retention.bytes";
pub(crate) const SEGMENT_BYTES: &str = "segment.bytes";
/// The throttled replicas of the leader side and of the follower side.
pub(crate) const THROTTLED_REPLICAS: [&str; 2] =
    ["leader.replication.throttled.replicas", "follower.replication.throttled.replicas"];

/// Every topic config that a result depends on. Live readers ask for these, and redaction keeps them.
pub(crate) const USED_TOPIC_CONFIGS: [&str; 10] = [
    CLEANUP_POLICY,
    COMPRESSION,
    CONSTRAINTS,
    CONFLUENT_TIERING,
    MIN_ISR,
    REMOTE_STORAGE,
    RETENTION_BYTES,
    SEGMENT_BYTES,
    THROTTLED_REPLICAS[0],
    THROTTLED_REPLICAS[1],
];

/// Only a deployment and a probe read this topic config, to notice lost records.
pub(crate) const RETENTION_MILLIS: &str = "retention.ms";

/// These two refine the expected size of a tiered topic, if the topic states them.
pub(crate) const LOCAL_RETENTION_MILLIS: &str = "local.retention.ms";
pub(crate) const LOCAL_RETENTION_BYTES: &str = "local.retention.bytes";

pub(crate) const BROKER_RACK: &str = "broker.rack";
pub(crate) const BROKER_POD: &str = "broker.pod";
pub(crate) const CORDONED_LOG_DIRS: &str = "cordoned.log.dirs";
/// The configs that list a broker's log directories. The first one that is set applies.
pub(crate) const LOG_DIRS: [&str; 2] = ["log.dirs", "log.dir"];
/// These show what other requests omit: the rack in some clients, and a directory that `server.properties` cordons.
pub(crate) const BROKER_STATE: [&str; 4] = [BROKER_RACK, CORDONED_LOG_DIRS, LOG_DIRS[0], LOG_DIRS[1]];

pub(crate) const LEADER_RATE: &str = "leader.replication.throttled.rate";
pub(crate) const FOLLOWER_RATE: &str = "follower.replication.throttled.rate";
pub(crate) const LOG_DIR_RATE: &str = "replica.alter.log.dirs.io.max.bytes.per.second";
