//! The stored state of a hand-back. Changing these types changes the journal's format.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};
use serde::{Deserialize, Serialize};

use crate::{
    cluster::BrokerId,
    error::named,
    execute::TrafficProblem,
    state::{PartitionState, TopicState},
};

/// A change that has had no effect in so many steps is still repeated, but no longer awaited.
pub(super) const MAX_TRIES: u8 = 10;

/// The partitions of each topic whose order or leader the deployment has changed.
pub(super) type Reordered = BTreeMap<String, BTreeMap<i32, Reorder>>;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(super) struct Reorder {
    pub(super) topic_id: Option<String>,
    pub(super) original: Vec<BrokerId>,
    /// The orders that were requested, the latest last. A snapshot may still show any of them.
    pub(super) sent: Vec<Vec<BrokerId>>,
    /// The steps that have worked on the latest order.
    pub(super) tries: u8,
}

impl Reorder {
    /// Returns whether the latest order has taken effect, or is no longer awaited.
    pub(super) const fn is_settled(&self) -> bool {
        self.tries == 0 || self.tries >= MAX_TRIES
    }

    pub(super) fn latest(&self) -> &[BrokerId] {
        self.sent.last().unwrap_or(&self.original)
    }

    /// Returns whether this entry still describes the partition, or the target of its reassignment.
    pub(super) fn describes(&self, topic: &TopicState, now: &PartitionState) -> bool {
        let target = now.target();
        self.topic_id == topic.id && self.sent.iter().chain([&self.original]).any(|order| **order == *target)
    }
}

/// An experiment that is not over.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(super) struct Experiment {
    pub(super) brokers: Vec<BrokerId>,
    /// The problems that held the deployment, one for each application.
    pub(super) subjects: Vec<TrafficProblem>,
    /// Whether some partition was handed back. Otherwise a return says nothing about the build.
    pub(super) has_moved: bool,
    /// Since when the brokers lead again, or `None` while they are handed back.
    pub(super) leading_since: Option<u64>,
}

impl Experiment {
    pub(super) fn doubts(&self, broker: BrokerId) -> bool {
        self.is_handed_back() && self.brokers.contains(&broker)
    }

    pub(super) const fn is_handed_back(&self) -> bool {
        self.leading_since.is_none()
    }

    pub(super) fn describe(&self) -> String {
        format!("the traffic returned after the hand-back; testing {} once more", named(&self.brokers))
    }
}
