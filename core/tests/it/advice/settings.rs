//! The files that `recommend` writes are read back as inputs.

use podstripe::{
    api::{self, ClusterModel, Merged, options::RecommendOptions},
    value::Value,
};
use serde_json::json;

use super::clusters::Cluster;
use crate::support::Dice;

fn snapshot() -> String {
    let mut snapshot = Cluster::new(&mut Dice::new(1), 9, 6).snapshot();
    snapshot["clusterId"] = "ours".into();
    snapshot.to_string()
}

fn merged(inputs: &[&str]) -> Merged {
    api::merge(&Value::from_json("", &json!({"inputs": inputs}).to_string()).unwrap()).unwrap()
}

fn loaded(inputs: &[&str]) -> ClusterModel<'static> {
    ClusterModel::load(inputs.iter().copied()).unwrap()
}

#[test]
fn the_files_of_a_choice_give_its_pods_and_rule_in_any_order() {
    let snapshot = &snapshot();
    let options = RecommendOptions::default().max_exposure_percent(40).pod("first \"wave\"".to_string());
    let choice = &loaded(&[snapshot]).recommend(&options).unwrap().choices[0];
    let adopted = loaded(&[snapshot]).adopt(choice).unwrap();
    let windows = |text: &str| format!("\u{feff}{}", text.replace('\n', "\r\n"));
    let (pods, settings) = (&choice.pods_json, &choice.settings_toml);
    for inputs in [
        [snapshot, pods, settings],
        [settings, pods, snapshot],
        [&windows(pods), snapshot, &windows(&format!("# ours\n{settings}"))],
    ] {
        let inputs = inputs.map(String::as_str);
        for model in [loaded(&inputs), loaded(&[&merged(&inputs).snapshot])] {
            assert_eq!((model.brokers(), model.rules()), (adopted.brokers(), adopted.rules()));
        }
        assert_eq!(merged(&inputs).notes, []);
    }
}

#[test]
fn settings_replace_the_rule_of_a_snapshot_with_a_note() {
    let ruled = &loaded(&[&snapshot(), "canary-interval = 4"]).to_json(false);
    for (settings, expected) in [("canary-interval = '7'", Some(7)), ("canary-interval = 0", None)] {
        for inputs in [[ruled, settings], [settings, ruled]] {
            let model = loaded(&inputs);
            assert_eq!(model.rules().first().and_then(|rule| rule.matcher.every()), expected);
            assert!(merged(&inputs).notes[0].message.contains("but the cluster has"));
        }
    }
}

#[test]
fn wrong_settings_are_named_and_not_used() {
    let long = format!("canary-interval = 2\n#{}", "-".repeat(20_000));
    for (settings, message) in [
        (
            "canary-interval = 2\ncluster-id = 'theirs'",
            "this is cluster theirs, but an earlier input is cluster ours",
        ),
        ("canary-interval = 2\nexempt = 'a'", "line 2: unknown setting 'exempt'"),
        ("canary-interval = 2\ncanary-interval = 3", "line 2: not valid TOML"),
        ("canary-interval = -2", "canary-interval: expected an integer from 0"),
        ("canary-interval = 2\nexempt-topic = [1]", "exempt-topic: expected a list of names, got [1]"),
        ("canary-interval = 2\nkafka-version = 'new'", "kafka-version: expected a release"),
        ("canary-name = 'a'", "canary-name needs canary-interval"),
        (r#"{"canary": [1, "2"]}"#, "canary[1]"),
        (&long, "the limit is 16384"),
    ] {
        let found = merged(&[&snapshot(), settings]);
        let error = found.inputs[1].error.as_ref().unwrap().to_string();
        assert!(error.contains(message), "{error}");
        assert!(loaded(&[&found.snapshot]).rules().is_empty());
    }
}

#[test]
fn a_stale_pod_map_adds_no_broker() {
    let found = merged(&[&snapshot(), r#"{"canary": [8, 9, 10]}"#]);
    assert_eq!(loaded(&[&found.snapshot]).brokers().len(), 9);
    assert_eq!(found.notes[0].message, "the pods name broker 10, which the cluster does not list");
}

#[test]
fn settings_without_an_effect_are_named() {
    let found = merged(&["bootstrap-server = 'a:1'\nexempt-topic = 'b'"]);
    assert!(found.inputs[0].notes[0].message.ends_with("uses: bootstrap-server"));
}
