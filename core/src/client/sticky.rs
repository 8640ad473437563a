//! Partitions for records without a key: one for a batch's worth of bytes, then the next at random.
//!
//! That is what Kafka's producers do since 3.3 (KIP-794), but for the queues: a producer that sees them prefers partitions
//! whose brokers take records quickly, and that is left out here.

use alloc::vec::Vec;

use super::{PartitionSet, murmur2::positive};

/// The default `batch.size` in bytes.
pub const DEFAULT_BATCH_SIZE: u32 = 16_384;

/// The input for choosing the next partition. The caller supplies the randomness.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Draw {
    /// A random number. Only the lowest 31 bits are used, as in Kafka.
    pub random: i32,
    /// The partitions that have a leader, in the client's order. If `None`, any partition may be chosen.
    pub available: Option<Vec<i32>>,
}

/// The sticky partitioner for one producer's unkeyed records in one topic.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sticky {
    batch_size: u32,
    /// The partition at hand, and the bytes that went there.
    current: Option<(u32, u32)>,
}

impl Sticky {
    /// Creates a partitioner that switches partition after `batch_size` bytes of unkeyed records.
    #[must_use]
    pub const fn new(batch_size: u32) -> Self {
        Self { batch_size, current: None }
    }

    /// Returns the partition for the next record, given its size in bytes. Calls `draw` only when switching partitions.
    ///
    /// # Errors
    /// Returns any error from `draw`. The next call retries it.
    pub fn next<E>(
        &mut self,
        set: &PartitionSet,
        bytes: u32,
        draw: impl FnOnce() -> Result<Draw, E>,
    ) -> Result<u32, E> {
        let (partition, produced) = match self.current.filter(|(_, produced)| *produced < self.batch_size) {
            Some(current) => current,
            None => (pick(set, &draw()?), 0),
        };
        self.current = Some((partition, produced.saturating_add(bytes)));
        Ok(partition)
    }
}

/// One of the available partitions of the set, or of all of them if none is.
fn pick(set: &PartitionSet, draw: &Draw) -> u32 {
    let random = positive(draw.random);
    let ids = draw.available.iter().flatten();
    let usable = || ids.clone().filter_map(|id| u32::try_from(*id).ok()).filter(|id| set.contains(*id));
    let picked = match usable().count() {
        0 => None,
        count => usable().nth(random as usize % count),
    };
    picked.unwrap_or_else(|| set.at(random % set.len().max(1)))
}
