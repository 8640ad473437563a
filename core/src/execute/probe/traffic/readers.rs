//! Finds an offset that stops advancing while records wait behind it: a group's commit, or the last stable offset.
//!
//! As in Burrow, there is no limit on the lag. An offset is stuck if it has waited much longer than the same offset ever
//! did on the control partitions, and if it still advances there. A group that commits rarely, or that restarts, waits on
//! both sides alike.

use alloc::collections::BTreeMap;
use serde::{Deserialize, Serialize};

use super::{
    arithmetic::{median, scaled},
    reading::PartitionOffsets,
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
    /// The shortest wait that is bad.
    millis: u64,
}

/// A group never commits the markers of transactions, so a lag of a few offsets is none.
pub(super) const GROUP: Patience = Patience { records: 5, millis: 33_000 };
/// By default, Kafka aborts the transaction of a crashed producer after 70 seconds at most.
pub(super) const TRANSACTION: Patience = Patience { records: 1, millis: 90_000 };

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
    offset: u64,
    /// Whether the offset has changed since the baseline began. Otherwise nobody may be reading the partition.
    moved: bool,
    /// When it last advanced, and how long before that.
    advanced: Option<u64>,
    gap: Option<u64>,
    /// Since when records have been waiting, and for how long that has been observed.
    waiting: Option<u64>,
    pub(super) waited: u64,
    pub(super) lag: u64,
}

impl Reader {
    /// Takes a partition's `offset` at `trial.now`. Records wait up to `end`. `first` is the offset in the baseline.
    pub(super) fn take(
        &mut self,
        row: &PartitionOffsets,
        [offset, end, first]: [Option<u64>; 3],
        patience: Patience,
        Trial { builds, now, .. }: Trial<'_>,
    ) {
        let Some(offset) = offset else { return };
        let moved = first.is_some_and(|first| first != offset);
        let new = Progress { leader: row.leader, offset, moved, ..Progress::default() };
        let track = self.partitions.entry(row.partition).or_insert(new);
        let is_old = builds.is_old(row.leader);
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
            *track = Progress { moved: true, advanced: Some(now), gap, ..new };
        }
        if track.leader != row.leader || !(is_old || builds.is_new(row.leader, now)) {
            (track.leader, track.waiting, track.waited) = (row.leader, None, 0);
        }
        if let Some(end) = end {
            track.lag = end.saturating_sub(offset);
            track.waiting = track.waiting.or(Some(now)).filter(|_| track.lag >= patience.records);
            track.waited = now.saturating_sub(track.waiting.unwrap_or(now));
        }
    }

    /// Returns how long the offset takes to advance on the control partitions, once a whole interval has been seen.
    pub(super) fn usual_millis(&self, trial: Trial<'_>) -> Option<u64> {
        let controls = || self.partitions.values().filter(|it| it.moved && trial.builds.is_old(it.leader));
        let interval = median(controls().filter_map(|track| track.gap))?;
        Some(controls().map(|track| track.waited).fold(interval.max(self.longest), u64::max))
    }

    fn on_new_build(&self, trial: Trial<'_>) -> impl Iterator<Item = (&i32, &Progress)> {
        self.partitions.iter().filter(move |(_, it)| it.moved && trial.builds.is_new(it.leader, trial.now))
    }

    /// Returns whether there is something to compare on both sides.
    pub(super) fn is_judged(&self, trial: Trial<'_>) -> bool {
        self.on_new_build(trial).next().is_some() && self.usual_millis(trial).is_some()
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
                let is_stuck =
                    waited >= patience.millis.max(usual.saturating_mul(2)) && silence <= waited / 2;
                let is_overdue =
                    track.waited >= scaled(usual, 5, 4) && silence <= usual.saturating_add(DOUBT_MILLIS);
                (is_stuck || is_overdue).then_some((
                    *id,
                    track,
                    if is_stuck { ProbeStatus::Bad } else { ProbeStatus::Inconclusive },
                ))
            },
        )
    }
}
