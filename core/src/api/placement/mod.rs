//! The calls that place topics and export placements.

mod explain;
pub(super) mod export;
pub(super) mod flat;
mod generate;
