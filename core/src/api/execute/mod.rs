//! Reads the requests of the calls that execute plans, deployments and probes.

pub(super) mod apply;
pub(super) mod deploy;
mod inputs;
pub(super) mod probe;
pub(super) mod save_plan;
