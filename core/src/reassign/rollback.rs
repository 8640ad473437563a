//! The way back from a plan.

use alloc::{format, string::String, vec::Vec};
use serde::Serialize;

use crate::{
    analysis::{Overview, Reassignment, located, topics_of},
    cluster::BrokerId,
    error::{Error, ErrorCode, listed},
    findings::{Finding, FindingCode},
    state::{ClusterState, PartitionState, Plan, PlanEntry, Row, TopicState},
    value::brief,
};

/// The rollback of a plan.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Rollback {
    /// The plan that restores the assignment from before the plan, including log directories if known.
    pub plan: Plan,
    /// Notes about the result.
    pub notes: Vec<Finding>,
    /// The rollback in words.
    pub overview: Overview,
}

/// The current partition of each row of a plan, in the plan's order.
///
/// # Errors
/// `UNKNOWN_TOPIC_OR_PARTITION`.
pub(crate) fn current_of<'a>(
    current: &'a ClusterState,
    plan: &[Row<'_>],
) -> Result<Vec<(&'a TopicState, &'a PartitionState)>, Error> {
    let topics = topics_of(current);
    let found = |row: &Row<'_>| {
        located(&topics, row).ok_or_else(|| {
            let name = format!("{}-{}", brief(row.topic), row.partition);
            let message =
                format!("plan: {name} is not in the current assignment, so its replicas are unknown");
            Error::new(ErrorCode::UnknownTopicOrPartition, message).with_field("plan").with_value(&name)
        })
    };
    plan.iter().map(found).collect()
}

/// Returns the replicas of a partition, or those before its reassignment if it has one.
pub(crate) fn original_replicas(now: &PartitionState) -> Vec<BrokerId> {
    if now.is_moving() { Reassignment::of(now).cancelled() } else { now.replicas.clone() }
}

/// A partition as it is; one in reassignment as it was before that.
pub(super) fn way_back(topic: &TopicState, now: &PartitionState) -> PlanEntry {
    let log_dirs = if now.is_moving() { None } else { now.log_dirs.clone() };
    PlanEntry {
        topic: topic.name.clone(),
        partition: now.partition,
        replicas: original_replicas(now),
        log_dirs,
    }
}

/// Returns the rollback of a plan. Partitions being reassigned revert to their original replicas.
///
/// # Errors
/// Returns `UNKNOWN_TOPIC_OR_PARTITION` if a partition is not in the current assignment.
pub fn rollback(current: &ClusterState, plan: &Plan) -> Result<Rollback, Error> {
    let rows = plan.rows();
    let mut back = Rollback::default();
    let mut in_flight: Vec<String> = Vec::new();
    for (topic, now) in current_of(current, &rows)? {
        if now.is_moving() {
            in_flight.push(format!("{}-{}", brief(&topic.name), now.partition));
        }
        back.plan.entries.push(way_back(topic, now));
    }
    if !in_flight.is_empty() {
        let message = format!(
            "being reassigned: {}; run kafka-reassign-partitions --cancel before this plan, or Kafka 4.3 and \
             later may never complete it",
            listed(&in_flight)
        );
        back.notes.push(Finding::note(FindingCode::CancelFirst, message));
    }
    Ok(back)
}
