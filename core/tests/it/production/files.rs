use podstripe::limits::MAX_TOPICS;
use serde_json::{Value, json};

use super::{brokers, call, column, has_code, topics, try_call};

#[test]
fn spreadsheets_read_like_json() {
    let expected =
        call("readBrokers", json!([{"id": 1, "rack": "a 1", "pod": "canary"}, {"id": 2, "rack": "b"}]));
    for table in [
        "id,rack,pod\n1,a 1,canary\n2,b,",
        "\u{feff}[prod] Brokers;;\r\n;;\r\nBroker ID;RACK;Pod\r\n1,0;a 1;canary\r\n;;\r\n2;b\r\n",
        "\tpod\tnode.id\tAvailability Zone\n\tcanary\t1\ta 1\n\n\t\t2\tb\n",
        "\"id\", \"rack\", pod,notes\n# first\n1, \"a 1\" , canary,\"new, see\n{ticket}\"\n2,b,,\n",
        "sep=|\nid|broker_id|rack|pod\n7|1|a 1|canary\n8|2|b|\n",
    ] {
        assert_eq!(call("readBrokers", json!(table))["brokers"], expected["brokers"], "{table}");
        assert_eq!(call("parse", json!({"text": table}))["brokers"], expected["brokers"], "{table}");
        let mapped = try_call("readBrokers", &[brokers(2), json!({"racks": table, "pods": table})]).unwrap();
        assert_eq!(mapped["brokers"], expected["brokers"], "{table}");
    }
}

