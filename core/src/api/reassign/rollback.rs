//! `rollback`: the way back from a plan.

use alloc::vec::Vec;

use crate::{
    analysis::{Finding, stale_moves, topics_of},
    api::{
        model::cluster::ClusterModel,
        request::{adapter::adapter, declared::Signature, parts},
    },
    error::{Error, ErrorCode},
    reassign::{self, Rollback},
    state::{ClusterState, Marks, Part, PlacementDetails, Plan, PlanOrigin},
    value::Value,
};

pub(crate) const SIGNATURE: Signature = Signature {
    what: "a rollback request",
    groups: &[parts::CURRENT, parts::PLAN],
    required: &["current", "plan"],
};

impl ClusterModel<'_> {
    /// Returns the plan that undoes `plan`: back to its starting state if it has one, or else to the current assignment.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` without topics, or if the earlier assignment is unknown; `UNKNOWN_TOPIC_OR_PARTITION`.
    pub fn rollback(&self, plan: &Plan) -> Result<Rollback, Error> {
        self.rollback_with(plan, &PlacementDetails::NONE)
    }

    /// Like [`rollback`](Self::rollback), with the details of a saved plan.
    pub(crate) fn rollback_with(&self, plan: &Plan, details: &PlacementDetails) -> Result<Rollback, Error> {
        let details = &*plan.details_or(details)?;
        let mut rollback = reassign::rollback(self.current()?, plan)?;
        let (mut has_begun, mut undoes_something) = (false, plan.entries.is_empty());
        let current = reassign::current_of(self.current()?, &plan.rows())?;
        for ((entry, back), (_, now)) in plan.entries.iter().zip(&mut rollback.plan.entries).zip(current) {
            if let Some(start) = details.start_of(&entry.row()).filter(|it| *now.target() != *it.replicas) {
                back.replicas.clone_from(&start.replicas);
                back.log_dirs = None;
                has_begun = true;
            }
            let names_directory = entry.log_dirs.iter().flatten().any(|dir| dir != "any");
            undoes_something |=
                back.replicas != entry.replicas || names_directory && back.log_dirs != entry.log_dirs;
        }
        if !undoes_something {
            let message = "plan: the cluster already matches it, and it does not say what it started from; use the \
                           topics from before it ran";
            return Err(Error::new(ErrorCode::InvalidRequest, message).with_field("plan"));
        }
        let goal = &details.goal;
        let own = if has_begun { Marks::default().after(goal) } else { Marks::default() };
        let undoing = self.cluster.marks.without(&own).undoing(goal, &rollback.plan);
        // The rollback would also undo whatever has changed these partitions since.
        let mut stale = stale_moves(&plan.rows(), &topics_of(self.current()?), details);
        stale.retain(Finding::is_problem);
        let origin = PlanOrigin::new(plan, &undoing, &self.origin_context(details.throttle)?);
        rollback.plan.origin = PlanOrigin::guarded(origin, &stale);
        rollback.notes.extend(stale.into_iter().next());
        rollback.notes.splice(..0, self.notes_on(&[Part::Topics]));
        rollback.summarize();
        Ok(rollback)
    }
}

adapter! {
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
    /// let plan = Plan::new(vec![PlanEntry { topic: "t".into(), replicas: vec![2, 3], ..PlanEntry::default() }]);
    /// let back = rollback(&RollbackRequest::new(current, plan))?;
    /// assert_eq!(back.plan.entries[0].replicas, [1, 2]);
    /// # Ok::<(), podstripe::Error>(())
    /// ```
    #[derive(Clone, Debug, Default)]
    pub struct RollbackRequest from |model, plan: Plan| {
        facts { current, notes(&[Part::Topics]) }
        /// The plan to undo.
        pub plan: Plan => plan,
    }

    /// Creates a request to undo a plan.
    pub const fn new(current: ClusterState, plan: Plan);
    pub fn from_value() = |base, request| base.with_request(&SIGNATURE, request);
}

/// Returns the rollback for a plan, given the assignment before the plan runs.
///
/// # Errors
/// Returns `UNKNOWN_TOPIC_OR_PARTITION` for a partition that the listing does not show.
pub fn rollback(request: &RollbackRequest) -> Result<Rollback, Error> {
    request.facts().model().rollback(&request.plan)
}
