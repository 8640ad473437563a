//! Sums up what the readings have shown, and how much of the traffic that covers.

use alloc::{collections::BTreeSet, format, string::String, vec::Vec};
use core::cmp::Reverse;

use super::{
    arithmetic::scaled,
    baseline::Measured,
    reading::OffsetReading,
    result::{Judged, MAX_PROBLEMS, TrafficProblem, TrafficVerdict},
    stops::stops,
    watch::{Watch, in_order},
};
use crate::{
    cluster::BrokerId,
    error::{count_of, listed},
    execute::{
        ProbeReason, ProbeStatus,
        probe::{
            latency::count,
            status::Judgment,
            trial::{Builds, Trial},
        },
    },
    sorting::{CollectByInsertion as _, OrderBy as _},
    value::brief,
};

/// Offsets that are older than this are no longer being read.
const STALE_MILLIS: u64 = 45_000;

impl Watch {
    pub(in crate::execute::probe) fn judge(&self, baseline: Option<&Measured>, trial: Trial<'_>) -> Judged {
        let (judged_percent, topics) = baseline.map_or((None, 0), |baseline| self.coverage(baseline, trial));
        let (mut problems, stopped) = self.problems(baseline, topics == 0, trial);
        let judge =
            |id: &BrokerId| (*id, worst(*id, &problems).or_else(|| self.pending(*id, baseline, trial)));
        let brokers: Vec<_> = trial.builds.new.keys().map(judge).collect();
        let held =
            problems.iter().filter(|it| it.reason.holds()).map(|it| it.group.as_ref().unwrap_or(&it.topic));
        let held = held.collect::<BTreeSet<_>>().into_iter().cloned().collect();
        problems.truncate(MAX_PROBLEMS);
        let readers = self.compared(baseline, trial).flat_map(|(_, track)| &track.groups);
        let readers = readers.filter(|(group, it)| it.reader.is_judged(trial) && !trial.disregards(group));
        let groups = readers.map(|(group, _)| group).collect::<BTreeSet<_>>().len();
        let worst = brokers.iter().filter_map(|(_, judgment)| Some(judgment.as_ref()?.0)).max();
        let mut warnings = self.unwatched(baseline);
        let caveat = if warnings.is_empty() { "" } else { ", but some traffic may not be watched" };
        if baseline.is_none_or(|baseline| baseline.is_late) {
            warnings.push("there is no baseline from before the new build, so traffic that had already stopped is not noticed".into());
        }
        warnings.extend(stopped);
        warnings.extend(baseline.into_iter().flat_map(|baseline| self.unjudged(baseline, trial)));
        warnings.extend(self.disregarded(baseline, trial));
        let message = if topics + groups > 0 {
            let writes = judged_percent.map_or("none".into(), |percent| format!("{percent}%"));
            let (topics, groups) = (count_of("topic", topics), count_of("group", groups));
            format!(
                "judged {writes} of the writes to the new build, in {topics}, and the progress of {groups}{caveat}"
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
            verdict: TrafficVerdict { status, message, judged_percent, topics, groups, problems, held },
            brokers,
            warnings,
        }
    }

    /// Returns the problems, the worst first, and warnings about stops that are none.
    fn problems(
        &self,
        baseline: Option<&Measured>,
        is_blind: bool,
        trial: Trial<'_>,
    ) -> (Vec<TrafficProblem>, Vec<String>) {
        let is_regarded =
            |it: &&TrafficProblem| !it.group.iter().chain([&it.topic]).any(|it| trial.disregards(it));
        let mut problems: Vec<TrafficProblem> = self.failed.iter().filter(is_regarded).cloned().collect();
        let suspects = self.suspects(baseline, trial).into_iter();
        problems.extend(suspects.filter(|problem| !self.failed.iter().any(|known| known.is_same(problem))));
        let mut warnings = Vec::new();
        if let Some(baseline) = baseline {
            let flows = self.flows(baseline, trial);
            let stopped;
            (stopped, warnings) = stops(&flows, baseline, is_blind, trial);
            let place = |it: &TrafficProblem| (it.topic.clone(), it.partition, it.group.clone());
            let mut known: BTreeSet<_> = problems.iter().map(place).collect_by_insertion();
            let brokers = trial.builds.new.keys();
            let waiting: Vec<_> =
                brokers.filter(|id| self.pending(**id, Some(baseline), trial).is_some()).collect();
            let missing = self.missing(baseline, &flows, trial).into_iter();
            problems.extend(missing.filter(|it| !waiting.contains(&&it.broker) && known.insert(place(it))));
            problems.extend(stopped);
        }
        problems
            .order_by_key(|it| Reverse((it.status, it.reason == ProbeReason::Stopped, it.reason.holds())));
        (problems, warnings)
    }

    /// Describes the traffic that the driver may not be able to see.
    fn unwatched(&self, baseline: Option<&Measured>) -> Vec<String> {
        let hidden = baseline.filter(|it| it.is_partial).map(|_| {
            "Kafka hides the topics that this user may not describe, so their traffic is not watched".into()
        });
        self.latest.iter().filter_map(|(_, problem)| problem.clone()).chain(hidden).collect()
    }

    /// Lists what the user has left out, and the names that match nothing.
    fn disregarded(&self, baseline: Option<&Measured>, trial: Trial<'_>) -> Vec<String> {
        let Some(baseline) = baseline else { return Vec::new() };
        let is_known = |name: &&String| {
            baseline.topics.iter().any(|(topic, it)| topic == *name || it.groups.contains_key(*name))
                || self.topics.values().any(|track| track.groups.contains_key(*name))
        };
        let (known, unknown): (Vec<_>, Vec<_>) = trial.disregarded.iter().partition(is_known);
        let lists = [(known, "disregarded"), (unknown, "to be disregarded, but no watched topic or group")];
        let lists = lists.into_iter().filter(|(names, _)| !names.is_empty());
        lists
            .map(|(names, what)| {
                let names: Vec<String> = names.iter().map(|name| format!("{}", brief(name))).collect();
                format!("{what}: {}", listed(&names))
            })
            .collect()
    }

    /// Explains why the traffic of a broker cannot be judged yet, although it had some.
    fn pending(&self, broker: BrokerId, baseline: Option<&Measured>, trial: Trial<'_>) -> Option<Judgment> {
        let Trial { builds, now, limits, .. } = trial;
        baseline.filter(|baseline| baseline.is_busy(broker, trial))?;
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
        for (name, topic) in baseline.topics.iter().filter(|(_, topic)| !topic.is_control) {
            let (track, before) = (self.topics.get(name).filter(|_| !trial.disregards(name)), judged);
            for (id, partition) in topic.partitions.iter().filter(|(_, it)| is_new(&it.leader)) {
                let is_judged = track.is_some_and(|track| track.is_judged(*id));
                // A partition that missed its turn of a sticky partitioner counts too.
                let records = u128::from(partition.records.max(partition.is_sticky.into()));
                total += records;
                judged += if is_judged { records } else { 0 };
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
    let others: Vec<String> = own
        .filter(|it| (it.status, it.reason.holds()) == (first.status, first.reason.holds()))
        .map(name)
        .collect();
    let more =
        if others.is_empty() { String::new() } else { format!(" (also affected: {})", listed(&others)) };
    Some((first.status, first.reason, format!("{}{more}", first.message)))
}

/// Judges a whole run. The readings up to `deployed` are its baseline. With fewer than four, its first seconds are.
pub(in crate::execute::probe) fn replay(
    readings: &[OffsetReading],
    deployed: u64,
    trial: Trial<'_>,
) -> Judged {
    let (mut watch, mut baseline, readings) = (Watch::default(), None, in_order(readings));
    let before = readings.split_at(readings.partition_point(|reading| reading.at_millis <= deployed)).0;
    let period = match before {
        [first, _, _, .., last] => (last.at_millis - first.at_millis, false),
        _ => (u64::from(trial.limits.baseline_seconds) * 1000, true),
    };
    let old = Builds::since(0, &[], None);
    for reading in readings {
        let builds = if reading.at_millis <= deployed { &old } else { trial.builds };
        watch.take_one(reading, &mut baseline, Trial { builds, ..trial }, period);
    }
    watch.judge(baseline.as_ref(), trial)
}
