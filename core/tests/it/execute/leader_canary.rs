//! Deployments whose canary is one broker that leads only canary partitions. `APPLY_RUNS` sets the number of runs.

use std::collections::{BTreeMap, BTreeSet};

use podstripe::{
    api::deploy_step,
    execute::{ActionKind, DeployJournal, DeployStep, ProbeOutcome, StepStatus},
};

use super::{
    deployer::Deployer,
    hand_back::blocking,
    random_runs::{Seed, runs},
    simulator::{Kafka, Partition, Topic},
};
use crate::support::{Dice, files, quick_or_long};

type Fault = fn(&mut Deployer);

const OFFSETS: &str = "__consumer_offsets";

fn striped(count: usize) -> Vec<&'static [i32]> {
    [&[1, 2, 3][..], &[2, 3, 1], &[3, 1, 2]].into_iter().cycle().take(count).collect()
}

/// Returns three combined brokers and controllers without pods, of which broker 1 is the active controller.
fn three_brokers(partitions: usize) -> Deployer {
    let mut kafka = Kafka::new(3).with("t", &striped(partitions), 10).with(OFFSETS, &striped(12), 10);
    kafka.voters = vec![1, 2, 3];
    kafka.controller = Some(1);
    let mut deployer = Deployer { kafka, elects_automatically: true, ..Deployer::probing(is_good) };
    // The probe's topic has two replicas.
    deployer.min_isr = 1;
    let request = &mut deployer.request;
    request.pod_order.clear();
    (request.leader_canary, request.has_undo) = (true, true);
    (request.watches_traffic, request.tests_features) = (true, true);
    deployer
}

fn is_good(_: i32, _: bool, _: u64) -> (ProbeOutcome, u32) {
    (ProbeOutcome::Ok, 5)
}

fn fails(_: i32, is_new: bool, _: u64) -> (ProbeOutcome, u32) {
    (if is_new { ProbeOutcome::Error } else { ProbeOutcome::Ok }, 5)
}

fn led_by(deployer: &Deployer, broker: i32, topic: &str) -> Vec<usize> {
    let partitions = deployer.kafka.topics[topic].partitions.iter().enumerate();
    partitions.filter(|(_, it)| it.leader == Some(broker)).map(|(id, _)| id).collect()
}

fn assert_restored(deployer: &Deployer) {
    for topic in ["t", OFFSETS] {
        let lists = deployer.kafka.replicas(topic);
        assert_eq!(lists, striped(lists.len()), "{topic}");
    }
}

fn is_soaking(step: &DeployStep) -> bool {
    step.message.starts_with("watching broker")
}

fn has_usual_share(step: &DeployStep) -> bool {
    is_soaking(step) && step.message.contains("its usual")
}

#[test]
fn a_good_build_leads_the_canary_partitions_then_its_usual_share_and_then_reaches_the_others() {
    let mut deployer = three_brokers(30);
    let first = deployer.until(|_| true);
    let canary = first.leader_canary.unwrap();
    assert_eq!((canary.broker, canary.led.part, canary.usually_led.part, canary.hosted.part), (2, 3, 14, 42));
    assert_eq!((first.steps[0].brokers.as_slice(), first.findings), (&[2][..], vec![]));

    assert_eq!(deployer.until(is_soaking).message, "watching broker 2, which leads 3 of 42 partitions");
    assert_eq!((led_by(&deployer, 2, "t"), led_by(&deployer, 2, OFFSETS)), (vec![9, 19, 29], vec![]));
    for (id, list) in deployer.kafka.replicas("t").iter().enumerate() {
        assert_eq!(list[if id % 10 == 9 { 0 } else { 2 }], 2, "t-{id}");
    }
    let traffic = deployer.until(|step| step.seconds_left == Some(1)).evidence.unwrap().traffic.unwrap();
    assert_eq!((traffic.judged_percent, traffic.problems), (Some(100), vec![]));

    deployer.until(has_usual_share);
    assert_restored(&deployer);
    assert_eq!((led_by(&deployer, 2, "t").len(), deployer.ran.len()), (10, 1));
    let since = deployer.kafka.now;
    deployer.until(|step| step.deployed.len() > 1);
    assert!(deployer.kafka.now - since >= 40);
    assert_eq!(deployer.finish().status, StepStatus::Done);
    assert_eq!(deployer.brokers(ActionKind::Restart), [2, 3, 1]);
    assert_restored(&deployer);
}

