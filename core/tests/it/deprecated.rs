//! Programs written against the first build of 0.1.0 still compile and give the same results.
#![allow(deprecated, reason = "these tests cover the deprecated names")]

use podstripe::{
    Error, analysis, api,
    cluster::Broker,
    formats,
    value::{ToJson as _, Value},
};
use serde_json::json;

use crate::support::files;

fn value(request: &serde_json::Value) -> Value {
    serde_json::from_value(request.clone()).unwrap()
}

#[test]
fn value_functions_return_the_recorded_results() {
    type Function = fn(&Value) -> Result<String, Error>;
    let functions: [(&str, Function); 17] = [
        ("audit", api::audit_value),
        ("blastRadius", api::blast_radius_value),
        ("convert", api::convert_value),
        ("copyTime", api::copy_time_value),
        ("diff", api::diff_value),
        ("explain", api::explain_value),
        ("findStrays", api::find_strays_value),
        ("followerStart", api::follower_start_value),
        ("generate", api::generate_value),
        ("generateText", api::generate_text),
        ("groupHash", api::group_hash_value),
        ("impact", api::impact_value),
        ("parse", api::parse_value),
        ("preflight", api::preflight_value),
        ("topicHash", api::topic_hash_value),
        ("topicHashes", api::topic_hashes_value),
        ("validate", api::validate_value),
    ];
    let table = files::read("tests/answers/table.jsonl");
    let rows: Vec<serde_json::Value> =
        table.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    for (name, function) in functions {
        let row = rows.iter().find(|row| row["call"] == name && !row["answer"].is_null()).expect(name);
        let text = function(&value(&row["arguments"][0])).unwrap();
        let result =
            if row["answer"].is_string() { json!(text) } else { serde_json::from_str(&text).unwrap() };
        assert_eq!(result, row["answer"], "{name}");
    }
}

#[test]
fn flat_lists_keep_the_slots_of_failed_topics() {
    let topic = |name, factor| json!({"name": name, "partitions": 2, "replicationFactor": factor});
    let topics = [topic("a", 2), topic("b", 1), topic("c", 2)];
    let request = value(&json!({"brokers": [{"id": 7}], "topics": topics, "seed": 1, "errors": "report"}));
    let flat: api::FlatAnswer = api::place_flat(&request).unwrap();
    assert!(flat.head().contains(r#""seed":"1""#));
    assert_eq!(flat.into_lists(), [None, None, Some(vec![7, 7]), Some(vec![0, 2, 0]), None, None]);

    let placed: api::PlaceAnswer = api::place_value(&request).unwrap();
    assert_eq!(placed.warnings[0].code.name(), "RACKS_UNKNOWN");
}

#[test]
fn generate_accepts_broker_list_but_not_both_names() {
    let current = json!({"partitions": [{"topic": "t", "partition": 0, "replicas": [1]}]});
    let mut request =
        json!({"brokers": [{"id": 1}, {"id": 2}], "current": current, "seed": 1, "brokerList": "2"});
    let read = |request: &serde_json::Value| api::GenerateRequest::from_value(&value(request));
    assert_eq!(read(&request).unwrap().broker_ids, Some(vec![2]));
    request["brokerIds"] = json!([1]);
    assert_eq!(read(&request).unwrap_err().field(), Some("brokerList"));
}

#[test]
fn variant_names_match_json() {
    use analysis::{ChangeKind as C, Outcome as O, PodState as P, Severity as S};
    macro_rules! check {
        ($($variant:expr),*) => { $(assert_eq!($variant.name().to_json(), $variant.to_json());)* };
    }
    check!(C::Reordered, C::Directories, C::Moved, C::Added, C::Removed, O::Confined, O::Fails, O::Spills);
    check!(P::Now, P::AllFenced, P::AllShuttingDown, S::Info, S::Warning, S::Error);
}

#[test]
fn analysis_functions_read_a_cluster_state() {
    let text = files::read("examples/data/kafka-4.4/describe.txt");
    let state = formats::parse_describe("current", &text, &mut Vec::new()).unwrap();
    assert_eq!(analysis::hosts(&[Broker::new(9)], &state).ids(), [0, 1, 2, 3, 4, 5, 9]);
    let rows = analysis::what_if(&state, 6, Some(&[3]), Some(&[2, 3]));
    assert_eq!(
        rows.iter().map(|row| (row.isolated.part, row.fits)).collect::<Vec<_>>(),
        [(3, false), (3, true)]
    );
    assert!(analysis::partition_conditions(&state.topics[0].partitions[0], 2, &|_| false).offline());
}
