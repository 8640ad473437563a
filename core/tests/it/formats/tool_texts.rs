//! What tools other than Kafka's print of brokers and topics, and one of Kafka's that shows racks.

use podstripe::{
    Error, ErrorCode,
    api::{ParseRequest, parse},
    cluster::{Broker, Rack},
    formats::{BrokersText, Document, Format, parse_brokers},
    state::{Leader, TopicState},
};

fn brokers(text: &str) -> BrokersText {
    parse_brokers("brokers", text).unwrap()
}

fn refused(text: &str) -> Error {
    parse_brokers("brokers", text).unwrap_err()
}

fn document(text: &str) -> Document {
    parse(&ParseRequest::new(text)).unwrap()
}

fn topics(document: &Document) -> &[TopicState] {
    &document.content.topics_as_they_stand().unwrap().topics
}

fn codes(read: &BrokersText) -> Vec<&str> {
    read.notes.iter().map(|note| note.code.name()).collect()
}

fn in_rack(id: i32, rack: &str) -> Broker {
    Broker::new(id).with_rack(rack)
}

fn without_rack(id: i32) -> Broker {
    Broker { rack: Rack::None, ..Broker::new(id) }
}

pub(crate) const API_VERSIONS: &str = include_str!("../../../../examples/data/other-tools/api-versions.txt");

#[test]
fn kafka_broker_api_versions_shows_racks() {
    let read = brokers(API_VERSIONS);
    assert_eq!(read.brokers, [in_rack(1, "a"), in_rack(2, "row 2, left"), without_rack(3)]);
    assert_eq!(codes(&read), ["FENCED_BROKERS_MISSING", "NULL_RACK"]);
    assert_eq!(document(API_VERSIONS).format, Format::ApiVersions);

    let noisy =
        format!("[2030-01-01 00:12:27,203] WARN [AdminClient] slow\n{}", API_VERSIONS.replace('\n', "\r\n"));
    assert_eq!(brokers(&noisy).brokers, read.brokers);
    assert_eq!(codes(&brokers(&noisy))[0], "LINES_SKIPPED");
}

#[test]
fn a_controllers_api_versions_are_refused() {
    let text =
        "kc1.test:9093 (id: 1000 rack: null isFenced: false) -> (\n\tFetch(1): 4 to 17 [usable: 17]\n)\n";
    let message =
        "brokers: line 1: this node does not accept records, so it is a controller; expected brokers";
    assert_eq!(refused(text).message(), message);
    let twice = refused(&API_VERSIONS.replace("id: 2", "id: 1"));
    assert_eq!(twice.message(), "brokers: line 5: broker 1 is given twice, first in line 1");
}

pub(crate) const RPK: &str = include_str!("../../../../examples/data/other-tools/rpk-cluster-info.txt");

#[test]
fn rpk_cluster_info_shows_brokers() {
    let read = brokers(RPK);
    assert_eq!(read.brokers, [in_rack(0, "a"), in_rack(1, "row 2"), without_rack(2)]);
    assert_eq!(codes(&read), ["FENCED_BROKERS_MISSING"]);
    assert_eq!(document(RPK).format, Format::RpkClusterInfo);
    // There is a column for racks if any broker has one.
    assert_eq!(brokers("ID    HOST  PORT\n7*    k     9092\n").brokers, [without_rack(7)]);
    let message = "brokers: line 2: expected id, host and port";
    assert_eq!(refused("ID HOST PORT\n7 k 9092 a\n").message(), message);
}

#[test]
fn other_tools_list_brokers_in_json() {
    let expected = [in_rack(1, "a"), without_rack(2)];
    for text in [
        r#"{"kind":"KafkaBrokerList","metadata":{"next":null},"data":[
            {"kind":"KafkaBroker","cluster_id":"c","broker_id":1,"host":"k1","port":9092,"rack":"a"},
            {"kind":"KafkaBroker","cluster_id":"c","broker_id":2,"host":"k2","port":9092,"rack":null}]}"#,
        r#"{"cluster_name":"c","controller_id":1,"brokers":[{"id":1,"host":"k1","port":9092,"rack":"a"},
            {"id":2,"host":"k2","port":9092}],"topics":[{"name":"t","partitions":[]}]}"#,
        r#"{"Cluster":"c","Controller":1,"Brokers":[{"NodeID":1,"Port":9092,"Host":"k1","Rack":"a"},
            {"NodeID":2,"Port":9092,"Host":"k2","Rack":null}],"Topics":{}}"#,
    ] {
        let read = brokers(text);
        assert_eq!(read.brokers, expected, "{text}");
        assert_eq!(codes(&read), ["FENCED_BROKERS_MISSING"], "{text}");
        assert_eq!(document(text).format, Format::Brokers, "{text}");
    }
    // Confluent's cloud shows no racks.
    let read = brokers(r#"{"kind":"KafkaBrokerList","data":[{"broker_id":1,"host":"k1","port":9092}]}"#);
    assert_eq!(read.brokers, [Broker::new(1)]);
    assert_eq!(codes(&read), ["FENCED_BROKERS_MISSING", "RACKS_UNKNOWN"]);
}

