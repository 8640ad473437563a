//! The table of docs/inputs.md, held against what the readers say.

use podstripe::{
    api::{ParseRequest, parse},
    cluster::Rack,
    formats::{Document, Format},
};

use super::{example, files, tool_texts};

/// A text for each row of the table, by its first column.
fn samples() -> Vec<(&'static str, String)> {
    let plan = r#"{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1,2]}]}"#;
    let inline = [
        ("brokers as JSON, from podstripe or a client", r#"[{"id":1,"rack":"a","fenced":true}]"#),
        ("`kafka-broker-api-versions`, `kafka-cluster api-versions`", tool_texts::API_VERSIONS),
        ("an [inventory](#inventories) as CSV, TSV or YAML", "id,rack,fenced\n1,a,true"),
        ("`rpk cluster info`", tool_texts::RPK),
        (
            "`rpk cluster info --format json`",
            r#"{"cluster_name":"c","brokers":[{"id":1,"rack":"a"}],"topics":[{"name":"t"}]}"#,
        ),
        (
            "Cruise Control's `load?json=true`",
            r#"{"hosts":[],"brokers":[{"Broker":1,"Rack":"a","Host":"k"}]}"#,
        ),
        (
            "Confluent's REST API v3, brokers",
            r#"{"kind":"KafkaBrokerList","data":[{"broker_id":1,"port":9092,"rack":"a"}]}"#,
        ),
        (
            "franz-go's `kadm.Metadata` as JSON",
            r#"{"Controller":1,"Brokers":[{"NodeID":1,"Rack":"a"}],"Topics":{}}"#,
        ),
        ("ZooKeeper's `get /brokers/ids/ID` and `get /brokers/topics/NAME`", tool_texts::ZOOKEEPER),
        (
            "topics as JSON, from podstripe or a client",
            r#"[{"name":"t","partitions":[{"partition":0,"leader":1,"replicas":[1],"isr":[1]}]}]"#,
        ),
        ("kafka-ui's brokers", r#"[{"id":1,"host":"k","port":9092,"partitionsLeader":null}]"#),
        ("Redpanda Console's brokers", r#"[{"brokerId":1,"isController":true,"rack":"a"}]"#),
        ("AKHQ's nodes", r#"{"id":"c","nodes":[{"id":1,"host":"k","port":9092,"rack":"a"}]}"#),
        (
            "kafka-ui's topics",
            r#"{"name":"t","partitionCount":1,"partitions":[{"partition":0,"replicas":[{"broker":1,"inSync":true}]}]}"#,
        ),
        (
            "Redpanda Console's topic details",
            r#"{"topicName":"t","partitions":[{"id":0,"replicas":[1],"inSyncReplicas":[1],"leader":1,
                "partitionLogDirs":[{"brokerId":1,"partitionId":0,"size":5}]}]}"#,
        ),
        (
            "AKHQ's topics",
            r#"{"total":1,"results":[{"name":"t","partitions":[{"id":0,"nodes":[{"id":1,"inSyncReplicas":true}],
                "logDir":[{"brokerId":1,"path":"/d","topic":"t","partition":0,"size":5}]}]}]}"#,
        ),
        (
            "kafka-ui's log directories",
            r#"[{"name":"/d","topics":[{"name":"t","partitions":[{"broker":1,"partition":0,"size":5}]}]}]"#,
        ),
        (
            "Cruise Control's `kafka_cluster_state?json=true&verbose=true`",
            r#"{"KafkaPartitionState":{"other":[{"topic":"t","partition":0,"leader":1,"replicas":[1],"in-sync":[1]}]}}"#,
        ),
        ("topicctl's partitions", r#"[{"topic":"t","ID":0,"leader":1,"replicas":[1],"isr":[1]}]"#),
        ("a reassignment plan", plan),
        (
            "Cruise Control's proposals",
            r#"{"proposals":[{"topicPartition":"t-0","oldLeader":1,"oldReplicas":[1],"newReplicas":[2]}]}"#,
        ),
        (
            "a topicctl topic config, as JSON",
            r#"{"meta":{"name":"t"},"spec":{"placement":{"strategy":"static","staticAssignments":[[1]]}}}"#,
        ),
        ("`--replica-assignment` of `kafka-topics`", "1:2,2:1"),
        ("`--topics-to-move-json-file`", r#"{"topics":[{"topic":"t"}],"version":1}"#),
        ("`--broker-list`", "1,2"),
        (
            "Cruise Control's `brokerSets.json`",
            r#"{"brokerSets":[{"brokerSetId":"canary","brokerIds":[1]}]}"#,
        ),
    ];
    let kafkas = [
        ("a snapshot: `podstripe snapshot`", "snapshot.json"),
        ("`kafka-cluster list-endpoints --include-fenced-brokers`", "list-endpoints.txt"),
        ("`kcat -L`", "kcat.txt"),
        ("`kcat -L -J`", "kcat.json"),
        ("`kafka-topics --describe`", "describe.txt"),
        ("`kafka-reassign-partitions --list`", "list-running.txt"),
        ("`kafka-log-dirs --describe`", "log-dirs.txt"),
        ("`kafka-reassign-partitions --generate`", "generate.txt"),
        ("`kafka-reassign-partitions --execute`", "execute.txt"),
    ];
    let inline = inline.into_iter().map(|(row, text)| (row, text.to_owned()));
    inline.chain(kafkas.into_iter().map(|(row, file)| (row, example(file)))).collect()
}

/// Racks, fencing, ISR, sizes, count.
fn shown(read: &Document) -> [&'static str; 5] {
    let said = |is_shown: bool| if is_shown { "yes" } else { "no" };
    let brokers = read.content.brokers();
    let lacks_fenced = read.notes.iter().any(|note| note.code.name() == "FENCED_BROKERS_MISSING");
    let state = read.content.topics_as_they_stand();
    [
        brokers.map_or("", |brokers| said(brokers.iter().all(|broker| broker.rack != Rack::Unknown))),
        brokers.map_or("", |_| said(!lacks_fenced)),
        state.map_or("", |state| said(state.shows_isr())),
        read.content.log_dirs().map_or("", |_| "yes"),
        state.map_or("", |state| said(state.topics.iter().all(|topic| topic.partition_count.is_some()))),
    ]
}

#[test]
fn the_table_says_what_the_readers_say() {
    let page = files::read("docs/inputs.md");
    let rows: Vec<Vec<&str>> = page
        .lines()
        .skip_while(|line| *line != "## Formats")
        .take_while(|line| !line.starts_with("### "))
        .filter(|line| line.starts_with("| ") && !line.starts_with("| Input |"))
        .map(|line| line.trim_matches('|').split('|').map(str::trim).collect())
        .collect();
    let samples = samples();
    assert_eq!(rows.len(), samples.len());
    for (name, text) in samples {
        let row = rows.iter().find(|row| row[0] == name).unwrap_or_else(|| panic!("no row {name}"));
        let read = parse(&ParseRequest::new(&text)).unwrap_or_else(|error| panic!("{name}: {error}"));
        assert_eq!(row[1], format!("`{}`", read.format.name()), "{name}");
        assert_eq!(row[3..], shown(&read), "{name}");
    }
    for (name, _) in Format::readable() {
        assert!(rows.iter().any(|row| row[1] == format!("`{name}`")), "no row for {name}");
    }
}
