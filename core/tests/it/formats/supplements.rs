//! The outputs of `kafka-metadata-quorum` and `kafka-configs`, and other inputs that operators have at hand.

use podstripe::{
    analysis::FindingCode,
    api::{ClusterModel, ParseRequest, options::RolloutOptions, parse},
    cluster::Rack,
    formats::{Content, parse_brokers, read_document},
    state::Snapshot,
};

use super::example;

const STATUS: &str = "ClusterId:              MkU3OEVBNTcwNTJENDM2Qg
LeaderId:               2
LeaderEpoch:            1
HighWatermark:          5239
MaxFollowerLag:         0
MaxFollowerLagTimeMs:   0
CurrentVoters:          [1,2,3]
CurrentObservers:       []
";
const TOPICS: &str = "Topic: t\tPartitionCount: 1\tReplicationFactor: 3\tConfigs:
\tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\n";

fn snapshot(text: &str) -> Snapshot {
    match read_document("text", text, None, None).unwrap().content {
        Content::Snapshot(snapshot) => *snapshot,
        other => panic!("{other:?}"),
    }
}

fn configs(entity: &str, min_isr: u32) -> String {
    format!(
        "{entity} are:\n  min.insync.replicas={min_isr} sensitive=false synonyms={{X:min.insync.replicas=9}}\n"
    )
}

#[test]
fn the_quorum_is_read_from_either_output() {
    let records = r#"[{"id": 1, "endpoints": ["C://a:1"]}, {"id": 2, "directoryId": "x"}, {"id": 3}]"#;
    let table = |last: &str| {
        format!(
            "NodeId\tDirectoryId\tLogEndOffset\tLag\tLastFetchTimestamp\tLastCaughtUpTimestamp\tStatus\n\
             2\tAA\t90\t0\t9000\t9000\tLeader\n1\tAB\t90\t0\t8900\t8900\tFollower\n3\tAC\t{last}\tFollower\n\
             7\tAD\t0\t90\t-1\t-1\tObserver\n"
        )
    };
    for (text, lagging) in [
        (STATUS.into(), vec![]),
        (STATUS.replace("[1,2,3]", records).replace('\n', "\r\n"), vec![]),
        (STATUS.replace("Lag:         0", "Lag: 70").replace("Ms:   0", "Ms: 60000"), vec![1, 3]),
        (table("89\t1\t8800\t8800"), vec![]),
        (table("20\t70\t1000\t1000"), vec![3]),
        (format!("{STATUS}$ kafka-metadata-quorum.sh\n{}", table("20\t70\t8 ms ago\t9000 ms ago")), vec![3]),
    ] {
        let quorum = snapshot(&text).quorum.unwrap();
        assert_eq!(
            (quorum.voters, quorum.leader, quorum.lagging),
            (vec![1, 2, 3], Some(2), Some(lagging)),
            "{text}"
        );
    }
    let error = read_document("text", &STATUS.replace("[1,2,3]", "[1,2"), None, None).unwrap_err();
    assert!(error.message().contains("line 7: expected a complete list of voters"), "{error}");
}

#[test]
fn configs_and_the_quorum_settle_a_rollout_in_any_order() {
    let broker = configs("Default configs for brokers in the cluster", 1);
    let topic = configs("Dynamic configs for topic t", 2);
    let topics = TOPICS.replace("Topic: t", "Topic: __consumer_offsets") + TOPICS;
    let session = format!("$ kafka-configs.sh\n{broker}{topics}{STATUS}{topic}");
    for (inputs, steps) in [
        (vec![topics.as_str(), &broker, &STATUS.replace("[1,2,3]", "[9]")], 2),
        (vec![&topic, &broker, STATUS, &topics], 3),
        (vec![&session], 3),
    ] {
        let model = ClusterModel::load(["1,2,3"].into_iter().chain(inputs)).unwrap();
        let order =
            model.rollout(&RolloutOptions::default().rule(podstripe::analysis::GroupRule::Exact)).unwrap();
        assert_eq!((order.steps.len(), order.findings), (steps, vec![]));
    }
}

#[test]
fn a_default_of_one_needs_the_configs_of_the_topics() {
    let (kcat, broker) = (example("kcat.txt"), configs("Default configs for brokers in the cluster", 1));
    let topics = "Dynamic configs for topic orders are:\nDynamic configs for topic pay-ments.v1 are:\n";
    let is_unknown = |inputs: &[&str]| {
        let order =
            ClusterModel::load(inputs.iter().copied()).unwrap().rollout(&RolloutOptions::default()).unwrap();
        order.findings.iter().any(|it| it.code == FindingCode::MinIsrUnknown)
    };
    assert!(is_unknown(&[&kcat, &broker]) && is_unknown(&[&format!("{kcat}{broker}")]));
    assert!(!is_unknown(&[&broker, topics, &kcat]) && !is_unknown(&[&format!("{kcat}{broker}{topics}")]));
}

