//! `rebalance`: evens out bytes and topics within each pod.

use super::{
    planners::{Purpose, REBALANCE},
    request::ReassignRequest,
};
use crate::{
    analysis::DiskLimits,
    error::Error,
    planning::ruled_cluster::RuledCluster,
    reassign::{Goal, Limits, Reassigned},
    state::{ClusterState, LogDirs},
    value::Value,
};

/// Request for [`rebalance()`].
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct RebalanceRequest(ReassignRequest);

impl RebalanceRequest {
    /// Creates a request with a budget. Without sizes, it balances replica counts.
    #[must_use]
    pub fn new(cluster: RuledCluster, current: ClusterState, limits: Limits) -> Self {
        ReassignRequest::new(cluster, current, Goal::Fix).with_limits(limits).into()
    }

    /// Sets the replica sizes and the disk capacities.
    #[must_use]
    pub fn with_storage(self, log_dirs: LogDirs, disks: DiskLimits) -> Self {
        Self(self.0.with_log_dirs(log_dirs).with_disks(disks))
    }

    /// Reads a request from plain data. It has the fields of a `fix` request.
    ///
    /// # Errors
    /// As [`ReassignRequest::from_value`].
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        ReassignRequest::read(Purpose::Fix, &REBALANCE, request).map(Self)
    }
}

/// Takes everything but the goal.
impl From<ReassignRequest> for RebalanceRequest {
    fn from(request: ReassignRequest) -> Self {
        Self(ReassignRequest { goal: Goal::Fix, ..request })
    }
}

/// Returns a plan that evens out bytes and topics within each pod, within the limits.
///
/// # Errors
/// As [`reassign`](crate::api::reassign()).
pub fn rebalance(request: &RebalanceRequest) -> Result<Reassigned, Error> {
    request.0.plan(true)
}
