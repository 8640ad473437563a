//! The cluster model, of which every report and planner is a method.
//!
//! ```text
//! inputs in any format ── load ──┐
//! the fields of a request ─ read ┼─> ClusterModel ── audit(&AuditOptions) ──> Audit
//! AuditRequest ───────── borrows ┘
//! ```

pub(super) mod carried;
pub(super) mod cluster;
pub(super) mod load;
pub(super) mod merger;
pub(super) mod options;
mod projection;
mod read;
mod saved;
mod source;
mod unknowns;
