//! Groups findings by root cause and suggests a fix for each.

pub(super) mod grouping;
pub(super) mod messages;
pub(super) mod remedy;
