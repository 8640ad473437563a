//! A snapshot: what clients say of a cluster, as one document that every report takes.

use podstripe::{
    ErrorCode,
    api::{AuditRequest, ImpactRequest, SnapshotRequest, audit, impact, snapshot},
    formats::{Content, read_document},
    state::{Fact, Snapshot},
    value::Value,
};
use serde_json::{Value as Json, json};

/// What kafka-python gives of three brokers, one of them down, and of two topics, one of which moves.
fn clients_answers() -> Json {
    json!({
        "clusterId": "MkU3OEVBNTcwNTJENDM2Qg",
        "metadataVersion": 33,
        "brokers": [
            {"broker_id": 3, "host": "k3", "port": 9092, "rack": "c", "is_fenced": true},
            {"broker_id": 1, "host": "k1", "port": 9092, "rack": "a", "is_fenced": false},
            {"broker_id": 2, "host": "k2", "port": 9092, "rack": "b", "is_fenced": false},
        ],
        "topics": [
            {"error_code": 0, "name": "payments", "topic_id": "0d399bdc-6c58-4f21-badf-7f37c100e87c", "is_internal": false,
             "partitions": [{"error_code": 0, "partition_index": 0, "leader_id": 2, "leader_epoch": 0,
                "replica_nodes": [1, 2], "isr_nodes": [2], "offline_replicas": []}]},
            {"error_code": 0, "name": "orders", "topic_id": "06f347d7-f7aa-42b3-bb3d-edb509ae474e", "is_internal": false,
             "partitions": [{"error_code": 0, "partition_index": 0, "leader_id": 1, "leader_epoch": 0,
                "replica_nodes": [1, 2], "isr_nodes": [1, 2], "offline_replicas": []}]},
        ],
        "topicNames": ["orders", "payments"],
        "configs": {
            "orders": {"min.insync.replicas": {"value": "1", "config_source": "DEFAULT_CONFIG"}},
            "payments": {"min.insync.replicas": {"value": "2", "config_source": "DYNAMIC_TOPIC_CONFIG"}},
        },
        "reassignments": [
            {"topic": "payments", "partition": 0, "replicas": [1, 2], "adding_replicas": [1], "removing_replicas": []},
        ],
        "logDirs": [{"broker": 1, "log_dirs": [{"error_code": 0, "log_dir": "/data", "is_cordoned": true, "topics": [
            {"name": "orders", "partitions": [
                {"partition_index": 0, "partition_size": 700, "offset_lag": 0, "is_future_key": false}]},
        ]}]}],
        "groups": [{"id": "billing", "type": "consumer", "topics": ["payments", "orders", "orders"]}],
        "unknown": [],
    })
}

fn request(data: Json) -> Result<SnapshotRequest, podstripe::Error> {
    SnapshotRequest::from_value(&serde_json::from_value::<Value>(data).unwrap())
}

fn taken(data: Json) -> String {
    snapshot(&request(data).unwrap())
}

fn read(text: &str) -> Snapshot {
    match read_document("text", text, None, None).unwrap().content {
        Content::Snapshot(snapshot) => *snapshot,
        other => panic!("{}", other.what()),
    }
}

const WHOLE: &str = concat!(
    r#"{"podstripeSnapshot":1,"clusterId":"MkU3OEVBNTcwNTJENDM2Qg","kafkaVersion":"4.4","#,
    r#""brokers":[{"id":1,"rack":"a","pod":null,"fenced":false,"inControlledShutdown":false,"cordoned":true},"#,
    r#"{"id":2,"rack":"b","pod":null,"fenced":false,"inControlledShutdown":false,"cordoned":false},"#,
    r#"{"id":3,"rack":"c","pod":null,"fenced":true,"inControlledShutdown":false,"cordoned":false}],"#,
    r#""topics":[{"name":"orders","topicId":"BvNH1_eqQrO7Pe21Ca5HTg","configs":{"min.insync.replicas":"1"},"#,
    r#""partitions":[{"partition":0,"leader":1,"replicas":[1,2],"isr":[1,2]}]},"#,
    r#"{"name":"payments","topicId":"DTmb3GxYTyG63383wQDofA","configs":{"min.insync.replicas":"2"},"#,
    r#""partitions":[{"partition":0,"leader":2,"replicas":[1,2],"isr":[2],"adding":[1]}]}],"#,
    r#""logDirs":{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/data","error":null,"partitions":["#,
    r#"{"partition":"orders-0","size":700,"offsetLag":0,"isFuture":false}]}]}]},"#,
    r#""groups":[{"id":"billing","topics":["orders","payments"],"type":"consumer","clientRack":false}],"unknown":[]}"#,
);

#[test]
fn it_has_one_order_and_one_spelling_whatever_the_client_has() {
    assert_eq!(taken(clients_answers()), WHOLE);
}

#[test]
fn it_is_read_as_it_was_written() {
    assert_eq!(snapshot(&SnapshotRequest::new(read(WHOLE))), WHOLE);
}

