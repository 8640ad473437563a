//! Integer arithmetic on counts of records.

use alloc::vec::Vec;

/// Returns the lower median.
pub(super) fn median(values: impl Iterator<Item = u64>) -> Option<u64> {
    let mut values: Vec<u64> = values.collect();
    values.sort_unstable();
    values.get(values.len().checked_sub(1)? / 2).copied()
}

/// Returns `value * above / below`, without overflow.
pub(super) fn scaled(value: u64, above: u64, below: u64) -> u64 {
    (u128::from(value) * u128::from(above) / u128::from(below.max(1))).try_into().unwrap_or(u64::MAX)
}
