//! The summary of a result in words. The command, Python's `print` and Node's `console.log` all show this one.

mod costs;
pub(super) mod summary;
pub(super) mod units;