#[test]
fn the_broker_follows_one_partition_of_the_probe_and_the_others_are_the_baseline() {
    let mut deployer = three_brokers(30);
    deployer.until(is_soaking);
    assert_eq!(deployer.kafka.replicas("__podstripe_probe"), [[1, 2], [2, 3], [3, 1]]);

    // An earlier run may have left a topic in which it follows all.
    let mut deployer = three_brokers(30);
    deployer.kafka = deployer.kafka.with("__podstripe_probe", &striped(3), 0);
    deployer.until(is_soaking);
    assert_eq!(deployer.kafka.replicas("__podstripe_probe"), [&[1, 2, 3][..], &[2, 3, 1], &[3, 1]]);
}

#[test]
fn trouble_where_the_broker_follows_keeps_it_from_passing_but_may_be_the_fault_of_the_leader() {
    let mut deployer = three_brokers(30);
    deployer.until(is_soaking);
    deployer.serves = |id, _, _| (ProbeOutcome::Ok, if id == 1 { 500 } else { 5 });
    let step = deployer.finish();
    assert!(step.message.starts_with("waited 120 s: held: writes are slow where broker 2 follows broker 1;"));
    assert!(step.evidence.unwrap().message.contains("broker 1 has a median latency of 500 ms"));
    assert_eq!(deployer.ran, [(ActionKind::Restart, 2)]);

    let mut deployer = three_brokers(30);
    deployer.until(is_soaking);
    deployer.serves = |id, _, _| (if id == 1 { ProbeOutcome::Error } else { ProbeOutcome::Ok }, 5);
    assert!(
        deployer.finish().message.starts_with("waited 120 s: the probe is inconclusive: broker 2 follows")
    );
    assert_eq!(deployer.ran, [(ActionKind::Restart, 2)]);
}

#[test]
fn the_broker_passes_after_a_crash_of_the_broker_that_it_follows() {
    let mut deployer = three_brokers(30);
    deployer.until(is_soaking);
    let now = deployer.kafka.now;
    deployer.events.extend([(now + 5, 1, false), (now + 30, 1, true)]);
    deployer.until(|step| step.message.starts_with("held: broker 1 failed"));
    deployer.until(has_usual_share);
    assert!(deployer.kafka.now < now + 80, "{}", deployer.kafka.now - now);
}

#[test]
fn a_bad_build_is_undone_before_it_leads_anything_else() {
    let builds: [(Fault, &str); 4] = [
        (|it| it.serves = fails, "broker 2 failed"),
        (|it| it.serves = |_, is_new, _| (ProbeOutcome::Ok, if is_new { 500 } else { 5 }), "median latency"),
        (|it| it.writes = |_, is_new| if is_new { 0 } else { 5 }, "got 0 records for t-9"),
        (|it| it.distort = blocking, "happened again when it led once more"),
    ];
    for (install, failure) in builds {
        let mut deployer = three_brokers(30);
        install(&mut deployer);
        let step = loop {
            let step = deployer.until(|_| true);
            if deployer.upgraded.contains(&2) {
                assert!(led_by(&deployer, 2, "t").iter().all(|id| id % 10 == 9), "{}", step.message);
            }
            if step.status.is_final() {
                break step;
            }
        };
        assert!(step.message.contains(failure) && step.message.ends_with("was undone"), "{}", step.message);
        assert_eq!(deployer.ran, [(ActionKind::Restart, 2), (ActionKind::Undo, 2)]);
        assert_restored(&deployer);
    }
}

#[test]
fn a_build_that_fails_only_with_its_usual_share_reaches_no_second_broker() {
    let faults: [Fault; 3] = [|it| it.serves = fails, |it| it.distort = blocking, |it| it.check_code = 1];
    for fault in faults {
        let mut deployer = three_brokers(30);
        deployer.request.has_check = true;
        deployer.until(|step| step.seconds_left == Some(0));
        deployer.until(|step| !is_soaking(step) && step.seconds_left.is_none());
        fault(&mut deployer);
        assert!(deployer.finish().message.ends_with("the deployment was undone"));
        assert_eq!(deployer.ran, [(ActionKind::Restart, 2), (ActionKind::Undo, 2)]);
        assert_restored(&deployer);
    }
}

#[test]
fn a_shorter_retention_holds_the_broker_before_it_leads() {
    let mut deployer = three_brokers(30);
    deployer.brokers.new_configs = &[("log.retention.ms", "3600000")];
    assert!(deployer.finish().message.contains("held: broker 2 has shorter retention"));
    assert_eq!((deployer.led_with_new_build.first(), deployer.ran.len()), (None, 1));
    deployer.request.cancel = true;
    assert_eq!(deployer.finish().message, "the deployment was undone");
    assert_restored(&deployer);
}

