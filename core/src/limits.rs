//! Input size limits, checked before memory is allocated.
//!
//! The limits are well above any cluster that Kafka can run, and low enough for a browser tab.

pub use podstripe_placement::limits::{MAX_BROKERS, MAX_NAME_BYTES};

/// Maximum number of topics per call.
pub const MAX_TOPICS: usize = 100_000;
/// Maximum number of members in a consumer group.
pub const MAX_MEMBERS: usize = 100_000;
/// Maximum number of topic subscriptions across all members of a group.
pub const MAX_SUBSCRIPTIONS: u64 = 10_000_000;
/// Maximum number of new partitions per call.
pub const MAX_PARTITIONS: u64 = 10_000_000;
/// Maximum number of new replicas per call. Each takes four bytes.
pub const MAX_REPLICAS: u64 = 50_000_000;
/// Maximum number of replicas explained per call.
pub const MAX_EXPLAINED: u64 = 100_000;
/// Maximum number of eligible broker ids in an explanation, summed over its specs.
pub const MAX_LISTED: u64 = 5_000_000;
/// Maximum number of seeds that an explanation samples for leader counts.
pub const MAX_SEEDS: u32 = 1_000;
/// Maximum number of isolation rules per call.
pub const MAX_RULES: usize = 1_000;

/// The maximum number of probe samples in one call.
pub const MAX_SAMPLES: usize = 1_000_000;
/// Maximum number of ranges and explicit partition ids per rule.
pub const MAX_RULE_ITEMS: usize = 1_000_000;
/// Maximum number of elementary steps per call (random draws, racks visited, replicas placed): about ten seconds on one
/// core. A request that needs more, such as an interval of 2 over thousands of racks, is rejected up front.
pub const MAX_STEPS: u64 = 4_000_000_000;
/// Maximum size in bytes of a snapshot, of the output of `kafka-log-dirs`, and of an input that is read line by line.
pub const MAX_TEXT_BYTES: usize = 500 << 20;
/// Maximum size in bytes of any other JSON input. Parsing takes up to eleven times as much memory.
pub const MAX_JSON_BYTES: usize = 64 << 20;
/// Maximum number of values (numbers, strings, lists, maps) per request.
pub const MAX_VALUES: u32 = 20_000_000;
/// Maximum nesting depth of lists and maps in a request.
pub const MAX_DEPTH: u32 = 32;
/// Maximum string length in a host that counts UTF-16 code units.
pub const MAX_UTF16_TEXT: usize = 0x1fff_ffe8;

/// The maximum size of a record's value in the rule topic, in bytes.
pub const MAX_RECORD_BYTES: usize = 256 << 10;
/// The maximum number of readings of offsets in one call.
pub const MAX_READINGS: usize = 100_000;

/// The maximum size of a file of topics to create, in bytes.
pub const MAX_TOPIC_FILE_BYTES: usize = 16 << 20;
/// The maximum number of configs of a topic to create.
pub const MAX_TOPIC_CONFIGS: usize = 1_000;
/// The maximum size of a config's value, in bytes. It is that of a string in Kafka's protocol.
pub const MAX_CONFIG_BYTES: usize = 32_767;
/// The most topics, configs and partitions that Kafka's controller creates for one request.
pub(crate) const MAX_REQUEST_RECORDS: usize = 10_000;
