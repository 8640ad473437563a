//! Cluster size limits, checked before memory is allocated.

/// Maximum number of brokers, well above any cluster that Kafka can run.
pub const MAX_BROKERS: usize = 100_000;
/// Maximum size in bytes of a rack or pod name, as in Kafka's protocol.
pub const MAX_NAME_BYTES: usize = 32_767;
