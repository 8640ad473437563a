//! What a replica placer is called for, and all such calls of a topic.

use alloc::{vec, vec::Vec};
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
    /// Returns the specs under a single rule that sends every `interval`th partition to `set`. The interval is at least
    /// 2 and the set is not the first, so no specs join.
    pub(super) fn alternating(partitions: Range<u32>, interval: u32, set: usize) -> Self {
        let Range { start, end } = partitions;
        let end = end.max(start);
        let groups = start / interval..end / interval;
        let mut specs = Vec::with_capacity(2 * groups.len() + 1);
        let confined = vec![groups.end - groups.start];
        let rest = start.max(groups.end * interval);
        specs.extend(groups.flat_map(|group| {
            let (first, matched) = (start.max(group * interval), group * interval + (interval - 1));
            [
                PlacementSpec { start: first, count: matched - first, set: 0 },
                PlacementSpec { start: matched, count: 1, set },
            ]
        }));
        if specs.first().is_some_and(|spec| spec.count == 0) {
            specs.remove(0);
        }
        let mut topic = Self { start, specs, confined };
        topic.add(rest..end, 0);
        topic
    }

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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn alternating_specs_equal_those_built_partition_by_partition() {
        for base in [0, u32::MAX - 30] {
            for interval in [2, 3, 10, u32::MAX] {
                for (start, end) in
                    (0..=30).flat_map(|start| (0..=30).map(move |end| (base + start, base + end)))
                {
                    let mut expected = TopicSpecs { start, specs: Vec::new(), confined: vec![0] };
                    for partition in start..end {
                        let matches = partition % interval == interval - 1;
                        expected.add(partition..partition + 1, if matches { 4 } else { 0 });
                        expected.confined[0] += u32::from(matches);
                    }
                    assert_eq!(
                        TopicSpecs::alternating(start..end, interval, 4),
                        expected,
                        "{start}..{end}, {interval}"
                    );
                }
            }
        }
    }
}
