//! What a replica placer is called for, and all such calls of a topic.

use alloc::vec::Vec;
use core::ops::Range;

/// Consecutive partitions over one set of brokers: one call of the replica placer (Kafka's `PlacementSpec`).
///
/// ```
/// use podstripe_placement::placement::PlacementSpec;
/// // partitions 18 and 19, on the brokers of the first set
/// let spec = PlacementSpec { start: 18, count: 2, set: 0 };
/// assert_eq!(spec.end(), 20);
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PlacementSpec {
    /// The id of the first partition.
    pub start: u32,
    /// The number of partitions.
    pub count: u32,
    /// The set of brokers, as an index into [`Eligibility::sets`](super::Eligibility::sets). A replica placer receives
    /// the set itself and ignores this field.
    pub set: usize,
}

impl PlacementSpec {
    /// Returns the id after the last partition.
    #[must_use]
    pub const fn end(&self) -> u32 {
        self.start.saturating_add(self.count)
    }
}

/// The placement specs of a topic.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TopicSpecs {
    /// The id of the first partition.
    pub start: u32,
    /// The specs, ascending, without a gap.
    pub specs: Vec<PlacementSpec>,
    /// How many of the partitions each rule matches, in the order of
    /// [`Eligibility::active_rules`](super::Eligibility::active_rules).
    pub confined: Vec<u32>,
}

impl TopicSpecs {
    /// Adds partitions at the end. They join the last spec if they have its set.
    pub(super) fn add(&mut self, partitions: Range<u32>, set: usize) {
        let count = partitions.end.saturating_sub(partitions.start);
        match self.specs.last_mut() {
            _ if count == 0 => {}
            Some(last) if last.set == set => last.count += count,
            _ => self.specs.push(PlacementSpec { start: partitions.start, count, set }),
        }
    }

    /// Returns the number of partitions.
    #[must_use]
    pub fn partitions(&self) -> u32 {
        self.specs.iter().map(|spec| spec.count).sum()
    }
}
