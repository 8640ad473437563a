//! Measures the baseline.
//!
//! The period is cut into thirds. A partition is expected to keep only its share in its worst third, and at most the
//! share of the topic's median partition. A burst or a hot key during the baseline therefore raises no expectation.

use alloc::{collections::BTreeMap, vec::Vec};

use super::{
    arithmetic::{median, scaled},
    baseline::{Measured, TopicBaseline, VERSION},
    flow::{Flow, MAX_PAUSE_MILLIS, Pulse},
    partitions::{Partitions, Seen},
    plan::Choice,
    readers::Reader,
    reading::OffsetReading,
};
use crate::execute::probe::trial::Trial;

/// A third counts if the topic's median partition got this many records in it.
const MIN_RECORDS: u64 = 5;
/// Subtracted from a partition's records in each third, which keeps small counts from being taken for a share.
const LUCK: u64 = 2;
/// The fewest records that count as one batch of a sticky partitioner.
const BATCH: u64 = 10;
/// The fewest records of a steady topic, and of a partition that gets records frequently.
const STEADY_RECORDS: u64 = 6;

/// The end offsets of a partition at the borders of the thirds.
type Ends = [Option<u64>; 4];

impl Measured {
    /// Measures from the readings at the borders of the thirds, of which there are at most four.
    pub(super) fn new(borders: &[OffsetReading], is_late: bool, choice: Choice) -> Self {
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
        let times = thirds([0, 1, 2, 3].map(|at| Some(borders.get(at)?.at_millis))).map(|it| it.unwrap_or(0));
        let millis = times.into_iter().sum();
        let topics = topics.into_iter().map(|(name, (topic, ends))| {
            let mut topic = topic.with_writes(&ends).with_batches(&ends);
            (topic.writes, topic.is_control) =
                (topic.steady(totals(&ends), times), choice.controls.contains(name));
            for id in choice.guests.get(name).into_iter().flatten() {
                topic.partitions.entry(*id).and_modify(|it| it.is_guest = true);
            }
            (name.into(), topic)
        });
        Self {
            podstripe_baseline: VERSION,
            cluster_id: None,
            millis,
            is_late,
            history: None,
            topics: topics.collect(),
            is_partial: choice.is_partial,
            unwatched: choice.unwatched,
        }
    }
}

/// Returns the growth in each third.
fn thirds([start, first, second, last]: Ends) -> [Option<u64>; 3] {
    let growth = |from: Option<u64>, to: Option<u64>| to?.checked_sub(from?);
    [growth(start, first), growth(first, second), growth(second, last)]
}

/// Returns a topic's records in each third.
fn totals(ends: &BTreeMap<i32, Ends>) -> [u64; 3] {
    [0, 1, 2].map(|at| ends.values().filter_map(|it| *thirds(*it).get(at)?).fold(0, u64::saturating_add))
}

