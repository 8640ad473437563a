//! Seeded runs with crashes and faults. `APPLY_RUNS` sets their number.

use std::collections::{BTreeMap, BTreeSet};

use podstripe::{
    execute::{ActionKind, StepStatus},
    state::{Plan, PlanEntry},
};

use super::{
    driver::{Driver, MAX_LAG, saved},
    simulator::{Kafka, Partition, Topic},
};
use crate::support::Dice;

pub(super) fn runs(default: u32) -> u32 {
    std::env::var("APPLY_RUNS").map_or(default, |runs| runs.parse().unwrap())
}

/// Returns a cluster with heavy-tailed sizes, and a plan that replaces, adds, removes and reorders replicas.
pub(super) fn case(dice: &mut Dice, brokers: i32, most_partitions: usize, scale: u64) -> (Kafka, Plan) {
    let (mut kafka, mut plan) = (Kafka::new(brokers), Plan::default());
    let ids: Vec<i32> = kafka.nodes.keys().copied().collect();
    for name in ["a", "b", "c", "d"] {
        let (factor, mut partitions) = (2 + dice.below(2), Vec::new());
        for partition in (0..).take(1 + dice.below(most_partitions)) {
            let from = dice.brokers(&ids, factor);
            let size = (scale << dice.below(5)) * dice.below(8) as u64 / 4;
            let kept = dice.below(factor + 1);
            let mut to = dice.brokers(&from, kept);
            let others: Vec<i32> = ids.iter().copied().filter(|id| !to.contains(id)).collect();
            let count = if dice.chance(15) { 2 + dice.below(2) } else { factor };
            to.extend(dice.brokers(&others, count.saturating_sub(kept)));
            plan.entries.push(PlanEntry { topic: name.into(), partition, replicas: to, log_dirs: None });
            partitions.push(Partition::new(&from, size));
        }
        kafka
            .topics
            .insert(name.into(), Topic { id: 1, min_isr: 1 + dice.below(2), partitions, ..Topic::default() });
    }
    (kafka, plan)
}

/// Makes the disks tight, and sets throttles that the run has to keep.
pub(super) fn mess_up(dice: &mut Dice, kafka: &mut Kafka, plan: &Plan) {
    kafka.is_old = dice.chance(50);
    for id in kafka.nodes.keys().copied().collect::<Vec<_>>() {
        let planned = plan.entries.iter().filter(|entry| entry.replicas.contains(&id));
        let after: u64 = planned
            .map(|it| kafka.topics[&it.topic].partitions[it.partition.unsigned_abs() as usize].size)
            .sum();
        kafka.node(id).capacity = 10 + after.max(kafka.committed(id)) * 100 / (60 + dice.below(30) as u64);
        kafka.node(id).rates = [0; 2].map(|_| [None, None, Some(100), Some(250)][dice.below(4)]);
    }
    for topic in kafka.topics.values_mut() {
        topic.lists = [0; 2].map(|_| ["", "", "*", "1:2, 0:3,0:1"][dice.below(4)].into());
    }
}

pub(super) fn inject_fault(dice: &mut Dice, kafka: &mut Kafka, plan: &Plan) {
    let ids: Vec<i32> = kafka.nodes.keys().copied().collect();
    let (broker, name) = (ids[dice.below(ids.len())], ["a", "b", "c", "d"][dice.below(4)]);
    let kind = dice.below(13);
    match (kind, kafka.topics.get_mut(name)) {
        (0..=1, _) => kafka.stop(broker),
        (2..=4, _) => kafka.nodes.values_mut().for_each(|node| node.up = true),
        (10, _) => kafka.node(broker).has_failed_dir = dice.chance(50),
        (11, Some(topic)) => {
            let at = dice.below(topic.partitions.len());
            topic.partitions[at].write_rate = [0, 1, 120][dice.below(3)];
        }
        (12, Some(topic)) => topic.min_isr = 1 + dice.below(3),
        (5, Some(_)) => drop(kafka.topics.remove(name)),
        (_, None) => {
            let partitions = vec![Partition::new(&ids[..2], 0)];
            kafka.topics.insert(name.into(), Topic { id: 2, min_isr: 1, partitions, ..Topic::default() });
        }
        (_, Some(topic)) => {
            let at = dice.below(topic.partitions.len());
            let partition = &mut topic.partitions[at];
            if !partition.is_moving() {
                let target = dice.brokers(&ids, partition.replicas.len());
                let planned = plan.entries.iter().filter(|entry| entry.topic == name).nth(at);
                // Kafka records no owner, so a move to the plan's own brokers can be the same as a submitted one.
                if planned.is_none_or(|it| BTreeSet::from_iter(&it.replicas) != BTreeSet::from_iter(&target))
                {
                    partition.reassign(&target);
                }
            } else if kind == 6 && partition.adding.iter().all(|id| !partition.isr.contains(id)) {
                partition.cancel();
            }
        }
    }
}

