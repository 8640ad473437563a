//! The error rates of the verdict with all its signals, on seeded ten-minute soaks that are judged at each reading of the
//! offsets. `APPLY_RUNS` sets their number.

use std::thread;

use podstripe::{
    api::{ProbeRequest, probe_step},
    execute::{ProbeFeature, ProbeOutcome, ProbeReason, ProbeSample, ProbeStatus, ProbeVerdict},
};

use super::{
    applications::{Applications, DEPLOYED, INTERVAL, Stop},
    deployer::Deployer,
    random_runs::runs,
};
use crate::support::{Dice, quick_or_long};

/// What is wrong with broker 4.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Build {
    Good,
    /// It fails 5% of its requests.
    Failing,
    /// Its latency is tripled, and at least 100 ms higher.
    Slow,
    /// It freezes for a tenth of the time, 1 to 6 s at a time.
    Stalling,
    StopsWrites,
    StopsReads,
}

fn between(dice: &mut Dice, least: u32, most: u32) -> u32 {
    least + u32::try_from(dice.below((most - least + 1) as usize)).unwrap()
}

/// A probe that takes two samples a second of each broker, and waits for each. It tests a feature every three seconds.
///
/// - Drift: the common latency walks between a half and three times its start, and each broker's within 30% of that.
/// - Heavy tails: a Pareto factor with index 1, so one sample in a hundred takes over 30 times the usual.
/// - A slow start: the canaries begin at up to ten times the latency, and recover over 10 to 30 s.
/// - Up to 0.3% of all samples fail, on every broker alike.
struct Probe {
    dice: Dice,
    build: Build,
    base: u32,
    errors_per_10_000: u32,
    cold: (u32, u32),
    freeze_millis: u32,
    common: u32,
    own: [u32; 6],
    /// When each broker's next sample starts, since the deployment.
    next: [u32; 6],
    next_feature: [usize; 6],
}

impl Probe {
    fn new(seed: u32, build: Build) -> Self {
        let mut dice = Dice::new(seed);
        // Above 8 ms, this tail alone stalls the old build for up to a fifth of the time.
        let base = between(&mut dice, 2, if build == Build::Stalling { 8 } else { 40 });
        let errors_per_10_000 = between(&mut dice, 0, 30);
        let cold = (between(&mut dice, 2, 10), between(&mut dice, 10, 30));
        let freeze_millis = between(&mut dice, 1_000, 6_000);
        let (own, next, next_feature) = ([100; 6], [0; 6], [0; 6]);
        Self {
            dice,
            build,
            base,
            errors_per_10_000,
            cold,
            freeze_millis,
            common: 100,
            own,
            next,
            next_feature,
        }
    }

    fn latency(&mut self, broker: i32, percent: u32, at: u32) -> u32 {
        let (tail, (factor, seconds)) = (70 + 30_000 / between(&mut self.dice, 1, 1_000), self.cold);
        let cold = if broker > 3 { seconds.saturating_sub(at / 1000) * 100 / seconds } else { 0 };
        let percents = [self.common, percent, tail, 100 + cold * (factor - 1)];
        let micros =
            percents.into_iter().fold(u64::from(self.base) * 1000, |value, it| value * u64::from(it) / 100);
        let latency = u32::try_from(micros / 1000).unwrap();
        match self.build {
            Build::Slow if broker == 4 => (latency * 3).max(latency + 100),
            Build::Stalling if broker == 4 => {
                latency + self.freeze_millis.saturating_sub(at % (10 * self.freeze_millis))
            }
            _ => latency,
        }
    }

    /// Adds the samples that start in a second of the soak.
    fn sample(&mut self, second: u32, samples: &mut Vec<ProbeSample>) {
        use ProbeFeature::{Group, Gzip, LargeRecord, Lz4, Snappy, Transaction, Zstd};
        self.common = (self.common + between(&mut self.dice, 0, 10) - 5).clamp(50, 300);
        self.own = self.own.map(|percent| (percent + between(&mut self.dice, 0, 4) - 2).clamp(70, 130));
        for (index, broker) in (1..=6).enumerate() {
            let rate = if self.build == Build::Failing && broker == 4 { 500 } else { self.errors_per_10_000 };
            while self.next[index] / 1000 == second {
                let at = self.next[index];
                let latency = self.latency(broker, self.own[index], at);
                let outcome = match between(&mut self.dice, 1, 10_000) {
                    draw if draw <= rate => ProbeOutcome::Error,
                    _ if latency > 5_000 => ProbeOutcome::Timeout,
                    _ => ProbeOutcome::Ok,
                };
                samples.push(ProbeSample::new(
                    broker,
                    DEPLOYED * 1000 + u64::from(at),
                    outcome,
                    latency.min(5_000),
                ));
                self.next[index] += latency.clamp(500, 5_000);
            }
            if second.is_multiple_of(3) {
                let has_failed = between(&mut self.dice, 1, 10_000) <= rate;
                let outcome = if has_failed { ProbeOutcome::Error } else { ProbeOutcome::Ok };
                let mut test = ProbeSample::new(broker, (DEPLOYED + u64::from(second)) * 1000, outcome, 0);
                test.feature = Some(
                    [Gzip, Snappy, Lz4, Zstd, LargeRecord, Transaction, Group][self.next_feature[index] % 7],
                );
                self.next_feature[index] += usize::from(!has_failed);
                samples.push(test);
            }
        }
    }
}

