//! Clusters that are not whole, and plans that cannot work: what each report says of them. Never "fine".

use serde_json::{Value, json};

use crate::support::calls;

/// The row of `tests/judgments.jsonl` with this name.
fn call(name: &str) -> calls::Call {
    calls::all().into_iter().find(|call| call.name == name).unwrap_or_else(|| panic!("{name}"))
}

fn answer(name: &str) -> Value {
    crate::support::without_numbers(&call(name).answer().expect("it answers"))
}

fn codes(answer: &Value, severity: &str) -> Vec<String> {
    let findings = answer["findings"].as_array().expect("a list").iter();
    let of = findings.filter(|finding| finding["severity"] == severity);
    of.map(|finding| finding["code"].as_str().expect("text").to_owned()).collect()
}

#[test]
fn nobody_can_be_copied_from() {
    for call in ["validate", "impact"] {
        let found = answer(&format!("a plan for a partition that nobody can copy from, {call}"));
        assert_eq!(codes(&found, "error"), ["NOTHING_TO_COPY_FROM"], "{call}");
    }
    let impact = answer("a plan for a partition that nobody can copy from, impact");
    assert_eq!((&impact["unfinished"], &impact["straysLeft"]), (&json!(1), &json!([])));
    let refused = call("a plan is not proposed for a partition that nobody can copy from").answer();
    let error = refused.expect_err("there is no plan");
    assert_eq!((error.field(), error.value()), (Some("current"), Some("orders-0")), "{}", error.message());
}

#[test]
fn a_replica_that_changes_its_disk_is_seen_everywhere() {
    let checked = answer("a move between disks, validate");
    // The listing does not say which disk it is on, so it may be there already.
    assert!(codes(&checked, "warning").contains(&"DIRECTORIES_UNKNOWN".to_owned()));
    let impact = answer("a move between disks, impact");
    let peak = json!({"broker": 1, "logDir": "/disk2/k", "extra": "900000"});
    assert_eq!(impact["directories"], json!({"peaks": [peak], "seconds": "9"}));
    let moves = &impact["directoryMoves"];
    let row = json!({
        "topic": "orders", "partition": 0, "broker": 1, "fromDir": "/disk1/k", "toDir": "/disk2/k", "bytes": "900000",
    });
    assert_eq!(moves, &json!([row]));
    let diff = answer("a move between disks, diff");
    assert_eq!((&diff["summary"]["directoryMoves"], &diff["summary"]["unchanged"]), (&json!(1), &json!(0)));
    assert_eq!(diff["partitions"][0]["reason"], "broker 1: /disk1/k -> /disk2/k");
}

#[test]
fn what_a_filtered_listing_leaves_out_is_unknown() {
    for file in ["urp.txt", "filtered-with-header.txt"] {
        let found = answer(&format!("healthy replicas beside a filtered listing, {file}"));
        assert_eq!(found["strays"], json!([]), "{file}");
        assert_eq!(found["unknown"].as_array().unwrap().len(), 3, "{file}");
    }
}

#[test]
fn a_fenced_replica_that_is_kept_blocks_old_releases_alone() {
    for call in ["validate", "impact"] {
        let of =
            |version: &str| answer(&format!("a plan that keeps a fenced replica, {call} on Kafka {version}"));
        assert_eq!(codes(&of("4.2"), "error"), ["KEPT_REPLICA_UNAVAILABLE"], "{call}");
        assert_eq!(codes(&of("4.3"), "error"), Vec::<String>::new(), "{call}");
    }
    let checked = answer("a plan that keeps a fenced replica, validate on Kafka 4.3");
    let warnings = codes(&checked, "warning");
    assert!(
        warnings.contains(&"NOT_ALL_IN_SYNC".into())
            && warnings.contains(&"PREFERRED_LEADER_UNAVAILABLE".into())
    );
}

#[test]
fn observers_are_known() {
    let audited = answer("observers are not under-replicated");
    assert_eq!(audited["health"]["underReplicated"], 0);
    let proposed = answer("a plan that loses observers says so");
    let warnings = proposed["warnings"].as_array().unwrap();
    assert!(warnings.iter().any(|warning| warning["code"] == "OBSERVERS_LOST"));
}

