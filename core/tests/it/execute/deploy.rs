//! Deployments with good builds, bad builds and unreliable commands.

use podstripe::{
    execute::{ActionKind, DeployStep, StepStatus},
    state::{Fact, Unknown},
};

use super::{
    deployer::Deployer,
    random_runs::{Seed, runs},
    simulator::Partition,
};
use crate::support::Dice;

#[test]
fn commands_that_return_at_once_restart_one_broker_at_a_time() {
    let mut deployer = Deployer::new();
    deployer.reach_soak();
    assert!(
        deployer.kafka.partitions().all(|it| it.leader == Some(it.replicas[0])),
        "the canaries lead again"
    );
    let step = deployer.finish();
    assert_eq!((step.status, step.message.as_str()), (StepStatus::Done, "deployed to 6 brokers"));
    assert_eq!(deployer.brokers(ActionKind::Restart), [4, 5, 6, 1, 2, 3]);
    assert!(deployer.kafka.partitions().all(|it| it.leader == Some(it.replicas[0])));
}

#[test]
fn a_command_that_restarts_nothing_times_out_and_one_that_fails_stops_at_once() {
    for (exit_code, expected) in [
        (0, "timed out after 30 s: no restart of broker 4 has been seen"),
        (3, "the command for broker 4 exited with 3"),
    ] {
        let mut deployer = Deployer { delay: None, exit_code, ..Deployer::new() };
        let step = deployer.finish();
        assert_eq!(
            (step.status, step.message.as_str(), step.deployed),
            (StepStatus::Stopped, expected, vec![4])
        );
    }
}

#[test]
fn a_restart_between_two_snapshots_is_seen() {
    let mut deployer = Deployer::new();
    deployer.until(|step| !step.actions.is_empty());
    (0..10).for_each(|_| deployer.tick());
    assert_eq!(deployer.until(|_| true).message, "broker 4 restarted and caught up");
}

#[test]
fn trouble_during_the_soak_never_reaches_a_stable_broker() {
    type Fault = fn(&mut Deployer);
    let faults: [(Fault, &str); 4] = [
        (|it| it.kafka.stop(5), "broker 5 dropped out of the cluster with the new build"),
        (
            |it| {
                it.kafka.stop(5);
                it.kafka.node(5).up = true;
            },
            "broker 5 dropped out of the cluster with the new build",
        ),
        (
            |it| {
                let partition = &mut it.kafka.topic("t").partitions[3];
                (partition.isr, partition.leader) = (vec![4, 5], Some(4));
                it.request.cluster = it.kafka.snapshot();
                let step = it.decide();
                assert_eq!(step.message, "the soak failed: broker 6 is out of sync on 1 partition");
                it.check_code = 1;
            },
            "the check command exited with 1",
        ),
        (|it| it.check_code = 7, "the check command exited with 7"),
    ];
    for (fault, expected) in faults {
        let mut deployer = Deployer::new();
        deployer.request.has_check = true;
        deployer.reach_soak();
        fault(&mut deployer);
        let step = deployer.finish();
        assert_eq!(
            (step.status, step.message),
            (StepStatus::Stopped, format!("the soak failed: {expected}"))
        );
        assert_eq!((step.deployed, step.remaining), (vec![4, 5, 6], vec![1, 2, 3]));
        assert!(deployer.ran.iter().all(|(_, id)| *id > 3));
    }
}

#[test]
fn a_bad_build_is_undone_on_the_stopped_brokers_first() {
    let mut deployer = Deployer::new();
    deployer.request.has_undo = true;
    deployer.reach_soak();
    deployer.kafka.stop(4);
    deployer.kafka.stop(5);
    let step = deployer.finish();
    assert!(step.message.ends_with("with the new build; the deployment was undone"), "{step:?}");
    assert_eq!((step.status, step.deployed), (StepStatus::Stopped, vec![]));
    assert_eq!(deployer.brokers(ActionKind::Undo), [5, 4, 6]);
}

#[test]
fn the_other_pods_wait_for_consent_and_a_cluster_that_is_still_healthy() {
    let mut deployer = Deployer::new();
    deployer.request.promote = false;
    let step = deployer.until(|step| step.awaits_promotion);
    assert_eq!(step.message, "the soak passed; next, deploy to brokers 1, 2, 3");
    deployer.kafka.stop(6);
    deployer.request.promote = true;
    assert_eq!(
        deployer.finish().message,
        "after the soak, broker 6 dropped out of the cluster with the new build"
    );
}

#[test]
fn a_resumed_soak_starts_again() {
    let mut deployer = Deployer::new();
    deployer.reach_soak();
    deployer.crash();
    (0..100).for_each(|_| deployer.tick());
    assert_eq!(deployer.until(|_| true).seconds_left, Some(40));
}

#[test]
fn after_a_failure_the_canaries_go_first_again_unless_the_step_is_retried() {
    for (retry, expected) in [(false, &[4, 5, 6, 4, 5, 6, 1, 2, 3][..]), (true, &[4, 5, 6, 1, 2, 3])] {
        let mut deployer = Deployer { check_code: 1, ..Deployer::new() };
        deployer.request.has_check = true;
        assert_eq!(deployer.finish().status, StepStatus::Stopped);
        (deployer.check_code, deployer.request.retry) = (0, retry);
        deployer.reach_soak();
        assert_eq!(deployer.finish().status, StepStatus::Done);
        assert_eq!(deployer.brokers(ActionKind::Restart), expected);
    }
}

