//! The probe's verdict, its topic, and the probe as a gate on its own.

use podstripe::{
    api::{ProbeRequest, ProbeVerdictRequest, call, probe_step, probe_verdict},
    execute::{
        ActionKind,
        ProbeOutcome::{self, Altered, Error, Lost, Ok as Fine, Timeout},
        ProbeReason, ProbeSample,
        ProbeStatus::{self, Bad, Good, Inconclusive},
        ProbeStep, StepStatus,
    },
    formats::snapshot_json,
    value::Value,
};
use serde_json::json;

use super::{deployer::Deployer, simulator::Kafka};

/// Returns the outcome and latency of a broker's sample with this number.
type Serves = fn(i32, u64) -> (ProbeOutcome, u32);

/// Returns four samples a second of brokers 1 to 6. A slow sample delays the next.
fn samples(seconds: u64, serves: Serves) -> Vec<ProbeSample> {
    let mut samples = Vec::new();
    for broker in 1..=6 {
        let (mut at, mut number) = (0, 0);
        while at <= seconds * 1000 {
            let (outcome, latency) = serves(broker, number);
            samples.push(ProbeSample::new(broker, at, outcome, latency));
            (at, number) = (at + u64::from(latency.max(250)), number + 1);
        }
    }
    samples
}

const FINE: (ProbeOutcome, u32) = (Fine, 10);

fn if_canary(broker: i32, is_bad: bool, bad: (ProbeOutcome, u32)) -> (ProbeOutcome, u32) {
    if broker == 5 && is_bad { bad } else { FINE }
}

#[test]
fn one_broker_that_is_worse_than_the_old_build_fails_and_nothing_else_does() {
    use ProbeReason::{Corruption, Errors, Healthy, NoBaseline, Slow, TooFewSamples, WarmingUp};
    let cases: [(&str, u64, Serves, ProbeStatus, ProbeReason); 22] = [
        ("healthy", 30, |_, _| FINE, Good, Healthy),
        ("too short", 4, |_, _| FINE, Inconclusive, TooFewSamples),
        ("not warm", 29, |_, _| FINE, Inconclusive, WarmingUp),
        ("all requests fail", 5, |id, _| if_canary(id, true, (Error, 1)), Bad, Errors),
        ("all fail, briefly", 3, |id, _| if_canary(id, true, (Error, 1)), Inconclusive, Errors),
        ("one in five fails", 10, |id, at| if_canary(id, at % 5 == 0, (Error, 1)), Bad, Errors),
        ("timeouts", 10, |id, _| if_canary(id, true, (Timeout, 5000)), Bad, Errors),
        ("two sporadic errors", 31, |id, at| if_canary(id, at % 99 == 0, (Error, 1)), Good, Healthy),
        (
            "one outage of 2 s",
            60,
            |id, at| if_canary(id, (40..48).contains(&at), (Error, 1)),
            Inconclusive,
            Errors,
        ),
        ("all brokers fail", 60, |_, _| (Error, 1), Inconclusive, Errors),
        (
            "all fail one in five",
            60,
            |_, at| if at % 5 == 0 { (Error, 1) } else { FINE },
            Inconclusive,
            Errors,
        ),
        (
            "only the old build fails",
            60,
            |id, _| if id < 4 { (Error, 1) } else { FINE },
            Inconclusive,
            NoBaseline,
        ),
        ("one lost record", 6, |id, at| if_canary(id, at == 9, (Lost, 9)), Bad, Corruption),
        ("one altered record", 6, |id, at| if_canary(id, at == 9, (Altered, 9)), Bad, Corruption),
        ("all alter records", 60, |_, _| (Altered, 9), Inconclusive, Corruption),
        ("slow", 52, |id, _| if_canary(id, true, (Fine, 130)), Bad, Slow),
        ("very slow", 100, |id, _| if_canary(id, true, (Fine, 4000)), Bad, Slow),
        ("slow for two windows", 42, |id, _| if_canary(id, true, (Fine, 130)), Inconclusive, Slow),
        ("one in five is slow", 60, |id, at| if_canary(id, at % 5 == 0, (Fine, 240)), Bad, Slow),
        ("a slow start", 60, |id, at| if_canary(id, at < 80, (Fine, 200)), Good, Healthy),
        ("twice as slow, by 15 ms", 60, |id, _| if_canary(id, true, (Fine, 25)), Good, Healthy),
        ("all are slow", 60, |_, _| (Fine, 1500), Inconclusive, Slow),
    ];
    for (name, seconds, serves, status, reason) in cases {
        let mut request = ProbeVerdictRequest::new(samples(seconds, serves), vec![4, 5, 6]);
        let verdict = probe_verdict(&request);
        assert_eq!((verdict.status, verdict.brokers[1].reason), (status, reason), "{name}: {verdict:?}");
        assert!(status != Bad || verdict.message.starts_with("broker 5 "), "{name}");
        request.samples.reverse();
        assert_eq!(probe_verdict(&request), verdict, "{name}");
    }
}

