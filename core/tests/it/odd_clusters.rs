//! Plans on clusters that are not at their best: brokers are cordoned or fenced, replicas lag, and limits bound the moves.

use podstripe::{api, value};
use proptest::prelude::*;
use serde_json::{Value, json};

fn call(name: &str, request: &Value) -> Value {
    let request = value::Value::from_json("", &request.to_string()).unwrap();
    let answer = api::call(name, &[request]).unwrap_or_else(|error| panic!("{name}: {error}"));
    serde_json::from_str(&answer.into_text()).unwrap()
}

/// Brokers 1 to `count` in these racks, one after the other; some are cordoned.
fn brokers(count: usize, racks: &[Option<&str>], cordoned: &[usize]) -> Value {
    let broker =
        |id: usize| json!({"id": id, "rack": racks[id % racks.len()], "cordoned": cordoned.contains(&id)});
    json!((1..=count).map(broker).collect::<Vec<_>>())
}

fn topic(partitions: &[Value]) -> Value {
    let row = |(id, partition): (usize, &Value)| {
        let mut partition = partition.clone();
        partition["partition"] = json!(id);
        partition
    };
    json!([{"name": "t", "partitions": partitions.iter().enumerate().map(row).collect::<Vec<_>>()}])
}

fn on(replicas: &[i32]) -> Value {
    json!({"replicas": replicas})
}

/// The partitions of a plan, with their replicas.
fn planned(answer: &Value) -> Vec<(u64, Value)> {
    let rows = answer["plan"]["partitions"].as_array().unwrap().iter();
    rows.map(|row| (row["partition"].as_u64().unwrap(), row["replicas"].clone())).collect()
}

#[test]
fn fewer_replicas_do_not_stay_on_cordoned_brokers() {
    let change = |cordoned: &[usize], partitions: &[Value]| {
        planned(&call(
            "changeReplicationFactor",
            &json!({"brokers": brokers(4, &[None], cordoned), "current": topic(partitions), "replicationFactor": 2,
                "topics": ["t"], "newBrokers": [1, 4]}),
        ))
    };
    // Broker 2 already leads the other partition.
    assert_eq!(change(&[1], &[on(&[2, 3, 1]), on(&[2, 3])]), [(0, json!([3, 2]))]);
    let two_gone = change(&[2, 3], &[on(&[2, 4, 3]), on(&[3])]);
    assert_eq!(two_gone, [(0, json!([1, 4])), (1, json!([4, 1]))]);
}

#[test]
fn it_is_said_when_partitions_outgrow_their_rule() {
    let mut brokers = brokers(6, &[None], &[]);
    for (id, broker) in brokers.as_array_mut().unwrap().iter_mut().enumerate() {
        broker["pod"] = json!(["canary", "stable"][id % 2]);
    }
    let request = |current: &Value| json!({"brokers": brokers, "current": current, "canary": {"pod": "canary", "interval": 2}, "replicationFactor": 4});
    let kept = call("changeReplicationFactor", &request(&topic(&[on(&[2, 4, 6]), on(&[1, 3, 5])])));
    assert_eq!((planned(&kept), kept["unreachable"].as_array().unwrap().len()), (vec![], 2));
    // Replicas that break the rule already can stay, but never be brought under it.
    let broken = call("changeReplicationFactor", &request(&topic(&[on(&[1, 2, 3]), on(&[1, 2])])));
    assert_eq!((planned(&broken).len(), &broken["verdict"]), (2, &json!("findings")));
    assert_eq!(
        broken["findings"]
            .as_array()
            .unwrap()
            .iter()
            .find(|found| found["code"] == "TOO_FEW_BROKERS")
            .unwrap()["message"],
        "1 partition can never satisfy the rule: the non-canary part of the cluster has 3 brokers, RF 4"
    );
}

#[test]
fn replicas_that_lag_go_first() {
    let partition = json!({"replicas": [1, 2, 3], "leader": 2, "isr": [2, 3]});
    let change = |factor: u32| {
        planned(&call(
            "changeReplicationFactor",
            &json!({"brokers": brokers(3, &[None], &[]), "current": topic(std::slice::from_ref(&partition)),
                "replicationFactor": factor, "topics": ["t"]}),
        ))
    };
    assert_eq!(change(2), [(0, json!([2, 3]))]);
    assert_eq!(change(1), [(0, json!([2]))]);
}

