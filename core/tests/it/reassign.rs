//! Plans with the fewest moves: examples with known answers, and what holds for every plan.

use podstripe::{api, value};
use proptest::prelude::*;
use serde_json::{Value, json};

fn call(name: &str, request: &Value) -> Value {
    let request = value::Value::from_json("", &request.to_string()).unwrap();
    let answer = api::call(name, &[request]).unwrap_or_else(|error| panic!("{name}: {error}"));
    serde_json::from_str(&answer.into_text()).unwrap()
}

fn brokers(count: usize) -> Value {
    json!((1..=count).map(|id| json!({"id": id, "rack": null})).collect::<Vec<_>>())
}

fn rows(rows: &[&[i32]]) -> Value {
    let row = |(id, replicas): (usize, &&[i32])| json!({"partition": id, "replicas": replicas});
    json!([{"name": "t", "partitions": rows.iter().enumerate().map(row).collect::<Vec<_>>()}])
}

fn replicas(answer: &Value) -> Vec<(i64, Vec<i64>)> {
    let rows = answer["plan"]["partitions"].as_array().unwrap().iter();
    let ids =
        |row: &Value| row["replicas"].as_array().unwrap().iter().map(|id| id.as_i64().unwrap()).collect();
    rows.map(|row| (row["partition"].as_i64().unwrap(), ids(row))).collect()
}

/// KIP-6's example, which Kafka never built.
#[test]
fn empty_brokers_get_their_share() {
    let all: Vec<&[i32]> = (0..13).map(|at| if at < 7 { &[1][..] } else { &[2][..] }).collect();
    let planned = call("fill", &json!({"brokers": brokers(4), "current": rows(&all), "brokerIds": [3, 4]}));
    let after: Vec<_> =
        planned["brokers"].as_array().unwrap().iter().map(|of| of["replicasAfter"].clone()).collect();
    assert_eq!((json!(after), &planned["summary"]["replicasAdded"]), (json!([4, 3, 3, 3]), &json!(6)));
}

#[test]
fn leaders_are_balanced_without_a_move() {
    let planned =
        call("balanceLeaders", &json!({"brokers": brokers(3), "current": rows(&[&[1, 2, 3][..]; 50])}));
    let after: Vec<_> =
        planned["brokers"].as_array().unwrap().iter().map(|of| of["leadersAfter"].clone()).collect();
    assert_eq!(json!(after), json!([17, 17, 16]));
    // No fewer would do.
    assert_eq!(replicas(&planned).len(), 33);
    assert_eq!((&planned["summary"]["replicasAdded"], &planned["verdict"]), (&json!(0), &json!("fine")));
}

#[test]
fn leaders_that_no_order_can_balance_are_still_found() {
    // Broker 1 has the only replica of each.
    let planned = call("balanceLeaders", &json!({"brokers": brokers(3), "current": rows(&[&[1][..]; 50])}));
    assert_eq!(replicas(&planned), []);
    assert_eq!(planned["findings"][0]["code"], "REPLICA_SKEW");
    assert_eq!(planned["verdict"], "findings");
}

#[test]
fn a_drained_broker_loses_just_its_replicas() {
    let all: Vec<Vec<i32>> = (0..10).map(|at| vec![2 * at + 1, 2 * at + 2]).collect();
    let all: Vec<&[i32]> = all.iter().map(Vec::as_slice).collect();
    let planned = call("drain", &json!({"brokers": brokers(20), "current": rows(&all), "brokerIds": [19]}));
    assert_eq!(replicas(&planned), [(9, vec![2, 20])]);
}

#[test]
fn one_violation_among_twenty_partitions_costs_three_replicas() {
    let pods = |id: i64| if id <= 6 { "stable" } else { "canary" };
    let brokers: Vec<Value> = (1..=12).map(|id| json!({"id": id, "rack": null, "pod": pods(id)})).collect();
    let canary = json!({"pod": "canary", "interval": 10});
    let request = json!({"brokers": brokers, "topics": [{"name": "t", "partitions": 20, "replicationFactor": 3}], "canary": canary, "seed": "7"});
    let mut topics = call("place", &request)["topics"].clone();
    topics[0]["replicas"][4] = json!([7, 8, 9]);
    let current = json!({"topics": topics});
    let planned = call("isolate", &json!({"brokers": brokers, "current": current, "canary": canary}));
    assert_eq!(planned["summary"]["replicasAdded"], 3);
    assert_eq!(replicas(&planned)[0].0, 4);
    assert_eq!(replicas(&planned).len(), 1);
}

