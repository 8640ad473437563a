//! The calls that create, split and undo reassignment plans.

pub(super) mod batches;
pub(super) mod elect;
mod overview;
pub(super) mod planners;
mod pod_risks;
mod questions;
pub(super) mod rebalance;
pub(super) mod request;
pub(super) mod rollback;
