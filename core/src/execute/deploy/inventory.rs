//! Tells the partitions that a deployment began with from those that were created since. Creating waits for no
//! deployment, so it may delay one, but must not fail it. Changing this type changes the format of the journal.

use alloc::{borrow::Cow, vec::Vec};
use serde::{Deserialize, Serialize};
use xxhash_rust::xxh3::xxh3_64;

use crate::{
    analysis::min_isr,
    cluster::BrokerId,
    state::{ClusterState, TopicState},
};

/// One number for each topic, sorted: a hash of its name in the high bits, and its partition count in the low ones.
///
/// After a collision, a new topic is taken for an old one, which is the safe mistake. If it is empty, all topics are old.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Inventory(Vec<u64>);

/// Both together fit the 53 bits that every JSON reader keeps.
const COUNT_BITS: u32 = 21;
const HASH_BITS: u32 = 32;

fn key_of(topic: &TopicState) -> u64 {
    xxh3_64(topic.name.as_bytes()) >> (u64::BITS - HASH_BITS)
}

impl Inventory {
    pub(super) fn of(state: &ClusterState) -> Self {
        let entry = |topic: &TopicState| {
            key_of(topic) << COUNT_BITS | (topic.partitions.len() as u64).min((1 << COUNT_BITS) - 1)
        };
        let mut entries: Vec<u64> = state.topics.iter().map(entry).collect();
        entries.sort_unstable();
        Self(entries)
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns how many partitions a topic had.
    fn count(&self, topic: &TopicState) -> usize {
        if self.is_empty() {
            return usize::MAX;
        }
        let key = key_of(topic);
        let end = self.0.partition_point(|entry| entry >> COUNT_BITS <= key);
        let entry = self.0.get(..end).and_then(<[u64]>::last).filter(|entry| *entry >> COUNT_BITS == key);
        entry.map_or(0, |entry| usize::try_from(entry - (key << COUNT_BITS)).unwrap_or(usize::MAX))
    }

    /// Returns the partitions whose health is compared. A new one may be below min ISR, or have a stopped broker.
    pub(super) fn original<'a>(&self, state: &'a ClusterState) -> Cow<'a, ClusterState> {
        if state.topics.iter().all(|topic| topic.partitions.len() <= self.count(topic)) {
            return Cow::Borrowed(state);
        }
        let mut state = state.clone();
        for topic in &mut state.topics {
            topic.partitions.truncate(self.count(topic));
        }
        Cow::Owned(state)
    }

    /// Returns whether a topic is new, and has too few replicas to stay available in a restart, however long that waits.
    fn is_fragile(&self, topic: &TopicState) -> bool {
        if self.count(topic) > 0 {
            return false;
        }
        let needed = min_isr(topic, None).max(1) as usize;
        topic.partitions.iter().any(|now| now.replicas.len() <= needed)
    }

    /// Returns the topics that a restart must leave available.
    pub(super) fn protected<'a>(&self, state: &'a ClusterState) -> Cow<'a, ClusterState> {
        let mut protected = Cow::Borrowed(state);
        if state.topics.iter().any(|topic| self.is_fragile(topic)) {
            protected.to_mut().topics.retain(|topic| !self.is_fragile(topic));
        }
        protected
    }

    /// Returns the names of the other topics that have a replica on these brokers.
    pub(super) fn exposed_by<'a>(&self, brokers: &[BrokerId], state: &'a ClusterState) -> Vec<&'a str> {
        let is_hosted = |topic: &TopicState| {
            topic.partitions.iter().flat_map(|now| &now.replicas).any(|id| brokers.contains(id))
        };
        state
            .topics
            .iter()
            .filter(|it| self.is_fragile(it) && is_hosted(it))
            .map(|it| it.name.as_str())
            .collect()
    }
}
