//! Computes the topic and group hashes of KIP-1101.

pub(super) mod hasher;
mod overview;
pub(super) mod racks;
pub(super) mod report;
