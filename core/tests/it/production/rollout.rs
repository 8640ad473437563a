use serde_json::{Value, json};

use super::{brokers, call, column, has_code, topics};

fn steps(order: &Value) -> Value {
    column(&order["steps"], "brokers")
}

#[test]
fn no_step_stops_a_majority_of_the_voters() {
    let current = topics(&[&[1, 2, 3, 4, 5, 6, 7, 8]]);
    for count in 3..=7 {
        for down in 0..count {
            let mut cluster = brokers(8);
            (0..down).for_each(|at| cluster[at]["fenced"] = true.into());
            let voters: Vec<usize> = (1..=count).collect();
            let order = call(
                "rollout",
                json!({"brokers": cluster, "current": current, "voters": voters, "allowDowntime": true}),
            );
            let groups: Vec<Vec<usize>> = serde_json::from_value(steps(&order)).unwrap();
            // Without a majority, not even the brokers that are no voters restart.
            assert_eq!(groups.is_empty(), 2 * (count - down) <= count, "{order}");
            let most =
                groups.iter().map(|group| group.iter().filter(|id| **id <= count).count()).max().unwrap_or(0);
            let can_spare = 2 * (count - down - 1) > count;
            assert!(
                if can_spare { most > 0 && 2 * (count - down - most) > count } else { most == 0 },
                "{order}"
            );
            assert_eq!(has_code(&order["findings"], "QUORUM_AT_RISK"), !can_spare);
        }
    }
}

#[test]
fn unknown_voters_are_reported() {
    for (voters, expected) in [
        (json!(null), json!(["isolation", "the controller quorum"])),
        (json!([]), json!(["isolation"])),
        (json!([7, 8, 9]), json!(["isolation"])),
        (json!([1, 2, 9]), json!(["isolation", "whether dedicated controllers are running"])),
    ] {
        let order = call(
            "rollout",
            json!({"brokers": brokers(3), "current": topics(&[&[1, 2, 3]]), "voters": voters}),
        );
        assert_eq!(column(&order["notChecked"], "what"), expected);
    }
}

#[test]
fn a_lagging_controller_in_a_snapshot_holds_the_other_voters_back() {
    let voters = [(1, 90_000), (2, 89_500), (9, 10_000)]
        .map(|(id, time)| json!({"replicaId": id, "lastCaughtUpTimestamp": time}));
    let read = json!({"brokers": brokers(3), "topics": topics(&[&[1, 2, 3]]), "quorum": {"leaderId": 1, "currentVoters": voters}});
    let snapshot = call("snapshot", read).to_string();
    let order = call("rollout", json!({"brokers": brokers(3), "current": snapshot}));
    assert_eq!((steps(&order), column(&order["waiting"], "broker")), (json!([[3]]), json!([1, 2])));
}

#[test]
fn the_stable_pod_waits_while_the_canary_pod_is_down() {
    let mut cluster = brokers(4);
    for (at, pod) in ["stable", "stable", "canary", "canary"].into_iter().enumerate() {
        cluster[at]["pod"] = pod.into();
    }
    for (fenced, expected) in [(2, json!([[1], [2]])), (3, json!([]))] {
        cluster[fenced]["fenced"] = true.into();
        let canary = json!({"pod": "canary", "interval": 2});
        let order = call(
            "rollout",
            json!({"brokers": cluster, "current": topics(&[&[1, 2], &[3, 4]]), "canary": canary}),
        );
        assert_eq!(steps(&order), expected);
        assert!(has_code(&order["findings"], "CANARY_NOT_DEPLOYED"));
    }
}

#[test]
fn a_single_replica_needs_consent_but_a_lagging_one_always_waits() {
    let mut current = topics(&[&[1], &[2, 3]]);
    current[0]["partitions"][1]["isr"] = json!([2]);
    for (allow, waiting) in [(false, json!([1, 2])), (true, json!([2]))] {
        let order = call(
            "rollout",
            json!({"brokers": brokers(3), "current": current, "voters": [], "allowDowntime": allow}),
        );
        assert_eq!(column(&order["waiting"], "broker"), waiting);
        assert_eq!(column(&order["findings"], "code"), json!(["RESTART_BLOCKED", "RESTART_NEEDS_DOWNTIME"]));
    }
}

#[test]
fn a_filtered_listing_gives_one_broker_per_step() {
    let listing = "\tTopic: t\tPartition: 5\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2\n";
    let order = call("rollout", json!({"brokers": brokers(3), "current": listing, "minInsyncReplicas": 1}));
    assert_eq!(steps(&order), json!([[1], [2], [3]]));
    assert!(has_code(&order["findings"], "PARTIAL_VIEW"));
}
