//! The metadata listings of kcat.

pub(super) mod json;
pub(super) mod text;
