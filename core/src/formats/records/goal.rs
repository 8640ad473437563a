//! Reads the goal of a plan.

use super::fields::ids_in;
use crate::{
    error::{Error, ErrorCode},
    state::PlanGoal,
    value::Field,
};

/// Reads a goal.
pub(crate) fn goal_from(field: &Field<'_>) -> Result<PlanGoal, Error> {
    let known = ["empties", "fills", "demotes", "restores", "replicationFactor", "someTopics", "partial"];
    let goal = field.object("a goal", &known)?;
    Ok(PlanGoal {
        empties: ids_in(&goal, "empties")?,
        fills: ids_in(&goal, "fills")?,
        demotes: ids_in(&goal, "demotes")?,
        restores: ids_in(&goal, "restores")?,
        replication_factor: goal.optional_number(
            "replicationFactor",
            i16::MAX.into(),
            ErrorCode::InvalidReplicationFactor,
        )?,
        some_topics: goal.flag_or("someTopics", false)?,
        partial: goal.flag_or("partial", false)?,
    })
}