#[test]
fn a_second_attempt_remembers_the_brokers_of_the_first() {
    let mut deployer = Deployer { check_code: 1, ..Deployer::new() };
    deployer.request.has_check = true;
    deployer.finish();
    (deployer.delay, deployer.exit_code) = (None, 1);
    assert_eq!(deployer.finish().deployed, [4, 5, 6]);
}

#[test]
fn a_broker_that_is_down_is_left_out_and_named() {
    let mut deployer = Deployer::new();
    deployer.kafka.nodes.insert(7, deployer.kafka.nodes[&1].clone());
    deployer.kafka.stop(7);
    let step = deployer.finish();
    assert_eq!(step.message, "deployed to 6 brokers, but not to broker 7, which joined later or did not run");
    assert_eq!((step.status, step.remaining), (StepStatus::Stopped, vec![7]));
}

#[test]
fn an_unfinished_deployment_takes_no_other_build_but_can_be_cancelled() {
    let mut deployer = Deployer::new();
    deployer.reach_soak();
    deployer.crash();
    deployer.request.build = "v3".into();
    assert_eq!(deployer.finish().findings[0].code.name(), "RUN_UNFINISHED");
    deployer.request.cancel = true;
    assert_eq!(deployer.finish().deployed, [4, 5, 6]);
    deployer.request.has_undo = true;
    let step = deployer.finish();
    assert_eq!((step.status, step.deployed), (StepStatus::Cancelled, vec![]));
}

#[test]
fn each_restart_is_checked_against_min_isr_and_the_quorum_as_they_are_then() {
    for voters in [vec![], vec![1, 4, 7]] {
        let mut deployer = Deployer::new();
        deployer.kafka.nodes.insert(7, deployer.kafka.nodes[&1].clone());
        deployer.kafka.voters.clone_from(&voters);
        assert_eq!(deployer.until(|_| true).status, StepStatus::Confirm);
        deployer.kafka.stop(if voters.is_empty() { 6 } else { 7 });
        let step = deployer.finish();
        let reason =
            if voters.is_empty() { "until other replicas are back in sync" } else { "2 of 3 voters" };
        assert!(step.message.starts_with("waited 30 s") && step.message.contains(reason), "{step:?}");
        assert!(!step.deployed.contains(&4));
        deployer.kafka.nodes.values_mut().for_each(|node| node.up = true);
        assert_eq!(deployer.finish().message, "deployed to 7 brokers");
    }
}

#[test]
fn a_deployment_that_could_not_finish_or_is_not_known_to_be_safe_does_not_start() {
    let mut deployer = Deployer::new();
    deployer.request.cluster.unknown.push(Unknown { what: Fact::HiddenTopics, why: "not authorized".into() });
    assert_eq!(deployer.decide().findings[0].code.name(), "PARTIAL_VIEW");
    deployer.request.pod_order.clear();
    assert_eq!(deployer.finish().findings[0].code.name(), "CANARY_NOT_DEPLOYED");
    deployer.request.pod_order.push("canary".into());
    deployer.kafka.topic("t").partitions.push(Partition::new(&[1], 10));
    let step = deployer.finish();
    assert_eq!((step.status, step.findings[0].code.name()), (StepStatus::Rejected, "RESTART_NEEDS_DOWNTIME"));
    assert_eq!((deployer.journal, deployer.ran), (None, vec![]));
}

#[test]
fn exhaustive_a_driver_may_crash_at_any_point() {
    for seed in 0..runs(100) {
        let _context = Seed(seed);
        let (dice, mut deployer) = (&mut Dice::new(seed), Deployer::new());
        deployer.delay = Some(1 + dice.below(20) as u64);
        (deployer.request.at_once, deployer.request.soak_seconds) = (Some(1 + seed % 3), Some(10));
        deployer.request.has_check = true;
        let (is_bad, mut last) = (dice.chance(50), DeployStep::default());
        for _ in 0..20_000 {
            deployer.tick();
            last = deployer.decide();
            let crashes = dice.chance(5);
            if !crashes || dice.chance(50) {
                deployer.act(&last);
            }
            if last.status.is_final() {
                break;
            }
            if is_bad && last.seconds_left.is_some_and(|left| left < 3) {
                deployer.kafka.stop(4 + i32::try_from(dice.below(3)).unwrap());
            }
            if crashes {
                deployer.crash();
                (0..dice.below(10)).for_each(|_| deployer.tick());
            }
        }
        assert_eq!(last.status, if is_bad { StepStatus::Stopped } else { StepStatus::Done }, "{last:?}");
        // A command whose exit was not seen is repeated.
        let mut restarted = deployer.brokers(ActionKind::Restart);
        restarted.dedup();
        assert_eq!(restarted, [4, 5, 6, 1, 2, 3][..if is_bad { 3 } else { 6 }]);
    }
}
