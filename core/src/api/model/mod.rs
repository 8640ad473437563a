//! The cluster model, of which every report and planner is a method.
//!
//! ```text
//! inputs and arguments ── read ──> ClusterFacts ── merge, resolve ──> build ──> ClusterModel ── audit(&AuditOptions)
//! AuditRequest ─────────────────────────────────── borrows ─────────────────────────┘
//! ```

mod build;
pub(super) mod cluster;
mod leader_canary;
pub(super) mod load;
pub(super) mod new_brokers;
pub(super) mod options;
mod projection;
pub(super) mod read;
mod saved;
mod stopped_brokers;
pub(super) mod tables;
pub(super) mod unknowns;
