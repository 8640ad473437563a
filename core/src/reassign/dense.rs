//! Tables indexed by small integers, for the planners' inner loops.

use alloc::vec::Vec;

/// A position in a table. Input limits keep every table below 2^32 rows.
pub(super) type Index = u32;

/// An index that no table has.
pub(super) const NONE: Index = Index::MAX;

pub(super) fn index(position: usize) -> Index {
    Index::try_from(position).unwrap_or(NONE)
}

/// Access that cannot panic: a missing row reads as the default and ignores updates.
pub(super) trait Table<T> {
    fn at(&self, index: Index) -> T
    where
        T: Copy + Default;
    fn update(&mut self, index: Index, change: impl FnOnce(&mut T));
}

impl<T> Table<T> for [T] {
    fn at(&self, index: Index) -> T
    where
        T: Copy + Default,
    {
        self.get(index as usize).copied().unwrap_or_default()
    }

    fn update(&mut self, index: Index, change: impl FnOnce(&mut T)) {
        if let Some(row) = self.get_mut(index as usize) {
            change(row);
        }
    }
}

/// A sparse matrix of counts, such as replicas per topic and broker.
#[derive(Clone, Debug, Default)]
pub(super) struct Tally(pub(super) Vec<Vec<(Index, i32)>>);

impl Tally {
    pub(super) fn new(rows: usize) -> Self {
        Self(alloc::vec![Vec::new(); rows])
    }

    pub(super) fn get(&self, row: Index, column: Index) -> i32 {
        let Some(row) = self.0.get(row as usize) else { return 0 };
        row.binary_search_by_key(&column, |cell| cell.0).map_or(0, |at| row.at(index(at)).1)
    }

    pub(super) fn add(&mut self, row: Index, column: Index, amount: i32) {
        self.0.update(row, |row| match row.binary_search_by_key(&column, |cell| cell.0) {
            Ok(at) => row.update(index(at), |cell| cell.1 += amount),
            Err(at) => row.insert(at, (column, amount)),
        });
    }
}
