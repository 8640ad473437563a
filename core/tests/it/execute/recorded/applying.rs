//! Runs of `apply` with faults, crashes, lost journals, cancellations and changed options.

use podstripe::{
    execute::StepStatus,
    state::{Fact, Plan, PlanEntry, Unknown},
};
use serde_json::{Value, json};

use super::Recorder;
use crate::{
    execute::{
        driver::{Driver, saved},
        random_runs::{case, inject_fault, mess_up},
        simulator::{Kafka, Partition, Topic},
    },
    support::Dice,
};

fn mode(journal: &str) -> String {
    let phase = ["moving", "cancelling", "givingUp", "closed"].into_iter().find(|it| journal.contains(it));
    let flags = ["focusedSince", "quietSince"].into_iter().filter(|it| journal.contains(it));
    phase.into_iter().chain(flags).collect::<Vec<_>>().join(" ")
}

/// Starts the command again, perhaps with other options.
fn run_again(dice: &mut Dice, driver: &mut Driver) {
    driver.restart();
    driver.request.cancel = dice.chance(20);
    driver.request.clear_throttles = dice.chance(10);
    driver.request.unthrottled = dice.chance(10);
    driver.request.throttle = [None, Some(100), Some(300)][dice.below(3)];
    if dice.chance(5) {
        driver.journal = None;
    }
}

pub(super) fn run(dice: &mut Dice, recorder: &mut Recorder) {
    let (mut kafka, plan) = case(dice, 6, 4, 40);
    mess_up(dice, &mut kafka, &plan);
    if dice.chance(1) {
        // On a cluster of this size, most steps read only some topics.
        kafka = kafka.with("idle", &vec![&[1, 2][..]; 1_000], 0);
    }
    let other_plan = Plan::new(plan.entries[1..].into());
    let plans = [saved(plan.clone(), &kafka), saved(other_plan, &kafka)];
    let mut driver = Driver::new(kafka, plans[0].clone());
    driver.request.max_moves_per_broker = [None, Some(1), Some(3)][dice.below(3)];
    let faults = [0, 3, 10][dice.below(3)];
    let mut lacks_reassignments = false;
    for _ in 0..100 {
        if dice.chance(faults) {
            inject_fault(dice, &mut driver.kafka, &plan);
        }
        driver.observe();
        lacks_reassignments = dice.chance(if lacks_reassignments { 80 } else { 1 });
        if lacks_reassignments {
            driver
                .request
                .cluster
                .unknown
                .push(Unknown { what: Fact::Reassignments, why: "timed out".into() });
        }
        let step = driver.decide();
        recorder.add(&step);
        let crashes = dice.chance(5);
        if !crashes || dice.chance(80) {
            driver.store(&step);
            let count = if crashes { dice.below(step.actions.len() + 1) } else { step.actions.len() };
            driver.perform(&step.actions[..count], |_| dice.chance(faults));
        }
        recorder.modes.extend(driver.journal.as_deref().map(mode));
        driver.kafka.tick();
        // Skipping time brings the limits within reach.
        driver.kafka.now += [0, 0, 0, 10][dice.below(4)];
        if step.status.is_final() && dice.chance(50) {
            return;
        }
        if crashes || step.status.is_final() {
            run_again(dice, &mut driver);
            driver.plan = plans[usize::from(dice.chance(5))].clone();
        }
    }
}

/// Resumes or cancels a stored journal, on a cluster that is as the journal last saw it.
pub(super) fn run_stored(text: &str, option: &str, recorder: &mut Recorder) -> StepStatus {
    let mut journal: Value = serde_json::from_str(text).unwrap();
    let mut kafka = Kafka::new(6);
    for topic in journal["topics"].as_array_mut().unwrap() {
        topic["id"] = Value::Null;
        for entry in topic["moves"].as_array().unwrap().iter().filter(|it| it["from"] != json!([])) {
            let side = if entry["mark"] == "done" { "to" } else { "from" };
            let replicas: Vec<i32> = serde_json::from_value(entry[side].clone()).unwrap();
            let count = usize::try_from(entry["partition"].as_u64().unwrap()).unwrap() + 1;
            let simulated = kafka.topics.entry(topic["name"].as_str().unwrap().into());
            let simulated = simulated.or_insert(Topic { min_isr: 1, ..Topic::default() });
            // The partitions outside the plan have no replica on a broker that it drains.
            let target: Vec<i32> = serde_json::from_value(entry["to"].clone()).unwrap();
            simulated.partitions.resize(count, Partition::new(&target, 10));
            simulated.partitions[count - 1] = Partition::new(&replicas, 10);
            if entry["mark"] == "running" {
                simulated.partitions[count - 1].reassign(&target);
                simulated.partitions[count - 1].is_ours = true;
            }
        }
    }
    // A journal has only a digest of its plan, so it gets that of the driver's.
    kafka = kafka.with("other", &[&[1, 2, 3]], 10);
    let entry = PlanEntry { topic: "other".into(), partition: 0, replicas: vec![1, 2, 4], log_dirs: None };
    let mut driver = Driver::new(kafka.clone(), saved(Plan::new(vec![entry]), &kafka));
    let own: Value = serde_json::from_str(&driver.decide().journal.unwrap().to_text()).unwrap();
    for field in ["plan", "clusterId"] {
        journal[field] = own[field].clone();
    }
    // After a closed journal, that plan starts a new run.
    driver.kafka.topics.retain(|name, _| name != "other" || journal["phase"] == "closed");
    driver.journal = Some(journal.to_string());
    driver.restart();
    driver.request.cancel = option == "cancel";
    let mut steps = (0..2_000).map(|_| driver.step()).inspect(|step| recorder.add(step));
    steps.find(|step| step.status.is_final()).unwrap().status
}