#[test]
fn every_input_of_a_report_takes_its_own_part() {
    let text = Value::Text(WHOLE.into());
    let plan = r#"{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1,3]}]}"#;
    let fields = [
        ("brokers", text.clone()),
        ("current", text.clone()),
        ("plan", Value::Text(plan.into())),
        ("logDirs", text.clone()),
        ("groups", text.clone()),
        ("kafkaVersion", text),
    ];
    let fields = fields.map(|(name, value)| (name.into(), value)).into();
    let request = ImpactRequest::from_value(&Value::Map(fields)).unwrap();
    assert_eq!(request.cluster.cluster.brokers().len(), 3);
    assert_eq!(request.log_dirs.sizes[0].size, 700);
    assert_eq!(request.groups[0].topics, ["orders", "payments"]);
    assert_eq!(format!("{}", request.kafka_version), "4.4");
    assert_eq!(impact(&request).unwrap().moves.replica_adds, 1);
}

#[test]
fn what_could_not_be_read_is_said_by_the_reports_that_need_it() {
    let mut answers = clients_answers();
    answers["unknown"] = json!([
        {"what": "reassignments", "why": "not authorized"},
        {"what": "groups", "why": "broker 2: not authorized"},
    ]);
    answers["topicNames"] = json!(["orders", "payments", "secret"]);
    answers["configs"]["payments"] = json!({});
    let text = Value::Text(taken(answers));
    let fields = vec![("brokers".into(), text.clone()), ("current".into(), text)];
    let found = audit(&AuditRequest::from_value(&Value::Map(fields)).unwrap()).unwrap();
    let notes: Vec<&str> = found
        .notes
        .iter()
        .filter(|note| note.code.name() == "NOT_READ")
        .map(|note| note.message.as_str())
        .collect();
    assert_eq!(
        notes,
        [
            "not read from the cluster: topics that this user may not describe: 1 topic: secret",
            "not read from the cluster: topic configs, such as min.insync.replicas: 1 topic: payments",
            "not read from the cluster: reassignments in progress: not authorized",
        ]
    );
}

#[test]
fn a_part_that_is_missing_is_refused_with_the_reason() {
    let answers = json!({"brokers": [{"id": 1}], "unknown": [{"what": "topics", "why": "not authorized"}]});
    let text = Value::Text(taken(answers));
    let fields = vec![("brokers".into(), text.clone()), ("current".into(), text)];
    let error = AuditRequest::from_value(&Value::Map(fields)).unwrap_err();
    assert_eq!(error.code(), ErrorCode::UnexpectedFormat);
    assert_eq!(error.to_string(), "current: the snapshot has no topics: not authorized");
}

#[test]
fn topics_without_partitions_are_left_out_and_named() {
    let answers = json!({"topics": [{"error_code": 29, "name": "secret", "partitions": []}]});
    let read = read(&taken(answers));
    assert_eq!(read.topics.unwrap().topics, []);
    assert_eq!((read.unknown[0].what, read.unknown[0].why.as_str()), (Fact::Topics, "1 topic: secret"));
}

#[test]
fn other_names_tell_the_same_cluster() {
    let mut answers = clients_answers();
    answers["unknown"] = json!([{"what": "logDirs", "why": "k2.example.org: connection refused"}]);
    answers["redact"] = json!(true);
    let text = taken(answers);
    for name in ["orders", "payments", "billing", "/data", "example", "MkU3", "BvNH"] {
        assert!(!text.contains(name), "{name} in {text}");
    }
    let read = read(&text);
    let topics = read.topics.unwrap().topics;
    assert_eq!((topics[0].name.as_str(), topics[1].name.as_str()), ("topic-1", "topic-2"));
    assert_eq!(read.log_dirs.unwrap().sizes[0].topic, "topic-1");
    assert_eq!(read.groups.unwrap()[0].topics, ["topic-1", "topic-2"]);
}

#[test]
fn kafkas_own_topics_keep_their_names() {
    let topic =
        json!({"name": "__consumer_offsets", "partitions": [{"partition": 0, "leader": 1, "replicas": [1]}]});
    let text = taken(json!({"topics": [topic], "redact": true}));
    assert!(text.contains("__consumer_offsets"));
}

#[test]
fn what_is_wrong_is_named() {
    for (text, message) in [
        (r#"{"podstripeSnapshot": 7}"#, "text.podstripeSnapshot: expected version 1, 2, 3, 4, 5 or 6, got 7"),
        (
            r#"{"podstripeSnapshot": 3, "settings": {}}"#,
            "text.settings.rules: missing; expected a list of rules",
        ),
        (r#"{"podstripeSnapshot": 1, "topic": []}"#, "text.topic: unknown field of a snapshot"),
        (r#"{"podstripeSnapshot": 1, "topics": 3}"#, "text.topics: expected a list of topics, got 3"),
        (
            r#"{"podstripeSnapshot": 1, "groups": [], "groups": []}"#,
            "text.groups: given twice; expected it once",
        ),
    ] {
        assert_eq!(read_document("text", text, None, None).unwrap_err().to_string(), message);
    }
}
