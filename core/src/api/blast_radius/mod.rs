//! The calls that measure or limit the effect of a bad build.

pub(super) mod can_restart;
pub(super) mod compare;
pub(super) mod request;
pub(super) mod rollout;
