//! The calls that execute plans and deployments, on the snapshot of Kafka 4.4.

use serde_json::{Value, json};

use super::calls::{Calls, file};

fn last(calls: &Calls) -> Value {
    serde_json::from_str(&calls.last()).expect("it is JSON")
}

pub(super) fn add(calls: &mut Calls) {
    let mut snapshot: Value = serde_json::from_str(&file("snapshot.json")).expect("it is JSON");
    snapshot["podstripeSnapshot"] = json!(2);
    snapshot["throttles"] = (0..6).map(|broker| json!({"broker": broker})).collect();
    snapshot["quorum"] = json!({"voters": [100]});
    let cluster = snapshot.to_string();
    let plan = json!({"partitions": [{"topic": "orders", "partition": 0, "replicas": [2, 0, 4]}]});
    calls.add("a plan with its starting state", "savePlan", json!({"plan": plan, "current": cluster}));
    let plan = calls.last();
    let inputs = [file("describe.txt"), file("list-running.txt"), file("generate.txt"), "hello".into()];
    calls.add("inputs are merged", "merge", json!({"inputs": inputs}));
    let request = json!({"cluster": cluster, "now": 0, "plan": plan, "first": true, "throttle": 1000});
    calls.add("a plan is validated", "applyStep", request);
    let request = json!({"cluster": cluster, "now": 1, "journal": last(calls)["journal"]});
    calls.add("a move starts", "applyStep", request);
    let failures = json!([{"topic": "orders", "partition": 0, "error": "POLICY_VIOLATION"}]);
    let request =
        json!({"cluster": cluster, "now": 2, "journal": last(calls)["journal"], "failures": failures});
    calls.add("a rejected move starts again", "applyStep", request);
    let stale = plan.replace("\"from\":[", "\"from\":[5,");
    calls.add("a stale plan", "applyStep", json!({"cluster": cluster, "now": 0, "plan": stale}));

    let brokers: Value =
        (0..6).map(|id| json!({"id": id, "pod": if id < 3 { "stable" } else { "canary" }})).collect();
    let canary = json!({"pod": "canary", "interval": 5});
    let mut request = json!({"cluster": cluster, "now": 0, "build": "v2", "brokers": brokers, "canary": canary, "allowUncontained": true});
    calls.add("a deployment is checked", "deployStep", request.clone());
    request["journal"] = last(calls)["journal"].clone();
    calls.add("a canary restarts", "deployStep", request.clone());
    request["journal"] = last(calls)["journal"].clone();
    request["commands"] = json!([{"broker": 3, "exitCode": 1}]);
    calls.add("a restart command fails", "deployStep", request);

    let samples = |new: fn(u64) -> (&'static str, u64), seconds| -> Value {
        let sample = |(second, broker): (u64, u64)| {
            let (outcome, latency) = if broker == 3 { new(second) } else { ("ok", 4 + second % 3) };
            json!({"broker": broker, "atMillis": second * 1000, "outcome": outcome, "latencyMillis": latency})
        };
        (0..seconds).flat_map(|second| [(second, 0), (second, 3)]).map(sample).collect()
    };
    let verdict = |samples: Value| json!({"samples": samples, "canaries": [3]});
    calls.add("a good build", "probeVerdict", verdict(samples(|_| ("ok", 6), 32)));
    calls.add("a slow build", "probeVerdict", verdict(samples(|second| ("ok", 100 + second), 52)));
    calls.add("a failing build", "probeVerdict", verdict(samples(|_| ("error", 1), 10)));
    let request = json!({"cluster": cluster, "now": 10, "started": 0, "canaries": [3], "samples": samples(|_| ("ok", 6), 9)});
    calls.add("a probe starts", "probeStep", request);
    let request = json!({
        "cluster": cluster, "now": 0, "build": "v2", "brokers": brokers, "canary": canary, "hasProbe": true,
        "maxExposurePercent": 100, "allowUncontained": true, "hosts": [{"broker": 3, "host": "k3"}],
    });
    calls.add("a deployment with a probe is checked", "deployStep", request);
    add_traffic(calls, &cluster);
    add_rule_topic(calls, &brokers, &canary);
    add_creation(calls, &cluster);
}

fn add_creation(calls: &mut Calls, cluster: &str) {
    let topic = |name, start| json!({"name": name, "startPartition": start, "replicas": [[0, 1, 2]]});
    let mut topics = json!([topic("prices", 0), topic("orders", 6), topic("orders_", 3)]);
    topics[0]["configs"] = json!({"cleanup.policy": "compact"});
    let mut request =
        json!({"placement": {"seed": "1", "topics": topics}, "brokers": cluster, "current": cluster});
    calls.add("a placement is created", "createStep", request.clone());
    request["placement"]["warnings"] = json!([{"code": "RULE_UNKNOWN", "message": "the rule is unknown"}]);
    calls.add("its rule was unknown", "createStep", request);
}

fn add_traffic(calls: &mut Calls, cluster: &str) {
    // Partition 1 gets no records after second 30, and one of its offsets is unknown.
    let reading = |second: i64| {
        let ends = [5 * second, if second == 45 { -1 } else { 5 * second.min(30) }];
        let rows = json!([{"partition": 0, "leader": 0, "end": ends[0]}, {"partition": 1, "leader": 3, "end": ends[1]}]);
        let groups = json!([{"group": "billing", "offsets": ends}]);
        json!({"atMillis": second * 1000, "topics": [{"topic": "orders", "partitions": rows, "groups": groups}]})
    };
    let readings = |count| -> Value { (0..count).map(|at| reading(at * 5)).collect() };
    let request = json!({"samples": [], "canaries": [3], "offsets": readings(21), "deployedMillis": 30_000});
    calls.add("writes stop", "probeVerdict", request);
    let mut request = json!({"cluster": cluster, "now": 30, "canaries": [3], "offsets": readings(7), "measuresBaseline": true});
    calls.add("a baseline is measured", "probeStep", request.clone());
    let test = json!({"broker": 3, "atMillis": 30_000, "outcome": "skipped", "feature": "zstd", "detail": "no library"});
    (request["baseline"], request["samples"]) = (last(calls)["baseline"].clone(), json!([test]));
    (request["measuresBaseline"], request["testsFeatures"]) = (json!(false), json!(true));
    calls.add("a baseline is used", "probeStep", request);
}

fn add_rule_topic(calls: &mut Calls, brokers: &Value, canary: &Value) {
    let log = |calls: &Calls| {
        let mut record = last(calls)["records"][0].clone();
        record["offset"] = json!(0);
        json!({"records": [record], "end": 1})
    };
    calls.add(
        "a first publication",
        "publishStep",
        json!({"brokers": brokers, "canary": canary, "by": "ops"}),
    );
    let published = log(calls);
    calls.add("a withdrawal", "publishStep", json!({"brokers": brokers, "log": published, "withdraw": true}));
    let request = json!({"brokers": brokers, "canary": canary, "log": published, "revision": "none"});
    calls.add("someone else has published", "publishStep", request);

    let mut request = json!({"log": {"records": [], "end": 0}, "nowMillis": 0, "run": "a", "who": "ops", "what": "apply", "since": "noon"});
    calls.add("a lease is claimed", "leaseStep", request.clone());
    (request["log"], request["state"]) = (log(calls), last(calls)["state"].clone());
    calls.add("the claim has won", "leaseStep", request.clone());
    calls.add("another run waits", "leaseStep", json!({"log": request["log"], "nowMillis": 0, "run": "b"}));
}
