//! The summary of a result in words. The command, Python's `print` and Node's `console.log` all show this one.

pub(super) mod summary;
pub(super) mod units;
