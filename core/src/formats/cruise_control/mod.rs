//! The files and responses of Cruise Control.

pub(super) mod broker_sets;
pub(super) mod proposals;
pub(super) mod state;
