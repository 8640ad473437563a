//! The time and peak memory of each planner on 1,000 brokers with sizes, at 100,000 and 1,000,000 partitions.
//!
//! Each measurement runs in its own process. Memory includes the input, and is reported on Linux only.

use podstripe::{
    analysis::DiskLimits,
    api::{self, BatchesRequest, PlaceRequest, ReassignRequest, RuledCluster, TopicRequest, ValidateRequest},
    cluster::{Broker, Cluster},
    java::{JavaRandom, RandomBits as _},
    placement::{CanarySpec, IsolationRules},
    reassign::Goal,
    state::{ClusterState, DiskCapacity, LogDir, LogDirs, PartitionState, ReplicaSize, TopicState},
};
use std::{env, error::Error, fs, process::Command, time::Instant};

const JOBS: [&str; 9] =
    ["isolate", "drain", "fill", "fix", "raise-rf", "lower-rf", "leaders", "rebalance", "batches"];

fn request(job: &str, partitions: i32) -> Result<ReassignRequest, Box<dyn Error>> {
    let broker = |id| {
        Broker::new(id).with_rack(format!("r{}", id % 3)).with_pod(if id < 900 { "stable" } else { "canary" })
    };
    let brokers = |without: bool| (if without { 60 } else { 0 }..1000).map(broker).collect::<Vec<_>>();
    let canary = CanarySpec { pod: "canary".into(), interval: 10 };
    let topic = |at| {
        TopicRequest::new(
            format!("topic-{at}"),
            if at % 10 == 0 { 820 } else { 20 },
            3 - i16::from(at % 7 == 0),
        )
    };
    let mut place = PlaceRequest::new(brokers(job == "fill"), (0..partitions / 100).map(topic).collect(), 1);
    place.canary = (job != "isolate").then(|| canary.clone());
    let (mut current, mut dirs, mut random) =
        (ClusterState::default(), LogDirs::default(), JavaRandom::new(1));
    let mut used = [0; 1000];
    for topic in api::place(&place)?.topics {
        let typical = 1_i64 << (16 + random.next_int(6) + random.next_int(6));
        let mut state = TopicState { name: topic.name, ..TopicState::default() };
        for ((_, replicas), partition) in topic.outcome?.assignment.partitions().zip(0..) {
            let size = typical * i64::from(500 + random.next_int(1000));
            for &broker in replicas {
                used[usize::try_from(broker)?] += size.unsigned_abs();
                let (topic, log_dir) = (state.name.clone(), "/data".into());
                dirs.sizes.push(ReplicaSize {
                    topic,
                    partition,
                    broker,
                    log_dir,
                    size,
                    ..ReplicaSize::default()
                });
            }
            state.partitions.push(PartitionState {
                partition,
                replicas: replicas.into(),
                ..PartitionState::default()
            });
        }
        state.partitions.shrink_to_fit();
        current.topics.push(state);
    }
    dirs.sizes.sort_unstable_by_key(|log| log.broker);
    dirs.brokers.extend(0..1000);
    dirs.dirs.extend((0..1000).map(|broker| LogDir { broker, log_dir: "/data".into() }));
    let total = used.iter().max().unwrap_or(&0) * 3 / 2;
    let capacities = (0..).zip(used).map(|(id, used)| DiskCapacity::new(id, "/data", total, total - used));
    let goal = match job {
        "isolate" => Goal::Isolate,
        "drain" | "batches" => Goal::Drain((0..60).collect()),
        "fill" => Goal::Fill((0..60).collect()),
        "raise-rf" => Goal::ReplicationFactor(3),
        "lower-rf" => Goal::ReplicationFactor(2),
        "leaders" => Goal::BalanceLeaders,
        _ => Goal::Fix,
    };
    let cluster = RuledCluster::new(Cluster::new(brokers(job == "fix"))?)
        .with_rules(IsolationRules::new(canary.rule().into_iter().collect())?);
    Ok(ReassignRequest::new(cluster, current, goal)
        .with_log_dirs(dirs)
        .with_disks(DiskLimits::new(capacities.collect())))
}

fn megabytes(field: &str) -> String {
    let status = fs::read_to_string("/proc/self/status").unwrap_or_default();
    let kilobytes = status
        .split_whitespace()
        .skip_while(|word| *word != field)
        .nth(1)
        .and_then(|word| word.parse::<u64>().ok());
    kilobytes.map_or("unknown".into(), |kilobytes| (kilobytes / 1024).to_string())
}

/// Prints the seconds, the changed partitions, and the megabytes of the input and at the peak.
fn measure(job: &str, partitions: i32) -> Result<(), Box<dyn Error>> {
    let request = request(job, partitions)?;
    let (input, mut start) = (megabytes("VmRSS:"), Instant::now());
    let report = |start: Instant, changed: usize| {
        println!("{:.2} {changed} {input} {}", start.elapsed().as_secs_f64(), megabytes("VmHWM:"));
    };
    if job == "rebalance" {
        report(start, api::rebalance(&request.into())?.plan.entries.len());
        return Ok(());
    }
    let planned = api::reassign(&request)?;
    let changed = planned.plan.entries.len();
    if job != "batches" {
        report(start, changed);
        return Ok(());
    }
    let mut batches = BatchesRequest::new(
        ValidateRequest::new(planned.plan)
            .with_cluster(request.cluster)
            .with_current(request.current)
            .with_disks(request.disks),
    );
    (batches.log_dirs, batches.limits.max_moves_per_broker) = (request.log_dirs, Some(5));
    start = Instant::now();
    api::batches(&batches)?;
    report(start, changed);
    Ok(())
}

fn main() -> Result<(), Box<dyn Error>> {
    if let [_, job, partitions] = &env::args().collect::<Vec<_>>()[..]
        && let Ok(partitions) = partitions.parse()
    {
        return measure(job, partitions);
    }
    println!(
        "| Planner | Seconds | Partitions changed | Input MB | Peak MB | Time against 100,000 |\n|---|--:|--:|--:|--:|--:|"
    );
    for job in JOBS {
        let run = |partitions| -> Result<(f64, String), Box<dyn Error>> {
            let line = String::from_utf8(
                Command::new(env::current_exe()?).args([job, partitions]).output()?.stdout,
            )?;
            Ok((line.split(' ').next().unwrap_or_default().parse()?, line.trim().replace(' ', " | ")))
        };
        let ((small, _), (large, cells)) = (run("100000")?, run("1000000")?);
        println!("| {job} | {cells} | {:.1} |", large / small);
    }
    Ok(())
}
