//! The hashes by which a group coordinator sees that a topic has changed (KIP-1101), as Kafka 4.1 and later have them.
//!
//! # Goal
//! A group's epoch is bumped when the hash over its topics differs from the stored one, so the same number has to come
//! out here as in the broker: `org.apache.kafka.coordinator.group.Utils.computeTopicHash` and `computeGroupHash`.
//!
//! # What is hashed
//! XXH3 of 64 bits, seed 0, over bytes that are appended without separators. Numbers are little-endian; a text is its
//! UTF-16 code units of two bytes each, *then* their number:
//!
//! ```text
//! topic      00 | id: most, least | name | number of partitions:i32 | partition | partition | ...
//! partition  id:i32 | length:i32, rack | length:i32, rack | ...       racks sorted by code units
//! group      hash:i64 | hash:i64 | ...                                topics that are there, by name
//! ```
//!
//! A rack thus has its length before and behind it. Racks are one for each replica, with repetitions: a broker that is
//! not registered, or has no rack, gives none. While a partition moves, old and new replicas count together.
//!
//! No topic gives 0, without hashing. This is not what KIP-1101's text says (Murmur3, sums); it is what was released.

use alloc::vec::Vec;
use xxhash_rust::xxh3::{Xxh3Default, xxh3_64};

use super::racks::{RackNames, utf16};
use crate::{
    error::{Error, ErrorCode},
    java::compare_strings,
    sorting::OrderBy as _,
    state::{TopicId, TopicState},
};

/// Checks that all partitions of a topic are present, as hashing requires.
///
/// # Errors
/// Returns `PARTITION_IDS_NOT_CONTIGUOUS` if the ids have a gap or fall short of the partition count.
pub fn check_whole(topic: &TopicState) -> Result<(), Error> {
    let shown = i32::try_from(topic.partitions.len()).unwrap_or(i32::MAX);
    let count = topic.partition_count.unwrap_or(shown).max(shown);
    let mut next = 0;
    for partition in &topic.partitions {
        if partition.partition != next {
            break;
        }
        next += 1;
    }
    if next == count {
        return Ok(());
    }
    Err(Error::new(
        ErrorCode::PartitionIdsNotContiguous,
        format_args!(
            "partition {next} of {count} is missing, so the listing is cut off or filtered; list all its partitions"
        ),
    )
    .with_field("current")
    .with_value(&topic.name)
    .with_topic(&topic.name)
    .with_number("partition", next))
}

/// Returns the hash of a topic. `racks` lists the replica racks of each partition, in partition order.
///
/// ```
/// use podstripe::{analysis::topic_hash, state::TopicId};
/// let id = TopicId { most: 0x1122_3344_5566_7788, least: 0x99aa_bbcc_ddee_ff00 };
/// let racks = [vec!["rack1", "rack0"], vec!["rack1", "rack2"]];
/// assert_eq!(topic_hash(id, "foo", &racks), -1_311_533_173_946_490_848);
/// ```
#[must_use]
pub fn topic_hash(id: TopicId, name: &str, racks: &[Vec<&str>]) -> i64 {
    let known = RackNames::new(racks.iter().flatten().copied());
    let mut hasher = TopicHasher::new(id, name, racks.len());
    let (mut numbers, mut bytes) = (Vec::new(), Vec::new());
    for (partition, racks) in (0..).zip(racks) {
        numbers.clear();
        numbers.extend(racks.iter().map(|rack| known.number(rack)));
        numbers.sort_unstable();
        bytes.clear();
        known.add_partition(partition, &numbers, &mut bytes);
        hasher.add(&bytes);
    }
    hasher.hash()
}

/// Returns the hash of a group from the hashes of its existing subscribed topics, in any order.
///
/// ```
/// use podstripe::analysis::group_hash;
/// assert_eq!(group_hash(&[("foo", 456), ("bar", 123)]), 1_482_712_172_080_382_793);
/// assert_eq!(group_hash(&[]), 0);
/// ```
#[must_use]
pub fn group_hash(hashes: &[(&str, i64)]) -> i64 {
    let mut hashes = hashes.to_vec();
    hashes.order_by(|(left, _), (right, _)| compare_strings(left, right));
    let bytes: Vec<u8> = hashes.iter().flat_map(|(_, hash)| hash.to_le_bytes()).collect();
    if bytes.is_empty() { 0 } else { xxh3_64(&bytes).cast_signed() }
}

/// Hashes a topic partition by partition, in memory that does not grow with them.
#[derive(Clone)]
pub(crate) struct TopicHasher(Xxh3Default);

impl TopicHasher {
    /// The topic, before its first partition.
    pub(crate) fn new(id: TopicId, name: &str, partitions: usize) -> Self {
        let mut hasher = Xxh3Default::new();
        hasher.update(&[0]);
        hasher.update(&id.most.to_le_bytes());
        hasher.update(&id.least.to_le_bytes());
        hasher.update(&utf16(name));
        hasher.update(&i32::try_from(partitions).unwrap_or(i32::MAX).to_le_bytes());
        Self(hasher)
    }

    /// The next partition, as [`Racks::add_partition`](crate::analysis::Racks::add_partition) writes it.
    pub(crate) fn add(&mut self, partition: &[u8]) {
        self.0.update(partition);
    }

    /// The hash.
    pub(crate) fn hash(&self) -> i64 {
        self.0.digest().cast_signed()
    }
}
