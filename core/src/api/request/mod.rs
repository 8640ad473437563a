//! Reads the fields that several requests share.

pub(super) mod adapter;
pub(super) mod broker_set;
pub(super) mod declared;
pub(super) mod inputs;
pub(super) mod object;
pub(super) mod parts;
pub(super) mod place;
pub(super) mod result_texts;
pub(super) mod what_if;
mod written_plan;
