//! Runs whose journal is lost, and throttles that are left behind.

use podstripe::{
    analysis::FindingCode,
    api::{ApplyRequest, apply_step},
    execute::{ApplyJournal, StepStatus},
    state::{Fact, Unknown},
};

use super::{
    apply::{drain, moving},
    driver::Driver,
};
use crate::support::files;

/// Returns a driver that has lost its journal while its first move runs.
fn without_journal() -> Driver {
    let mut driver = drain();
    driver.steps(3);
    driver.restart();
    driver.journal = None;
    driver
}

#[test]
fn a_move_in_progress_is_adopted_and_the_rates_are_reported() {
    for throttle in [Some(100), None] {
        let mut driver = without_journal();
        driver.request.throttle = throttle;
        let first = driver.step();
        let kept = "; keep the throttle that another reassignment uses on brokers 1, 2, 3, 4";
        let kept = if throttle.is_none() { kept } else { "" };
        assert_eq!(first.message, format!("reassign 3 partitions, including 1 already in progress{kept}"));
        let codes: Vec<_> = first.findings.iter().map(|it| it.code).collect();
        assert_eq!((first.progress.moving, codes), (1, vec![FindingCode::GoalNotRecorded]));
        driver.step();
        assert_eq!(driver.kafka.topic("t").lists, ["0:1,0:2,0:3", "0:4"]);
        let step = driver.finish();
        assert_eq!((step.status, step.findings.len()), (StepStatus::Done, 1));
        assert_eq!(
            (step.findings[0].code, &step.findings[0].brokers),
            (FindingCode::ThrottleLeftBehind, &vec![1, 2, 3, 4])
        );
        assert_eq!(driver.kafka.topic("t").lists, ["", ""]);
        assert_eq!(driver.step().findings, step.findings);
    }
}

#[test]
fn the_plan_alone_cancels_its_moves_and_no_others() {
    let mut driver = without_journal();
    driver.kafka.topic("t").partitions[2].size = 100_000;
    driver.kafka.topic("t").partitions[2].reassign(&[2, 3, 5]);
    (driver.request.cancel, driver.request.clear_throttles) = (true, true);
    assert_eq!(driver.finish().status, StepStatus::Cancelled);
    assert_eq!((moving(&driver), &driver.kafka.replicas("t")[0]), (vec![2], &vec![1, 2, 3]));
    assert_eq!(driver.kafka.topic("t").lists, ["", ""]);
    assert_eq!(
        driver.kafka.throttles().0,
        [[Some(100); 2], [Some(100); 2], [Some(100); 2], [None; 2], [None; 2]]
    );
}

#[test]
fn clearing_needs_no_plan_and_keeps_the_throttles_that_are_in_use() {
    let mut kafka =
        super::simulator::Kafka::new(6).with("t", &[&[1], &[3]], 100_000).with("policy", &[&[5]], 1);
    kafka.nodes.values_mut().for_each(|node| node.rates = [Some(7), Some(7)]);
    kafka.topic("t").partitions[0].reassign(&[2]);
    kafka.topic("t").lists = ["0:1,1:3".into(), "1:4".into()];
    kafka.topic("policy").lists[0] = "*".into();
    let mut request = ApplyRequest::new(kafka.snapshot(), 0);
    request.clear_throttles = true;
    let mut statuses = Vec::new();
    for _ in 0..5 {
        request.cluster = kafka.snapshot();
        let step = apply_step(&request).unwrap();
        step.actions.iter().for_each(|action| kafka.perform(action).unwrap());
        statuses.push((step.status, step.findings.len()));
        request.journal = step.journal;
    }
    let [confirm, running, done] = [StepStatus::Confirm, StepStatus::Running, StepStatus::Done];
    assert_eq!(statuses, [(confirm, 2), (running, 0), (running, 0), (done, 0), (done, 0)]);
    let kept: Vec<bool> = kafka.throttles().0.iter().map(|rates| *rates != [None; 2]).collect();
    assert_eq!(kept, [true, true, false, false, true, false]);
    assert_eq!(kafka.topic("t").lists, ["0:1", ""]);
    assert_eq!(kafka.topic("policy").lists, ["*", ""]);
}

#[test]
fn a_drained_broker_that_is_gone_fails_no_run() {
    // Before Kafka 4.0, a stopped broker without replicas looks the same, so its rates are still restored later.
    for lists_fenced in [true, false] {
        let mut driver = drain();
        while driver.step().progress.done < 2 {}
        driver.kafka.stop(3);
        while driver.step().progress.done < 3 {}
        let node = driver.kafka.nodes.remove(&3).unwrap();
        for expected in [StepStatus::Done, StepStatus::Cancelled] {
            let mut steps = (0..20).map(|_| {
                driver.observe();
                let unknown = Unknown { what: Fact::FencedBrokers, why: "not listed".into() };
                driver.request.cluster.unknown.extend((!lists_fenced).then_some(unknown));
                let step = driver.decide();
                driver.store(&step);
                driver.perform(&step.actions, |_| false);
                step
            });
            let step = steps.find(|step| step.status.is_final()).unwrap();
            assert_eq!(step.status, expected);
            assert_eq!(step.findings.is_empty(), lists_fenced && expected == StepStatus::Cancelled);
            driver.request.cancel = true;
        }
        driver.kafka.nodes.insert(3, node);
        driver.kafka.node(3).up = true;
        assert_eq!(driver.finish().findings.len(), usize::from(lists_fenced));
        assert_eq!(driver.kafka.node(3).rates == [None; 2], !lists_fenced);
    }
}

#[test]
fn a_resumed_run_can_drop_its_throttle() {
    let mut driver = drain();
    driver.steps(3);
    driver.restart();
    (driver.request.throttle, driver.request.unthrottled) = (None, true);
    driver.step();
    assert_eq!(driver.kafka.topic("t").lists, ["", ""]);
    assert_eq!(driver.finish().status, StepStatus::Done);
    assert_eq!(driver.kafka.throttles().0, [[None; 2]; 5]);
}

#[test]
fn a_journal_of_version_2_opens_whole_and_resumes() {
    let text = files::read("tests/compat/apply-journal-2.json");
    assert_eq!(ApplyJournal::from_text(&text).unwrap().to_text(), text.trim_end());
    let mut driver = without_journal();
    driver.journal = Some(text);
    assert_eq!(driver.finish().status, StepStatus::Done);
}
