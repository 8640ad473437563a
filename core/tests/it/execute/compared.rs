//! Deployments and probes of builds that change configs or lose records.

use podstripe::{
    api::{ProbeRequest, probe_step},
    execute::{
        ActionKind, BrokerComparison, DeployStep, InspectedBroker, InspectedReplica, Inspection,
        OffsetReading, ProbeOutcome, ProbeReason, ProbeStep, StepStatus,
    },
};

use super::{
    brokers::{Brokers, Log, Pairs},
    deployer::Deployer,
    simulator::Partition,
};

const SHORT: Pairs = &[("log.retention.ms", "3600000")];

/// Returns a deployer on a cluster whose automatic election runs every second.
pub(super) fn changing(new_configs: Pairs) -> Deployer {
    let mut deployer = Deployer { elects_automatically: true, ..Deployer::new() };
    (deployer.brokers.new_configs, deployer.request.has_undo) = (new_configs, true);
    deployer
}

/// Makes broker 4 delete the start of its logs when it gets the new build.
pub(super) fn deleting(deployer: &mut Deployer) {
    if deployer.upgraded.contains(&4) {
        deployer.brokers.logs.extend((3..6).map(|id| ((id, 4), Log::from(900))));
    }
}

/// Shows a reassignment of `t-3` that keeps broker 4 first, and never finishes.
fn reassigning(deployer: &mut Deployer) {
    let now = &mut deployer.request.cluster.topics.as_mut().unwrap().topics[0].partitions[3];
    now.replicas = vec![4, 5, 1, 6];
    (now.adding, now.removing) = (vec![1], vec![6]);
}

fn comparison(step: &DeployStep) -> &BrokerComparison {
    step.comparison.as_ref().unwrap()
}

fn messages(step: &DeployStep) -> Vec<&str> {
    comparison(step).differences.iter().map(|it| it.message.as_str()).collect()
}

fn accepting(deployer: &mut Deployer, name: &str) -> DeployStep {
    deployer.request.accept_changes = vec![name.into()];
    deployer.finish()
}

#[test]
fn a_dangerous_change_holds_at_the_first_broker_which_never_leads_until_it_is_accepted() {
    let cases: [(Pairs, &str); 11] = [
        (SHORT, "log.retention.ms"),
        (&[("log.retention.minutes", "60")], "log.retention.ms"),
        (&[("log.retention.hours", "167")], "log.retention.ms"),
        (&[("log.retention.bytes", "1000000000")], "log.retention.bytes"),
        (&[("log.cleanup.policy", "compact,delete")], "log.cleanup.policy"),
        (&[("min.insync.replicas", "1")], "min.insync.replicas"),
        (&[("min.insync.replicas", "-")], "min.insync.replicas"),
        (&[("unclean.leader.election.enable", "true")], "unclean.leader.election.enable"),
        (&[("log.flush.interval.ms", "")], "log.flush.interval.ms"),
        (&[("authorizer.class.name", "")], "authorizer.class.name"),
        (&[("broker.rack", "b")], "broker.rack"),
    ];
    for (configs, name) in cases {
        let mut deployer = changing(configs);
        let step = deployer.finish();
        assert!(step.message.starts_with("waited 120 s: held: broker 4 has "), "{step:?}");
        assert_eq!(
            (comparison(&step).held.as_slice(), step.deployed.as_slice()),
            (&[name.to_owned()][..], &[4][..])
        );
        assert_eq!((deployer.led_with_new_build.len(), deployer.ran.len()), (0, 1), "{name}");
        assert_eq!(comparison(&step).not_checked[0].what, "the contents of stored records");
        assert_eq!(accepting(&mut deployer, "num.io.threads").status, StepStatus::Stopped);
        assert_eq!(accepting(&mut deployer, name).status, StepStatus::Done, "{name}");
        assert_eq!(deployer.kafka.replicas("t"), Deployer::new().kafka.replicas("t"));
    }
}

