//! Restarts brokers with a new build, canary pod first.
//!
//! ```text
//! gate ──> restart ──> elect ──┬─> gate                                 more brokers in this wave
//!                              ├─> soak ──> approval ──> gate           after the last canary broker
//!                              └─> done
//! ```
//!
//! The gate asks [`rollout`](crate::analysis::rollout()) on fresh state which brokers may restart. After a failure, the
//! same stages run the undo command on the brokers that have the new build.
//!
//! A restart counts only if a snapshot shows it: the broker is down, or it has lost the leadership of a partition that
//! it led as the preferred leader. The second sign outlasts the restart, so one that falls between two snapshots is
//! seen too.

mod begin;
pub(super) mod journal;
pub(super) mod request;
pub(super) mod result;
mod signs;
mod stages;
pub(super) mod step;
