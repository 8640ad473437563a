//! What a deployment refuses to go without, and the order of its restarts.

use podstripe::{
    analysis::FindingCode,
    execute::{ActionKind, StepStatus},
    formats::{Content, read_document},
};

use super::deployer::Deployer;
use crate::support::files;

type Change = fn(&mut Deployer);

const OBSTACLES: [(Change, FindingCode); 2] = [
    (|it| it.request.probe_problem = Some("no permission".into()), FindingCode::ProbeUnavailable),
    (|it| it.request.rule_topic_problem = Some("no permission".into()), FindingCode::LeaseUnavailable),
];

#[test]
fn without_the_probe_or_the_rule_topic_a_deployment_neither_starts_nor_resumes() {
    for (obstruct, code) in OBSTACLES {
        for restarted in [0, 1] {
            let mut deployer = Deployer::new();
            if restarted > 0 {
                deployer.until(|step| step.deployed.len() == restarted);
                deployer.crash();
            }
            obstruct(&mut deployer);
            let step = deployer.finish();
            assert_eq!((step.status, step.findings[0].code), (StepStatus::Rejected, code));
            assert!(step.findings[0].message.ends_with("no permission"));
            assert_eq!(deployer.ran.len(), restarted);
        }
    }
}

#[test]
fn an_undo_needs_neither() {
    for (obstruct, _) in OBSTACLES {
        let mut deployer = Deployer::new();
        deployer.reach_soak();
        deployer.crash();
        obstruct(&mut deployer);
        (deployer.request.cancel, deployer.request.has_undo) = (true, true);
        deployer.request.creates_rule_topic = true;
        assert_eq!(deployer.until(|_| true).rule_topic, None);
        assert_eq!(deployer.finish().message, "the deployment was undone");
    }
}

#[test]
fn the_question_names_the_new_rule_topic_which_stays_off_the_canary() {
    let mut deployer = Deployer::new();
    deployer.request.creates_rule_topic = true;
    let step = deployer.decide();
    assert!(step.message.contains("; create topic __podstripe_rule on brokers"), "{}", step.message);
    let mut replicas = step.rule_topic.unwrap().creation.unwrap().assignment.concat();
    replicas.sort_unstable();
    assert_eq!((step.status, replicas), (StepStatus::Confirm, vec![1, 2, 3]));
}

#[test]
fn the_rule_topic_is_not_created_beside_a_reassignment_whose_run_holds_no_lease() {
    let mut deployer = Deployer::new();
    deployer.request.creates_rule_topic = true;
    deployer.kafka.topic("t").partitions[0].size = 1 << 39;
    deployer.kafka.topic("t").partitions[0].reassign(&[1, 2, 4]);
    deployer.request.allow_uncontained = true;
    let step = deployer.finish();
    assert_eq!((step.status, step.findings[0].code), (StepStatus::Rejected, FindingCode::LeaseUnavailable));
}

#[test]
fn the_cluster_records_a_deployment_until_it_has_ended() {
    for cancels in [false, true] {
        let mut deployer = Deployer::new();
        deployer.reach_soak();
        deployer.crash();
        assert_eq!(deployer.rule_topic.unfinished.len(), 1);
        deployer.request.cancel = cancels;
        deployer.finish();
        assert_eq!(deployer.rule_topic.unfinished.len(), 0);
    }
}

#[test]
fn without_the_journal_only_taking_over_clears_that_record() {
    let mut deployer = Deployer::new();
    deployer.reach_soak();
    (deployer.journal, deployer.request.cancel) = (None, true);
    deployer.crash();
    // The simulated snapshots lack the rule topic, so a stored one supplies the record.
    deployer.distort = |it| {
        let text = files::read("tests/compat/snapshot-6.json");
        let Content::Snapshot(stored) = read_document("", &text, None, None).unwrap().content else {
            panic!()
        };
        it.request.cluster.settings.published =
            stored.settings.published.filter(|_| !it.rule_topic.unfinished.is_empty());
    };
    // The last call finds nothing left to cancel.
    for (take_over, status, left) in
        [(false, StepStatus::Stopped, 1), (true, StepStatus::Cancelled, 0), (false, StepStatus::Cancelled, 0)]
    {
        deployer.request.take_over = take_over;
        assert_eq!(deployer.finish().status, status);
        assert_eq!(deployer.rule_topic.unfinished.len(), left);
    }
}

#[test]
fn the_active_controller_comes_last_even_if_it_changes() {
    for (at_first, later, order) in [(1, 1, [2, 3, 1]), (3, 1, [2, 3, 1]), (1, 2, [1, 3, 2])] {
        let mut deployer = Deployer::new();
        (deployer.kafka.voters, deployer.kafka.controller) = (vec![1, 2, 3], Some(at_first));
        deployer.reach_soak();
        deployer.kafka.controller = Some(later);
        assert_eq!(deployer.finish().status, StepStatus::Done);
        assert_eq!(deployer.brokers(ActionKind::Restart)[3..], order);
    }
}

#[test]
fn no_step_stops_two_replicas_although_min_isr_would_allow_it() {
    let mut deployer = Deployer::new();
    deployer.kafka.topic("t").min_isr = 1;
    // The deployer fails the test if a partition has fewer than two replicas in sync.
    deployer.request.at_once = Some(3);
    assert_eq!(deployer.finish().status, StepStatus::Done);
}

#[test]
fn after_canary_only_the_canary_gets_the_build_again_unless_a_command_verifies_it() {
    for (has_verify, restarted) in [(false, &[4, 5, 6, 4, 5, 6, 1, 2, 3][..]), (true, &[4, 5, 6, 1, 2, 3])] {
        let mut deployer = Deployer::new();
        (deployer.request.canary_only, deployer.request.has_verify) = (true, has_verify);
        deployer.until(|step| step.awaits_promotion);
        deployer.crash();
        deployer.request.canary_only = false;
        assert_eq!(deployer.finish().status, StepStatus::Done);
        assert_eq!(deployer.brokers(ActionKind::Restart), restarted);
    }
}
