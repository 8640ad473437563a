//! Hand-backs of the leadership, and the experiment with a stopped application. `APPLY_RUNS` sets the number of runs.

use podstripe::{
    execute::{ActionKind, DeployStep, ProbeOutcome, StepStatus},
    state::{Fact, Unknown},
};

use super::{
    compared::{changing, deleting},
    deployer::Deployer,
    random_runs::{Seed, runs},
    simulator::Partition,
};
use crate::support::{Dice, quick_or_long};

/// Stops the only application while a broker with the new build leads any of its partitions.
pub(super) fn blocking(deployer: &mut Deployer) {
    let partitions = &deployer.kafka.topics["t"].partitions;
    let is_blocked = partitions.iter().any(|it| it.leader.is_some_and(|id| deployer.upgraded.contains(&id)));
    deployer.writes = if is_blocked { |_, _| 0 } else { |_, _| 5 };
    deployer.seconds_down += u64::from(is_blocked);
}

fn watching(distort: fn(&mut Deployer)) -> Deployer {
    let mut deployer = Deployer { distort, ..changing(&[]) };
    deployer.request.watches_traffic = true;
    deployer
}

fn is_held(step: &DeployStep) -> bool {
    step.message.starts_with("held: ")
}

fn assert_restored(deployer: &Deployer) {
    assert_eq!(deployer.kafka.replicas("t"), Deployer::new().kafka.replicas("t"));
    assert_eq!(deployer.rule_topic.suspects.first(), None);
}

#[test]
fn an_application_that_stops_twice_makes_the_build_bad() {
    let mut deployer = watching(blocking);
    deployer.until(is_held);
    assert_eq!(deployer.kafka.topics["t"].partitions[3].leader, Some(5), "in the step of the hold");
    let report = deployer.until(|step| step.hand_back.is_some()).hand_back.unwrap();
    assert_eq!(report.message, "broker 4 is last in the replica lists of 2 partitions");
    let step = deployer.finish();
    assert!(
        step.message.ends_with("happened again when it led once more; the deployment was undone"),
        "{step:?}"
    );
    assert_eq!(deployer.ran, [(ActionKind::Restart, 4), (ActionKind::Undo, 4)]);
    assert!(deployer.seconds_down < 60, "{}", deployer.seconds_down);
    assert_restored(&deployer);
}

#[test]
fn an_application_that_stops_once_lets_the_deployment_go_on() {
    let mut deployer = watching(blocking);
    deployer.until(is_held);
    deployer.distort = |_| {};
    deployer.writes = |_, _| 5;
    let (step, since) = (deployer.until(|step| !is_held(step)), deployer.kafka.now);
    assert_eq!(step.message, "the traffic returned after the hand-back; testing broker 4 once more");
    deployer.until(|step| step.deployed.len() > 1);
    assert!(deployer.kafka.now - since >= 60);
    assert_eq!(deployer.finish().status, StepStatus::Done);
    assert_restored(&deployer);
}

#[test]
fn an_application_that_does_not_return_keeps_the_hold_and_the_hand_back() {
    let mut deployer = watching(blocking);
    deployer.until(is_held);
    deployer.distort = |_| {};
    deployer.writes = |_, _| 0;
    let step = deployer.finish();
    assert!(step.message.starts_with("waited 120 s: held: broker 4 first served t-3"), "{step:?}");
    assert_eq!(
        (step.hand_back.unwrap().brokers, deployer.kafka.replicas("t")[3].clone()),
        (vec![4], vec![5, 6, 4])
    );
}