#[test]
fn a_plan_that_keeps_a_cordoned_broker_is_refused_everywhere() {
    let request = json!({
        "brokers": brokers(3, &[None], &[1]),
        "current": topic(&[on(&[1, 2])]),
        "plan": {"partitions": [{"topic": "t", "partition": 0, "replicas": [1, 3]}]},
    });
    let valid = call("validate", &request);
    assert_eq!(
        valid["findings"][0]["message"],
        "t-0: broker 1 is cordoned; Kafka rejects a plan with a replica there"
    );
    assert_eq!((&valid["verdict"], &valid["counts"]["error"]), (&json!("findings"), &json!(1)));
    let cost = call("impact", &request);
    assert_eq!((&cost["verdict"], &cost["unfinished"]), (&json!("findings"), &json!(1)));
}

#[test]
fn a_limit_makes_no_partition_lose_a_rack() {
    let request = json!({
        "brokers": brokers(6, &[Some("a"), Some("b"), Some("c")], &[]),
        "current": topic(&[on(&[3, 1, 2]), on(&[3, 1, 2]), on(&[3, 1, 2])]),
        "brokerIds": [3],
        "newBrokers": [6],
        "maxMovesPerBroker": 1,
    });
    let drained = call("drain", &request);
    assert_eq!(planned(&drained), [(0, json!([6, 1, 2]))]);
    assert_eq!(drained["remaining"], 2);
}

#[test]
fn what_a_limit_leaves_is_counted() {
    let racks = [Some("a"), Some("b")];
    let narrow = json!({"brokers": brokers(3, &racks, &[]), "current": topic(&[on(&[1, 3]), on(&[1, 3])]),
        "newBrokers": [2], "maxMovesPerBroker": 1});
    let fixed = call("fix", &narrow);
    assert_eq!((planned(&fixed).len(), &fixed["remaining"]), (1, &json!(1)));
    let rows: Vec<Value> = (0..6).map(|at| on(&[at % 2 + 1])).collect();
    let fill = json!({"brokers": brokers(3, &[None], &[]), "current": topic(&rows), "brokerIds": [3], "maxMoves": 1});
    let filled = call("fill", &fill);
    assert_eq!((planned(&filled).len(), &filled["remaining"]), (1, &json!(1)));
}

#[test]
fn racks_that_cannot_be_used_are_said() {
    let mut brokers = brokers(3, &[Some("a"), Some("b")], &[]);
    brokers[1]["fenced"] = json!(true);
    let fixed = call("fix", &json!({"brokers": brokers, "current": topic(&[on(&[1, 3])])}));
    let message = "too few racks: t-0: no broker in another rack can accept a replica";
    assert_eq!(
        (&fixed["findings"][0]["code"], &fixed["findings"][0]["message"]),
        (&json!("RACKS_NARROW"), &json!(message))
    );
}

#[test]
fn a_partition_of_unknown_size_is_a_batch_of_its_own() {
    let log_dirs = json!([{"broker": 1, "logDirs": [{"logDir": "/d", "logs": [
        {"partition": "t-0", "size": 100}, {"partition": "t-2", "size": 50},
    ]}]}]);
    let plan: Vec<Value> = (0..4).map(|at| json!({"topic": "t", "partition": at, "replicas": [2]})).collect();
    let parts = call(
        "batches",
        &json!({"current": topic(&[on(&[1]), on(&[1]), on(&[1]), on(&[1])]), "plan": {"partitions": plan}, "maxBytes": 150,
            "logDirs": log_dirs}),
    );
    let sizes: Vec<usize> =
        parts["batches"].as_array().unwrap().iter().map(|part| planned(part).len()).collect();
    assert_eq!(sizes, [2, 1, 1]);
    assert_eq!(parts["notes"][0]["message"], "of unknown size, so each is a batch of its own: t-1, t-3");
}

