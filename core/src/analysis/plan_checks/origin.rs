//! Checks that a saved plan meets the cluster and the state that it was made for.

use alloc::{format, string::String, vec::Vec};

use super::severities::unless_accepted;
use crate::{
    analysis::{Finding, FindingCode, Severity, Topics, located, partitions::checks::About},
    cluster::{Broker, BrokerId},
    placement::IsolationRules,
    state::{PartitionState, PlacementDetails, Published, Row, missing},
    value::{ToJson as _, brief},
};

pub(crate) const RECREATED: &str = "its topic was deleted and created again";

/// Returns an error if a plan or journal names another cluster.
pub(crate) fn other_cluster(what: &str, expected: &str, actual: &str) -> Option<Finding> {
    let message = format_args!(
        "the {what} belongs to cluster {}, but this cluster is {}; check the bootstrap address",
        brief(expected),
        brief(actual)
    );
    (expected != actual).then(|| Finding::new(FindingCode::WrongCluster, Severity::Error, message))
}

/// Returns a finding if the cluster's own rule is unknown, or differs from that of a run.
pub(crate) fn other_rule(
    published: &Published,
    brokers: &[Broker],
    rules: &IsolationRules,
    is_accepted: bool,
) -> Option<Finding> {
    let (code, message) = if let Some(problem) = &published.problem {
        (FindingCode::RuleUnknown, format!("the cluster's rule is unknown: {problem}"))
    } else {
        (FindingCode::RuleConflict, published.difference(brokers, rules)?)
    };
    Some(Finding::new(code, unless_accepted(is_accepted), message))
}

/// Describes a partition that is neither at the start of its change, nor on the way, nor at the target. `from` is empty
/// for a partition to create.
pub(crate) fn staleness(now: &PartitionState, from: &[BrokerId], target: &[BrokerId]) -> Option<String> {
    if now.is_moving() {
        let other = now.target();
        (!is_same_set(&other, target)).then(|| format!("someone else is moving it to {}", other.to_json()))
    } else if now.replicas == target || now.replicas == from {
        None
    } else if from.is_empty() {
        Some(format!("it already exists, and its replicas are {}", now.replicas.to_json()))
    } else {
        Some(format!(
            "its replicas are {}, but the plan starts from {}",
            now.replicas.to_json(),
            from.to_json()
        ))
    }
}

/// Reports each move whose partition has changed since the plan was saved. It is an error if the plan would undo
/// another move, and not only a change of order.
pub(crate) fn stale_moves(
    moves: &[Row<'_>],
    topics: &Topics<'_>,
    details: &PlacementDetails,
) -> Vec<Finding> {
    let mut findings = Vec::new();
    for row in moves {
        let Some(start) = details.start_of(row) else { continue };
        let Some((topic, now)) = located(topics, row) else { continue };
        let mut about = About { row, findings: &mut findings };
        if start.topic_id.as_deref().zip(topic.id.as_deref()).is_some_and(|(saved, id)| saved != id) {
            about.add(FindingCode::PlanStale, Severity::Error, RECREATED, &[]);
        } else if let Some(change) = staleness(now, &start.replicas, row.replicas) {
            // Some tools show the plan's own move only as the old and the new replicas together.
            let during = [&start.replicas, row.replicas].concat();
            let is_harmless = !now.is_moving()
                && [&start.replicas, row.replicas, &during].iter().any(|ids| is_same_set(&now.replicas, ids));
            about.add(
                FindingCode::PlanStale,
                if is_harmless { Severity::Info } else { Severity::Error },
                change,
                &[],
            );
        }
    }
    findings
}

fn is_same_set(left: &[BrokerId], right: &[BrokerId]) -> bool {
    missing(left, right).is_empty() && missing(right, left).is_empty()
}
