//! The verdict on the applications' offsets, and the choice of what to watch.

use podstripe::{
    api::{ProbeRequest, ProbeVerdictRequest, probe_step, probe_verdict},
    execute::{
        GroupOffsets, OffsetReading, PartitionOffsets, ProbeReason,
        ProbeStatus::{self, Bad, Good, Inconclusive},
        ProbeVerdict, StepStatus, TopicOffsets, TrafficBaseline, TrafficWork,
    },
};

use super::simulator::Kafka;
use crate::support::files;

pub(super) const DEPLOYED: u64 = 30;

/// A topic of ten partitions. Broker 4 leads the last. Each function takes a partition and a second.
#[derive(Clone, Copy)]
pub(super) struct Orders {
    pub(super) rate: fn(usize, u64) -> u64,
    reads: fn(usize, u64) -> bool,
    ends_transaction: fn(usize, u64) -> bool,
    pub(super) is_known: fn(usize, u64) -> bool,
    commit_seconds: u64,
}

pub(super) const STEADY: Orders = Orders {
    rate: |_, _| 5,
    reads: |_, _| true,
    ends_transaction: |_, _| true,
    is_known: |_, _| true,
    commit_seconds: 5,
};

const fn is_hit(partition: usize, second: u64) -> bool {
    partition == 9 && second > DEPLOYED
}

impl Orders {
    pub(super) fn readings(self, seconds: u64) -> Vec<OffsetReading> {
        let ([mut end, mut stable, mut read, mut committed], mut readings) = ([[2_404; 10]; 4], Vec::new());
        for second in 0..=seconds {
            for id in 0..10 {
                end[id] += (self.rate)(id, second);
                stable[id] = if (self.ends_transaction)(id, second) { end[id] } else { stable[id] };
                read[id] = if (self.reads)(id, second) { stable[id] } else { read[id] };
                committed[id] = if second % self.commit_seconds == 1 { read[id] } else { committed[id] };
            }
            let row = |(id, leader): (usize, i32)| {
                let known = |offset| (self.is_known)(id, second).then_some(offset);
                PartitionOffsets::new(id.try_into().unwrap(), leader, known(end[id]), known(stable[id]))
            };
            if second % 3 == 0 {
                let rows = [1, 2, 3, 1, 2, 3, 1, 2, 3, 4].into_iter().enumerate().map(row).collect();
                let group = GroupOffsets::new("billing", committed.map(Some).into());
                readings.push(OffsetReading::new(
                    second * 1000,
                    vec![TopicOffsets::new("orders", rows, vec![group])],
                ));
            }
        }
        readings
    }

    /// Returns the verdict some seconds after the deployment.
    pub(super) fn after(self, seconds: u64) -> ProbeVerdict {
        let mut request = ProbeVerdictRequest::new(Vec::new(), vec![4]);
        (request.offsets, request.deployed_millis) =
            (self.readings(DEPLOYED + seconds), Some(DEPLOYED * 1000));
        let verdict = probe_verdict(&request);
        request.offsets.reverse();
        assert_eq!(probe_verdict(&request), verdict);
        verdict
    }
}

pub(super) fn writing(rate: fn(usize, u64) -> u64) -> Orders {
    Orders { rate, ..STEADY }
}

pub(super) fn reading(reads: fn(usize, u64) -> bool, commit_seconds: u64) -> Orders {
    Orders { reads, commit_seconds, ..STEADY }
}

