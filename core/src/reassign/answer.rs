//! The result of a planner.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use crate::{
    analysis::{
        BrokerChange, BrokerDisk, BrokerIndex, BrokerLoad, Cause, Counts, DiffSummary, DoubtfulBroker,
        Finding, Judge, NotChecked, Overview, Verdict,
    },
    cluster::{Broker, BrokerId},
    state::{PlacementDetails, Plan, PlanGoal},
    value::Decimal,
};

/// Partitions with too few eligible brokers to reach the goal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Unreachable {
    /// The pod that the partitions are confined to, or `None` for partitions without a rule.
    pub pod: Option<String>,
    /// The required replication factor.
    pub replication_factor: u64,
    /// Number of eligible brokers.
    pub brokers: u64,
    /// Number of affected partitions.
    pub partitions: u64,
}

/// A planner's result.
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
    /// The overall result: fine if there are no warnings or errors.
    pub verdict: Verdict,
    /// The number of findings of each severity.
    pub counts: Counts,
    /// Unreachable goals, skipped partitions, and everything that `validate` reports for the plan.
    pub findings: Vec<Finding>,
    /// The partitions that change, by topic and partition. It remembers its starting state, goal and throttle.
    pub plan: Plan,
    /// The plan that restores the current assignment of these partitions.
    pub rollback: Plan,
    /// Change counts for the partitions in the plan.
    pub summary: DiffSummary,
    /// The load on each broker across all topics, before and after the plan.
    pub brokers: Vec<BrokerChange>,
    /// Number of partitions deferred to a later plan because of a limit.
    pub remaining: u64,
    /// Partitions with too few eligible brokers to reach the goal.
    pub unreachable: Vec<Unreachable>,
    /// Notes about the input.
    pub notes: Vec<Finding>,
    /// The root causes of the findings that `validate` also reports, most harmful first.
    pub causes: Vec<Cause>,
    /// The checks that were skipped for lack of input.
    pub not_checked: Vec<NotChecked>,
    /// The data and disk use of each broker that reported its log directories.
    pub disks: Vec<BrokerDisk>,
    /// For `rebalance`, the balance before the plan, and with up to ten budgets of moves that end with the whole plan.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub progress: Vec<BalanceStep>,
    /// One row per partition of the plan, for tables and data frames.
    pub moves: Vec<PartitionMove>,
    /// The brokers or the replication factor that were asked for, or `None` if the planner takes neither.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub goal: Option<PlanGoal>,
    /// What the plan changes, costs and risks, in words.
    pub overview: Overview,
    /// The rack, the pod and the load after the plan of each broker in the cluster or the assignment, sorted by id.
    pub load: Vec<BrokerLoad>,
    /// The brokers that are down, or that planners avoid for another reason, before the plan. Omitted if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub doubtful: Vec<DoubtfulBroker>,
    /// The first reason for which partitions miss the goal, for an audit that tries the plan.
    #[serde(skip)]
    pub(crate) obstacle: Option<String>,
}

impl Reassigned {
    /// Returns the details that carry the goal, before the plan has its origin.
    pub(crate) fn details(&self) -> PlacementDetails {
        self.goal.clone().unwrap_or_default().into()
    }

    /// Derives `load` from `brokers`, which leaves out the brokers that stay empty.
    pub(crate) fn add_load(&mut self, judge: &Judge<'_>) {
        let registered = judge.cluster().brokers().iter().map(|broker| broker.id);
        for id in BrokerIndex::new(registered.chain(self.brokers.iter().map(|it| it.broker))).ids() {
            let mut load = BrokerLoad::new(judge.broker(*id).unwrap_or(&Broker::new(*id)));
            if let Some(change) =
                self.brokers.binary_search_by_key(id, |it| it.broker).ok().and_then(|at| self.brokers.get(at))
            {
                load.preferred_leaders = change.preferred_leaders_after;
                load.replicas = change.replicas_after;
            }
            self.load.push(load);
        }
    }

    /// Returns the empty brokers that get replicas.
    pub(super) fn newly_used(&self) -> impl Iterator<Item = BrokerId> {
        self.brokers.iter().filter(|it| it.replicas_before == 0 && it.replicas_after > 0).map(|it| it.broker)
    }
}

/// The change that a plan makes to one partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[non_exhaustive]
pub struct PartitionMove {
    /// The topic.
    pub topic: String,
    /// The partition id.
    pub partition: i32,
    /// The replicas before the plan, preferred leader first.
    pub before: Vec<BrokerId>,
    /// The replicas after the plan.
    pub after: Vec<BrokerId>,
    /// The brokers that receive a replica.
    pub added: Vec<BrokerId>,
    /// The brokers that lose their replica.
    pub removed: Vec<BrokerId>,
    /// The bytes that the new replicas copy together, or `None` if the size is unknown.
    pub bytes: Option<Decimal>,
}

/// The balance that part of a rebalance achieves.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct BalanceStep {
    /// The replicas moved so far.
    pub moves: u64,
    /// The bytes copied so far, or `None` if sizes are unknown.
    pub bytes: Option<Decimal>,
    /// How far the fullest broker is above the mean of its pod, in percent. Without sizes, this counts replicas.
    pub percent_above_mean: String,
    /// The replicas that exceed an even share of their topic within their pod.
    pub surplus_replicas: u64,
}
