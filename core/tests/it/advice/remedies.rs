//! Every remedy is possible now and adds no finding that is worse. It clears its cause, or is marked as not proven to.

use std::collections::BTreeSet;

use podstripe::analysis::FindingCode;
use serde_json::{Value, json};

use super::{
    call,
    clusters::{Cluster, GB},
    items, warning,
};
use crate::support::{Dice, quick_or_long};

type Fault = fn(&mut Cluster, &mut Dice, &mut Value);

/// Each fault changes a cluster, or the options of its audit.
const FAULTS: [Fault; 20] = [
    |cluster, _, _| {
        cluster.fenced.push(2);
        cluster.desync(2);
    },
    |cluster, _, _| {
        cluster.desync(cluster.brokers);
        cluster.brokers -= 1;
    },
    |cluster, _, _| {
        let partition = &mut cluster.topics[0].partitions[0];
        (partition.replicas, partition.isr) = (vec![1, 1, 3], vec![1, 3]);
    },
    |cluster, _, _| {
        let partition = &mut cluster.topics[1].partitions[0];
        (partition.replicas, partition.isr) = (vec![1, 4], vec![1, 4]);
    },
    |cluster, _, options| {
        cluster.canaries = vec![1, 2, 3];
        options["canary"] = json!({"pod": "canary", "interval": 3});
    },
    |_, _, options| options["replicationFactor"] = 3.into(),
    |cluster, dice, _| cluster.add(dice, "strict", 3, 2).min_isr = 2,
    |cluster, dice, _| cluster.add(dice, "__consumer_offsets", 6, 1).min_isr = 1 + dice.below(2),
    |cluster, _, _| cluster.brokers *= 2,
    |cluster, _, _| {
        for partition in cluster.partitions_mut() {
            partition.replicas.sort_unstable();
            partition.isr.sort_unstable();
        }
    },
    |cluster, _, _| cluster.topics[2].partitions[0].isr.reverse(),
    |cluster, _, _| cluster.fill_disks_to(88),
    |cluster, _, _| cluster.brokers += 1,
    |cluster, dice, _| {
        for partition in &mut cluster.add(dice, "pinned", 12, 3).partitions {
            (partition.replicas, partition.isr, partition.size) = (vec![1, 2, 3], vec![1, 2, 3], 8 * GB);
        }
        cluster.fill_disks_to(95);
    },
    |cluster, _, _| cluster.topics[3].partitions[0].isr.truncate(1),
    |cluster, _, _| cluster.fill_disks_to(60),
    |cluster, _, _| {
        cluster.partitions_mut().filter(|it| it.replicas.contains(&1)).for_each(|it| it.size *= 10);
        cluster.fill_disks_to(60);
    },
    |cluster, _, _| {
        cluster.partitions_mut().filter(|it| it.replicas.contains(&1)).for_each(|it| it.size *= 10);
        cluster.fill_disks_to(85);
    },
    |cluster, dice, _| cluster.add(dice, "single", 6, 1).min_isr = 1,
    |cluster, _, _| cluster.retiring.push(4),
];

fn severity(it: &Value) -> usize {
    ["info", "warning", "error"].iter().position(|word| it["severity"] == *word).unwrap()
}

/// Returns the cluster after a remedy, and checks that the plan can run.
fn follow(cluster: &Cluster, remedy: &Value, rule: &Value) -> Cluster {
    let mut options = remedy.clone();
    let name = options.as_object_mut().unwrap().remove("call").unwrap();
    let name =
        FindingCode::ALL.iter().filter_map(|code| code.remedy_call()).find(|known| name == *known).unwrap();
    if name == "elect" {
        let mut after = cluster.clone();
        for partition in after.partitions_mut() {
            partition.isr.sort_by_key(|id| *id != partition.replicas[0]);
        }
        return after;
    }
    options["canary"] = rule.clone();
    let mut planned = call(name, &cluster.snapshot(), &options);
    // An audit cannot tell whether an empty broker is new, so its remedy leaves that question to the user.
    let is_question = |it: &&Value| it["code"] == "EMPTY_BROKER_FILLED" && it["severity"] == "error";
    if let Some(question) = items(&planned["findings"]).iter().find(is_question) {
        options["newBrokers"] = question["brokers"].clone();
        planned = call(name, &cluster.snapshot(), &options);
    }
    assert_eq!(
        (&planned["counts"]["error"], warning(&planned, "MOVE_BLOCKS_WRITES")),
        (&json!(0), None),
        "{remedy}"
    );
    assert!(!items(&planned["moves"]).is_empty(), "{remedy}");
    cluster.after(&planned["plan"])
}

