//! Finds partitions whose writes stop or fall, with a cumulative sum (CUSUM) of their shortfall.
//!
//! Time is cut into slices. A slice ends only once the control partitions have got some records, so a topic that is
//! quiet gives no evidence. A partition is expected to keep both its share of the topic and its own earlier rate, and the
//! lower of the two counts.
//!
//! The control partitions are scored in the same way, and also for a surge. If their shares shift, as when a hot key
//! moves, the topic is erratic. A fall then proves nothing, and only `silence` judges the topic.

use alloc::{collections::BTreeMap, vec::Vec};
use serde::{Deserialize, Serialize};

use super::{
    arithmetic::{median, scaled},
    baseline::TopicBaseline,
    reading::TopicOffsets,
};
use crate::{
    cluster::BrokerId,
    execute::{ProbeStatus, probe::trial::Trial},
};

const MIN_SLICE_MILLIS: u64 = 2_500;
/// The records of the median control partition that end a slice. A partition that expects fewer has less weight.
const SLICE_RECORDS: u64 = 4;
/// The score grows while a partition gets less than this percentage of what is expected, and by this much in a slice
/// without any record.
const TOLERATED: u64 = 70;
/// The same percentage for a partition with a hot key, which may simply go away.
const SILENT: u64 = 5;
/// The score of nine slices without a record: 27 seconds of steady traffic.
const BAD_SCORE: u64 = 9 * TOLERATED;
/// A bad partition has this multiple of the highest score of any control partition.
const NOISE_FACTOR: u64 = 4;
/// A control partition with this score, or with a surge in so many slices, makes its topic erratic.
const SHIFT_SCORE: u64 = 3 * TOLERATED;
const SHIFT_SURGES: u8 = 2;
/// The control partitions that show what is usual, which a bad verdict needs.
pub(super) const MIN_CONTROLS: usize = 4;
/// A shortfall or silence no longer delays the verdict once its topic has been quiet for so long.
pub(super) const QUIET_MILLIS: u64 = 15_000;

/// The writes of one topic.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Writes {
    /// When the current slice began.
    since: u64,
    /// The highest score of a control partition.
    noise: u64,
    pub(super) erratic: bool,
    pub(super) partitions: BTreeMap<i32, Shortfall>,
}

/// The writes of one partition. The sums cover the slices since its score was last 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Shortfall {
    pub(super) leader: BrokerId,
    /// The end offset when the current slice began.
    mark: Option<u64>,
    score: u64,
    /// The recent slices with a surge, less those without.
    surges: u8,
    pub(super) records: u64,
    /// In hundredths of a record.
    pub(super) expected: u64,
    pub(super) millis: u64,
    /// Whether it has been compared while a broker with the new build led it.
    pub(super) judged: bool,
}

impl Shortfall {
    /// Adds a slice of a control partition, and returns whether its share has risen.
    fn is_surging(&mut self, records: u64, usual: u64) -> bool {
        let is_surge = records > usual.saturating_add(usual.isqrt() + 1).saturating_mul(2);
        self.surges = if is_surge { self.surges.saturating_add(1) } else { self.surges.saturating_sub(1) };
        self.surges >= SHIFT_SURGES
    }

    /// Adds a slice. `expected` is in hundredths of a record.
    fn add(&mut self, records: u64, expected: u64, millis: u64, is_hot: bool) {
        let tolerated = if is_hot { SILENT } else { TOLERATED };
        let percent = scaled(records, 100 * 100 * TOLERATED / tolerated, expected).min(3 * TOLERATED);
        let weighted = |points| scaled(points, expected.min(SLICE_RECORDS * 100), SLICE_RECORDS * 100);
        self.score = self.score.saturating_add(weighted(TOLERATED)).saturating_sub(weighted(percent));
        self.records = self.records.saturating_add(records);
        self.expected = self.expected.saturating_add(expected);
        self.millis = self.millis.saturating_add(millis);
        // One slice lowers the score only so far, but a burst can make up for a whole gap.
        if self.score == 0 || self.records.saturating_mul(100) >= self.expected {
            self.clear();
        }
    }