#[test]
fn other_changes_are_information() {
    let cases: [(Pairs, &[&str]); 7] = [
        (&[], &[]),
        (&[("num.io.threads", "16")], &["num.io.threads changed from 8 to 16"]),
        (&[("log.retention.ms", "-1")], &["log.retention.ms changed from unset to -1"]),
        (&[("log.retention.minutes", "10080")], &["log.retention.minutes changed from unset to 10080"]),
        (&[("min.insync.replicas", "3")], &["min.insync.replicas changed from 2 to 3"]),
        (
            &[("log.cleanup.policy", "delete, delete")],
            &["log.cleanup.policy changed from delete to delete, delete"],
        ),
        (
            &[("a", "1"), ("b", ""), ("num.io.threads", "-")],
            &["new configs: a, b", "removed configs: num.io.threads"],
        ),
    ];
    for (configs, expected) in cases {
        let step = changing(configs).finish();
        assert_eq!((step.status, messages(&step)), (StepStatus::Done, expected.into()));
        assert_eq!((comparison(&step).compared.len(), comparison(&step).warnings.len()), (6, 0));
    }
}

#[test]
fn a_value_that_may_hold_a_secret_is_neither_stored_nor_shown() {
    let cases: [Pairs; 4] = [
        &[("num.io.threads", "https://h/hunter2")],
        &[("num.io.threads", "u:hunter2@h")],
        &[("my.password", "hunter2")],
        &[("broker.rack", "key=hunter2")],
    ];
    for configs in cases {
        let mut deployer = changing(configs);
        let step = deployer.finish();
        assert_eq!(messages(&step).len(), 1);
        assert!(!format!("{step:?}").contains("hunter2"), "{configs:?}");
    }
}

#[test]
fn without_the_permission_to_read_configs_the_deployment_warns_and_still_notices_lost_records() {
    let mut deployer = changing(SHORT);
    deployer.brokers.is_denied = true;
    let step = deployer.finish();
    assert_eq!(step.status, StepStatus::Done);
    assert!(comparison(&step).warnings[0].ends_with("needs DescribeConfigs on the cluster"));

    let mut deployer = Deployer { distort: deleting, ..changing(SHORT) };
    deployer.brokers.is_denied = true;
    assert_eq!(comparison(&deployer.finish()).held, ["records:t"]);
}

#[test]
fn a_broker_with_an_unknown_retention_leads_only_after_it_has_first_applied_it() {
    for is_cancelled in [false, true] {
        let mut deployer = changing(SHORT);
        deployer.brokers.is_denied = true;
        deployer.distort = |it| {
            if it.events.iter().any(|(at, id, is_up)| (*id, *is_up) == (4, true) && it.kafka.now >= at + 30) {
                deleting(it);
            }
        };
        let step = deployer.until(|step| step.message.starts_with("waiting"));
        assert_eq!(
            step.message,
            "waiting for the first retention run of broker 4, which may not lead until then"
        );
        if is_cancelled {
            deployer.crash();
            (deployer.request.cancel, deployer.request.has_undo) = (true, false);
        }
        assert_eq!(comparison(&deployer.finish()).held, ["records:t"]);
        assert!(deployer.led_with_new_build.is_empty());
    }
}

#[test]
fn an_undo_does_not_wait_for_the_retention_of_the_old_build() {
    let mut deployer = changing(&[]);
    deployer.brokers.is_denied = true;
    deployer.until(|step| step.message.starts_with("waiting for the first retention run"));
    deployer.crash();
    deployer.request.cancel = true;
    assert_eq!(deployer.finish().status, StepStatus::Cancelled);
    assert_eq!(deployer.kafka.replicas("t"), Deployer::new().kafka.replicas("t"));
}

#[test]
fn without_the_permission_a_topic_shows_the_defaults_and_nothing_is_awaited() {
    let run = |configs, is_denied| {
        let mut deployer = changing(configs);
        deployer.brokers.is_denied = is_denied;
        deployer.request.topic_overrides.insert("t".into(), Vec::new());
        (deployer.finish(), deployer)
    };
    assert_eq!(run(&[], true).1.kafka.now, run(&[], false).1.kafka.now);

    let (step, mut deployer) = run(SHORT, true);
    assert_eq!(comparison(&step).held, ["log.retention.ms"]);
    // The danger stays known when no topic shows it any more.
    deployer.request.topic_overrides.clear();
    assert_eq!(comparison(&deployer.finish()).held, ["log.retention.ms"]);
    assert!(deployer.led_with_new_build.is_empty());
}

