//! Deployments during which an application stops, and how often they are held. `APPLY_RUNS` sets their number.

use podstripe::{
    execute::{ActionKind, DeployStep, ProbeStatus, StepStatus},
    state::Fact,
};

use super::{
    applications::{Applications, Stop},
    deployer::Deployer,
    random_runs::runs,
};
use crate::support::{Dice, quick_or_long};

fn watching() -> Deployer {
    let mut deployer = Deployer::new();
    (deployer.request.watches_traffic, deployer.request.has_undo) = (true, true);
    deployer
}

fn is_held(step: &DeployStep) -> bool {
    step.message.contains("held: ")
}

/// Returns a deployer whose only topic stops when this broker leads it with the new build.
fn stopping_at(broker: i32) -> Deployer {
    let mut deployer = watching();
    deployer.until(|step| step.deployed.contains(&broker) && step.message.starts_with("electing"));
    deployer.writes = |_, _| 0;
    deployer
}

#[test]
fn a_hold_starts_no_restart_and_undoes_nothing() {
    for (broker, restarted) in [(4, &[4][..]), (6, &[4, 5, 6])] {
        let mut deployer = stopping_at(broker);
        let (contact, step) = (deployer.kafka.now, deployer.until(is_held));
        assert_eq!(
            (step.status, deployer.kafka.now - contact <= 24),
            (StepStatus::Waiting, true),
            "{step:?}"
        );
        assert!(step.message.starts_with(&format!("held: broker {broker} first served t-{}", broker - 1)));
        assert!(step.message.ends_with("run it again and disregard t"), "{step:?}");
        let step = deployer.finish();
        assert_eq!((step.status, is_held(&step)), (StepStatus::Stopped, true));
        assert_eq!(
            (deployer.brokers(ActionKind::Restart), deployer.ran.len()),
            (restarted.into(), restarted.len())
        );
    }
}

#[test]
fn a_second_driver_keeps_the_hold_and_can_end_it() {
    let resumed = |change: fn(&mut Deployer)| {
        let mut deployer = stopping_at(4);
        let message = deployer.until(is_held).message;
        deployer.crash();
        change(&mut deployer);
        let step = deployer.finish();
        (step.status, step.message.contains(&message), deployer.upgraded.len())
    };
    assert_eq!(resumed(|_| {}), (StepStatus::Stopped, true, 1));
    assert_eq!(resumed(|it| it.request.retry = true), (StepStatus::Stopped, true, 1));
    assert_eq!(resumed(|it| it.request.cancel = true), (StepStatus::Cancelled, false, 0));
    assert_eq!(resumed(|it| it.request.disregard = vec!["t".into()]), (StepStatus::Done, false, 6));
    assert_eq!(resumed(|it| it.writes = |_, _| 5), (StepStatus::Done, false, 6));
}

#[test]
fn a_stop_that_no_driver_saw_holds_unless_the_application_had_passed() {
    let mut deployer = stopping_at(4);
    deployer.until(|step| step.message.starts_with("collecting"));
    deployer.crash();
    assert!(deployer.finish().message.contains("stopped on all partitions since the baseline"));

    let mut deployer = watching();
    deployer.request.canary_only = true;
    deployer.until(|step| step.awaits_promotion);
    (deployer.writes, deployer.request.canary_only, deployer.request.promote) = (|_, _| 0, false, false);
    deployer.crash();
    let warnings = deployer.until(|step| step.awaits_promotion).evidence.unwrap().warnings;
    assert!(
        warnings[0].starts_with("the writes to t stopped on all partitions since the baseline"),
        "{warnings:?}"
    );
}

/// Returns a deployer that has deployed to the canary pod with these writes, and has cancelled without an undo.
fn cancelled(writes: fn(i32, bool) -> u64) -> Deployer {
    let mut deployer = Deployer { writes, ..watching() };
    (deployer.request.canary_only, deployer.request.has_undo) = (true, false);
    deployer.until(|step| step.awaits_promotion);
    deployer.crash();
    deployer.request.cancel = true;
    assert_eq!(deployer.finish().status, StepStatus::Cancelled);
    (deployer.request.cancel, deployer.request.build) = (false, "v3".into());
    deployer.request.memory = None;
    deployer
}

#[test]
fn after_a_cancellation_the_next_deployment_watches_an_application_that_has_started_since() {
    let mut deployer = cancelled(|_, _| 0);
    deployer.writes = |_, _| 5;
    deployer.until(|step| step.message.starts_with("electing"));
    deployer.writes = |_, _| 0;
    let step = deployer.until(|step| is_held(step) || step.awaits_promotion);
    assert!(step.message.starts_with("held: broker 4 first served t-3"), "{step:?}");
}

#[test]
fn after_a_cancellation_the_next_deployment_ignores_an_application_that_has_ended_since() {
    let mut deployer = cancelled(|_, _| 5);
    deployer.writes = |_, _| 0;
    let step = deployer.until(|step| is_held(step) || step.awaits_promotion);
    assert!(step.awaits_promotion, "{step:?}");
    assert!(step.evidence.unwrap().warnings.iter().all(|it| !it.contains("baseline")));
}

#[test]
fn a_deployment_that_is_resumed_before_its_first_restart_measures_again() {
    let mut deployer = cancelled(|_, _| 5);
    // This driver is killed after its baseline, while unreadable configs keep it from restarting a broker.
    deployer.request.deadline_seconds = Some(300);
    deployer.until(|step| step.message.starts_with("measuring"));
    deployer.distort = |it| it.withhold(Fact::Configs);
    let step = deployer.until(|step| step.journal.as_ref().unwrap().to_text().contains("podstripeBaseline"));
    assert_eq!((step.status, deployer.ran.len()), (StepStatus::Waiting, 3));
    deployer.crash();
    deployer.distort = |_| {};
    deployer.writes = |_, _| 0;
    let step = deployer.until(|step| is_held(step) || step.awaits_promotion);
    assert!(step.awaits_promotion, "{step:?}");
}

