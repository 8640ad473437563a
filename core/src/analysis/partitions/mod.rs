//! The per-partition decisions that all reports share: health, eligibility and reassignment.

pub(super) mod blocked_writes;
pub(super) mod checks;
pub(super) mod condition;
pub(super) mod coordinators;
pub(super) mod feasibility;
pub(super) mod judge;
pub(super) mod min_isr;
pub(super) mod outage;
pub(super) mod rack_moves;
pub(super) mod reassignment;
pub(super) mod unhealthy;
pub(super) mod walk;