#[test]
fn cruise_controls_load_shows_brokers() {
    let text = include_str!("../../../../examples/data/other-tools/cruise-control-load.json");
    let read = brokers(text);
    // A broker without a rack is shown with its host for one.
    assert_eq!(read.brokers, [in_rack(1, "a"), without_rack(2), Broker { fenced: true, ..in_rack(3, "c") }]);
    assert_eq!(codes(&read), ["FENCED_BROKERS_MISSING", "NULL_RACK"]);
    // Older releases show no racks.
    let read =
        brokers(r#"{"hosts":[],"brokers":[{"Broker":1,"BrokerState":"ALIVE","Host":"k"}],"version":1}"#);
    assert_eq!(read.brokers, [Broker::new(1)]);
    assert_eq!(codes(&read), ["FENCED_BROKERS_MISSING", "RACKS_UNKNOWN"]);
}

const STATE: &str = r#"{"KafkaPartitionState":{"offline":[],"with-offline-replicas":[ROW],"urp":[ROW],"under-min-isr":[],
    "other":[{"topic":"orders","partition":0,"leader":1,"replicas":[1,2],"in-sync":[2,1],"out-of-sync":[],"offline":[]}]},
    "KafkaBrokerState":{"IsController":{"1":true}},"version":1}"#;
const ROW: &str = r#"{"topic":"orders","partition":1,"leader":2,"replicas":[2,3],"in-sync":[2],"out-of-sync":[3],"offline":[3],"min-isr":1}"#;

#[test]
fn cruise_controls_state_shows_topics() {
    let read = document(&STATE.replace("ROW", ROW));
    assert_eq!(read.format, Format::CruiseControlState);
    assert_eq!(read.notes, []);
    let [orders] = topics(&read) else { panic!("{read:?}") };
    assert!(orders.shows_all_partitions());
    assert_eq!(orders.partitions[1].leader, Leader::Broker(2));
    assert_eq!(orders.partitions[1].isr.as_deref(), Some([2].as_slice()));

    // Without verbose=true there are only partitions with a fault.
    let partial = STATE.replace("ROW", ROW).replace("\"other\"", "\"urp2\"");
    let partial = document(&partial);
    assert!(topics(&partial)[0].partial);
    assert_eq!(partial.notes[0].code.name(), "PARTITIONS_MISSING");

    let differs = STATE.replacen("ROW", ROW, 1).replace("ROW", &ROW.replace("\"leader\":2", "\"leader\":3"));
    let error = parse(&ParseRequest::new(&differs)).unwrap_err();
    let message = "text.KafkaPartitionState: partition orders-1 is listed twice; expected it once";
    assert_eq!(error.message(), message);
}

pub(crate) const ZOOKEEPER: &str = include_str!("../../../../examples/data/other-tools/zookeeper.txt");

#[test]
fn zookeepers_nodes_are_read_by_the_commands_that_printed_them() {
    let read = document(ZOOKEEPER);
    assert_eq!(read.format, Format::ZooKeeper);
    assert_eq!(read.content.brokers().unwrap(), [in_rack(1, "a"), without_rack(2)]);
    let [orders] = topics(&read) else { panic!("{read:?}") };
    assert_eq!((orders.name.as_str(), orders.id.as_deref()), ("orders", Some("Zk3vP0mWQm2l4nC7dT1aRg")));
    assert_eq!(
        (&*orders.partitions[0].adding, &*orders.partitions[0].removing),
        ([4].as_slice(), [2].as_slice())
    );
    assert_eq!((orders.partitions[1].leader, &orders.partitions[1].isr), (Leader::Unknown, &None));
    let codes: Vec<&str> = read.notes.iter().map(|note| note.code.name()).collect();
    assert_eq!(codes, ["FENCED_BROKERS_MISSING", "REASSIGNMENT_IN_FLIGHT"]);
    assert_eq!(brokers(ZOOKEEPER).brokers.len(), 2);
}

#[test]
fn a_node_of_zookeeper_without_its_name_says_what_is_missing() {
    for text in [
        r#"{"removing_replicas":{},"partitions":{"0":[1,2,3]},"topic_id":"x","adding_replicas":{},"version":3}"#,
        r#"{"version":1,"partitions":{"1":[2],"0":[1]}}"#,
        r#"{"listener_security_protocol_map":{},"host":"k","version":5}"#,
    ] {
        let message = "line 1: a ZooKeeper node does not contain its own name; put the command that printed it above it, get \
                       /brokers/ids/ID or get /brokers/topics/NAME";
        assert_eq!(refused(text).message(), format!("brokers: {message}"));
        assert_eq!(parse(&ParseRequest::new(text)).unwrap_err().message(), format!("text: {message}"));
    }
    let twice = format!("{ZOOKEEPER}{ZOOKEEPER}");
    assert_eq!(refused(&twice).message(), "brokers: line 10: /brokers/ids/1 is given twice");
}