#[test]
fn a_broker_that_cannot_be_compared_does_not_lead() {
    let mut deployer = changing(&[]);
    deployer.distort = |it| it.brokers.silent.clone_from(&it.upgraded);
    let step = deployer.finish();
    assert!(step.message.contains("waiting for the configs and start offsets of broker 4"), "{step:?}");
    assert_eq!((deployer.led_with_new_build.len(), step.deployed), (0, vec![4]));
}

#[test]
fn a_second_attempt_compares_with_the_build_before_the_first() {
    let mut deployer = changing(SHORT);
    deployer.finish();
    (deployer.request.cancel, deployer.request.has_undo) = (true, false);
    assert_eq!(deployer.finish().hand_back.unwrap().brokers, [4]);
    assert_eq!(deployer.rule_topic.suspects, [4].into());
    deployer.request.cancel = false;
    assert_eq!(comparison(&deployer.finish()).held, ["log.retention.ms"]);
    assert_eq!((deployer.led_with_new_build.len(), deployer.ran.len()), (0, 2));
}

#[test]
fn a_replica_that_has_lost_records_is_not_elected_until_it_is_rebuilt() {
    for configs in [SHORT, &[]] {
        let mut deployer = Deployer { distort: deleting, ..changing(configs) };
        assert_eq!(comparison(&deployer.finish()).lost.len(), 3);
        deployer.request.cancel = true;
        let step = deployer.finish();
        assert_eq!((step.status, step.deployed.len()), (StepStatus::Cancelled, 0));
        assert!(comparison(&step).warnings[0].starts_with("broker 4 must not lead t-3, t-4, t-5, because"));
        assert_eq!(deployer.kafka.replicas("t")[3..], [[5, 6, 4], [5, 6, 4], [6, 5, 4]]);
        assert_eq!(deployer.rule_topic.suspects, [4].into());

        // A good build does not cure it.
        (deployer.request.cancel, deployer.brokers.new_configs) = (false, &[]);
        deployer.distort = |_| {};
        assert_eq!(comparison(&deployer.finish()).held, ["records:t"]);
        assert!(deployer.brokers.logs.keys().all(|(_, broker)| *broker == 4), "another replica followed it");

        deployer.brokers.logs.clear();
        (deployer.request.cancel, deployer.request.has_undo) = (true, false);
        assert_eq!((deployer.finish().hand_back, deployer.rule_topic.suspects.first()), (None, None));
        assert_eq!(deployer.kafka.replicas("t"), Deployer::new().kafka.replicas("t"));
    }
}

#[test]
fn after_a_shorter_retention_an_undo_elects_no_cut_replica_of_a_topic_without_a_witness() {
    for (is_opaque, deletes) in [(true, true), (false, true), (true, false)] {
        let mut deployer = changing(SHORT);
        if is_opaque {
            deployer.brokers.topic_configs = &[("cleanup.policy", "compact,delete")];
        } else {
            deployer.brokers.hides_records_of = Some(3);
        }
        deployer.until(|step| step.message.starts_with("held"));
        deployer.crash();
        if deletes {
            deleting(&mut deployer);
        }
        deployer.request.cancel = true;
        assert_eq!(deployer.finish().status, StepStatus::Cancelled);
        deployer.tick();
        assert_eq!(deployer.kafka.replicas("t")[3], if deletes { [5, 6, 4] } else { [4, 5, 6] });
        assert_eq!(deployer.brokers.log("t", 3, 5), Log::from(0));
    }
}

#[test]
fn a_restart_waits_for_a_reassignment_in_which_kafka_would_elect_the_broker() {
    let mut deployer = changing(&[]);
    // The move leaves the pod.
    (deployer.distort, deployer.request.allow_uncontained) = (reassigning, true);
    let step = deployer.finish();
    assert!(step.message.contains("t-3 is being reassigned, so broker 4 could not"), "{}", step.message);
    assert_eq!(deployer.ran, []);
    deployer.distort = |_| {};
    assert_eq!(deployer.finish().status, StepStatus::Done);
}

