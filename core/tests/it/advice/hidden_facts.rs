//! With a fact hidden, a result is safe on the complete cluster, or names the fact.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::{call, clusters::Cluster, ids, items, warning};
use crate::support::{Dice, quick_or_long};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Fact {
    MinIsr,
    Isr,
    Quorum,
    Sizes,
    Capacities,
    Racks,
}

const FACTS: [Fact; 6] = [Fact::MinIsr, Fact::Isr, Fact::Quorum, Fact::Sizes, Fact::Capacities, Fact::Racks];

impl Fact {
    /// Removes the fact for every `step`th broker or topic.
    fn hide(self, snapshot: &mut Value, step: usize) {
        let remove = |object: &mut Value, key: &str| drop(object.as_object_mut().unwrap().remove(key));
        let thin = |list: &mut Value| {
            *list = items(list)
                .iter()
                .enumerate()
                .filter(|(at, _)| at % step != 0)
                .map(|(_, it)| it.clone())
                .collect();
        };
        let part = if self == Self::Racks { "brokers" } else { "topics" };
        for item in snapshot[part].as_array_mut().unwrap().iter_mut().step_by(step) {
            match self {
                Self::Racks => remove(item, "rack"),
                Self::MinIsr => remove(item, "configs"),
                Self::Isr => {
                    item["partitions"].as_array_mut().unwrap().iter_mut().for_each(|row| remove(row, "isr"));
                }
                _ => {}
            }
        }
        match self {
            Self::Quorum => remove(snapshot, "quorum"),
            Self::Sizes => thin(&mut snapshot["logDirs"]["brokers"]),
            Self::Capacities => thin(&mut snapshot["disks"]),
            _ => {}
        }
    }

    fn is_named_in(self, result: &Value, step: usize) -> bool {
        let (code, check) = match self {
            Self::MinIsr => ("MIN_ISR_UNKNOWN", None),
            Self::Isr => ("ISR_UNKNOWN", None),
            Self::Quorum => ("QUORUM_UNKNOWN", None),
            Self::Sizes => ("SIZES_UNKNOWN", None),
            Self::Capacities => ("SIZES_UNKNOWN", Some("disk capacity")),
            Self::Racks => ("RACKS_UNKNOWN", Some("racks")),
        };
        // Capacities or racks that are missing for all brokers are listed as not checked.
        let is_listed =
            |check| step == 1 && items(&result["notChecked"]).iter().any(|it| it["what"] == check);
        warning(result, code).is_some() || check.is_some_and(is_listed)
    }
}

fn cluster(seed: u32) -> Cluster {
    let dice = &mut Dice::new(seed);
    let mut cluster = Cluster::new(dice, 9, 6);
    cluster.canaries = vec![7, 8, 9];
    cluster.voters = [&[1, 2, 3][..], &[1, 4, 7], &[7, 8, 9], &[100]][dice.below(4)].to_vec();
    if dice.chance(40) {
        cluster.add(dice, "single", 3, 1).min_isr = 2;
    }
    if dice.chance(40) {
        cluster.topics[0].min_isr = 3;
    }
    for partition in
        cluster.partitions_mut().filter(|it| seed % 2 == 1 && it.isr.len() > 1 && dice.chance(10))
    {
        partition.isr.pop();
    }
    cluster.fill_disks_to([40, 90][dice.below(2)]);
    cluster
}

fn has_majority(cluster: &Cluster, down: &[i32]) -> bool {
    2 * cluster.voters.iter().filter(|id| !down.contains(id)).count() > cluster.voters.len()
}

fn is_safe_restart(cluster: &Cluster, down: &[i32]) -> bool {
    has_majority(cluster, down)
        && cluster.topics.iter().all(|topic| {
            topic.partitions.iter().all(|it| {
                let needed = topic.min_isr.min(it.replicas.len());
                it.isr.iter().filter(|id| !down.contains(id)).count()
                    >= if it.isr.len() < needed { 1 } else { needed }
            })
        })
}

/// Returns whether `validate` finds no harm on the complete cluster that the result does not report itself.
fn is_safe_plan(complete: &Value, plan: &Value, result: &Value) -> bool {
    let harms =
        ["DISK_FULL", "MOVE_BLOCKS_WRITES", "NOTHING_LEFT_IN_SYNC", "RACKS_NARROW", "REDUNDANCY_REDUCED"];
    items(&plan["partitions"]).is_empty() || {
        let found = call("validate", complete, &json!({"plan": plan}));
        let lowers = warning(&found, "REPLICATION_FACTOR_CHANGE").map(|_| "MIN_ISR_NEEDS_ALL_REPLICAS");
        harms
            .into_iter()
            .chain(lowers)
            .all(|code| warning(&found, code).is_none() || warning(result, code).is_some())
    }
}