/// One partition: which brokers have a replica, and which of them are in sync.
fn partition() -> impl Strategy<Value = Value> {
    (Just((1..=8).collect::<Vec<i32>>()).prop_shuffle(), 1_usize..4, any::<u8>()).prop_map(
        |(mut ids, count, in_sync)| {
            ids.truncate(count);
            let mut isr: Vec<i32> = ids.iter().copied().filter(|id| in_sync >> (id - 1) & 1 == 1).collect();
            if isr.is_empty() {
                isr.push(ids[0]);
            }
            json!({"replicas": ids, "leader": isr[0], "isr": isr})
        },
    )
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 400, ..ProptestConfig::default() })]

    /// A plan never names a cordoned broker, changes every partition that it names, and is done if it says so.
    #[test]
    fn fine_means_done(
        partitions in prop::collection::vec(partition(), 1..10),
        cordoned in prop::collection::vec(1_usize..=8, 0..3),
        fenced in 1_usize..20,
        factor in 1_u64..4,
        limit in prop::option::of(1_u64..4),
        is_racked in any::<bool>(),
        goal in 0_usize..4,
    ) {
        let racks: &[Option<&str>] = if is_racked { &[Some("a"), Some("b"), Some("c")] } else { &[None] };
        let mut brokers = brokers(8, racks, &cordoned);
        for (id, broker) in brokers.as_array_mut().unwrap().iter_mut().enumerate() {
            broker["pod"] = json!(["canary", "stable"][id % 2]);
        }
        if fenced <= 8 {
            brokers[fenced - 1]["fenced"] = json!(true);
        }
        let current = topic(&partitions);
        let (name, field, value) = [
            ("drain", "brokerIds", json!([1, 2])),
            ("changeReplicationFactor", "replicationFactor", json!(factor)),
            ("fix", "partial", json!(true)),
            ("isolate", "canary", json!({"pod": "canary", "interval": 3})),
        ][goal].clone();
        let mut request = json!({"brokers": brokers, "current": current, "maxMovesPerBroker": limit, field: value});
        let answer = call(name, &request);
        let mut after = current.clone();
        for (partition, replicas) in planned(&answer) {
            let now = &mut after[0]["partitions"][usize::try_from(partition).unwrap()];
            prop_assert!(now["replicas"] != replicas, "{partition} stays as it is");
            for id in replicas.as_array().unwrap() {
                prop_assert!(!cordoned.contains(&usize::try_from(id.as_u64().unwrap()).unwrap()), "{}", answer["plan"]);
            }
            *now = json!({"partition": partition, "replicas": replicas});
        }
        if answer["verdict"] != "fine" || answer["remaining"] != 0 {
            return Ok(());
        }
        // Asked again, it finds nothing to do, whatever it may move.
        request["current"] = after.clone();
        request["maxMovesPerBroker"] = json!(null);
        let again = call(name, &request);
        prop_assert_eq!((planned(&again), &again["verdict"]), (vec![], &json!("fine")), "{}", answer["plan"]);
        for now in after[0]["partitions"].as_array().unwrap() {
            let replicas = now["replicas"].as_array().unwrap();
            match name {
                "drain" => prop_assert!(!replicas.contains(&json!(1)) && !replicas.contains(&json!(2))),
                "changeReplicationFactor" => prop_assert_eq!(replicas.len() as u64, factor),
                _ => {}
            }
        }
    }
}

#[test]
fn a_broker_that_has_not_started_is_not_taken_for_a_shared_rack() {
    let codes = |replicas: [i32; 3]| {
        let plan =
            json!({"version": 1, "partitions": [{"topic": "t", "partition": 0, "replicas": replicas}]});
        let brokers = brokers(4, &[Some("a"), Some("b"), Some("c")], &[]);
        let request = json!({"brokers": brokers, "current": topic(&[on(&[1, 2, 3])]), "plan": plan});
        let findings = call("validate", &request)["findings"].as_array().unwrap().clone();
        findings.iter().map(|it| it["code"].as_str().unwrap().to_owned()).collect::<Vec<_>>()
    };
    assert_eq!(codes([1, 2, 9]), ["UNKNOWN_BROKER"]);
    assert_eq!(codes([1, 2, 4]), ["RACKS_NARROW"]);
}

#[test]
fn an_audit_notes_listings_from_different_times() {
    let conflicts = |leader: Value, isr: &[i32]| {
        let current = topic(&[json!({"replicas": [9, 1, 2], "leader": leader, "isr": isr})]);
        let audit = call("audit", &json!({"brokers": brokers(3, &[Some("a")], &[]), "current": current}));
        let mut notes = audit["findings"].as_array().unwrap().clone();
        notes.retain(|note| note["code"] == "INPUTS_CONFLICT");
        notes
    };
    let notes = conflicts(json!(1), &[9, 1, 2]);
    assert_eq!(notes[0]["severity"], "warning");
    assert!(
        notes[0]["message"].as_str().unwrap().starts_with("the topics have replicas in sync on broker 9,")
    );
    assert!(conflicts(json!(1), &[1, 2]).is_empty());
    // The last replica in sync stays in the ISR of an offline partition.
    assert!(conflicts(Value::Null, &[9]).is_empty());
}