#[test]
fn one_topic_of_a_console_or_a_client_is_read() {
    let console = r#"{"topicName":"orders","partitions":[{"id":0,"replicas":[1,2],"offlineReplicas":null,
        "inSyncReplicas":[1],"leader":1,"waterMarkLow":0,"partitionLogDirs":[{"brokerId":1,"partitionId":0,"size":12}]}]}"#;
    let kafka_ui = r#"{"name":"orders","internal":false,"partitions":[{"partition":0,"leader":1,"replicas":[
        {"broker":1,"leader":true,"inSync":true},{"broker":2,"leader":false,"inSync":false}],"offsetMax":7}],
        "partitionCount":1,"replicationFactor":2,"replicas":2,"inSyncReplicas":1}"#;
    for text in [console, kafka_ui] {
        let read = document(text);
        let [orders] = topics(&read) else { panic!("{read:?}") };
        assert_eq!((orders.name.as_str(), read.format), ("orders", Format::State));
        let partition = &orders.partitions[0];
        assert_eq!((partition.leader, &*partition.replicas), (Leader::Broker(1), [1, 2].as_slice()));
        assert_eq!(partition.isr.as_deref(), Some([1].as_slice()));
    }
    let failed = console.replace(
        "\"partitions\":[",
        "\"partitions\":[{\"id\":1,\"partitionError\":\"x\",\"replicas\":null,\"leader\":0},",
    );
    let read = document(&failed);
    assert!(topics(&read)[0].partial);
    assert_eq!(topics(&read)[0].partitions.len(), 1);
    let [filtered, left_out, partial] = read.notes.as_slice() else { panic!("{:?}", read.notes) };
    assert_eq!(filtered.code.name(), "TOPICS_FILTERED");
    assert_eq!(left_out.message, "1 partition left out, with an error in place of replicas");
    assert_eq!(partial.code.name(), "PARTIAL_VIEW");
}

#[test]
fn tools_that_sort_replicas_are_named() {
    let rest = "a topic list from Confluent's REST API, which shows the replicas of one partition at a time";
    for (text, kind) in [
        (
            "PARTITION  LEADER  EPOCH  REPLICAS\n0          1       2      [0 1 2]\n",
            "the output of rpk topic describe, ",
        ),
        (
            r#"[{"summary":{"name":"t"},"configs":[],"partitions":[{"partition":0}]}]"#,
            "the output of rpk topic describe, ",
        ),
        (
            r#"{"Name":"t","Partitions":[{"ID":0,"oldestOffset":0,"Replicas":[1,2]}]}"#,
            "a topic list from kafkactl, ",
        ),
        (
            r#"{"t":{"Topic":"t","ID":"","Partitions":{"0":{"Replicas":[1]}}}}"#,
            "a topic list from franz-go, ",
        ),
        (r#"{"kind":"KafkaPartitionList","data":[{"topic_name":"t","partition_id":0}]}"#, rest),
        (r#"{"kind":"KafkaReplicaList","data":[{"broker_id":1,"partition_id":0}]}"#, rest),
    ] {
        let error = parse(&ParseRequest::new(text)).unwrap_err();
        assert_eq!(error.code(), ErrorCode::UnexpectedFormat, "{text}");
        assert!(error.message().starts_with(&format!("text: this is {kind}")), "{error}");
    }
}

#[test]
fn a_table_of_endpoints_with_pods_is_read() {
    let table = "ID HOST PORT RACK POD STATE ENDPOINT_TYPE\n1 k1 9092 a canary unfenced broker\n2 k2 9092 null null fenced broker\n";
    let expected = [in_rack(1, "a").with_pod("canary"), Broker { fenced: true, ..without_rack(2) }];
    assert_eq!(brokers(table).brokers, expected);
    let message = "brokers: line 2: expected one word for the rack and one for the pod, null for none, got \"row 2 canary\"";
    assert_eq!(refused(&table.replace(" a canary", " row 2 canary")).message(), message);
}

#[test]
fn a_clients_node_may_have_a_pod() {
    let text = r#"{"clusterId":"c","nodes":[{"id":1,"idString":"1","host":"k","port":9092,"rack":"a","pod":"canary","isFenced":false}]}"#;
    assert_eq!(brokers(text).brokers, [in_rack(1, "a").with_pod("canary")]);
}