/// Returns the results on a partial snapshot that are not safe on the complete cluster.
fn unsafe_results(cluster: &Cluster, partial: &Value, seed: u32) -> Vec<(&'static str, Value)> {
    let (complete, mut found) = (cluster.snapshot(), Vec::new());
    let order = call("rollout", partial, &json!({}));
    if !items(&order["steps"]).iter().all(|step| is_safe_restart(cluster, &ids(&step["brokers"]))) {
        found.push(("rollout", order));
    }
    let planners = [
        ("isolate", json!({"canary": {"pod": "canary", "interval": 6}})),
        ("drain", json!({"brokerIds": [2, 5]})),
        ("changeReplicationFactor", json!({"replicationFactor": 2, "allowFewerReplicas": true})),
        ("rebalance", json!({})),
        ("fill", json!({"brokerIds": [4]})),
        ("fix", json!({})),
        ("balanceLeaders", json!({})),
    ];
    // Each seed tries three of them.
    for (name, options) in planners.iter().cycle().skip(seed as usize * 3).take(3) {
        let mut options = options.clone();
        if *name != "balanceLeaders" {
            options["requireRacks"] = false.into();
        }
        let planned = call(name, partial, &options);
        let plan = planned["plan"].clone();
        let checked = (!items(&plan["partitions"]).is_empty())
            .then(|| call("validate", partial, &json!({"plan": plan})));
        let results = [(*name, planned)].into_iter().chain(checked.map(|it| ("validate", it)));
        found.extend(results.filter(|(_, result)| !is_safe_plan(&complete, &plan, result)));
    }
    let options = json!({"maxExposurePercent": 30, "interval": 6, "podSize": 3});
    let advice = call("recommend", partial, &options);
    if let Some(choice) = items(&advice["choices"]).first() {
        let adopted = Cluster { canaries: ids(&choice["podBrokers"]), ..cluster.clone() };
        let planned = call("isolate", &adopted.snapshot(), &json!({"rules": [choice["rule"]]}));
        let harms = ["DISK_FULL", "REDUNDANCY_REDUCED"];
        if !has_majority(cluster, &adopted.canaries)
            || harms.iter().any(|code| warning(&planned, code).is_some())
        {
            found.push(("recommend", advice));
        }
    }
    found
}

#[test]
fn exhaustive_a_result_is_safe_or_names_the_missing_fact() {
    let mut mattered = BTreeSet::new();
    for seed in 0..quick_or_long(4, 14) {
        let cluster = cluster(seed);
        assert_eq!(unsafe_results(&cluster, &cluster.snapshot(), seed), [], "seed {seed}");
        for (fact, step) in FACTS.into_iter().flat_map(|fact| [(fact, 1), (fact, 2)]) {
            let mut partial = cluster.snapshot();
            fact.hide(&mut partial, step);
            for (name, result) in unsafe_results(&cluster, &partial, seed) {
                assert!(
                    fact.is_named_in(&result, step),
                    "seed {seed}, {name} without {fact:?}/{step}: {}",
                    result["findings"]
                );
                mattered.insert(fact);
            }
        }
    }
    assert_eq!(mattered, FACTS.into(), "every fact must change the safety of some result");
}

#[test]
fn without_min_isr_a_partition_loses_one_replica_at_a_time() {
    let mut cluster = Cluster::new(&mut Dice::new(1), 3, 0);
    cluster.add(&mut Dice::new(1), "t", 3, 3).min_isr = 1;
    let mut snapshot = cluster.snapshot();
    let exact = json!({"rule": "exact"});
    assert_eq!(items(&call("rollout", &snapshot, &exact)["steps"]).len(), 2);
    Fact::MinIsr.hide(&mut snapshot, 1);
    let order = call("rollout", &snapshot, &exact);
    assert_eq!(items(&order["steps"]).len(), 3);
    assert!(warning(&order, "MIN_ISR_UNKNOWN").unwrap().starts_with("min.insync.replicas of t is unknown"));
}

#[test]
fn moving_two_replicas_warns_of_a_min_isr_that_may_be_three() {
    let mut cluster = Cluster::new(&mut Dice::new(1), 6, 0);
    cluster.add(&mut Dice::new(1), "pair", 6, 2).min_isr = 3;
    cluster.add(&mut Dice::new(1), "triple", 6, 3);
    cluster.fill_disks_to(20);
    let (mut snapshot, options) = (cluster.snapshot(), json!({"brokerIds": [1]}));
    assert!(warning(&call("drain", &snapshot, &options), "MOVE_BLOCKS_WRITES").is_some());
    Fact::MinIsr.hide(&mut snapshot, 1);
    let planned = call("drain", &snapshot, &options);
    assert!(
        warning(&planned, "MIN_ISR_UNKNOWN").unwrap().starts_with("min.insync.replicas of pair is unknown")
    );
}

#[test]
fn the_brokers_without_sizes_are_named() {
    let mut snapshot = Cluster::new(&mut Dice::new(1), 6, 10).snapshot();
    assert_eq!(warning(&call("rebalance", &snapshot, &json!({})), "SIZES_UNKNOWN"), None);
    Fact::Sizes.hide(&mut snapshot, 3);
    let planned = call("rebalance", &snapshot, &json!({}));
    assert!(
        warning(&planned, "SIZES_UNKNOWN")
            .unwrap()
            .starts_with("the replica sizes on brokers 1, 4 are unknown")
    );
}

#[test]
fn a_rollout_uses_the_active_controller_and_brokers_that_are_leaving() {
    let cluster = Cluster { voters: vec![1, 2, 3], ..Cluster::new(&mut Dice::new(1), 6, 10) };
    let mut snapshot = cluster.snapshot();
    snapshot["quorum"]["leader"] = 2.into();
    assert_eq!(
        items(&call("rollout", &snapshot, &json!({}))["steps"]).last().unwrap()["brokers"],
        json!([2])
    );

    snapshot["brokers"][4]["inControlledShutdown"] = true.into();
    let order = call("rollout", &snapshot, &json!({}));
    assert!(items(&order["waiting"]).iter().any(|it| it["broker"] == 4), "{order}");

    let mut removed = Cluster { brokers: 5, ..cluster };
    removed.desync(6);
    let order = call("rollout", &removed.snapshot(), &json!({}));
    assert!(
        warning(&order, "RESTART_BLOCKED").unwrap().contains("broker 6, which the cluster does not list")
    );
}
