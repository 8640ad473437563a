//! Which groups a plan wakes, and how often.
//!
//! Groups of the new protocol (consumer, share, streams) bump their epoch when the hash over their topics is another at
//! a heartbeat: at the start of a plan, and each time a partition completes. So there is at least one bump for each of
//! start and finish, if they fall into different heartbeats, and at most one for the start and one for every partition
//! whose completion changes the hash. A bump is not yet a move of partitions.
//!
//! Classic groups look at the racks of each partition themselves, as a set, and only if `client.rack` is set.

use alloc::{collections::BTreeSet, string::String, vec::Vec};
use serde::Serialize;

use super::{
    places::Places,
    topic_epochs::{Epochs, Steps},
};
use crate::analysis::{Group, GroupType};

/// Whether a plan wakes a group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct GroupImpact {
    /// The group's id.
    pub group: String,
    /// How it coordinates.
    #[serde(rename = "type")]
    pub group_type: GroupType,
    /// Whether it notices the start.
    pub on_start: bool,
    /// Whether it notices the finish.
    pub on_finish: bool,
    /// Whether there is a difference in the end.
    pub net: bool,
    /// The fewest bumps of its epoch; a classic group has none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub min_bumps: Option<u64>,
    /// The most.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_bumps: Option<u64>,
    /// The most bumps by changes beside the plan, if there are any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub other_bumps: Option<u64>,
    /// Its topics that the cluster does not have, by name.
    pub missing_topics: Vec<String>,
}

impl GroupImpact {
    pub(super) fn new(group: &Group, epochs: &Epochs<'_>, places: &Places<'_>) -> Self {
        let is_classic = group.group_type == GroupType::Classic;
        let mut steps = Steps::default();
        let mut completions = 0;
        let mut missing_topics = Vec::new();
        for topic in group.topics.iter().collect::<BTreeSet<_>>() {
            let Some(number) = places.number(topic) else {
                missing_topics.push(topic.clone());
                continue;
            };
            let Some(topic) = epochs.of(number) else { continue };
            completions += topic.completions;
            if !is_classic {
                steps |= topic.hash;
            } else if group.client_rack {
                steps |= topic.set;
            }
        }
        let start = u64::from(steps.start);
        Self {
            group: group.id.clone(),
            group_type: group.group_type,
            on_start: steps.start,
            on_finish: steps.finish,
            net: steps.net,
            min_bumps: (!is_classic).then_some(start + u64::from(steps.finish)),
            max_bumps: (!is_classic).then_some(start + completions),
            other_bumps: None,
            missing_topics,
        }
    }
}