#[test]
fn racks_and_minimums() {
    assert_eq!(answer("uneven racks whose brokers carry the same")["warnings"], json!([]));
    let audited = answer("a replication factor that is no more than min.insync.replicas");
    assert_eq!(codes(&audited, "warning"), ["MIN_ISR_NEEDS_ALL_REPLICAS"; 2]);
}

#[test]
fn an_empty_listing_says_no_more_than_that_it_is_empty() {
    let found = answer("the output of a filter that found none");
    assert_eq!((&found["verdict"], &found["health"]["partitions"]), (&json!("fine"), &json!(0)));
    assert_eq!(found["notes"][0]["code"], "EMPTY_LISTING");
}

#[test]
fn groups_are_bumped_by_more_than_plans() {
    let found = answer("groups bumped by changes beside a plan");
    let bumps = found["groups"].as_array().expect("groups").iter();
    let bumps: Vec<_> = bumps.map(|group| (group["group"].as_str(), group["otherBumps"].as_u64())).collect();
    let expected = [
        ("consumer", Some(4)),
        ("share", Some(6)),
        ("streams", Some(4)),
        ("classic", None),
        ("apart", Some(1)),
    ];
    assert_eq!(bumps, expected.map(|(group, bumps)| (Some(group), bumps)));
}

#[test]
fn each_partition_has_its_condition_with_and_without_brokers() {
    let found = answer("the condition of every partition");
    let planned = json!({"topic": "planned", "partitions": [0], "pods": [null], "now": [null], "without": ["inSync"], "led": [false]});
    let of_t = json!({
        "topic": "t", "partitions": [0, 1, 2, 3], "pods": [null, null, "canary", null],
        "now": ["underReplicated", "underMinIsr", "inSync", "offline"],
        "without": ["underMinIsr", "underMinIsr", "underReplicated", "offline"], "led": [true, false, true, false],
    });
    assert_eq!(found["partitions"], json!([planned, of_t]));
}

#[test]
fn leaders_now_are_not_preferred_leaders() {
    let found = answer("leaders now and preferred leaders");
    let load = found["load"].as_array().expect("a load").iter();
    let leaders: Vec<_> =
        load.map(|load| (load["leaders"].as_u64(), load["currentLeaders"].as_u64())).collect();
    assert_eq!(leaders, [(1, 0), (1, 2), (0, 0)].map(|(preferred, now)| (Some(preferred), Some(now))));
}

#[test]
fn a_rule_that_counts_nowhere_is_said_by_every_report() {
    for call in ["place", "explain", "generate", "validate", "impact", "audit", "blastRadius", "rollout"] {
        let found = answer(&format!("a pod that nobody declares, {call}"));
        // The warnings are a selection of the findings. A placement on a list of brokers has only that selection.
        let lists = [if call == "place" { "warnings" } else { "findings" }, "notes"];
        let said = lists.iter().filter_map(|list| found[list].as_array()).flatten();
        let said: Vec<_> = said.filter(|said| said["code"] == "RULE_IGNORED").collect();
        assert_eq!(said.len(), 1, "{call}");
        let message = said[0]["message"].as_str().expect("text");
        assert!(message.ends_with("did you mean \"canary\"?"), "{call}: {message}");
    }
    let proposed = answer("a pod whose brokers are all fenced, generate");
    let message = proposed["warnings"][0]["message"].as_str().expect("text");
    assert!(message.ends_with("partitions would leave it: t-9, t-19"), "{message}");
}

#[test]
fn what_was_not_checked_is_said() {
    let not_checked = |name: &str| {
        let found = answer(name);
        let list = found["notChecked"].as_array().expect("a list").iter();
        list.map(|one| one["what"].as_str().expect("text").to_owned()).collect::<Vec<_>>()
    };
    let nothing = not_checked("a plan with nothing to hold it against");
    assert_eq!(nothing[1..], ["brokers", "racks", "isolation", "disk space"]);
    assert!(not_checked("brokers whose racks are unknown").contains(&"racks".to_owned()));
    assert_eq!(codes(&answer("a plan that leaves a pod, and no rule"), "warning"), ["LEAVES_POD"]);
    assert_eq!(codes(&answer("a pod in one rack, audit"), "warning"), ["POD_RACKS_NARROW"]);
}