#[test]
fn traffic_that_is_worse_on_the_new_build_fails_in_time() {
    use ProbeReason::{Reads, Transactions, Writes};
    let cases = [
        ("writes stop", writing(|id, at| if is_hit(id, at) { 0 } else { 5 }), 42, Writes),
        ("writes stop later", writing(|id, at| if id == 9 && at > 200 { 0 } else { 5 }), 170 + 33, Writes),
        ("writes fall to a fifth", writing(|id, at| if is_hit(id, at) { 1 } else { 5 }), 60, Writes),
        ("writes fall by half", writing(|id, at| if is_hit(id, at) { 5 } else { 10 }), 150, Writes),
        ("few writes stop", writing(|id, at| (!is_hit(id, at)).into()), 120, Writes),
        (
            "only the canary partition is busy",
            writing(|id, at| if id == 9 { 2 * u64::from(at <= DEPLOYED) } else { (at % 3 == 0).into() }),
            150,
            Writes,
        ),
        ("writes come back", writing(|id, at| if is_hit(id, at) && at < 90 { 0 } else { 5 }), 600, Writes),
        ("reads stop", reading(|id, at| !is_hit(id, at), 5), 75, Reads),
        ("reads stop, with rare commits", reading(|id, at| !is_hit(id, at), 60), 240, Reads),
        (
            "a transaction hangs",
            Orders { ends_transaction: |id, at| !is_hit(id, at), ..STEADY },
            96,
            Transactions,
        ),
    ];
    for (name, orders, seconds, reason) in cases {
        let verdict = orders.after(seconds);
        assert_eq!((verdict.status, verdict.brokers[0].reason), (Bad, reason), "{name}: {verdict:?}");
    }
}

#[test]
fn ordinary_trouble_is_not_blamed_on_the_build() {
    let cases = [
        ("steady", STEADY),
        ("bursts", writing(|_, at| if at % 20 < 8 { 50 } else { 0 })),
        ("a hot key leaves the pod", writing(|id, at| if id == 9 && at < 40 { 500 } else { 5 })),
        ("the others get busier", writing(|id, at| if id < 9 && at > 40 { 500 } else { 5 })),
        ("producers avoid the broker", writing(|id, at| if is_hit(id, at) && at < 60 { 0 } else { 5 })),
        ("others fall silent too", writing(|id, at| if id > 7 && at > 50 { 0 } else { 5 })),
        ("the group restarts", reading(|_, at| !(50..170).contains(&at), 5)),
        (
            "the only consumer of the partition crashes",
            reading(|id, at| id != 9 || !(100..155).contains(&at), 5),
        ),
        ("the group never read the partition", reading(|id, _| id != 9, 5)),
        (
            "one batch fills the whole baseline",
            writing(|id, at| 2 * u64::from(id as u64 == (at + 1969) / 200 % 10)),
        ),
        ("rare commits", reading(|_, _| true, 60)),
        ("long transactions", Orders { ends_transaction: |_, at| at % 150 == 0, ..STEADY }),
        (
            "a crashed producer",
            Orders { ends_transaction: |id, at| id != 9 || !(50..120).contains(&at), ..STEADY },
        ),
        (
            "one producer sends in batches",
            writing(|id, at| if is_hit(id, at) { 120 * u64::from(at % 24 == 20) } else { 5 }),
        ),
        ("a member misses one rare commit", reading(|id, at| id != 9 || !(122..235).contains(&at), 60)),
        ("offsets are missing", Orders { is_known: |id, at| !is_hit(id, at) || at > 200, ..STEADY }),
    ];
    for (name, orders) in cases {
        let verdict = orders.after(400);
        assert_eq!(verdict.status, Good, "{name}: {verdict:?}");
    }
}

#[test]
fn the_verdict_names_the_broker_topic_and_group_with_the_figures() {
    let verdict = writing(|id, at| if is_hit(id, at) { 0 } else { 5 }).after(42);
    assert!(
        verdict.message.starts_with("broker 4 got 0 records for orders-9 in 27 s, where"),
        "{}",
        verdict.message
    );
    let problem = &verdict.traffic.unwrap().problems[0];
    assert_eq!((problem.records, problem.expected, problem.group.as_deref()), (0, Some(128), None));
    let verdict = reading(|id, at| !is_hit(id, at), 5).after(75);
    let expected =
        "broker 4 has had no progress of group billing on orders-9 for 66 s with 345 records waiting";
    assert!(verdict.message.starts_with(expected), "{}", verdict.message);
    assert!(verdict.message.contains("a consumer that hangs looks the same"), "{}", verdict.message);
}

