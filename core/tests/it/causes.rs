//! What findings come from, and whether the call that a cause names mends it.

use std::collections::BTreeSet;

use podstripe::{api, value};
use proptest::prelude::*;
use serde_json::{Value, json};

#[track_caller]
fn call(name: &str, request: &Value) -> Value {
    let plain = value::Value::from_json("", &request.to_string()).unwrap();
    let answer = api::call(name, &[plain]).unwrap_or_else(|error| panic!("{name}: {error}\n{request}"));
    serde_json::from_str(&answer.into_text()).unwrap()
}

fn list<'a>(of: &'a Value, name: &str) -> &'a Vec<Value> {
    of[name].as_array().unwrap()
}

fn cause<'a>(answer: &'a Value, code: &str) -> Option<&'a Value> {
    list(answer, "causes").iter().find(|cause| cause["code"] == code)
}

fn topic(name: &str, partitions: Vec<Value>) -> Value {
    let numbered = partitions.into_iter().enumerate().map(|(id, mut partition)| {
        partition["partition"] = json!(id);
        partition
    });
    json!({"name": name, "partitions": numbered.collect::<Vec<Value>>()})
}

/// A partition that is as it should be.
fn whole(replicas: &[i32]) -> Value {
    json!({"replicas": replicas, "isr": replicas, "leader": replicas[0]})
}

#[test]
fn one_fenced_broker_is_one_cause_with_all_that_it_did() {
    let brokers: Vec<Value> = (1..=4).map(|id| json!({"id": id, "rack": null, "fenced": id == 3})).collect();
    let lost = json!({"replicas": [3], "isr": [3], "leader": null});
    let short = json!({"replicas": [1, 3], "isr": [1], "leader": 1});
    let behind = json!({"replicas": [2, 4], "isr": [2], "leader": 2});
    let current =
        json!([topic("lost", vec![lost; 12]), topic("short", vec![short; 17]), topic("slow", vec![behind])]);
    let answer = call("audit", &json!({"brokers": brokers, "current": current}));
    assert_eq!(
        answer["causes"][0],
        json!({
            "code": "BROKER_FENCED", "severity": "error",
            "message": "broker 3 is fenced: 12 partitions are offline and 17 under-replicated",
            "brokers": [3], "topics": 2, "partitions": 29,
            "findings": {"OFFLINE_BROKER": 1, "OFFLINE_PARTITION": 12, "UNDER_REPLICATED": 17},
            "advice": "start the broker, and keep its disks: without them, the offline partitions' data is lost",
            "remedy": null,
        })
    );
    let lagging = cause(&answer, "REPLICAS_LAGGING").unwrap();
    assert_eq!(
        lagging["message"],
        "replicas on broker 4 are not in sync: 1 partition is under-replicated; broker 4 looks stopped, because no replica \
         there is in sync"
    );
    assert_eq!((&lagging["brokers"], &lagging["remedy"]), (&json!([4]), &Value::Null));
}

#[test]
fn what_is_offline_altogether_has_no_plan() {
    let brokers = json!([{"id": 1, "rack": null}, {"id": 2, "rack": null, "fenced": true}]);
    let lost = json!({"replicas": [2], "isr": [2], "leader": null});
    let answer = call("audit", &json!({"brokers": brokers, "current": [topic("lost", vec![lost])]}));
    assert_eq!(cause(&answer, "BROKER_FENCED").unwrap()["remedy"], Value::Null);
}

#[test]
fn brokers_of_a_plan_are_causes_too() {
    let plan = json!({"partitions": [
        {"topic": "t", "partition": 0, "replicas": [1, 8]}, {"topic": "t", "partition": 1, "replicas": [8, 9]},
        {"topic": "t", "partition": 2, "replicas": [1, 2]},
    ]});
    let brokers = json!([{"id": 1, "rack": null}, {"id": 2, "rack": null, "fenced": true}]);
    let answer = call("validate", &json!({"plan": plan, "brokers": brokers}));
    let causes: Vec<[&Value; 3]> = list(&answer, "causes")
        .iter()
        .map(|cause| [&cause["code"], &cause["message"], &cause["brokers"]])
        .collect();
    let cannot = "in a reassignment that cannot finish";
    assert_eq!(
        json!(causes),
        json!([
            [
                "BROKER_NOT_REGISTERED",
                format!("brokers 8, 9 are not registered: 2 partitions are {cannot}"),
                [8, 9]
            ],
            ["BROKER_FENCED", format!("broker 2 is fenced: 1 partition is {cannot}"), [2]],
        ])
    );
}