#[test]
fn a_hand_back_names_the_reassignment_that_is_in_its_way() {
    let mut deployer = changing(SHORT);
    deployer.until(|step| step.message.starts_with("held"));
    deployer.distort = reassigning;
    let report = deployer.finish().hand_back.unwrap();
    assert!(report.message.contains("t-3: cancel the reassignment in progress"), "{}", report.message);
    assert_eq!(report.not_helped, ["t-3"]);
}

#[test]
fn a_replica_that_lost_its_records_before_the_deployment_is_not_elected() {
    let mut deployer = changing(&[]);
    // Broker 4 would take over from broker 6, and broker 5 from broker 4.
    for (partition, broker, start) in [(5, 4, 900), (3, 5, 200)] {
        deployer.brokers.logs.insert((partition, broker), Log::from(start));
    }
    let step = deployer.finish();
    assert_eq!((step.status, comparison(&step).lost.len()), (StepStatus::Stopped, 2));
    assert!(step.message.contains("even before its restart"), "{}", step.message);
    assert_eq!(deployer.brokers.logs.len(), 2, "another replica followed one");

    deployer.brokers.logs.clear();
    assert_eq!(deployer.finish().status, StepStatus::Done);
}

#[test]
fn the_shorter_default_of_a_follower_does_not_excuse_its_loss() {
    // The snapshot may come from the broker with the shorter default.
    for topic_configs in [&[][..], &[("retention.ms", "3600000")]] {
        let mut deployer = changing(&[]);
        deployer.kafka.now = 10_000;
        (deployer.brokers.drifted, deployer.brokers.topic_configs) = (Some(5), topic_configs);
        deployer.brokers.logs.insert((3, 5), Log::from(400));
        assert_eq!(comparison(&deployer.finish()).held, ["records:t"]);
        assert_eq!(deployer.brokers.logs.len(), 1, "another replica followed it");
    }
}

#[test]
fn a_follower_that_deletes_an_expired_burst_before_its_leader_has_lost_nothing() {
    let mut deployer = changing(&[]);
    deployer.brokers.expired = 900;
    deployer.brokers.logs.insert((3, 5), Log::from(900));
    let step = deployer.until(|step| step.comparison.as_ref().is_some_and(|it| !it.lost.is_empty()));
    assert_eq!(step.status, StepStatus::Done, "{}", step.message);
}

#[test]
fn accepting_a_cleanup_policy_hides_no_loss_unless_it_changes_and_then_warns() {
    let mut deployer = Deployer { distort: deleting, ..changing(&[]) };
    assert_eq!(comparison(&accepting(&mut deployer, "log.cleanup.policy")).held, ["records:t"]);

    let step = accepting(&mut changing(&[("log.cleanup.policy", "compact")]), "log.cleanup.policy");
    assert_eq!(step.status, StepStatus::Done);
    assert!(comparison(&step).warnings[0].starts_with("lost records are not noticed in t:"));
}

#[test]
fn a_loss_is_remembered_when_the_topic_can_no_longer_be_judged() {
    let changes: [fn(&mut Deployer); 2] = [
        |it| it.request.accept_changes = vec!["log.cleanup.policy".into()],
        |it| it.brokers.topic_configs = &[("cleanup.policy", "compact,delete")],
    ];
    for change in changes {
        let mut deployer = Deployer { distort: deleting, ..changing(&[]) };
        deployer.finish();
        change(&mut deployer);
        assert_eq!(comparison(&deployer.finish()).held, ["records:t"]);
        assert!(deployer.led_with_new_build.is_empty());

        deployer.distort = |_| {};
        deployer.brokers.logs.clear();
        assert_eq!(deployer.finish().status, StepStatus::Done);
    }
}

#[test]
fn a_loss_is_remembered_while_the_leader_finds_no_witness() {
    let mut deployer = Deployer { distort: deleting, ..changing(&[]) };
    deployer.finish();
    // A client deletes the witness, but fewer records than broker 4 has lost.
    deployer.brokers.hides_records_of = Some(3);
    deployer.brokers.logs.extend([5, 6].map(|broker| ((3, broker), Log::from(100))));
    assert_eq!(comparison(&deployer.finish()).lost.len(), 3);
}

