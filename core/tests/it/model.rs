//! The cluster model, its compact readers, and the typed requests that convert to it.

use podstripe::{
    api::{self, ClusterModel, Failing, Purpose, options::PlanOptions},
    limits::MAX_JSON_BYTES,
    value::{ToJson, Value},
};
use serde_json::json;

fn snapshot() -> serde_json::Value {
    let log =
        |name: &str, size: i64| json!({"partition": name, "size": size, "offsetLag": 0, "isFuture": false});
    let dir = |path: &str, logs| json!({"logDir": path, "error": null, "partitions": logs});
    let broker = |id: i32, pod: &str| json!({"id": id, "rack": null, "pod": pod});
    let disk = |id: i32, path: &str, total: i64, free: i64| json!({"broker": id, "logDir": path, "totalBytes": total, "usableBytes": free});
    json!({
        "podstripeSnapshot": 2,
        "kafkaVersion": "4.1",
        "brokers": [broker(1, "stable"), broker(2, "canary"), broker(3, "stable")],
        "topics": [{"name": "a-b", "topicId": "bxjS5OIkQJOH8Q7vbGtqxg", "configs": {"x": "1"}, "partitions": [
            {"partition": 1, "leader": 1, "replicas": [1], "isr": [1], "elr": [], "lastKnownElr": []},
            {"partition": 0, "leader": 1, "replicas": [1], "isr": [1]},
            {"partition": 2, "leader": -1, "replicas": [3], "isr": []},
        ]}],
        "logDirs": {"version": 1, "brokers": [
            {"broker": 1, "logDirs": [dir("C:\\data", vec![log("a-b-1", 300), log("a-b-0", 100)])]},
            {"broker": 2, "logDirs": [dir("/d", vec![])]},
            {"broker": 3, "logDirs": [dir("/x", vec![log("a-b-2", 50)]), dir("/y", vec![])]},
        ]},
        "disks": [disk(1, "C:\\data", 1000, 600), disk(2, "/d", 200, 200), disk(3, "/x", 900, 850), disk(3, "/y", 900, 850)],
        "groups": [{"id": "billing", "topics": ["a-b"]}],
        "quorum": {"voters": [1]},
        "unknown": [],
    })
}

fn load(snapshot: &serde_json::Value) -> Result<ClusterModel<'static>, podstripe::Error> {
    ClusterModel::load([snapshot.to_string().as_str()])
}

#[test]
fn the_compact_and_the_general_readers_agree() {
    // Only the general readers accept these fields.
    let mut unusual = snapshot();
    unusual["topics"][0]["owner"] = json!("billing");
    unusual["logDirs"]["brokers"][0]["host"] = json!("kafka-1");
    let written = load(&snapshot()).unwrap().to_json(false);
    assert_eq!(load(&unusual).unwrap().to_json(false), written);
    assert!(written.find("a-b-1").unwrap() < written.find("a-b-0").unwrap(), "logs keep their order");
    assert_eq!(ClusterModel::load([written.as_str()]).unwrap().to_json(false), written);
}

#[test]
fn a_fault_in_a_snapshot_names_its_field() {
    for (pointer, value, message) in [
        ("/topics/0/name", json!("a b"), "topics[0].name: the topic name"),
        ("/topics/0/partitions/0/replicas/0", json!(-4), "topics[0].partitions[0].replicas[0]: expected"),
        ("/topics/0/partitions/0/leader", json!(-2), "topics[0].partitions[0].leader: expected"),
        ("/topics/0/partitions/0/partition", json!(0), "partition a-b-0 is given twice"),
        ("/logDirs/version", json!(2), "logDirs.version: expected the number 1"),
        ("/logDirs/brokers/1/broker", json!(1), "broker 1 is listed twice"),
        (
            "/logDirs/brokers/0/logDirs/0/partitions/0/partition",
            json!("a-b-0"),
            "the replica a-b-0 of broker 1",
        ),
        (
            "/logDirs/brokers/0/logDirs/0/partitions/0/partition",
            json!("a b-0"),
            "partitions[0].partition: the topic",
        ),
        (
            "/logDirs/brokers/0/logDirs/0/partitions/0/size",
            json!(1.5),
            "partitions[0].size: expected an integer",
        ),
    ] {
        let mut damaged = snapshot();
        *damaged.pointer_mut(pointer).unwrap() = value;
        let error = load(&damaged).unwrap_err();
        assert!(error.message().contains(message), "{pointer}: {error}");
    }
}