/// Runs a driver to a final status, crashing it before and after it stores the journal and between any two actions.
fn run(dice: &mut Dice, driver: &mut Driver, plan: &Plan, faults: usize) -> podstripe::execute::ApplyStep {
    let mut lagging = driver.kafka.snapshot();
    for _ in 0..20_000 {
        if dice.chance(faults) {
            inject_fault(dice, &mut driver.kafka, plan);
        }
        driver.observe();
        let fresh = driver.request.cluster.clone();
        // Brokers may show a config one step late.
        if dice.chance(20) && lagging.brokers == fresh.brokers {
            driver.request.cluster.throttles = lagging.throttles;
        }
        lagging = fresh;
        let step = driver.decide();
        let crash = dice.chance(8).then(|| dice.below(step.actions.len() + 2));
        if crash != Some(0) {
            driver.store(&step);
            let count = crash.map_or(step.actions.len(), |at| at - 1);
            driver.perform(&step.actions[..count], |_| dice.chance(faults));
        }
        driver.kafka.tick();
        if step.status.is_final() && crash != Some(0) {
            return step;
        }
        if crash.is_some() {
            driver.restart();
        }
        driver.request.cancel |= driver.journal.is_some() && faults > 0 && dice.below(200) == 0;
    }
    panic!("the run does not end");
}

#[test]
fn exhaustive_every_run_is_safe_ends_with_a_reason_and_restores_the_throttles() {
    let mut outcomes: BTreeMap<String, u32> = BTreeMap::new();
    // In the last two, a broker's disk must keep room for a copy that waits for a failed directory or an offline source.
    for seed in (0..runs(300)).chain([4860, 6702]) {
        let _context = Seed(seed);
        let dice = &mut Dice::new(seed);
        let brokers = 4 + i32::try_from(dice.below(5)).unwrap();
        let (mut kafka, plan) = case(dice, brokers, 6, 40);
        mess_up(dice, &mut kafka, &plan);
        if seed % 100 == 1 {
            // On a cluster of this size, most steps read only some topics.
            kafka = kafka.with("idle", &vec![&[1, 2][..]; 1_000], 0);
        }
        let (rates, lists) = kafka.throttles();
        let mut driver = Driver::new(kafka.clone(), saved(plan.clone(), &kafka));
        driver.request.max_moves_per_broker = [None, Some(1), Some(2), Some(3), Some(4)][dice.below(5)];
        driver.step();
        let faults = [0, 3, 10][dice.below(3)];
        let step = run(dice, &mut driver, &plan, faults);
        *outcomes.entry(format!("{:?}", step.status)).or_default() += 1;
        let is_explained = step.message.contains("gave up waiting: ")
            || step.findings.iter().any(|it| !it.message.contains("--clear-throttles"));
        assert!(is_explained || matches!(step.status, StepStatus::Done | StepStatus::Cancelled), "{step:?}");
        if faults == 0 && step.status == StepStatus::Done {
            assert_matches(&driver.kafka, &plan);
        } else if faults == 0 {
            assert!(step.message.contains("of its disk"), "{step:?}");
        }
        if step.findings.iter().any(|finding| finding.message.starts_with("cannot reach")) {
            driver.kafka.nodes.values_mut().for_each(|node| node.up = true);
            driver.request.cancel = true;
            assert_eq!(run(dice, &mut driver, &plan, 0).status, StepStatus::Cancelled);
        }
        let (rates_after, lists_after) = driver.kafka.throttles();
        assert_eq!(rates_after, rates);
        for (topic, after) in lists_after {
            assert_eq!(after, lists.get(&topic).cloned().unwrap_or_default(), "{topic:?}");
        }
    }
    println!("{outcomes:?}");
    assert!(
        ["Done", "Stopped", "Cancelled"].iter().all(|status| outcomes[*status] > runs(300) / 50),
        "{outcomes:?}"
    );
}

