//! Planners do only what is worth doing, and only where they are told.

use serde_json::json;

use super::{
    call,
    clusters::{Cluster, GB, Partition},
    items, try_call, warning,
};
use crate::support::Dice;

/// Returns the bytes and the partitions that each broker leads.
fn led(cluster: &Cluster) -> [Vec<u64>; 2] {
    let of = |id| cluster.partitions().filter(move |it| it.replicas[0] == id);
    let brokers = || 1..=cluster.brokers;
    [
        brokers().map(|id| of(id).map(|it| it.size).sum()).collect(),
        brokers().map(|id| of(id).count() as u64).collect(),
    ]
}

#[test]
fn leaders_within_the_tolerance_stay() {
    for (moved, is_needed) in [(5, false), (6, true)] {
        let mut cluster = Cluster::new(&mut Dice::new(1), 6, 0);
        let topic = cluster.add(&mut Dice::new(1), "t", 660, 3);
        topic.partitions.iter_mut().step_by(6).take(moved).for_each(|it| it.replicas.swap(0, 1));
        let mut without_sizes = cluster.snapshot();
        without_sizes["logDirs"]["brokers"] = json!([]);
        for snapshot in [cluster.snapshot(), without_sizes] {
            let planned = call("balanceLeaders", &snapshot, &json!({}));
            assert_eq!(items(&planned["plan"]["partitions"]).len(), usize::from(is_needed));
        }
    }
}

#[test]
fn skewed_leaders_reach_the_tolerance_and_then_stay() {
    for seed in 0..8 {
        let mut cluster = Cluster::new(&mut Dice::new(seed), 9, 60);
        cluster.partitions_mut().for_each(|it| it.replicas.sort_unstable());
        let after = cluster.after(&call("balanceLeaders", &cluster.snapshot(), &json!({}))["plan"]);
        for loads in led(&after) {
            let total: u64 = loads.iter().sum();
            assert!(loads.iter().all(|load| (94 * total..=106 * total).contains(&(load * 900))), "{loads:?}");
        }
        assert_eq!(call("balanceLeaders", &after.snapshot(), &json!({}))["plan"]["partitions"], json!([]));
    }
}

#[test]
fn a_few_huge_partitions_do_not_reorder_the_cluster() {
    for seed in 0..4 {
        let dice = &mut Dice::new(seed);
        let mut cluster = Cluster::new(dice, 12, 100);
        let huge = &mut cluster.add(dice, "huge", 9, 3).partitions;
        *huge = huge.iter().step_by(4).map(|it| Partition { size: 5000 * GB, ..it.clone() }).collect();
        let planned = call("balanceLeaders", &cluster.snapshot(), &json!({}));
        let changes = items(&planned["plan"]["partitions"]).len();
        assert!(changes < cluster.partitions().count() / 4, "seed {seed}: {changes}");
        assert_eq!(warning(&planned, "LEADER_SKEW"), None);
    }
}

#[test]
fn a_broker_is_replaced_one_for_one() {
    for is_fenced in [false, true] {
        let mut cluster = Cluster { brokers: 9, ..Cluster::new(&mut Dice::new(1), 6, 12) };
        if is_fenced {
            cluster.fenced.push(2);
            cluster.desync(2);
        }
        let planned = call("drain", &cluster.snapshot(), &json!({"brokerIds": [2], "to": [8]}));
        for (now, then) in cluster.partitions().zip(cluster.after(&planned["plan"]).partitions()) {
            let expected: Vec<i32> = now.replicas.iter().map(|id| if *id == 2 { 8 } else { *id }).collect();
            assert_eq!(then.replicas, expected);
        }
    }
}

#[test]
fn a_drain_to_brokers_that_cannot_take_the_replicas_says_why() {
    let cluster = Cluster { fenced: vec![5], ..Cluster::new(&mut Dice::new(1), 6, 12) };
    let drain = |to: &[i32]| try_call("drain", &cluster.snapshot(), &json!({"brokerIds": [2], "to": to}));
    assert_eq!(drain(&[7]).unwrap_err(), "to: cannot drain to brokers that are not registered: 7");
    assert_eq!(drain(&[2, 3]).unwrap_err(), "to: broker 2 is also being drained");
    assert_eq!(drain(&[5]).unwrap_err(), "to: broker 5 is down, shutting down or cordoned");
    assert_eq!(drain(&[]).unwrap_err(), "to: expected at least one broker");
    let planned = drain(&[3]).unwrap();
    assert!(
        warning(&planned, "TOO_FEW_BROKERS")
            .unwrap()
            .ends_with("because a broker holds only one replica of each")
    );
    assert_eq!(planned["plan"]["partitions"], json!([]));
}

#[test]
fn a_withheld_plan_is_not_exported_as_an_empty_one() {
    let snapshot = Cluster { canaries: vec![9], ..Cluster::new(&mut Dice::new(1), 9, 6) }.snapshot();
    let withheld = call("isolate", &snapshot, &json!({"canary": {"pod": "canary", "interval": 3}}));
    let needless = call("fix", &snapshot, &json!({}));
    for (result, is_rejected) in [(withheld, true), (needless, false)] {
        assert_eq!(result["plan"]["partitions"], json!([]));
        for (name, argument) in
            [("savePlan", json!({"plan": result, "current": snapshot})), ("toReassignmentJson", result)]
        {
            let argument = podstripe::value::Value::from_json("", &argument.to_string()).unwrap();
            let error = podstripe::api::call(name, &[argument]).err().map(|error| error.to_string());
            assert_eq!(
                error.map(|it| it.contains("this result has no plan")),
                is_rejected.then_some(true),
                "{name}"
            );
        }
    }
}

#[test]
fn isolation_holds_only_on_evidence() {
    let cluster = Cluster { canaries: vec![7, 8, 9], ..Cluster::new(&mut Dice::new(1), 9, 6) };
    let rule = json!({"canary": {"pod": "canary", "interval": 3}});
    let holds = |snapshot: &_, options: &_| call("audit", snapshot, options)["isolation"]["holds"].as_bool();
    let isolated = cluster.after(&call("isolate", &cluster.snapshot(), &rule)["plan"]).snapshot();
    assert_eq!((holds(&cluster.snapshot(), &rule), holds(&isolated, &rule)), (Some(false), Some(true)));
    assert_eq!(holds(&isolated, &json!({})), None);
    assert_eq!(holds(&isolated, &json!({"canary": {"pod": "other", "interval": 3}})), None);
    let [mut podless, mut filtered, mut hidden] = [(); 3].map(|()| isolated.clone());
    podless["brokers"][0]["pod"] = json!(null);
    filtered["topics"][0]["partial"] = true.into();
    hidden["unknown"] = json!([{"what": "hiddenTopics", "why": "no permission"}]);
    assert_eq!([podless, filtered, hidden].map(|snapshot| holds(&snapshot, &rule)), [None; 3]);
}
