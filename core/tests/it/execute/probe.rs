//! The probe's verdict, its topic, and the probe as a gate on its own.

use podstripe::{
    api::{ProbeRequest, ProbeVerdictRequest, call, probe_step, probe_verdict},
    cluster::Rack,
    execute::{
        ActionKind, ProbeMemory,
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
fn a_small_pod_does_not_lower_the_replication_factor_of_the_others() {
    let mut kafka = Deployer::new().kafka;
    kafka.stop(1);
    let create = step(&kafka, 0, Vec::new()).probing.actions.remove(0);
    assert_eq!(create.assignment, [[2, 3], [3, 2], [4, 5], [5, 6], [6, 4]]);
    kafka.perform(&create).unwrap();
    let actions = step(&kafka, 0, Vec::new()).probing.actions;
    assert!(actions.iter().all(|action| action.kind == ActionKind::Reassign));
    assert_eq!(
        actions.into_iter().map(|it| it.replicas).collect::<Vec<_>>(),
        [[4, 5, 6], [5, 6, 4], [6, 4, 5]]
    );
}

#[test]
fn without_pods_the_replicas_keep_to_one_build_and_span_racks() {
    let mut snapshot = Kafka::new(9).with("t", &[&[1]], 1).snapshot();
    for (broker, rack) in snapshot.brokers.iter_mut().flatten().zip("aabbccabc".chars()) {
        broker.rack = Rack::Named(rack.into());
    }
    let mut request = ProbeRequest::new(snapshot, 0);
    request.canaries = Some(vec![7, 8, 9]);
    let assignment = probe_step(&request).unwrap().probing.actions.remove(0).assignment;
    let expected =
        [[7, 8, 9], [8, 9, 7], [9, 7, 8], [1, 3, 5], [2, 3, 5], [3, 5, 1], [4, 5, 1], [5, 1, 3], [6, 1, 3]];
    assert_eq!(assignment, expected);
}

/// Returns the statuses of a run whose driver passes the memory on, from its first minute to its tenth.
fn statuses(serves: Serves) -> Vec<(ProbeStatus, ProbeReason)> {
    let (all, mut statuses) = (samples(600, serves), Vec::new());
    let mut request = ProbeRequest::new(with_probe_topic().snapshot(), 0);
    request.canaries = Some(vec![5]);
    for now in (0..=600).step_by(5) {
        request.now = now;
        request.samples = all.iter().filter(|sample| sample.at_millis < now * 1000).cloned().collect();
        let step = probe_step(&request).unwrap();
        statuses.extend((now >= 60).then_some((step.evidence.status, step.evidence.brokers[0].reason)));
        request.memory = step.memory.map(|memory| ProbeMemory::from_text(&memory.to_text()).unwrap());
    }
    statuses
}

#[test]
fn waiting_never_turns_recurring_trouble_into_a_good_verdict() {
    let cases: [(&str, Serves, ProbeReason); 5] = [
        ("frozen for 2 s in 6", |id, at| if_canary(id, at % 17 == 0, (Fine, 2000)), ProbeReason::Stalls),
        ("frozen for 400 ms in 4 s", |id, at| if_canary(id, at % 15 == 0, (Fine, 400)), ProbeReason::Stalls),
        ("frozen for 4 s in 40", |id, at| if_canary(id, at % 145 == 0, (Fine, 4000)), ProbeReason::Stalls),
        ("slow for 15 s in 30", |id, at| if_canary(id, at % 120 < 60, (Fine, 130)), ProbeReason::Slow),
        ("down for 3 s in 150", |id, at| if_canary(id, at % 600 < 12, (Error, 1)), ProbeReason::Errors),
    ];
    for (name, serves, reason) in cases {
        let statuses = statuses(serves);
        assert!(statuses.iter().all(|(status, _)| *status != Good), "{name}: {statuses:?}");
        assert_eq!(statuses.last(), Some(&(Bad, reason)), "{name}");
    }
    let once: Serves = |id, at| if_canary(id, at == 150, (Fine, 4000));
    let everywhere: Serves = |_, at| if at % 20 == 0 { (Fine, 2000) } else { FINE };
    for statuses in [once, everywhere].map(statuses) {
        assert!(statuses.iter().all(|(status, _)| *status != Bad) && statuses.last().unwrap().0 == Good);
    }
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
