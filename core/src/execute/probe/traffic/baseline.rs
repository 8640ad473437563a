//! The applications' traffic before the first restart. Changing these types changes the format of a saved baseline, and of
//! the journal of a deployment.

use alloc::{collections::BTreeMap, string::String};
use core::ops::Not;
use serde::{Deserialize, Serialize};

use super::{arithmetic::scaled, flow::Flow};
use crate::{
    cluster::BrokerId,
    execute::{
        inspection::history::History,
        journal::journal,
        probe::trial::{Phase, Trial},
    },
};

/// The format version. Version 1 lacks the fields that have a default, and version 2 only `history`.
pub(super) const VERSION: u32 = 3;

journal! {
    /// The applications' traffic before a rollout, against which [`probe_step`](crate::api::probe_step) judges it afterwards.
    TrafficBaseline(pub(in crate::execute) Measured), "podstripeBaseline", "probe", "baseline"
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(in crate::execute) struct Measured {
    pub(super) podstripe_baseline: u32,
    pub(in crate::execute) cluster_id: Option<String>,
    /// The length of the period.
    pub(in crate::execute) millis: u64,
    /// Whether some broker already had the new build.
    pub(in crate::execute) is_late: bool,
    /// The records a minute in each canary broker's partitions that are not watched.
    pub(super) unwatched: BTreeMap<BrokerId, u64>,
    pub(super) topics: BTreeMap<String, TopicBaseline>,
    /// Whether Kafka may have hidden topics from the user.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(super) is_partial: bool,
    /// In a saved baseline, the brokers before their restart.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(in crate::execute) history: Option<History>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(super) struct TopicBaseline {
    /// Whether its partitions fell silent independently of each other.
    pub(super) erratic: bool,
    pub(super) partitions: BTreeMap<i32, PartitionBaseline>,
    /// Each group's first committed offsets.
    pub(super) groups: BTreeMap<String, BTreeMap<i32, u64>>,
    /// The topic's writes, if they are steady.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) writes: Option<Flow>,
    /// The reads of each steady group.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) reads: BTreeMap<String, Flow>,
    /// Whether it has no partition in the canary pod, so that it is only checked for a stop.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(super) is_control: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(super) struct PartitionBaseline {
    pub(super) leader: BrokerId,
    pub(super) records: u64,
    /// The part of `records` that is expected again in such a period. It is 0 if the partition is too quiet to judge.
    pub(super) floor: u64,
    /// The first stable offset.
    pub(super) stable: Option<u64>,
    /// Whether it gets its turn from a sticky partitioner, so that its records in a short period say nothing of its share.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(super) is_sticky: bool,
    /// Whether it gets records often enough to wait for one, although its share may not be known.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(super) is_frequent: bool,
    /// Whether `leader` is not its preferred leader, and so may not get it back.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(super) is_guest: bool,
}

impl PartitionBaseline {
    /// Returns whether it is busy enough that the new build must get records for it.
    pub(super) const fn is_judged(&self) -> bool {
        self.floor > 0 || self.is_frequent
    }

    /// Returns the records that it is expected to get in such a period, or `None` if a silence would prove nothing.
    pub(super) const fn expected(&self) -> Option<u64> {
        match self {
            Self { is_sticky: true, records, .. } => Some(*records),
            Self { floor: floor @ 1.., .. } => Some(*floor),
            Self { is_frequent: true, records, .. } => Some(*records / 2),
            _ => None,
        }
    }
}

impl Measured {
    /// Converts a baseline of any version to the current one.
    pub(in crate::execute) fn upgraded(mut self) -> Self {
        if self.podstripe_baseline < 2 {
            for topic in self.topics.values_mut() {
                let floors = topic.partitions.values().map(|it| it.floor).fold(0, u64::saturating_add);
                let per_minute = if topic.erratic { 0 } else { scaled(floors, 60_000, self.millis) };
                topic.writes = (floors > 0).then(|| Flow::new(per_minute, Some(self.millis / 3)));
            }
        }
        Self { podstripe_baseline: VERSION, ..self }
    }

    /// Returns a topic's writes, or a group's reads of it, if they were steady.
    pub(in crate::execute) fn flow(&self, topic: &str, group: Option<&str>) -> Option<&Flow> {
        let topic = self.topics.get(topic)?;
        group.map_or(topic.writes.as_ref(), |group| topic.reads.get(group))
    }

    pub(super) fn flows(&mut self) -> impl Iterator<Item = &mut Flow> {
        self.topics.values_mut().flat_map(|topic| topic.writes.iter_mut().chain(topic.reads.values_mut()))
    }

    /// Returns whether a partition got enough records for the checks to say something about its leader.
    pub(in crate::execute) fn has_traffic(&self, topic: &str, partition: i32) -> bool {
        let Some(topic) = self.topics.get(topic).filter(|it| !it.is_control) else { return false };
        let is_busy =
            |it: &PartitionBaseline| it.expected().is_some() || it.records > 0 && topic.writes.is_some();
        topic.partitions.get(&partition).is_some_and(is_busy)
    }

    /// Records the brokers that are meant to lead from now on. `leader_of` returns `None` for a partition that is gone.
    pub(in crate::execute) fn set_leaders(&mut self, leader_of: &dyn Fn(&str, i32) -> Option<BrokerId>) {
        for (name, topic) in &mut self.topics {
            for (id, partition) in &mut topic.partitions {
                if let Some(leader) = leader_of(name, *id) {
                    partition.leader = leader;
                    partition.is_guest = false;
                }
            }
        }
    }

    /// Makes every application show again that it outlives the new build.
    pub(in crate::execute) fn forget_contacts(&mut self) {
        for flow in self.flows() {
            flow.passed.clear();
        }
    }

    /// Returns whether the new build came at an unknown time between the baseline and the first reading.
    pub(super) fn hides_contact(&self, trial: Trial<'_>) -> bool {
        trial.builds.phase == Phase::Probe && !self.is_late
    }

    /// Returns whether a broker had traffic that can be judged.
    pub(super) fn is_busy(&self, broker: BrokerId, trial: Trial<'_>) -> bool {
        self.topics.iter().filter(|(name, it)| !it.is_control && !trial.disregards(name)).any(|(_, topic)| {
            let is_busy = |it: &PartitionBaseline| it.is_judged() || it.records > 0 && topic.writes.is_some();
            topic.partitions.values().any(|it| it.leader == broker && is_busy(it))
        })
    }

    /// Returns the number of topics in the canary pod, and of those whose writes can be judged.
    pub(in crate::execute) fn count_topics(&self) -> (usize, usize) {
        let own = || self.topics.values().filter(|topic| !topic.is_control);
        let is_busy = |topic: &&TopicBaseline| topic.partitions.values().any(|it| it.expected().is_some());
        (own().count(), own().filter(is_busy).count())
    }
}