    const fn clear(&mut self) {
        (self.score, self.records, self.expected, self.millis) = (0, 0, 0, 0);
    }
}

impl Writes {
    /// Takes a reading at `trial.now`. `period` is the length of the baseline.
    pub(super) fn take(
        &mut self,
        offsets: &TopicOffsets,
        base: &TopicBaseline,
        period: u64,
        trial: Trial<'_>,
    ) {
        let Trial { builds, now, limits, .. } = trial;
        if self.erratic || base.erratic {
            *self = Self { erratic: true, ..Self::default() };
            return;
        }
        let mut grown = Vec::with_capacity(offsets.partitions.len());
        for row in &offsets.partitions {
            let Some(base) = base.partitions.get(&row.partition) else { continue };
            let track = self.partitions.entry(row.partition).or_default();
            if track.leader != row.leader {
                *track = Shortfall { leader: row.leader, judged: track.judged, ..Shortfall::default() };
            }
            let records = row.end.zip(track.mark).and_then(|(end, mark)| end.checked_sub(mark));
            grown.push((row, base, records, builds.is_old(row.leader)));
        }
        let is_sparse = !grown.iter().any(|(_, base, _, is_old)| *is_old && base.floor > 0);
        let controls = || {
            let old = grown.iter().filter(|(_, base, _, is_old)| {
                *is_old && if is_sparse { base.records } else { base.floor } > 0
            });
            old.filter_map(|(_, base, records, _)| Some((base.records, (*records)?)))
        };
        let millis = now.saturating_sub(self.since);
        // A restart can delay the writes of every partition that has a replica on that broker.
        let level = median(controls().map(|(_, now)| now)).filter(|_| self.since >= builds.calm_millis);
        if level.is_some_and(|records| records < SLICE_RECORDS || millis < MIN_SLICE_MILLIS) {
            return;
        }
        let has_enough = controls().count() >= MIN_CONTROLS;
        let level = level.zip(median(controls().map(|(before, _)| before)));
        // A few controls need not show where a hot key went.
        let hot = match level {
            Some((_, before)) if has_enough => before.saturating_mul(2),
            _ => scaled(controls().map(|(before, _)| before).min().unwrap_or(0), 3, 2),
        };
        // Producers avoid a broker for a while after its restart.
        let settled = self.since.saturating_sub(u64::from(limits.warm_up_seconds) * 1000 / 2);
        let mut has_shifted = false;
        for &(row, base, records, is_old) in &grown {
            let track = self.partitions.entry(row.partition).or_default();
            track.mark = row.end;
            let is_new = !is_old && builds.is_new(row.leader, settled);
            let Some(((level, before), records)) = level.zip(records).filter(|_| is_old || is_new) else {
                continue;
            };
            has_shifted |= is_old && track.is_surging(records, scaled(base.records, level, before));
            let floor = base.floor.saturating_mul(100);
            let expected = scaled(floor, level, before).min(scaled(floor, millis, period));
            if expected > 0 {
                track.add(records, expected, millis, base.records > hot);
                track.judged |= is_new;
                self.noise = self.noise.max(if is_old { track.score } else { 0 });
            }
        }
        self.since = now;
        if has_shifted || self.noise >= SHIFT_SCORE {
            *self = Self { erratic: true, ..Self::default() };
        }
    }

    /// Returns the partitions on the new build that are bad, or on their way there.
    pub(super) fn suspects(&self, trial: Trial<'_>) -> impl Iterator<Item = (i32, &Shortfall, ProbeStatus)> {
        let bad = BAD_SCORE.max(self.noise.saturating_mul(NOISE_FACTOR));
        let doubtful = (2 * TOLERATED).max(self.noise.saturating_mul(NOISE_FACTOR / 2));
        let is_active = trial.now.saturating_sub(self.since) <= QUIET_MILLIS;
        self.partitions.iter().filter_map(move |(id, track)| {
            let status = match track.score {
                score if score >= bad => ProbeStatus::Bad,
                score if score >= doubtful && is_active => ProbeStatus::Inconclusive,
                _ => return None,
            };
            trial.builds.is_new(track.leader, trial.now).then_some((*id, track, status))
        })
    }
}
