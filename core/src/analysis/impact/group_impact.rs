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

/// Whether a plan triggers a group rebalance.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct GroupImpact {
    /// The group's id.
    pub group: String,
    /// The group type.
    #[serde(rename = "type")]
    pub group_type: GroupType,
    /// Whether the group sees a metadata change when the reassignment starts.
    pub on_start: bool,
    /// Whether the group sees a metadata change when the reassignment finishes.
    pub on_finish: bool,
    /// Whether the group's final metadata differs from its initial metadata.
    pub net: bool,
    /// Minimum number of group epoch bumps, or `None` for a classic group.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub min_bumps: Option<u64>,
    /// Maximum number of group epoch bumps, or `None` for a classic group.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_bumps: Option<u64>,
    /// Maximum number of epoch bumps from changes outside the plan. `None` without such changes or for a classic group.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub other_bumps: Option<u64>,
    /// Subscribed topics that do not exist, sorted by name.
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
