//! Moves that make no progress.

use podstripe::execute::{ActionKind, StepStatus};

use super::{
    apply::{drain, moving},
    driver::Driver,
    simulator::Kafka,
};

fn one_move() -> Driver {
    let mut driver =
        Driver::moving(Kafka::new(5).with("t", &[&[1, 2, 3], &[1, 2, 3]], 1_000), &[(0, &[1, 2, 4])]);
    driver.request.max_wait_seconds = Some(100);
    driver
}

#[test]
fn a_stalled_move_is_named_with_its_cause_and_ends_by_the_wait() {
    type Fault = fn(&mut Kafka);
    let faults: [(Fault, &str); 3] = [
        (
            |kafka| kafka.node(4).has_failed_dir = true,
            "t-0: log directory /b of broker 4 has failed; repair it",
        ),
        (
            |kafka| kafka.topic("t").partitions[0].write_rate = 150,
            "t-0: producers write faster than it is copied",
        ),
        (
            |kafka| kafka.topic("t").partitions[0].write_rate = 100,
            "t-0: the copy to broker 4 does not advance",
        ),
    ];
    for (fault, cause) in faults {
        let mut driver = one_move();
        let before = driver.kafka.clone();
        driver.step();
        fault(&mut driver.kafka);
        let step = driver.steps(40);
        assert_eq!((step.status, step.progress.seconds_left), (StepStatus::Waiting, None));
        assert!(step.message.starts_with(cause), "{}", step.message);
        let step = driver.finish();
        assert!(step.status == StepStatus::Stopped && step.message.contains(cause), "{step:?}");
        assert!((100..145).contains(&driver.kafka.now), "{}", driver.kafka.now);
        assert_eq!(
            (driver.kafka.replicas("t"), driver.kafka.throttles()),
            (before.replicas("t"), before.throttles())
        );
    }
}

#[test]
fn a_slow_copy_is_not_cancelled_and_shows_its_net_rate() {
    let mut driver = one_move();
    driver.kafka.topic("t").partitions[0].write_rate = 98;
    let progress = driver.steps(200).progress;
    assert_eq!(progress.bytes_per_second, Some(2_u64.into()));
    let slowest = &progress.slowest[0];
    assert_eq!((slowest.partition, slowest.bytes_left, &slowest.problem), (0, progress.bytes_left, &None));
    assert_eq!(driver.finish().status, StepStatus::Done);
}

#[test]
fn a_backlog_that_falls_now_and_then_is_no_progress() {
    let mut driver = one_move();
    driver.kafka.topic("t").partitions[0].size = 100_000;
    let mut steps = (0..200).map(|at| {
        driver.kafka.topic("t").partitions[0].write_rate = if at % 5 == 0 { 1_000 } else { 0 };
        driver.step()
    });
    assert!(steps.any(|step| step.message.starts_with("giving up: t-0: producers write faster")));
}

#[test]
fn unknown_sizes_are_no_progress() {
    let mut driver = one_move();
    driver.steps(2);
    let mut steps = (0..200).map(|_| {
        driver.kafka.now += 1;
        driver.observe();
        driver.request.cluster.log_dirs = None;
        let step = driver.decide();
        driver.store(&step);
        step
    });
    assert!(steps.any(|step| step.message.starts_with("giving up: t-0: its size cannot be read")));
}

#[test]
fn a_run_waits_for_the_reassignments_of_others_only_while_they_progress() {
    for (write_rate, status) in [(0, StepStatus::Done), (2_000, StepStatus::Stopped)] {
        let mut driver = drain();
        let other = &mut driver.kafka.topic("t").partitions[3];
        (other.size, other.write_rate) = (100_000, write_rate);
        other.reassign(&[5, 1, 4]);
        let step = driver.finish();
        assert_eq!(step.status, status, "{step:?}");
        assert_eq!(step.message.ends_with("but they make no progress"), write_rate > 0);
        assert_eq!(moving(&driver).is_empty(), write_rate == 0);
        assert!(driver.performed.iter().all(|action| action.kind != ActionKind::Cancel));
    }
}
