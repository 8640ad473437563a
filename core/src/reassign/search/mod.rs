//! Chooses among the plans that have the fewest moves, by local search.
//!
//! A [`board::Board`] holds the replicas that a plan may move. `fill` constructs a first plan on it, and
//! `improve` then applies steps of one or two relocations that lower the [`cost::Cost`]. Candidates are sampled from a
//! stream with a fixed seed, over a canonical order, so the result depends on neither chance nor the order of the input.
//! A search ends when it gains little. `rebalance` uses the board without sampling.

mod bands;
pub(super) mod board;
mod cost;
mod counts;
pub(super) mod fill;
pub(super) mod improve;
mod progress;
pub(super) mod racks;
pub(super) mod rebalance;
pub(super) mod removals;
mod replica_set;
pub(super) mod setup;
mod shortage;
