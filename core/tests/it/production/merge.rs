use serde_json::{Value, json};

use super::{call, column, has_code};
use crate::support::calls::file;

/// Returns the result and its snapshot.
fn merged(inputs: &[String]) -> (Value, Value) {
    let result = call("merge", json!({"inputs": inputs}));
    let snapshot = serde_json::from_str(result["snapshot"].as_str().unwrap()).unwrap();
    (result, snapshot)
}

fn merged_files(names: &[&str]) -> (Value, Value) {
    merged(&names.iter().map(|name| file(name)).collect::<Vec<_>>())
}

fn permutations<T: Clone>(items: &[T]) -> Vec<Vec<T>> {
    if items.is_empty() {
        return vec![Vec::new()];
    }
    let starting_with = |at: usize| {
        let rest = permutations(&[&items[..at], &items[at + 1..]].concat());
        rest.into_iter().map(move |rest| [&items[at..=at], &rest].concat())
    };
    (0..items.len()).flat_map(starting_with).collect()
}

#[test]
fn consistent_inputs_give_one_snapshot_in_any_order() {
    let healthy = ["describe.txt", "kcat.txt", "kcat.json", "list-endpoints.txt", "log-dirs.txt"];
    let moving =
        ["describe-reassigning.txt", "list-running.txt", "list-endpoints.txt", "log-dirs-reassigning.txt"];
    for names in [&healthy[..], &moving] {
        let (first, _) = merged_files(names);
        for order in permutations(names) {
            let (result, _) = merged_files(&order);
            assert_eq!(
                (&result["snapshot"], &result["notes"]),
                (&first["snapshot"], &json!([])),
                "{order:?}"
            );
        }
    }
}

#[test]
fn a_later_input_keeps_the_facts_that_it_does_not_show() {
    let (result, snapshot) = merged_files(&["describe.txt", "list-endpoints.txt", "kcat.txt"]);
    assert_eq!((&result["minInsyncReplicas"], &result["topicsWithoutMinIsr"]), (&json!([2]), &json!(0)));
    assert_eq!(column(&snapshot["brokers"], "rack"), json!(["a", "b", "c", "a", "b", "c"]));
    assert_eq!(snapshot["topics"][0]["topicId"], "bxjS5OIkQJOH8Q7vbGtqxg");
    assert_eq!(merged_files(&["kcat.txt"]).0["topicsWithoutMinIsr"], 2);
}

#[test]
fn a_listing_of_reassignments_changes_only_its_partitions() {
    let (result, snapshot) = merged_files(&["describe.txt", "list-running.txt"]);
    let orders = &snapshot["topics"][0];
    assert_eq!(column(&orders["partitions"], "adding"), json!([[0, 1, 2], [3, 4], null, null, null, null]));
    assert!(orders["partial"].is_null());
    assert!(has_code(&result["notes"], "INPUTS_CONFLICT"));
    assert!(result["notes"][0]["message"].as_str().unwrap().contains("orders-0"));
}

#[test]
fn an_isr_is_unknown_once_its_brokers_are_no_longer_replicas() {
    let state = |row: Value| json!({"topics": [{"name": "t", "partitions": [row]}]}).to_string();
    let earlier = state(json!({"partition": 0, "leader": 1, "replicas": [1, 2], "isr": [1, 2]}));
    let (_, snapshot) = merged(&[earlier, state(json!({"partition": 0, "replicas": [3, 2]}))]);
    assert_eq!(snapshot["topics"][0]["partitions"], json!([{"partition": 0, "replicas": [3, 2]}]));
}

#[test]
fn a_recreated_topic_inherits_nothing() {
    let recreated = "Topic: orders\tTopicId: w96vzmaeS_Sh6I5wqCqwiQ\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: \n\
                     \tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1";
    let (result, snapshot) = merged(&[file("describe.txt"), recreated.into()]);
    assert_eq!(column(&snapshot["topics"][0]["partitions"], "replicas"), json!([[1]]));
    assert_eq!(result["topicsWithoutMinIsr"], 1);
}

#[test]
fn sizes_of_different_brokers_add_up() {
    let listing = |broker: i32, size: i32| {
        let row = json!({"partition": "t-0", "size": size, "offsetLag": 0, "isFuture": false});
        let dirs = json!([{"logDir": "/d", "error": null, "partitions": [row]}]);
        json!({"version": 1, "brokers": [{"broker": broker, "logDirs": dirs}]}).to_string()
    };
    let (_, snapshot) = merged(&[listing(2, 20), listing(1, 10), listing(2, 25)]);
    let brokers = snapshot["logDirs"]["brokers"].as_array().unwrap();
    let sizes: Value = brokers.iter().map(|one| column(&one["logDirs"][0]["partitions"], "size")).collect();
    assert_eq!(sizes, json!([[10], [25]]));
}

#[test]
fn a_bad_input_or_another_cluster_is_rejected_alone() {
    let other = json!({"podstripeSnapshot": 1, "clusterId": "other", "brokers": [{"id": 9}]}).to_string();
    let (result, snapshot) = merged(&[file("snapshot.json"), "hello".into(), other]);
    let codes = column(&column(&result["inputs"], "error"), "code");
    assert_eq!(codes, json!([null, "UNEXPECTED_FORMAT", "INVALID_REQUEST"]));
    assert_eq!(snapshot, merged_files(&["snapshot.json"]).1);
}

#[test]
fn the_current_half_of_generate_only_fills_gaps() {
    let described = merged_files(&["describe-reassigning.txt"]).1["topics"][0].clone();
    let (result, snapshot) = merged_files(&["describe-reassigning.txt", "generate.txt"]);
    assert_eq!(snapshot["topics"][0], described);
    assert!(!result["plan"].is_null());
    assert!(!merged_files(&["generate.txt"]).1["topics"].is_null());
}

#[test]
fn a_snapshot_shows_the_topics_during_and_after_a_plan() {
    let (result, _) = merged_files(&["describe.txt"]);
    let plan = json!({"partitions": [{"topic": "orders", "partition": 1, "replicas": [2, 0, 1]}]});
    let row = |phase: &str| {
        let projected = call("snapshot", json!({"snapshot": result["snapshot"], phase: plan}));
        projected["topics"][0]["partitions"][1].clone()
    };
    assert_eq!(row("afterPlan"), json!({"partition": 1, "replicas": [2, 0, 1]}));
    let during = row("duringPlan");
    let lists = ["replicas", "adding", "removing", "isr"].map(|name| during[name].clone());
    assert_eq!(json!(lists), json!([[2, 0, 1, 3], [0], [3], [2, 3, 1]]));
}
