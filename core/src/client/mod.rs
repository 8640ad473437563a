//! Canary isolation for producers and consumers.
//!
//! # Purpose
//! Broker isolation protects most partitions from a faulty broker build. A faulty *client* build can still affect every
//! partition, unless clients follow the same split (KIP-1095, future work).
//!
//! # Rules
//! 1. Canary traffic uses a topic's canary partitions (every Nth, as in placement). Other traffic uses the rest.
//! 2. Within its partitions, each client behaves as Kafka does within a topic. In key-preserving mode, a key
//!    instead keeps its default partition, unless that belongs to the other kind of traffic.
//! 3. Traffic that would have no partitions uses the whole topic, and the result includes a note.
//!
//! ```text
//! interval 4         0 1 2 [3] 4 5 6 [7] 8 9
//! canary traffic            0         1           the k-th partition of its set stands for Kafka's partition k
//! other traffic      0 1 2     3 4 5     6 7
//! ```

mod assign;
mod key_growth;
mod key_hash;
mod member;
mod murmur2;
mod partition_set;
mod partitioner;
mod sticky;

pub use assign::{Assigned, AssignedMember, Assignor, ClientRadius, ClientReach, assign};
pub use key_growth::{KeyGrowth, SetGrowth, key_growth};
pub use key_hash::KeyHash;
pub use member::{CanaryMembers, GroupTopic, Member};
pub use murmur2::murmur2;
pub use partition_set::{PartitionSet, Traffic};
pub use partitioner::Partitioner;
pub use sticky::{DEFAULT_BATCH_SIZE, Draw, Sticky};
