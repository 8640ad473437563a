//! The calls that check a cluster against its rules.

pub(super) mod current;
pub(super) mod preflight;
mod remedies;
