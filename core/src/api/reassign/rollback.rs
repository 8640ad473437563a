//! `rollback`: the way back from a plan.

use alloc::vec::Vec;

use crate::{
    api::request::{
        inputs::{half_from, plan_from_input, state_from_input},
        object::requested,
    },
    error::Error,
    reassign::{self, Rollback},
    state::{ClusterState, Plan},
    value::{Note, Value},
};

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
        requested(request, "a rollback request", &[&["current", "plan", "half"]], |object| {
            let mut notes = Vec::new();
            let current = state_from_input(&object.required("current", "the current topics")?, &mut notes)?;
            let plan = plan_from_input(&object.required("plan", "a plan")?, half_from(&object)?, &mut notes)?;
            Ok(Self { current, plan, notes })
        })
    }
}

/// Returns the rollback for a plan, given the assignment before the plan runs.
///
/// # Errors
/// Returns `UNKNOWN_TOPIC_OR_PARTITION` for a partition that the listing does not show.
pub fn rollback(request: &RollbackRequest) -> Result<Rollback, Error> {
    let mut back = reassign::rollback(&request.current, &request.plan)?;
    back.notes.splice(0..0, request.notes.iter().cloned());
    Ok(back)
}