impl TopicBaseline {
    fn with_writes(mut self, ends: &BTreeMap<i32, Ends>) -> Self {
        let mut active = Vec::new();
        for (partition, ends) in self.partitions.values_mut().zip(ends.values()) {
            let thirds = thirds(*ends);
            partition.records = thirds.into_iter().flatten().fold(0, u64::saturating_add);
            let is_spread = |own: &Option<u64>| own.is_some_and(|own| own > partition.records / 10);
            partition.is_frequent = partition.records >= STEADY_RECORDS && thirds.iter().all(is_spread);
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

    /// Recognises a sticky partitioner: in each third, a partition gets either whole batches or nothing.
    fn with_batches(mut self, ends: &BTreeMap<i32, Ends>) -> Self {
        let totals = totals(ends);
        let active = || self.partitions.values().zip(ends.values()).filter(|(it, _)| it.records > 0);
        let cells = || {
            let cells = active().flat_map(|(_, ends)| thirds(*ends).into_iter().zip(totals));
            cells.filter_map(|(records, total)| records.filter(|_| total > 0))
        };
        let has_gaps = cells().filter(|records| *records == 0).count() * 8 >= cells().count();
        if !has_gaps || median(cells().filter(|records| *records > 0)) < Some(BATCH) {
            return self;
        }
        let is_frequent = active().count() * 3 >= self.partitions.len() * 2;
        let usual = median(active().filter_map(|(_, ends)| ends[0])).unwrap_or(0);
        for (partition, ends) in self.partitions.values_mut().zip(ends.values()) {
            // One without a batch may have missed its turn, unless its log shows that it gets fewer than the others.
            let has_missed = ends[0].is_some_and(|end| end >= usual / 2);
            partition.is_sticky = partition.records >= BATCH || has_missed;
            partition.is_frequent = partition.records >= BATCH && is_frequent;
        }
        self.erratic = true;
        self
    }

    /// Returns the writes of a topic that got records in the last third and in another. `times` are their lengths.
    fn steady(&self, totals: [u64; 3], times: [u64; 3]) -> Option<Flow> {
        let (millis, records) = (times.into_iter().sum(), totals.into_iter().fold(0, u64::saturating_add));
        let rates = || totals.into_iter().zip(times).map(|(records, time)| scaled(records, millis / 3, time));
        let (least, most) = (rates().min()?, rates().max()?);
        let is_even = most <= least.saturating_add(least.isqrt()).saturating_mul(2);
        let pause = scaled(millis, MIN_RECORDS, records).max(if is_even { 0 } else { scaled(millis, 2, 3) });
        // The loss of a hot key is no collapse.
        let active = || self.partitions.values().map(|it| it.records).filter(|records| *records > 0);
        let hot = median(active())?.saturating_mul(2);
        let usual = scaled(least, active().map(|it| it.min(hot)).fold(0, u64::saturating_add), records);
        let per_minute = if is_even { scaled(usual, 3 * 60_000, millis) } else { 0 };
        let [.., latest] = totals;
        (latest > 0 && records > latest && records >= STEADY_RECORDS)
            .then(|| Flow::new(per_minute, Some(pause)))
    }

    /// Recognises a sticky partitioner whose batches outlast the baseline. Many partitions were idle then, and have
    /// since got a quarter of the records.
    pub(super) fn notice_turns(&mut self, seen: &Partitions) {
        let idle = || self.partitions.iter().filter(|(_, it)| it.records == 0);
        if idle().count() * 3 <= self.partitions.len() {
            return;
        }
        let growth = |it: &Seen| it.end.saturating_sub(it.first);
        let moved = idle().filter_map(|(id, _)| seen.get(id)).map(growth).fold(0, u64::saturating_add);
        if moved >= BATCH.max(seen.values().map(growth).fold(0, u64::saturating_add) / 4) {
            for partition in self.partitions.values_mut() {
                (partition.floor, partition.is_frequent, partition.is_sticky) = (0, false, true);
            }
            self.erratic = true;
        }
    }

    /// Returns a group's lag when the baseline began, and the baseline's records in the same partitions.
    fn lag_of(&self, group: &str) -> Option<(u64, u64)> {
        let (mut lag, mut records): (u64, u64) = (0, 0);
        for (first, base) in
            self.groups.get(group)?.iter().filter_map(|(id, it)| Some((it, self.partitions.get(id)?)))
        {
            lag = lag.saturating_add(base.stable.unwrap_or(0).saturating_sub(*first));
            records = records.saturating_add(base.records);
        }
        Some((lag, records))
    }

    /// Returns whether a group lacked at most the records of `millis` when the baseline of length `period` began.
    pub(super) fn keeps_up(&self, group: &str, millis: u64, period: u64) -> bool {
        self.lag_of(group).is_some_and(|(lag, records)| lag <= scaled(records, millis, period))
    }

    /// Adds a group whose offsets have moved to the steady ones, if it was there before the new build and reads
    /// regularly. `period` is the length of the baseline.
    pub(super) fn add_group(
        &mut self,
        name: &str,
        pulse: &Pulse,
        reader: &Reader,
        partitions: &Partitions,
        period: u64,
        trial: Trial<'_>,
    ) {
        if self.reads.contains_key(name) || !self.groups.contains_key(name) && !trial.builds.new.is_empty() {
            return;
        }
        let (_, records) = self.lag_of(name).unwrap_or_default();
        let per_minute = self.writes.as_ref().map_or(0, |it| it.per_minute);
        // Members commit at different times, so the first commit covers only the partitions of one.
        let written = reader.advanced_part(scaled(records, 60_000, period), partitions);
        let is_timed = reader.is_timed();
        let flow = pulse.measured(per_minute, written, is_timed);
        if is_timed && pulse.is_overdue(&flow) {
            // It has ended during the baseline, which a later driver could not tell from its first offsets.
            self.groups.remove(name);
        } else if flow.pause <= Some(MAX_PAUSE_MILLIS)
            && (pulse.moves >= 2 || self.keeps_up(name, MAX_PAUSE_MILLIS, period))
        {
            self.reads.insert(name.into(), flow);
        }
    }
}
