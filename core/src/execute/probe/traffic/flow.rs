//! Notices that a topic's writes, or a group's reads of a topic, stop or collapse on all partitions.
//!
//! Both are called a flow. [`Flow`] is stored with the baseline, so changing it changes that format.

use alloc::collections::BTreeSet;
use core::ops::Not;
use serde::{Deserialize, Serialize};

use super::{arithmetic::scaled, reading::INTERVAL_MILLIS};
use crate::cluster::BrokerId;

/// A flow has collapsed below this fraction of its usual rate.
const COLLAPSE: u64 = 4;
/// A stop lasts at least this long, and for as long as this many records usually take.
const STOP_MILLIS: u64 = 15_000;
const STOP_RECORDS: u64 = 20;
/// The longest pause that counts as usual, and the one that is assumed until one has been measured.
pub(super) const MAX_PAUSE_MILLIS: u64 = 300_000;
const ASSUMED_PAUSE_MILLIS: u64 = 60_000;
/// The shortest pause of a group that has been seen to commit only once: the default of Kafka Streams.
const RARE_MILLIS: u64 = 30_000;
/// A group has nothing to read while fewer records wait.
const MIN_WAITING: u64 = 5;

/// A flow that was steady before it met the new build.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(in crate::execute) struct Flow {
    /// Its lowest rate. If that is 0, only a complete stop is noticed.
    pub(super) per_minute: u64,
    /// Its longest pause, in milliseconds.
    pub(super) pause: Option<u64>,
    /// The brokers whose new build it has outlived.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub(in crate::execute) passed: BTreeSet<BrokerId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(in crate::execute) stop: Option<Stop>,
}

/// A stop or collapse that has not ended.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(in crate::execute) struct Stop {
    /// When the flow last ran, or `None` if that was not observed.
    pub(super) millis: Option<u64>,
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(super) is_collapse: bool,
    /// The contact that it followed. With one, the deployment holds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) follows: Option<Meeting>,
    /// The brokers whose new build came later than the stop.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub(super) precedes: BTreeSet<BrokerId>,
}

/// The first contact of a flow with a broker's new build.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Meeting {
    pub(super) broker: BrokerId,
    pub(super) partition: i32,
    /// `None` if it was not observed.
    pub(super) millis: Option<u64>,
}

impl Flow {
    pub(super) fn new(per_minute: u64, pause: Option<u64>) -> Self {
        Self { per_minute, pause, ..Self::default() }
    }

    pub(super) fn pause_millis(&self) -> u64 {
        self.pause.map_or(ASSUMED_PAUSE_MILLIS, |pause| pause.min(MAX_PAUSE_MILLIS))
    }

    /// Returns whether its pauses are known. Long ones have been seen too rarely for that.
    fn is_regular(&self) -> bool {
        self.pause.is_some_and(|pause| pause < RARE_MILLIS)
    }

    /// Returns the longest pause that it may have.
    pub(super) fn possible_pause_millis(&self) -> u64 {
        self.pause_millis().max(if self.is_regular() { 0 } else { ASSUMED_PAUSE_MILLIS })
    }

    /// Returns the length of a pause that is a stop.
    fn stop_millis(&self) -> u64 {
        let for_records = (STOP_RECORDS * 60_000).checked_div(self.per_minute).unwrap_or(0);
        (self.pause_millis() * 3 / 2 + 2 * INTERVAL_MILLIS).max(STOP_MILLIS).max(for_records)
    }
}

/// The progress of a flow since the previous reading.
#[derive(Clone, Copy)]
pub(super) struct Beat {
    pub(super) records: u64,
    /// For a group, the records that it has not read.
    pub(super) waiting: Option<u64>,
    /// Whether the readings have covered a whole pause, such as the time between two commits.
    pub(super) is_timed: bool,
    /// Whether more records wait than one of the group's commits usually covers. Always true for writes.
    pub(super) is_due: bool,
}

