//! Journals and plans that real runs of earlier releases wrote open whole and resume.

use podstripe::{
    api::{ApplyRequest, apply_step, call},
    execute::{ActionKind, ApplyJournal, DeployJournal, ProbeOutcome, StepStatus, TrafficBaseline},
    formats::snapshot_json,
    value::Value,
};
use serde_json::json;

use super::{
    deployer::Deployer,
    driver::{Driver, plan, saved},
    simulator::{Kafka, Partition, Topic},
};
use crate::support::files;

const CLUSTER_ID: &str = "MkU3OEVBNTcwNTJENDM2Qg";

/// The folders of `tests/compat` with journals of versions 1 to 7.
const V1: &str = "stored-d68981f1";
const V2: &str = "stored-17026986";
const V3: &str = "stored-282523e7";
const V4: &str = "stored-14222c16";
const V5: &str = "stored-2de1e685";
const V6: &str = "stored-c8d77444";
const V7: &str = "stored-f4234c1a";

fn stored(folder: &str, name: &str) -> String {
    files::read(&format!("tests/compat/{folder}/{name}")).trim_end().into()
}

/// Replaces the topic ids of the real cluster by the simulator's.
fn simulated(text: &str) -> String {
    ["O34tZlOYQbaqr7UJ4RWorw", "20DA_J82TZ6UzKtbMcY4yw", "4UfvLZGDSkqVemQw1o6ZGw", "8oWNwkubQHyMS9f3tKvRlw"]
        .iter()
        .fold(text.into(), |text: String, id| text.replace(id, "id1"))
}

/// Returns the cluster before (`from`) or after (`replicas`) the stored plan.
fn cluster(folder: &str, side: &str) -> Kafka {
    let mut kafka = Kafka { id: CLUSTER_ID, ..Kafka::new(6) };
    let plan: serde_json::Value = serde_json::from_str(&stored(folder, "plan.json")).unwrap();
    for row in plan["partitions"].as_array().unwrap() {
        let replicas: Vec<i32> = serde_json::from_value(row[side].clone()).unwrap();
        let topic = Topic { id: 1, min_isr: 2, ..Topic::default() };
        let topic = kafka.topics.entry(row["topic"].as_str().unwrap().into()).or_insert(topic);
        topic.partitions.push(Partition::new(&replicas, 10));
    }
    kafka
}

#[test]
fn the_plan_and_its_rollback_open_whole_and_apply() {
    for (folder, name, side, partitions) in [
        (V1, "plan.json", "from", 26),
        (V1, "plan.rollback.json", "replicas", 26),
        (V2, "plan.json", "from", 24),
        (V2, "plan.rollback.json", "replicas", 24),
    ] {
        let argument = |request: serde_json::Value| [Value::from_json("", &request.to_string()).unwrap()];
        let text = stored(folder, name);
        assert_eq!(call("savePlan", &argument(json!({"plan": text}))).unwrap().into_text(), text);
        let request = json!({"cluster": snapshot_json(&cluster(folder, side).snapshot()), "now": 0, "plan": simulated(&text)});
        let step = apply_step(&ApplyRequest::from_value(&argument(request)[0]).unwrap()).unwrap();
        assert_eq!((step.status, step.progress.partitions), (StepStatus::Confirm, partitions), "{step:?}");
    }
}

#[test]
fn the_journal_of_apply_opens_whole_and_resumes() {
    for folder in [V1, V2] {
        let text = stored(folder, "plan.journal");
        assert_eq!(ApplyJournal::from_text(&text).unwrap().to_text(), text);
        // The stored run had ended, so this puts it back to its start.
        let unfinished =
            simulated(&text).replace("\"closed\"", "\"moving\"").replace("\"done\"", "\"planned\"");
        let kafka = cluster(folder, "from");
        let mut driver = Driver::new(kafka.clone(), saved(plan("orders", &[(0, &[1, 2, 3])]), &kafka));
        (driver.journal, driver.request.first) = (Some(unfinished), false);
        assert_eq!(driver.finish().status, StepStatus::Done);
        assert_eq!(driver.kafka.replicas("orders"), cluster(folder, "replicas").replicas("orders"));
    }
}

#[test]
fn the_journals_of_enforce_a_drain_and_a_demotion_open_whole() {
    for (folder, name) in
        [(V2, "enforce.journal"), (V6, "drain.journal"), (V6, "demote.journal"), (V7, "drain.journal")]
    {
        let text = stored(folder, name);
        assert_eq!(ApplyJournal::from_text(&text).unwrap().to_text(), text);
    }
}

#[test]
fn the_files_of_a_cluster_with_a_published_rule_open_whole() {
    for (folder, journal) in [(V3, "plan.journal"), (V4, "creation.journal"), (V5, "drain.journal")] {
        let [journal, baseline] = [journal, "baseline.json"].map(|name| stored(folder, name));
        assert_eq!(ApplyJournal::from_text(&journal).unwrap().to_text(), journal);
        assert_eq!(TrafficBaseline::from_text(&baseline).unwrap().to_text(), baseline);
    }
    for (folder, name) in [
        (V3, "plan.json"),
        (V3, "creation.json"),
        (V4, "creation.json"),
        (V5, "creation.json"),
        (V5, "drain.json"),
        (V6, "demote.json"),
        (V6, "demote.rollback.json"),
        (V6, "drain.json"),
        (V6, "drain.rollback.json"),
        (V6, "fill.json"),
        (V7, "drain.json"),
        (V7, "drain.rollback.json"),
    ] {
        let plan = stored(folder, name);
        let request = Value::from_json("", &json!({"plan": plan}).to_string()).unwrap();
        assert_eq!(call("savePlan", &[request]).unwrap().into_text(), plan);
    }
}

