//! `recommend` chooses what an operator would.

use serde_json::{Value, json};

use super::{
    call,
    clusters::{Cluster, GB},
    ids, items, warning,
};
use crate::support::Dice;

fn recommend(cluster: &Cluster, options: &Value) -> Value {
    call("recommend", &cluster.snapshot(), options)
}

#[test]
fn the_limit_holds_for_bytes_or_the_choice_warns() {
    let dice = &mut Dice::new(1);
    let mut cluster = Cluster::new(dice, 12, 0);
    for topic in 0..200 {
        cluster.add(dice, &format!("tiny{topic}"), 1, 3).partitions[0].size = 1000;
    }
    cluster.add(dice, "medium", 6, 3);
    cluster.add(dice, "long", 60, 3).partitions.iter_mut().for_each(|it| it.size = 100 * GB);
    cluster.fill_disks_to(20);
    let best = &recommend(&cluster, &json!({}))["choices"][0];
    assert!(best["after"]["bytesPercentNumber"].as_f64().unwrap() <= 10.0, "{best}");
    assert_eq!(warning(best, "EXPOSURE_TOO_HIGH"), None);
    let forced = &recommend(&cluster, &json!({"interval": 4}))["choices"][0];
    assert!(warning(forced, "EXPOSURE_TOO_HIGH").unwrap().contains("% of the bytes"));
}

/// Returns six brokers with one topic of 20 partitions, which have these sizes.
fn with_sizes(mut size: impl FnMut(usize) -> u64) -> Cluster {
    let dice = &mut Dice::new(1);
    let mut cluster = Cluster::new(dice, 6, 0);
    cluster.add(dice, "orders", 20, 3);
    cluster.partitions_mut().enumerate().for_each(|(id, it)| it.size = size(id));
    cluster.fill_disks_to(20);
    cluster
}

#[test]
fn small_differences_in_size_do_not_decide_the_interval() {
    for seed in 0..20 {
        let dice = &mut Dice::new(seed);
        let best = &recommend(&with_sizes(|_| 1000 + dice.below(80) as u64), &json!({}))["choices"][0];
        assert_eq!(best["interval"], 10, "seed {seed}");
        assert_eq!(warning(best, "EXPOSURE_TOO_HIGH"), None, "seed {seed}");
    }
}

#[test]
fn the_bytes_may_exceed_the_limit_by_a_tenth_of_it() {
    // The other 18 partitions have 16,020 bytes, so two of 990 are 11% of all.
    for (canary, is_over) in [(990, false), (991, true)] {
        let cluster = with_sizes(|id| if id % 10 == 9 { canary } else { 890 });
        let forced = &recommend(&cluster, &json!({"interval": 10}))["choices"][0];
        assert_eq!(warning(forced, "EXPOSURE_TOO_HIGH").is_some(), is_over, "{forced}");
        assert_eq!(recommend(&cluster, &json!({}))["choices"][0]["interval"] != 10, is_over);
    }
}

#[test]
fn exempt_topics_do_not_dilute_the_limit() {
    let dice = &mut Dice::new(1);
    let mut cluster = Cluster::new(dice, 12, 0);
    cluster.add(dice, "__consumer_offsets", 200, 3);
    cluster.add(dice, "short", 4, 3);
    cluster.add(dice, "long", 40, 3);
    cluster.fill_disks_to(20);
    let best = &recommend(&cluster, &json!({}))["choices"][0];
    assert!(best["after"]["partitions"]["part"].as_u64().unwrap() <= 4, "{best}");
}

#[test]
fn a_spare_broker_is_preferred_only_where_it_costs_little() {
    for (brokers, size) in [(9, 3), (30, 4)] {
        let mut snapshot = Cluster::new(&mut Dice::new(1), brokers, 120).snapshot();
        for disks in [snapshot["disks"].clone(), json!([])] {
            snapshot["disks"] = disks;
            let best = &call("recommend", &snapshot, &json!({}))["choices"][0];
            assert_eq!(ids(&best["podBrokers"]).len(), size, "{best}");
        }
    }
}

