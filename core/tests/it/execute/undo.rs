//! Undoing a build that has taken away the driver's view of the cluster.

use podstripe::{
    execute::{ActionKind, StepStatus},
    state::{Fact, Snapshot},
};

use super::deployer::Deployer;

fn close_ports(deployer: &mut Deployer) {
    deployer.request.unreachable = deployer.upgraded.iter().copied().collect();
    if !deployer.upgraded.is_empty() {
        deployer.withhold(Fact::Brokers);
    }
}

fn hide_cluster(deployer: &mut Deployer) {
    if !deployer.upgraded.is_empty() {
        deployer.request.cluster = Snapshot::default();
        deployer.withhold(Fact::Brokers);
    }
}

fn undoable() -> Deployer {
    let mut deployer = Deployer::new();
    (deployer.request.has_undo, deployer.request.deadline_seconds) = (true, Some(200));
    deployer
}

fn assert_undone(deployer: &mut Deployer, failure: &str, order: &[i32]) {
    let step = deployer.finish();
    assert_eq!(step.message, format!("{failure}the deployment was undone"));
    assert_eq!((deployer.brokers(ActionKind::Undo).as_slice(), deployer.upgraded.len()), (order, 0));
}

#[test]
fn a_broker_that_replicates_but_does_not_answer_is_undone() {
    let mut deployer = Deployer { distort: close_ports, ..undoable() };
    assert_undone(&mut deployer, "broker 4 did not answer for 60 s with the new build; ", &[4]);
}

/// The simulator fails the test if two of these brokers stop together.
#[test]
fn unreachable_brokers_that_replicate_are_undone_one_at_a_time() {
    let mut deployer = undoable();
    deployer.reach_soak();
    deployer.crash();
    (deployer.distort, deployer.request.cancel) = (close_ports, true);
    assert_undone(&mut deployer, "", &[4, 5, 6]);
}

#[test]
fn without_a_quorum_the_silent_brokers_are_undone_together() {
    let mut deployer = undoable();
    deployer.reach_soak();
    deployer.distort = |it| {
        if it.brokers(ActionKind::Undo).is_empty() {
            // The metadata is frozen, so it still shows the dead brokers as live.
            (it.request.unreachable, it.request.cluster.quorum) = (vec![4, 5], None);
            it.withhold(Fact::Reassignments);
        }
    };
    let step = deployer.until(|step| step.actions.iter().any(|action| action.kind == ActionKind::Undo));
    assert_eq!(step.message, "undoing brokers 4, 5");
}

#[test]
fn the_canaries_are_undone_one_at_a_time_when_nothing_can_be_read() {
    let mut deployer = undoable();
    deployer.reach_soak();
    deployer.distort = hide_cluster;
    assert_undone(&mut deployer, "cannot read the cluster (timed out); ", &[6, 5, 4]);
}

#[test]
fn other_brokers_are_undone_unchecked_only_with_consent() {
    let mut deployer = undoable();
    deployer.request.address = Some("kafka:9092".into());
    deployer.until(|step| step.message == "deploying to broker 2");
    deployer.distort = hide_cluster;
    (0..10).for_each(|_| deployer.tick());
    assert_eq!(deployer.finish().message, "cannot read the cluster (timed out)");
    deployer.request.cancel = true;
    let step = deployer.finish();
    assert!(step.message.contains("allow downtime to undo the other brokers unchecked"), "{step:?}");
    assert_eq!(deployer.brokers(ActionKind::Undo), [6, 5, 4]);
    deployer.request.allow_downtime = true;
    deployer.finish();
    assert!(deployer.upgraded.is_empty());
}

#[test]
fn an_undo_that_cannot_see_the_cluster_needs_the_recorded_address_or_consent() {
    for (recorded, given, consents, is_undone) in [
        (Some("a:9092,b:9092"), Some("B:9092, c:9092"), false, true),
        (Some("a:9092"), Some("a:9093"), false, false),
        (Some("a:9092"), None, false, false),
        (None, Some("a:9092"), false, false),
        (None, None, false, false),
        (Some("a:9092"), Some("a:9093"), true, true),
    ] {
        let mut deployer = undoable();
        deployer.request.address = recorded.map(Into::into);
        deployer.reach_soak();
        deployer.crash();
        (deployer.distort, deployer.request.cancel) = (hide_cluster, true);
        (deployer.request.address, deployer.request.allow_unseen_cluster) = (given.map(Into::into), consents);
        let journal = deployer.journal.clone();
        let status = deployer.finish().status;
        assert_eq!(deployer.brokers(ActionKind::Undo).len(), if is_undone { 3 } else { 0 }, "{given:?}");
        assert_eq!((status == StepStatus::Rejected, deployer.journal == journal), (!is_undone, !is_undone));
    }
}

#[test]
fn a_short_loss_of_the_controller_does_not_hurry_an_undo() {
    let mut deployer = undoable();
    deployer.reach_soak();
    deployer.crash();
    (deployer.request.cancel, deployer.delay) = (true, Some(150));
    deployer.distort = |it| {
        if it.kafka.now % 50 < 9 {
            it.request.cluster.quorum = None;
            it.withhold(Fact::Reassignments);
        }
    };
    assert_undone(&mut deployer, "", &[4, 5, 6]);
}

#[test]
fn an_undo_without_its_journal_is_not_a_success() {
    let mut deployer = undoable();
    deployer.request.cancel = true;
    let step = deployer.finish();
    assert!(step.status == StepStatus::Stopped && step.message.starts_with("nothing was undone"), "{step:?}");
}
