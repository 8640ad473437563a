//! What a deployment needs before it starts, before it promotes, and between two restarts.

use podstripe::{
    analysis::{Finding, Severity},
    api::{RolloutRequest, RuledCluster, rollout},
    cluster::Cluster,
    execute::{ActionKind, StepStatus},
    placement::{CanarySpec, IsolationRules},
};

use super::{deployer::Deployer, simulator::Partition};

fn ruled(deployer: &Deployer, interval: i32) -> RuledCluster {
    let rule = CanarySpec { pod: "canary".into(), interval }.rule();
    let cluster = Cluster::new(deployer.kafka.snapshot().brokers.unwrap()).unwrap();
    RuledCluster::new(cluster).with_rules(IsolationRules::new(rule.into_iter().collect()).unwrap())
}

fn codes(findings: &[Finding], severity: Severity) -> Vec<&str> {
    findings.iter().filter(|it| it.severity == severity).map(|it| it.code.name()).collect()
}

#[test]
fn a_deployment_that_contains_nothing_needs_consent() {
    type Change = fn(&mut Deployer);
    let cases: [(Change, &[&str]); 5] = [
        (|it| it.kafka.voters = vec![1, 4, 5], &["QUORUM_IN_POD"]),
        (|it| it.kafka.topic("t").partitions.truncate(3), &["NO_ISOLATED_PARTITION"]),
        (|it| it.kafka.topic("t").partitions.push(Partition::new(&[1, 4, 2], 10)), &["ISOLATION_BROKEN"]),
        (|it| it.request.rules = Some(ruled(it, 10)), &["ISOLATION_BROKEN", "NO_ISOLATED_PARTITION"]),
        (|it| (it.request.pod_order, it.request.soak_seconds) = (vec![], None), &["CANARY_NOT_DEPLOYED"]),
    ];
    for (change, expected) in cases {
        let mut deployer = Deployer::new();
        change(&mut deployer);
        let step = deployer.finish();
        assert_eq!((codes(&step.findings, Severity::Error), deployer.ran.len()), (expected.to_vec(), 0));
        deployer.request.allow_uncontained = true;
        let step = deployer.until(|_| true);
        assert!(expected.iter().all(|code| codes(&step.findings, Severity::Warning).contains(code)));
        assert_eq!(deployer.finish().status, StepStatus::Done);
    }
    let mut deployer = Deployer::new();
    deployer.kafka.voters = vec![1, 2, 4];
    assert_eq!(deployer.until(|_| true).findings, []);
}

#[test]
fn canary_only_never_restarts_another_broker() {
    let mut deployer = Deployer::new();
    (deployer.request.canary_only, deployer.request.allow_uncontained) = (true, true);
    let (pods, soak) =
        (std::mem::take(&mut deployer.request.pod_order), deployer.request.soak_seconds.take());
    assert_eq!(codes(&deployer.finish().findings, Severity::Error), ["CANARY_NOT_DEPLOYED"]);
    (deployer.request.pod_order, deployer.request.soak_seconds) = (pods, soak);
    assert_eq!(deployer.until(|step| step.awaits_promotion).deployed, [4, 5, 6]);
    deployer.request.canary_only = false;
    deployer.until(|step| step.deployed.contains(&1));
    deployer.request.canary_only = true;
    assert_eq!(deployer.until(|step| step.awaits_promotion).remaining, [2, 3]);
}

#[test]
fn broken_isolation_is_reported_with_the_real_exposure_and_can_be_a_gate() {
    let mut deployer = Deployer::new();
    let rows: [&[i32]; 4] = [&[1, 2, 3], &[2, 3, 4], &[3, 1, 2], &[4, 5, 6]];
    deployer.kafka.topic("t").partitions = rows.map(|replicas| Partition::new(replicas, 0)).into();
    deployer.request.rules = Some(ruled(&deployer, 4));
    let expected = "the isolation rules are broken by 1 partition, so a bad build can reach 2 of 4 partitions (50%), \
                    where the rules intend 1; run isolate first";
    for (limit, errors) in [(None, &[][..]), (Some(50), &[]), (Some(49), &["EXPOSURE_TOO_HIGH"])] {
        let mut request = RolloutRequest::new(ruled(&deployer, 4), deployer.kafka.snapshot().topics.unwrap());
        (request.max_exposure_percent, deployer.request.max_exposure_percent) = (limit, limit);
        (deployer.journal, deployer.request.allow_uncontained) = (None, true);
        for findings in [rollout(&request).unwrap().findings, deployer.until(|_| true).findings] {
            assert_eq!(codes(&findings, Severity::Error), errors);
            assert!(findings.iter().any(|finding| finding.message == expected), "{findings:?}");
        }
    }
}

fn awaiting_promotion() -> Deployer {
    let mut deployer = Deployer::new();
    (deployer.request.promote, deployer.request.has_check) = (false, true);
    deployer.request.leader_epochs.insert("t".into(), vec![0; 6]);
    deployer.until(|step| step.awaits_promotion);
    deployer.request.promote = true;
    deployer
}

#[test]
fn a_second_call_soaks_and_checks_again() {
    let mut deployer = awaiting_promotion();
    deployer.crash();
    assert_eq!(deployer.until(|_| true).seconds_left, Some(40));
    deployer.check_code = 1;
    assert_eq!(deployer.finish().message, "the soak failed: the check command exited with 1");
    assert_eq!(deployer.brokers(ActionKind::Restart), [4, 5, 6]);
}

