//! Reads the fields that several requests share.

pub(super) mod broker_set;
mod cluster;
pub(super) mod inputs;
pub(super) mod object;
pub(super) mod place;
pub(super) mod what_if;