/// What the readings of one driver have shown of a flow.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Pulse {
    /// The first and the latest reading that had any of its offsets.
    first: Option<u64>,
    pub(super) read: u64,
    /// When it last made progress at its usual rate, and at any rate.
    pub(super) ran: Option<u64>,
    moved: Option<u64>,
    /// When it last had nothing to read.
    idled: Option<u64>,
    /// The start of the period that is being compared with its usual rate, and the records since then.
    window: (u64, u64),
    /// The number of readings with progress, their records, and the longest pause between them.
    pub(super) moves: u64,
    records: u64,
    longest: u64,
}

impl Pulse {
    /// Takes a reading, and records in `flow` when a stop begins or ends.
    pub(super) fn take(&mut self, beat: Beat, now: u64, flow: Option<&mut Flow>) {
        if self.first.is_none() {
            (self.first, self.read, self.window.0) = (Some(now), now, now);
        }
        if beat.records > 0 {
            let pause = self.read.saturating_sub(self.moved.max(self.idled).or(self.first).unwrap_or(now));
            // An outage is no usual pause, unless the flow has no known rhythm.
            if flow.as_ref().is_none_or(|it| it.stop.is_none() || it.per_minute == 0 || !it.is_regular()) {
                self.longest = self.longest.max(pause.saturating_add(INTERVAL_MILLIS));
            }
            (self.moved, self.moves) = (Some(now), self.moves.saturating_add(1));
            self.records = self.records.saturating_add(beat.records);
        }
        let is_idle = beat.waiting.is_some_and(|waiting| waiting < MIN_WAITING);
        (self.read, self.idled) = (now, is_idle.then_some(now).or(self.idled));
        let (millis, records) =
            (now.saturating_sub(self.window.0), self.window.1.saturating_add(beat.records));
        let Some(flow) = flow else {
            (self.ran, self.window) = (self.moved, (now, 0));
            return;
        };
        if beat.is_timed {
            flow.pause = flow.pause.max(Some(self.longest));
        }
        // After a stop, one batch is no return.
        let span = if flow.stop.is_some() { millis.max(flow.stop_millis()) } else { millis };
        let available = beat.waiting.map_or(u64::MAX, |waiting| waiting.saturating_add(records));
        let expected = scaled(flow.per_minute, span, 60_000).min(available);
        let is_running = records > 0 && records.saturating_mul(COLLAPSE) >= expected;
        self.window = (now, 0);
        if is_running || is_idle {
            (self.ran, flow.stop) = (is_running.then_some(now).or(self.ran), None);
        } else if millis >= flow.stop_millis() && beat.is_due {
            let stop = flow.stop.get_or_insert_with(|| Stop { millis: self.sound(), ..Stop::default() });
            stop.is_collapse = self.moved.is_some_and(|moved| now.saturating_sub(moved) <= millis / 2);
        } else {
            self.window = (now.saturating_sub(millis), records);
        }
    }

    /// Returns when it last ran or had nothing to read.
    fn sound(&self) -> Option<u64> {
        self.ran.max(self.idled)
    }

    pub(super) fn is_idle(&self) -> bool {
        self.idled == Some(self.read)
    }

    /// Returns whether it has paused for longer than usual, or has not been seen to run.
    pub(super) fn is_overdue(&self, flow: &Flow) -> bool {
        let limit = (flow.pause_millis() + 2 * INTERVAL_MILLIS).max(flow.stop_millis() / 2);
        self.sound().is_none_or(|sound| self.read.saturating_sub(sound) > limit)
    }

    /// Returns the reads of a group so far, at a rate of at most `per_minute`. The partitions that it has committed
    /// get `written` records a minute.
    pub(super) fn measured(&self, per_minute: u64, written: u64, is_timed: bool) -> Flow {
        let millis = self.read.saturating_sub(self.first.unwrap_or(0));
        // A single commit covers the records since the one before.
        let covered = scaled(self.records, 60_000, written).saturating_add(INTERVAL_MILLIS).max(RARE_MILLIS);
        let pause = if is_timed { Some(self.longest) } else { (self.records > 0).then_some(covered) };
        Flow::new(scaled(self.records, 60_000, millis).min(per_minute), pause)
    }
}