#[test]
fn exhaustive_sizes_may_exceed_the_limit_of_other_json() {
    let padded =
        |text: &str| text.replace("\"version\":1", &format!("\"version\":{}1", " ".repeat(MAX_JSON_BYTES)));
    let text = load(&snapshot()).unwrap().to_json(false);
    let cluster = ClusterModel::load([padded(&text).as_str()]).unwrap();
    assert_eq!(cluster.to_json(false), text);

    let error =
        ClusterModel::load([padded(&text.replace("\"size\":50", "\"size\":-50")).as_str()]).unwrap_err();
    assert!(error.message().starts_with("inputs[0].logDirs: \"a-b-2\" has a negative size"), "{error}");
}

#[test]
fn a_new_replica_goes_to_the_directory_with_the_fewest_logs() {
    let cluster = load(&snapshot()).unwrap();
    let options = PlanOptions::default().new_brokers([2]);
    let mut plan = cluster.drain(&Failing::Brokers(vec![1]), &options).unwrap().plan;
    plan.entries.retain(|entry| entry.partition == 1);
    plan.entries[0].replicas = vec![3];
    let after: serde_json::Value =
        serde_json::from_str(&cluster.after(&plan).unwrap().to_json(false)).unwrap();
    assert_eq!(after["logDirs"]["brokers"][2]["logDirs"][1]["partitions"][0]["size"], 300);
    // The directories of broker 3 share a volume.
    let free: Vec<_> =
        after["disks"].as_array().unwrap().iter().map(|disk| disk["usableBytes"].clone()).collect();
    assert_eq!(free, ["900", "200", "550", "550"]);
}

#[test]
fn a_typed_request_gives_the_result_of_the_model() -> Result<(), podstripe::Error> {
    fn check(name: &str, fields: &str, typed: impl Fn(&Value) -> Result<String, podstripe::Error>) {
        let request = format!("{{\"current\": {}{fields}}}", json!(snapshot().to_string()));
        let request = Value::from_json("request", &request).unwrap();
        assert_eq!(typed(&request).unwrap(), api::call(name, &[request]).unwrap().into_text(), "{name}");
    }
    let rule = r#", "canary": {"pod": "canary", "interval": 2}"#;
    let plan = r#", "plan": {"partitions": [{"topic": "a-b", "partition": 1, "replicas": [2]}]}"#;
    let both = &format!("{rule}{plan}, \"maxDiskPercent\": 80");
    check("audit", rule, |it| Ok(api::audit(&api::AuditRequest::from_value(it)?)?.to_json()));
    check("preflight", rule, |it| Ok(api::preflight(&api::PreflightRequest::from_value(it)?)?.to_json()));
    check("rollout", rule, |it| Ok(api::rollout(&api::RolloutRequest::from_value(it)?)?.to_json()));
    check("blastRadius", r#", "pod": "stable""#, |it| {
        Ok(api::blast_radius(&api::BlastRadiusRequest::from_value(it)?)?.to_json())
    });
    check("compare", r#", "pod": "canary", "choices": [{"interval": 2}]"#, |it| {
        Ok(api::compare(&api::CompareRequest::from_value(it)?)?.to_json())
    });
    check("isolate", rule, |it| {
        Ok(api::reassign(&api::ReassignRequest::from_value(Purpose::Isolate, it)?)?.to_json())
    });
    check("rebalance", "", |it| Ok(api::rebalance(&api::RebalanceRequest::from_value(it)?)?.to_json()));
    check("generate", r#", "seed": 1"#, |it| {
        Ok(api::generate(api::GenerateRequest::from_value(it)?)?.to_json())
    });
    check("validate", both, |it| Ok(api::validate(&api::ValidateRequest::from_value(it)?)?.to_json()));
    check("impact", both, |it| Ok(api::impact(&api::ImpactRequest::from_value(it)?)?.to_json()));
    check("batches", both, |it| Ok(api::batches(&api::BatchesRequest::from_value(it)?)?.to_json()));
    check("rollback", plan, |it| Ok(api::rollback(&api::RollbackRequest::from_value(it)?)?.to_json()));
    check("elect", plan, |it| Ok(api::elect(&api::ElectRequest::from_value(it)?).to_json()));
    check(
        "topicHashes",
        "",
        |it| Ok(api::topic_hashes(&api::TopicHashesRequest::from_value(it)?)?.to_json()),
    );
    check("findStrays", "", |it| Ok(api::find_strays(&api::FindStraysRequest::from_value(it)?)?.to_json()));
    assert_eq!(load(&snapshot())?.kafka_version().to_string(), "4.1");
    Ok(())
}
