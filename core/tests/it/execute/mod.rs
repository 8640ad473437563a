//! `apply_step`, `deploy_step` and the probe, driven against a simulated cluster.

mod applications;
mod apply;
mod blocked_writes;
mod deploy;
mod deployer;
mod driver;
mod gates;
mod holds;
mod lease;
mod pacing;
mod plans;
mod probe;
mod probed_deploy;
mod random_runs;
mod recovery;
mod simulator;
mod slow_consumers;
mod soaks;
mod stalls;
mod stops;
mod stored;
mod traces;
mod traffic;
mod undo;
mod watched_deploy;
