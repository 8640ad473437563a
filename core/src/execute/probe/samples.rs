//! Compares the recent samples of one broker with those of the old build.

use alloc::{format, string::String, vec::Vec};
use serde::{Deserialize, Serialize};

use super::{
    latency::{count, latencies, since, windows},
    request::{ProbeOutcome, ProbeSample, ProbeThresholds},
    statistics::{Rate, percentile},
    status::{Judgment, ProbeReason, ProbeStatus, worst},
    verdict::{ProbeFigures, ProbedBroker},
};
use crate::cluster::BrokerId;

/// Fewer errors than this are sporadic, whatever their share.
pub(super) const MIN_ERRORS: u32 = 3;
/// A difference in rates counts if chance would cause it less than once in so many comparisons.
pub(super) const ERROR_ODDS: u32 = 10_000;
/// A broker whose latest sample ended longer ago than this is no longer being probed.
const STALE_MILLIS: u64 = 15_000;

/// The failed samples among some samples.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Failures {
    pub(super) samples: u32,
    pub(super) errors: u32,
    /// The number of different seconds with an error, and the second after the last of them.
    pub(super) seconds: u64,
    next: u64,
}

impl Failures {
    fn of(samples: &[&ProbeSample]) -> Self {
        let mut failures = Self::default();
        failures.add(samples);
        failures
    }

    /// Adds later samples, in time order.
    pub(super) fn add(&mut self, samples: &[&ProbeSample]) {
        self.add_where(samples, ProbeSample::is_error);
    }

    pub(super) fn add_where(&mut self, samples: &[&ProbeSample], has_failed: fn(&ProbeSample) -> bool) {
        self.samples = self.samples.saturating_add(count(samples.len()));
        for sample in samples.iter().filter(|sample| has_failed(sample)) {
            let end = sample.end() / 1000 + 1;
            self.errors = self.errors.saturating_add(1);
            self.seconds =
                self.seconds.saturating_add(end.saturating_sub(self.next.max(sample.at_millis / 1000)));
            self.next = self.next.max(end);
        }
    }

    pub(super) fn rate(self) -> Rate {
        Rate { events: self.errors.min(self.samples), trials: self.samples }
    }
}

pub(super) fn figures(samples: &[&ProbeSample], limits: &ProbeThresholds) -> ProbeFigures {
    let mut figures = ProbeFigures { samples: count(samples.len()), ..ProbeFigures::default() };
    for sample in samples {
        figures.errors += u32::from(sample.is_error());
        figures.lost += u32::from(sample.outcome == ProbeOutcome::Lost);
        figures.altered += u32::from(sample.outcome == ProbeOutcome::Altered);
    }
    let end = samples.last().map_or(0, |sample| sample.at_millis);
    let latest = latencies(since(samples, end.saturating_sub(u64::from(limits.window_seconds) * 1000)));
    ProbeFigures { median_millis: percentile(&latest, 50), p90_millis: percentile(&latest, 90), ..figures }
}

/// The samples of one broker and of its baseline, in time order.
pub(super) struct Comparison<'a> {
    pub(super) own: &'a [&'a ProbeSample],
    pub(super) others: &'a [&'a ProbeSample],
    pub(super) baseline: &'static str,
    pub(super) now: u64,
    pub(super) limits: &'a ProbeThresholds,
}