#[test]
fn doubt_delays_the_verdict_and_a_lack_of_traffic_is_a_warning() {
    let status = |orders: Orders, seconds| -> (ProbeStatus, ProbeReason) {
        let verdict = orders.after(seconds);
        (verdict.status, verdict.brokers[0].reason)
    };
    assert_eq!(status(STEADY, 27), (Inconclusive, ProbeReason::WarmingUp));
    assert_eq!(
        status(writing(|id, at| if is_hit(id, at) { 0 } else { 5 }), 30),
        (Inconclusive, ProbeReason::Writes)
    );
    assert_eq!(status(reading(|id, at| !is_hit(id, at), 5), 30), (Inconclusive, ProbeReason::Reads));
    let silent = Orders { is_known: |id, at| !is_hit(id, at), ..STEADY };
    assert_eq!(status(silent, 300), (Inconclusive, ProbeReason::TooFewSamples));

    let judged = STEADY.after(30);
    let traffic = judged.traffic.unwrap();
    assert_eq!(
        (traffic.status, traffic.judged_percent, traffic.groups, judged.warnings.len()),
        (Good, Some(100), 1, 0)
    );
    let quiet = writing(|_, _| 0).after(30);
    let traffic = quiet.traffic.unwrap();
    assert_eq!((quiet.status, traffic.status, traffic.judged_percent), (Good, Inconclusive, None));
    assert_eq!(
        quiet.warnings,
        ["no application's traffic was judged: no topic is busy enough on both builds"]
    );
}

#[test]
fn a_topic_whose_keys_come_and_go_is_judged_by_its_silences() {
    // One control partition loses its keys, and the others keep theirs.
    let shifted = writing(|id, at| if id == 0 && at > 100 { at % 20 / 15 * 5 } else { 5 }).after(400);
    assert_eq!((shifted.status, shifted.traffic.unwrap().judged_percent), (Good, Some(100)));
    let silent =
        writing(
            |id, at| if id == 0 && at > 100 { at % 20 / 15 * 5 } else { 5 * u64::from(id < 9 || at < 200) },
        );
    assert_eq!([180, 260, 310].map(|seconds| silent.after(seconds).status), [Good, Inconclusive, Bad]);
    assert!(silent.after(310).message.contains(" s, compared with pauses of at most 1"));
}

#[test]
fn control_partitions_share_a_consumer_with_each_canary_partition() {
    let watched = |topics: usize| {
        let rows: Vec<&[i32]> = (0..50).map(|id| if id % 10 == 9 { &[4][..] } else { &[1] }).collect();
        let kafka = (1..=topics).fold(Kafka::new(4), |kafka, at| kafka.with(&format!("t{at}"), &rows, 1));
        let mut request = ProbeRequest::new(kafka.with("small", &[&[1], &[2]], 1).snapshot(), 0);
        (request.canaries, request.watches_traffic) = (Some(vec![4]), true);
        probe_step(&request).unwrap().watching.unwrap().topics
    };
    let sizes: Vec<_> = watched(1).iter().map(|it| (it.topic.clone(), it.partitions.len())).collect();
    assert_eq!(sizes, [("small".into(), 2), ("t1".into(), 50)]);
    let crowded = watched(86).pop().unwrap().partitions;
    assert_eq!(crowded.len(), 23);
    for (members, canary) in (2..=8).flat_map(|members| [9, 19, 29, 39, 49].map(|id| (members, id))) {
        let has_sibling = |member_of: &dyn Fn(i32) -> i32| {
            crowded.iter().any(|id| id % 10 != 9 && member_of(*id) == member_of(canary))
        };
        assert!(
            has_sibling(&|id| id * members / 50) && has_sibling(&|id| id % members),
            "{members} {canary}"
        );
    }
}