/// The topics when the plan has been executed.
fn executed(current: &Value, plan: &Value) -> Value {
    let mut current = current.clone();
    for row in list(plan, "partitions") {
        let topics = current.as_array_mut().unwrap();
        let topic = topics.iter_mut().find(|topic| topic["name"] == row["topic"]).unwrap();
        let partitions = topic["partitions"].as_array_mut().unwrap();
        let partition = partitions.iter_mut().find(|now| now["partition"] == row["partition"]).unwrap();
        let replicas: Vec<i32> = serde_json::from_value(row["replicas"].clone()).unwrap();
        let id = partition["partition"].clone();
        *partition = whole(&replicas);
        partition["partition"] = id;
    }
    current
}

/// The topics when the preferred leaders have been elected.
fn elected(current: &Value, election: &Value) -> Value {
    let mut plan = election.clone();
    for row in plan["partitions"].as_array_mut().unwrap() {
        let topic = current.as_array().unwrap().iter().find(|topic| topic["name"] == row["topic"]).unwrap();
        row["replicas"] = list(topic, "partitions")
            [usize::try_from(row["partition"].as_u64().unwrap()).unwrap()]["replicas"]
            .clone();
    }
    executed(current, &plan)
}

/// Does what the cause says, with the arguments that it names, and audits again.
#[track_caller]
fn mends(code: &str, request: &Value) {
    let before = call("audit", request);
    let cause = cause(&before, code).unwrap_or_else(|| panic!("no {code}: {before}"));
    let mut asked = request.clone();
    for key in ["replicationFactor", "minInsyncReplicas"] {
        asked.as_object_mut().unwrap().remove(key);
    }
    let remedy = cause["remedy"].as_object().unwrap_or_else(|| panic!("no remedy: {cause}"));
    for (key, argument) in remedy.iter().filter(|(key, _)| *key != "call") {
        asked[key] = argument.clone();
    }
    let name = remedy["call"].as_str().unwrap();
    let current = &request["current"];
    let mut after = request.clone();
    after["current"] = if name == "elect" {
        let asked = json!({"brokers": asked["brokers"], "current": current});
        elected(current, &call(name, &asked))
    } else {
        let mut planned = call(name, &asked);
        // An audit cannot tell whether an empty broker is new, so its remedy leaves that question to the user.
        let is_question = |it: &&Value| it["code"] == "EMPTY_BROKER_FILLED" && it["severity"] == "error";
        if let Some(question) = list(&planned, "findings").iter().find(is_question) {
            asked["newBrokers"] = question["brokers"].clone();
            planned = call(name, &asked);
        }
        executed(current, &planned["plan"])
    };
    let answer = call("audit", &after);
    assert!(self::cause(&answer, code).is_none(), "{}", answer["causes"]);
}

const RACKS: [&str; 3] = ["a", "b", "c"];

fn brokers(ids: std::ops::RangeInclusive<usize>) -> Value {
    let broker = |id: usize| json!({"id": id, "rack": RACKS[id % 3], "pod": "stable"});
    ids.map(broker).collect()
}

#[test]
fn the_call_that_a_cause_names_mends_it() {
    let healthy =
        |count: i32| (0..count).map(|at| whole(&[at % 3 + 1, (at + 1) % 3 + 1])).collect::<Vec<Value>>();
    let lags = json!({"replicas": [1, 9], "isr": [1], "leader": 1});
    let internal = topic("__consumer_offsets", vec![lags.clone()]);
    let mut with_fenced = brokers(1..=9);
    with_fenced[8]["fenced"] = json!(true);
    let mut canary = brokers(1..=6);
    canary[5]["pod"] = json!("canary");
    let second_leads = json!({"replicas": [1, 2], "isr": [1, 2], "leader": 2});
    for (code, request) in [
        (
            "BROKER_FENCED",
            json!({"brokers": with_fenced, "current": [internal, topic("t", vec![lags.clone()])]}),
        ),
        ("BROKER_NOT_REGISTERED", json!({"brokers": brokers(1..=4), "current": [topic("t", vec![lags])]})),
        (
            "DUPLICATE_REPLICA",
            json!({"brokers": brokers(1..=4), "current": [topic("t", vec![whole(&[1, 1])])]}),
        ),
        ("RACKS_NARROW", json!({"brokers": brokers(1..=6), "current": [topic("t", vec![whole(&[1, 4])])]})),
        (
            "ISOLATION_BROKEN",
            json!({
                "brokers": canary, "current": [topic("t", vec![whole(&[6]), whole(&[1])])],
                "canary": {"pod": "canary", "interval": 2},
            }),
        ),
        (
            "REPLICATION_FACTOR",
            json!({"brokers": brokers(1..=6), "current": [topic("t", vec![whole(&[1, 2]), whole(&[1])])], "replicationFactor": 3}),
        ),
        (
            "MIN_ISR_NEEDS_ALL_REPLICAS",
            json!({"brokers": brokers(1..=6), "current": [topic("t", vec![whole(&[1, 2])])], "minInsyncReplicas": 2}),
        ),
        ("REPLICA_SKEW", json!({"brokers": brokers(1..=9), "current": [topic("t", healthy(90))]})),
        (
            "LEADERS_NOT_PREFERRED",
            json!({"brokers": brokers(1..=3), "current": [topic("t", vec![second_leads])]}),
        ),
    ] {
        mends(code, &request);
    }
}

