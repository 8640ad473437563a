//! The calls that parse and write files and tool output.

pub(super) mod brokers;
pub(super) mod convert;
mod declared_pods;
mod described_brokers;
mod log_readings;
pub(super) mod merge;
pub(super) mod metadata;
pub(super) mod snapshot;
