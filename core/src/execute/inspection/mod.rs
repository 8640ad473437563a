//! Compares each restarted broker with its former self: its configs, its rack and the records of its replicas.
//!
//! ```text
//! work ──> the driver's reader ──> reading ──> history ──┬─> configs, guards ──┬─> report
//!                                                        └─> retention, logs ──┘
//! ```
//!
//! A deployment keeps the `history` in its journal. A probe takes it from its baseline. `apply` has no former state, so
//! `successors` compares replicas with their leaders.

mod configs;
mod defaults;
mod guards;
pub(super) mod history;
mod log;
mod logs;
pub(super) mod reading;
pub(super) mod report;
pub(super) mod restart;
mod retention;
pub(super) mod successors;
pub(super) mod work;
