//! The calls that measure or limit the effect of a bad build.

mod compare;
pub(super) mod request;
pub(super) mod rollout;
