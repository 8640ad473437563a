//! Sums up what the readings have shown, and how much of the traffic that covers.

use alloc::{collections::BTreeSet, format, string::String, vec::Vec};
use core::cmp::Reverse;

use super::{
    arithmetic::scaled,
    baseline::Measured,
    reading::OffsetReading,
    result::{Judged, MAX_PROBLEMS, TrafficProblem, TrafficVerdict},
    watch::{Watch, in_order},
};
use crate::{
    cluster::BrokerId,
    error::{count_of, listed},
    execute::{
        ProbeReason, ProbeStatus, ProbeThresholds,
        probe::{
            latency::count,
            status::Judgment,
            trial::{Builds, Trial},
        },
    },
    value::brief,
};

/// Offsets that are older than this are no longer being read.
const STALE_MILLIS: u64 = 45_000;

impl Watch {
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

/// Judges a whole run. The readings up to `deployed` are its baseline. With fewer than four, its first seconds are.
pub(in crate::execute::probe) fn replay(
    readings: &[OffsetReading],
    deployed: u64,
    builds: &Builds,
    now: u64,
    limits: &ProbeThresholds,
) -> Judged {
    let (mut watch, mut baseline, readings) = (Watch::default(), None, in_order(readings));
    let before = readings.split_at(readings.partition_point(|reading| reading.at_millis <= deployed)).0;
    let period = match before {
        [first, _, _, .., last] => (last.at_millis - first.at_millis, false),
        _ => (u64::from(limits.baseline_seconds) * 1000, true),
    };
    let old = Builds::since(0, &[], None);
    for reading in readings {
        let builds = if reading.at_millis <= deployed { &old } else { builds };
        watch.take_one(reading, &mut baseline, Trial { builds, now, limits }, period);
    }
    watch.judge(baseline.as_ref(), Trial { builds, now, limits })
}
