//! The partitions of a listing that something is wrong with, as one list.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use crate::{
    analysis::{Condition, PartitionHealth, min_isr},
    state::ClusterState,
};

/// An abnormal partition state, ordered from most to least severe.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub enum Trouble {
    /// Reads and writes fail.
    Offline,
    /// Writes with `acks=all` fail.
    UnderMinIsr,
    /// A replica is out of sync.
    UnderReplicated,
    /// A reassignment is in progress.
    Reassigning,
    /// The leader is not the preferred leader.
    LeaderNotPreferred,
}

/// A partition in an abnormal state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PartitionCondition {
    /// The topic.
    pub topic: String,
    /// The partition's id.
    pub partition: i32,
    /// The states that apply: the worst health problem first, then any reassignment.
    pub conditions: Vec<Trouble>,
}

/// The partitions that are not as they should be, in the order of the listing. Brokers are taken to be as the ISR shows them.
pub(crate) fn listed_conditions(state: &ClusterState) -> Vec<PartitionCondition> {
    let mut found = Vec::new();
    for topic in &state.topics {
        let min_isr = min_isr(topic, None);
        for partition in &topic.partitions {
            let condition = Condition::of(partition, min_isr, |_| true);
            let health = match condition.health() {
                PartitionHealth::Offline => Some(Trouble::Offline),
                PartitionHealth::UnderMinIsr => Some(Trouble::UnderMinIsr),
                PartitionHealth::UnderReplicated => Some(Trouble::UnderReplicated),
                PartitionHealth::InSync => None,
            };
            let others = [
                condition.reassigning.then_some(Trouble::Reassigning),
                condition.leader_not_preferred.then_some(Trouble::LeaderNotPreferred),
            ];
            let conditions: Vec<Trouble> = health.into_iter().chain(others.into_iter().flatten()).collect();
            if !conditions.is_empty() {
                found.push(PartitionCondition {
                    topic: topic.name.clone(),
                    partition: partition.partition,
                    conditions,
                });
            }
        }
    }
    found
}
