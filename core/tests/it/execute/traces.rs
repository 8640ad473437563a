//! Replays the offsets of real applications, which tests/traces/README.md describes.

use std::collections::BTreeMap;

use podstripe::{
    api::{ProbeRequest, ProbeVerdictRequest, probe_step, probe_verdict},
    execute::{
        GroupOffsets, OffsetReading, PartitionOffsets, ProbeReason, ProbeStatus, ProbeVerdict, TopicOffsets,
    },
};

use super::simulator::Kafka;
use crate::support::files;

const STOPPED: [&str; 7] =
    ["classic", "consumer", "librdkafka", "streams", "streams-classic", "synchronous", "waiting"];

struct Trace {
    deployed: u64,
    readings: Vec<OffsetReading>,
    canaries: Vec<i32>,
}

impl Trace {
    fn read(name: &str, canaries: &[i32]) -> Self {
        let mut trace = Self { deployed: 0, readings: Vec::new(), canaries: canaries.into() };
        let (text, mut totals) = (files::read(&format!("tests/traces/{name}.txt")), BTreeMap::new());
        let mut offsets = |series: String, changes: &[&str]| -> Vec<Option<u64>> {
            let offset = |(id, change): (usize, &&str)| {
                let total: &mut i64 = totals.entry((series.clone(), id)).or_default();
                *total += change.parse::<i64>().ok()?;
                u64::try_from(*total).ok()
            };
            changes.iter().enumerate().map(offset).collect()
        };
        for line in text.lines() {
            let topics = trace.readings.last_mut().map(|reading| &mut reading.topics);
            match line.split(' ').collect::<Vec<_>>().as_slice() {
                ["deployed", millis] => trace.deployed = millis.parse().unwrap(),
                ["at", millis] => {
                    trace.readings.push(OffsetReading::new(millis.parse().unwrap(), Vec::new()));
                }
                ["topic", name, leaders, changes @ ..] => {
                    let rows = (0..).zip(leaders.bytes()).zip(offsets((*name).into(), changes));
                    let rows = rows.map(|((id, leader), end)| {
                        PartitionOffsets::new(id, (leader - b'0').into(), end, end)
                    });
                    topics.unwrap().push(TopicOffsets::new(*name, rows.collect(), Vec::new()));
                }
                ["group", name, changes @ ..] => {
                    let topic = topics.unwrap().last_mut().unwrap();
                    topic
                        .groups
                        .push(GroupOffsets::new(*name, offsets(format!("{} {name}", topic.topic), changes)));
                }
                _ => panic!("{line}"),
            }
        }
        trace
    }

    /// Returns the verdict at each reading since the deployment, with the seconds since then.
    fn verdicts(&self, disregard: &[&str]) -> Vec<(u64, ProbeVerdict)> {
        let mut request = ProbeVerdictRequest::new(Vec::new(), self.canaries.clone());
        request.deployed_millis = Some(self.deployed);
        request.disregard = disregard.iter().map(ToString::to_string).collect();
        let verdicts = self.readings.iter().filter_map(|reading| {
            request.offsets.push(reading.clone());
            Some((reading.at_millis.checked_sub(self.deployed)? / 1000, probe_verdict(&request)))
        });
        verdicts.collect()
    }

    /// Saves a baseline at the start, and probes in the last minute.
    fn probed(&self) -> ProbeVerdict {
        let mut request = ProbeRequest::new(Kafka::new(6).with("t", &[&[1]], 1).snapshot(), 40);
        (request.canaries, request.measures_baseline) = (Some(self.canaries.clone()), true);
        request.offsets = self.readings[..12].into();
        (request.baseline, request.measures_baseline) = (probe_step(&request).unwrap().baseline, false);
        request.offsets = self.readings[self.readings.len() - 21..].into();
        (request.started, request.now) =
            (request.offsets[0].at_millis / 1000, request.offsets[20].at_millis / 1000);
        probe_step(&request).unwrap().evidence
    }
}

#[test]
fn a_good_build_is_never_bad_or_held_and_its_unkeyed_topic_is_judged() {
    let mut trace = Trace::read("good", &[4, 5, 6]);
    let verdicts = trace.verdicts(&[]);
    for (second, verdict) in &verdicts {
        let problems = &verdict.traffic.as_ref().unwrap().problems;
        let is_harmless =
            problems.iter().all(|it| it.status != ProbeStatus::Bad && it.reason != ProbeReason::Stopped);
        assert!(is_harmless, "after {second} s: {problems:?}");
    }
    let (_, last) = verdicts.last().unwrap();
    assert_eq!((last.status, last.traffic.as_ref().unwrap().groups), (ProbeStatus::Good, 6), "{last:?}");
    trace.readings.iter_mut().for_each(|reading| reading.topics.retain(|it| it.topic == "unkeyed"));
    assert_eq!(trace.verdicts(&[]).pop().unwrap().1.traffic.unwrap().judged_percent, Some(100));
}

#[test]
fn each_application_that_stops_is_held_in_time() {
    let trace = Trace::read("bad", &[4]);
    let verdicts = trace.verdicts(&["keyed", "unkeyed"]);
    assert!(verdicts.iter().all(|(_, verdict)| verdict.status == ProbeStatus::Inconclusive));
    for name in STOPPED {
        let is_held = |it: &ProbeVerdict| it.traffic.as_ref().unwrap().held.iter().any(|it| it == name);
        let (second, _) = verdicts.iter().rfind(|(_, verdict)| !is_held(verdict)).unwrap();
        assert!(*second < if name.starts_with("streams") { 60 } else { 30 }, "{name}: {second} s");
    }
}

#[test]
fn producers_that_go_on_without_the_canary_partition_do_not_pass() {
    let mut trace = Trace::read("bad", &[4]);
    let (second, verdict) =
        trace.verdicts(&[]).into_iter().find(|(_, it)| it.status == ProbeStatus::Bad).unwrap();
    assert!(second < 45 && verdict.message.starts_with("broker 4 got 0 records for keyed-9"), "{verdict:?}");
    trace.readings.iter_mut().for_each(|reading| reading.topics.retain(|it| it.topic == "unkeyed"));
    assert!(trace.verdicts(&[]).iter().all(|(_, verdict)| verdict.status != ProbeStatus::Good));
}

#[test]
fn a_saved_baseline_tells_the_two_builds_apart() {
    let good = Trace::read("good", &[4, 5, 6]).probed();
    assert_eq!(good.traffic.as_ref().unwrap().status, ProbeStatus::Good, "{good:?}");
    let problems = Trace::read("bad", &[4]).probed().traffic.unwrap().problems;
    for name in STOPPED {
        assert!(
            problems.iter().any(|it| it.group.as_ref().unwrap_or(&it.topic) == name),
            "{name}: {problems:?}"
        );
    }
}