#[test]
fn ambiguous_inventories_are_rejected() {
    for (text, message) in [
        ("Title\r\nid,rack\r\n1,a\r\n\r\n1,b", "line 5: broker 1 is given twice"),
        ("id;rack\n1.000;a", "line 2: expected the broker's id"),
        ("id,rack\n,a", "line 2: expected the broker's id"),
        ("id,rack\n1,a,b", "line 2: the row has more cells"),
        ("id,rack\n1,\"a\n2,b", "line 2: a name spans several lines"),
        ("id,rack\n1,#N/A", "line 2: expected a name"),
        ("id,rack\n0,a\n#N/A,b", "line 3: expected the broker's id"),
        ("id,rack\n0,a\n#VALUE!,b", "line 3: expected the broker's id"),
        ("id,pod,Pod\n1,a,b", "appears twice"),
        ("- id: 1\n  id: 2", "line 2: not valid YAML"),
        (r#"{"NodeInfoList": [], "NextToken": "a"}"#, "one page of a longer"),
    ] {
        let error = try_call("readBrokers", &[json!(text)]).unwrap_err();
        assert!(error.contains(message), "{error}");
    }
}

#[test]
fn a_table_of_pods_with_an_unknown_heading_names_the_missing_column() {
    let arguments = [json!("id,rack\n0,a"), json!({"pods": "broker,group\n0,stable"})];
    let error = try_call("readBrokers", &arguments).unwrap_err();
    // The error does not repeat the line, which may hold a secret.
    assert_eq!(error, "pods: expected a header with a broker column and a pod column");
}

#[test]
fn msk_nodes_and_strimzi_pools() {
    let nodes = r#"{"NodeInfoList": [{"BrokerNodeInfo": {"BrokerId": 10.0}}, {"BrokerNodeInfo": {"BrokerId": 2}}, {"NodeType": "CONTROLLER"}]}"#;
    let pool = |name, role, id| json!({"kind": "KafkaNodePool", "metadata": {"name": name}, "spec": {"roles": [role]}, "status": {"nodeIds": [id]}});
    for pods in [
        pool("canary", "broker", 2),
        json!({"kind": "List", "items": [pool("c", "controller", 9), pool("canary", "broker", 2)]}),
        json!(
            "NAME  DESIRED REPLICAS  ROLES  NODEIDS\nc  1  [\"controller\"]  [9]\ncanary  1  [\"controller\",\"broker\"]  [2]\n"
        ),
    ] {
        let read = try_call("readBrokers", &[json!(nodes), json!({"pods": pods})]).unwrap();
        assert_eq!(column(&read["brokers"], "id"), json!([10, 2]));
        assert_eq!(column(&read["brokers"], "pod"), json!([null, "canary"]));
        assert!(has_code(&read["notes"], "RACKS_UNKNOWN"));
    }
    let misspelt = json!({"kind": "List", "items": [pool("canary", "broker", 2), {"kind": "kafkanodepool"}]});
    assert!(
        try_call("readBrokers", &[json!(nodes), json!({"pods": misspelt})])
            .unwrap_err()
            .contains("items[1].kind")
    );
}

#[test]
fn labels_that_look_alike_are_kept_and_reported() {
    for label in ["pod", "rack"] {
        for (other, is_reported) in [
            ("Café", true),
            ("café ", true),
            ("cafe\u{301}", true),
            ("ｃafé\0", true),
            ("", true),
            ("cafe", false),
        ] {
            let cluster = json!([{"id": 1, label: "café"}, {"id": 2, label: other}]);
            let audit = call("audit", json!({"brokers": cluster, "current": topics(&[&[1, 2]])}));
            assert_eq!(
                (has_code(&audit["findings"], "SIMILAR_LABELS"), audit["verdict"] != "fine"),
                (is_reported, is_reported)
            );
            assert_eq!(call("readBrokers", cluster)["brokers"][1][label], other);
        }
    }
}

fn plan(topic: &str) -> String {
    json!({"partitions": [{"topic": topic, "partition": 0, "replicas": [1, 2]}]}).to_string()
}

#[test]
fn a_plan_that_kafka_cannot_parse_is_not_fine() {
    for (prefix, verdict) in
        [("// note\n", "findings"), ("\u{feff}", "findings"), ("> ", "findings"), ("\r\n ", "fine")]
    {
        assert_eq!(
            call("validate", json!({"plan": format!("{prefix}{}", plan("t"))}))["verdict"],
            verdict,
            "{prefix}"
        );
    }
}

#[test]
fn a_recreated_topic_differs() {
    let with_id = |id: &str| {
        let mut state = topics(&[&[1], &[2]]);
        state[0]["topicId"] = id.into();
        state
    };
    let diff = |id| call("diff", json!({"before": with_id("Zk3vP0mWQm2l4nC7dT1aRg"), "after": with_id(id)}));
    let recreated = diff("aaaaP0mWQm2l4nC7dT1aRg");
    assert_eq!(column(&recreated["partitions"], "change"), json!(["removed", "removed", "added", "added"]));
    assert!(has_code(&recreated["notes"], "TOPIC_RECREATED"));
    assert_eq!(diff("AAAAAAAAAAAAAAAAAAAAAA")["summary"]["unchanged"], 2);
}

#[test]
fn converted_text_stays_text() {
    let convert = |text: String, to| call("convert", json!({"text": text, "to": to}));
    assert_eq!(convert(plan("--help"), "kafkactl"), "alter partition -r 1,2 -- --help 0");
    assert_eq!(convert(plan("--help"), "kcl"), "--\n--help: 0->1,2");
    let mut state = topics(&[&[1]]);
    state[0]["configs"] = json!({"a\n": "\u{1b}[2J"});
    assert!(convert(state.to_string(), "describe").as_str().unwrap().contains(r"Configs: a\n=\u{1b}[2J"));
}

#[test]
fn exhaustive_the_topic_limit_applies_to_a_plan_used_as_state() {
    let rows: Value = (0..=MAX_TOPICS)
        .map(|at| json!({"topic": at.to_string(), "partition": 0, "replicas": [1]}))
        .collect();
    let error =
        try_call("audit", &[json!({"brokers": brokers(1), "current": {"partitions": rows}})]).unwrap_err();
    assert!(error.contains("the limit is 100000"), "{error}");
}
