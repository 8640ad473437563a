//! The bytes per second that producers write to each partition.

use alloc::{boxed::Box, collections::BTreeMap, string::String, sync::Arc, vec::Vec};
use serde::Serialize;

use super::{ClusterState, TopicState};
use crate::{cluster::BrokerId, sorted_map::SortedMap};

/// Below this many bytes per second in total, a cluster is idle, and its rates say nothing about its usual load.
const IDLE_CLUSTER: u64 = 10_000;

/// The write rates of one topic.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TopicWriteRates {
    /// The topic.
    pub topic: String,
    /// The length of the period that the rates cover.
    pub seconds: u32,
    /// The rate of each partition, from partition 0 on, as one replica stores it. It is `None` where unknown.
    pub bytes_per_second: Vec<Option<u64>>,
}

impl TopicWriteRates {
    /// The highest rate of a partition. It keeps the sum of a cluster within 64 bits.
    pub(crate) const MAX_RATE: u64 = 100_000_000_000;

    /// Creates the rates of a topic.
    #[must_use]
    pub fn new(topic: impl Into<String>, seconds: u32, bytes_per_second: Vec<Option<u64>>) -> Self {
        Self { topic: topic.into(), seconds, bytes_per_second }
    }

    fn of(&self, partition: i32) -> Option<u64> {
        let rate = *self.bytes_per_second.get(usize::try_from(partition).ok()?)?;
        Some(rate?.min(Self::MAX_RATE))
    }
}

/// The write rates of the partitions that a cluster has.
#[derive(Debug, Default)]
pub(crate) struct WriteRates {
    topics: SortedMap<Box<str>, MeasuredTopic>,
    pub(crate) partitions: u64,
    /// The partitions whose rate is known.
    pub(crate) measured: u64,
    /// The sum of their rates.
    pub(crate) total: u64,
    /// The sum of the estimates for the other partitions.
    pub(crate) estimated: u64,
    /// The preferred leaders of which over half of the partitions have no known rate, sorted by id.
    pub(crate) unmeasured_leaders: Vec<BrokerId>,
    /// The shortest period of any topic.
    pub(crate) seconds: u32,
}

#[derive(Debug)]
struct MeasuredTopic {
    rates: TopicWriteRates,
    mean: u64,
}

impl WriteRates {
    /// Returns `None` if no listed partition has a rate.
    pub(crate) fn new(rates: &[TopicWriteRates], state: Option<&ClusterState>) -> Option<Arc<Self>> {
        let state = state.filter(|_| !rates.is_empty())?;
        let by_name: SortedMap<&str, _> = rates.iter().map(|it| (it.topic.as_str(), it)).collect();
        let mut all = Self { seconds: u32::MAX, ..Self::default() };
        let mut topics = Vec::new();
        for TopicState { name, partitions, .. } in &state.topics {
            all.partitions += partitions.len() as u64;
            let Some(&rates) = by_name.get(name.as_str()) else { continue };
            let known = partitions.iter().filter_map(|now| rates.of(now.partition));
            let count = known.clone().count() as u64;
            let sum: u64 = known.sum();
            let Some(mean) = sum.checked_div(count) else { continue };
            all.measured += count;
            all.total += sum;
            all.seconds = all.seconds.min(rates.seconds);
            topics.push((name.as_str().into(), MeasuredTopic { rates: rates.clone(), mean }));
        }
        if all.measured == 0 {
            return None;
        }
        all.topics = topics.into();
        all.count_unknown(state);
        Some(Arc::new(all))
    }

    fn count_unknown(&mut self, state: &ClusterState) {
        let mut estimated = 0;
        // For each preferred leader, its unknown rates minus its known ones.
        let mut surplus: BTreeMap<BrokerId, i64> = BTreeMap::new();
        for topic in &state.topics {
            let rates = self.of(&topic.name);
            for now in &topic.partitions {
                let is_unknown = rates.measured(now.partition).is_none();
                estimated += if is_unknown { rates.fallback } else { 0 };
                if let Some(&leader) = now.replicas.first() {
                    *surplus.entry(leader).or_default() += if is_unknown { 1 } else { -1 };
                }
            }
        }
        self.estimated = estimated;
        self.unmeasured_leaders =
            surplus.into_iter().filter(|(_, count)| *count > 0).map(|(id, _)| id).collect();
    }

    /// Returns why brokers cannot be compared by these rates, or `None` if they can.
    pub(crate) const fn shortcoming(&self) -> Option<&'static str> {
        if self.measured * 2 < self.partitions {
            Some("too few were measured")
        } else if self.total < IDLE_CLUSTER {
            Some("the cluster was nearly idle")
        } else {
            None
        }
    }

    /// Returns the mean rate of a partition, rounded up.
    pub(crate) const fn mean(&self) -> u64 {
        self.total.div_ceil(self.measured)
    }

    /// Returns the rates of a topic, which need not exist.
    pub(crate) fn of(&self, topic: &str) -> TopicRates<'_> {
        let known = self.topics.get(topic);
        TopicRates {
            known: known.map(|it| &it.rates),
            fallback: known.map_or(0, |it| it.mean).max(self.mean()),
        }
    }
}

/// The write rates of one topic, with an estimate for the unknown ones.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TopicRates<'r> {
    known: Option<&'r TopicWriteRates>,
    /// The mean of the topic or of the cluster, whichever is higher.
    pub(crate) fallback: u64,
}

impl TopicRates<'_> {
    pub(crate) fn measured(self, partition: i32) -> Option<u64> {
        self.known?.of(partition)
    }

    pub(crate) fn estimated(self, partition: i32) -> u64 {
        self.measured(partition).unwrap_or(self.fallback)
    }
}
