//! An ordered set of replicas. The search mostly asks for the neighbours of a random index, which took a tenth of its time
//! in a `BTreeSet`.

use alloc::{vec, vec::Vec};

use crate::reassign::dense::{Index, Table as _};

/// Sorted lists, each for an equal range of indexes.
#[derive(Clone, Debug)]
pub(super) struct ReplicaSet {
    buckets: Vec<Vec<Index>>,
    shift: u32,
}

impl ReplicaSet {
    /// Creates an empty set for one of `brokers` that share the indexes below `replicas`.
    pub(super) fn new(replicas: usize, brokers: usize) -> Self {
        // The limit bounds the scan of an almost empty set.
        let count = (replicas / brokers.max(1) / 16).clamp(1, 256);
        let shift = replicas.div_ceil(count).next_power_of_two().ilog2();
        Self { buckets: vec![Vec::new(); (replicas >> shift) + 1], shift }
    }

    /// Adds or removes a replica.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(super) fn set(&mut self, replica: Index, is_member: bool) {
        self.buckets.update(replica >> self.shift, |bucket| match bucket.binary_search(&replica) {
            Ok(at) if !is_member => _ = bucket.remove(at),
            Err(at) if is_member => bucket.insert(at, replica),
            _ => {}
        });
    }

    pub(super) fn len(&self) -> usize {
        self.buckets.iter().map(Vec::len).sum()
    }

    pub(super) fn is_empty(&self) -> bool {
        self.buckets.iter().all(Vec::is_empty)
    }

    pub(super) fn iter(&self) -> impl DoubleEndedIterator<Item = &Index> {
        self.buckets.iter().flatten()
    }

    /// Returns the replicas below an index and the others, each starting with the nearest.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(super) fn around(
        &self,
        index: Index,
    ) -> (impl Iterator<Item = &Index>, impl Iterator<Item = &Index>) {
        let (earlier, rest) = self.buckets.split_at(self.buckets.len().min((index >> self.shift) as usize));
        let (own, later) = rest.split_first().map_or((&[][..], rest), |(own, later)| (own, later));
        let (below, above) = own.split_at(own.partition_point(|replica| *replica < index));
        (earlier.iter().flatten().chain(below).rev(), above.iter().chain(later.iter().flatten()))
    }
}

#[cfg(test)]
mod tests {
    use alloc::collections::BTreeSet;

    use super::*;

    #[test]
    fn it_agrees_with_a_btree() {
        let (mut set, mut tree) = (ReplicaSet::new(1000, 3), BTreeSet::new());
        for step in 0..1500 {
            let (replica, is_member) = (step * step % 997, step % 3 > 0);
            set.set(replica, is_member);
            _ = if is_member { tree.insert(replica) } else { tree.remove(&replica) };
            for index in [0, step, replica, Index::MAX] {
                let (below, above) = set.around(index);
                assert!(below.eq(tree.range(..index).rev()) && above.eq(tree.range(index..)));
            }
            assert_eq!((set.len(), set.is_empty()), (tree.len(), tree.is_empty()));
        }
    }
}
