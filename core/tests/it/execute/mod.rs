//! `apply_step` and `deploy_step`, driven against a simulated cluster.

mod apply;
mod deploy;
mod driver;
mod plans;
mod random_runs;
mod simulator;
