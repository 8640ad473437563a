//! Judges a broker on the whole run: errors, slow periods and stalls that are too far apart for the recent samples.
//!
//! A driver waits for each sample before it sends the next, so a freeze of two seconds is one slow sample among many
//! fast ones. Stalls are therefore weighed by their duration.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    format,
};
use serde::{Deserialize, Serialize};

use super::{
    latency::{count, latencies, since, slow_limit},
    request::{ProbeOutcome, ProbeSample},
    samples::{Comparison, ERROR_ODDS, Failures, blamed},
    statistics::{Rate, percentile},
    status::{Judgment, ProbeReason, worst},
};
use crate::sorting::CollectByInsertion as _;

/// A sample that started this long ago has arrived, even if it timed out.
const SETTLED_MILLIS: u64 = 15_000;
/// The lengths of stalls, as multiples of `slowdown_millis`. Rare long stalls would be lost among short ones.
const STALL_FACTORS: [u64; 3] = [10, 40, 120];
/// The share of the time, in thousandths, by which a broker must stall more than the old build.
const STALL_EXCESS: u128 = 40;

/// The samples of one side.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Side {
    failures: Failures,
    /// The time after the warm-up, summed over the brokers.
    millis: u64,
    /// The samples of that time that have a duration.
    timed: u32,
    slow: u32,
    /// For each length, the number of stalls and their total duration.
    stalls: [(u32, u64); 3],
}

/// The samples of a broker and of its baseline, up to a time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Totals {
    until: u64,
    own: Side,
    others: Side,
}

fn duration(sample: &ProbeSample) -> Option<u32> {
    sample.latency_millis.filter(|_| matches!(sample.outcome, ProbeOutcome::Ok | ProbeOutcome::Timeout))
}

fn between<'l, 's>(samples: &'l [&'s ProbeSample], from: u64, to: u64) -> &'l [&'s ProbeSample] {
    let later = since(samples, from);
    later.split_at(later.len() - since(later, to).len()).0
}

impl Side {
    fn add_timed(&mut self, samples: &[&ProbeSample], millis: u64, slow: u64, stalls: [u64; 3]) {
        self.millis = self.millis.saturating_add(millis);
        for taken in samples.iter().filter_map(|sample| duration(sample)).map(u64::from) {
            self.timed = self.timed.saturating_add(1);
            self.slow = self.slow.saturating_add((taken >= slow).into());
            for ((number, total), _) in
                self.stalls.iter_mut().zip(stalls).filter(|(_, limit)| taken >= *limit)
            {
                (*number, *total) = (number.saturating_add(1), total.saturating_add(taken));
            }
        }
    }

    fn rate(&self, events: u32) -> Rate {
        Rate { events: events.min(self.timed), trials: self.timed }
    }

    /// Returns a duration's share of the time, in thousandths.
    fn share(&self, millis: u64) -> u128 {
        (u128::from(millis) * 1000 / u128::from(self.millis.max(1))).min(1000)
    }
}

impl Totals {
    /// Adds the samples that have settled, and returns the totals with the latest samples too.
    pub(super) fn update(&mut self, recent: &Comparison<'_>) -> Self {
        let oldest = recent.now.saturating_sub(SETTLED_MILLIS);
        let latest = [recent.own, recent.others].into_iter().flat_map(|samples| since(samples, oldest));
        // A broker's next sample starts after its last one has ended.
        let ends: BTreeMap<_, _> = latest.map(|sample| (sample.broker, sample.end())).collect_by_insertion();
        self.add(recent, ends.into_values().min().unwrap_or(oldest));
        let mut whole = *self;
        whole.add(recent, u64::MAX);
        whole
    }

