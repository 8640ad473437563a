//! Replica sizes, and the disk use of each broker while a plan runs.

pub(super) mod affected;
pub(super) mod capacity;
pub(super) mod current_use;
mod directories;
pub(super) mod growth;
pub(super) mod hollow;
pub(super) mod large_partition;
pub(super) mod ledger;
pub(super) mod pods;
pub(super) mod projection;
pub(super) mod sizes;
