//! Topics that are created or grow during a deployment.

use podstripe::execute::{ActionKind, StepStatus};

use super::{deployer::Deployer, simulator::Partition};

#[test]
fn a_new_topic_with_too_few_replicas_delays_a_restart_until_downtime_is_allowed() {
    for rows in [&[&[1][..]][..], &[&[1, 2]]] {
        let mut deployer = Deployer { min_isr: 0, ..Deployer::new() };
        deployer.reach_soak();
        deployer.kafka = deployer.kafka.clone().with("new", rows, 0);
        let step = deployer.finish();
        assert!(step.message.contains("too few replicas to stay available: new; raise"), "{step:?}");
        assert_eq!((step.status, step.deployed), (StepStatus::Stopped, vec![4, 5, 6]));

        deployer.request.allow_downtime = true;
        let step = deployer.until(|it| it.message.starts_with("deploying to broker 1"));
        assert!(step.message.ends_with("too few replicas to stay available: new"), "{step:?}");
        assert_eq!(deployer.finish().status, StepStatus::Done);
    }
}

#[test]
fn an_undo_that_no_failure_has_caused_waits_for_a_new_topic_too() {
    let mut deployer = Deployer { min_isr: 0, ..Deployer::new() };
    assert_eq!(deployer.finish().status, StepStatus::Done);
    deployer.kafka = deployer.kafka.clone().with("new", &[&[1]], 0);
    (deployer.request.cancel, deployer.request.has_undo) = (true, true);
    let step = deployer.finish();
    assert!(step.message.contains("too few replicas to stay available: new; raise"), "{step:?}");
    assert!(!deployer.brokers(ActionKind::Undo).contains(&1));

    deployer.request.allow_downtime = true;
    assert_eq!(deployer.finish().status, StepStatus::Cancelled);
    assert!(deployer.brokers(ActionKind::Undo).contains(&1));
}

#[test]
fn the_undo_of_a_failed_build_does_not_wait_for_a_new_topic() {
    for is_automatic in [true, false] {
        let mut deployer = Deployer { min_isr: 0, ..Deployer::new() };
        deployer.request.has_undo = is_automatic;
        deployer.reach_soak();
        deployer.kafka = deployer.kafka.clone().with("new", &[&[4]], 0);
        deployer.kafka.stop(5);
        let mut step = deployer.finish();
        if !is_automatic {
            (deployer.request.cancel, deployer.request.has_undo) = (true, true);
            step = deployer.finish();
        }
        assert!(step.message.ends_with("the deployment was undone"), "{step:?}");
        assert!(deployer.brokers(ActionKind::Undo).contains(&4));
    }
}

#[test]
fn a_new_partition_that_is_born_under_replicated_is_no_decline() {
    let mut deployer = Deployer::new();
    deployer.reach_soak();
    let mut born = Partition::new(&[1, 2, 3], 0);
    born.isr = vec![1, 2];
    deployer.kafka.topic("t").partitions.push(born);
    let step = deployer.decide();
    assert_eq!(step.status, StepStatus::Running, "{step:?}");
    assert!(!step.is_undoing);
}

#[test]
fn an_old_topic_that_has_become_fragile_still_keeps_its_brokers_up() {
    let mut deployer = Deployer::new();
    deployer.reach_soak();
    deployer.kafka.topic("t").partitions[0] = Partition::new(&[1], 10);
    assert_eq!(deployer.finish().status, StepStatus::Stopped);
    assert!(!deployer.brokers(ActionKind::Restart).contains(&1));
}

#[test]
fn a_new_topic_that_exceeds_the_exposure_stops_the_next_canary_restart() {
    let mut deployer = Deployer::new();
    deployer.request.max_exposure_percent = Some(50);
    deployer.until(|it| it.message.starts_with("deploying to broker 4"));
    deployer.kafka = deployer.kafka.clone().with("new", &[&[1, 5, 6]], 0);
    let step = deployer.finish();
    assert_eq!(step.status, StepStatus::Stopped);
    assert!(step.message.contains("over the limit of 50%"), "{}", step.message);
    assert!(!deployer.brokers(ActionKind::Restart).contains(&5));
}

#[test]
fn the_promotion_states_an_exposure_that_grew_during_the_soak() {
    let mut deployer = Deployer::new();
    (deployer.request.max_exposure_percent, deployer.request.canary_only) = (Some(50), true);
    deployer.reach_soak();
    deployer.kafka = deployer.kafka.clone().with("new", &[&[1, 5, 6]], 0);
    let step = deployer.until(|it| it.awaits_promotion);
    assert_eq!((step.counts.error, step.findings[0].code.name()), (1, "EXPOSURE_TOO_HIGH"));
    assert!(
        step.message.starts_with("the soak passed, but a bad build can reach 4 of 7"),
        "{}",
        step.message
    );
}
