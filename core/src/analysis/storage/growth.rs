//! Derives a partition's write rate from several readings of one of its logs.
//!
//! The growth on disk is exact unless Kafka has also removed data. In that case the end offsets still count the records,
//! and their size is taken from the intervals between readings in which nothing was removed. Timestamps are not used,
//! because producers set them.

use alloc::vec::Vec;

use crate::{sorting::OrderBy as _, state::TopicState};

/// Sizes per record agree if they differ by at most one part in this many.
const AGREEING_PARTS: i128 = 10;
/// The fewest samples whose agreement is taken as more than chance.
const FEWEST_SAMPLES: usize = 3;

/// The state of a log at one time.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LogReading {
    pub(crate) millis: i128,
    pub(crate) start: i128,
    pub(crate) end: i128,
    pub(crate) bytes: i128,
}

/// Some records, and their size on disk. A transaction marker counts as a record.
#[derive(Clone, Copy, Debug)]
struct Sample {
    records: i128,
    bytes: i128,
}

impl Sample {
    const fn between(earlier: &LogReading, later: &LogReading) -> Self {
        Self { records: later.end - earlier.end, bytes: later.bytes - earlier.bytes }
    }

    fn sum(samples: &[Self]) -> Self {
        Self {
            records: samples.iter().map(|it| it.records).sum(),
            bytes: samples.iter().map(|it| it.bytes).sum(),
        }
    }

    /// Returns the size of so many records like these.
    fn size_of(self, records: i128) -> i128 {
        self.bytes.saturating_mul(records) / self.records.max(1)
    }

    const fn has_data(&self) -> bool {
        self.records > 0 && self.bytes > 0
    }
}

/// Returns the bytes per second, or `None` if the readings do not show them. `period` is the length of the whole
/// measurement in milliseconds, of which the readings must cover half.
pub(crate) fn write_rate(topic: &TopicState, readings: &[LogReading], period: i128) -> Option<u64> {
    let (first, last) = readings.first().zip(readings.last())?;
    let millis = last.millis - first.millis;
    // An end offset falls if the log was truncated, or the topic was created again.
    if millis <= 0 || millis * 2 < period || !readings.is_sorted_by_key(|it| it.end) {
        return None;
    }
    let whole = Sample::between(first, last);
    let bytes = if whole.records == 0 { 0 } else { written_bytes(topic, readings, whole)?.max(1) };
    u64::try_from(bytes.saturating_mul(1000).saturating_add(millis - 1) / millis).ok()
}

fn written_bytes(topic: &TopicState, readings: &[LogReading], whole: Sample) -> Option<i128> {
    let mut intervals = Vec::new();
    let mut intact = Vec::new();
    for (earlier, later) in readings.iter().zip(readings.iter().skip(1)) {
        let interval = Sample::between(earlier, later);
        intervals.push(interval);
        if interval.bytes >= 0 && later.start == earlier.start {
            intact.push(interval);
        }
    }
    let is_intact = intact.len() == intervals.len();
    let by_agreement = agreed_size(&intervals, whole.records);
    // Compaction and tiering remove data without moving the start offset, so only the sizes per record can reveal them.
    if topic.configs.is_none() || topic.is_compacted() || topic.drops_local_segments() {
        if !is_intact {
            return by_agreement;
        }
        let is_short = by_agreement.is_some_and(|bytes| bytes - whole.bytes > bytes / AGREEING_PARTS);
        // If records arrive and the log never grows, it is cleaned as fast as it is written.
        return (!is_short && whole.has_data()).then_some(whole.bytes);
    }
    if is_intact || intact.iter().filter(|it| it.has_data()).count() >= FEWEST_SAMPLES {
        return Some(Sample::sum(&intact).size_of(whole.records));
    }
    // A log whose segments expire all the time holds only recent records. One that never shrinks is being purged with
    // DeleteRecords, which leaves the bytes on disk for a while.
    if intervals.iter().all(|it| it.bytes >= 0) {
        return by_agreement;
    }
    let logs: Vec<_> =
        readings.iter().map(|it| Sample { records: it.end - it.start, bytes: it.bytes }).collect();
    agreed_size(&logs, whole.records).or(by_agreement)
}

/// Returns the size of so many records, if at least half of the samples with data agree on it.
fn agreed_size(samples: &[Sample], records: i128) -> Option<i128> {
    let mut samples: Vec<Sample> = samples.iter().copied().filter(Sample::has_data).collect();
    samples.order_by_key(|it| it.size_of(records));
    let count = samples.len();
    // The upper median, because a removal only makes records look smaller.
    let median = samples.get(count / 2)?.size_of(records);
    samples.retain(|it| (it.size_of(records) - median).abs() <= median / AGREEING_PARTS);
    (samples.len() >= FEWEST_SAMPLES && samples.len() * 2 >= count)
        .then(|| Sample::sum(&samples).size_of(records))
}