#[test]
fn what_cannot_be_reached_is_said_and_the_rest_is_given_on_request() {
    let brokers = json!([
        {"id": 1, "rack": null, "pod": "stable"}, {"id": 2, "rack": null, "pod": "stable"},
        {"id": 3, "rack": null, "pod": "canary"}, {"id": 4, "rack": null, "pod": "stable"},
    ]);
    let mut request = json!({
        "brokers": brokers, "current": rows(&[&[1, 3], &[1, 2]]), "canary": {"pod": "canary", "interval": 2},
    });
    let planned = call("isolate", &request);
    assert_eq!(
        planned["unreachable"],
        json!([{"pod": "canary", "replicationFactor": 2, "brokers": 1, "partitions": 1}])
    );
    assert_eq!(
        planned["findings"][0]["message"],
        "1 partition cannot reach the goal: pod canary has 1 broker that can take replicas, RF 2; add 1 broker"
    );
    assert!(replicas(&planned).is_empty());
    request["partial"] = json!(true);
    assert_eq!(replicas(&call("isolate", &request)), [(0, vec![4, 1])]);
}

#[test]
fn replicas_are_added_to_unused_racks_and_taken_from_shared_ones() {
    let brokers: Vec<Value> = (0..6).map(|id| json!({"id": id, "rack": (["a", "b", "c"][id % 3])})).collect();
    let mut request = json!({"brokers": brokers, "current": rows(&[&[0, 3], &[1, 2], &[2, 0]]), "replicationFactor": 3,
            "newBrokers": [4, 5]});
    let planned = call("changeReplicationFactor", &request);
    assert_eq!(replicas(&planned).len(), 3);
    for (_, replicas) in replicas(&planned) {
        let racks: std::collections::BTreeSet<i64> = replicas.iter().map(|id| id % 3).collect();
        assert!(racks.len() == 3 || replicas[..2] == [0, 3] && racks.len() == 2, "{replicas:?}");
    }
    request["current"] = rows(&[&[0, 3, 1]]);
    request["replicationFactor"] = json!(2);
    request["topics"] = json!(["t"]);
    assert_eq!(replicas(&call("changeReplicationFactor", &request)), [(0, vec![0, 1])]);
}

/// Kafka refuses a plan that names a broker which is not registered, even for a replica that stays.
#[test]
fn a_partition_that_changes_leaves_unregistered_brokers_too() {
    let current = rows(&[&[1, 9, 3], &[9, 2]]);
    let planned = call("drain", &json!({"brokers": brokers(5), "current": current, "brokerIds": [1]}));
    let ids = replicas(&planned);
    assert_eq!((ids.len(), ids[0].1.contains(&9), ids[0].1[2]), (1, false, 3), "{ids:?}");
}

#[test]
fn a_drain_moves_internal_topics_unless_they_are_excluded() {
    let mut current = rows(&[&[1, 2]]);
    current[0]["name"] = json!("__consumer_offsets");
    let mut request = json!({"brokers": brokers(3), "current": current, "brokerIds": [1]});
    assert_eq!(replicas(&call("drain", &request)), [(0, vec![3, 2])]);
    request["current"].as_array_mut().unwrap().push(rows(&[&[1, 2]])[0].take());
    request["excludeTopics"] = json!([request["current"][1]["name"]]);
    let topics = |request: &Value| -> Vec<Value> {
        let planned = call("drain", request);
        planned["plan"]["partitions"].as_array().unwrap().iter().map(|row| row["topic"].clone()).collect()
    };
    assert_eq!(topics(&request), [json!("__consumer_offsets")]);
    request["excludeTopics"] = json!(["__consumer_offsets"]);
    assert_eq!(topics(&request), [request["current"][1]["name"].clone()]);
}

#[test]
fn a_demotion_that_excludes_a_topic_changes_the_internal_ones() {
    // Broker 1 is already last in the third and fourth partition, and absent from the fifth.
    let mut current = rows(&[&[1, 2, 3], &[2, 1, 3], &[3, 2, 1], &[1], &[2, 3]]);
    current[0]["name"] = json!("__consumer_offsets");
    current.as_array_mut().unwrap().push(rows(&[&[2, 3]])[0].take());
    let excluded = json!([current[1]["name"]]);
    let request =
        json!({"brokers": brokers(4), "current": current, "brokerIds": [1], "excludeTopics": excluded});
    let changed = replicas(&call("balanceLeaders", &request));
    let last: Vec<_> = changed.iter().take(2).map(|(partition, ids)| (*partition, ids[2])).collect();
    assert_eq!(last, [(0, 1), (1, 1)]);
}