#[test]
fn after_another_cleanup_policy_a_few_missing_bytes_are_a_loss() {
    let mut deployer = changing(&[("log.cleanup.policy", "compact")]);
    deployer.finish();
    deployer.brokers.logs.insert((3, 4), Log { start: 0, bytes: 990_000 });
    deployer.request.cancel = true;
    assert_eq!(comparison(&deployer.finish()).lost.len(), 1);
    assert_eq!(deployer.kafka.topics["t"].partitions[3].leader, Some(5));
}

#[test]
fn a_loss_while_no_driver_ran_is_noticed_before_a_repaired_broker_leads() {
    let mut deployer = changing(SHORT);
    deployer.finish();
    deleting(&mut deployer);
    deployer.brokers.new_configs = &[];
    assert_eq!(comparison(&deployer.finish()).held, ["records:t"]);
    assert!(deployer.led_with_new_build.is_empty());
}

#[test]
fn the_comparison_adds_no_step_to_a_good_deployment() {
    let seconds = |inspects_brokers| {
        let mut deployer = Deployer::probing(|_, _, _| (ProbeOutcome::Ok, 5));
        deployer.request.inspects_brokers = inspects_brokers;
        assert_eq!(deployer.finish().status, StepStatus::Done);
        deployer.kafka.now
    };
    assert_eq!(seconds(true), seconds(false));
}

#[test]
fn no_restart_hands_a_partition_to_a_replica_that_has_lost_records() {
    let mut deployer = Deployer { distort: deleting, min_isr: 1, ..changing(&[]) };
    deployer.kafka.topic("t").min_isr = 1;
    deployer.kafka.topic("t").partitions[3] = Partition::new(&[4, 5], 10);
    let step = accepting(&mut deployer, "records");
    assert!(
        step.message.contains("restarting broker 5 would give t-3 to broker 4, which has lost"),
        "{step:?}"
    );
}

/// Changes the logs of partition 3 during the soak, and returns the last step. Broker 4 leads it.
fn soaked(topic_configs: Pairs, change: fn(&mut Brokers)) -> DeployStep {
    let mut deployer = changing(&[]);
    (deployer.brokers.topic_configs, deployer.brokers.expired) = (topic_configs, 100);
    deployer.reach_soak();
    change(&mut deployer.brokers);
    deployer.finish()
}

