//! A map whose keys do not change after it has been collected.
//!
//! Each pair of key and value types compiles the insertion, iteration and destruction of a `BTreeMap` again, which adds
//! about 0.6 KB to a gzipped WebAssembly module. A sorted list needs a fraction of that code.

use alloc::vec::Vec;
use core::{borrow::Borrow, mem};
use serde::{Serialize, Serializer};

use crate::sorting::OrderBy as _;

/// Entries sorted by key. As in a `BTreeMap`, the last value that is collected for a key replaces the earlier ones.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SortedMap<K, V>(Vec<(K, V)>);

impl<K, V> SortedMap<K, V> {
    pub(crate) const fn new() -> Self {
        Self(Vec::new())
    }

    pub(crate) const fn len(&self) -> usize {
        self.0.len()
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (&K, &V)> {
        self.0.iter().map(|(key, value)| (key, value))
    }

    pub(crate) fn keys(&self) -> impl Iterator<Item = &K> {
        self.0.iter().map(|(key, _)| key)
    }

    pub(crate) fn values(&self) -> impl Iterator<Item = &V> {
        self.0.iter().map(|(_, value)| value)
    }

    pub(crate) fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        self.0.get(self.index_of(key)?).map(|(_, value)| value)
    }

    pub(crate) fn get_mut<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<&mut V>
    where
        K: Borrow<Q>,
    {
        let index = self.index_of(key)?;
        self.0.get_mut(index).map(|(_, value)| value)
    }

    fn index_of<Q: Ord + ?Sized>(&self, key: &Q) -> Option<usize>
    where
        K: Borrow<Q>,
    {
        self.0.binary_search_by(|(other, _)| other.borrow().cmp(key)).ok()
    }
}

impl<K, V> Default for SortedMap<K, V> {
    fn default() -> Self {
        Self::new()
    }
}

impl<K: Ord, V> From<Vec<(K, V)>> for SortedMap<K, V> {
    fn from(mut entries: Vec<(K, V)>) -> Self {
        entries.order_by(|left, right| left.0.cmp(&right.0));
        // `dedup_by` keeps the earlier entry, so the later value moves there.
        entries.dedup_by(|later, earlier| {
            let is_repeated = later.0 == earlier.0;
            if is_repeated {
                mem::swap(later, earlier);
            }
            is_repeated
        });
        Self(entries)
    }
}

impl<K: Ord, V> FromIterator<(K, V)> for SortedMap<K, V> {
    fn from_iter<I: IntoIterator<Item = (K, V)>>(entries: I) -> Self {
        Vec::from_iter(entries).into()
    }
}

impl<K: Serialize, V: Serialize> Serialize for SortedMap<K, V> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.iter())
    }
}

impl<K, V> IntoIterator for SortedMap<K, V> {
    type Item = (K, V);
    type IntoIter = alloc::vec::IntoIter<(K, V)>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.into_iter()
    }
}

#[cfg(test)]
mod tests {
    use alloc::collections::BTreeMap;

    use super::*;

    proptest::proptest! {
        #[test]
        fn it_has_the_entries_of_a_b_tree(entries in proptest::collection::vec((0..20_u8, 0..=u8::MAX), 0..60)) {
            let expected: BTreeMap<_, _> = entries.iter().copied().collect();
            let map = SortedMap::from(entries);
            assert!(map.iter().eq(&expected));
            for key in 0..=20 {
                assert_eq!(map.get(&key), expected.get(&key));
            }
        }
    }
}
