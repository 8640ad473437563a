//! How many replicas the partitions of a topic have.

use alloc::{borrow::Cow, collections::BTreeSet, format, string::String, vec::Vec};
use core::fmt::{Display, Formatter, Result};

use super::{PartitionState, TopicState, missing};
use crate::{cluster::BrokerId, error::listed};

/// The partitions of a topic by their number of replicas, shown as `{2: [0], 3: [1, 2]}`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReplicaCounts(Vec<(usize, i32)>);

impl ReplicaCounts {
    /// Creates the counts from pairs of replica count and partition id.
    #[must_use]
    pub fn new(mut counts: Vec<(usize, i32)>) -> Self {
        counts.sort_unstable();
        Self(counts)
    }

    /// Returns the number of distinct replica counts.
    #[must_use]
    pub fn groups(&self) -> usize {
        self.0.chunk_by(|left, right| left.0 == right.0).count()
    }

    /// Returns the lowest count, if there is a partition.
    #[must_use]
    pub fn lowest(&self) -> Option<usize> {
        self.0.first().map(|(count, _)| *count)
    }

    /// Returns the count that most partitions have, and the higher of two such. Those above `min_isr` come first.
    pub(crate) fn usual(&self, min_isr: usize) -> Option<usize> {
        let groups = self.0.chunk_by(|left, right| left.0 == right.0);
        let counts = groups.filter_map(|group| Some((group.first()?.0, group.len())));
        counts
            .max_by_key(|(count, partitions)| (*count.min(&(min_isr + 1)), *partitions))
            .map(|(count, _)| count)
    }

    /// Returns the counts as in `2 in partition 1; 3 in partitions 0, 2`.
    pub(crate) fn in_words(&self) -> String {
        let mut parts = Vec::new();
        for group in self.0.chunk_by(|left, right| left.0 == right.0) {
            let count = group.first().map_or(0, |first| first.0);
            let noun = if group.len() == 1 { "partition" } else { "partitions" };
            parts.push(format!("{count} in {noun} {}", listed(group.iter().map(|(_, id)| id))));
        }
        parts.join("; ")
    }
}

impl Display for ReplicaCounts {
    fn fmt(&self, formatter: &mut Formatter<'_>) -> Result {
        let mut before = "{";
        for group in self.0.chunk_by(|left, right| left.0 == right.0) {
            let count = group.first().map_or(0, |first| first.0);
            write!(formatter, "{before}{count}: [{}]", listed(group.iter().map(|(_, id)| id)))?;
            before = ", ";
        }
        formatter.write_str(if before == "{" { "{}" } else { "}" })
    }
}

impl TopicState {
    /// Returns the replica counts after any reassignments in progress complete.
    #[must_use]
    pub fn replica_counts(&self) -> ReplicaCounts {
        let counts = self.partitions.iter().map(|partition| (partition.target_count(), partition.partition));
        ReplicaCounts::new(counts.collect())
    }
}

impl PartitionState {
    /// Returns the target replicas: the current ones, except those being removed.
    #[must_use]
    #[inline]
    #[cfg_attr(hot_paths, optimize(speed))]
    pub fn target(&self) -> Cow<'_, [BrokerId]> {
        if self.removing.is_empty() {
            return Cow::Borrowed(&self.replicas);
        }
        Cow::Owned(self.remaining_replicas())
    }

    /// Returns the replicas except those being removed. It is apart from `target`, so that loops can inline the usual case.
    #[cold]
    fn remaining_replicas(&self) -> Vec<BrokerId> {
        // A set, as both lists may be as long as a text makes them.
        let removing: BTreeSet<BrokerId> = self.removing.iter().copied().collect();
        self.replicas.iter().filter(|id| !removing.contains(*id)).copied().collect()
    }

    /// Returns the replicas except those being added, or all replicas if none would remain.
    #[must_use]
    pub fn settled(&self) -> Cow<'_, [BrokerId]> {
        if self.adding.is_empty() {
            return Cow::Borrowed(&self.replicas);
        }
        let settled = missing(&self.replicas, &self.adding);
        if settled.is_empty() { Cow::Borrowed(&self.replicas) } else { Cow::Owned(settled) }
    }

    /// Returns the number of target replicas.
    #[must_use]
    pub fn target_count(&self) -> usize {
        self.target().len()
    }
}