#[test]
fn canary_only_leaves_the_broker_restricted_until_the_deployment_goes_on_or_is_cancelled() {
    for (cancel, has_undo) in [(false, true), (true, true), (true, false)] {
        let mut deployer = three_brokers(30);
        deployer.request.canary_only = true;
        let step = deployer.until(|step| step.awaits_promotion);
        let next = "restore the leaders of broker 2, judge it again, and deploy to brokers 1, 3";
        assert_eq!(step.message, format!("the soak passed; next, {next}"));
        deployer.crash();
        // The journal has the leader canary, so the option need not be repeated.
        let request = &mut deployer.request;
        (request.canary_only, request.leader_canary) = (false, false);
        (request.cancel, request.has_undo) = (cancel, has_undo);
        if !cancel {
            let step = deployer.until(|step| step.seconds_left.is_some());
            assert_eq!((step.seconds_left, step.actions), (Some(40), vec![]));
            assert_eq!(deployer.brokers(ActionKind::Restart), [2, 2]);
        }
        assert_eq!(deployer.finish().status, if cancel { StepStatus::Cancelled } else { StepStatus::Done });
        assert_restored(&deployer);
    }
}

#[test]
fn the_consent_is_asked_for_after_the_usual_share_has_passed() {
    let mut deployer = three_brokers(30);
    deployer.request.promote = false;
    let step = deployer.until(|step| step.awaits_promotion);
    assert_eq!(step.message, "the soak passed; next, deploy to brokers 1, 3");
    assert_restored(&deployer);
}

#[test]
fn substitutes_stand_in_for_canary_partitions_without_traffic() {
    let mut deployer = three_brokers(30);
    deployer.idle = [9, 19, 29].into();
    let step = deployer.until(|step| step.message.starts_with("during the soak"));
    let leads = "broker 2 hosts no canary partition, or none with traffic, so it leads t-9, t-19, t-28";
    assert_eq!(step.message, format!("during the soak, {leads}"));
    deployer.until(is_soaking);
    assert_eq!(led_by(&deployer, 2, "t"), [9, 19, 28]);
    assert_eq!(deployer.finish().status, StepStatus::Done);
}

#[test]
fn no_broker_restarts_while_kafka_rejects_the_new_order() {
    let mut deployer = Deployer { rejects_reassignments: true, ..three_brokers(30) };
    let step = deployer.finish();
    assert!(step.message.contains("broker 2 has not handed over __consumer_offsets-1, "), "{}", step.message);
    assert_eq!(deployer.ran, []);
}

#[test]
fn no_other_broker_restarts_while_kafka_rejects_the_original_order() {
    let mut deployer = three_brokers(30);
    deployer.until(is_soaking);
    deployer.rejects_reassignments = true;
    assert!(
        deployer
            .finish()
            .message
            .contains("Kafka rejects the original replica order of __consumer_offsets-0")
    );
    assert_eq!(deployer.ran.len(), 1);
    deployer.rejects_reassignments = false;
    assert_eq!(deployer.finish().status, StepStatus::Done);
    assert_restored(&deployer);
}

#[test]
fn a_partition_that_the_broker_cannot_give_up_is_named() {
    let mut deployer = three_brokers(30);
    deployer.until(is_soaking);
    deployer.kafka = deployer.kafka.with("single", &[&[2]], 10);
    assert!(deployer.until(|_| true).message.ends_with("; broker 2 has not handed over single-0"));
}

#[test]
fn a_deployment_with_another_journal_warns_of_a_broker_that_is_still_restricted() {
    let mut deployer = three_brokers(30);
    deployer.until(is_soaking);
    deployer.journal = None;
    deployer.crash();
    let findings = deployer.until(|_| true).findings;
    assert!(
        findings.iter().any(|it| it.message.starts_with("broker 2 is last in most of its replica lists"))
    );
}

#[test]
fn a_restart_during_the_soak_is_noticed_although_the_order_is_not_the_original() {
    // The only canary partition is one that the broker does not usually lead.
    let mut deployer = Deployer { elects_automatically: false, ..three_brokers(12) };
    deployer.until(is_soaking);
    deployer.kafka.stop(2);
    deployer.kafka.node(2).up = true;
    assert!(deployer.finish().message.starts_with("the soak failed: broker 2 dropped out"));
}

