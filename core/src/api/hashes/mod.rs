//! The calls that compute topic and group hashes (KIP-1101).

pub(super) mod cluster;
pub(super) mod single;
