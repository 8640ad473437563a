//! Compares how brokers with a new build and brokers with the old build serve clients.
//!
//! A driver writes a record to each broker and reads it back, several times a second. Each attempt is one sample. It
//! also reads the offsets of the applications' topics and groups, every few seconds.
//!
//! ```text
//! topic, coordinators ──> the driver's client ──> samples ──> samples, totals, features ──┬─> judge ──> verdict
//! traffic::plan ────────> the driver's reader ──> offsets ──> traffic ────────────────────┘
//! ```
//!
//! `step` runs all of it as a gate on its own. A deployment uses the same parts. What must outlast the recent samples is
//! in `memory`.

mod comparison;
pub(super) mod coordinators;
pub(super) mod features;
mod follower;
pub(super) mod judge;
mod latency;
pub(super) mod memory;
pub(super) mod request;
mod samples;
mod statistics;
pub(super) mod status;
pub(super) mod step;
pub(super) mod step_request;
pub(super) mod topic;
mod totals;
pub(super) mod traffic;
pub(super) mod trial;
pub(super) mod verdict;
