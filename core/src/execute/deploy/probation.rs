//! The stored state of a leader canary. Changing these types changes the journal's format.

use alloc::{collections::BTreeMap, string::String, vec::Vec};
use serde::{Deserialize, Serialize};

use crate::{analysis::LeaderCanary, cluster::BrokerId};

/// The broker of a leader canary, and the partitions that are chosen for it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Probation {
    pub(super) broker: BrokerId,
    pub(super) phase: ProbationPhase,
    /// The partition ids of each topic, sorted.
    partitions: BTreeMap<String, Vec<i32>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) enum ProbationPhase {
    /// The traffic is not measured yet, so the choice may change.
    Planned,
    /// The broker leads only the chosen partitions.
    Restricted,
    /// It has passed the soak, and has its usual share again.
    Released,
}

impl Probation {
    pub(super) fn new(canary: &LeaderCanary, phase: ProbationPhase) -> Self {
        let mut partitions = BTreeMap::<String, Vec<i32>>::new();
        for at in &canary.partitions {
            partitions.entry(String::from(&*at.topic)).or_default().push(at.partition);
        }
        Self { broker: canary.broker, phase, partitions }
    }

    pub(super) fn is_chosen(&self, topic: &str, partition: i32) -> bool {
        self.partitions.get(topic).is_some_and(|ids| ids.binary_search(&partition).is_ok())
    }
}
