//! Brokers with the old build that fail during the soak.

use podstripe::execute::{ActionKind, DeployStep, ProbeOutcome, StepStatus};

use super::deployer::Deployer;

const HELD: &str = "held: broker 1 failed with the old build; the soak starts again once that is repaired, or now if you retry";

fn soaking() -> Deployer {
    let mut deployer = Deployer::probing(|_, _, _| (ProbeOutcome::Ok, 5));
    (deployer.request.has_undo, deployer.request.has_check) = (true, true);
    deployer.reach_soak();
    deployer.until(|step| step.seconds_left == Some(10));
    deployer
}

fn is_held(step: &DeployStep) -> bool {
    step.message == HELD
}

fn stop_for(deployer: &mut Deployer, broker: i32, seconds: u64) {
    let now = deployer.kafka.now;
    deployer.events.extend([(now + 1, broker, false), (now + 1 + seconds, broker, true)]);
}

/// Keeps a replica out of the ISR of a partition of `t`.
fn lag(deployer: &mut Deployer, partition: usize, broker: i32) {
    deployer.kafka.topic("t").partitions[partition].isr.retain(|id| *id != broker);
    deployer.request.cluster = deployer.brokers.snapshot(&deployer.kafka);
}

#[test]
fn the_soak_is_held_and_then_repeated() {
    let mut deployer = soaking();
    stop_for(&mut deployer, 1, 20);
    // A check of the cluster's health fails as long as a broker is down.
    deployer.distort = |it| it.check_code = i64::from(!it.kafka.nodes[&1].up);
    assert_eq!(deployer.until(is_held).status, StepStatus::Waiting);
    assert_eq!(deployer.until(|step| !is_held(step)).seconds_left, Some(40));
    assert_eq!(deployer.finish().status, StepStatus::Done);
    assert_eq!(deployer.brokers(ActionKind::Undo), [0; 0]);
}

#[test]
fn a_second_failure_counts_against_the_build() {
    let mut deployer = soaking();
    stop_for(&mut deployer, 1, 5);
    deployer.until(is_held);
    deployer.until(|step| !is_held(step));
    deployer.crash();
    stop_for(&mut deployer, 2, 5);
    let failure = "broker 2 went down, and it is the second time that the old build fails beside the new one";
    assert_eq!(deployer.finish().message, format!("the soak failed: {failure}; the deployment was undone"));
}

#[test]
fn a_bystander_that_stays_down_keeps_the_hold_until_a_retry() {
    let mut deployer = soaking();
    deployer.kafka.stop(1);
    for _ in 0..2 {
        assert_eq!(deployer.finish().message, format!("waited 30 s: {HELD}; run again to resume"));
    }
    deployer.request.retry = true;
    assert_eq!(deployer.until(|step| step.seconds_left.is_some()).seconds_left, Some(40));
    assert_eq!(deployer.ran.len(), 3);
}

#[test]
fn what_a_crash_does_before_the_controller_notices_is_not_blamed_on_the_build() {
    let symptoms: [fn(&mut Deployer); 2] = [
        |it| it.check_code = 1,
        |it| it.serves = |id, _, _| (if id == 4 { ProbeOutcome::Timeout } else { ProbeOutcome::Ok }, 5),
    ];
    for symptom in symptoms {
        let mut deployer = soaking();
        symptom(&mut deployer);
        deployer.distort = |it| it.request.unreachable = vec![1];
        deployer.events.push((deployer.kafka.now + 15, 1, false));
        deployer.until(is_held);
        assert_eq!(deployer.brokers(ActionKind::Undo), [0; 0]);
        assert!(deployer.finish().message.starts_with("waited 30 s: held"));
    }
}

#[test]
fn a_build_that_fails_requests_is_bad_during_a_hold_too() {
    let mut deployer = soaking();
    deployer.kafka.stop(1);
    deployer.until(is_held);
    deployer.serves = |id, _, _| (if id == 4 { ProbeOutcome::Error } else { ProbeOutcome::Ok }, 5);
    assert!(deployer.finish().message.starts_with("the soak failed: broker 4 failed"));
}

#[test]
fn a_lagging_broker_is_a_bystander_unless_it_only_lags_behind_the_new_build() {
    let mut deployer = soaking();
    deployer.distort = |it| lag(it, 1, 1);
    assert!(is_held(&deployer.until(|_| true)));

    let mut deployer = Deployer::new();
    deployer.kafka = deployer.kafka.with("t", &[&[4, 1, 2], &[5, 6, 4], &[6, 4, 5]], 10);
    deployer.request.allow_uncontained = true;
    deployer.reach_soak();
    deployer.distort = |it| lag(it, 0, 1);
    assert_eq!(deployer.finish().message, "the soak failed: 1 partition is under-replicated, up from 0");
}

#[test]
fn a_failure_while_the_consent_is_awaited_repeats_the_soak() {
    let mut deployer = Deployer::new();
    deployer.request.promote = false;
    deployer.until(|step| step.awaits_promotion);
    deployer.request.promote = true;
    stop_for(&mut deployer, 1, 5);
    deployer.until(is_held);
    assert_eq!(deployer.until(|step| !is_held(step)).seconds_left, Some(40));
}
