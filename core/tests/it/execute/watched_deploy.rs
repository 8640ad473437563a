//! Deployments that test features and watch the applications' traffic.

use podstripe::{
    analysis::FindingCode,
    execute::{ActionKind, ProbeFeature, ProbeOutcome, StepStatus},
};

use super::{deployer::Deployer, simulator::Partition};

/// Returns a deployer with all signals. Each of `coordinators` leads a partition of both coordinator topics.
fn watching(coordinators: &[i32]) -> Deployer {
    let mut deployer = Deployer::probing(|_, _, _| (ProbeOutcome::Ok, 5));
    let pod = |id: i32| (0..3).map(|at| (id - 1) / 3 * 3 + (id - 1 + at) % 3 + 1).collect::<Vec<_>>();
    for name in ["__consumer_offsets", "__transaction_state"].into_iter().filter(|_| !coordinators.is_empty())
    {
        deployer.kafka = deployer.kafka.with(name, &[], 1);
        deployer.kafka.topic(name).partitions =
            coordinators.iter().map(|id| Partition::new(&pod(*id), 1)).collect();
    }
    let request = &mut deployer.request;
    (request.tests_features, request.watches_traffic, request.has_undo) = (true, true, true);
    deployer
}

const ALL: &[i32] = &[1, 2, 3, 4, 5, 6];

#[test]
fn a_good_build_takes_one_baseline_longer() {
    let (mut before, mut deployer) = (Deployer::probing(|_, _, _| (ProbeOutcome::Ok, 5)), watching(ALL));
    assert_eq!(before.finish().status, StepStatus::Done);
    let soaked = deployer.until(|step| step.deployed == [1, 4, 5, 6]).evidence.unwrap();
    assert_eq!((soaked.traffic.unwrap().judged_percent, soaked.warnings), (Some(100), vec![]));
    assert_eq!(deployer.finish().status, StepStatus::Done);
    assert!(
        (30..=40).contains(&(deployer.kafka.now - before.kafka.now)),
        "{} {}",
        deployer.kafka.now,
        before.kafka.now
    );
}

#[test]
fn stopped_writes_end_the_deployment_in_the_pod_even_without_a_soak_or_a_probe() {
    for has_probe in [true, false] {
        let mut deployer = watching(ALL);
        (deployer.request.soak_seconds, deployer.request.has_probe) = (Some(0), has_probe);
        deployer.writes = |id, is_new| if is_new && id == 6 { 0 } else { 5 };
        let step = deployer.finish();
        assert!(step.message.starts_with("the soak failed: broker 6 got 0 records for t-5 in"), "{step:?}");
        assert_eq!((deployer.brokers(ActionKind::Restart), deployer.upgraded.len()), (vec![4, 5, 6], 0));
    }
}

#[test]
fn a_second_driver_judges_against_the_baseline_in_the_journal() {
    let mut deployer = watching(ALL);
    deployer.reach_soak();
    deployer.crash();
    deployer.writes = |id, _| if id == 5 { 0 } else { 5 };
    assert!(deployer.finish().message.starts_with("the soak failed: broker 5 got 0 records"));
}

#[test]
fn a_feature_fails_the_build_only_if_it_works_on_the_old_one() {
    let mut deployer = watching(ALL);
    deployer.supports = |feature, is_new| !(is_new && feature == ProbeFeature::Zstd);
    let step = deployer.finish();
    assert!(
        step.message.starts_with("broker 4 failed 5 of 5 tests with zstd, compared with 0 of"),
        "{step:?}"
    );
    assert_eq!(deployer.brokers(ActionKind::Restart), [4]);

    let mut deployer = watching(&[]);
    deployer.supports = |feature, _| feature != ProbeFeature::Lz4;
    let step = deployer.finish();
    let expected = [
        "not tested with lz4: it is not known to work on the old build",
        "not tested with a transaction, a consumer group: the cluster shows no coordinator for that",
    ];
    assert_eq!(
        (step.status, step.evidence.unwrap().warnings),
        (StepStatus::Done, expected.map(Into::into).into())
    );
}

#[test]
fn a_bad_coordinator_is_stopped_on_the_first_broker_that_has_one() {
    for (coordinators, restarted) in [(ALL, &[4][..]), (&[1, 2, 3, 5], &[4, 5]), (&[1, 2, 3], &[4, 5, 6, 1])]
    {
        let mut deployer = watching(coordinators);
        deployer.supports = |feature, is_new| !(is_new && feature == ProbeFeature::Group);
        let codes: Vec<_> = deployer.until(|_| true).findings.iter().map(|finding| finding.code).collect();
        assert_eq!(codes.contains(&FindingCode::CoordinatorsOutsidePod), coordinators.len() == 3);
        let step = deployer.finish();
        assert!(step.message.contains("tests with a consumer group"), "{step:?}");
        assert_eq!(deployer.brokers(ActionKind::Restart), restarted);
    }
}

#[test]
fn the_first_stable_coordinator_restarts_alone() {
    let mut deployer = watching(&[2, 3]);
    // Brokers 1 and 2 share no partition, so they could restart together.
    for topic in deployer.kafka.topics.values_mut() {
        topic.min_isr = 1;
        for it in topic.partitions.iter_mut().filter(|it| it.replicas[0] < 4) {
            *it = Partition::new(if it.replicas[0] == 1 { &[1, 3] } else { &[2, 3] }, it.size);
        }
    }
    deployer.request.at_once = Some(2);
    deployer.min_isr = 1;
    let step = deployer.until(|step| step.deployed.iter().any(|id| *id < 4));
    assert_eq!(step.deployed, [2, 4, 5, 6], "{}", step.message);
}

#[test]
fn a_freeze_is_not_hidden_by_the_peers_that_it_delays() {
    let mut deployer = watching(ALL);
    deployer.until(|step| step.message.starts_with("collecting evidence"));
    deployer.serves = |id, _, at| (ProbeOutcome::Ok, if id > 3 && at % 10_000 == 0 { 1_000 } else { 5 });
    let step = deployer.finish();
    assert!(step.message.starts_with("broker 4 stalled "), "{step:?}");
}
