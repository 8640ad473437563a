//! The clients' side of a canary: who produces to canary partitions, and who reads them.
//!
//! # Why
//! Isolated brokers keep a bad broker build from most partitions. A bad *client* build reaches whatever its records and
//! subscriptions reach, which is every partition, unless the clients keep to the same split (KIP-1095, future work).
//!
//! # Rules
//! 1. Canary traffic uses the canary partitions of a topic, all other traffic the others. Which these are, the rule of the
//!    placement says: every Nth partition.
//! 2. Within its partitions each client does exactly what Kafka does within a topic. In key-preserving mode a key
//!    instead keeps the partition that the stock partitioner gives it, unless that belongs to the other traffic.
//! 3. Where one kind of traffic would have no partition at all, it uses the whole topic, and the answer says so.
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