#[test]
fn another_order_for_a_chosen_partition_is_no_dropout() {
    let mut deployer = three_brokers(12);
    deployer.until(is_soaking);
    deployer.kafka.topic("t").partitions[9].reassign(&[3, 2, 1]);
    assert_eq!(deployer.finish().status, StepStatus::Done);
    assert_eq!(deployer.kafka.replicas("t")[9], [3, 2, 1]);
}

#[test]
fn a_new_deployment_starts_with_the_broker_that_has_the_failed_build() {
    let mut deployer = Deployer { serves: fails, ..three_brokers(30) };
    (deployer.request.has_undo, deployer.request.leader_canary_broker) = (false, Some(3));
    assert_eq!(deployer.finish().hand_back.unwrap().brokers, [3]);
    assert_eq!(led_by(&deployer, 3, "t"), [0; 0]);

    (deployer.serves, deployer.request.leader_canary_broker) = (is_good, None);
    (deployer.request.build, deployer.request.memory) = ("v3".into(), None);
    let first = deployer.until(|_| true);
    assert_eq!(first.findings, []);
    let canary = first.leader_canary.unwrap();
    assert_eq!((canary.broker, canary.led.part, canary.usually_led.part), (3, 3, 14));
    assert_eq!(deployer.finish().status, StepStatus::Done);
    assert_restored(&deployer);
}

#[test]
fn a_failed_build_on_a_second_broker_does_not_keep_the_next_canary_from_passing() {
    let mut deployer = three_brokers(30);
    deployer.request.has_undo = false;
    deployer.until(|step| step.deployed.len() > 1);
    deployer.request.cancel = true;
    deployer.finish();
    (deployer.request.cancel, deployer.request.memory) = (false, None);
    (deployer.request.build, deployer.request.leader_canary_broker) = ("v3".into(), Some(2));
    deployer.kafka.now += 200;
    deployer.events.clear();
    assert_eq!(deployer.finish().message, "deployed to 3 brokers");
}

#[test]
fn an_unfinished_deployment_keeps_its_canary() {
    let mut with_pod = Deployer::new();
    with_pod.reach_soak();
    let mut with_broker = three_brokers(30);
    with_broker.until(is_soaking);
    for mut deployer in [with_pod, with_broker] {
        deployer.crash();
        deployer.request.leader_canary_broker = Some(3);
        assert!(deployer.finish().findings[0].message.contains("with another canary"));
    }
}

#[test]
fn a_driver_that_cannot_reorder_replicas_is_rejected() {
    let mut deployer = three_brokers(30);
    deployer.request.inspects_brokers = false;
    let error = deploy_step(&deployer.request).unwrap_err();
    assert_eq!(error.message(), "leaderCanary needs inspectsBrokers, because it reorders replicas");
}

#[test]
fn the_journal_of_version_7_opens_whole_and_resumes_or_is_undone() {
    let text = files::read("tests/compat/deploy-journal-7.json");
    assert_eq!(DeployJournal::from_text(&text).unwrap().to_text(), text.trim_end());
    for cancel in [false, true] {
        let mut deployer = three_brokers(12);
        deployer.until(is_soaking);
        deployer.journal = Some(text.clone());
        deployer.kafka.now += 600;
        deployer.crash();
        deployer.request.cancel = cancel;
        assert_eq!(deployer.finish().status, if cancel { StepStatus::Cancelled } else { StepStatus::Done });
        assert_restored(&deployer);
    }
}

/// A random cluster, and the replica lists that it must have in the end.
struct World {
    deployer: Deployer,
    expected: BTreeMap<String, Vec<Vec<i32>>>,
}

impl World {
    fn new(dice: &mut Dice) -> Self {
        let mut deployer = three_brokers(0);
        deployer.kafka = Kafka { reorders_moves: true, ..Kafka::new([3, 3, 4, 6][dice.below(4)]) };
        // A bystander may stop beside a restart, so the simulator does not check min ISR.
        deployer.min_isr = 0;
        deployer.elects_automatically = dice.chance(50);
        let request = &mut deployer.request;
        (request.has_probe, request.watches_traffic) = (dice.chance(20), false);
        (request.has_check, request.deadline_seconds) = (true, Some(100));
        let mut world = Self { deployer, expected: BTreeMap::new() };
        for name in ["t", "u", OFFSETS] {
            world.create(dice, name);
        }
        world
    }

    fn brokers(&self, dice: &mut Dice, count: usize) -> Vec<i32> {
        dice.brokers(&self.deployer.kafka.nodes.keys().copied().collect::<Vec<_>>(), count)
    }

