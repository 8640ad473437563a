//! Replica sizes, and the disk use of each broker while a plan runs.

pub(super) mod capacity;
pub(super) mod ledger;
pub(super) mod sizes;
