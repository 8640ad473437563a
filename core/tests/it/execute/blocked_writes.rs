//! Moves of partitions that have fewer replicas than min ISR.

use podstripe::{
    analysis::{Finding, FindingCode, KafkaVersion, PlanOptions, Severity, check_plan},
    api::{AuditRequest, RuledCluster, audit},
    cluster::Cluster,
    execute::StepStatus,
};

use super::{
    apply::{messages, moving},
    driver::{Driver, plan},
    simulator::Kafka,
};

fn single_replica() -> Driver {
    Driver::moving(Kafka::new(3).with("t", &[&[1]], 1_000), &[(0, &[2])])
}

#[test]
fn validation_warns_exactly_when_the_leader_would_reject_writes() {
    let lists: [&[i32]; 7] = [&[1], &[4], &[1, 2], &[2, 1], &[1, 4], &[1, 2, 3], &[4, 2, 3]];
    for (from, to, min_isr) in lists
        .iter()
        .flat_map(|from| lists.iter().flat_map(move |to| (1..=4).map(move |min_isr| (*from, *to, min_isr))))
    {
        let mut kafka = Kafka::new(4).with("t", &[from], 10);
        kafka.topic("t").min_isr = min_isr;
        let (current, plan) = (kafka.snapshot().topics.unwrap(), plan("t", &[(0, to)]));
        let warns = |kafka_version| {
            let options = PlanOptions { min_isr: None, kafka_version };
            let findings = check_plan(&plan.rows(), None, Some(&current), options).unwrap();
            findings.iter().any(|finding| finding.code == FindingCode::MoveBlocksWrites)
        };
        let partition = &mut kafka.topic("t").partitions[0];
        partition.reassign(to);
        assert_eq!(
            warns(KafkaVersion::new(3, 7)),
            !partition.accepts_writes(min_isr),
            "{from:?} {to:?} {min_isr}"
        );
        assert!(!warns(KafkaVersion::new(3, 6)));
    }
}

#[test]
fn the_move_is_rejected_with_a_remedy_that_works() {
    let mut driver = single_replica();
    let step = driver.step();
    assert_eq!(step.status, StepStatus::Rejected);
    assert!(
        messages(&step)[0].ends_with("set the topic's min.insync.replicas to 1 until the move has finished")
    );
    driver.kafka.topic("t").min_isr = 1;
    assert_eq!(driver.finish().status, StepStatus::Done);
}

#[test]
fn consent_lasts_for_the_run_and_its_own_moves_do_not_pause_it() {
    let kafka = Kafka { may_block_writes: true, ..Kafka::new(4).with("t", &[&[1], &[3]], 1_000) };
    let mut driver = Driver::moving(kafka, &[(0, &[2]), (1, &[4])]);
    driver.request.allow_blocked_writes = true;
    assert_eq!(driver.step().findings[0].severity, Severity::Warning);
    driver.restart();
    driver.request.allow_blocked_writes = false;
    driver.step_rejecting(|action| action.partition == Some(1));
    driver.step();
    assert_eq!(moving(&driver), [0, 1]);
}

#[test]
fn a_move_waits_if_min_isr_is_raised_during_the_run() {
    let mut driver = single_replica();
    driver.kafka.topic("t").min_isr = 1;
    driver.step();
    driver.kafka.topic("t").min_isr = 2;
    assert!(driver.finish().message.contains("gave up waiting: t-0: writes with acks=all would fail"));
}

#[test]
fn an_audit_finds_the_writes_that_a_move_blocks() {
    let mut kafka = single_replica().kafka;
    kafka.topic("t").partitions[0].reassign(&[1, 2, 3]);
    let snapshot = kafka.snapshot();
    let cluster = RuledCluster::new(Cluster::new(snapshot.brokers.unwrap()).unwrap());
    let found = audit(&AuditRequest::new(cluster, snapshot.topics.unwrap())).unwrap();
    let Finding { code, message, .. } = &found.findings[0];
    assert_eq!((found.health.under_min_isr, *code), (Some(1), FindingCode::UnderMinIsr));
    assert!(message.starts_with("t-0: 1 in sync, but a write needs 2 while a replica is being added"));
}