#[test]
fn a_plan_over_one_in_flight_is_compared_with_all_that_is_listed() {
    for name in ["the same plan again", "the merged list of a reassignment in flight"] {
        let found = answer(&format!("{name}, validate"));
        assert_eq!(codes(&found, "info"), ["NO_OP"], "{name}");
        assert_eq!(codes(&found, "warning"), ["PLAN_CHANGES_NOTHING"], "{name}");
    }
    let back = answer("a plan back over one in flight, validate");
    assert_eq!(codes(&back, "error"), ["CANCEL_FIRST"]);
    assert!(!codes(&back, "warning").contains(&"REASSIGNMENT_IN_FLIGHT".into()), "it replaces nothing");
    assert_eq!(codes(&answer("a reassignment that contradicts itself, audit"), "error"), ["CANCEL_FIRST"]);
    let moves = &answer("a plan for [1, 2, 3] over one in flight")["moves"];
    assert_eq!((&moves["replicaRemoves"], &moves["replicaContinues"]), (&json!(0), &json!(3)));
    let plan = call("a reassignment in flight as a plan").answer().expect("a plan");
    assert!(plan.contains("\"replicas\":[4,5,6]"), "{plan}");
}

#[test]
fn what_a_plan_cannot_keep_is_said() {
    for call in ["validate", "impact"] {
        let lost = answer(&format!("a plan that loses observers, {call}"));
        assert!(codes(&lost, "error").contains(&"OBSERVERS_LOST".into()), "{call}");
        let doomed = answer(&format!("a topic that is marked for deletion, {call}"));
        assert!(codes(&doomed, "warning").contains(&"TOPIC_MARKED_FOR_DELETION".into()), "{call}");
    }
    let proposed = answer("a topic that is marked for deletion, generate");
    assert!(codes(&proposed, "warning").contains(&"TOPIC_MARKED_FOR_DELETION".into()));
}

#[test]
fn a_listing_without_partitions_is_refused_in_the_same_words() {
    for name in ["generate", "audit", "blastRadius", "rollout"] {
        let refused =
            call(&format!("headers without partitions, {name}")).answer().expect_err("nothing to look at");
        assert_eq!(refused.message(), "current: the input has no partition; expected at least one", "{name}");
    }
}

#[test]
fn a_set_of_brokers_is_blamed_for_what_it_does() {
    let radius = |name: &str| answer(name)["radius"].clone();
    assert_eq!(radius("a fenced broker where no ISR is shown")["offline"]["part"], 1);
    let there = radius("damage that is there already");
    assert_eq!((&there["belowMinIsr"]["part"], &there["alreadyBelowMinIsr"]["part"]), (&json!(0), &json!(1)));
    call("a broker that no row names").answer().expect_err("nothing is known of it");
}

#[test]
fn no_partitions_are_an_empty_answer() {
    let placed = answer("no partitions under rules that are all ignored");
    assert_eq!(placed["topics"][0]["replicas"], json!([]));
}

#[test]
fn a_low_throttle_is_no_bound() {
    assert_eq!(answer("a throttle below the first fetches")["notes"][0]["code"], "THROTTLE_OVERRUN");
}

#[test]
fn a_topic_s_id_may_be_a_uuid() {
    assert_eq!(answer("a topic's id as letters"), answer("a topic's id as a UUID"));
}

#[test]
fn a_partition_in_reassignment_keeps_its_replication_factor() {
    let current = json!([{"name": "t", "partitions": [
        {"partition": 0, "replicas": [4, 5, 6, 1, 2, 3], "adding": [4, 5, 6], "removing": [1, 2, 3]},
    ]}]);
    let plan = json!({"partitions": [{"topic": "t", "partition": 0, "replicas": [1, 2, 5]}]});
    let request = json!({"before": current, "after": plan});
    let call = calls::Call { name: String::new(), function: "diff", arguments: vec![request] };
    let summary =
        serde_json::from_str::<Value>(&call.answer().expect("it answers")).expect("it is JSON")["summary"]
            .clone();
    assert_eq!((&summary["replicationFactorChanges"], &summary["replicasAdded"]), (&json!(0), &json!(0)));
}

#[test]
fn a_comparison_with_brokers_says_what_cannot_finish() {
    assert_eq!(codes(&answer("a plan that cannot finish, diff"), "error"), ["UNAVAILABLE_BROKER"]);
}

#[test]
fn an_empty_rack_is_the_same_as_objects_and_as_text() {
    let as_objects = answer("an empty rack, brokers as objects");
    assert!(as_objects["proposed"].is_object());
    assert_eq!(as_objects, answer("an empty rack, brokers as text"));
}
