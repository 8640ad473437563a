//! The summary of a result in words. The command, Python's `print` and Node's `console.log` all show this one.

pub(super) mod costs;
pub(super) mod disks;
pub(super) mod figures;
pub(super) mod line;
pub(super) mod problems;
pub(super) mod summary;
mod text;
pub(super) mod units;
