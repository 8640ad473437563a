//! Runs of `deploy` with bad builds, crashes, holds, undos and cancellations.

use podstripe::{
    execute::{CommandState, ProbeOutcome, StepStatus},
    state::{Fact, Snapshot},
};
use serde_json::Value;

use super::Recorder;
use crate::{
    execute::{compared::deleting, deployer::Deployer, hand_back::blocking, stored::resuming_text},
    support::Dice,
};

fn mode(journal: &str) -> String {
    let stage = journal.split("\"stage\":\"").nth(1).and_then(|rest| rest.split('"').next());
    let fields = [
        ("promoted", "\"promoted\":true"),
        ("soaked", "\"soaked\""),
        ("undoing=cancelled", "\"undoing\":\"cancelled\""),
        ("undoing=failed", "\"undoing\":{"),
        ("failing", "\"failing\""),
        ("blindSince", "\"blindSince\""),
        ("experiment", "\"experiment\""),
        ("releasing", "\"releasing\""),
        ("outage", "\"outage\""),
    ];
    let set = fields.into_iter().filter(|(_, text)| journal.contains(text)).map(|(name, _)| name);
    stage.into_iter().chain(set).collect::<Vec<_>>().join(" ")
}

/// Each takes effect until it is cured.
const FAULTS: &[fn(&mut Deployer)] = &[
    |it| it.exit_code = 1,
    |it| it.check_code = 1,
    |it| it.verify_code = 1,
    |it| it.delay = None,
    |it| it.rejects_reassignments = true,
    |it| it.brokers.new_configs = &[("log.retention.ms", "3600000")],
    |it| it.distort = deleting,
    |it| it.distort = blocking,
    |it| it.distort = |it| it.brokers.silent.clone_from(&it.upgraded),
    |it| it.distort = |it| it.request.unreachable = it.upgraded.iter().copied().collect(),
    |it| it.distort = |it| it.withhold(Fact::Reassignments),
    |it| {
        it.distort = |it| {
            it.request.cluster.quorum = None;
            it.withhold(Fact::Reassignments);
        };
    },
    |it| {
        it.distort = |it| {
            it.request.cluster = Snapshot::default();
            it.withhold(Fact::Brokers);
        };
    },
    |it| it.serves = |_, is_new, _| (if is_new { ProbeOutcome::Error } else { ProbeOutcome::Ok }, 5),
    |it| it.events.extend([(it.kafka.now + 1, 4, false), (it.kafka.now + 9, 4, true)]),
    |it| it.events.extend([(it.kafka.now + 1, 2, false), (it.kafka.now + 20, 2, true)]),
];

fn cure(deployer: &mut Deployer) {
    let healthy = Deployer::new();
    (deployer.exit_code, deployer.check_code, deployer.verify_code) = (0, 0, 0);
    (deployer.distort, deployer.serves, deployer.writes) = (healthy.distort, healthy.serves, healthy.writes);
    deployer.delay = Some(1);
    deployer.rejects_reassignments = false;
    deployer.brokers.new_configs = &[];
    deployer.brokers.silent.clear();
}

fn deployer(dice: &mut Dice) -> Deployer {
    // A fault may stop a broker beside a restart, so the simulator does not check min ISR.
    let mut deployer = Deployer { min_isr: 0, delay: Some(1), ..Deployer::new() };
    deployer.elects_automatically = dice.chance(30);
    deployer.brokers.is_denied = dice.chance(10);
    if dice.chance(10) {
        deployer.brokers.topic_configs = &[("cleanup.policy", "compact")];
        deployer.brokers.hides_records_of = Some(3);
    }
    let request = &mut deployer.request;
    request.soak_seconds = Some(4);
    request.deadline_seconds = Some([12, 30, 100][dice.below(3)]);
    request.pause_seconds = [0, 2][dice.below(2)];
    request.has_undo = dice.chance(60);
    request.has_check = dice.chance(40);
    request.has_verify = dice.chance(40);
    request.has_probe = dice.chance(5);
    request.watches_traffic = dice.chance(5);
    request.inspects_brokers = dice.chance(75);
    request.promote = dice.chance(60);
    if dice.chance(15) {
        // Without a canary pod, the deployment is promoted from the start.
        request.pod_order.clear();
        request.allow_uncontained = true;
        request.soak_seconds = None;
        request.has_check = false;
        request.at_once = Some(2);
    }
    deployer
}

