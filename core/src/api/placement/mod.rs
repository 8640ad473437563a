//! The calls that place topics and export placements.

mod defaults;
pub(super) mod existing;
pub(crate) mod expected;
pub(super) mod explain;
pub(super) mod export;
pub(super) mod flat;
pub(super) mod generate;
pub(super) mod manual;
pub(super) mod place_options;
pub(crate) mod placers;
mod prepared;
pub(super) mod wanted;
