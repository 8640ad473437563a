//! Follows the traffic from one reading to the next.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    string::String,
    vec::Vec,
};
use serde::{Deserialize, Serialize};

use super::{
    baseline::{Measured, TopicBaseline},
    plan::{Choice, TrafficWork},
    readers::{GROUP, Reader, TRANSACTION},
    reading::{OffsetReading, TopicOffsets},
    verdict::{Judged, MAX_PROBLEMS, TrafficProblem},
    writes::Writes,
};
use crate::{
    cluster::BrokerId,
    execute::{
        ProbeStatus, ProbeThresholds,
        observed::Observed,
        probe::{builds::Builds, judge::Trial},
    },
};

/// Readings are never exactly on time.
const JITTER_MILLIS: u64 = 500;
/// How long the end of a third of the baseline waits for a reading that has every offset.
const RETRY_MILLIS: u64 = 3_000;

/// What the readings have shown so far.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::execute) struct Watch {
    /// The time and the problem of the latest reading.
    pub(super) latest: Option<(u64, Option<String>)>,
    choice: Choice,
    /// The readings at the borders of the baseline's thirds, until it is complete.
    borders: Vec<OffsetReading>,
    pub(super) topics: BTreeMap<String, Track>,
    /// The brokers that reported no offset of their busy partitions in the latest reading.
    pub(super) silent: BTreeSet<BrokerId>,
    /// What has been bad at any time.
    pub(super) failed: Vec<TrafficProblem>,
}

/// One topic.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Track {
    pub(super) writes: Writes,
    pub(super) stable: Reader,
    pub(super) groups: BTreeMap<String, Reader>,
}

/// Returns an entry of a map, and allocates its key only if it is new.
fn entry<'m, T: Default>(map: &'m mut BTreeMap<String, T>, key: &str) -> Option<&'m mut T> {
    if !map.contains_key(key) {
        map.insert(key.into(), T::default());
    }
    map.get_mut(key)
}

impl Track {
    fn take(&mut self, offsets: &TopicOffsets, base: Option<&TopicBaseline>, period: u64, trial: Trial<'_>) {
        if let Some(base) = base {
            self.writes.take(offsets, base, period, trial);
        }
        for row in &offsets.partitions {
            let first = base.and_then(|base| base.partitions.get(&row.partition)?.stable);
            self.stable.take(row, [row.stable, row.end, first], TRANSACTION, trial);
        }
        for group in &offsets.groups {
            let Some(reader) = entry(&mut self.groups, &group.group) else { continue };
            let firsts = base.and_then(|base| base.groups.get(&group.group));
            for (row, offset) in offsets.partitions.iter().zip(&group.offsets) {
                let first = firsts.and_then(|firsts| firsts.get(&row.partition)).copied();
                reader.take(row, [*offset, row.stable.or(row.end), first], GROUP, trial);
            }
        }
    }
}

impl Watch {
    /// Takes the readings that are newer than the last one. The first of them complete the baseline, if there is none.
    pub(in crate::execute) fn take(
        &mut self,
        readings: &[OffsetReading],
        baseline: &mut Option<Measured>,
        trial: Trial<'_>,
        is_late: bool,
    ) {
        let period = u64::from(trial.limits.baseline_seconds) * 1000;
        for reading in in_order(readings) {
            self.take_one(reading, baseline, trial, (period, is_late));
        }
    }