#[test]
fn a_failure_without_an_undo_hands_back_and_names_what_it_could_not_help() {
    let serves = |id, is_new, _| (if is_new && id == 6 { ProbeOutcome::Error } else { ProbeOutcome::Ok }, 5);
    let mut deployer = Deployer::probing(serves);
    deployer.kafka.topic("t").partitions.push(Partition::new(&[4, 5, 1], 10));
    deployer.request.allow_uncontained = true;
    let step = deployer.finish();
    assert!(step.message.starts_with("the soak failed: broker 6 failed"), "{step:?}");
    assert_eq!(step.hand_back.unwrap().not_helped, ["t-3", "t-4", "t-5"]);
    let mixed = &deployer.kafka.topics["t"].partitions[6];
    assert_eq!((mixed.leader, mixed.replicas.as_slice()), (Some(1), &[1, 4, 5][..]));
    assert_eq!(deployer.rule_topic.suspects, [4, 5, 6].into());

    // Cancelling ends the deployment, but the failed build still must not lead.
    deployer.request.cancel = true;
    for _ in 0..2 {
        let step = deployer.finish();
        assert!(step.message.contains("a bad build are still kept from leading"), "{step:?}");
        assert_eq!((step.status, &deployer.rule_topic.suspects), (StepStatus::Cancelled, &[4, 5, 6].into()));
        assert_eq!(deployer.kafka.topics["t"].partitions[6].replicas, [1, 4, 5]);
        assert_eq!(deployer.rule_topic.unfinished.first(), None);
    }

    // With consent, cancelling restores the order, and leaves the election to Kafka.
    deployer.request.allow_suspect_leaders = true;
    assert_eq!(deployer.finish().status, StepStatus::Cancelled);
    let mixed = &deployer.kafka.topics["t"].partitions[6];
    assert_eq!((mixed.leader, mixed.replicas.as_slice()), (Some(1), &[4, 5, 1][..]));
    assert_eq!(deployer.rule_topic.suspects.first(), None);
}

/// Returns a deployer whose build has failed in the soak without an undo, so that the canary brokers are suspects.
fn failed() -> Deployer {
    let serves = |id, is_new, _| (if is_new && id == 6 { ProbeOutcome::Error } else { ProbeOutcome::Ok }, 5);
    let mut deployer = Deployer::probing(serves);
    deployer.finish();
    assert_eq!(deployer.rule_topic.suspects, [4, 5, 6].into());
    deployer
}

/// Returns a second operator, who has another journal and a good build.
fn after_a_failure() -> Deployer {
    let mut deployer = Deployer { rule_topic: failed().rule_topic, ..Deployer::new() };
    deployer.request.build = "v3".into();
    deployer
}

#[test]
fn a_deployment_with_another_journal_clears_only_the_suspects_that_it_has_restarted() {
    let mut deployer = after_a_failure();
    deployer.until(|step| step.deployed == [4, 5]);
    assert_eq!(deployer.rule_topic.suspects, [5, 6].into());
    assert_eq!(deployer.finish().status, StepStatus::Done);
}

#[test]
fn cancelling_with_another_journal_clears_no_suspect() {
    for (has_finished, has_undo) in [(false, false), (false, true), (true, false)] {
        let mut deployer = Deployer::new();
        // It has the same command, but began at another time.
        deployer.tick();
        deployer.until(|_| !has_finished);
        deployer.crash();
        (deployer.rule_topic, deployer.request.cancel) = (failed().rule_topic, true);
        deployer.request.has_undo = has_undo;
        assert_eq!(deployer.finish().status, StepStatus::Cancelled);
        assert_eq!(deployer.rule_topic.suspects, [4, 5, 6].into());
    }
}

#[test]
fn the_suspect_of_a_hold_stays_one_after_a_cancellation_until_it_is_undone() {
    let mut deployer = watching(blocking);
    let held = deployer.until(|step| step.hand_back.is_some()).hand_back.unwrap().brokers;
    deployer.crash();
    deployer.request.cancel = true;
    for (has_undo, suspects) in [(false, held), (true, Vec::new())] {
        deployer.request.has_undo = has_undo;
        assert_eq!(deployer.finish().status, StepStatus::Cancelled);
        assert_eq!(Vec::from_iter(deployer.rule_topic.suspects.clone()), suspects);
    }
    assert_restored(&deployer);
}

