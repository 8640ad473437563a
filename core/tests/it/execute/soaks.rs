//! The error rates of the verdict, on seeded ten-minute soaks that are judged every second. `APPLY_RUNS` sets their number.

use std::collections::VecDeque;

use podstripe::{
    api::{ProbeVerdictRequest, probe_verdict},
    execute::{ProbeOutcome, ProbeSample, ProbeStatus},
};

use super::random_runs::{Dice, runs};

#[derive(Clone, Copy, PartialEq)]
enum Build {
    Good,
    /// One canary fails 5% of its requests.
    Failing,
    /// One canary's latency is tripled, and at least 100 ms higher.
    Slow,
}

fn between(dice: &mut Dice, least: u32, most: u32) -> u32 {
    least + u32::try_from(dice.below((most - least + 1) as usize)).unwrap()
}

/// Returns the status at which a soak ends: bad at any second, or else the first good one after ten minutes.
///
/// Brokers 4 to 6 are the canaries, and each broker has two samples a second.
/// - Drift: the common latency walks between a half and three times its start, and each broker's within 30% of that.
/// - Heavy tails: a Pareto factor with index 1, so one sample in a hundred takes over 30 times the usual.
/// - A slow start: the canaries begin at up to ten times the latency, and recover over 10 to 30 s.
/// - Up to 0.3% of all samples fail, on every broker alike.
fn soak(seed: u32, build: Build) -> ProbeStatus {
    let dice = &mut Dice::new(seed);
    let (base, errors_per_10_000) = (between(dice, 2, 40), between(dice, 0, 30));
    let (cold_factor, cold_seconds) = (between(dice, 2, 10), between(dice, 10, 30));
    let (mut common, mut own) = (100, [100; 6]);
    let mut recent = VecDeque::new();
    for second in 0..1_500_u32 {
        common = (common + between(dice, 0, 10) - 5).clamp(50, 300);
        own = own.map(|percent| (percent + between(dice, 0, 4) - 2).clamp(70, 130));
        for (half, (broker, percent)) in
            [0, 500].into_iter().flat_map(|half| (1..).zip(own).map(move |it| (half, it)))
        {
            let tail = 70 + 30_000 / between(dice, 1, 1_000);
            let cold = if broker > 3 { cold_seconds.saturating_sub(second) * 100 / cold_seconds } else { 0 };
            let percents = [common, percent, tail, 100 + cold * (cold_factor - 1)];
            let micros =
                percents.into_iter().fold(u64::from(base) * 1000, |value, it| value * u64::from(it) / 100);
            let mut latency = u32::try_from(micros / 1000).unwrap();
            if build == Build::Slow && broker == 5 {
                latency = (latency * 3).max(latency + 100);
            }
            let rate = if build == Build::Failing && broker == 5 { 500 } else { errors_per_10_000 };
            let outcome = match between(dice, 1, 10_000) {
                draw if draw <= rate => ProbeOutcome::Error,
                _ if latency > 5_000 => ProbeOutcome::Timeout,
                _ => ProbeOutcome::Ok,
            };
            recent.push_back(ProbeSample::new(
                broker,
                u64::from(second) * 1000 + half,
                outcome,
                latency.min(5_000),
            ));
        }
        recent.drain(..recent.len().saturating_sub(120 * 12));
        let request = ProbeVerdictRequest::new(recent.into(), vec![4, 5, 6]);
        let status = probe_verdict(&request).status;
        if status == ProbeStatus::Bad && (second < 600 || build == Build::Good) {
            return status;
        } else if second >= 600 && (status == ProbeStatus::Good || build != Build::Good) {
            return status.min(ProbeStatus::Inconclusive);
        }
        recent = request.samples.into();
    }
    ProbeStatus::Inconclusive
}

fn count(build: Build, runs: u32, status: ProbeStatus) -> u32 {
    (0..runs).map(|seed| u32::from(soak(seed, build) == status)).sum()
}

#[test]
fn under_one_percent_of_good_soaks_fail() {
    let runs = runs(10);
    let failed = runs - count(Build::Good, runs, ProbeStatus::Good);
    println!("{failed} of {runs} good soaks did not pass");
    assert!(failed * 100 < runs);
}

#[test]
fn at_least_99_percent_of_bad_soaks_are_caught() {
    for (name, build) in [("failing", Build::Failing), ("slow", Build::Slow)] {
        let runs = runs(30);
        let caught = count(build, runs, ProbeStatus::Bad);
        println!("{caught} of {runs} {name} builds were caught");
        assert!(caught * 100 >= runs * 99);
    }
}
