//! Whole placements: places topics, explains the result, and proposes or compares assignments.
//!
//! [`api`](crate::api) reads the requests and re-exports the public items.

pub(crate) mod compare;
pub(crate) mod explain;
pub(crate) mod export;
pub(crate) mod generate;
pub(crate) mod place;
pub(crate) mod recommend;
pub(crate) mod ruled_cluster;
