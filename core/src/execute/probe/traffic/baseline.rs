//! The applications' traffic before the first restart. Changing these types changes the format of a saved baseline, and of
//! the journal of a deployment.
//!
//! The period is cut into thirds. A partition is expected to keep only its share in its worst third, and at most the
//! share of the topic's median partition. A burst or a hot key during the baseline therefore raises no expectation.

use alloc::{collections::BTreeMap, string::String, vec::Vec};
use serde::{Deserialize, Serialize};

use super::{
    arithmetic::{median, scaled},
    reading::OffsetReading,
};
use crate::{cluster::BrokerId, execute::journal::journal};

const VERSION: u32 = 1;
/// A third counts if the topic's median partition got this many records in it.
const MIN_RECORDS: u64 = 5;
/// Subtracted from a partition's records in each third, which keeps small counts from being taken for a share.
const LUCK: u64 = 2;

journal! {
    /// The applications' traffic before a rollout, against which [`probe_step`](crate::api::probe_step) judges it afterwards.
    TrafficBaseline(pub(in crate::execute) Measured), "podstripeBaseline", "probe", "baseline"
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(in crate::execute) struct Measured {
    podstripe_baseline: u32,
    pub(in crate::execute) cluster_id: Option<String>,
    /// The length of the period.
    pub(in crate::execute) millis: u64,
    /// Whether some broker already had the new build.
    pub(super) is_late: bool,
    /// The records a minute in each canary broker's partitions that are not watched.
    pub(super) unwatched: BTreeMap<BrokerId, u64>,
    pub(super) topics: BTreeMap<String, TopicBaseline>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct TopicBaseline {
    /// Whether its partitions fell silent independently of each other.
    pub(super) erratic: bool,
    pub(super) partitions: BTreeMap<i32, PartitionBaseline>,
    /// Each group's first committed offsets.
    pub(super) groups: BTreeMap<String, BTreeMap<i32, u64>>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct PartitionBaseline {
    pub(super) leader: BrokerId,
    pub(super) records: u64,
    /// The part of `records` that is expected again in such a period. It is 0 if the partition is too quiet to judge.
    pub(super) floor: u64,
    /// The first stable offset.
    pub(super) stable: Option<u64>,
}

/// The end offsets of a partition at the borders of the thirds.
type Ends = [Option<u64>; 4];

impl Measured {
    /// Measures from the readings at the borders of the thirds, of which there are at most four.
    pub(super) fn new(borders: &[OffsetReading], is_late: bool, unwatched: BTreeMap<BrokerId, u64>) -> Self {
        let mut topics: BTreeMap<&str, (TopicBaseline, BTreeMap<i32, Ends>)> = BTreeMap::new();
        for (at, offsets) in
            borders.iter().enumerate().flat_map(|(at, it)| it.topics.iter().map(move |it| (at, it)))
        {
            let (topic, ends) = topics.entry(&offsets.topic).or_default();
            for row in &offsets.partitions {
                let partition = topic.partitions.entry(row.partition).or_default();
                (partition.leader, partition.stable) = (row.leader, partition.stable.or(row.stable));
                if let Some(end) = ends.entry(row.partition).or_default().get_mut(at) {
                    *end = row.end;
                }
            }
            for group in &offsets.groups {
                let first = topic.groups.entry(group.group.clone()).or_default();
                for (row, offset) in offsets.partitions.iter().zip(&group.offsets) {
                    if let Some(offset) = offset {
                        first.entry(row.partition).or_insert(*offset);
                    }
                }
            }
        }
        let span = borders
            .first()
            .zip(borders.last())
            .map(|(first, last)| last.at_millis.saturating_sub(first.at_millis));
        let topics = topics.into_iter().map(|(name, (topic, ends))| (name.into(), topic.with_writes(&ends)));
        let millis = span.unwrap_or(0);
        Self {
            podstripe_baseline: VERSION,
            cluster_id: None,
            millis,
            is_late,
            unwatched,
            topics: topics.collect(),
        }
    }

    pub(super) fn partitions(&self) -> impl Iterator<Item = &PartitionBaseline> {
        self.topics.values().flat_map(|topic| topic.partitions.values())
    }

    /// Returns the number of topics, and of those whose writes can be judged.
    pub(in crate::execute) fn count_topics(&self) -> (usize, usize) {
        let is_busy = |topic: &&TopicBaseline| topic.partitions.values().any(|it| it.floor > 0);
        (self.topics.len(), self.topics.values().filter(is_busy).count())
    }
}

impl TopicBaseline {
    fn with_writes(mut self, ends: &BTreeMap<i32, Ends>) -> Self {
        let growth = |from: Option<u64>, to: Option<u64>| to?.checked_sub(from?);
        let mut active = Vec::new();
        for (partition, [start, first, second, last]) in
            self.partitions.values_mut().zip(ends.values().copied())
        {
            let thirds = [growth(start, first), growth(first, second), growth(second, last)];
            partition.records = thirds.into_iter().flatten().fold(0, u64::saturating_add);
            if partition.records > 0 {
                active.push((partition, thirds));
            }
        }
        let typical = median(active.iter().map(|(partition, _)| partition.records)).unwrap_or(0);
        let medians = [0, 1, 2].map(|at| {
            median(active.iter().filter_map(|(_, thirds)| *thirds.get(at)?)).filter(|it| *it >= MIN_RECORDS)
        });
        let mut unsteady = 0;
        for (partition, thirds) in &mut active {
            let known = || thirds.iter().zip(medians).filter_map(|(own, median)| own.zip(median));
            let most = partition.records.min(typical);
            if known().count() >= 2 {
                let shares = known().map(|(own, median)| scaled(typical, own.saturating_sub(LUCK), median));
                partition.floor = shares.fold(most, u64::min);
            } else if thirds.iter().all(|own| own.is_some_and(|own| own >= 3 * MIN_RECORDS)) {
                // A busy partition of a sparse topic is expected to get at least what the others get.
                partition.floor = most;
            }
            unsteady += usize::from(known().any(|(own, median)| {
                let usual = scaled(median, most, typical);
                own < (usual / 2).saturating_sub(usual.isqrt())
            }));
        }
        self.erratic = unsteady > 0 && unsteady * 8 >= active.len();
        self
    }
}
