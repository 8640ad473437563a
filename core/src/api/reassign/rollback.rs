//! `rollback`: the way back from a plan.

use alloc::vec::Vec;

use crate::{
    api::{
        model::cluster::ClusterModel,
        request::{declared::Signature, parts},
    },
    error::Error,
    reassign::{self, Rollback},
    state::{ClusterState, Part, Plan},
    value::{Note, Value},
};

pub(crate) const SIGNATURE: Signature = Signature {
    what: "a rollback request",
    groups: &[parts::CURRENT, parts::PLAN],
    required: &["current", "plan"],
};

impl ClusterModel<'_> {
    /// Returns the plan that restores the current assignment after `plan` has run.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` without topics; `UNKNOWN_TOPIC_OR_PARTITION`.
    pub fn rollback(&self, plan: &Plan) -> Result<Rollback, Error> {
        let mut rollback = reassign::rollback(self.current()?, plan)?;
        rollback.notes.splice(..0, self.notes_on(&[Part::Topics]));
        Ok(rollback)
    }
}

/// Request for [`rollback()`].
///
/// ```
/// use podstripe::{
///     api::{RollbackRequest, rollback},
///     state::{ClusterState, PartitionState, Plan, PlanEntry, TopicState},
/// };
///
/// let partitions = vec![PartitionState { replicas: vec![1, 2], ..PartitionState::default() }];
/// let current = ClusterState { topics: vec![TopicState { name: "t".into(), partitions, ..TopicState::default() }] };
/// let plan = Plan { entries: vec![PlanEntry { topic: "t".into(), replicas: vec![2, 3], ..PlanEntry::default() }] };
/// let back = rollback(&RollbackRequest::new(current, plan))?;
/// assert_eq!(back.plan.entries[0].replicas, [1, 2]);
/// # Ok::<(), podstripe::Error>(())
/// ```
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct RollbackRequest {
    /// The current topics.
    pub current: ClusterState,
    /// The plan to undo.
    pub plan: Plan,
    /// Notes from parsing the inputs, copied to the result.
    pub notes: Vec<Note>,
}

impl RollbackRequest {
    /// Creates a request to undo a plan.
    #[must_use]
    pub const fn new(current: ClusterState, plan: Plan) -> Self {
        Self { current, plan, notes: Vec::new() }
    }

    /// Reads a request from plain data: `current` and `plan`, which may be text or plain data, and `half`.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` or a format error, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        let base = ClusterModel::default();
        let (mut model, plan) = base.with_request(&SIGNATURE, request)?;
        Ok(Self { current: model.take_topics()?, plan, notes: model.notes_on(&[Part::Topics]) })
    }
}

/// Returns the rollback for a plan, given the assignment before the plan runs.
///
/// # Errors
/// Returns `UNKNOWN_TOPIC_OR_PARTITION` for a partition that the listing does not show.
pub fn rollback(request: &RollbackRequest) -> Result<Rollback, Error> {
    ClusterModel::of(None, Some(&request.current), &request.notes).rollback(&request.plan)
}
