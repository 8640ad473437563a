//! Audits a cluster: health, isolation, rack spread and balance.

pub(super) mod broker_tally;
pub(super) mod health;
pub(super) mod isolation;
pub(super) mod relief;
pub(super) mod report;
mod skews;
pub(super) mod throttles;
pub(super) mod weak_spots;
