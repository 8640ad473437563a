//! Compares a broker's latency with the old build's, window by window.
//!
//! Untouched brokers drift by a factor of three, so only simultaneous samples are compared. A rank test alone flags most
//! windows of a good build, because two brokers always differ a little. A window is therefore slow only if the
//! difference is also large, and a restarted JVM gets time to warm up first.

use alloc::{format, string::String, vec::Vec};

use super::{
    request::{ProbeSample, ProbeThresholds},
    statistics::{Rate, percentile, ranks_higher},
};

/// The samples that each side of a window needs. The window of a very slow broker grows until it has them.
const MIN_WINDOW_SAMPLES: usize = 5;
/// The 90th percentile is noisier than the median, so it must differ by this multiple of `slowdown_millis`.
const TAIL_FACTOR: u64 = 10;

/// The sorted latencies of both sides over one period.
pub(super) struct Window {
    pub(super) own: Vec<u32>,
    pub(super) stable: Vec<u32>,
}

/// Returns the sorted latencies of the successful samples.
pub(super) fn latencies(samples: &[&ProbeSample]) -> Vec<u32> {
    let mut values: Vec<u32> = samples.iter().filter_map(|sample| sample.latency()).collect();
    values.sort_unstable();
    values
}

/// Returns the samples, which are in time order, from a time on.
pub(super) fn since<'l, 's>(samples: &'l [&'s ProbeSample], millis: u64) -> &'l [&'s ProbeSample] {
    samples.split_at(samples.partition_point(|sample| sample.at_millis < millis)).1
}

/// Returns the complete windows after the warm-up, the latest first.
pub(super) fn windows(
    own: &[&ProbeSample],
    stable: &[&ProbeSample],
    limits: &ProbeThresholds,
) -> Vec<Window> {
    let timed: Vec<&ProbeSample> = own.iter().copied().filter(|sample| sample.latency().is_some()).collect();
    let (Some(first), Some(last)) = (timed.first(), timed.last()) else { return Vec::new() };
    let warm = first.at_millis.saturating_add(u64::from(limits.warm_up_seconds) * 1000);
    let length = u64::from(limits.window_seconds.max(1)) * 1000;
    let (mut own, mut stable, mut end) = (timed.as_slice(), stable, last.at_millis);
    let mut windows = Vec::new();
    while let Some(fifth) = own.iter().nth_back(MIN_WINDOW_SAMPLES - 1)
        && let Some(start) = end.checked_sub(length).map(|start| start.min(fifth.at_millis))
        && start >= warm
    {
        let (own_part, stable_part) = (since(own, start), since(stable, start));
        windows.push(Window { own: latencies(own_part), stable: latencies(stable_part) });
        own = own.split_at(own.len() - own_part.len()).0;
        stable = stable.split_at(stable.len() - stable_part.len()).0;
        end = start;
    }
    windows
}

/// Returns the lowest latency that is slow compared with the old build's. `factor` multiplies `slowdown_millis`.
pub(super) fn slow_limit(stable: u32, factor: u64, limits: &ProbeThresholds) -> u64 {
    let relative = u64::from(stable) * u64::from(limits.slowdown_percent) / 100;
    u64::from(stable) + relative.max(u64::from(limits.slowdown_millis) * factor).max(1)
}

impl Window {
    pub(super) const fn has_baseline(&self) -> bool {
        self.stable.len() >= MIN_WINDOW_SAMPLES
    }

    /// Describes how the broker is slower than the old build, if it is: in general, or in a tenth of its requests.
    pub(super) fn slowdown(&self, limits: &ProbeThresholds) -> Option<String> {
        if !self.has_baseline() {
            return None;
        }
        let limit = |stable, factor| slow_limit(stable, factor, limits);
        let (own, stable) = (percentile(&self.own, 50)?, percentile(&self.stable, 50)?);
        if u64::from(own) >= limit(stable, 1) && ranks_higher(&self.own, &self.stable) {
            return Some(format!("a median latency of {own} ms, compared with {stable} ms"));
        }
        let (own, stable) = (percentile(&self.own, 90)?, percentile(&self.stable, 90)?);
        let tail = limit(stable, TAIL_FACTOR);
        let beyond = |values: &[u32]| Rate {
            events: count(values.iter().filter(|value| u64::from(**value) >= tail).count()),
            trials: count(values.len()),
        };
        (u64::from(own) >= tail && beyond(&self.own).exceeds(beyond(&self.stable), 1_000))
            .then(|| format!("a 90th percentile latency of {own} ms, compared with {stable} ms"))
    }
}

pub(super) fn count(items: impl TryInto<u32>) -> u32 {
    items.try_into().unwrap_or(u32::MAX)
}