#[test]
fn a_late_consent_repeats_the_check() {
    for (code, expected) in
        [(0, "deployed to 6 brokers"), (1, "the soak failed: the check command exited with 1")]
    {
        let mut deployer = awaiting_promotion();
        (0..31).for_each(|_| deployer.tick());
        deployer.check_code = code;
        assert_eq!(deployer.until(|_| true).actions[0].kind, ActionKind::Check);
        assert_eq!(deployer.finish().message, expected);
    }
}

#[test]
fn leader_epochs_show_a_canary_that_crashed_and_got_its_leaders_back() {
    for (epoch, is_moved, status) in
        [(1, false, StepStatus::Done), (2, true, StepStatus::Done), (2, false, StepStatus::Stopped)]
    {
        let mut deployer = awaiting_promotion();
        deployer.crash();
        deployer.request.leader_epochs.get_mut("t").unwrap()[4] = epoch;
        if is_moved {
            deployer.kafka.topic("t").partitions[4] = Partition::new(&[5, 4, 6], 10);
        }
        let step = deployer.finish();
        assert_eq!(step.status, status, "{step:?}");
        assert!(status == StepStatus::Done || step.message.contains("broker 5 dropped out"));
    }
}

#[test]
fn leader_epochs_show_a_restart_that_no_snapshot_does() {
    let mut deployer = Deployer { delay: None, ..Deployer::new() };
    deployer.request.leader_epochs.insert("t".into(), vec![7; 6]);
    deployer.until(|step| !step.actions.is_empty());
    assert_eq!(deployer.until(|_| true).message, "no restart of broker 4 has been seen");
    deployer.request.leader_epochs.get_mut("t").unwrap()[3] = 9;
    assert_eq!(deployer.until(|_| true).message, "broker 4 restarted and caught up");
}

#[test]
fn a_broker_whose_command_failed_has_an_unknown_build() {
    let mut deployer = Deployer::new();
    deployer.until(|step| step.deployed == [4, 5]);
    deployer.request.commands[0].exit_code = Some(1);
    let step = deployer.finish();
    assert_eq!((step.deployed, step.unconfirmed), (vec![4, 5], vec![5]));
}

#[test]
fn an_interrupted_command_is_repeated_unless_its_build_is_verified() {
    for (verify_code, expected) in [(None, &[4, 4][..]), (Some(1), &[4, 4]), (Some(0), &[4, 5])] {
        let mut deployer = Deployer { verify_code: verify_code.unwrap_or(0), ..Deployer::new() };
        deployer.request.has_verify = verify_code.is_some();
        deployer.until(|step| !step.actions.is_empty());
        deployer.crash();
        (0..10).for_each(|_| deployer.tick());
        assert_eq!(deployer.until(|_| true).unconfirmed, [4]);
        deployer.until(|step| step.actions.iter().any(|action| action.kind == ActionKind::Restart));
        assert_eq!(deployer.brokers(ActionKind::Restart), expected);
    }
}

#[test]
fn a_broker_that_comes_back_on_the_old_build_fails_the_verification() {
    let mut deployer = Deployer { verify_code: 3, ..Deployer::new() };
    deployer.request.has_verify = true;
    let step = deployer.finish();
    assert_eq!(step.message, "broker 4 may not run the new build: the verify command exited with 3");
    assert_eq!(step.unconfirmed, [4]);
}

#[test]
fn the_pause_and_the_check_come_between_restarts() {
    let mut deployer = Deployer::new();
    (deployer.request.pause_seconds, deployer.request.has_check) = (100, true);
    assert_eq!(deployer.finish().status, StepStatus::Done);
    let times = |kind| deployer.times.iter().filter(move |it| it.0 == kind).map(|it| it.1);
    let restarts: Vec<u64> = times(ActionKind::Restart).chain([u64::MAX]).collect();
    for (step, pair) in restarts.windows(2).enumerate() {
        let checks = times(ActionKind::Check).filter(|at| (pair[0]..=pair[1]).contains(at)).count();
        // The soak follows the third restart.
        assert_eq!(
            (pair[1] - pair[0] > 100, checks),
            [(true, 0), (true, 0), (false, 3), (true, 1)][step.min(3)]
        );
    }

    let mut deployer = Deployer::new();
    deployer.request.has_check = true;
    deployer.until(|step| step.deployed.contains(&1));
    deployer.check_code = 2;
    let step = deployer.finish();
    assert_eq!((step.message.as_str(), step.remaining), ("the check command exited with 2", vec![2, 3]));
}

#[test]
fn commands_get_the_host_that_a_broker_had_before_the_new_build() {
    let mut deployer = Deployer::new();
    (deployer.request.hosts, deployer.request.has_undo) = ([(4, "k4".into())].into(), true);
    assert_eq!(deployer.until(|step| !step.actions.is_empty()).actions[0].host.as_deref(), Some("k4"));
    (deployer.request.hosts, deployer.request.cancel) = ([(4, "elsewhere".into())].into(), true);
    deployer.crash();
    assert_eq!(deployer.until(|step| !step.actions.is_empty()).actions[0].host.as_deref(), Some("k4"));
}

#[test]
fn a_deadline_that_is_too_short_for_evidence_is_named_before_the_first_restart() {
    for (deadline, is_named) in [(119, true), (120, false)] {
        let mut deployer = Deployer::new();
        deployer.request.deadline_seconds = Some(deadline);
        assert_eq!(deployer.decide().message.contains("wait up to 120 s for evidence"), is_named);
    }
}
