//! Decides which requests are left to create the partitions of a plan. `apply` and Node's `create` both send these.

use alloc::{format, string::String, vec::Vec};

use super::action::{ActionKind, ClusterAction, MAX_NEW_PARTITIONS};
use crate::{
    analysis::{Creation, Finding, FindingCode, Judge, Severity, Topics, split},
    error::{Error, listed},
    planning::place::desired::is_same,
    state::{ClusterState, PlacementDetails, Row},
};

/// The part of a plan that the cluster lacks.
#[derive(Default)]
pub(crate) struct Remaining<'a> {
    pub(crate) creations: Vec<Creation<'a>>,
    /// The topics of a file that have meanwhile become as declared, although with other replicas. Sorted.
    pub(crate) settled: Vec<&'a str>,
}

impl<'a> Remaining<'a> {
    /// Compares the sorted rows of new partitions with the cluster.
    pub(crate) fn of(
        rows: &'a [Row<'a>],
        details: &'a PlacementDetails,
        current: Option<&'a ClusterState>,
        judge: &Judge<'_>,
    ) -> Result<Self, Error> {
        let mut remaining = Self::default();
        for creation in split(rows, &Topics::named_in(rows, current), details, true).0 {
            if details.is_desired_state && is_as_declared(&creation, judge)? {
                remaining.settled.push(creation.topic);
            } else {
                remaining.creations.push(creation);
            }
        }
        Ok(remaining)
    }

    /// Returns the info about the settled topics, if there are any.
    pub(crate) fn finding(&self) -> Option<Finding> {
        let message =
            format!("already as declared, with other replicas than planned: {}", listed(&self.settled));
        (!self.settled.is_empty()).then(|| Finding::new(FindingCode::NoOp, Severity::Info, message))
    }
}

/// Returns whether a topic is known to have the planned counts and configs, and to follow the rules.
fn is_as_declared(creation: &Creation<'_>, judge: &Judge<'_>) -> Result<bool, Error> {
    let Some((topic, last)) = creation.existing.zip(creation.rows.last()) else { return Ok(false) };
    let has_config = |(name, wanted): &(String, String)| {
        topic
            .any_config(name)
            .map_or(topic.configs.is_some() && is_same("", wanted), |value| is_same(value, wanted))
    };
    if topic.known_partition_count() != last.partition.checked_add(1)
        || !creation.details.configs.iter().all(has_config)
    {
        return Ok(false);
    }
    for now in topic.partitions.iter().rev().take(creation.rows.len()) {
        let replicas = now.target();
        let set = judge.set_for(creation.topic, now.partition)?;
        if replicas.len() != last.replicas.len() || !judge.misplaced(set, &replicas).is_empty() {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Returns the requests for one topic, in order. It has several only if it exceeds the limit of one request.
pub(crate) fn requests_for(creation: &Creation<'_>) -> Vec<ClusterAction> {
    let mut actions = Vec::new();
    for rows in creation.rows.chunks(MAX_NEW_PARTITIONS) {
        let Some(first) = rows.first() else { continue };
        let is_new = first.partition == 0;
        let kind = if is_new { ActionKind::CreateTopic } else { ActionKind::AddPartitions };
        let mut action = ClusterAction::on(kind, first.topic, first.partition);
        action.assignment = rows.iter().map(|row| row.replicas.into()).collect();
        if is_new {
            action.configs = creation.details.configs.iter().cloned().collect();
        }
        actions.push(action);
    }
    actions
}