/// Answers a step's work. Topic `t{n}` gets `n` records a second in each partition.
fn answer(work: &TrafficWork, second: u64) -> OffsetReading {
    let topics = work.topics.iter().map(|it| {
        let end = Some(second * it.topic[1..].parse::<u64>().unwrap());
        let rows = it
            .partitions
            .iter()
            .zip(&it.leaders)
            .map(|(id, leader)| PartitionOffsets::new(*id, *leader, end, end));
        TopicOffsets::new(&it.topic, rows.collect(), Vec::new())
    });
    let mut reading = OffsetReading::new(second * 1000, topics.collect());
    reading.survey = work.survey;
    reading
}

#[test]
fn a_large_cluster_is_surveyed_and_its_busiest_topics_are_watched() {
    let rows: Vec<&[i32]> = (0..40).map(|id| if id % 10 == 9 { &[4][..] } else { &[1] }).collect();
    let kafka = (1..=400).fold(Kafka::new(4), |kafka, number| kafka.with(&format!("t{number}"), &rows, 1));
    let mut request = ProbeRequest::new(kafka.snapshot(), 0);
    (request.canaries, request.watches_traffic) = (Some(vec![4]), true);
    let mut sizes = Vec::new();
    let step = loop {
        let step = probe_step(&request).unwrap();
        let work = step.watching.clone().unwrap();
        sizes.push((work.survey, work.topics.iter().map(|it| it.partitions.len()).sum::<usize>()));
        if request.now == 60 {
            break step;
        }
        (request.offsets, request.memory, request.now) =
            (vec![answer(&work, request.now)], step.memory, request.now + 3);
    };
    sizes.dedup();
    assert_eq!(sizes, [(true, 1_600), (false, 2_000)]);
    assert!(step.watching.unwrap().topics.iter().all(|it| it.topic[1..].parse::<u32>().unwrap() > 300));
    // The busiest quarter of the topics has 35,050 of 80,200 records.
    assert_eq!(step.evidence.traffic.unwrap().judged_percent, Some(43));
    assert!(step.evidence.warnings[0].starts_with("there is no baseline from before the new build"));
}

#[test]
fn a_saved_baseline_shows_writes_that_stopped_before_the_probe_began() {
    let readings = writing(|id, at| if is_hit(id, at) { 0 } else { 5 }).readings(600);
    let mut request = ProbeRequest::new(Kafka::new(4).with("orders", &[&[1]], 1).snapshot(), 30);
    (request.canaries, request.measures_baseline, request.offsets) =
        (Some(vec![4]), true, readings[..11].into());
    let step = probe_step(&request).unwrap();
    assert_eq!(
        (step.status, step.message.as_str()),
        (StepStatus::Done, "measured 1 topic for 30 s, 1 busy enough to be judged")
    );
    (request.measures_baseline, request.watches_traffic) = (false, true);
    (request.started, request.now, request.offsets) = (540, 600, readings[180..].into());
    assert_ne!(probe_step(&request).unwrap().evidence.status, Bad);
    request.baseline = Some(TrafficBaseline::from_text(&step.baseline.unwrap().to_text()).unwrap());
    assert_eq!(probe_step(&request).unwrap().evidence.brokers[0].reason, ProbeReason::Writes);
    request.cluster.cluster_id = Some("other".into());
    let error = probe_step(&request).unwrap_err();
    assert!(error.message().starts_with("baseline: the baseline belongs to cluster c, but"), "{error}");
}

#[test]
fn baselines_of_versions_1_to_3_open_whole() {
    let texts =
        [1, 2, 3].map(|version| files::read(&format!("tests/compat/traffic-baseline-{version}.json")));
    for text in &texts {
        assert_eq!(TrafficBaseline::from_text(text).unwrap().to_text(), text.trim_end());
    }
    let error = TrafficBaseline::from_text(&texts[1].replace("Baseline\":2", "Baseline\":4")).unwrap_err();
    assert_eq!(error.message(), "baseline: expected version 3 or older, got 4");
}
