//! `savePlan`: a plan with the state that it starts from.

use alloc::string::String;

use super::inputs::{error_of_plan, saved_plan_from};
use crate::{
    analysis::{Finding, FindingCode, Proposal, Severity},
    api::{
        model::{
            cluster::ClusterModel,
            options::{Options, Reading},
        },
        request::{
            declared::{Declared, Signature, fields},
            object::missing,
            parts,
        },
    },
    error::Error,
    execute::{ApplyJournal, SavedPlan},
    planning::export::refuse_error,
    state::{ClusterState, PlacementDetails, Plan, PlanOrigin},
    value::{ToJson as _, Top, Value},
};

/// Reads `{plan, current}` and returns the JSON of a [`SavedPlan`](crate::execute::SavedPlan).
///
/// `plan` may be a result of `place`, which needs no `current`. A snapshot also supplies the cluster's id. A planner's
/// plan starts from the assignment that the planner saw, even if `current` has another.
///
/// # Errors
/// Returns `INVALID_REQUEST` or a format error, with the field path; `UNKNOWN_TOPIC_OR_PARTITION`;
/// `EXPORT_REFUSED` for a plan with an error.
pub fn save_plan(request: &Value) -> Result<String, Error> {
    ClusterModel::default().save_plan_from(request)
}

/// Returns whether the rollback that was saved beside a journal must not be taken for that of the request's `plan`.
///
/// It is valid for the journal's plan, for a plan that it reverses, and if it is itself the plan.
#[must_use]
pub fn is_outdated_rollback(rollback: &str, journal: &str, request: &Value) -> bool {
    let read = |plan: &Value| saved_plan_from(&Top::of_text("plan", plan).field()).ok();
    let Some(plan) = request.at("plan").and_then(read) else { return true };
    let has_run = ApplyJournal::from_text(journal).is_ok_and(|it| it.plan_digest() == plan.digest());
    !has_run && read(&Value::Text(rollback.into())).is_none_or(|it| it != plan && !it.undoes(&plan))
}

const FIELDS: &[Declared] = fields! {
    /// A plan, the result of a planner, or a result of `place`, which needs no current topics.
    plan: "savedPlan",
};

pub(crate) const SIGNATURE: Signature = Signature {
    what: "a savePlan request",
    groups: &[FIELDS, parts::CURRENT, parts::EXPORT],
    required: &["plan"],
};

impl Options for SavedPlan {
    fn read(reading: &mut Reading<'_>) -> Result<Self, Error> {
        let field = reading.object.required("plan", "a plan")?;
        let saved = saved_plan_from(&field)?;
        if !reading.object.flag_or("allowErrors", false)? {
            refuse_error(error_of_plan(field.value()).as_deref())?;
        }
        Ok(saved)
    }
}

impl ClusterModel<'_> {
    /// Returns a plan with its starting state as JSON, so that `apply` can detect that it is stale.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` without topics or for an invalid plan; `UNKNOWN_TOPIC_OR_PARTITION`;
    /// `EXPORT_REFUSED` for a plan with an error.
    pub fn save_plan(&self, plan: &Plan) -> Result<String, Error> {
        refuse_error(plan.origin.as_ref().and_then(PlanOrigin::error))?;
        Ok(self.with_starting_state(SavedPlan::new(plan.clone())?)?.to_json())
    }

    /// Like [`save_plan`](Self::save_plan), for a plan with its details, such as a planner's goal.
    ///
    /// # Errors
    /// Returns the errors of [`save_plan`](Self::save_plan) and [`SavedPlan::with_details`].
    pub fn save_plan_with(&self, plan: &Plan, details: &PlacementDetails) -> Result<String, Error> {
        refuse_error(plan.origin.as_ref().and_then(PlanOrigin::error))?;
        let plan = if details.is_creation {
            SavedPlan::creating(plan.clone())
        } else {
            SavedPlan::new(plan.clone())
        };
        Ok(self.with_starting_state(plan?.with_details(details)?)?.to_json())
    }

    pub(crate) fn save_plan_from(&self, request: &Value) -> Result<String, Error> {
        let (model, plan): (_, SavedPlan) = self.with_request(&SIGNATURE, request)?;
        if !Top::new("", request).field().open_object(SIGNATURE.what)?.flag_or("allowErrors", false)? {
            model.refuse_harm(&plan)?;
        }
        Ok(model.with_starting_state(plan)?.to_json())
    }

    /// Rejects a plan from another tool that has an error, because Kafka's tool accepts a saved plan too.
    fn refuse_harm(&self, plan: &SavedPlan) -> Result<(), Error> {
        // A planner has checked its own plan, perhaps with other limits or on the result of an earlier one.
        if plan.has_starting_state() || self.topics().is_none() {
            return Ok(());
        }
        let findings = self.review(Proposal::new(&plan.rows(), &plan.details()), None)?.findings;
        // A later check names a missing partition better.
        let is_harm =
            |it: &&Finding| it.severity == Severity::Error && it.code != FindingCode::UnknownPartition;
        refuse_error(findings.iter().find(is_harm).map(|it| &*it.message))
    }

    fn with_starting_state(&self, plan: SavedPlan) -> Result<SavedPlan, Error> {
        let none = ClusterState::default();
        let state = match self.topics() {
            _ if plan.has_starting_state() => &none,
            Some(state) => state,
            None => return Err(missing("current", "the topics that the plan was made for")),
        };
        plan.starting_from(state, self.details.cluster_id.as_deref())
    }
}