#[test]
fn drift_is_not_blamed_on_the_build() {
    let drifting: Serves = |_, at| (Fine, 13 + u32::try_from(at / 2).unwrap());
    assert_eq!(probe_verdict(&ProbeVerdictRequest::new(samples(90, drifting), vec![4])).status, Good);
}

#[test]
fn missing_or_stale_samples_never_pass() {
    let healthy = samples(60, |_, _| FINE);
    let message = |request: &ProbeVerdictRequest| {
        let verdict = probe_verdict(request);
        assert_eq!(verdict.status, Inconclusive);
        verdict.message
    };
    let request = |canaries: &[i32]| ProbeVerdictRequest::new(healthy.clone(), canaries.into());
    assert_eq!(message(&request(&[])), "no broker with the new build was probed");
    assert_eq!(message(&request(&[4, 7])), "broker 7 has 0 of the 20 successful samples that it needs");
    assert!(message(&request(&[1, 2, 3, 4, 5, 6])).contains("cannot be compared"));
    let mut late = request(&[4]);
    late.now_millis = Some(90_010);
    assert_eq!(message(&late), "broker 4 has had no sample for 30 s");
}

#[test]
fn without_an_old_build_the_brokers_are_compared_with_each_other() {
    let mut request =
        ProbeVerdictRequest::new(samples(9, |id, _| if_canary(id, true, (Error, 1))), (1..=6).collect());
    request.stable = Some(Vec::new());
    let expected = "broker 5 failed 37 of 37 probes, compared with 0 of 185 on the other brokers";
    assert_eq!(probe_verdict(&request).message, expected);
}

fn step(kafka: &Kafka, now: u64, samples: Vec<ProbeSample>) -> ProbeStep {
    let mut request = ProbeRequest::new(kafka.snapshot(), now);
    (request.started, request.samples, request.canaries) = (0, samples, Some(vec![4, 5, 6]));
    probe_step(&request).unwrap()
}

fn with_probe_topic() -> Kafka {
    let mut kafka = Deployer::new().kafka;
    let create = step(&kafka, 0, Vec::new()).probing.actions.remove(0);
    kafka.perform(&create).unwrap();
    kafka
}

#[test]
fn each_broker_leads_a_partition_that_stays_in_its_pod() {
    let mut kafka = with_probe_topic();
    let expected = [[4, 5, 6], [5, 6, 4], [6, 4, 5], [1, 2, 3], [2, 3, 1], [3, 1, 2]];
    assert_eq!(kafka.replicas("__podstripe_probe"), expected);
    let work = step(&kafka, 0, Vec::new()).probing;
    assert!(work.actions.is_empty() && work.targets.len() == 6 && work.targets.iter().all(|it| it.leads));

    kafka.nodes.insert(7, kafka.nodes[&1].clone());
    kafka.topic("__podstripe_probe").partitions[0].leader = Some(5);
    let work = step(&kafka, 0, Vec::new()).probing;
    let actions: Vec<_> =
        work.actions.iter().map(|it| (it.kind, it.partition, it.assignment.clone())).collect();
    let added = vec![vec![7, 1, 2]];
    assert_eq!(actions, [(ActionKind::AddPartitions, Some(6), added), (ActionKind::Elect, Some(0), vec![])]);
}