#[test]
fn brokers_are_filled_with_their_share_of_bytes_within_a_budget() {
    const MB: i64 = 1_000_000;
    let sizes: Vec<Value> = (0..6)
        .map(|id| json!({"partition": format!("t-{id}"), "size": 100 * MB * (6 - id), "offsetLag": 0, "isFuture": false}))
        .collect();
    let dirs = json!({"version": 1, "brokers": [{"broker": 1, "logDirs": [{"logDir": "/d", "error": null, "partitions": sizes}]}]});
    let all: Vec<&[i32]> = vec![&[1]; 6];
    let mut request =
        json!({"brokers": brokers(2), "current": rows(&all), "brokerIds": [2], "logDirs": dirs.to_string()});
    let moved =
        |request: &Value| replicas(&call("fill", request)).iter().map(|(id, _)| *id).collect::<Vec<_>>();
    let bytes = |request: &Value| moved(request).iter().map(|id| 100 * (6 - id)).sum::<i64>();
    assert_eq!(moved(&request).len(), 3);
    assert!([1000, 1100].contains(&bytes(&request)), "half of 2,100 MB");
    request["maxBytes"] = json!(300 * MB);
    assert_eq!(bytes(&request), 300);
}

/// A partition in reassignment goes back to where it was before, whoever is asked for the way back.
#[test]
fn a_batch_and_a_rollback_lead_back_alike() {
    let current = json!([{"name": "t", "partitions": [
        {"partition": 0, "replicas": [4, 1, 2], "adding": [4], "logDirs": ["/a", "/b", "/c"]},
    ]}]);
    let request = json!({"current": current, "plan": {"partitions": [{"topic": "t", "partition": 0, "replicas": [3, 5]}]}});
    let before = json!([{"topic": "t", "partition": 0, "replicas": [1, 2]}]);
    assert_eq!(call("rollback", &request)["plan"]["partitions"], before);
    assert_eq!(call("batches", &request)["batches"][0]["rollback"]["partitions"], before);
}

type Drawn = (Vec<i64>, bool);

/// A random cluster of two pods, one podless broker and perhaps a fenced one, and a topic on it.
fn cluster(rows: &[Drawn], fenced: usize) -> (Value, Value) {
    let brokers: Vec<Value> = (0..9)
        .map(|id: usize| {
            let pod = if id == 8 { None } else { Some(["stable", "canary"][id % 2]) };
            json!({"id": id, "rack": (["a", "b", "c"][id % 3]), "pod": pod, "fenced": id == fenced})
        })
        .collect();
    let row = |(id, (replicas, _)): (usize, &Drawn)| json!({"partition": id, "replicas": replicas});
    let partitions: Vec<Value> = rows.iter().enumerate().map(row).collect();
    (json!(brokers), json!([{"name": "t", "partitions": partitions}]))
}

fn errors(result: &Value) -> impl Iterator<Item = &str> {
    let findings = result["findings"].as_array().unwrap().iter();
    findings.filter(|it| it["severity"] == "error").map(|it| it["code"].as_str().unwrap())
}

