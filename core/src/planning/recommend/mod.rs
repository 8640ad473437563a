//! Chooses the brokers of the canary pod and the canary interval.
//!
//! Planning every choice would take too long, so the search estimates all of them and plans only the best:
//!
//! ```text
//! survey: bytes per broker and interval ──> screen: the best pods of each size ──> search: plan them in order of preference
//! ```
//!
//! The bytes to copy are a sum over the pod's brokers. An ordinary replica on a member has to leave, and a canary replica
//! on a member does not have to arrive. So the cheapest pod is found by sorting. Every figure in the result comes from
//! the planner, never from an estimate.

pub(crate) mod advice;
pub(crate) mod coverage;
pub(crate) mod current;
mod estimate;
mod exposure;
pub(crate) mod files;
mod grid;
mod intervals;
mod overview;
pub(crate) mod properties;
pub(crate) mod result;
mod score;
mod screen;
pub(crate) mod search;
mod strain;
pub(crate) mod survey;
pub(crate) mod trial;
mod verdict;
mod worth;