#[test]
fn the_smallest_pod_sets_the_replication_factor() {
    let mut kafka = Deployer::new().kafka;
    kafka.stop(1);
    let create = step(&kafka, 0, Vec::new()).probing.actions.remove(0);
    assert_eq!(create.assignment, [[4, 5], [5, 6], [6, 4], [2, 3], [3, 2]]);
}

#[test]
fn the_gate_ends_early_on_a_bad_build_and_late_on_doubt() {
    let mut kafka = with_probe_topic();
    let ends = |kafka: &Kafka, now, serves: Serves| {
        let step = step(kafka, now, samples(now, serves));
        (step.status, step.evidence.status)
    };
    assert_eq!(ends(&kafka, 59, |_, _| FINE), (StepStatus::Running, Good));
    assert_eq!(ends(&kafka, 60, |_, _| FINE), (StepStatus::Done, Good));
    assert_eq!(ends(&kafka, 6, |id, _| if_canary(id, true, (Error, 1))), (StepStatus::Stopped, Bad));
    assert_eq!(ends(&kafka, 179, |_, _| (Error, 1)), (StepStatus::Running, Inconclusive));
    assert_eq!(ends(&kafka, 180, |_, _| (Error, 1)), (StepStatus::Stopped, Inconclusive));
    kafka.stop(6);
    assert_eq!(step(&kafka, 60, samples(60, |_, _| FINE)).message, "broker 6 is down");
}

#[test]
fn reports_and_planners_are_the_same_while_the_probe_runs() {
    let plan = json!({"partitions": [{"topic": "t", "partition": 0, "replicas": [1, 2, 4]}]});
    let results = |kafka: &Kafka| {
        let mut snapshot = kafka.snapshot();
        // The simulator's topic ids are not real ones.
        snapshot.topics.iter_mut().flat_map(|state| &mut state.topics).for_each(|topic| topic.id = None);
        let cluster = snapshot_json(&snapshot);
        let ruled =
            json!({"brokers": cluster, "current": cluster, "canary": {"pod": "canary", "interval": 2}});
        let with = |more: serde_json::Value| {
            let fields = ruled.as_object().unwrap().iter().chain(more.as_object().unwrap());
            fields.map(|(name, value)| (name.clone(), value.clone())).collect()
        };
        let requests: [(&str, serde_json::Value); 10] = [
            ("audit", with(json!({}))),
            ("rollout", with(json!({}))),
            ("preflight", with(json!({}))),
            ("isolate", with(json!({"logDirs": cluster}))),
            ("rebalance", with(json!({"logDirs": cluster}))),
            ("balanceLeaders", with(json!({}))),
            ("blastRadius", with(json!({"pod": "canary", "logDirs": cluster}))),
            ("validate", with(json!({"plan": plan}))),
            ("impact", with(json!({"plan": plan}))),
            ("findStrays", json!({"current": cluster, "logDirs": cluster})),
        ];
        let result = |(name, request): (&str, serde_json::Value)| {
            let text =
                call(name, &[Value::from_json("", &request.to_string()).unwrap()]).unwrap().into_text();
            let result: serde_json::Value = serde_json::from_str(&text).unwrap();
            if name == "findStrays" { json!([result["strays"].as_array().unwrap()]) } else { result }
        };
        requests.map(result)
    };
    for (probed, plain) in results(&with_probe_topic()).into_iter().zip(results(&Deployer::new().kafka)) {
        assert_eq!(probed, plain);
    }
}
