//! Which throttle a run has, and when it raises its default.

use podstripe::{
    analysis::FindingCode,
    execute::{ApplyStep, SavedPlan, StepStatus},
    value::{Decimal, Value},
};

use super::{driver::Driver, simulator::Kafka};

/// Returns a run with a default of 100 bytes a second that moves one replica of a partition from broker 3 to 4.
fn moving(size: u64, write_rate: u64) -> Driver {
    let mut kafka = Kafka::new(6).with("t", &[&[1, 2, 3], &[1, 2, 3]], size);
    kafka.topic("t").partitions[0].write_rate = write_rate;
    let mut driver = Driver::moving(kafka, &[(0, &[1, 2, 4])]);
    (driver.request.throttle, driver.request.default_throttle) = (None, Some(100));
    driver
}

/// Returns the steps of a run, and the highest rate that the leader had.
fn run(driver: &mut Driver) -> (Vec<ApplyStep>, Option<u64>) {
    let (mut steps, mut highest) = (vec![driver.step()], None);
    while !steps.last().unwrap().status.is_final() {
        steps.push(driver.step());
        highest = highest.max(driver.kafka.nodes[&1].rates[0]);
    }
    (steps, highest)
}

fn says_raised(step: &ApplyStep) -> bool {
    step.findings.iter().any(|it| it.code == FindingCode::ThrottleRaised)
}

#[test]
fn the_request_decides_before_the_plan_and_the_plan_before_the_default() {
    for (requested, unthrottled, planned, expected) in [
        (None, false, None, Some(100_000_000)),
        (None, false, Some(700), Some(700)),
        (Some(900), false, Some(700), Some(900)),
        (None, true, Some(700), None),
        (None, true, None, None),
    ] {
        let mut driver = moving(10_000, 0);
        let mut plan = serde_json::to_value(&driver.plan).unwrap();
        if let Some(rate) = planned {
            (plan["podstripePlan"], plan["throttle"]) = (5.into(), rate.into());
        }
        let request =
            serde_json::json!({"cluster": "{\"podstripeSnapshot\":1}", "now": 0, "plan": plan.to_string()});
        let request = Value::from_json("", &request.to_string()).unwrap();
        let parsed: Option<SavedPlan> = podstripe::api::ApplyRequest::from_value(&request).unwrap().plan;
        driver.plan = parsed.unwrap();
        (driver.request.throttle, driver.request.unthrottled) = (requested, unthrottled);
        driver.request.default_throttle = None;
        let (steps, highest) = run(&mut driver);
        assert_eq!(steps[0].throttle.map(Decimal::get), expected.map(i128::from));
        assert_eq!((steps.last().unwrap().status, highest), (StepStatus::Done, expected));
    }
}

#[test]
fn the_default_is_raised_only_where_writes_would_use_it_up() {
    // The leader sends each write to three followers.
    for (write_rate, expected) in [(0, 100), (20, 100), (30, 200), (150, 550)] {
        let mut driver = moving(10_000, write_rate);
        let before = driver.kafka.throttles();
        let (steps, highest) = run(&mut driver);
        let last = steps.last().unwrap();
        assert_eq!((last.status, highest), (StepStatus::Done, Some(expected)), "{write_rate}");
        let during = steps.iter().any(|step| !step.status.is_final() && says_raised(step));
        assert_eq!((during, says_raised(last)), (expected > 100, expected > 100), "{write_rate}");
        assert_eq!(driver.kafka.throttles(), before);
    }
}

#[test]
fn a_chosen_throttle_is_never_raised() {
    let mut driver = moving(10_000, 150);
    driver.request.throttle = Some(100);
    let (steps, highest) = run(&mut driver);
    assert_eq!((steps.last().unwrap().status, highest), (StepStatus::Stopped, Some(100)));
}

#[test]
fn a_raised_throttle_is_restored_after_a_crash_at_any_step() {
    for steps in 1..20 {
        let mut driver = moving(10_000, 150);
        driver.kafka.node(1).rates = [Some(7), None];
        let before = driver.kafka.throttles();
        driver.steps(steps);
        driver.restart();
        driver.request.cancel = steps % 2 == 0;
        assert_ne!(driver.finish().status, StepStatus::Stopped, "{steps}");
        assert_eq!(driver.kafka.throttles(), before, "{steps}");
    }
}

#[test]
fn the_default_leaves_the_rate_of_another_reassignment_alone() {
    let mut driver = moving(10_000, 0);
    let topic = driver.kafka.topic("t");
    topic.partitions[1].size = 1_000_000;
    topic.partitions[1].reassign(&[1, 2, 5]);
    topic.lists = ["1:1,1:2,1:3".into(), "1:5".into()];
    driver.kafka.node(1).rates = [Some(60), None];
    let (steps, highest) = run(&mut driver);
    assert_eq!((steps.last().unwrap().status, highest), (StepStatus::Done, Some(60)));
    assert!(steps[0].message.ends_with("keep the throttle that another reassignment uses on broker 1"));
}

/// Returns a run beside a throttled one, which is moving on other brokers now but still has its rate on broker 1.
fn beside_another_run() -> Driver {
    let mut driver = moving(10_000, 0);
    driver.kafka = driver.kafka.with("u", &[&[5]], 1 << 30);
    let other = driver.kafka.topic("u");
    other.partitions[0].reassign(&[6]);
    other.lists = ["0:5".into(), "0:6".into()];
    for id in [1, 5, 6] {
        driver.kafka.node(id).rates = [Some(60); 2];
    }
    driver
}

#[test]
fn the_default_also_keeps_the_rates_that_another_run_is_not_using_now() {
    let (steps, highest) = run(&mut beside_another_run());
    assert_eq!((steps.last().unwrap().status, highest), (StepStatus::Done, Some(60)));
}

#[test]
fn a_chosen_throttle_brings_back_the_rate_of_another_run_only_while_that_runs() {
    for (other_ends, left) in [(false, Some(60)), (true, None)] {
        let mut driver = beside_another_run();
        driver.request.throttle = Some(200);
        driver.steps(3);
        assert_eq!(driver.kafka.nodes[&1].rates, [Some(200); 2]);
        assert!(driver.journal.as_ref().unwrap().contains(r#""podstripeApply":6"#));
        if other_ends {
            let other = driver.kafka.topic("u");
            other.partitions[0].cancel();
            other.lists = Default::default();
        }
        assert_eq!((driver.finish().status, driver.kafka.nodes[&1].rates), (StepStatus::Done, [left; 2]));
    }
}

#[test]
fn the_default_keeps_to_a_standing_limit_but_not_to_a_leftover() {
    for (list, rate, expected) in [("*", 60, 60), ("*", 900, 100), ("1:1", 60, 100)] {
        let mut driver = moving(10_000, 0);
        driver.kafka.topic("t").lists = [list.into(), list.into()];
        driver.kafka.node(1).rates = [Some(rate), Some(rate)];
        let before = driver.kafka.throttles();
        assert_eq!(driver.step().throttle.map(Decimal::get), Some(expected.into()));
        driver.steps(3);
        assert_eq!(driver.kafka.nodes[&1].rates, [Some(expected); 2]);
        assert_eq!((driver.finish().status, driver.kafka.throttles()), (StepStatus::Done, before));
    }
}
