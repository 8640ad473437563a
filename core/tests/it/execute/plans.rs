//! Which plans a run accepts.

use podstripe::{
    api::{RuledCluster, call},
    cluster::Cluster,
    execute::{ApplyJournal, DeployJournal, SavedPlan, StepStatus},
    placement::{CanarySpec, IsolationRules},
    value::Value,
};
use serde_json::json;

use super::{
    apply::messages,
    driver::{Driver, plan, saved},
    simulator::{Kafka, Partition},
};
use crate::support::files;

fn cluster() -> Kafka {
    Kafka::new(5).with("t", &[&[1, 2], &[2, 3]], 10)
}

fn rejection(driver: &mut Driver) -> String {
    let step = driver.step();
    assert_eq!(
        (step.status, &step.journal, &step.actions),
        (StepStatus::Rejected, &None, &Vec::new()),
        "{step:?}"
    );
    messages(&step)[0].into()
}

#[test]
fn a_stale_plan_is_rejected_with_what_changed() {
    type Change = fn(&mut Kafka);
    let changes: [(Change, &str); 5] = [
        (
            |kafka| kafka.topic("t").partitions[0] = Partition::new(&[1, 2, 3], 10),
            "t-0: its replicas are [1,2,3], but the plan starts from [1,2]",
        ),
        (|kafka| kafka.topic("t").partitions[0].reassign(&[1, 5]), "t-0: someone else is moving it to [1,5]"),
        (|kafka| kafka.topic("t").id = 2, "t-0: its topic was deleted and created again"),
        (|kafka| kafka.topics.clear(), "t-0: the partition does not exist, or this user may not describe it"),
        (
            |kafka| kafka.id = "other",
            "the plan belongs to cluster c, but this cluster is other; check the bootstrap address",
        ),
    ];
    for (change, expected) in changes {
        let mut driver = Driver::moving(cluster(), &[(0, &[1, 4])]);
        change(&mut driver.kafka);
        assert_eq!(rejection(&mut driver), expected);
    }
}

#[test]
fn a_plain_plan_changes_a_replication_factor_only_with_consent() {
    let kafka = Kafka::new(5).with("t", &[&[1, 2, 3]], 10);
    let mut driver = Driver::new(kafka.clone(), SavedPlan::new(plan("t", &[(0, &[1, 4])])).unwrap());
    assert_eq!(rejection(&mut driver), "t-0: from 3 replicas to 2");
    driver.request.allow_replication_factor_change = true;
    assert_eq!(driver.finish().status, StepStatus::Done);
    assert_eq!(Driver::moving(kafka, &[(0, &[1, 4])]).finish().status, StepStatus::Done);
}

#[test]
fn a_plain_plan_that_has_run_does_not_undo_newer_work() {
    let mut driver = Driver::new(cluster(), SavedPlan::new(plan("t", &[(0, &[1, 4])])).unwrap());
    driver.finish();
    driver.kafka.topic("t").partitions[0] = Partition::new(&[1, 5], 10);
    assert_eq!(rejection(&mut driver), "t-0: its replicas are [1,5], but the plan starts from [1,2]");
}

#[test]
fn unsafe_plans_are_rejected() {
    let below = rejection(&mut Driver::moving(cluster(), &[(0, &[1])]));
    assert_eq!(below, "t-0: it would have 1 in sync, below its min.insync.replicas of 2");
    let mut driver = Driver::moving(cluster(), &[(0, &[1, 4])]);
    driver.kafka.node(4).capacity = 11;
    assert!(rejection(&mut driver).starts_with("broker 4 would use 90.9% of its disk"));
    (driver.request.max_disk_percent, driver.kafka.max_disk_percent) = (Some(95), 95);
    assert_eq!(driver.finish().status, StepStatus::Done);
}

#[test]
fn only_new_isolation_violations_need_consent() {
    let mut kafka = cluster();
    kafka
        .nodes
        .iter_mut()
        .for_each(|(id, node)| node.pod = Some(if *id % 2 == 0 { "canary" } else { "stable" }));
    let rules =
        IsolationRules::new(CanarySpec { pod: "canary".into(), interval: 10 }.rule().into_iter().collect())
            .unwrap();
    let labelled =
        RuledCluster::new(Cluster::new(kafka.snapshot().brokers.unwrap()).unwrap()).with_rules(rules);
    for (target, allowed, expected) in [
        ([5, 2], false, StepStatus::Confirm),
        ([1, 4], false, StepStatus::Rejected),
        ([1, 4], true, StepStatus::Confirm),
    ] {
        let mut driver = Driver::moving(kafka.clone(), &[(0, &target)]);
        (driver.request.rules, driver.request.allow_isolation_violations) = (Some(labelled.clone()), allowed);
        let step = driver.step();
        assert_eq!((step.status, step.findings[0].code.name()), (expected, "ISOLATION_BROKEN"));
    }
}

