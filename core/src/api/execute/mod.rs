//! Reads the requests of the calls that execute plans and deployments.

mod apply;
mod deploy;
mod inputs;
pub(super) mod save_plan;
