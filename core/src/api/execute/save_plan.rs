//! `savePlan`: a plan with the state that it starts from.

use alloc::{string::String, vec::Vec};

use super::inputs::saved_plan_from;
use crate::{
    api::request::{
        inputs::{cluster_id_from, state_from_input},
        object::requested,
    },
    error::Error,
    value::{ToJson as _, Value},
};

/// Reads `{plan, current}` and returns the JSON of a [`SavedPlan`](crate::execute::SavedPlan).
///
/// `plan` may be a result of `place`, which needs no `current`. A snapshot also supplies the cluster's id.
///
/// # Errors
/// Returns `INVALID_REQUEST` or a format error, with the field path; `UNKNOWN_TOPIC_OR_PARTITION`.
pub fn save_plan(request: &Value) -> Result<String, Error> {
    requested(request, "a savePlan request", &[&["plan", "current"]], |object| {
        let plan = saved_plan_from(&object.required("plan", "a plan")?)?;
        let current = object.get("current")?;
        let cluster_id = current.as_ref().map(cluster_id_from).transpose()?.flatten();
        let state = match current {
            _ if plan.has_starting_state() => crate::state::ClusterState::default(),
            Some(current) => state_from_input(&current, &mut Vec::new())?,
            None => return Err(object.missing("current", "the topics that the plan was made for")),
        };
        Ok(plan.starting_from(&state, cluster_id.as_deref())?.to_json())
    })
}