impl Comparison<'_> {
    /// Returns the worst of its own judgments and the given ones.
    pub(super) fn judge(&self, broker: BrokerId, [whole, features]: [Option<Judgment>; 2]) -> ProbedBroker {
        let (own, others) = (figures(self.own, self.limits), figures(self.others, self.limits));
        let errors = self.errors(Failures::of(self.own), Failures::of(self.others));
        let (slow, latest) = self.latency();
        let found = [self.corruption(&own, &others), errors, slow, self.shortage(&own), features, whole];
        ProbedBroker::new(broker, worst(found.into_iter().flatten()).unwrap_or(latest), own)
    }

    /// One damaged record is enough, unless the old build damages records too.
    fn corruption(&self, own: &ProbeFigures, others: &ProbeFigures) -> Option<Judgment> {
        let damaged = |it: &ProbeFigures| Rate { events: it.lost + it.altered, trials: it.samples };
        let (rate, baseline) = (damaged(own), damaged(others));
        if rate.events == 0 {
            return None;
        }
        let is_alone =
            baseline.events == 0 && others.samples - others.errors >= self.limits.min_samples.max(1);
        let what = match (own.lost, own.altered) {
            (lost, 0) => format!("lost {lost}"),
            (0, altered) => format!("altered {altered}"),
            (lost, altered) => format!("lost {lost} and altered {altered}"),
        };
        let message = format!("{what} of {} records, {}", own.samples, self.compared_with(baseline));
        Some((blamed(is_alone || is_worse(rate, baseline)), ProbeReason::Corruption, message))
    }

    pub(super) fn errors(&self, own: Failures, others: Failures) -> Option<Judgment> {
        let (rate, baseline) = (own.rate(), others.rate());
        let tolerated = u64::from(own.samples) * u64::from(self.limits.max_error_percent);
        if own.errors < MIN_ERRORS || u64::from(own.errors) * 100 <= tolerated {
            return None;
        }
        let is_bad = own.seconds >= self.limits.error_seconds.into() && is_worse(rate, baseline);
        let detail =
            self.own.iter().rev().filter(|it| it.is_error()).find_map(|sample| sample.detail.as_ref());
        let detail = detail.map(|detail| format!(" ({detail})")).unwrap_or_default();
        let message = format!(
            "failed {} of {} probes{detail}, {}",
            own.errors,
            own.samples,
            self.compared_with(baseline)
        );
        Some((blamed(is_bad), ProbeReason::Errors, message))
    }

    fn compared_with(&self, Rate { events, trials }: Rate) -> String {
        format!("compared with {events} of {trials} {}", self.baseline)
    }

    fn shortage(&self, own: &ProbeFigures) -> Option<Judgment> {
        let (needed, successes) = (self.limits.min_samples.max(1), own.samples - own.errors);
        let age = self.own.last().map_or(0, |sample| self.now.saturating_sub(sample.end()));
        let message = if successes < needed {
            format!("has {successes} of the {needed} successful samples that it needs")
        } else if age > STALE_MILLIS {
            format!("has had no sample for {} s", age / 1000)
        } else {
            return None;
        };
        Some((ProbeStatus::Inconclusive, ProbeReason::TooFewSamples, message))
    }

    /// Returns the failure if the broker was slow for long enough at any time, and the judgment of the latest window.
    fn latency(&self) -> (Option<Judgment>, Judgment) {
        let windows = windows(self.own, self.others, self.limits);
        let slowdowns: Vec<Option<String>> = windows.iter().map(|it| it.slowdown(self.limits)).collect();
        let slow = |status, what: &str| (status, ProbeReason::Slow, format!("has {what} {}", self.baseline));
        let mut runs = slowdowns.windows(self.limits.slow_windows.max(1).try_into().unwrap_or(usize::MAX));
        let lasting = runs.find(|run| run.iter().all(Option::is_some)).and_then(|run| run.first()?.as_ref());
        let pending = |reason, what: String| (ProbeStatus::Inconclusive, reason, what);
        let latest = match windows.first().zip(slowdowns.first()) {
            None => pending(ProbeReason::WarmingUp, "is warming up".into()),
            Some((window, _)) if !window.has_baseline() => pending(
                ProbeReason::NoBaseline,
                format!("cannot be compared: too few probes succeed {}", self.baseline),
            ),
            Some((_, Some(what))) => slow(ProbeStatus::Inconclusive, what),
            Some((window, None)) => match percentile(&window.own, 50).zip(percentile(&window.stable, 50)) {
                Some((own, others)) if own > self.limits.max_latency_millis => slow(
                    ProbeStatus::Inconclusive,
                    &format!("a median latency of {own} ms, and it is {others} ms"),
                ),
                _ => (ProbeStatus::Good, ProbeReason::Healthy, "passed the probe".into()),
            },
        };
        (lasting.map(|what| slow(ProbeStatus::Bad, what)), latest)
    }
}

pub(super) fn is_worse(rate: Rate, baseline: Rate) -> bool {
    rate.is_multiple_of(2, baseline) && rate.exceeds(baseline, ERROR_ODDS)
}

pub(super) const fn blamed(is_bad: bool) -> ProbeStatus {
    if is_bad { ProbeStatus::Bad } else { ProbeStatus::Inconclusive }
}
