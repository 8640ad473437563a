//! Counts what the failure of a pod, a rack or a set of brokers would affect.

pub(super) mod counts;
pub(super) mod disjoint_sets;
pub(super) mod group_coordinators;
pub(super) mod indirect;
mod lost_quorum;
mod overview;
pub(crate) mod report;
pub(super) mod topic_conditions;
pub(super) mod writes;
