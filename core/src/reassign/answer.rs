//! A plan, the way back, and what could not be done.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use crate::{
    analysis::{BrokerChange, Counts, DiffSummary, Finding, Verdict},
    state::Plan,
    value::Note,
};

/// Partitions that cannot reach the goal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Unreachable {
    /// The pod that a rule confines them to; none for partitions without a rule.
    pub pod: Option<String>,
    /// How many replicas they need.
    pub replication_factor: u64,
    /// The brokers that could take them.
    pub brokers: u64,
    /// How many partitions there are.
    pub partitions: u64,
}

/// A plan with the fewest moves.
///
/// ```json
/// {"verdict": "fine", "counts": {"error": 0, "warning": 0, "info": 0}, "findings": [],
///  "plan": {"version": 1, "partitions": [{"topic": "orders", "partition": 9, "replicas": [4, 5, 6]}]},
///  "rollback": {"version": 1, "partitions": [{"topic": "orders", "partition": 9, "replicas": [1, 5, 3]}]},
///  "summary": {"partitions": 1, "replicasAdded": 2, "replicasRemoved": 2, "preferredLeaderChanges": 1, ...},
///  "brokers": [{"broker": 4, "leadersBefore": 0, "leadersAfter": 1, "replicasBefore": 1, "replicasAfter": 2}],
///  "remaining": 0, "unreachable": [], "notes": []}
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Reassigned {
    /// Fine if nothing but info was found.
    pub verdict: Verdict,
    /// How many findings there are of each severity.
    pub counts: Counts,
    /// What cannot be reached, and what was left alone.
    pub findings: Vec<Finding>,
    /// The partitions that change, by topic and partition.
    pub plan: Plan,
    /// The same partitions as they are.
    pub rollback: Plan,
    /// What changes, counted over the partitions of the plan.
    pub summary: DiffSummary,
    /// What each broker carries of all topics, before and after.
    pub brokers: Vec<BrokerChange>,
    /// Partitions that a limit left for another plan.
    pub remaining: u64,
    /// What cannot be reached.
    pub unreachable: Vec<Unreachable>,
    /// What the readers of the inputs had to say.
    pub notes: Vec<Note>,
}