#[test]
fn records_that_a_limit_or_a_client_explains_are_not_lost() {
    type Case = (&'static str, Pairs, fn(&mut Brokers), bool);
    fn set(brokers: &mut Brokers, partition: i32, broker: i32, log: Log) {
        brokers.logs.insert((partition, broker), log);
    }
    let hole = |it: &mut Brokers| set(it, 3, 5, Log { bytes: 500_000, ..Log::from(0) });
    let cases: [Case; 16] = [
        ("a follower deletes expired records", &[], |it| set(it, 3, 5, Log::from(100)), false),
        ("and one more", &[], |it| set(it, 3, 5, Log::from(101)), true),
        ("the leader deletes expired records", &[], |it| set(it, 3, 4, Log::from(100)), false),
        ("and more", &[], |it| set(it, 3, 4, Log::from(900)), true),
        (
            "down to the size limit",
            &[("retention.bytes", "100000")],
            |it| set(it, 3, 4, Log::from(900)),
            false,
        ),
        ("below it", &[("retention.bytes", "100000")], |it| set(it, 3, 5, Log::from(950)), true),
        ("a client deletes", &[], |it| set(it, 3, 4, Log { start: 900, ..Log::from(0) }), false),
        (
            "and the space is freed",
            &[],
            |it| it.logs.extend([(0, 1), (3, 4)].map(|at| (at, Log::from(900)))),
            false,
        ),
        ("a segment is missing", &[], hole, true),
        (
            "all replicas lack it",
            &[],
            |it| it.logs.extend([4, 5, 6].map(|id| ((3, id), Log { bytes: 500_000, start: 0 }))),
            true,
        ),
        (
            "a compacted witness expires",
            &[("cleanup.policy", "compact,delete")],
            |it| set(it, 3, 4, Log::from(101)),
            false,
        ),
        ("compaction", &[("cleanup.policy", "compact")], hole, false),
        (
            "a compacted log is cut",
            &[("cleanup.policy", "compact")],
            |it| set(it, 3, 5, Log::from(900)),
            true,
        ),
        ("Confluent's tiering", &[("confluent.tier.enable", "true")], hole, false),
        ("tiering", &[("remote.storage.enable", "true")], hole, false),
        (
            "a topic's own short retention",
            &[("retention.ms", "1000")],
            |it| set(it, 3, 5, Log::from(900)),
            false,
        ),
    ];
    for (name, configs, change, holds) in cases {
        let step = soaked(configs, change);
        assert_eq!(step.message.contains("has lost records of t-3 that"), holds, "{name}: {step:?}");
        assert_eq!(step.status == StepStatus::Done, !holds, "{name}");
    }
}

#[test]
fn a_log_that_never_expires_must_keep_its_start_although_the_search_finds_nothing() {
    let configs: [Pairs; 2] = [&[("cleanup.policy", "compact")], &[("retention.ms", "-1")]];
    // Broker 4 leads the partition, and broker 5 follows.
    for (broker, is_before_deployment) in [(4, false), (5, false), (5, true)] {
        for topic_configs in configs {
            let mut deployer = changing(&[]);
            deployer.brokers.topic_configs = topic_configs;
            deployer.brokers.hides_records_of = Some(3);
            if !is_before_deployment {
                deployer.reach_soak();
            }
            deployer.brokers.logs.insert((3, broker), Log::from(900));
            assert_eq!(comparison(&deployer.finish()).held, ["records:t"], "{broker} {topic_configs:?}");
            assert!(broker == 4 || deployer.brokers.logs.len() == 1, "another replica followed it");
        }
    }
}

#[test]
fn any_other_log_is_reported_as_not_checked_while_the_search_finds_nothing() {
    let mut deployer = changing(&[]);
    deployer.brokers.hides_records_of = Some(3);
    let warning =
        "lost records are not noticed in t: Kafka's search by timestamp finds no record that must be kept";
    assert_eq!(comparison(&deployer.finish()).warnings, [warning]);
}

#[test]
fn a_log_stays_checked_when_its_size_limit_deletes_the_witness() {
    let mut deployer = changing(&[]);
    deployer.brokers.topic_configs = &[("retention.bytes", "100000")];
    deployer.reach_soak();
    deployer.brokers.logs.insert((3, 4), Log::from(900));
    let step = deployer.until(|step| step.comparison.as_ref().is_some_and(|it| !it.warnings.is_empty()));
    assert_eq!(step.status, StepStatus::Done, "{:?}", step.comparison);
}

#[test]
fn a_purge_is_recognised_although_the_old_build_finds_no_witness() {
    let mut deployer = changing(&[]);
    deployer.brokers.hides_records_of = Some(0);
    deployer.reach_soak();
    deployer.brokers.logs.extend([((0, 1), Log { start: 900, ..Log::from(0) }), ((3, 4), Log::from(900))]);
    assert_eq!(deployer.finish().status, StepStatus::Done);
}

#[test]
fn a_missing_segment_is_noticed_in_a_log_whose_start_has_expired_and_a_rebuild_cures_it() {
    let mut deployer = changing(&[]);
    deployer.brokers.topic_configs = &[("segment.bytes", "1073741824")];
    deployer.brokers.logs.extend([4, 5, 6].map(|id| ((3, id), Log::from(100))));
    deployer.until(|step| step.message == "broker 4 is down");
    deployer.brokers.logs.insert((3, 4), Log { start: 100, bytes: 400_000 });
    assert_eq!(comparison(&deployer.finish()).held, ["records:t"]);
    // The copy lacks the part of the first segment that precedes the start.
    deployer.brokers.logs.insert((3, 4), Log { start: 100, bytes: 700_000 });
    (deployer.request.cancel, deployer.request.has_undo) = (true, false);
    assert_eq!(comparison(&deployer.finish()).lost, []);
}

#[test]
fn an_accepted_retention_explains_the_loss_and_so_does_the_former_self() {
    let mut deployer = Deployer { distort: deleting, ..changing(&[("log.retention.ms", "1000")]) };
    assert_eq!(accepting(&mut deployer, "log.retention.hours").status, StepStatus::Done);

    let mut deployer = changing(&[]);
    deployer.brokers.logs.insert((4, 4), Log::from(50));
    deployer.elects_automatically = false;
    deployer.request.canary_only = true;
    assert!(deployer.until(|step| step.awaits_promotion).awaits_promotion);
}

#[test]
fn a_broker_that_copies_its_data_again_is_a_warning() {
    let mut deployer = changing(&[]);
    deployer.until(|step| step.message == "broker 4 is down");
    let mut returned = InspectedBroker::new(4, Vec::new());
    returned.replicas.push(InspectedReplica::new("t", 3, None, Some(0)));
    returned.has_returned = true;
    deployer.request.inspections.push(Inspection::new(deployer.kafka.now * 1000, vec![returned]));
    let step = deployer.finish();
    assert_eq!(step.status, StepStatus::Done);
    assert_eq!(comparison(&step).warnings, ["broker 4 started without data of t, and copied it again"]);
}

#[test]
fn a_driver_that_does_not_inspect_gets_no_reassignment() {
    let mut deployer = changing(SHORT);
    deployer.request.inspects_brokers = false;
    let step = deployer.finish();
    assert_eq!((step.status, step.comparison), (StepStatus::Done, None));
    assert!(deployer.times.iter().all(|(kind, _)| *kind != ActionKind::Reassign));
}

fn probed(request: &mut ProbeRequest, deployer: &mut Deployer) -> ProbeStep {
    (request.started, request.memory) = (deployer.kafka.now, None);
    loop {
        (request.now, request.cluster) = (deployer.kafka.now, deployer.brokers.snapshot(&deployer.kafka));
        let step = probe_step(request).unwrap();
        if step.status.is_final() {
            return step;
        }
        let work = step.inspecting.as_ref().unwrap();
        request.inspections = vec![deployer.brokers.inspect(work, &deployer.kafka, &deployer.upgraded)];
        request.offsets = vec![OffsetReading::new(request.now * 1000, Vec::new())];
        request.memory = step.memory;
        deployer.kafka.now += 1;
    }
}

#[test]
fn a_probe_makes_the_same_comparisons_with_its_baseline() {
    let mut deployer = changing(SHORT);
    let mut request = ProbeRequest::new(deployer.kafka.snapshot(), 0);
    (request.canaries, request.inspects_brokers, request.measures_baseline) =
        (Some(vec![4, 5, 6]), true, true);
    request.baseline = probed(&mut request, &mut deployer).baseline;
    (request.measures_baseline, request.inspections, deployer.kafka.now) = (false, Vec::new(), 600);
    deployer.upgraded.insert(5);
    // The leader has since got more records than it has lost.
    deployer.brokers.logs.insert((3, 4), Log { start: 100, bytes: 2_000_000 });
    let step = probed(&mut request, &mut deployer);
    assert_eq!(step.comparison.unwrap().held, ["log.retention.ms", "records:t"]);
    let reasons: Vec<_> =
        step.evidence.brokers.iter().map(|it| it.reason == ProbeReason::EndangersData).collect();
    assert_eq!((step.status, reasons), (StepStatus::Stopped, vec![true, true, false]));
}

#[test]
fn a_rebuilt_replica_is_cleared_although_it_was_last_in_its_list_anyway() {
    let mut deployer = changing(&[]);
    deployer.distort = |it| {
        if it.upgraded.contains(&6) {
            it.brokers.logs.insert((3, 6), Log::from(900));
        }
    };
    assert!(deployer.finish().message.contains("held: broker 6 has lost records"));
    deployer.request.cancel = true;
    deployer.finish();
    deployer.request.has_undo = false;
    assert!(deployer.finish().message.ends_with("brokers that endanger data are still kept from leading"));
    assert_eq!(deployer.rule_topic.suspects, [6].into());

    deployer.brokers.logs.clear();
    assert!(deployer.finish().message.ends_with("Kafka's next election lets every broker lead again"));
    assert_eq!(deployer.rule_topic.suspects.first(), None);
}