    fn add(&mut self, Comparison { own, others, limits, .. }: &Comparison<'_>, to: u64) {
        let from = self.until;
        self.until = from.max(to);
        if own.is_empty() {
            return;
        }
        self.own.failures.add(between(own, from, to));
        self.others.failures.add(between(others, from, to));
        let mut timed = own.iter().filter(|sample| duration(sample).is_some());
        let Some((first, last)) = timed.next().zip(timed.next_back()) else { return };
        let from = from.max(first.at_millis.saturating_add(u64::from(limits.warm_up_seconds) * 1000));
        let Some(millis) = to.min(last.end()).checked_sub(from) else { return };
        let nearby = between(others, from.saturating_sub(SETTLED_MILLIS), to);
        let Some(median) = percentile(&latencies(nearby), 50) else { return };
        let brokers = nearby.iter().map(|sample| sample.broker).collect::<BTreeSet<_>>().len();
        let (slow, stalls) =
            (slow_limit(median, 1, limits), STALL_FACTORS.map(|it| slow_limit(median, it, limits)));
        self.own.add_timed(between(own, from, to), millis, slow, stalls);
        self.others.add_timed(
            between(others, from, to),
            millis.saturating_mul(count(brokers).into()),
            slow,
            stalls,
        );
    }

    /// Returns the worst finding. A broker that is worse than the old build, but not yet beyond doubt, is inconclusive.
    pub(super) fn judge(&self, recent: &Comparison<'_>) -> Option<Judgment> {
        let (own, others) = (self.own.failures, self.others.failures);
        let errors = recent.errors(own, others).filter(|_| own.rate().is_multiple_of(2, others.rate()));
        let found = [errors, self.slow_periods(recent), self.stalls(recent)];
        worst(found.into_iter().flatten())
    }

    /// Finds a broker that is slow for a third of the run, although never for long enough at a time.
    fn slow_periods(&self, recent: &Comparison<'_>) -> Option<Judgment> {
        let percent = |side: &Side| u64::from(side.slow.min(side.timed)) * 100 / u64::from(side.timed.max(1));
        let (own, others) = (percent(&self.own), percent(&self.others));
        let excess = own.saturating_sub(others);
        if excess < 33 || own < 3 * others || self.own.millis < u64::from(recent.limits.window_seconds) * 1000
        {
            return None;
        }
        let is_lasting = (self.own.millis / 100).saturating_mul(excess) / 2 >= recent.limits.lasting_millis();
        let is_bad = is_lasting
            && self.own.rate(self.own.slow).exceeds(self.others.rate(self.others.slow), ERROR_ODDS);
        let seconds = self.own.millis / 1000;
        let what = format!(
            "was slow in {own}% of its probes for {seconds} s, compared with {others}% {}",
            recent.baseline
        );
        Some((blamed(is_bad), ProbeReason::Slow, what))
    }

    fn stalls(&self, recent: &Comparison<'_>) -> Option<Judgment> {
        let lengths = self.own.stalls.into_iter().zip(self.others.stalls).zip([2, 1, 1]);
        let found = lengths.filter_map(|(((number, millis), (other_number, other_millis)), fewest)| {
            let (own, others) = (self.own.share(millis), self.others.share(other_millis));
            // A broker that is slow in most samples is left to the comparison of latencies.
            if number < fewest || number > self.own.timed / 2 || own < (others + STALL_EXCESS).max(3 * others)
            {
                return None;
            }
            // Two good brokers differ a little, which doubles the events in a heavy tail.
            let is_bad = self.own.millis >= recent.limits.lasting_millis()
                && self.own.rate(number).exceeds(self.others.rate(other_number).doubled(), ERROR_ODDS);
            let (own, others, seconds) = (own / 10, others / 10, self.own.millis / 1000);
            let times = if number == 1 { "once".into() } else { format!("{number} times") };
            let what = format!(
                "stalled {times}, for {own}% of {seconds} s, compared with {others}% {}",
                recent.baseline
            );
            Some((blamed(is_bad), ProbeReason::Stalls, what))
        });
        worst(found)
    }
}