#[test]
fn a_check_that_fails_during_a_hold_starts_the_undo() {
    let mut deployer = stopping_at(6);
    deployer.request.has_check = true;
    deployer.until(is_held);
    deployer.check_code = 1;
    assert!(deployer.finish().message.ends_with("exited with 1; the deployment was undone"));
}

#[test]
fn the_only_application_holds_the_promotion_even_if_it_stopped_earlier() {
    let mut deployer = watching();
    deployer.delay = Some(20);
    deployer.until(|step| step.deployed == [4]);
    deployer.writes = |_, _| 0;
    assert!(is_held(&deployer.finish()));
    assert_eq!(deployer.brokers(ActionKind::Restart), [4, 5, 6]);
}

/// A stop after this second comes too late to hold a deployment with a soak of two minutes.
const SECONDS: usize = 400;

/// Deploys to the canary pod, where a broker takes half a minute to restart. Returns the last step, or the
/// first that is `wanted`.
fn deployed(
    applications: Applications,
    soak_seconds: u32,
    wanted: impl Fn(&DeployStep) -> bool,
) -> DeployStep {
    let mut deployer = watching();
    deployer.kafka.topics.clear();
    for (name, leaders) in applications.layout() {
        let pod = |id: &i32| [0, 1, 2].map(|at| (id - 1) / 3 * 3 + (id - 1 + at) % 3 + 1);
        let rows: Vec<[i32; 3]> = leaders.iter().map(pod).collect();
        deployer.kafka = deployer.kafka.with(&name, &rows.iter().map(|it| &it[..]).collect::<Vec<_>>(), 1);
    }
    deployer.request.cluster = deployer.kafka.snapshot();
    (deployer.applications, deployer.delay, deployer.kafka.now) = (Some(applications), Some(24), 0);
    let request = &mut deployer.request;
    (request.soak_seconds, request.deadline_seconds, request.canary_only) =
        (Some(soak_seconds), Some(120), true);
    deployer.until(|step| step.awaits_promotion || wanted(step))
}

/// Returns the number of deployments that are held because one of `count` applications stops for a reason of its own.
///
/// Only the applications that stop in that time are simulated, and three others.
fn held_by_chance(count: usize, runs: u32) -> usize {
    let is_held = |seed: &u32| {
        let mut dice = Dice::new(*seed);
        dice.below(2);
        let ends = (0..count).map(|_| dice.below(86_400)).filter(|second| *second < SECONDS);
        let ends: Vec<u64> = ends.map(|second| second as u64).collect();
        !ends.is_empty() && {
            let step = deployed(Applications::steady(*seed, &ends, Stop::Nothing), 120, |_| false);
            assert_ne!(step.evidence.unwrap().status, ProbeStatus::Bad, "seed {seed}: {}", step.message);
            !step.awaits_promotion
        }
    };
    (0..runs).filter(is_held).count()
}

/// Returns the number of deployments that are held because a producer or a group stops within 10 s of its first contact.
fn held_at_contact(runs: u32) -> usize {
    let is_caught = |seed: &u32| {
        let delay = u64::from(seed / 2 % 11);
        let (fault, name) = if seed.is_multiple_of(2) {
            (Stop::Producer(delay), "t0")
        } else {
            (Stop::Consumers(delay), "a0")
        };
        let is_named = |step: &DeployStep| {
            let traffic = step.evidence.as_ref().and_then(|it| it.traffic.as_ref());
            is_held(step) && traffic.is_some_and(|it| it.held.iter().any(|it| it == name))
        };
        let step = deployed(Applications::steady(*seed, &[], fault), 600, is_named);
        if !is_named(&step) {
            println!("seed {seed}: {}: {:?}", step.message, step.evidence.as_ref().map(|it| &it.warnings));
        }
        is_named(&step)
    };
    (0..runs).filter(is_caught).count()
}

#[test]
fn exhaustive_seeded_applications_hold_a_deployment_only_if_they_stop() {
    let runs = quick_or_long(4, 20);
    assert_eq!(held_at_contact(runs), runs as usize);
    assert!((0..runs).all(|seed| {
        deployed(Applications::steady(seed, &[], Stop::Nothing), 120, |_| false).awaits_promotion
    }));
}

#[test]
fn a_group_whose_members_commit_rarely_and_in_turn_is_not_held() {
    // Its three members commit once a minute. It stops only long after the deployment.
    let applications = Applications::steady(1602, &[86_400], Stop::Nothing);
    assert!(deployed(applications, 120, is_held).awaits_promotion);
}

#[test]
#[ignore = "a rate needs many runs: make test-long"]
fn at_least_99_percent_of_stops_at_first_contact_are_held() {
    let (runs, held) = (runs(2_000) / 10, held_at_contact(runs(2_000) / 10));
    println!("{held} of {runs} stops at first contact were held");
    assert!(held * 100 >= runs as usize * 99);
}

#[test]
#[ignore = "a rate needs many runs: make test-long"]
fn under_5_percent_of_good_deployments_with_50_applications_are_held() {
    let runs = runs(2_000);
    let (few, many) = (held_by_chance(50, runs), held_by_chance(500, runs / 10));
    println!("held with 50 applications: {few} of {runs}; with 500: {many} of {}", runs / 10);
    assert!(few * 100 < runs as usize * 5);
}