/// Returns the verdict with which a soak ends: bad at any time, or else the first good one after ten minutes. A deployment
/// waits for that for 15 minutes more. By then, the user disregards the topics that have gone quiet for good.
fn soak(seed: u32, build: Build, most_topics: u32) -> ProbeVerdict {
    let mut probe = Probe::new(seed, build);
    let from = DEPLOYED + u64::from(between(&mut probe.dice, 0, 60));
    let fault = match build {
        Build::StopsWrites => Stop::Writes(from),
        Build::StopsReads => Stop::Reads(from),
        _ => Stop::Nothing,
    };
    let mut applications = Applications::new(seed, most_topics, fault);
    let mut probed = ProbeRequest::new(Deployer::new().kafka.snapshot(), DEPLOYED);
    probed.canaries = Some(vec![4, 5, 6]);
    let mut watched = probed.clone();
    watched.measures_baseline = true;
    watched.offsets = (0..DEPLOYED / INTERVAL).map(|at| applications.read(at * INTERVAL, None)).collect();
    (watched.baseline, watched.measures_baseline) = (probe_step(&watched).unwrap().baseline, false);
    assert!(watched.baseline.is_some());
    watched.offsets.clear();
    let mut second = 0;
    loop {
        watched.offsets.push(applications.read(probed.now, None));
        for _ in 0..INTERVAL {
            probe.sample(second, &mut probed.samples);
            (second, probed.now) = (second + 1, probed.now + 1);
        }
        probed.samples.retain(|sample| sample.at_millis + 120_000 >= probed.now * 1000);
        let step = probe_step(&probed).unwrap();
        probed.memory = step.memory;
        // A step judges each of its readings in turn, so passing ten at a time saves time and misses no alarm.
        if step.evidence.status == ProbeStatus::Bad || second.is_multiple_of(30) || second >= 600 {
            (watched.now, watched.samples) = (probed.now, probed.samples.clone());
            watched.disregard = if second > 600 { applications.quiet(probed.now) } else { Vec::new() };
            let both = probe_step(&watched).unwrap();
            (watched.memory, watched.offsets) = (both.memory, Vec::new());
            let verdict =
                if step.evidence.status > both.evidence.status { step.evidence } else { both.evidence };
            if verdict.status == ProbeStatus::Bad
                || second >= 600 && verdict.status == ProbeStatus::Good
                || second >= 1_500
            {
                return verdict;
            }
        }
    }
}

/// Returns the seeds below `runs` on which a good build does not pass, with the status.
fn false_alarms(runs: u32, most_topics: u32) -> Vec<(u32, ProbeStatus)> {
    let cores = thread::available_parallelism().map_or(1, usize::from);
    let share = |first: u32| {
        let verdicts = (first..runs).step_by(cores).map(|seed| (seed, soak(seed, Build::Good, most_topics)));
        let failures = verdicts.filter(|(_, verdict)| verdict.status != ProbeStatus::Good);
        let failures =
            failures.inspect(|(seed, it)| println!("seed {seed}: {:?}: {}", it.status, it.message));
        failures.map(|(seed, it)| (seed, it.status)).collect::<Vec<_>>()
    };
    thread::scope(|scope| {
        let shares: Vec<_> = (0..).take(cores).map(|first| scope.spawn(move || share(first))).collect();
        shares.into_iter().flat_map(|it| it.join().unwrap()).collect()
    })
}

/// Returns each bad build with the number of its soaks that blame the right broker for the right reason.
fn caught(runs: u32) -> [(Build, usize); 5] {
    use ProbeReason::{Errors, Feature, Reads, Slow, Stalls, Writes};
    let kinds: [(Build, &[ProbeReason]); 5] = [
        (Build::StopsWrites, &[Writes]),
        (Build::StopsReads, &[Reads]),
        // A freeze of over five seconds is also a timeout.
        (Build::Stalling, &[Stalls, Errors]),
        (Build::Failing, &[Errors, Feature]),
        (Build::Slow, &[Slow, Stalls]),
    ];
    kinds.map(|(build, reasons)| {
        let is_caught = |seed: &u32| {
            let verdict = soak(*seed, build, 500);
            let is_caught =
                verdict.brokers[0].status == ProbeStatus::Bad && reasons.contains(&verdict.brokers[0].reason);
            if !is_caught {
                println!("{build:?}, seed {seed}: {:?}: {}", verdict.status, verdict.message);
            }
            is_caught
        };
        (build, (0..runs).filter(is_caught).count())
    })
}

#[test]
fn exhaustive_good_soaks_pass() {
    assert_eq!(false_alarms(quick_or_long(3, 10), 500), []);
}

#[test]
fn exhaustive_bad_soaks_are_caught() {
    let runs = quick_or_long(4, 30);
    for (build, caught) in caught(runs) {
        assert_eq!(caught, runs as usize, "{build:?}");
    }
}

#[test]
#[ignore = "a rate needs many runs: make test-long"]
fn under_one_percent_of_good_soaks_fail() {
    for (most_topics, runs) in [(50, runs(1000)), (500, runs(5000) / 5)] {
        let failed = false_alarms(runs, most_topics);
        let (count, bad) = (failed.len(), failed.iter().filter(|(_, it)| *it == ProbeStatus::Bad).count());
        println!("up to {most_topics} topics: {count} of {runs} good soaks did not pass, {bad} as bad");
        assert!(count * 100 < runs as usize);
    }
}

#[test]
#[ignore = "a rate needs many runs: make test-long"]
fn at_least_99_percent_of_bad_soaks_are_caught() {
    let runs = runs(5000) / 10;
    for (build, caught) in caught(runs) {
        println!("{build:?}: {caught} of {runs} were caught");
        assert!(caught * 100 >= runs as usize * 99);
    }
}
