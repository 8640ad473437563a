//! Finds partitions that get no records for much longer than the topic's control partitions do.
//!
//! This needs no stable shares, so it also judges keys that come and go, and sticky partitioners, which write a whole
//! batch to one partition. Time passes only as fast as the control partitions get records.

use alloc::collections::BTreeMap;
use serde::{Deserialize, Serialize};

use super::{
    arithmetic::scaled,
    baseline::TopicBaseline,
    partitions::Partitions,
    writes::{MIN_CONTROLS, QUIET_MILLIS},
};
use crate::{
    cluster::BrokerId,
    execute::{ProbeStatus, probe::trial::Trial},
};

/// The shortest silence that is bad, and the shortest that delays a verdict.
const BAD_MILLIS: u64 = 108_000;
const DOUBT_MILLIS: u64 = 24_000;
/// A bad silence has this multiple of the usual one. Random arrivals exceed it about once in a million times.
const USUAL_FACTOR: u64 = 14;
/// It also has this multiple of the longest one, because a few silences say little about the usual one.
const LONGEST_FACTOR: u64 = 3;

/// The silences of one topic.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Silences {
    /// When the previous reading was made, and when a control partition last got a record.
    read: u64,
    active: u64,
    /// The longest silence of a control partition. The sums cover those that have ended.
    longest: u64,
    sum: u64,
    squares: u64,
    controls: usize,
    pub(super) partitions: BTreeMap<i32, Silence>,
}

/// The current silence of one partition.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Silence {
    pub(super) leader: BrokerId,
    pub(super) millis: u64,
    /// The time between two of its records in the baseline, or `None` if it got none.
    interval: Option<u64>,
    /// Whether it has got a record on the new build while there were control partitions.
    pub(super) judged: bool,
}

impl Silences {
    /// Takes a reading at `trial.now`. `period` is the length of the baseline.
    pub(super) fn take(&mut self, seen: &Partitions, base: &TopicBaseline, period: u64, trial: Trial<'_>) {
        let Trial { builds, now, .. } = trial;
        let rows = || {
            let used = base.partitions.iter().filter(|(_, it)| it.expected().is_some());
            used.filter_map(|(id, base)| Some((*id, base, seen.get(id).filter(|it| it.read == now)?)))
        };
        let controls = || rows().filter(|(_, _, seen)| builds.is_old(seen.leader));
        let (records, usual) = controls().fold((0, 0), |(records, usual): (u64, u64), (_, base, seen)| {
            (records.saturating_add(seen.grown), usual.saturating_add(base.records))
        });
        // A restart can delay the writes of every partition that has a replica on that broker.
        let elapsed = if self.read >= builds.calm_millis.max(1) { now.saturating_sub(self.read) } else { 0 };
        let tick = scaled(records, period, usual).min(elapsed);
        (self.read, self.controls) = (now, controls().count());
        if records > 0 {
            self.active = now;
        }
        for (id, base, seen) in rows() {
            let silence = self.partitions.entry(id).or_default();
            let is_old = builds.is_old(seen.leader);
            let has_paused = silence.millis > 0;
            let is_running = silence.leader == seen.leader && (is_old || seen.met.is_some());
            silence.millis = if is_running { silence.millis.saturating_add(tick) } else { 0 };
            silence.leader = seen.leader;
            silence.interval = period.checked_div(base.expected().unwrap_or(0));
            silence.judged |= seen.written.is_some() && self.controls > 0;
            if is_old {
                self.longest = self.longest.max(silence.millis);
            }
            if seen.grown > 0 {
                let ended = core::mem::take(&mut silence.millis);
                if is_old && has_paused {
                    self.sum = self.sum.saturating_add(ended);
                    self.squares = self.squares.saturating_add(ended.saturating_mul(ended));
                }
            }
        }
    }

    /// Returns the partitions on the new build that are bad, or on their way there.
    pub(super) fn suspects(&self, trial: Trial<'_>) -> impl Iterator<Item = (i32, &Silence, ProbeStatus)> {
        // Weighting each silence by its length keeps the many short ones of busy partitions from hiding the long ones.
        let usual = self.squares / self.sum.max(1) / 2;
        let is_active = trial.now.saturating_sub(self.active) <= QUIET_MILLIS;
        let new = self.partitions.iter().filter(move |(_, it)| trial.builds.is_new(it.leader, trial.now));
        new.filter_map(move |(id, it)| {
            let limit = usual.max(it.interval.unwrap_or(0)).saturating_mul(USUAL_FACTOR);
            let limit = limit.max(self.longest.saturating_mul(LONGEST_FACTOR));
            let is_provable = self.controls >= MIN_CONTROLS && it.interval.is_some();
            if is_provable && it.millis >= limit.max(BAD_MILLIS) {
                Some((*id, it, ProbeStatus::Bad))
            } else {
                let is_doubtful = is_active && it.millis >= (limit / 2).max(DOUBT_MILLIS);
                is_doubtful.then_some((*id, it, ProbeStatus::Inconclusive))
            }
        })
    }

    /// Returns the longest silence of a control partition.
    pub(super) const fn longest_millis(&self) -> u64 {
        self.longest
    }
}
