//! Reads the requests of the calls that execute plans, deployments and probes, and that use the rule topic.

pub(super) mod apply;
pub(super) mod create;
pub(super) mod deploy;
mod enforce;
mod inputs;
mod inspections;
pub(super) mod lease;
mod offsets;
pub(super) mod probe;
pub(super) mod publish;
mod publish_risks;
pub(super) mod save_plan;
