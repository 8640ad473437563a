//! Compares how brokers with a new build and brokers with the old build serve a client.
//!
//! A driver writes a record to each broker and reads it back, several times a second. Each attempt is one sample.
//!
//! ```text
//! topic ──> the driver's client ──> samples ──> judge ──> verdict
//! ```
//!
//! `topic` decides where the client writes, `judge` decides what the samples mean, and `step` runs both as a gate on
//! its own. A deployment uses the same two parts.

pub(super) mod judge;
mod latency;
pub(super) mod request;
mod statistics;
pub(super) mod step;
pub(super) mod topic;
pub(super) mod verdict;
