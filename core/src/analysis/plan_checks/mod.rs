//! Checks a reassignment plan before it runs, and compares assignments.

pub(super) mod creation;
pub(super) mod diff;
pub(super) mod directory_moves;
pub(super) mod review;
pub(super) mod unfinishable;
pub(super) mod validate;
