//! What running a command again does, as the tables in both `transitions.rs` say.

use podstripe::execute::{ActionKind, StepStatus};

use super::{compared::changing, deployer::Deployer, driver::Driver, simulator::Kafka};

#[test]
fn an_interrupted_undo_resumes_and_repeats_its_command() {
    let mut deployer = Deployer { check_code: 1, ..Deployer::new() };
    (deployer.request.has_undo, deployer.request.has_check) = (true, true);
    deployer.until(|step| step.message.starts_with("undoing broker"));
    deployer.crash();
    let step = deployer.finish();
    assert_eq!(step.status, StepStatus::Stopped);
    assert!(step.message.ends_with("exited with 1; the deployment was undone"), "{}", step.message);
    assert_eq!(deployer.brokers(ActionKind::Restart), [4, 5, 6]);
    assert_eq!(deployer.brokers(ActionKind::Undo), [4, 4, 5, 6]);
}

#[test]
fn a_deployment_that_awaited_its_promotion_soaks_again() {
    let mut deployer = Deployer::new();
    deployer.request.promote = false;
    deployer.until(|step| step.awaits_promotion);
    deployer.crash();
    deployer.request.promote = true;
    assert_eq!(deployer.until(|_| true).seconds_left, deployer.request.soak_seconds);
    assert_eq!(deployer.finish().status, StepStatus::Done);
    assert_eq!(deployer.brokers(ActionKind::Restart), [4, 5, 6, 1, 2, 3]);
}

#[test]
fn a_failed_deployment_starts_again_unless_it_is_retried() {
    for (retry, expected) in [(false, &[4, 5, 6, 1, 2, 3][..]), (true, &[2, 3])] {
        let mut deployer = Deployer::new();
        deployer.until(|step| step.message == "deploying to broker 1");
        (deployer.exit_code, deployer.delay) = (1, None);
        assert_eq!(deployer.finish().message, "the command for broker 2 exited with 1");
        (deployer.exit_code, deployer.delay, deployer.request.retry) = (0, Some(3), retry);
        assert_eq!(deployer.finish().status, StepStatus::Done);
        assert_eq!(deployer.brokers(ActionKind::Restart)[5..], *expected);
    }
}

#[test]
fn undoing_a_failed_deployment_begins_with_the_stable_pod() {
    let mut deployer = Deployer::new();
    deployer.until(|step| step.message == "deploying to broker 1");
    (deployer.exit_code, deployer.delay) = (1, None);
    deployer.finish();
    (deployer.exit_code, deployer.delay) = (0, Some(3));
    (deployer.request.cancel, deployer.request.has_undo) = (true, true);
    assert_eq!(deployer.finish().status, StepStatus::Cancelled);
    assert_eq!(deployer.brokers(ActionKind::Undo), [1, 2, 4, 5, 6]);
}

#[test]
fn retrying_an_interrupted_soak_repeats_only_the_soak() {
    let mut deployer = Deployer::new();
    deployer.until(|step| step.seconds_left == Some(20));
    deployer.crash();
    deployer.request.retry = true;
    assert_eq!(
        deployer.until(|step| step.seconds_left.is_some()).seconds_left,
        deployer.request.soak_seconds
    );
    assert_eq!(deployer.finish().status, StepStatus::Done);
    assert_eq!(deployer.brokers(ActionKind::Restart), [4, 5, 6, 1, 2, 3]);
}

#[test]
fn a_failed_undo_goes_on_only_if_it_is_retried() {
    for (retry, restarts) in [(false, 6), (true, 3)] {
        let mut deployer = Deployer { check_code: 1, ..Deployer::new() };
        (deployer.request.has_undo, deployer.request.has_check) = (true, true);
        deployer.until(|step| step.is_undoing);
        (deployer.exit_code, deployer.delay) = (1, None);
        assert!(deployer.finish().message.contains("then the undo failed"));
        (deployer.exit_code, deployer.delay, deployer.request.retry) = (0, Some(3), retry);
        assert!(deployer.finish().message.ends_with("the deployment was undone"));
        assert_eq!(deployer.brokers(ActionKind::Restart).len(), restarts);
        assert_eq!(deployer.brokers(ActionKind::Undo), [4, 4, 5, 6]);
    }
}

#[test]
fn a_hold_undoes_nothing_and_its_cancellation_keeps_the_dangerous_broker_last() {
    let mut deployer = changing(&[("log.retention.ms", "3600000")]);
    assert_eq!(deployer.finish().status, StepStatus::Stopped);
    (deployer.request.cancel, deployer.request.has_undo) = (true, false);
    assert_eq!(deployer.finish().status, StepStatus::Cancelled);
    assert_eq!(deployer.ran, [(ActionKind::Restart, 4)]);
    assert_eq!(deployer.kafka.replicas("t")[3], [5, 6, 4]);
}

#[test]
fn an_interrupted_cancellation_of_a_plan_goes_on_without_the_option() {
    let kafka = Kafka::new(4).with("t", &[&[1, 2, 3]], 10_000);
    let mut driver = Driver::moving(kafka.clone(), &[(0, &[4, 2, 3])]);
    driver.steps(3);
    driver.restart();
    driver.request.cancel = true;
    let step = driver.decide();
    driver.store(&step);
    driver.restart();
    driver.request.cancel = false;
    assert_eq!(driver.finish().status, StepStatus::Cancelled);
    assert_eq!(
        (driver.kafka.replicas("t"), driver.kafka.throttles()),
        (kafka.replicas("t"), kafka.throttles())
    );
}
