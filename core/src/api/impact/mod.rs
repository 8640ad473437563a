//! The calls that estimate the cost of a plan.

pub(super) mod copy_time;
pub(super) mod follower_start;
pub(super) mod other_changes;
pub(super) mod partition_logs;
pub(super) mod report;
pub(super) mod request;
