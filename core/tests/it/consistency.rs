//! One answer to one question: whichever report is asked, the number is the same. Over random clusters with brokers that are
//! fenced or not registered, and partitions that lag, have no leader, are being reassigned or have observers.

use podstripe::{api, value};
use proptest::prelude::*;
use serde_json::{Value, json};

fn call(name: &str, request: &Value) -> Value {
    let request = value::Value::from_json("", &request.to_string()).unwrap();
    let answer = api::call(name, &[request]).unwrap_or_else(|error| panic!("{name}: {error}"));
    serde_json::from_str(&answer.into_text()).unwrap()
}

/// Every pair of numbers that answer one question: a name, and where each report has it.
type Shared = (&'static str, fn(&Reports) -> Value, fn(&Reports) -> Value);

const SHARED: [Shared; 19] = [
    ("partitions", |all| all.audit["health"]["partitions"].clone(), |all| all.whole["partitions"].clone()),
    (
        "under min ISR now",
        |all| all.audit["health"]["underMinIsr"].clone(),
        |all| all.whole["alreadyBelowMinIsr"]["part"].clone(),
    ),
    (
        "confined by a rule",
        |all| all.audit["isolation"]["partitions"]["part"].clone(),
        |all| all.impact["canary"]["before"]["canaryPartitions"].clone(),
    ),
    (
        "violations",
        |all| all.audit["isolation"]["violations"].clone(),
        |all| {
            let check = &all.impact["canary"]["before"];
            let count = |name: &str| check[name].as_array().map_or(0, Vec::len);
            json!(count("canaryOutside") + count("ordinaryInside"))
        },
    ),
    (
        "violations of the same as a plan",
        |all| all.audit["isolation"]["violations"].clone(),
        |all| json!(codes(&all.validate, "ISOLATION_BROKEN")),
    ),
    (
        "under min ISR now, partition by partition",
        |all| all.audit["health"]["underMinIsr"].clone(),
        |all| json!(all.listed("now", &["underMinIsr", "offline"])),
    ),
    (
        "offline now, partition by partition",
        |all| all.audit["health"]["offline"].clone(),
        |all| json!(all.listed("now", &["offline"])),
    ),
    (
        "confined by a rule, partition by partition",
        |all| all.audit["isolation"]["partitions"]["part"].clone(),
        |all| json!(all.listed("pods", &["canary"])),
    ),
    (
        "below min ISR without the set, and before",
        |all| {
            let part = |name: &str| all.set["radius"][name]["part"].as_u64().unwrap();
            let before = all.audit["health"]["underMinIsr"].as_u64().unwrap();
            json!(part("belowMinIsr") + before)
        },
        |all| json!(all.listed("without", &["underMinIsr", "offline"])),
    ),
    (
        "offline without the set, and before",
        |all| {
            let offline = all.set["radius"]["offline"]["part"].as_u64().unwrap();
            json!(offline + all.audit["health"]["offline"].as_u64().unwrap())
        },
        |all| json!(all.listed("without", &["offline"])),
    ),
    (
        "led by the set, partition by partition",
        |all| all.set["radius"]["led"]["part"].clone(),
        |all| {
            json!(
                all.set["partitions"][0]["led"]
                    .as_array()
                    .unwrap()
                    .iter()
                    .filter(|led| **led == true)
                    .count()
            )
        },
    ),
    ("a replica in the set", |all| all.radius["hosted"]["part"].clone(), |all| before(all, "anyReplica")),
    ("led by the set", |all| all.radius["led"]["part"].clone(), |all| before(all, "leader")),
    ("nowhere but in the set", |all| all.radius["inside"]["part"].clone(), |all| before(all, "allReplicas")),
    (
        "below min ISR without the set",
        |all| all.radius["belowMinIsr"]["part"].clone(),
        |all| before(all, "belowMinIsr"),
    ),
    ("hosted by a step", |all| all.step["hosted"].clone(), |all| all.step_radius["hosted"].clone()),
    ("led by a step", |all| all.step["led"].clone(), |all| all.step_radius["led"].clone()),
    (
        "at min ISR during a step",
        |all| all.step["atMinIsr"].clone(),
        |all| all.step_radius["atMinIsr"]["part"].clone(),
    ),
    ("below min ISR during a step", |_| json!(0), |all| all.step_radius["belowMinIsr"]["part"].clone()),
];

fn before(all: &Reports, name: &str) -> Value {
    all.impact["exposure"]["before"][name].clone()
}

fn codes(answer: &Value, code: &str) -> usize {
    answer["findings"].as_array().unwrap().iter().filter(|finding| finding["code"] == code).count()
}

/// What every report says of one cluster.
struct Reports {
    audit: Value,
    impact: Value,
    validate: Value,
    /// The answer of `blastRadius` about a set, and of its `radius` alone: that of the set, of all brokers, and of the first
    /// step of a rollout.
    set: Value,
    radius: Value,
    whole: Value,
    step: Value,
    step_radius: Value,
}

impl Reports {
    /// How many partitions have one of these words in this column of the list of partitions.
    fn listed(&self, column: &str, words: &[&str]) -> usize {
        let column = self.set["partitions"][0][column].as_array().unwrap();
        column.iter().filter(|word| word.as_str().is_some_and(|word| words.contains(&word))).count()
    }
}

type Drawn = (Vec<i32>, u8, bool, u8);

fn reports(rows: &[Drawn], fenced: u8, set: &[i32], min_isr: u32) -> Reports {
    let pods = ["stable", "stable", "stable", "canary", "canary", "canary", "none"];
    // Broker 7 is not registered.
    let brokers: Vec<Value> = (0..7)
        .map(|id: usize| {
            let pod = Some(pods[id]).filter(|pod| *pod != "none");
            json!({"id": id, "rack": null, "pod": pod, "fenced": fenced >> id & 1 == 1})
        })
        .collect();
    let partitions: Vec<Value> = rows
        .iter()
        .enumerate()
        .map(|(id, (replicas, in_sync, has_leader, more))| {
            let isr: Vec<i32> = replicas.iter().copied().filter(|id| in_sync >> id & 1 == 1).collect();
            let leader = isr.iter().find(|id| **id < 7 && fenced >> **id & 1 == 0).filter(|_| *has_leader);
            let mut row = json!({"partition": id, "replicas": replicas, "isr": isr, "leader": leader});
            match more {
                0 if replicas.len() > 1 => row["adding"] = json!([replicas[0]]),
                1 if replicas.len() > 1 => row["removing"] = json!([replicas[replicas.len() - 1]]),
                2 if replicas.len() > 1 => row["observers"] = json!([replicas[replicas.len() - 1]]),
                _ => {}
            }
            row
        })
        .collect();
    let plan: Vec<Value> = partitions
        .iter()
        .map(|row| {
            let gone = row["removing"].as_array().cloned().unwrap_or_default();
            let replicas: Vec<&Value> =
                row["replicas"].as_array().unwrap().iter().filter(|id| !gone.contains(id)).collect();
            json!({"topic": "t", "partition": row["partition"], "replicas": replicas})
        })
        .collect();
    let base = json!({
        "brokers": brokers, "current": [{"name": "t", "partitions": partitions}], "canary": {"pod": "canary", "interval": 3},
        "minInsyncReplicas": min_isr,
    });
    let with = |name: &str, value: Value| {
        let mut request = base.clone();
        request[name] = value;
        request
    };
    let reached = |set: &Value| {
        let mut request = with("brokerIds", set.clone());
        request["listPartitions"] = json!(true);
        call("blastRadius", &request)
    };
    let radius = |set: &Value| reached(set)["radius"].clone();
    let registered: Vec<i32> = set.iter().copied().filter(|id| *id < 7).collect();
    let mut nothing = with("plan", json!({"partitions": []}));
    nothing["exposedBrokers"] = json!(registered);
    let step = call("rollout", &base)["steps"][0].clone();
    let hosts = rows.iter().any(|row| row.0.contains(&7));
    let all: Vec<i32> = (0..if hosts { 8 } else { 7 }).collect();
    Reports {
        audit: call("audit", &base),
        impact: call("impact", &nothing),
        validate: call("validate", &with("plan", json!({"partitions": plan}))),
        radius: radius(&json!(registered)),
        set: reached(&json!(registered)),
        whole: radius(&json!(all)),
        step_radius: if step.is_null() { Value::Null } else { radius(&step["brokers"]) },
        step,
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: crate::support::quick_or_long(300, 2000), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn exhaustive_reports_agree(
        rows in prop::collection::vec(
            (prop::sample::subsequence((0..8).collect::<Vec<i32>>(), 1..5).prop_shuffle(), any::<u8>(), prop::bool::weighted(0.9), 0..8_u8),
            1..12,
        ),
        fenced in any::<u8>().prop_map(|bits| bits & bits >> 1), set in prop::sample::subsequence((0..7).collect::<Vec<i32>>(), 1..5),
        min_isr in 1..4_u32,
    ) {
        let all = reports(&rows, fenced, &set, min_isr);
        for (question, one, other) in SHARED {
            if question.contains("step") && all.step.is_null() {
                continue;
            }
            prop_assert_eq!(one(&all), other(&all), "{}", question);
        }
    }
}

/// The reports that have something to say of an input that is left out: the call, the input, and what is then not checked.
const LEFT_OUT: [(&str, &str, &str); 14] = [
    ("audit", "canary", "isolation"),
    ("audit", "racks", "racks"),
    ("audit", "isr", "in-sync replicas"),
    ("audit", "minInsyncReplicas", "min.insync.replicas"),
    ("validate", "canary", "isolation"),
    ("validate", "brokers", "brokers"),
    ("validate", "current", "what the plan changes, and whether it can finish"),
    ("validate", "isr", "in-sync replicas"),
    ("validate", "racks", "racks"),
    ("impact", "isr", "in-sync replicas"),
    ("impact", "logDirs", "bytes, disks and time"),
    ("preflight", "topics", "the load on pods"),
    ("preflight", "racks", "racks"),
    ("rollout", "isr", "in-sync replicas"),
];

#[test]
fn what_is_not_known_is_said() {
    for (name, left_out, what) in LEFT_OUT {
        let mut request = json!({
            "brokers": [{"id": 1, "rack": "a", "pod": "x"}, {"id": 2, "rack": "b", "pod": "y"}, {"id": 3, "rack": "c", "pod": "y"}],
            "canary": {"pod": "x", "interval": 5},
            "current": [{"name": "t", "partitions": [{"partition": 0, "leader": 2, "replicas": [2, 3], "isr": [2, 3]}]}],
        });
        let takes = |call: &str| name == call;
        if !takes("preflight") {
            request["minInsyncReplicas"] = json!(1);
        }
        if takes("validate") || takes("impact") {
            request["plan"] = json!({"partitions": [{"topic": "t", "partition": 0, "replicas": [3, 1]}]});
        }
        if takes("preflight") {
            request["topics"] = json!([{"name": "t", "partitions": 5, "replicationFactor": 1}]);
            request["current"] = Value::Null;
        }
        let known = call(name, &request);
        let has = |answer: &Value| {
            answer["notChecked"].as_array().unwrap().iter().any(|check| check["what"] == what)
        };
        assert!(left_out == "logDirs" || !has(&known), "{name} with {left_out}: {}", known["notChecked"]);
        match left_out {
            "racks" => {
                for broker in request["brokers"].as_array_mut().unwrap() {
                    broker.as_object_mut().unwrap().remove("rack");
                }
            }
            "isr" => {
                let partition = &mut request["current"][0]["partitions"][0];
                partition.as_object_mut().unwrap().remove("isr");
            }
            "brokers" => {
                request["brokers"] = Value::Null;
                request["canary"] = Value::Null;
            }
            _ => request[left_out] = Value::Null,
        }
        assert!(has(&call(name, &request)), "{name} without {left_out}");
    }
}