/// Findings stand in order of severity, and each has one cause, whose counts are right.
fn check(answer: &Value) -> Result<(), TestCaseError> {
    let rank =
        |of: &Value| ["error", "warning", "info"].iter().position(|word| of["severity"] == *word).unwrap();
    let (findings, causes) = (list(answer, "findings"), list(answer, "causes"));
    prop_assert!(findings.is_sorted_by_key(rank));
    prop_assert!(causes.is_sorted_by_key(rank));
    let codes: BTreeSet<&str> = causes.iter().map(|cause| cause["code"].as_str().unwrap()).collect();
    prop_assert_eq!(codes.len(), causes.len());
    let mut sum = 0;
    for cause in causes {
        let own: Vec<&Value> = findings.iter().filter(|finding| finding["cause"] == cause["code"]).collect();
        for (code, count) in cause["findings"].as_object().unwrap() {
            let found = own.iter().filter(|finding| finding["code"] == *code).count();
            prop_assert_eq!(count, &json!(found), "{} {}", cause, code);
            sum += found;
        }
        prop_assert_eq!(Some(rank(cause)), own.iter().map(|finding| rank(finding)).min());
        let partitions: BTreeSet<String> = own
            .iter()
            .filter(|finding| finding["partition"].is_i64())
            .map(|finding| format!("{} {}", finding["topic"], finding["partition"]))
            .collect();
        prop_assert_eq!(&cause["partitions"], &json!(partitions.len()), "{}", cause);
        let topics: BTreeSet<&str> = own.iter().filter_map(|finding| finding["topic"].as_str()).collect();
        if partitions.len() > 1 {
            // No sentence speaks of one partition where there are several.
            prop_assert!(own.iter().all(|finding| finding["message"] != cause["message"]), "{}", cause);
        }
        prop_assert_eq!(&cause["topics"], &json!(topics.len()), "{}", cause);
    }
    prop_assert_eq!(sum, findings.len());
    Ok(())
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 500, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn every_finding_has_one_cause(
        rows in prop::collection::vec(
            (prop::sample::subsequence((0..8).collect::<Vec<i32>>(), 1..5).prop_shuffle(), any::<u8>(), 0..6_u8), 1..16,
        ),
        states in prop::collection::vec(0..6_u8, 7),
        min_isr in 1..4,
    ) {
        let pods = ["stable", "canary", "stable"];
        // Broker 7 is not registered.
        let brokers: Vec<Value> = states.iter().enumerate().map(|(id, state)| json!({
            "id": id, "rack": RACKS[id % 2], "pod": pods.get(id % 4),
            "fenced": *state == 0, "inControlledShutdown": *state == 1, "cordoned": *state == 2,
        })).collect();
        let partitions = rows.iter().map(|(replicas, in_sync, more)| {
            let isr: Vec<i32> = replicas.iter().copied().filter(|id| in_sync >> id & 1 == 1).collect();
            let mut row = json!({"replicas": replicas, "isr": isr, "leader": isr.first()});
            if *more < 2 && replicas.len() > 1 {
                row[["adding", "removing"][usize::from(*more)]] = json!([replicas[0]]);
            }
            row
        });
        let (some, others) = partitions.enumerate().partition::<Vec<(usize, Value)>, _>(|(at, _)| at % 3 == 0);
        let topics = [("b", some), ("a", others)]
            .map(|(name, rows)| topic(name, rows.into_iter().map(|(_, row)| row).collect()));
        let mut request = json!({
            "brokers": brokers, "current": topics, "canary": {"pod": "canary", "interval": 3}, "minInsyncReplicas": min_isr,
        });
        check(&call("audit", &request))?;
        let plan: Vec<Value> = topics.iter().flat_map(|topic| {
            let row = |(at, now): (usize, &Value)| {
                json!({"topic": topic["name"], "partition": now["partition"], "replicas": rows[(at + 1) % rows.len()].0})
            };
            list(topic, "partitions").iter().enumerate().map(row).collect::<Vec<Value>>()
        }).collect();
        request["plan"] = json!({"partitions": plan});
        check(&call("validate", &request))?;
    }
}
