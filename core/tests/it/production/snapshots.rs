use serde_json::{Value, json};

use super::{brokers, call, column, has_code, topics, try_call};
use crate::support::files::read;

#[test]
fn no_report_on_a_partial_view_is_fine() {
    let plan = json!({"partitions": [{"topic": "t", "partition": 0, "replicas": [1, 3]}]});
    for what in ["hiddenTopics", "topics", "configs", "groups"] {
        let unknown = json!([{"what": what, "why": "not authorized"}]);
        let snapshot =
            json!({"podstripeSnapshot": 1, "topics": topics(&[&[1, 2]]), "unknown": unknown}).to_string();
        for name in ["audit", "preflight", "rollout", "fix", "validate", "batches", "impact"] {
            let mut request = json!({"brokers": brokers(4), "current": snapshot});
            if ["validate", "batches", "impact"].contains(&name) {
                request["plan"] = plan.clone();
            }
            if name == "rollout" {
                request["voters"] = json!([]);
            }
            if name == "batches" {
                request["maxPartitions"] = 1.into();
            }
            let report = call(name, request);
            assert_eq!(has_code(&report["findings"], "PARTIAL_VIEW"), what != "groups", "{name} {what}");
            assert_eq!(report["verdict"] == "fine", what == "groups", "{name} {what}: {report}");
        }
    }
}

#[test]
fn an_unlisted_broker_with_replicas_is_down_and_not_another_rack() {
    let snapshot = json!({
        "podstripeSnapshot": 1,
        "brokers": [{"id": 1, "rack": "a"}, {"id": 2, "rack": "b"}, {"id": 3, "rack": "a"}],
        "topics": topics(&[&[1, 2, 3], &[2, 3, 4]]),
        "unknown": [{"what": "fencedBrokers", "why": "too old"}],
    })
    .to_string();
    let read =
        try_call("readBrokers", &[json!(snapshot), json!({"pods": {"all": [1, 2, 3, 4, 5]}})]).unwrap();
    let cluster = &read["brokers"];
    assert_eq!(column(cluster, "fenced"), json!([false, false, false, true]));
    assert!(has_code(&read["notes"], "UNKNOWN_BROKERS"));
    let audit = call("audit", json!({"brokers": cluster, "current": snapshot}));
    assert_eq!(column(&audit["causes"], "code"), json!(["BROKER_FENCED", "INPUTS_CONFLICT"]));
    let drained = call("drain", json!({"brokers": cluster, "current": snapshot, "brokerIds": [4]}));
    assert_eq!(column(&drained["plan"]["partitions"], "replicas"), json!([[2, 3, 1]]));
    let topic = json!({"name": "new", "partitions": 1, "replicationFactor": 3});
    let placed =
        try_call("place", &[json!({"brokers": cluster, "topics": [topic], "seed": 1, "requireRacks": true})]);
    assert!(placed.unwrap_err().contains("the rack of stopped broker 4 is unknown"));
}

#[test]
fn a_stored_version_2_opens_whole() {
    let text = read("tests/compat/snapshot-2.json");
    let stored: Value = serde_json::from_str(&text).unwrap();
    assert!(["quorum", "disks", "throttles"].iter().all(|part| !stored[part].is_null()));
    assert_eq!(call("snapshot", json!({"snapshot": text})), stored);
}

#[test]
fn redaction_keeps_only_what_is_allowed() {
    let partitions = json!([{"partition": 0, "replicas": [1], "logDirs": ["/secret/a"]}]);
    let configs = json!({"min.insync.replicas": "2", "cleanup.policy": "secret", "secret.owner": "1"});
    let snapshot = json!({
        "podstripeSnapshot": 2, "clusterId": "secret", "kafkaVersion": "4.4-secret",
        "topics": [{"name": "__secret.db", "configs": configs, "partitions": partitions}, {"name": "__consumer_offsets", "partitions": partitions}],
        "logDirs": {"brokers": [{"broker": 1, "logDirs": [{"logDir": "/secret/b", "error": "secret", "partitions": []}]}]},
        "disks": [{"broker": 1, "logDir": "/secret/b", "totalBytes": 9, "usableBytes": 1}],
        "groups": [{"id": "__secret", "topics": ["__secret.other"]}],
    });
    let redacted = call("snapshot", json!({"snapshot": snapshot.to_string(), "redact": true}));
    assert!(!redacted.to_string().contains("secret"), "{redacted}");
    assert_eq!(redacted["topics"][0]["configs"], json!({"min.insync.replicas": "2"}));
    assert_eq!(redacted["topics"][1]["name"], "__consumer_offsets");
    assert_eq!(redacted["disks"][0]["logDir"], redacted["logDirs"]["brokers"][0]["logDirs"][0]["logDir"]);
}
