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
//! | `track`, `watch` | Pass each reading to those three, for one topic and for all |
//! | `verdict`, `result` | Sum up their findings |

mod arithmetic;
pub(in crate::execute) mod baseline;
pub(in crate::execute) mod plan;
mod readers;
pub(in crate::execute) mod reading;
pub(in crate::execute) mod result;
mod track;
pub(super) mod verdict;
pub(in crate::execute) mod watch;
mod writes;