    fn create(&mut self, dice: &mut Dice, name: &str) {
        let factor = 2 + dice.below(2);
        let lists: Vec<Vec<i32>> = (0..8 + dice.below(20)).map(|_| self.brokers(dice, factor)).collect();
        let kafka = &mut self.deployer.kafka;
        let partitions = lists.iter().map(|list| Partition::new(list, 2_500)).collect();
        kafka.topics.insert(name.into(), Topic { id: 1, min_isr: 1, partitions, ..Topic::default() });
        for id in kafka.nodes.keys().copied().filter(|id| !kafka.nodes[id].up).collect::<Vec<_>>() {
            kafka.stop(id);
        }
        self.expected.insert(name.into(), lists);
    }

    /// Starts someone else's reassignment.
    fn reassign(&mut self, dice: &mut Dice) {
        let name = ["t", "u", OFFSETS][dice.below(3)];
        let id = dice.below(self.expected[name].len());
        let target = self.brokers(dice, self.expected[name][id].len());
        let partition = &mut self.deployer.kafka.topic(name).partitions[id];
        // Kafka records no owner, so an order that the deployment has used too would be taken for its own.
        if !partition.is_moving() && BTreeSet::from_iter(&target) != BTreeSet::from_iter(&partition.replicas)
        {
            partition.reassign(&target);
            self.expected.get_mut(name).unwrap()[id] = target;
        }
    }

    /// Returns the partitions that a broker leads, although a replica that stays is in sync.
    fn avoidably_led(&self, broker: i32) -> Vec<String> {
        let mut names = Vec::new();
        for (name, topic) in
            self.deployer.kafka.topics.iter().filter(|(name, _)| self.expected.contains_key(*name))
        {
            for (id, it) in topic.partitions.iter().enumerate() {
                let has_other = it.isr.iter().any(|other| *other != broker && !it.removing.contains(other));
                if it.leader == Some(broker) && has_other {
                    names.push(format!("{name}-{id}"));
                }
            }
        }
        names
    }
}

#[test]
fn in_seeded_runs_the_broker_leads_only_its_chosen_partitions_and_every_order_returns() {
    let (mut endings, mut checked) = (BTreeSet::new(), 0);
    for seed in 0..runs(quick_or_long(12, 400)) {
        let _context = Seed(seed);
        let dice = &mut Dice::new(seed);
        let mut world = World::new(dice);
        let (mut broker, mut chosen) = (0, Vec::new());
        let fails_at = if dice.chance(50) { dice.below(150) } else { usize::MAX };
        for number in 0.. {
            assert!(number < 3_000, "the deployment does not end");
            match dice.below(if number < 150 { 100 } else { 100_000 }) {
                0..=7 => world.reassign(dice),
                8 => world.create(dice, &format!("new{number}")),
                9 if world.deployer.upgraded == [broker].into()
                    && world.deployer.kafka.nodes.values().all(|it| it.up) =>
                {
                    let bystander = world.brokers(dice, 2).into_iter().find(|id| *id != broker).unwrap();
                    let now = world.deployer.kafka.now;
                    world.deployer.events.extend([(now + 1, bystander, false), (now + 9, bystander, true)]);
                }
                _ => {}
            }
            let deployer = &mut world.deployer;
            deployer.check_code = i64::from(number >= fails_at);
            deployer.tick();
            let mut step = deployer.decide();
            if let Some(canary) = &step.leader_canary {
                (broker, chosen) =
                    (canary.broker, canary.partitions.iter().map(ToString::to_string).collect());
            }
            let crashes = dice.chance(3);
            step.actions.truncate(if crashes { dice.below(step.actions.len() + 1) } else { usize::MAX });
            // This also asserts that no action changes the members of a list.
            deployer.act(&step);
            if crashes {
                deployer.crash();
            }
            let has_passed = deployer.journal.as_ref().is_some_and(|it| it.contains(r#""phase":"released""#));
            if deployer.upgraded.contains(&broker) && !has_passed && !crashes {
                let mut led = world.avoidably_led(broker);
                led.retain(|name| !chosen.contains(name));
                assert_eq!(led, [""; 0], "step {number}: {}", step.message);
                checked += 1;
            }
            if step.status == StepStatus::Done || step.message.ends_with("was undone") {
                endings.insert(step.status == StepStatus::Done);
                break;
            }
        }
        for _ in 0..100 {
            world.deployer.kafka.tick();
        }
        for (name, lists) in &world.expected {
            assert_eq!(&world.deployer.kafka.replicas(name), lists, "{name}");
        }
    }
    assert!(endings.len() == 2 && checked > 100, "{endings:?} {checked}");
}
