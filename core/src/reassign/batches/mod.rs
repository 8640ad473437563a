//! Splits a plan into batches that run one after another.

pub(super) mod limits;
mod schedule;
pub(super) mod split;