#[test]
fn cancelling_again_clears_the_suspects_if_that_could_not_be_written() {
    for has_undo in [false, true] {
        let mut deployer = failed();
        (deployer.request.cancel, deployer.request.has_undo) = (true, has_undo);
        deployer.request.allow_suspect_leaders = !has_undo;
        for is_down in [true, false] {
            deployer.rule_topic.is_down = is_down;
            assert_eq!(deployer.finish().status, StepStatus::Cancelled);
            assert_eq!(deployer.rule_topic.suspects.is_empty(), !is_down);
        }
    }
}

#[test]
fn after_the_promotion_only_the_failed_broker_hands_back() {
    let serves = |id, is_new, _| (if is_new && id == 2 { ProbeOutcome::Error } else { ProbeOutcome::Ok }, 5);
    let mut deployer = Deployer::probing(serves);
    assert_eq!(deployer.finish().hand_back.unwrap().brokers, [2]);
    assert_eq!(deployer.kafka.replicas("t")[..3], [[1, 3, 2], [3, 1, 2], [3, 1, 2]]);
}

#[test]
fn a_cordoned_broker_is_reported_before_the_first_restart() {
    for is_cordoned in [false, true] {
        let mut deployer = Deployer::new();
        deployer.request.cluster.brokers.as_mut().unwrap()[4].cordoned = is_cordoned;
        let step = deployer.decide();
        let found = step.findings.iter().find(|it| it.code.name() == "HAND_BACK_UNAVAILABLE");
        assert_eq!((step.status, found.is_some()), (StepStatus::Confirm, is_cordoned));
        assert!(found.is_none_or(|it| it.brokers == [5] && it.message.contains("for 3 partitions")));
    }
}

#[test]
fn a_hand_back_that_kafka_rejects_does_not_keep_the_undo_from_running() {
    let mut deployer = watching(blocking);
    deployer.until(|step| step.message.starts_with("collecting"));
    deployer.rejects_reassignments = true;
    let step = deployer.until(|step| step.hand_back.is_some());
    assert_eq!((step.status, step.hand_back.unwrap().not_helped), (StepStatus::Waiting, vec!["t-3".into()]));
    deployer.crash();
    deployer.request.cancel = true;
    assert_eq!(deployer.finish().message, "the deployment was undone");
    assert_restored(&deployer);
}

#[test]
fn an_order_that_kafka_does_not_restore_is_reported_and_does_not_stop_the_undo() {
    let mut deployer = watching(blocking);
    deployer.until(|step| step.hand_back.is_some());
    deployer.crash();
    (deployer.request.cancel, deployer.rejects_reassignments) = (true, true);
    let step = deployer.finish();
    assert_eq!(step.message, "the deployment was undone");
    assert_eq!(step.hand_back.unwrap().message, "the replica order of 2 partitions is not restored");
}

#[test]
fn no_list_is_reordered_while_the_reassignments_cannot_be_listed() {
    let reorders = |it: &Deployer| it.times.iter().filter(|(kind, _)| *kind == ActionKind::Reassign).count();
    for has_undo in [true, false] {
        let mut deployer = watching(blocking);
        deployer.until(|step| step.hand_back.is_some());
        let before = reorders(&deployer);
        deployer.distort = |it| {
            it.request
                .cluster
                .unknown
                .push(Unknown { what: Fact::Reassignments, why: "NOT_CONTROLLER".into() });
        };
        deployer.crash();
        (deployer.request.cancel, deployer.request.has_undo) = (true, has_undo);
        deployer.request.allow_suspect_leaders = !has_undo;
        assert_eq!(deployer.finish().status, StepStatus::Stopped);
        assert_eq!((reorders(&deployer), deployer.upgraded.is_empty()), (before, has_undo));

        deployer.distort = |_| {};
        assert_eq!(deployer.finish().status, StepStatus::Cancelled);
        assert_restored(&deployer);
    }
}

