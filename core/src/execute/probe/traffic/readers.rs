//! Finds an offset that stops advancing while records wait behind it: a group's commit, or the last stable offset.
//!
//! As in Burrow, there is no limit on the lag. An offset is stuck if it has waited much longer than the same offset ever
//! did on the control partitions, and if it still advances there. A group that commits rarely, or that restarts, waits on
//! both sides alike. A sink that commits after so many records waits longer on a quiet partition, so more records must
//! wait than one of its commits covers.

use alloc::collections::BTreeMap;
use serde::{Deserialize, Serialize};

use super::{
    arithmetic::{median, scaled},
    partitions::{Partitions, Seen},
    reading::{INTERVAL_MILLIS, PartitionOffsets},
};
use crate::{
    cluster::BrokerId,
    execute::{ProbeStatus, probe::trial::Trial},
};

/// The shortest wait that delays a verdict.
const DOUBT_MILLIS: u64 = 12_000;

/// The limits for one kind of offset.
#[derive(Clone, Copy)]
pub(super) struct Patience {
    /// The records that count as waiting.
    records: u64,
    /// The shortest wait that is bad, and the number of usual intervals that are added to it.
    millis: u64,
    intervals: u64,
}

/// A group never commits the markers of transactions, so a lag of a few offsets is none. By default, Kafka waits 45
/// seconds for a member that has crashed, and then rebalances. A commit interval can precede that, and one follows it.
pub(super) const GROUP: Patience = Patience { records: 5, millis: 60_000, intervals: 2 };
/// By default, Kafka aborts the transaction of a crashed producer after 70 seconds at most.
pub(super) const TRANSACTION: Patience = Patience { records: 1, millis: 90_000, intervals: 0 };
/// The lag of a partition that markers of transactions can explain.
const MARKERS: u64 = 2;

/// One offset in each partition of a topic.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Reader {
    /// The longest wait that has ended on a control partition.
    longest: u64,
    /// When a control partition last advanced.
    alive: u64,
    /// When they last went on after all had paused. Until then, a wait may have been the application's own.
    resumed: u64,
    partitions: BTreeMap<i32, Progress>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Progress {
    pub(super) leader: BrokerId,
    pub(super) offset: u64,
    /// When the offset was read.
    read: u64,
    /// Whether the offset has changed since the baseline began. Otherwise nobody may be reading the partition.
    moved: bool,
    /// When it last advanced, and how long before that.
    pub(super) advanced: Option<u64>,
    gap: Option<u64>,
    /// The most records by which it has advanced at once.
    #[serde(default)]
    step: u64,
    /// Since when records have been waiting, and for how long that has been observed.
    waiting: Option<u64>,
    pub(super) waited: u64,
    pub(super) lag: u64,
}

impl Reader {
    /// Takes a partition's `offset` at `trial.now`. Records wait up to `end`. `first` is the offset in the baseline.
    /// Returns how far it has advanced.
    pub(super) fn take(
        &mut self,
        row: &PartitionOffsets,
        [offset, end, first]: [Option<u64>; 3],
        patience: Patience,
        Trial { builds, now, .. }: Trial<'_>,
    ) -> u64 {
        let Some(offset) = offset else { return 0 };
        let moved = first.is_some_and(|first| first != offset);
        let new = Progress { leader: row.leader, offset, moved, ..Progress::default() };
        let track = self.partitions.entry(row.partition).or_insert(new);
        let (is_old, records) = (builds.is_old(row.leader), offset.saturating_sub(track.offset));
        track.moved |= moved;
        if offset != track.offset {
            if is_old && track.leader == row.leader {
                self.longest = self.longest.max(now.saturating_sub(track.waiting.unwrap_or(now)));
                if now.saturating_sub(self.alive)
                    > track.gap.unwrap_or(u64::MAX).saturating_mul(2).max(DOUBT_MILLIS)
                {
                    self.resumed = now;
                }
                self.alive = now;
            }
            let gap = track.advanced.map(|before| now.saturating_sub(before));
            *track = Progress { moved: true, advanced: Some(now), gap, step: track.step.max(records), ..new };
        }
        if track.leader != row.leader || !(is_old || builds.is_new(row.leader, now)) {
            (track.leader, track.waiting, track.waited) = (row.leader, None, 0);
        }
        if let Some(end) = end {
            track.lag = end.saturating_sub(offset);
            track.waiting = track.waiting.or(Some(now)).filter(|_| track.lag >= patience.records);
            track.waited = now.saturating_sub(track.waiting.unwrap_or(now));
        }
        track.read = now;
        records
    }

    /// Returns the progress on a partition that the group reads: its offset has moved there, or had nothing to move to
    /// before the new build came.
    pub(super) fn progress(&self, partition: i32, seen: &Seen) -> Option<&Progress> {
        let is_level = |it: &Progress| seen.met.is_some_and(|end| it.offset.saturating_add(MARKERS) >= end);
        self.partitions.get(&partition).filter(|it| it.moved || is_level(it))
    }

    /// Returns when a partition's offset was last read.
    pub(super) fn read_millis(&self, partition: i32) -> Option<u64> {
        Some(self.partitions.get(&partition)?.read)
    }

    pub(super) fn has_moved(&self) -> bool {
        self.partitions.values().any(|it| it.moved)
    }

