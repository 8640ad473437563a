//! Follows the traffic from one reading to the next.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    string::String,
    vec::Vec,
};
use serde::{Deserialize, Serialize};

use super::{
    baseline::Measured,
    plan::{Choice, IsOwn, TrafficWork},
    reading::OffsetReading,
    result::{MAX_PROBLEMS, TrafficProblem},
    track::{Track, entry},
};
use crate::{
    cluster::BrokerId,
    execute::{ProbeStatus, observed::Observed, probe::trial::Trial},
    sorting::OrderBy as _,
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

    pub(super) fn take_one(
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
        let trial = Trial { now: reading.at_millis, ..trial };
        let is_first = baseline.is_none();
        if is_first {
            *baseline = self.measure(reading, period, is_late);
        }
        let mut answers: BTreeMap<BrokerId, bool> = BTreeMap::new();
        for offsets in &reading.topics {
            let period = baseline.as_ref().map_or(0, |baseline| baseline.millis);
            let base = baseline.as_mut().and_then(|baseline| baseline.topics.get_mut(&offsets.topic));
            if let Some(base) =
                base.as_deref().filter(|it| !it.is_control && !trial.disregards(&offsets.topic))
            {
                let is_busy = |id| base.partitions.get(&id).is_some_and(|it| it.records > 0);
                for row in offsets.partitions.iter().filter(|row| is_busy(row.partition)) {
                    *answers.entry(row.leader).or_default() |= row.end.is_some();
                }
            }
            if let Some(track) = entry(&mut self.topics, &offsets.topic) {
                track.take(offsets, base, period, trial);
            }
        }
        // What has run during a baseline on the new build has outlived it.
        for flow in baseline.iter_mut().filter(|_| is_first && is_late).flat_map(Measured::flows) {
            flow.passed.extend(trial.builds.new.keys());
        }
        self.silent =
            answers.into_iter().filter(|(_, has_answered)| !has_answered).map(|(id, _)| id).collect();
        let suspects = self.suspects(baseline.as_ref(), trial);
        for problem in suspects.into_iter().filter(|it| it.status == ProbeStatus::Bad) {
            if self.failed.len() < MAX_PROBLEMS && !self.failed.iter().any(|known| known.is_same(&problem)) {
                self.failed.push(problem);
            }
        }
    }

    /// Returns the partitions that are worse off than their control partitions now.
    pub(super) fn suspects(&self, baseline: Option<&Measured>, trial: Trial<'_>) -> Vec<TrafficProblem> {
        let topics = self.compared(baseline, trial);
        topics.flat_map(|(topic, track)| track.suspects(topic, trial)).collect()
    }

    /// Returns the topics whose partitions are compared.
    pub(super) fn compared(
        &self,
        baseline: Option<&Measured>,
        trial: Trial<'_>,
    ) -> impl Iterator<Item = (&String, &Track)> {
        let is_control =
            move |name| baseline.and_then(|it| it.topics.get(name)).is_some_and(|it| it.is_control);
        self.topics.iter().filter(move |(name, _)| !is_control(*name) && !trial.disregards(name))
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
            Measured::new(&borders, is_late, choice)
        })
    }

    /// Returns the driver's work.
    pub(in crate::execute) fn plan(
        &mut self,
        observed: &Observed<'_>,
        baseline: Option<&Measured>,
        is_own: IsOwn<'_>,
    ) -> TrafficWork {
        self.choice.plan(observed, baseline, is_own)
    }
}

fn ends(reading: &OffsetReading) -> impl Iterator<Item = Option<u64>> {
    reading.topics.iter().flat_map(|topic| &topic.partitions).map(|row| row.end)
}

pub(super) fn in_order(readings: &[OffsetReading]) -> Vec<&OffsetReading> {
    let mut readings: Vec<&OffsetReading> = readings.iter().collect();
    readings.order_by_key(|reading| reading.at_millis);
    readings
}
