//! The verdict on the traffic. A deployment's journal stores it, so a change to the public types changes that format.

use alloc::{collections::BTreeSet, format, string::String, vec::Vec};
use core::cmp::Reverse;
use serde::{Deserialize, Serialize};

use super::{
    baseline::Measured,
    readers::{GROUP, Patience, Reader, TRANSACTION},
    scaled,
    watch::Watch,
};
use crate::{
    cluster::BrokerId,
    error::{count_of, listed},
    execute::{
        ProbeReason, ProbeStatus,
        probe::{judge::Trial, latency::count, verdict::Judgment},
    },
    value::brief,
};

pub(super) const MAX_PROBLEMS: usize = 50;
/// Offsets that are older than this are no longer being read.
const STALE_MILLIS: u64 = 45_000;

/// A partition on a broker with the new build whose traffic is worse than that of the topic's other partitions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TrafficProblem {
    /// The partition's leader.
    pub broker: BrokerId,
    /// `bad`, or `inconclusive` while it has not lasted long enough.
    pub status: ProbeStatus,
    /// `writes`, `reads` or `transactions`.
    pub reason: ProbeReason,
    /// The topic.
    pub topic: String,
    /// The partition id.
    pub partition: i32,
    /// The group that has stopped, or `None` for writes and transactions.
    pub group: Option<String>,
    /// For how long.
    pub seconds: u32,
    /// The records that were written in that time, or else the records that wait.
    pub records: u32,
    /// For writes, the fewest records that were expected. Otherwise `None`.
    pub expected: Option<u32>,
    /// A description with these figures, which follows the broker's name.
    pub message: String,
}

/// The verdict on the applications' traffic.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TrafficVerdict {
    /// The worst status of any broker. It is `inconclusive` if nothing was judged, which alone fails no broker.
    pub status: ProbeStatus,
    /// How much of the traffic was judged.
    pub message: String,
    /// The share of the baseline's writes to the brokers with the new build that was judged, or `None` if there were none.
    pub judged_percent: Option<u32>,
    /// The number of topics whose writes were judged.
    pub topics: u32,
    /// The number of groups that were judged.
    pub groups: u32,
    /// At most 50 problems, the bad ones first.
    pub problems: Vec<TrafficProblem>,
}

/// The verdict, and what it adds to the probe's.
pub(in crate::execute) struct Judged {
    pub(in crate::execute::probe) verdict: TrafficVerdict,
    /// Each broker with the new build, and what keeps it from passing.
    pub(in crate::execute::probe) brokers: Vec<(BrokerId, Option<Judgment>)>,
    pub(in crate::execute::probe) warnings: Vec<String>,
}

fn narrow(number: u64) -> u32 {
    number.try_into().unwrap_or(u32::MAX)
}

impl TrafficProblem {
    pub(super) fn is_same(&self, other: &Self) -> bool {
        (&self.topic, self.partition, self.reason, &self.group)
            == (&other.topic, other.partition, other.reason, &other.group)
    }
}

/// Returns the stuck partitions of a group, or of the last stable offset.
fn stuck(topic: &str, group: Option<&String>, reader: &Reader, trial: Trial<'_>) -> Vec<TrafficProblem> {
    let (patience, reason): (Patience, _) =
        if group.is_some() { (GROUP, ProbeReason::Reads) } else { (TRANSACTION, ProbeReason::Transactions) };
    let problems = reader.suspects(patience, trial).map(|(partition, track, status)| {
        let (seconds, usual) = (narrow(track.waited / 1000), reader.usual_millis(trial).unwrap_or(0).div_ceil(1000));
        let what = group.map_or("an open transaction".into(), |group| format!("no progress of group {}", brief(group)));
        let message = format!(
            "has had {what} on {}-{partition} for {seconds} s with {} waiting, compared with at most {usual} s on \
             the old build",
            brief(topic),
            count_of("record", track.lag),
        );
        let (broker, records, topic, group) = (track.leader, narrow(track.lag), topic.into(), group.cloned());
        TrafficProblem { broker, status, reason, topic, partition, group, seconds, records, expected: None, message }
    });
    problems.collect()
}

impl Watch {
    /// Returns what is wrong now.
    pub(super) fn suspects(&self, trial: Trial<'_>) -> Vec<TrafficProblem> {
        let mut found = Vec::new();
        for (topic, track) in &self.topics {
            for (partition, short, status) in track.writes.suspects(trial) {
                let (records, expected, seconds) = (short.records, short.expected / 100, short.millis / 1000);
                found.push(TrafficProblem {
                    broker: short.leader,
                    status,
                    reason: ProbeReason::Writes,
                    topic: topic.clone(),
                    partition,
                    group: None,
                    seconds: narrow(seconds),
                    records: narrow(records),
                    expected: Some(narrow(expected)),
                    message: format!(
                        "got {} for {}-{partition} in {seconds} s, where the topic's partitions on the old build \
                         predict at least {expected}",
                        count_of("record", records),
                        brief(topic)
                    ),
                });
            }
            found.extend(stuck(topic, None, &track.stable, trial));
            found.extend(
                track.groups.iter().flat_map(|(group, reader)| stuck(topic, Some(group), reader, trial)),
            );
        }
        found
    }