#[test]
fn coverage_names_the_kinds_of_topic_without_a_canary() {
    let dice = &mut Dice::new(1);
    let mut cluster = Cluster::new(dice, 9, 0);
    for (name, partitions, factor) in
        [("long", 40, 3), ("table", 3, 3), ("cold", 3, 2), ("__consumer_offsets", 3, 3)]
    {
        cluster.add(dice, name, partitions, factor);
    }
    cluster.fill_disks_to(10);
    let mut snapshot = cluster.snapshot();
    snapshot["topics"][0]["configs"]["compression.type"] = "lz4".into();
    snapshot["topics"][1]["configs"]["cleanup.policy"] = "compact,delete".into();
    snapshot["topics"][1]["configs"]["compression.type"] = "zstd".into();
    snapshot["topics"][2]["configs"]["remote.storage.enable"] = "true".into();
    let best = &call("recommend", &snapshot, &json!({"interval": 2, "maxExposurePercent": 60}))["choices"][0];
    assert_eq!((&best["coverage"]["kindsWithout"], &best["sizesUnknown"]), (&json!([]), &json!(0)));
    let coverage = &call("recommend", &snapshot, &json!({}))["choices"][0]["coverage"];
    assert_eq!(coverage["topics"]["percent"], "33.3");
    assert_eq!(
        coverage["kindsWithout"],
        json!(["compacted", "compression zstd", "replication factor 2", "tiered"])
    );
}

#[test]
fn the_current_pod_stays_if_it_works_and_a_change_has_a_gain() {
    let cluster = Cluster { canaries: vec![1, 2, 3], ..Cluster::new(&mut Dice::new(1), 12, 60) };
    let rule = json!({"canary": {"pod": "canary", "interval": 20}});
    let isolated = cluster.after(&call("isolate", &cluster.snapshot(), &rule)["plan"]);
    let found = recommend(&isolated, &rule);
    let (kept, changes) = items(&found["choices"]).split_first().unwrap();
    assert_eq!(
        (kept, &kept["tradeoff"], &kept["replicasMoved"]),
        (&found["current"], &json!("current"), &json!(0))
    );
    assert!(changes.iter().any(|it| it["gains"].to_string().contains("avoids NO_SPARE_BROKER")), "{found}");
    assert!(changes.iter().all(|it| !items(&it["gains"]).is_empty()));

    for (voters, interval, code) in [(vec![], 2, "EXPOSURE_TOO_HIGH"), (vec![1, 2, 3], 20, "QUORUM_IN_POD")] {
        let found = recommend(
            &Cluster { voters, ..isolated.clone() },
            &json!({"canary": {"pod": "canary", "interval": interval}}),
        );
        assert_eq!(found["current"]["findings"][0]["code"], code);
        assert_eq!(found["choices"][0]["gains"][0], format!("avoids {code}"));
    }
}

#[test]
fn a_topic_that_rules_out_every_pod_is_named_with_a_factor_that_works() {
    for (factor, may_exempt) in [(12, false), (7, true)] {
        let dice = &mut Dice::new(1);
        let base = Cluster::new(dice, 12, 40);
        let [mut wide, mut narrow] = [base.clone(), base];
        wide.add(dice, "everywhere", 1, factor);
        narrow.add(dice, "everywhere", 1, 6);
        let found = recommend(&wide, &json!({}));
        let finding = items(&found["findings"]).iter().find(|it| it["code"] == "NO_WORKING_POD").unwrap();
        assert_eq!((&finding["severity"], &found["prefersLeaderCanary"]), (&json!("info"), &json!(true)));
        let reason = finding["message"].as_str().unwrap();
        assert!(
            reason.contains(&format!("everywhere (RF {factor})")) && reason.contains("is over 6"),
            "{reason}"
        );
        assert!(!items(&recommend(&narrow, &json!({}))["choices"]).is_empty());
        let exempt = recommend(&wide, &json!({"alsoExempt": {"topics": ["everywhere"]}}));
        assert_eq!(
            (reason.ends_with("exempt"), !items(&exempt["choices"]).is_empty()),
            (may_exempt, may_exempt)
        );
    }
}

#[test]
fn the_grid_has_the_usual_interval_and_the_figures_of_each_choice() {
    for seed in 0..3 {
        let dice = &mut Dice::new(seed);
        let mut cluster = Cluster::new(dice, 15, 6);
        cluster.add(dice, "long", 90, 3);
        // Internal topics are not moved by default, so the outcome differs from the estimate.
        cluster.add(dice, "__consumer_offsets", 3, 3);
        cluster.fill_disks_to(10);
        let options = json!({"maxExposurePercent": 4, "exempt": {"internal": false}});
        let found = call("recommend", &cluster.snapshot(), &options);
        let grid = items(&found["grid"]);
        assert!(grid.iter().any(|cell| cell["interval"] == 10) && !items(&found["choices"]).is_empty());
        for choice in items(&found["choices"]) {
            let size = items(&choice["podBrokers"]).len();
            let cell =
                grid.iter().find(|it| it["interval"] == choice["interval"] && it["podSize"] == size).unwrap();
            assert_eq!(cell["exposure"], choice["after"]["partitions"]);
            assert_eq!(cell["coverage"], choice["coverage"]["topics"]);
        }
    }
}
