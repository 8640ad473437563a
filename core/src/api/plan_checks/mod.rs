//! The calls that check and compare plans.

pub(super) mod diff;
pub(super) mod validate;