    pub(in crate::execute::probe) fn judge(&self, baseline: Option<&Measured>, trial: Trial<'_>) -> Judged {
        let mut problems = self.suspects(trial);
        problems.retain(|problem| !self.failed.iter().any(|known| known.is_same(problem)));
        problems.splice(..0, self.failed.iter().cloned());
        problems.sort_by_key(|problem| Reverse(problem.status));
        let judge =
            |id: &BrokerId| (*id, worst(*id, &problems).or_else(|| self.pending(*id, baseline, trial)));
        let brokers: Vec<_> = trial.builds.new.keys().map(judge).collect();
        problems.truncate(MAX_PROBLEMS);
        let (judged_percent, topics) = baseline.map_or((None, 0), |baseline| self.coverage(baseline, trial));
        let readers =
            self.topics.values().flat_map(|track| &track.groups).filter(|(_, it)| it.is_judged(trial));
        let groups = readers.map(|(group, _)| group).collect::<BTreeSet<_>>().len();
        let worst = brokers.iter().filter_map(|(_, judgment)| Some(judgment.as_ref()?.0)).max();
        let mut warnings: Vec<String> =
            self.latest.iter().filter_map(|(_, problem)| problem.clone()).collect();
        if baseline.is_none_or(|baseline| baseline.is_late) {
            warnings.push("there is no baseline from before the new build, so traffic that had already stopped is not noticed".into());
        }
        let message = if topics + groups > 0 {
            let writes = judged_percent.map_or("none".into(), |percent| format!("{percent}%"));
            let (topics, groups) = (count_of("topic", topics), count_of("group", groups));
            format!(
                "judged {writes} of the writes to the new build, in {topics}, and the progress of {groups}"
            )
        } else {
            if worst.is_none() && baseline.is_some() {
                warnings.push(
                    "no application's traffic was judged: no topic is busy enough on both builds".into(),
                );
            }
            "none was judged".into()
        };
        let status =
            worst.unwrap_or(if topics + groups > 0 { ProbeStatus::Good } else { ProbeStatus::Inconclusive });
        let (topics, groups) = (count(topics), count(groups));
        Judged {
            verdict: TrafficVerdict { status, message, judged_percent, topics, groups, problems },
            brokers,
            warnings,
        }
    }

    /// Explains why the traffic of a broker cannot be judged yet, although it had some.
    fn pending(&self, broker: BrokerId, baseline: Option<&Measured>, trial: Trial<'_>) -> Option<Judgment> {
        let Trial { builds, now, limits } = trial;
        baseline?.partitions().find(|it| it.leader == broker && it.floor > 0)?;
        let is_stale = self.latest.as_ref().is_none_or(|(at, _)| now.saturating_sub(*at) > STALE_MILLIS);
        let needed = (u64::from(limits.warm_up_seconds) + u64::from(limits.window_seconds)) * 1000;
        let (reason, what) = if is_stale || self.silent.contains(&broker) {
            (ProbeReason::TooFewSamples, "has not reported the offsets of its partitions")
        } else if now < needed || !builds.is_new(broker, now - needed) {
            (ProbeReason::WarmingUp, "is warming up")
        } else {
            return None;
        };
        Some((ProbeStatus::Inconclusive, reason, what.into()))
    }

    /// Returns the share of the writes to the new build that has been compared, and the number of their topics.
    fn coverage(&self, baseline: &Measured, trial: Trial<'_>) -> (Option<u32>, usize) {
        let is_new = |id: &BrokerId| trial.builds.new.contains_key(id);
        let unwatched = baseline.unwatched.iter().filter(|(id, _)| is_new(id));
        let mut total: u128 =
            unwatched.map(|(_, rate)| u128::from(scaled(*rate, baseline.millis, 60_000))).sum();
        let (mut judged, mut topics) = (0, 0);
        for (name, topic) in &baseline.topics {
            let (tracks, before) = (self.topics.get(name).map(|track| &track.writes.partitions), judged);
            for (id, partition) in topic.partitions.iter().filter(|(_, it)| is_new(&it.leader)) {
                let is_judged = tracks.and_then(|tracks| tracks.get(id)).is_some_and(|track| track.judged);
                total += u128::from(partition.records);
                judged += if is_judged { u128::from(partition.records) } else { 0 };
            }
            topics += usize::from(judged > before);
        }
        ((judged * 100).checked_div(total).and_then(|percent| percent.try_into().ok()), topics)
    }
}

/// Describes a broker's first problem, and names the other topics and groups that are as badly off.
fn worst(broker: BrokerId, problems: &[TrafficProblem]) -> Option<Judgment> {
    let mut own = problems.iter().filter(|problem| problem.broker == broker);
    let first = own.next()?;
    let name = |it: &TrafficProblem| {
        let group = it.group.as_ref().map(|group| format!("group {} on ", brief(group))).unwrap_or_default();
        format!("{group}{}-{}", brief(&it.topic), it.partition)
    };
    let others: Vec<String> = own.filter(|problem| problem.status == first.status).map(name).collect();
    let more =
        if others.is_empty() { String::new() } else { format!(" (also affected: {})", listed(&others)) };
    Some((first.status, first.reason, format!("{}{more}", first.message)))
}
