//! Reads the goal of a plan.

use alloc::vec::Vec;

use crate::{
    cluster::BrokerId,
    error::{Error, ErrorCode},
    limits::MAX_BROKERS,
    state::PlanGoal,
    value::{Field, Object},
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

/// Reads an optional list of broker ids.
pub(crate) fn ids_in(object: &Object<'_>, name: &'static str) -> Result<Vec<BrokerId>, Error> {
    object.get(name)?.map_or(Ok(Vec::new()), |ids| ids.ids("broker ids", MAX_BROKERS))
}
