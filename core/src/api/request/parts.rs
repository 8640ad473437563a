//! The fields that describe a cluster, and others that several requests share.

use super::declared::{Declared, fields};

pub(crate) const BROKERS: &[Declared] = fields! {
    /// The brokers, as objects or as text in any format. Defaults to those in `current`, if it is a snapshot or
    /// kcat's metadata.
    brokers: "brokers",
};

pub(crate) const BROKER_OBJECTS: &[Declared] = fields! {
    /// The brokers: a list, a map by id, or a Kafka client's description. A cluster also supplies its rules and topics.
    brokers: "brokerObjects",
};

pub(crate) const CURRENT: &[Declared] = fields! {
    /// The current topics. Any other fact in this input applies too, unless the request gives it.
    current: "current",
};

pub(crate) const LOG_DIRS: &[Declared] = fields! {
    /// Replica sizes and disk capacities, such as the output of kafka-log-dirs. Defaults to those of a snapshot.
    log_dirs: "logDirs",
};

pub(crate) const GROUPS: &[Declared] = fields! {
    /// The consumer groups and their topics. Defaults to those of a snapshot.
    groups: "groups",
};

pub(crate) const VOTERS: &[Declared] = fields! {
    /// The voters of the controller quorum, `[]` if no broker is one, or the output of `kafka-metadata-quorum describe`.
    /// Defaults to those of a snapshot.
    voters: "voters",
};

pub(crate) const RULES: &[Declared] = fields! {
    /// The canary rule: every `interval`th partition of each topic goes to the pod, and all others stay out of it.
    canary: "canary",
    /// Isolation rules besides `canary`. Together they replace the cluster's rules. An empty list alone changes nothing.
    rules: "rules",
};

pub(crate) const RACK_AWARE: &[Declared] = fields! {
    /// Whether replicas are spread over racks. Defaults to true.
    rack_aware: "flag",
};

pub(crate) const MIN_ISR: &[Declared] = fields! {
    /// The `min.insync.replicas` of topics that do not show their own. Defaults to 1.
    min_insync_replicas: "integer",
};

pub(crate) const KAFKA_VERSION: &[Declared] = fields! {
    /// The controller's Kafka release, such as "4.2". Defaults to that of a snapshot, or else the latest known.
    kafka_version: "text",
};

pub(crate) const PLAN: &[Declared] = fields! {
    /// The plan, as text in any format, as data, or as the result of a planner.
    plan: "plan",
    /// Selects one of the two plans in the output of `kafka-reassign-partitions --generate`.
    half: "half",
};

pub(crate) const SELECTION: &[Declared] = fields! {
    /// Selects the brokers of this pod.
    pod: "text",
    /// Selects the brokers in this rack.
    rack: "text",
    /// Selects the brokers with these ids.
    broker_ids: "ids",
};

pub(crate) const MARKS: &[Declared] = fields! {
    /// Brokers that get neither replicas nor leaders, besides those that the inputs record.
    retiring: "ids",
    /// Brokers that lead only if no other replica can, besides those that the inputs record.
    demoted: "ids",
};

pub(crate) const EXPORT: &[Declared] = fields! {
    /// Whether to export a result although it has an error, or although the format leaves out its configs.
    allow_errors: "flag",
};
