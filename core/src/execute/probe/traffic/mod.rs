//! Judges a build by the applications' own traffic, from offsets alone.
//!
//! A topic's partitions on brokers with the old build are the control for its partitions on brokers with the new one.
//!
//! | Module | Job |
//! |---|---|
//! | `plan` | Chooses the partitions to read |
//! | `reading` | The offsets that a driver has read |
//! | `baseline` | Each partition's writes before the first restart |
//! | `writes` | Finds writes that stop or fall |
//! | `readers` | Finds groups that stop advancing, and transactions that stay open |
//! | `watch` | Passes each reading to those three |
//! | `verdict` | Sums up their findings |

pub(in crate::execute) mod baseline;
pub(in crate::execute) mod plan;
mod readers;
pub(in crate::execute) mod reading;
pub(in crate::execute) mod verdict;
pub(in crate::execute) mod watch;
mod writes;

/// Returns the lower median.
fn median(values: impl Iterator<Item = u64>) -> Option<u64> {
    let mut values: alloc::vec::Vec<u64> = values.collect();
    values.sort_unstable();
    values.get(values.len().checked_sub(1)? / 2).copied()
}

/// Returns `value * above / below`, without overflow.
fn scaled(value: u64, above: u64, below: u64) -> u64 {
    (u128::from(value) * u128::from(above) / u128::from(below.max(1))).try_into().unwrap_or(u64::MAX)
}
