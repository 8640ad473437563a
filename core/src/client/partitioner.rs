//! Which partition each record goes to that one producer sends to one topic.

use super::{Draw, KeyHash, PartitionSet, Sticky, Traffic, key_growth::moved};
use crate::{analysis::Share, placement::CanarySpec};

/// Kafka's default partitioner for one topic, restricted to the partitions of one kind of traffic.
///
/// ```
/// use podstripe::{client::{PartitionSet, Partitioner, Traffic}, placement::CanarySpec};
/// let canary = CanarySpec { interval: 10, ..CanarySpec::default() };
/// let of = |traffic| Partitioner::new(PartitionSet::new(20, &canary, traffic), 16_384, true);
/// assert_eq!(of(Traffic::Canary).for_key(b"order-1"), 19);
/// assert_eq!(of(Traffic::Other).for_key(b"order-1"), 6);
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Partitioner {
    set: PartitionSet,
    sticky: Sticky,
    hash: KeyHash,
    preserve_keys: bool,
}

impl Partitioner {
    /// Creates a partitioner that switches partition after `batch_size` bytes of unkeyed records.
    ///
    /// With `preserve_keys`, a key keeps its stock partition if that is in `set`. Otherwise keys are hashed over `set`,
    /// which moves most of them. That was the default until version 0.7.
    #[must_use]
    pub const fn new(set: PartitionSet, batch_size: u32, preserve_keys: bool) -> Self {
        Self { set, sticky: Sticky::new(batch_size), hash: KeyHash::Murmur2, preserve_keys }
    }

    /// Sets the key hash. The default is murmur2.
    #[must_use]
    pub const fn with_hash(mut self, hash: KeyHash) -> Self {
        self.hash = hash;
        self
    }

    /// Returns the partition that the stock partitioner with the same hash gives a key.
    pub(crate) fn stock_partition(&self, key: &[u8]) -> u32 {
        self.hash.of(key) % self.set.partitions().max(1)
    }

    /// Returns the share of all keys that this partitioner maps differently from that stock partitioner.
    pub(crate) fn moved_keys(&self) -> Share {
        let partitions = self.set.partitions();
        if self.preserve_keys {
            return Share { part: (partitions - self.set.len()).into(), whole: partitions.into() };
        }
        moved(&PartitionSet::new(partitions, &CanarySpec::default(), Traffic::Other), &self.set)
    }

    /// Returns the partitions in use.
    #[must_use]
    pub const fn set(&self) -> &PartitionSet {
        &self.set
    }

    /// Returns the partition for a key, whether or not that partition has a leader.
    #[must_use]
    pub fn for_key(&self, key: &[u8]) -> u32 {
        let mut hash = self.hash.of(key);
        if self.preserve_keys {
            let stock = hash % self.set.partitions().max(1);
            if self.set.contains(stock) {
                return stock;
            }
            // The redirected hashes share a few residues, so without rehashing they would miss some partitions.
            hash = KeyHash::Murmur2.of(&hash.to_be_bytes());
        }
        self.set.at(hash % self.set.len().max(1))
    }

    /// Returns the partition for the next record. For unkeyed records, see [`Sticky::next`].
    ///
    /// # Errors
    /// Returns any error from `draw`, which is called for some unkeyed records.
    pub fn next<E>(
        &mut self,
        key: Option<&[u8]>,
        bytes: u32,
        draw: impl FnOnce() -> Result<Draw, E>,
    ) -> Result<u32, E> {
        match key {
            Some(key) => Ok(self.for_key(key)),
            None => self.sticky.next(&self.set, bytes, draw),
        }
    }
}