/// Starts the command again, perhaps with other options.
fn run_again(dice: &mut Dice, deployer: &mut Deployer) {
    deployer.crash();
    let request = &mut deployer.request;
    request.first = dice.chance(97);
    request.cancel = dice.chance(30);
    request.retry = dice.chance(30);
    request.canary_only = dice.chance(5);
    request.allow_downtime = dice.chance(20);
    request.has_undo ^= dice.chance(20);
    request.allow_suspect_leaders = request.retry;
    request.has_verify ^= dice.chance(10);
    request.inspects_brokers ^= dice.chance(3);
    request.build = if dice.chance(3) { "v3" } else { "v2" }.into();
    if dice.chance(10) {
        request.accept_changes = vec!["log.retention.ms".into(), "records".into()];
    }
}

pub(super) fn run(dice: &mut Dice, recorder: &mut Recorder) {
    let mut deployer = deployer(dice);
    let is_watched = deployer.request.has_probe || deployer.request.watches_traffic;
    // The chances are in thousandths. A watched deployment takes longer, so it has fewer events in each step.
    let (steps, rate) = if is_watched { (250, 5) } else { (100, [10, 30][dice.below(2)]) };
    let blocks_at = dice.below(steps);
    for number in 0..steps {
        let has_fault = dice.below(1000) < rate;
        if has_fault {
            FAULTS[dice.below(FAULTS.len())](&mut deployer);
        } else if dice.below(1000) < rate {
            cure(&mut deployer);
        } else if is_watched && number == blocks_at {
            deployer.distort = blocking;
            deployer.serves = |_, is_new, _| (if is_new { ProbeOutcome::Error } else { ProbeOutcome::Ok }, 5);
        }
        deployer.tick();
        let exited = deployer.request.commands.clone();
        if dice.chance(20) {
            deployer.request.commands = exited.iter().map(|it| CommandState::new(it.broker, None)).collect();
        }
        let stored = deployer.journal.clone();
        let mut step = deployer.decide();
        deployer.request.commands = exited;
        recorder.add(&step);
        recorder.modes.extend(deployer.journal.as_deref().map(mode));

        let crashes = dice.below(1000) < if deployer.request.cancel { 60 } else { rate };
        if crashes && dice.chance(20) {
            deployer.journal = stored;
        } else {
            step.actions.truncate(if crashes { dice.below(step.actions.len() + 1) } else { usize::MAX });
            deployer.act(&step);
        }
        deployer.request.promote |= step.awaits_promotion && dice.chance(30);
        // Skipping time brings the limits within reach.
        let is_idle = deployer.events.iter().all(|(at, ..)| *at <= deployer.kafka.now);
        if is_idle && !is_watched && dice.chance(if step.status == StepStatus::Running { 3 } else { 30 }) {
            deployer.kafka.now += 25;
        }
        if step.status.is_final() && dice.chance(25) {
            return;
        }
        if crashes || step.status.is_final() {
            run_again(dice, &mut deployer);
        }
    }
}

/// Resumes, retries, cancels or undoes a stored journal.
pub(super) fn run_stored(text: &str, option: &str, recorder: &mut Recorder) -> StepStatus {
    let journal: Value = serde_json::from_str(text).unwrap();
    let mut deployer = resuming_text(text, journal["since"].as_u64().unwrap() + 600);
    // One journal was written on the simulator, whose cluster has another id.
    if journal["clusterId"] == "c" {
        deployer.kafka.id = "c";
    }
    deployer.request.has_probe = false;
    deployer.request.retry = option == "retry";
    deployer.request.cancel = option == "cancel" || option == "undo";
    deployer.request.has_undo = option == "undo";
    let mut steps = (0..2_000).map(|_| deployer.until(|_| true)).inspect(|step| recorder.add(step));
    steps.find(|step| step.status.is_final()).unwrap().status
}
