//! Decides from samples whether a build is good.
//!
//! # Goals
//! 1. A broker passes only on evidence: enough recent samples, and a latency that has been compared.
//! 2. A broker fails only if it is worse than the old build over the same period. Trouble on all brokers is inconclusive.
//! 3. Few false alarms, although a deployment asks every second. Hence the strict levels, and the demand that trouble lasts.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    format,
    string::String,
    vec::Vec,
};

use super::{
    latency::{count, latencies, since, windows},
    request::{ProbeOutcome, ProbeSample, ProbeThresholds, ProbeVerdictRequest},
    statistics::{Rate, percentile},
    verdict::{ProbeFigures, ProbeReason, ProbeStatus, ProbeVerdict, ProbedBroker},
};
use crate::{cluster::BrokerId, error::named};

/// Fewer errors than this are sporadic, whatever their share.
const MIN_ERRORS: u32 = 3;
/// A difference in error rates counts if chance would cause it less than once in so many comparisons.
const ERROR_ODDS: u32 = 10_000;
/// A broker whose latest sample ended longer ago than this is no longer being probed.
const STALE_MILLIS: u64 = 15_000;

/// Compares each broker that has a new build with those that have the old one, over the same period.
///
/// One bad broker makes the verdict bad. Without canaries or samples it is inconclusive.
///
/// ```
/// use podstripe::api::{ProbeVerdictRequest, probe_verdict};
/// use podstripe::execute::{ProbeOutcome, ProbeSample, ProbeStatus};
///
/// let outcome = |broker| if broker == 2 { ProbeOutcome::Error } else { ProbeOutcome::Ok };
/// let samples = (0..20).flat_map(|at| [1, 2].map(|id| ProbeSample::new(id, at * 500, outcome(id), 4)));
/// let verdict = probe_verdict(&ProbeVerdictRequest::new(samples.collect(), vec![2]));
/// assert_eq!(verdict.status, ProbeStatus::Bad);
/// assert_eq!(verdict.message, "broker 2 failed 20 of 20 probes, compared with 0 of 20 on the old build");
/// ```
#[must_use]
pub fn probe_verdict(request: &ProbeVerdictRequest) -> ProbeVerdict {
    let mut samples: Vec<&ProbeSample> = request.samples.iter().collect();
    samples.sort_by_key(|sample| sample.at_millis);
    let now = request.now_millis.or_else(|| samples.last().map(|sample| sample.at_millis)).unwrap_or(0);
    let listed: Option<BTreeSet<&BrokerId>> = request.stable.as_ref().map(|ids| ids.iter().collect());
    let mut canaries: BTreeMap<BrokerId, Vec<&ProbeSample>> =
        request.canaries.iter().map(|id| (*id, Vec::new())).collect();
    let mut stable = Vec::new();
    for sample in &samples {
        match canaries.get_mut(&sample.broker) {
            Some(own) => own.push(sample),
            None if listed.as_ref().is_none_or(|ids| ids.contains(&sample.broker)) => stable.push(*sample),
            None => {}
        }
    }
    let has_no_old_build = listed.is_some_and(|ids| ids.is_empty());
    let judged = canaries.iter().map(|(broker, own)| {
        let is_peer =
            |sample: &&ProbeSample| sample.broker != *broker && canaries.contains_key(&sample.broker);
        let peers: Vec<&ProbeSample>;
        let (others, baseline) = if has_no_old_build {
            peers = samples.iter().copied().filter(is_peer).collect();
            (&peers, "on the other brokers")
        } else {
            (&stable, "on the old build")
        };
        let others = since(others, own.first().map_or(0, |sample| sample.at_millis));
        Comparison { own, others, baseline, now, limits: &request.thresholds }.judge(*broker)
    });
    let brokers: Vec<ProbedBroker> = judged.collect();
    let (status, message) = match brokers.iter().rev().max_by_key(|broker| broker.status) {
        None => (ProbeStatus::Inconclusive, "no broker with the new build was probed".into()),
        Some(worst) if worst.status != ProbeStatus::Good => (worst.status, worst.message.clone()),
        Some(_) => {
            let ids: Vec<BrokerId> = canaries.keys().copied().collect();
            (ProbeStatus::Good, format!("{} passed the probe", named(&ids)))
        }
    };
    let start = canaries.values().filter_map(|own| Some(own.first()?.at_millis)).min().unwrap_or(0);
    ProbeVerdict { status, message, brokers, stable: figures(since(&stable, start), &request.thresholds) }
}

fn figures(samples: &[&ProbeSample], limits: &ProbeThresholds) -> ProbeFigures {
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

/// A status, its reason, and a description that follows the broker's name.
type Judgment = (ProbeStatus, ProbeReason, String);

/// The samples of one broker and of its baseline, in time order.
struct Comparison<'a> {
    own: &'a [&'a ProbeSample],
    others: &'a [&'a ProbeSample],
    baseline: &'static str,
    now: u64,
    limits: &'a ProbeThresholds,
}

impl Comparison<'_> {
    fn judge(&self, broker: BrokerId) -> ProbedBroker {
        let (own, others) = (figures(self.own, self.limits), figures(self.others, self.limits));
        let (slow, latest) = self.latency();
        let found = [self.corruption(&own, &others), self.errors(&own, &others), slow, self.shortage(&own)];
        // The first of the worst judgments wins.
        let worst = found.into_iter().flatten().rev().max_by_key(|(status, ..)| *status);
        let (status, reason, what) = worst.unwrap_or(latest);
        ProbedBroker { broker, status, reason, message: format!("broker {broker} {what}"), figures: own }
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

    fn errors(&self, own: &ProbeFigures, others: &ProbeFigures) -> Option<Judgment> {
        let failed = |it: &ProbeFigures| Rate { events: it.errors, trials: it.samples };
        let (rate, baseline) = (failed(own), failed(others));
        let tolerated = u64::from(own.samples) * u64::from(self.limits.max_error_percent);
        if own.errors < MIN_ERRORS || u64::from(own.errors) * 100 <= tolerated {
            return None;
        }
        let errors = || self.own.iter().filter(|sample| sample.is_error());
        let (mut seconds, mut next) = (0_u64, 0);
        for sample in errors() {
            let end = sample.end() / 1000 + 1;
            seconds = seconds.saturating_add(end.saturating_sub(next.max(sample.at_millis / 1000)));
            next = next.max(end);
        }
        let is_bad = seconds >= self.limits.error_seconds.into() && is_worse(rate, baseline);
        let detail = errors().rev().find_map(|sample| sample.detail.as_ref());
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

fn is_worse(rate: Rate, baseline: Rate) -> bool {
    rate.is_multiple_of(2, baseline) && rate.exceeds(baseline, ERROR_ODDS)
}

const fn blamed(is_bad: bool) -> ProbeStatus {
    if is_bad { ProbeStatus::Bad } else { ProbeStatus::Inconclusive }
}
