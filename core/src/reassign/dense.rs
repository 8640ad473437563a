//! Tables indexed by small integers, for the planners' inner loops.

use alloc::vec::Vec;

/// A position in a table. Input limits keep every table below 2^32 rows.
pub(super) type Index = u32;

/// The index of something that has no row, such as a broker that is not registered.
pub(super) const NONE: Index = Index::MAX;

pub(super) fn index(position: usize) -> Index {
    debug_assert!(position < NONE as usize, "position {position} is over the input limits");
    Index::try_from(position).unwrap_or(NONE)
}

/// Checks that an index is in a table or is [`NONE`]. Tests and fuzzing panic otherwise, and release builds go on.
#[cfg_attr(debug_assertions, track_caller)]
fn check(index: Index, rows: usize) {
    debug_assert!(index == NONE || (index as usize) < rows, "no row {index} in a table of {rows}");
}

/// Access by index. [`NONE`] reads as the default and ignores updates. Any other missing row is a bug; see [`check`].
pub(super) trait Table<T> {
    fn at(&self, index: Index) -> T
    where
        T: Copy + Default;
    fn update(&mut self, index: Index, change: impl FnOnce(&mut T));
}

impl<T> Table<T> for [T] {
    #[cfg_attr(debug_assertions, track_caller)]
    fn at(&self, index: Index) -> T
    where
        T: Copy + Default,
    {
        check(index, self.len());
        self.get(index as usize).copied().unwrap_or_default()
    }

    #[cfg_attr(debug_assertions, track_caller)]
    fn update(&mut self, index: Index, change: impl FnOnce(&mut T)) {
        check(index, self.len());
        if let Some(row) = self.get_mut(index as usize) {
            change(row);
        }
    }
}

/// A sparse matrix of counts, such as replicas per topic and broker.
#[derive(Clone, Debug, Default)]
pub(super) struct Tally(Vec<Row>);

#[derive(Clone, Debug, Default)]
struct Row {
    /// Sorted by column.
    cells: Vec<(Index, i32)>,
    /// A bit for each of the first 64 columns that has a cell. Binary search is slow in WebAssembly.
    present: u64,
}

impl Row {
    /// Returns the position of a cell, or where to insert it.
    fn find(&self, column: Index) -> Result<usize, usize> {
        let Some(bit) = 1_u64.checked_shl(column) else {
            return self.cells.binary_search_by_key(&column, |cell| cell.0);
        };
        let at = (self.present & (bit - 1)).count_ones() as usize;
        if self.present & bit == 0 { Err(at) } else { Ok(at) }
    }
}

impl Tally {
    pub(super) fn new(rows: usize) -> Self {
        Self(alloc::vec![Row::default(); rows])
    }

    /// Returns the columns and counts of each row.
    pub(super) fn rows(&self) -> impl ExactSizeIterator<Item = &[(Index, i32)]> {
        self.0.iter().map(|row| row.cells.as_slice())
    }

    #[cfg_attr(hot_paths, optimize(speed))]
    pub(super) fn get(&self, row: Index, column: Index) -> i32 {
        check(row, self.0.len());
        let Some(row) = self.0.get(row as usize) else { return 0 };
        row.find(column).map_or(0, |at| row.cells.at(index(at)).1)
    }

    #[cfg_attr(hot_paths, optimize(speed))]
    pub(super) fn add(&mut self, row: Index, column: Index, amount: i32) {
        self.0.update(row, |row| match row.find(column) {
            Ok(at) => row.cells.update(index(at), |cell| cell.1 += amount),
            Err(at) => {
                row.cells.insert(at, (column, amount));
                row.present |= 1_u64.checked_shl(column).unwrap_or(0);
            }
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn none_has_no_row() {
        let mut table = [7];
        table.update(NONE, |row| *row = 8);
        assert_eq!((table, table.at(NONE)), ([7], 0));
    }

    #[test]
    #[cfg_attr(debug_assertions, should_panic = "no row 1 in a table of 1")]
    fn reading_a_missing_row_fails_in_debug_builds() {
        assert_eq!([7].at(1), 0);
    }

    #[test]
    #[cfg_attr(debug_assertions, should_panic = "no row 1 in a table of 1")]
    fn updating_a_missing_row_fails_in_debug_builds() {
        let mut table = [7];
        table.update(1, |row| *row = 8);
        assert_eq!(table, [7]);
    }
}