    /// Returns the part of a topic's rate of writes that goes to the partitions where the offset has advanced.
    pub(super) fn advanced_part(&self, rate: u64, partitions: &Partitions) -> u64 {
        let (mut part, mut whole) = (0_u64, 0_u64);
        for (id, progress) in &self.partitions {
            let written = partitions.get(id).map_or(0, |seen| seen.end.saturating_sub(seen.first));
            whole = whole.saturating_add(written);
            if progress.advanced.is_some() {
                part = part.saturating_add(written);
            }
        }
        if part == 0 { rate } else { scaled(rate, part, whole) }
    }

    /// Returns whether some offset has advanced twice.
    pub(super) fn is_timed(&self) -> bool {
        self.partitions.values().any(|it| it.gap.is_some())
    }

    /// Returns the records that wait in the partitions where the offset has moved.
    pub(super) fn waiting(&self) -> u64 {
        let lags = self.partitions.values().filter(|it| it.moved).map(|it| it.lag.saturating_sub(MARKERS));
        lags.fold(0, u64::saturating_add)
    }

    /// Returns the records that one commit covers on a partition. Until it has had two, the control partitions tell.
    fn step_of(&self, track: &Progress, trial: Trial<'_>) -> u64 {
        if track.gap.is_some() {
            return track.step;
        }
        median(self.controls(trial).map(|it| it.step).filter(|step| *step > 0)).unwrap_or(0).max(track.step)
    }

    /// Returns whether more records wait in some partition than one commit covers.
    pub(super) fn is_due(&self, trial: Trial<'_>) -> bool {
        let usual = self.step_of(&Progress::default(), trial);
        self.partitions.values().any(|it| it.moved && it.lag > if it.step > 0 { it.step } else { usual })
    }

    /// Returns whether a partition has missed the group's commits, but does not have the records for one yet.
    pub(super) fn is_filling(&self, track: &Progress, trial: Trial<'_>) -> bool {
        track.waited >= DOUBT_MILLIS
            && self.interval_millis(trial).is_some_and(|interval| track.waited > interval.saturating_mul(2))
            && track.lag <= self.step_of(track, trial)
    }

    /// Returns whether the offset is still that of before the new build, and records have waited for longer than `usual`.
    pub(super) fn has_stood(&self, partition: i32, seen: &Seen, usual: u64) -> bool {
        let both = self.partitions.get(&partition).zip(seen.met);
        both.is_some_and(|(it, met)| it.offset <= met && it.waited > usual.max(DOUBT_MILLIS))
    }

    /// Returns the usual time between two advances on the control partitions.
    fn interval_millis(&self, trial: Trial<'_>) -> Option<u64> {
        median(self.controls(trial).filter_map(|track| track.gap))
    }

    fn controls(&self, trial: Trial<'_>) -> impl Iterator<Item = &Progress> {
        self.partitions.values().filter(move |it| it.moved && trial.builds.is_old(it.leader))
    }

    /// Returns how long the offset takes to advance on the control partitions, once a whole interval has been seen.
    pub(super) fn usual_millis(&self, trial: Trial<'_>) -> Option<u64> {
        let interval = self.interval_millis(trial)?;
        Some(self.controls(trial).map(|track| track.waited).fold(interval.max(self.longest), u64::max))
    }

    fn on_new_build(&self, trial: Trial<'_>) -> impl Iterator<Item = (&i32, &Progress)> {
        self.partitions.iter().filter(move |(_, it)| it.moved && trial.builds.is_new(it.leader, trial.now))
    }

    pub(super) fn reads_new_build(&self, trial: Trial<'_>) -> bool {
        self.on_new_build(trial).next().is_some()
    }

    /// Returns whether there is something to compare on both sides.
    pub(super) fn is_judged(&self, trial: Trial<'_>) -> bool {
        self.reads_new_build(trial) && self.usual_millis(trial).is_some()
    }

    /// Returns the partitions on the new build that are stuck or overdue.
    pub(super) fn suspects(
        &self,
        patience: Patience,
        trial: Trial<'_>,
    ) -> impl Iterator<Item = (i32, &Progress, ProbeStatus)> {
        self.on_new_build(trial).filter(|(_, track)| track.waited >= DOUBT_MILLIS).filter_map(
            move |(id, track)| {
                let (usual, silence) = (self.usual_millis(trial)?, trial.now.saturating_sub(self.alive));
                let waited = track.waited.min(trial.now.saturating_sub(self.resumed));
                // On a quiet partition, the time between two commits is mostly that between two records.
                let interval = self.interval_millis(trial)?.min(self.longest.saturating_add(INTERVAL_MILLIS));
                let limit = patience.millis.saturating_add(interval.saturating_mul(patience.intervals));
                // The last stable offset has no rhythm in records.
                let step = if patience.intervals > 0 { self.step_of(track, trial) } else { 0 };
                let is_stuck = waited >= limit.max(usual.saturating_mul(2))
                    && silence <= waited / 2
                    && track.lag > scaled(step, 3, 2);
                let is_overdue = track.waited >= scaled(usual, 5, 4)
                    && track.lag > step
                    && silence <= usual.saturating_add(DOUBT_MILLIS);
                (is_stuck || is_overdue).then_some((
                    *id,
                    track,
                    if is_stuck { ProbeStatus::Bad } else { ProbeStatus::Inconclusive },
                ))
            },
        )
    }
}