#[test]
fn every_run_completes_although_brokers_lag() {
    for seed in 0..runs(100) {
        let _context = Seed(seed);
        let dice = &mut Dice::new(seed);
        let (kafka, plan) = case(dice, 6, 6, 40);
        let mut driver = Driver::new(kafka.clone(), saved(plan.clone(), &kafka));
        let (lag, percent) = (1 + dice.below(MAX_LAG), [20, 80, 100][dice.below(3)]);
        let mut steps = (0..2_000).map(|_| {
            driver.lag = if dice.chance(percent) { lag } else { 0 };
            driver.step()
        });
        let step = steps.find(|step| step.status.is_final()).unwrap();
        assert_eq!(step.status, StepStatus::Done, "{step:?}");
        assert_matches(&driver.kafka, &plan);
        assert_eq!(driver.kafka.throttles(), kafka.throttles());
    }
}

#[test]
fn no_throttle_is_left_in_silence_although_journals_are_lost() {
    for seed in 0..runs(100) {
        let _context = Seed(seed);
        let dice = &mut Dice::new(seed);
        let (kafka, plan) = case(dice, 6, 6, 40);
        let mut driver = Driver::new(kafka.clone(), saved(plan.clone(), &kafka));
        for _ in 0..3 {
            driver.steps(1 + dice.below(6));
            driver.restart();
            driver.journal = None;
        }
        driver.request.cancel = dice.chance(30);
        let step = driver.finish();
        assert!(matches!(step.status, StepStatus::Done | StepStatus::Cancelled), "{step:?}");
        assert!(!driver.kafka.partitions().any(Partition::is_moving));
        assert_eq!(step.findings.is_empty(), driver.kafka.throttles() == kafka.throttles(), "{step:?}");
        driver.request.clear_throttles = true;
        assert_eq!(driver.finish().findings, []);
        assert_eq!(driver.kafka.throttles(), kafka.throttles());
    }
}

fn assert_matches(kafka: &Kafka, plan: &Plan) {
    for PlanEntry { topic, partition, replicas, .. } in &plan.entries {
        let now = &kafka.topics[topic].partitions[partition.unsigned_abs() as usize];
        assert_eq!((&now.replicas, now.leader), (replicas, Some(replicas[0])));
    }
}

#[test]
fn exhaustive_copying_takes_little_longer_than_the_busiest_link_needs() {
    let mut ratios = Vec::new();
    for seed in 0..runs(300).div_ceil(100) {
        let dice = &mut Dice::new(seed);
        let brokers = 6 + i32::try_from(dice.below(13)).unwrap();
        let (kafka, plan) = case(dice, brokers, 50, 600);
        let mut links: BTreeMap<(i32, bool), u64> = BTreeMap::new();
        for entry in &plan.entries {
            let now = &kafka.topics[&entry.topic].partitions[entry.partition.unsigned_abs() as usize];
            for id in entry.replicas.iter().filter(|id| !now.replicas.contains(id)) {
                *links.entry((*id, false)).or_default() += now.size;
                *links.entry((now.replicas[0], true)).or_default() += now.size;
            }
        }
        let bound = links.values().max().unwrap().div_ceil(100);
        let mut driver = Driver::new(kafka.clone(), saved(plan, &kafka));
        assert_eq!(driver.step().progress.seconds_left, Some(bound.into()));
        let mut ticks = 0;
        while driver.step().progress.bytes_left != Some(0_u64.into()) {
            ticks += 1;
            let receiving = driver.kafka.partitions().flat_map(|it| &it.adding).collect::<Vec<_>>();
            let ids: BTreeSet<_> = receiving.iter().collect();
            assert!(ids.iter().all(|id| receiving.iter().filter(|other| other == id).count() <= 5));
        }
        assert!(driver.performed.iter().all(|action| action.kind != ActionKind::Cancel));
        ratios.push(ticks * 1000 / bound);
    }
    ratios.sort_unstable();
    println!("copy time in thousandths of the bound: {ratios:?}");
    assert!(ratios[ratios.len() / 2] <= 1_100, "{ratios:?}");
}

/// Names the seed of a run that panics.
pub(super) struct Seed(pub(super) u32);

impl Drop for Seed {
    fn drop(&mut self) {
        if std::thread::panicking() {
            eprintln!("seed {}", self.0);
        }
    }
}
