//! Finds logs on disk that the cluster metadata does not list (KIP-550).

pub(super) mod missing;
mod overview;
pub(super) mod report;
