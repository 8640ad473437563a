//! Plans and log directories as JSON.

use podstripe::{
    state::{FailedLogDir, LogDir, LogDirs, Plan, PlanEntry, ReplicaSize},
    value::ToJson as _,
};
use serde_json::json;

#[test]
fn brokers_beside_topics_are_read_too() {
    let text = r#"{"brokers": [{"id": 1}, {"nodeId": 2, "host": "b", "port": 9092}], "topics": [
        {"name": "orders", "partitions": [{"partition": 0, "replicas": [1, 2]}]}]}"#;
    let read = podstripe::api::parse(&podstripe::api::ParseRequest::new(text)).unwrap().content;
    assert_eq!(read.brokers().unwrap().iter().map(|broker| broker.id).collect::<Vec<_>>(), [1, 2]);
    assert_eq!(read.topics_as_they_stand().unwrap().topics[0].name, "orders");
    assert_eq!(podstripe::formats::parse_brokers("brokers", text).unwrap().brokers.len(), 2);
}

#[test]
fn a_plan_is_what_kafkas_tool_takes() {
    let entry =
        |partition, log_dirs| PlanEntry { topic: "t".into(), partition, replicas: vec![2, 1], log_dirs };
    let plan = Plan::new(vec![entry(1, None), entry(0, Some(vec!["any".into(), "/data".into()]))]);
    let text = r#"{"version":1,"partitions":[{"topic":"t","partition":1,"replicas":[2,1]},{"topic":"t","partition":0,"replicas":[2,1],"log_dirs":["any","/data"]}]}"#;
    assert_eq!(plan.to_json(), text);
}

#[test]
fn sizes_are_text() {
    let size = ReplicaSize {
        topic: "t".into(),
        partition: 3,
        broker: 1,
        log_dir: "/data".into(),
        size: i64::MAX,
        offset_lag: -1,
        is_future: true,
    };
    let dirs = LogDirs {
        brokers: vec![1, 2],
        dirs: [(1, "/data"), (2, "/gone")].map(|(broker, dir)| LogDir { broker, log_dir: dir.into() }).into(),
        failed: vec![FailedLogDir {
            broker: 2,
            log_dir: "/gone".into(),
            error: "KafkaStorageException".into(),
        }],
        sizes: vec![size],
    };
    let expected = json!({"brokers": [1, 2],
        "dirs": [{"broker": 1, "logDir": "/data"}, {"broker": 2, "logDir": "/gone"}],
        "failed": [{"broker": 2, "logDir": "/gone", "error": "KafkaStorageException"}],
        "sizes": [{"topic": "t", "partition": 3, "broker": 1, "logDir": "/data", "size": "9223372036854775807",
                   "sizeNumber": null, "offsetLag": "-1", "isFuture": true}]});
    assert_eq!(serde_json::from_str::<serde_json::Value>(&dirs.to_json()).unwrap(), expected);
}