    fn take_one(
        &mut self,
        reading: &OffsetReading,
        baseline: &mut Option<Measured>,
        trial: Trial<'_>,
        (period, is_late): (u64, bool),
    ) {
        if self.latest.as_ref().is_some_and(|(at, _)| *at >= reading.at_millis) {
            return;
        }
        self.latest = Some((reading.at_millis, reading.problem.clone()));
        if reading.survey {
            return self.choice.take(reading);
        }
        if baseline.is_none() {
            *baseline = self.measure(reading, period, is_late);
        }
        let (trial, baseline) = (Trial { now: reading.at_millis, ..trial }, baseline.as_ref());
        let mut answers: BTreeMap<BrokerId, bool> = BTreeMap::new();
        for offsets in &reading.topics {
            let base = baseline.and_then(|baseline| baseline.topics.get(&offsets.topic));
            let Some(track) = entry(&mut self.topics, &offsets.topic) else { continue };
            track.take(offsets, base, baseline.map_or(0, |baseline| baseline.millis), trial);
            let is_busy =
                |id| base.and_then(|base| base.partitions.get(&id)).is_some_and(|it| it.records > 0);
            for row in offsets.partitions.iter().filter(|row| is_busy(row.partition)) {
                *answers.entry(row.leader).or_default() |= row.end.is_some();
            }
        }
        self.silent =
            answers.into_iter().filter(|(_, has_answered)| !has_answered).map(|(id, _)| id).collect();
        for problem in self.suspects(trial).into_iter().filter(|it| it.status == ProbeStatus::Bad) {
            if self.failed.len() < MAX_PROBLEMS && !self.failed.iter().any(|known| known.is_same(&problem)) {
                self.failed.push(problem);
            }
        }
    }

    /// Returns the baseline once its period is over, or after a first third without any record.
    fn measure(&mut self, reading: &OffsetReading, period: u64, is_late: bool) -> Option<Measured> {
        let elapsed =
            self.borders.first().map_or(0, |first| reading.at_millis.saturating_sub(first.at_millis));
        let delay =
            if self.borders.is_empty() || ends(reading).all(|end| end.is_some()) { 0 } else { RETRY_MILLIS };
        if elapsed.saturating_add(JITTER_MILLIS)
            >= (period / 3).saturating_mul(self.borders.len() as u64).saturating_add(delay)
        {
            self.borders.push(reading.clone());
        }
        let is_idle = match self.borders.as_slice() {
            [first] => first.topics.is_empty(),
            [first, second] => ends(first).all(|end| end.is_some()) && ends(first).eq(ends(second)),
            _ => false,
        };
        (is_idle || self.borders.len() > 3).then(|| {
            let (borders, choice) = (core::mem::take(&mut self.borders), core::mem::take(&mut self.choice));
            Measured::new(&borders, is_late, choice.unwatched)
        })
    }

    /// Returns the driver's work. `canaries` is sorted.
    pub(in crate::execute) fn plan(
        &mut self,
        observed: &Observed<'_>,
        baseline: Option<&Measured>,
        canaries: &[BrokerId],
    ) -> TrafficWork {
        self.choice.plan(observed, baseline, canaries)
    }
}

fn ends(reading: &OffsetReading) -> impl Iterator<Item = Option<u64>> {
    reading.topics.iter().flat_map(|topic| &topic.partitions).map(|row| row.end)
}

fn in_order(readings: &[OffsetReading]) -> Vec<&OffsetReading> {
    let mut readings: Vec<&OffsetReading> = readings.iter().collect();
    readings.sort_by_key(|reading| reading.at_millis);
    readings
}

/// Judges a whole run. The readings up to `deployed` are its baseline. With fewer than four, its first seconds are.
pub(in crate::execute::probe) fn replay(
    readings: &[OffsetReading],
    deployed: u64,
    builds: &Builds,
    now: u64,
    limits: &ProbeThresholds,
) -> Judged {
    let (mut watch, mut baseline, readings) = (Watch::default(), None, in_order(readings));
    let before = readings.split_at(readings.partition_point(|reading| reading.at_millis <= deployed)).0;
    let period = match before {
        [first, _, _, .., last] => (last.at_millis - first.at_millis, false),
        _ => (u64::from(limits.baseline_seconds) * 1000, true),
    };
    let old = Builds::since(0, &[], None);
    for reading in readings {
        let builds = if reading.at_millis <= deployed { &old } else { builds };
        watch.take_one(reading, &mut baseline, Trial { builds, now, limits }, period);
    }
    watch.judge(baseline.as_ref(), Trial { builds, now, limits })
}