#[test]
fn a_quorum_that_is_cut_off_or_contradicted_is_named() {
    let cut = STATUS.split("MaxFollowerLag:").next().unwrap();
    let error = ClusterModel::load([TOPICS, cut]).unwrap_err();
    assert!(error.message().ends_with("expected its line CurrentVoters"), "{error}");
    let model = ClusterModel::load(["1,2,3", TOPICS, STATUS, &STATUS.replace("[1,2,3]", "[1,2,4]")]).unwrap();
    let findings = model.rollout(&RolloutOptions::default()).unwrap().findings;
    assert!(
        findings.iter().any(|it| it.code == FindingCode::InputsConflict && it.message.contains("voters")),
        "{findings:?}"
    );
}

#[test]
fn parts_that_are_not_used_are_named() {
    let endpoints = example("list-endpoints.txt");
    let codes = |text: &str| -> Vec<_> {
        read_document("", text, None, None).unwrap().notes.iter().map(|it| it.code).collect()
    };
    assert!(
        codes(&format!("{TOPICS}{}", configs("All configs for topic gone", 2)))
            .contains(&FindingCode::LinesSkipped)
    );
    assert!(
        codes(&format!("Feature: metadata.version\n{endpoints}{TOPICS}"))
            .contains(&FindingCode::LinesSkipped)
    );
    assert!(!codes(&format!("$ kafka-cluster.sh\n{endpoints}{TOPICS}")).contains(&FindingCode::LinesSkipped));
    let read = parse_brokers("brokers", &format!("{endpoints}{TOPICS}{}", example("generate.txt"))).unwrap();
    assert!(read.notes.last().unwrap().message.starts_with("only the brokers of this input were read"));
}

#[test]
fn the_prefix_of_a_log_is_ignored() {
    for name in
        ["describe.txt", "kcat.txt", "kcat.json", "log-dirs.txt", "generate.txt", "list-endpoints.txt"]
    {
        let text = example(name);
        for prefix in [
            "kafka-1  | ",
            "[pod/tools-0/main] ",
            "[pod/tools-0/main] 2026-12-01T10:00:00.123456789Z ",
            "2026-12-01T10:00:00.1Z stdout F ",
            "Dec 01 10:00:00 k1 sh[77]: ",
            "2026-12-01T10:00:00+0100 k1 kafka-topics.sh[77]: ",
        ] {
            let logged: String = text.split_inclusive('\n').flat_map(|line| [prefix, line]).collect();
            assert_eq!(
                parse(&ParseRequest::new(&logged)),
                parse(&ParseRequest::new(&text)),
                "{prefix}{name}"
            );
        }
    }
    let table = parse_brokers("brokers", "rack | id\na | 1\nb | 2\n").unwrap().brokers;
    assert_eq!(table[1].rack.name(), Some("b"));
}

#[test]
fn brokers_may_be_a_list_of_ids() {
    for text in ["1,2,3", "1\r\n2\r\n3\r\n", "1 2 3", "[1, 2, 3]"] {
        let brokers = parse_brokers("brokers", text).unwrap().brokers;
        let read: Vec<_> = brokers.into_iter().map(|broker| (broker.id, broker.rack)).collect();
        assert_eq!(read, [1, 2, 3].map(|id| (id, Rack::Unknown)), "{text}");
    }
}

#[test]
fn an_escape_in_the_version_key_changes_nothing() {
    let text = example("snapshot.json");
    let summary = |text: &str| ClusterModel::load([text]).unwrap().summary();
    assert!(summary(&text).sizes > 0);
    assert_eq!(summary(&text.replace("podstripeSnapshot", r"podstripe\u0053napshot")), summary(&text));
}

#[test]
fn a_damaged_heading_is_an_error_instead_of_giving_its_configs_to_another_topic() {
    let text = "Dynamic configs for topic a are:\nDynamic configs for topic b are: (cut)\n  \
                min.insync.replicas=3 sensitive=false synonyms={}\n";
    let error = ClusterModel::load([text]).unwrap_err();
    assert!(error.message().contains("line 2: expected a heading of kafka-configs"), "{error}");
}
