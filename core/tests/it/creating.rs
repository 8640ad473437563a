//! Creates topics through the typed interface. The Python tests cover the behaviour in detail.

use podstripe::{
    ErrorCode,
    analysis::FindingCode,
    api::{
        ClusterModel, PlaceRequest, TopicRequest,
        options::{PlaceOptions, ValidateOptions},
    },
    cluster::Broker,
    execute::SavedPlan,
    formats::parse_topics_files,
    state::DesiredTopic,
    value::{ToJson as _, Value},
};

use crate::support::{calls::file, files::read};

#[test]
fn desired_topics_keep_their_configs_until_they_exist() {
    let cluster = ClusterModel::load([file("snapshot.json").as_str()]).unwrap();
    let text = read("examples/data/topics/strimzi.yaml");
    let mut desired = parse_topics_files(&[("strimzi.yaml", &text)], &mut Vec::new()).unwrap();
    desired.push(DesiredTopic::new("strict").with_partitions(1).with_config("min.insync.replicas", "0"));
    let options =
        PlaceOptions::default().desired(desired).default_replication_factor(3).balance(true).seed(1);
    let placed = cluster.place(&options).unwrap();
    let (plan, details) = (placed.to_plan(), placed.details());
    assert_eq!((placed.algorithm_name(), plan.entries.len()), ("balanced", 16));

    let checked = cluster.validate(&plan, &ValidateOptions::default().details(details.clone())).unwrap();
    assert_eq!((checked.counts.error, checked.findings[0].code), (1, FindingCode::CreationRejected));
    let saved = SavedPlan::creating(plan.clone()).unwrap().with_details(&details).unwrap().to_json();
    assert!(saved.contains(r#""prices":{"cleanup.policy":"compact,delete""#), "{saved}");

    let again = cluster.after_with(&plan, &details).unwrap().place(&options).unwrap();
    // Only the topic that Kafka would reject is still missing.
    assert_eq!(again.topics.iter().map(|topic| topic.name.as_str()).collect::<Vec<_>>(), ["strict"]);
    assert!(again.warnings.iter().any(|it| it.code == FindingCode::ChangeRejected), "{:?}", again.warnings);
}

#[test]
fn a_request_for_kafkas_placer_rejects_what_it_cannot_hold() {
    let topic = r#""name": "t", "partitions": 1, "replicationFactor": 1"#;
    for fields in [
        format!(r#""topics": [{{{topic}}}], "balance": true"#),
        format!(r#""topics": [{{{topic}, "configs": {{"x": 1}}}}]"#),
    ] {
        let request =
            Value::from_json("", &format!(r#"{{"brokers": [{{"id": 1}}], "seed": 1, {fields}}}"#)).unwrap();
        assert!(
            PlaceRequest::from_value(&request).is_err() && PlaceRequest::from_input(&request).is_err(),
            "{fields}"
        );
    }
}

#[test]
fn the_warnings_of_a_placement_have_its_errors() {
    let cluster = ClusterModel::load([file("cluster.json").as_str()]).unwrap();
    let options =
        PlaceOptions::default().topics([TopicRequest::new("new", 1, 3)]).max_disk_percent(1).seed(1);
    let warning = &cluster.place(&options).unwrap().warnings[0];
    assert_eq!(
        (warning.code, warning.severity),
        (FindingCode::DiskFull, podstripe::analysis::Severity::Error)
    );
}

#[test]
fn brokers_and_pods_as_values_equal_those_as_text() {
    let typed = ClusterModel::from_brokers((1..=3).map(Broker::new)).unwrap();
    let typed = typed.with_pod("stable", [1, 2]).unwrap().with_pod("canary", [3]).unwrap();
    let read = ClusterModel::load([r#"[{"id": 1}, {"id": 2}, {"id": 3}]"#]).unwrap();
    assert_eq!(typed.brokers(), read.with_pods(r#"{"stable": [1, 2], "canary": [3]}"#).unwrap().brokers());
    assert_eq!(typed.clone().with_pod("canary", [4]).unwrap_err().code(), ErrorCode::BrokerIdNotRegistered);
    assert_eq!(typed.with_pod("canary", [1]).unwrap_err().code(), ErrorCode::InvalidRequest);
    let twice = ClusterModel::from_brokers([1, 1].map(Broker::new));
    assert_eq!(twice.unwrap_err().code(), ErrorCode::InvalidRequest);
}

#[test]
fn a_desired_topic_may_bring_its_own_lists() {
    let request = Value::from_json("request", r#"{"inputs": [[1, 2, 3]]}"#).unwrap();
    let cluster = ClusterModel::from_value(&request).unwrap().with_rack_aware(false);
    let topic = DesiredTopic::new("t").with_replica_assignment(vec![vec![3, 1], vec![3, 2]]);
    let place = |topic| cluster.place(&PlaceOptions::default().seed(1).desired([topic]));
    assert_eq!(place(topic.clone()).unwrap().to_replica_assignment(None).unwrap(), "3:1,3:2");
    let error = place(topic.with_partitions(3)).unwrap_err();
    assert!(error.message().contains("partition count of 2, but the topic states 3"), "{error}");
}
