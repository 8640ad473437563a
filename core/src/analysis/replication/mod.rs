//! Estimates how much a new replica copies, and for how long.

pub(super) mod copy_time;
pub(super) mod follower;
pub(super) mod throttle;