/// The topics once a plan is executed.
fn applied(current: &Value, plan: &Value) -> Value {
    let mut current = current.clone();
    for row in plan["partitions"].as_array().unwrap() {
        let id = usize::try_from(row["partition"].as_u64().unwrap()).unwrap();
        current[0]["partitions"][id]["replicas"] = row["replicas"].clone();
    }
    current
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 300, ..ProptestConfig::default() })]

    #[test]
    fn exhaustive_a_plan_reaches_its_goal_and_leads_back(
        rows in prop::collection::vec((Just((0..9).collect::<Vec<i64>>()).prop_shuffle().prop_map(|mut ids| { ids.truncate(3); ids }), any::<bool>()), 1..12),
        fenced in 0_usize..20,
    ) {
        let (brokers, current) = cluster(&rows, fenced);
        let canary = json!({"pod": "canary", "interval": 3});
        let request = json!({"brokers": brokers, "current": current, "canary": canary, "partial": true});
        let planned = call("isolate", &request);
        // Without the fenced broker, a pod may lack a rack, or need the broker that has no pod. The plan must say so.
        let only_foretold = |valid: &Value| {
            errors(valid).all(|code| {
                fenced < 9 && ["RACKS_NARROW", "REDUNDANCY_REDUCED", "PODLESS_BROKER"].contains(&code) && errors(&planned).next().is_some()
            })
        };
        let after = applied(&current, &planned["plan"]);
        let audit = |current: &Value| call("audit", &json!({"brokers": brokers, "current": current, "canary": canary}));
        let unreachable: u64 = planned["unreachable"].as_array().unwrap().iter().map(|of| of["partitions"].as_u64().unwrap()).sum();
        prop_assert_eq!(&audit(&after)["isolation"]["violations"], &json!(unreachable));
        prop_assert_eq!(applied(&after, &planned["rollback"]), current.clone());
        // Nothing is left to do.
        let again = call("isolate", &json!({"brokers": brokers, "current": after, "canary": canary, "partial": true}));
        prop_assert_eq!(&again["plan"]["partitions"], &json!([]));
        // The order of the brokers does not matter.
        let reversed: Vec<&Value> = brokers.as_array().unwrap().iter().rev().collect();
        let mut turned = request.clone();
        turned["brokers"] = json!(reversed);
        prop_assert_eq!(&call("isolate", &turned)["plan"], &planned["plan"]);
        // Each batch can run by itself, and leaves isolation and racks no worse than before it.
        let mut now = current.clone();
        if !planned["plan"]["partitions"].as_array().unwrap().is_empty() {
            let parts = call("batches", &json!({"brokers": brokers, "current": current, "plan": planned["plan"], "maxPartitions": 2}));
            for batch in parts["batches"].as_array().unwrap() {
                let valid = call("validate", &json!({"brokers": brokers, "current": now, "plan": batch["plan"]}));
                prop_assert!(only_foretold(&valid), "{}", valid["findings"]);
                let next = applied(&now, &batch["plan"]);
                let (before, then) = (audit(&now), audit(&next));
                prop_assert!(then["isolation"]["violations"].as_u64() <= before["isolation"]["violations"].as_u64());
                // The rack of a fenced broker may be the only one that is left in a pod.
                prop_assert!(fenced < 9 || then["racks"]["narrow"].as_u64() <= before["racks"]["narrow"].as_u64());
                now = next;
            }
            prop_assert_eq!(&now, &after);
        }
        // Every partition keeps the replicas that its rule allows.
        for row in planned["plan"]["partitions"].as_array().unwrap() {
            let before = &rows[usize::try_from(row["partition"].as_u64().unwrap()).unwrap()].0;
            let allowed = |id: i64| id == 8 || (id % 2 == 1) == (row["partition"].as_u64().unwrap() % 3 == 2);
            for old in before {
                prop_assert_eq!(allowed(*old), row["replicas"].as_array().unwrap().contains(&json!(old)));
            }
        }
        if !planned["plan"]["partitions"].as_array().unwrap().is_empty() {
            let valid = call("validate", &json!({"brokers": brokers, "current": current, "plan": planned["plan"], "canary": canary}));
            prop_assert!(only_foretold(&valid), "{}", valid["findings"]);
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 200, ..ProptestConfig::default() })]

    /// Together the batches are the plan, each keeps to its limits, and their rollbacks lead back.
    #[test]
    fn batches_are_the_plan_in_parts(
        rows in prop::collection::vec((Just((0..9).collect::<Vec<i64>>()).prop_shuffle(), Just((0..9).collect::<Vec<i64>>()).prop_shuffle()), 1..20),
        most_partitions in 1_u64..6,
        most_moves in 3_u64..6,
        turn in prop::option::of(prop::sample::select(vec!["first", "last"])),
    ) {
        let part = |ids: &[i64]| ids[..3].to_vec();
        let before: Vec<Drawn> = rows.iter().map(|(before, _)| (part(before), true)).collect();
        let (brokers, current) = cluster(&before, 99);
        let entry = |(id, (_, after)): (usize, &(Vec<i64>, Vec<i64>))| json!({"topic": "t", "partition": id, "replicas": part(after)});
        let plan = json!({"partitions": rows.iter().enumerate().map(entry).collect::<Vec<_>>()});
        let answer = call("batches", &json!({
            "brokers": brokers, "current": current, "plan": plan, "canary": {"pod": "canary", "interval": 3}, "isolated": turn,
            "maxPartitions": most_partitions, "maxMovesPerBroker": most_moves,
        }));
        let (mut now, mut turns) = (current.clone(), Vec::new());
        for batch in answer["batches"].as_array().unwrap() {
            let partitions = batch["plan"]["partitions"].as_array().unwrap();
            prop_assert!(partitions.len() as u64 <= most_partitions);
            turns.extend(partitions.iter().map(|row| row["partition"].as_u64().unwrap() % 3 == 2));
            let mut received = std::collections::BTreeMap::new();
            for row in partitions {
                let old = &rows[usize::try_from(row["partition"].as_u64().unwrap()).unwrap()].0[..3];
                for id in row["replicas"].as_array().unwrap().iter().filter_map(Value::as_i64) {
                    *received.entry(id).or_insert(0) += u64::from(!old.contains(&id));
                }
            }
            prop_assert!(received.values().all(|count| *count <= most_moves));
            let next = applied(&now, &batch["plan"]);
            prop_assert_eq!(applied(&next, &batch["rollback"]), now);
            now = next;
        }
        prop_assert_eq!(now, applied(&current, &plan));
        if let Some(turn) = turn {
            let in_turn = turns.is_sorted_by_key(|isolated| *isolated == (turn == "last"));
            prop_assert!(in_turn, "{:?}", turns);
        }
    }
}
