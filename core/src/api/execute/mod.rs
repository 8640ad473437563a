//! Reads the requests of the calls that execute plans, deployments and probes.

mod apply;
mod deploy;
mod inputs;
mod probe;
pub(super) mod save_plan;