#[test]
fn every_remedy_works_when_it_is_followed() {
    let (mut followed, mut withdrawn) = (BTreeSet::new(), 0);
    for seed in (0..20).chain((20..480).step_by(quick_or_long(29, 1))).chain([378]) {
        let dice = &mut Dice::new(seed);
        let (mut cluster, mut options) =
            (Cluster::new(dice, [6, 6, 9][seed as usize / 20 % 3], 14), json!({}));
        let mut faults = BTreeSet::from([seed as usize % FAULTS.len()]);
        faults.extend((0..seed.div_ceil(160).min(seed / 20)).map(|_| dice.below(FAULTS.len())));
        for fault in faults {
            FAULTS[fault](&mut cluster, dice, &mut options);
        }
        for partition in cluster.partitions_mut() {
            partition.isr.retain(|id| partition.replicas.contains(id));
        }
        let before = call("audit", &cluster.snapshot(), &options);
        for cause in items(&before["causes"]) {
            let code = *FindingCode::ALL.iter().find(|code| cause["code"] == code.name()).unwrap();
            if cause["remedy"].is_null() {
                let is_withdrawn = code.remedy_call().is_some();
                let promises_plan = cause["advice"].as_str().is_some_and(|it| it.contains(" replicas"));
                assert!(!(is_withdrawn && promises_plan) && cause["remedyProven"].is_null(), "{cause}");
                withdrawn += u32::from(is_withdrawn);
                continue;
            }
            let remedied = follow(&cluster, &cause["remedy"], &options["canary"]);
            let after = call("audit", &remedied.snapshot(), &options);
            // An error is no licence to cause other errors.
            let is_worse = |it: &&Value| severity(it) > severity(cause) || it["severity"] == "error";
            let worse = |audit: &Value| items(&audit["findings"]).iter().filter(is_worse).count();
            let is_cleared = items(&after["causes"]).iter().all(|it| it["code"] != cause["code"]);
            assert!(is_cleared || cause["remedyProven"] == false, "seed {seed}: {cause}");
            assert!(worse(&after) <= worse(&before), "seed {seed}: {cause} leads to {}", after["causes"]);
            followed.extend(is_cleared.then_some(code));
        }
    }
    let with_remedy = FindingCode::ALL.iter().copied().filter(|code| code.remedy_call().is_some());
    assert_eq!(followed, with_remedy.collect(), "each code with a remedy needs a fault in FAULTS");
    assert!(withdrawn > 0);
}

#[test]
fn the_remedy_of_an_info_stays_within_the_disk_limit_of_apply() {
    let dice = &mut Dice::new(1);
    let mut cluster = Cluster::new(dice, 6, 0);
    cluster.add(dice, "single", 6, 1);
    // Three replicas take three times the space: 75% of each disk, or 96%.
    for (percent, has_remedy) in [(25, true), (32, false)] {
        cluster.fill_disks_to(percent);
        let cause = &call("audit", &cluster.snapshot(), &json!({}))["causes"][0];
        assert_eq!(cause["code"], "UNREPLICATED_TOPIC");
        assert_eq!(!cause["remedy"].is_null(), has_remedy, "{cause}");
    }
}

#[test]
fn a_failed_log_directory_is_the_cause_of_its_lagging_replicas() {
    let mut cluster = Cluster::new(&mut Dice::new(1), 6, 4);
    cluster.topics[0].partitions[0].replicas = vec![1, 2, 3];
    cluster.topics[0].partitions[0].isr = vec![1, 3];
    let mut snapshot = cluster.snapshot();
    let failed = json!({"logDir": "/data2", "error": "org.apache.kafka.common.errors.KafkaStorageException", "partitions": []});
    snapshot["logDirs"]["brokers"][1]["logDirs"].as_array_mut().unwrap().push(failed);
    let message = "log directory /data2 of broker 2 (KafkaStorageException) has failed";
    let causes = &call("audit", &snapshot, &json!({}))["causes"];
    assert_eq!(causes[0]["message"], format!("{message}: 1 partition is under-replicated"));
    for name in ["fix", "rollout"] {
        assert_eq!(warning(&call(name, &snapshot, &json!({})), "LOG_DIRECTORY_FAILED"), Some(message));
    }
}

#[test]
fn a_pod_that_tests_almost_nothing_is_an_info_of_the_audit() {
    for (partitions, is_idle) in [(100, true), (10, false)] {
        let dice = &mut Dice::new(1);
        let mut cluster = Cluster { canaries: vec![4, 5, 6], ..Cluster::new(dice, 6, 0) };
        cluster.add(dice, "t", 100, 3);
        cluster.fill_disks_to(20);
        let rule = json!({"canary": {"pod": "canary", "interval": partitions}});
        let isolated = cluster.after(&call("isolate", &cluster.snapshot(), &rule)["plan"]);
        let audit = call("audit", &isolated.snapshot(), &rule);
        let idle = audit["findings"].as_array().unwrap().iter().find(|it| it["code"] == "POD_IDLE");
        assert_eq!(idle.map(|it| &it["severity"]), is_idle.then_some(&json!("info")));
    }
}

#[test]
fn a_plan_and_the_blast_radius_count_the_same_outage() {
    for seed in 0..10 {
        let cluster = Cluster { canaries: vec![1, 2, 3], ..Cluster::new(&mut Dice::new(seed), 9, 20) };
        let planned =
            call("isolate", &cluster.snapshot(), &json!({"canary": {"pod": "canary", "interval": 3}}));
        let counts = |cluster: &Cluster| {
            let radius = &call("blastRadius", &cluster.snapshot(), &json!({"pod": "stable"}))["radius"];
            (radius["offline"]["part"].clone(), radius["belowMinIsr"]["part"].clone())
        };
        let (now, then) = (counts(&cluster), counts(&cluster.after(&planned["plan"])));
        let expected = format!(
            "a failure of pod stable would then take {} partitions offline instead of {}, and stop the writes of {} \
             partitions instead of {}",
            then.0, now.0, then.1, now.1
        );
        assert!(planned["findings"].to_string().contains(&expected), "{expected}: {}", planned["findings"]);
    }
}

#[test]
fn skipping_remedies_keeps_the_findings() {
    let snapshot = Cluster { canaries: vec![7, 8, 9], ..Cluster::new(&mut Dice::new(1), 9, 6) }.snapshot();
    let [full, quick] = [false, true].map(|skip| {
        call("audit", &snapshot, &json!({"canary": {"pod": "canary", "interval": 3}, "skipRemedies": skip}))
    });
    let has_remedy = |audit: &Value| items(&audit["causes"]).iter().any(|cause| !cause["remedy"].is_null());
    assert!(has_remedy(&full) && !has_remedy(&quick));
    assert_eq!(full["findings"], quick["findings"]);
}
