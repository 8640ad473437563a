//! One decision of `apply` and of `deploy` beside an audit of the same 200,000 partitions: typed, and from a snapshot.

use criterion::{Criterion, criterion_group, criterion_main};
use podstripe::{
    api::{ApplyRequest, AuditRequest, DeployRequest, RuledCluster, apply_step, audit, call, deploy_step},
    cluster::{Broker, Cluster},
    execute::SavedPlan,
    formats::snapshot_json,
    state::{
        BrokerThrottle, ClusterState, DiskCapacity, Leader, LogDir, LogDirs, PartitionState, Plan, Quorum,
        ReplicaSize, Snapshot, TopicState,
    },
    value::Value,
};
use std::hint::black_box;

const BROKERS: i32 = 300;

fn cluster() -> Snapshot {
    let topic = |number: i32| {
        let partition = |partition| {
            let replicas: Vec<i32> = (0..3).map(|at| (number * 101 + partition * 7 + at) % BROKERS).collect();
            let (leader, isr) = (Leader::Broker(replicas[0]), Some(replicas.clone()));
            PartitionState { partition, leader, replicas, isr, ..PartitionState::default() }
        };
        let configs = Some(vec![("min.insync.replicas".into(), "2".into())]);
        let partitions = (0..100).map(partition).collect();
        TopicState { name: format!("t-{number:04}"), configs, partitions, ..TopicState::default() }
    };
    let state = ClusterState { topics: (0..2_000).map(topic).collect() };
    let mut dirs = LogDirs { brokers: (0..BROKERS).collect(), ..LogDirs::default() };
    dirs.dirs = (0..BROKERS).map(|broker| LogDir { broker, log_dir: "/d".into() }).collect();
    let mut rows: Vec<_> =
        state.rows().into_iter().flat_map(|row| row.replicas.iter().map(move |id| (*id, row))).collect();
    rows.sort_by_key(|(broker, _)| *broker);
    dirs.sizes.extend(rows.into_iter().map(|(broker, row)| {
        let (topic, partition, size) =
            (row.topic.into(), row.partition, i64::from(row.partition % 17 + 1) << 24);
        ReplicaSize { topic, partition, broker, log_dir: "/d".into(), size, ..ReplicaSize::default() }
    }));
    let mut snapshot = Snapshot::default();
    snapshot.brokers =
        Some((0..BROKERS).map(|id| Broker::new(id).with_rack(format!("r{}", id % 3))).collect());
    snapshot.disks = (0..BROKERS).map(|id| DiskCapacity::new(id, "/d", 1 << 40, 1 << 39)).collect();
    snapshot.throttles = (0..BROKERS).map(BrokerThrottle::new).collect();
    (snapshot.topics, snapshot.log_dirs, snapshot.quorum) =
        (Some(state), Some(dirs), Some(Quorum::default()));
    snapshot
}

fn request<const N: usize>(fields: [(&str, Value); N]) -> [Value; 1] {
    [Value::Map(fields.into_iter().map(|(name, value)| (name.into(), value)).collect())]
}

fn text(text: &str) -> Value {
    Value::Text(text.into())
}

fn steps(criterion: &mut Criterion) {
    let mut snapshot = cluster();
    let state = snapshot.topics.clone().expect("it has topics");
    // Every tenth partition gets a new replica.
    let mut plan = Plan::new(state.to_plan().entries.into_iter().step_by(10).collect());
    plan.entries.iter_mut().for_each(|entry| entry.replicas[2] = (entry.replicas[2] + 3) % BROKERS);
    let mut applying = ApplyRequest::new(snapshot.clone(), 0);
    (applying.plan, applying.throttle) = (SavedPlan::new(plan).ok(), Some(50_000_000));
    applying.journal = apply_step(&applying).expect("it is valid").journal;
    applying.plan = None;
    let (with_sizes, journal) =
        (snapshot_json(&snapshot), applying.journal.clone().expect("it is accepted").to_text());
    snapshot.log_dirs = None;
    let mut deploying = DeployRequest::new(snapshot.clone(), 0, "v2");
    deploying.allow_uncontained = true;
    for _ in 0..2 {
        deploying.journal = deploy_step(&deploying).expect("it is valid").journal;
    }
    let (without_sizes, deployment) =
        (snapshot_json(&snapshot), deploying.journal.clone().expect("it is accepted"));
    let brokers = Cluster::new(snapshot.brokers.expect("it has brokers")).expect("they are valid");
    let auditing = AuditRequest::new(RuledCluster::new(brokers), state);

    let mut group = criterion.benchmark_group("steps");
    group.sample_size(10);
    group.bench_function("audit", |bencher| bencher.iter(|| audit(black_box(&auditing))));
    group.bench_function("apply", |bencher| bencher.iter(|| apply_step(black_box(&applying))));
    group.bench_function("deploy", |bencher| bencher.iter(|| deploy_step(black_box(&deploying))));
    let step = request([
        ("cluster", text(&without_sizes)),
        ("now", text("0")),
        ("journal", text(&deployment.to_text())),
        ("build", text("v2")),
        ("allowUncontained", Value::Bool(true)),
    ]);
    for (name, arguments) in [
        ("audit", request([("brokers", text(&without_sizes)), ("current", text(&without_sizes))])),
        (
            "applyStep",
            request([("cluster", text(&with_sizes)), ("now", text("0")), ("journal", text(&journal))]),
        ),
        ("deployStep", step),
    ] {
        group.bench_function(format!("{name} from a snapshot"), |bencher| {
            bencher.iter(|| call(name, black_box(&arguments)).expect("it answers").into_text());
        });
    }
    group.finish();
}

criterion_group!(benches, steps);
criterion_main!(benches);
