//! How much one step does and reads.

use podstripe::{
    execute::{ActionKind, ApplyStep, SavedPlan, StepStatus},
    state::{Plan, PlanEntry},
};

use super::{
    driver::{Driver, plan, saved},
    simulator::Kafka,
};

/// Returns a run that gives `count` partitions on `[1, 2, 3]` the same target.
fn uniform(count: usize, size: u64, target: &[i32]) -> Driver {
    let kafka = Kafka::new(6).with("t", &vec![&[1, 2, 3][..]; count], size);
    Driver::moving(kafka, &(0..).take(count).map(|id| (id, target)).collect::<Vec<_>>())
}

fn count(step: &ApplyStep, kind: ActionKind) -> usize {
    step.actions.iter().filter(|action| action.kind == kind).count()
}

#[test]
fn small_partitions_share_a_slot_unless_the_limit_is_given() {
    for (size, limit, started) in
        [(0, None, 500), (10, None, 500), (20, None, 250), (200, None, 25), (1_000, None, 5), (0, Some(2), 2)]
    {
        let mut driver = uniform(500, size, &[1, 2, 4]);
        (driver.request.throttle, driver.request.max_moves_per_broker) = (Some(1_000), limit);
        let seconds = driver.step().progress.seconds_left.unwrap().get();
        assert!(seconds >= 2 * 500 / i128::try_from(started).unwrap(), "{seconds}");
        assert_eq!(count(&driver.step(), ActionKind::Reassign), started);
    }
}

#[test]
fn elections_are_limited_in_each_step_and_count_as_progress() {
    for (limit, most) in [(Some(1), 1), (None, 50)] {
        let mut driver = uniform(120, 1_000, &[2, 1, 3]);
        driver.request.max_moves_per_broker = limit;
        let steps: Vec<ApplyStep> = (0..130).map(|_| driver.step()).collect();
        assert_eq!(steps.iter().map(|step| count(step, ActionKind::Elect)).max(), Some(most));
        assert_eq!(steps.iter().find(|step| step.status.is_final()).unwrap().status, StepStatus::Done);
        assert!(driver.kafka.partitions().all(|partition| partition.leader == Some(2)));
    }
}

#[test]
fn the_throttled_replicas_of_a_topic_stay_within_kafkas_limit() {
    let mut driver = uniform(10, 300, &[1, 2, 4]);
    let others: Vec<String> = (10_000..14_092).map(|id| format!("{id}:1")).collect();
    driver.kafka.topic("t").lists[0] = others.join(",");
    assert_eq!(count(&driver.steps(2), ActionKind::Reassign), 2);
    assert_eq!(driver.finish().status, StepStatus::Done);
    let mut driver = uniform(10, 300, &[1, 2, 4]);
    driver.kafka.topic("t").lists[0] = others.join(",") + ",20000:1,20001:1,20002:1";
    assert!(driver.finish().message.contains("would exceed Kafka's limit of 32767 bytes"));
}

#[test]
fn no_step_creates_more_than_a_controller_accepts() {
    let sizes = [("a".to_owned(), 11_000), ("b".to_owned(), 4_500)].into_iter();
    let sizes: Vec<(String, i32)> = sizes.chain((0..300).map(|at| (format!("c{at}"), 1))).collect();
    let entries = sizes.iter().flat_map(|(topic, size)| {
        (0..*size).map(|partition| PlanEntry {
            topic: topic.clone(),
            partition,
            replicas: vec![1],
            log_dirs: None,
        })
    });
    let mut driver = Driver::new(
        Kafka::new(1).with("t", &[&[1]], 0),
        SavedPlan::creating(Plan::new(entries.collect())).unwrap(),
    );
    loop {
        let step = driver.step();
        assert!(step.actions.len() <= 200);
        assert!(step.actions.iter().map(|action| action.assignment.len()).sum::<usize>() <= 5_000);
        if step.status.is_final() {
            assert_eq!((step.status, step.progress.done), (StepStatus::Done, 15_800));
            break;
        }
    }
    let actions =
        |name| driver.performed.iter().filter(|action| action.topic.as_deref() == Some(name)).count();
    assert_eq!((actions("a"), actions("b")), (3, 1));
}

#[test]
fn an_exceeded_quota_is_waited_out() {
    let mut driver =
        Driver::new(uniform(1, 0, &[1]).kafka, SavedPlan::creating(plan("u", &[(0, &[1])])).unwrap());
    driver.step();
    for _ in 0..10 {
        assert_eq!(count(&driver.step_rejecting(|_| true), ActionKind::CreateTopic), 1);
        driver.request.failures[0].error = "THROTTLING_QUOTA_EXCEEDED".into();
    }
    assert_eq!(driver.finish().status, StepStatus::Done);
}

#[test]
fn the_other_topics_of_a_large_cluster_are_read_every_15_seconds() {
    let mut driver = uniform(1, 5_000, &[1, 2, 4]);
    driver.kafka = driver.kafka.with("other", &vec![&[5, 6][..]; 1_000], 1);
    let mut reads_of_all = Vec::new();
    while !driver.step().status.is_final() {
        if driver.request.cluster.topics.as_ref().unwrap().topics.len() == 2 {
            reads_of_all.push(driver.kafka.now);
        }
    }
    assert_eq!(reads_of_all, [1, 2, 18, 34, 50, 53]);
}

#[test]
fn a_broker_that_stops_is_noticed_although_its_topics_were_not_read() {
    let mut driver = uniform(2, 200, &[1, 2, 4]);
    driver.kafka = driver.kafka.with("other", &vec![&[5, 6][..]; 1_000], 1);
    driver.request.max_moves_per_broker = Some(1);
    assert_eq!(driver.steps(3).next_topics, ["t"]);
    driver.kafka.stop(6);
    for _ in 0..3 {
        let step = driver.step();
        assert_eq!((step.message.as_str(), step.next_topics.len()), ("paused because broker 6 went down", 0));
    }
}

#[test]
fn the_topics_of_waiting_moves_are_read_only_when_a_slot_is_free() {
    let kafka = Kafka::new(4).with("t", &[&[1, 2, 3]], 1_000).with("u", &vec![&[1, 2, 3][..]; 1_000], 500);
    let mut rows = plan("t", &[(0, &[1, 2, 4])]);
    rows.entries.extend(plan("u", &[(0, &[1, 2, 4])]).entries);
    let mut driver = Driver::new(kafka.clone(), saved(rows, &kafka));
    driver.request.max_moves_per_broker = Some(1);
    let steps: Vec<ApplyStep> = (0..13).map(|_| driver.step()).collect();
    for (step, left) in steps[3..11].iter().zip((6..14_u64).rev()) {
        assert_eq!((step.status, &step.next_topics[..]), (StepStatus::Running, &["t".to_owned()][..]));
        assert_eq!(
            (step.progress.bytes_left, step.progress.seconds_left),
            (Some((left * 100).into()), Some(left.into()))
        );
    }
    assert_eq!(count(&steps[12], ActionKind::Reassign), 1);
    assert_eq!(driver.finish().status, StepStatus::Done);
}
