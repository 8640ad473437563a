//! `apply_step`, `deploy_step` and the probe, driven against a simulated cluster.

mod apply;
mod deploy;
mod deployer;
mod driver;
mod gates;
mod plans;
mod probe;
mod probed_deploy;
mod random_runs;
mod simulator;
mod soaks;
mod stored;
mod undo;