/// Returns a deployer that resumes a stored journal with the probe.
fn resuming(folder: &str, name: &str) -> Deployer {
    let text = stored(folder, name);
    assert_eq!(DeployJournal::from_text(&text).unwrap().to_text(), text);
    let now = match folder {
        V7 => 1_799_438_000,
        V6 => 1_799_086_000,
        V5 => 1_798_840_000,
        V4 => 1_798_700_000,
        V3 => 1_798_600_000,
        _ => 1_798_400_000,
    };
    resuming_text(&text, now)
}

pub(super) fn resuming_text(text: &str, now: u64) -> Deployer {
    let mut deployer = Deployer::probing(|_, _, _| (ProbeOutcome::Ok, 5));
    (deployer.request.tests_features, deployer.request.watches_traffic) = (true, true);
    // A journal has only a digest of its command, so it gets that of the deployer's.
    let digest = |text: &str| serde_json::from_str::<serde_json::Value>(text).unwrap()["build"].to_string();
    let own = digest(&deployer.decide().journal.unwrap().to_text());
    deployer.journal = Some(text.replace(&digest(text), &own));
    deployer.kafka = Kafka { nodes: deployer.kafka.nodes, now, ..cluster(V1, "replicas") };
    deployer.crash();
    deployer
}

#[test]
fn the_journals_of_deploy_open_whole_and_resume() {
    for (folder, name, retry, restarted) in [
        (V1, "deploy-awaiting-approval.journal", false, &[1, 2, 3][..]),
        (V1, "deploy-failed.journal", false, &[4, 5, 6, 1, 2, 3]),
        (V1, "deploy-failed.journal", true, &[1, 2, 3]),
        (V1, "deploy-failed-after-promotion.journal", true, &[1, 2, 3]),
        (V2, "deploy-soaking.journal", false, &[1, 2, 3]),
        (V2, "deploy-failed-after-promotion.journal", false, &[4, 5, 6, 1, 2, 3]),
        (V2, "deploy-failed-after-promotion.journal", true, &[1, 2, 3]),
        (V3, "deploy-failed.journal", false, &[4, 5, 6, 1, 2, 3]),
        (V3, "deploy-failed.journal", true, &[1, 2, 3]),
    ] {
        let mut deployer = resuming(folder, name);
        deployer.request.retry = retry;
        let step = deployer.finish();
        assert_eq!(
            (step.status, step.unconfirmed.as_slice()),
            (StepStatus::Done, &[][..]),
            "{name}: {step:?}"
        );
        assert_eq!(deployer.brokers(ActionKind::Restart), restarted, "{name}");
        let warnings = step.comparison.unwrap().warnings;
        let is_warned = warnings.iter().any(|it| it.ends_with("before the restart are unknown"));
        assert_eq!(is_warned, restarted.len() < 6, "{name}: {warnings:?}");
    }
}

#[test]
fn the_journals_of_deploy_are_undone() {
    for (folder, name, undone) in [
        (V1, "deploy-awaiting-approval.journal", &[4, 5, 6][..]),
        (V1, "deploy-failed.journal", &[4, 5, 6]),
        (V1, "deploy-failed-after-promotion.journal", &[1, 4, 5, 6]),
        (V2, "deploy-soaking.journal", &[4, 5, 6]),
        (V2, "deploy-failed-after-promotion.journal", &[1, 4, 5, 6]),
        (V3, "deploy-failed.journal", &[4, 5, 6]),
        (V4, "deploy-held.journal", &[4]),
        (V5, "deploy-held.journal", &[4]),
        (V5, "deploy-handed-back.journal", &[4]),
        (V6, "deploy-held.journal", &[4]),
        (V7, "deploy-bystander.journal", &[4, 5, 6]),
        (V7, "deploy-leader-canary-failed.journal", &[4]),
        (V7, "deploy-leader-canary-held.journal", &[4]),
    ] {
        let mut deployer = resuming(folder, name);
        (deployer.request.cancel, deployer.request.has_undo) = (true, true);
        assert_eq!(deployer.finish().message, "the deployment was undone");
        let mut brokers = deployer.brokers(ActionKind::Undo);
        brokers.sort_unstable();
        assert_eq!(brokers, undone, "{name}");
    }
}

#[test]
fn journals_of_versions_2_to_8_open_whole() {
    let texts = [2, 3, 4, 5, 6, 7, 8]
        .map(|version| files::read(&format!("tests/compat/deploy-journal-{version}.json")));
    for text in &texts {
        assert_eq!(DeployJournal::from_text(text).unwrap().to_text(), text.trim_end());
    }
    let error = DeployJournal::from_text(&texts[2].replace("Deploy\":4", "Deploy\":9")).unwrap_err();
    assert_eq!(error.message(), "journal: expected version 8 or older, got 9");
}
