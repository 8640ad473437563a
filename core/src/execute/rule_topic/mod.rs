//! The topic in which a cluster keeps its rule and its lease. internals/formats.md describes the format.
//!
//! The topic has one partition and is compacted, so no decision may depend on a record that a later one with the same
//! key has replaced.

pub(super) mod layout;
pub(super) mod lease;
mod lease_record;
pub(super) mod log;
pub(super) mod mark;
pub(super) mod publication;
pub(super) mod setup;