#[test]
fn a_deployment_does_not_end_before_it_could_restore_the_order() {
    let mut deployer = Deployer::new();
    deployer.distort = |it| {
        if it.upgraded.contains(&3) {
            it.brokers.silent.insert(3);
        }
    };
    deployer.until(|step| step.message.starts_with("comparing broker 3"));
    deployer.brokers.silent.clear();
    let until = deployer.kafka.now + 20;
    deployer.distort = |it| {
        it.request.cluster.unknown.push(Unknown { what: Fact::Reassignments, why: "NOT_CONTROLLER".into() });
    };
    while deployer.kafka.now < until {
        assert_eq!(deployer.until(|_| true).status, StepStatus::Running);
    }
    deployer.distort = |_| {};
    assert_eq!(deployer.finish().status, StepStatus::Done);
    assert_restored(&deployer);
}

#[test]
fn exhaustive_a_run_that_is_killed_at_any_step_restores_the_order() {
    let mut whole = watching(blocking);
    whole.finish();
    // The quick form leaves out the steps that only wait.
    let distance = quick_or_long(1, 1_000);
    let is_near_action = |second: &u64| whole.times.iter().any(|(_, at)| at.abs_diff(second + 1) <= distance);
    for (second, ending) in (28..whole.kafka.now)
        .filter(is_near_action)
        .flat_map(|second| (0..6).map(move |ending| (second, ending)))
    {
        let mut deployer = watching(blocking);
        while deployer.kafka.now < second {
            deployer.until(|_| true);
        }
        deployer.tick();
        let mut step = deployer.decide();
        // It has stored the journal, and has performed none or half of the actions.
        step.actions.truncate(step.actions.len().div_ceil(2) * (ending % 2));
        deployer.act(&step);
        if step.status.is_final() {
            continue;
        }
        deployer.crash();
        (deployer.request.cancel, deployer.request.has_undo) = (ending >= 2, ending < 4);
        deployer.request.allow_suspect_leaders = !deployer.request.has_undo;
        let step = deployer.finish();
        let expected = if ending >= 2 { StepStatus::Cancelled } else { StepStatus::Stopped };
        assert_eq!(step.status, expected, "{second} {ending}: {}", step.message);
        assert!(ending >= 4 || step.message.ends_with("was undone"), "{second} {ending}: {}", step.message);
        assert_eq!(deployer.kafka.replicas("t"), Deployer::new().kafka.replicas("t"), "{second} {ending}");
    }
}

#[test]
fn exhaustive_seeded_runs_lose_no_record_and_leave_other_reassignments_alone() {
    for seed in 0..runs(40) {
        let _context = Seed(seed);
        let dice = &mut Dice::new(seed);
        let loses = dice.chance(50);
        let mut deployer = watching(if loses { deleting } else { blocking });
        deployer.kafka.nodes.insert(7, deployer.kafka.nodes[&1].clone());
        let (mut expected, moved_at) = (deployer.kafka.replicas("t"), 30 + dice.below(60) as u64);
        let target: &[i32] = [&[5, 6, 7][..], &[6, 5, 4], &[5, 7, 6]][dice.below(3)];
        for _ in 0..2_000 {
            deployer.tick();
            let partition = &mut deployer.kafka.topic("t").partitions[3];
            if deployer.request.now + 1 == moved_at && partition.replicas != target {
                partition.reassign(target);
                expected[3] = target.into();
                deployer.request.cluster = deployer.brokers.snapshot(&deployer.kafka);
            }
            let mut step = deployer.decide();
            // A broker that restarts while no driver runs is not protected.
            let crashes = dice.chance(10) && deployer.kafka.nodes[&4].up;
            step.actions.truncate(if crashes { dice.below(step.actions.len() + 1) } else { usize::MAX });
            deployer.act(&step);
            if step.message.ends_with("was undone") && deployer.kafka.now > moved_at {
                break;
            }
            if crashes {
                deployer.crash();
            }
            deployer.request.cancel |= deployer.kafka.now > 120 || step.status.is_final();
        }
        let mut lists = deployer.kafka.replicas("t");
        if loses {
            assert!(deployer.brokers.logs.keys().all(|(_, broker)| *broker == 4), "another replica followed");
            for list in lists.iter_mut().chain(&mut expected) {
                list.retain(|id| *id != 4);
            }
        }
        assert_eq!(lists, expected);
    }
}