#[test]
fn a_journal_in_use_takes_no_other_plan_or_cluster() {
    let mut driver = Driver::moving(cluster(), &[(0, &[1, 4])]);
    driver.step();
    driver.restart();
    driver.plan = saved(plan("t", &[(0, &[1, 5])]), &driver.kafka);
    assert!(rejection(&mut driver).starts_with("the journal holds an unfinished run of another plan"));
    (driver.kafka.id, driver.request.cancel) = ("other", true);
    assert!(rejection(&mut driver).starts_with("the journal belongs to cluster c"));
}

#[test]
fn the_rollback_undoes_the_part_that_has_run() {
    let mut driver = Driver::moving(cluster(), &[(0, &[4, 1]), (1, &[2, 5])]);
    let rollback = driver.step().rollback.unwrap();
    driver.kafka.topic("t").partitions[0] = Partition::new(&[4, 1], 10);
    let cluster = podstripe::formats::snapshot_json(&driver.kafka.snapshot());
    let request = json!({"cluster": cluster, "now": 0, "plan": rollback}).to_string();
    let step = call("applyStep", &[Value::from_json("", &request).unwrap()]).unwrap().into_text();
    let step: serde_json::Value = serde_json::from_str(&step).unwrap();
    assert_eq!(step["plan"]["partitions"], json!([{"topic": "t", "partition": 0, "replicas": [1, 2]}]));
}

#[test]
fn topics_are_created_and_grown_once() {
    let mut new = plan("t", &[(2, &[4, 5]), (3, &[5, 4])]);
    new.entries.extend(plan("u", &[(0, &[3, 1])]).entries);
    let mut driver = Driver::new(cluster(), SavedPlan::creating(new).unwrap());
    let first = driver.step();
    let summary = "add 2 partitions to topic t, which changes the partition of existing keys; create topic u with 1 partition";
    assert_eq!((first.message.as_str(), first.rollback), (summary, None));
    assert_eq!(driver.finish().status, StepStatus::Done);
    assert_eq!(driver.kafka.replicas("t"), [[1, 2], [2, 3], [4, 5], [5, 4]]);
    assert_eq!(driver.kafka.replicas("u"), [[3, 1]]);
    assert_eq!((driver.step().status, driver.performed.len()), (StepStatus::Done, 2));
}

#[test]
fn a_placement_never_moves_or_renumbers_partitions() {
    let creating = |rows| Driver::new(cluster(), SavedPlan::creating(plan("t", rows)).unwrap());
    assert_eq!(
        rejection(&mut creating(&[(0, &[4, 5])])),
        "t-0: it already exists, and its replicas are [1,2]"
    );
    let gap = rejection(&mut creating(&[(3, &[4, 5])]));
    assert_eq!(gap, "t-3: the topic has 2 partitions, so this is not the next one");
    assert!(SavedPlan::creating(plan("t", &[(2, &[4]), (4, &[5])])).is_err());
}

#[test]
fn stored_journals_open_whole() {
    let text = files::read("tests/compat/apply-journal-1.json");
    assert_eq!(ApplyJournal::from_text(&text).unwrap().to_text(), text.trim_end());
    let error = DeployJournal::from_text(&text).unwrap_err();
    assert_eq!(error.message(), "journal: expected a journal written by deploy");
    let text = files::read("tests/compat/deploy-journal-1.json");
    assert_eq!(DeployJournal::from_text(&text).unwrap().to_text(), text.trim_end());
}

#[test]
fn log_directories_are_ignored_unless_a_replica_would_have_to_change_its_own() {
    for (replicas, dirs, status, code) in [
        ([1, 4], ["/a", "/b"], StepStatus::Confirm, "DIRECTORIES_IGNORED"),
        ([1, 4], ["/b", "any"], StepStatus::Rejected, "DIRECTORY_MOVE"),
        ([1, 2], ["/a", "/b"], StepStatus::Rejected, "DIRECTORY_MOVE"),
    ] {
        let mut named = plan("t", &[(0, &replicas)]);
        named.entries[0].log_dirs = Some(dirs.map(Into::into).into());
        let mut driver = Driver::new(cluster(), SavedPlan::new(named).unwrap());
        let snapshot = podstripe::formats::snapshot_json(&driver.kafka.snapshot());
        let snapshot = snapshot.replace(r#""logDir":"""#, r#""logDir":"/a""#);
        let request = Value::from_json("", &json!({"cluster": snapshot, "now": 0}).to_string()).unwrap();
        driver.request.cluster = podstripe::api::ApplyRequest::from_value(&request).unwrap().cluster;
        let step = driver.decide();
        assert_eq!(step.status, status, "{step:?}");
        assert!(step.findings.iter().any(|it| it.code.name() == code), "{step:?}");
    }
}
