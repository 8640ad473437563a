//! The verdict on groups that commit rarely, or after so many records.

use podstripe::{
    api::{ProbeVerdictRequest, probe_verdict},
    execute::{GroupOffsets, OffsetReading, PartitionOffsets, ProbeStatus, ProbeVerdict, TopicOffsets},
};

/// Judges 30 partitions, of which brokers 4 to 6 lead every tenth with the new build from second 30. The functions return
/// a partition's end and its committed offset at a second.
fn judged(seconds: u64, end: impl Fn(i32, u64) -> u64, committed: impl Fn(i32, u64) -> u64) -> ProbeVerdict {
    let reading = |at: u64| {
        let leader = |id: i32| if id % 10 == 9 { 4 + id / 10 } else { 1 + id % 3 };
        let rows =
            (0..30).map(|id| PartitionOffsets::new(id, leader(id), Some(end(id, at)), Some(end(id, at))));
        let group = GroupOffsets::new("sink", (0..30).map(|id| Some(committed(id, at))).collect());
        OffsetReading::new(at * 1000, vec![TopicOffsets::new("orders", rows.collect(), vec![group])])
    };
    let mut request = ProbeVerdictRequest::new(Vec::new(), vec![4, 5, 6]);
    (request.offsets, request.deployed_millis) =
        ((0..=seconds).step_by(3).map(reading).collect(), Some(30_000));
    probe_verdict(&request)
}

fn end(_: i32, at: u64) -> u64 {
    100_000 + 20 * at
}

/// Returns the offset of a group that commits at second `phase` and every `interval` seconds, until second `last`.
fn checkpoint(at: u64, interval: u64, phase: u64, last: u64) -> u64 {
    let at = at.min(last);
    end(0, at) - 20 * ((at + interval - phase) % interval)
}

#[test]
fn a_slow_group_that_dies_at_the_contact_holds_or_is_named() {
    for interval in [60, 120, 240, 600] {
        for phase in (1..interval).step_by(19) {
            let verdict = judged(630, end, |_, at| checkpoint(at, interval, phase, 30));
            let is_named =
                verdict.warnings.iter().any(|it| it.ends_with("met the new build: sink on orders-9"));
            let is_held = verdict.traffic.unwrap().held == ["sink"];
            let is_known = phase <= 30 && interval <= 240;
            assert_eq!((is_held, is_named), (is_known, !is_known), "{interval} {phase}");
        }
    }
}

#[test]
fn a_slow_group_that_goes_on_is_never_taken_for_stopped() {
    for interval in [60, 120, 240] {
        for (phase, seconds) in
            (1..interval).step_by(29).flat_map(|phase| [130, 250, 630].map(|it| (phase, it)))
        {
            let verdict = judged(seconds, end, |_, at| checkpoint(at, interval, phase, u64::MAX));
            let problems = verdict.traffic.unwrap().problems;
            assert!(
                problems.iter().all(|it| it.stopped_millis.is_none()),
                "{interval} {phase}: {problems:?}"
            );
            assert!(
                seconds < 630 || verdict.status == ProbeStatus::Good,
                "{interval} {phase}: {}",
                verdict.message
            );
        }
    }
}

#[test]
fn a_sink_that_commits_whole_files_is_judged_in_records() {
    let sink = |rate: u64, stops_at: u64| {
        let end = move |id, at| 100_000 + at * if id == 9 { rate } else { 20 };
        judged(1_200, end, |id, at| {
            let at = if id == 9 { at.min(stops_at) } else { at };
            end(id, at - at % 60) / 1000 * 1000
        })
    };
    for rate in [1, 2, 4, 8, 20] {
        let verdict = sink(rate, u64::MAX);
        assert_eq!(verdict.status, ProbeStatus::Good, "{rate}: {}", verdict.message);
        assert!(verdict.warnings.is_empty(), "{rate}: {:?}", verdict.warnings);
    }
    assert_eq!(sink(4, 300).status, ProbeStatus::Bad);
}
