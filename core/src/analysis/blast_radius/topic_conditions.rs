//! The condition of every partition, now and without some brokers, as columns: what a picture is drawn from.
//!
//! A list of a million partitions with their names would be ten times as large as what it says. So each topic has one
//! list for each thing that is known, and the places in these lists are the same:
//!
//! ```text
//! partitions  0       1               2
//! pods        null    null            "canary"
//! now         inSync  underMinIsr     inSync
//! without     inSync  offline         underReplicated
//! ```

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use crate::{
    analysis::{Condition, Judge, PartitionHealth, by_name, leader_of, min_isr},
    cluster::BrokerId,
    error::Error,
    state::ClusterState,
};

/// The health of a topic's partitions, as parallel lists with one entry per partition.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TopicConditions {
    /// The topic.
    pub topic: String,
    /// The partition ids, in ascending order.
    pub partitions: Vec<i32>,
    /// The pod that each partition is confined to, or `None` if no rule matches it.
    pub pods: Vec<Option<String>>,
    /// The current health of each partition, or `None` if its ISR is unknown and no replica is known to be down.
    pub now: Vec<Option<PartitionHealth>>,
    /// The health of each partition if the selected brokers fail.
    pub without: Vec<PartitionHealth>,
    /// Whether a selected broker leads each partition.
    pub led: Vec<bool>,
}

/// Returns the health of every partition with and without `failing`, ordered by topic name. `failing` must be sorted.
///
/// # Errors
/// Returns `CONFLICTING_POD_RULES` if the rules of two pods match the same partition.
pub fn topic_conditions(
    current: &ClusterState,
    judge: &Judge<'_>,
    failing: &[BrokerId],
    given_min_isr: Option<u32>,
) -> Result<Vec<TopicConditions>, Error> {
    let takes_all = judge.cluster().brokers().is_empty();
    let is_live = |id: BrokerId| takes_all || judge.is_up(id);
    let fails = |id: BrokerId| failing.binary_search(&id).is_ok();
    let mut found = Vec::new();
    for topic in by_name(&current.topics) {
        let min_isr = min_isr(topic, given_min_isr);
        let mut columns = TopicConditions { topic: topic.name.clone(), ..TopicConditions::default() };
        for partition in &topic.partitions {
            let now = Condition::of(partition, min_isr, is_live);
            let without = Condition::of(partition, min_isr, |id| is_live(id) && !fails(id));
            let rule =
                judge.set(judge.set_for(&topic.name, partition.partition)?).and_then(|set| set.pod.clone());
            let health = now.health();
            let is_known = now.shows_isr || health > PartitionHealth::InSync;
            columns.partitions.push(partition.partition);
            columns.pods.push(rule);
            columns.now.push(is_known.then_some(health));
            columns.without.push(without.health());
            columns.led.push(leader_of(partition, &partition.replicas).is_some_and(fails));
        }
        found.push(columns);
    }
    Ok(found)
}
