//! Chooses the partitions whose offsets a driver reads.
//!
//! A small cluster is watched whole. On a large one, a survey first reads the canary brokers' partitions twice, and only
//! the busiest topics are watched.

use alloc::{collections::BTreeMap, string::String, vec::Vec};
use core::cmp::Reverse;
use serde::{Deserialize, Serialize};

use super::{arithmetic::scaled, baseline::Measured, reading::OffsetReading};
use crate::{
    cluster::BrokerId,
    execute::observed::{Observed, partition},
    state::{Leader, PartitionState},
};

const MAX_WATCHED: usize = 2_000;
const MAX_SURVEYED: usize = 50_000;
/// The most partitions of one topic that are watched on canary brokers after a survey, and on the other brokers.
const MAX_OWN: usize = 200;
const MAX_CONTROLS: usize = 16;
const SURVEY_MILLIS: u64 = 5_000;

/// The offsets that a driver must read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TrafficWork {
    /// The topics, sorted by name.
    pub topics: Vec<WatchedTopic>,
    /// Whether this is the search for the busiest topics. It needs only end offsets. Copy this field to each reading.
    pub survey: bool,
    /// The time between two readings.
    pub interval_seconds: u32,
}

/// The partitions of a topic whose offsets a driver must read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct WatchedTopic {
    /// The topic's name.
    pub topic: String,
    /// The partition ids. Those without a leader are left out.
    pub partitions: Vec<i32>,
    /// The leader of each.
    pub leaders: Vec<BrokerId>,
}

/// The partition ids of each topic.
type Selection = BTreeMap<String, Vec<i32>>;

/// The leader and the records a minute of each surveyed partition that got some.
type Rates = BTreeMap<i32, (BrokerId, u64)>;

/// The progress of the choice, until the baseline holds its result.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Choice {
    first: Option<OffsetReading>,
    rates: Option<BTreeMap<String, Rates>>,
    chosen: Option<Selection>,
    pub(super) unwatched: BTreeMap<BrokerId, u64>,
}

/// A topic with its partitions on canary brokers, and some on other brokers.
type Candidate<'a> = (&'a String, Vec<i32>, Vec<i32>);

impl Choice {
    /// Takes a reading of the survey.
    pub(super) fn take(&mut self, reading: &OffsetReading) {
        if self.chosen.is_some() || self.rates.is_some() {
            return;
        }
        let first = self.first.get_or_insert_with(|| reading.clone());
        let millis = reading.at_millis.saturating_sub(first.at_millis);
        if millis < SURVEY_MILLIS {
            return;
        }
        let rows = first.topics.iter().flat_map(|topic| topic.partitions.iter().map(move |row| (topic, row)));
        let before: BTreeMap<_, _> =
            rows.map(|(topic, row)| ((&topic.topic, row.partition), row.end)).collect();
        let rates = reading.topics.iter().map(|topic| {
            let rates = topic.partitions.iter().filter_map(|row| {
                let records = row.end?.checked_sub((*before.get(&(&topic.topic, row.partition))?)?)?;
                (records > 0).then(|| (row.partition, (row.leader, scaled(records, 60_000, millis))))
            });
            (topic.topic.clone(), rates.collect())
        });
        (self.rates, self.first) = (Some(rates.collect()), None);
    }

    /// Returns the driver's work. `canaries` is sorted.
    pub(super) fn plan(
        &mut self,
        observed: &Observed<'_>,
        baseline: Option<&Measured>,
        canaries: &[BrokerId],
    ) -> TrafficWork {
        if let Some(baseline) = baseline {
            let ids = baseline
                .topics
                .iter()
                .map(|(name, it)| (name.clone(), it.partitions.keys().copied().collect()));
            return work(observed, &ids.collect(), false);
        }
        if self.chosen.is_none() {
            let candidates = candidates(observed, canaries);
            let size: usize = candidates.iter().map(|(_, own, controls)| own.len() + controls.len()).sum();
            if size <= MAX_WATCHED {
                let all = candidates
                    .into_iter()
                    .map(|(name, own, controls)| (name.clone(), [own, controls].concat()));
                self.chosen = Some(all.collect());
            } else if self.rates.is_some() {
                self.choose_busiest(candidates);
            } else {
                let each = (MAX_SURVEYED / candidates.len().max(1)).max(1);
                let is_whole = candidates.iter().map(|(_, own, _)| own.len()).sum::<usize>() <= MAX_SURVEYED;
                let surveyed = candidates.into_iter().take(MAX_SURVEYED).map(|(name, mut own, _)| {
                    own.truncate(if is_whole { own.len() } else { each });
                    (name.clone(), own)
                });
                return work(observed, &surveyed.collect(), true);
            }
        }
        work(observed, self.chosen.get_or_insert_default(), false)
    }

    fn choose_busiest(&mut self, mut candidates: Vec<Candidate<'_>>) {
        let (rates, mut chosen, mut left) =
            (self.rates.take().unwrap_or_default(), Selection::new(), MAX_WATCHED);
        let total = |name: &String| {
            rates
                .get(name)
                .into_iter()
                .flat_map(BTreeMap::values)
                .fold(0, |sum: u64, (_, rate)| sum.saturating_add(*rate))
        };
        candidates
            .sort_by_cached_key(|(name, _, controls)| (controls.is_empty(), Reverse(total(name)), *name));
        for (name, mut own, controls) in candidates {
            own.truncate(MAX_OWN);
            let Some(rest) = left.checked_sub(own.len() + controls.len()) else { continue };
            left = rest;
            chosen.insert(name.clone(), [own, controls].concat());
        }
        for (name, partitions) in &rates {
            let is_watched = |id| chosen.get(name).is_some_and(|ids| ids.contains(id));
            for (_, (leader, rate)) in partitions.iter().filter(|(id, _)| !is_watched(*id)) {
                let sum = self.unwatched.entry(*leader).or_default();
                *sum = sum.saturating_add(*rate);
            }
        }
        self.chosen = Some(chosen);
    }
}

/// Returns the applications' topics that a canary broker leads a partition of, or will lead after its restart.
fn candidates<'a>(observed: &Observed<'a>, canaries: &[BrokerId]) -> Vec<Candidate<'a>> {
    let is_own =
        |now: &&PartitionState| now.replicas.first().is_some_and(|id| canaries.binary_search(id).is_ok());
    let topics = observed.state.topics.iter().filter(|topic| !topic.name.starts_with("__"));
    let split = topics.map(|topic| {
        let controls = topic.partitions.iter().filter(|now| !is_own(now)).take(MAX_CONTROLS);
        let own: Vec<i32> = topic.partitions.iter().filter(is_own).map(|now| now.partition).collect();
        (&topic.name, own, controls.map(|now| now.partition).collect())
    });
    split.filter(|(_, own, _)| !own.is_empty()).collect()
}

fn work(observed: &Observed<'_>, selection: &Selection, survey: bool) -> TrafficWork {
    let topics = selection.iter().map(|(name, ids)| {
        let topic = observed.topics.get(name.as_str());
        let led = ids.iter().filter_map(|id| match partition(topic?, *id)?.leader {
            Leader::Broker(leader) => Some((*id, leader)),
            _ => None,
        });
        let (partitions, leaders) = led.unzip();
        WatchedTopic { topic: name.clone(), partitions, leaders }
    });
    TrafficWork { topics: topics.collect(), survey, interval_seconds: 3 }
}
