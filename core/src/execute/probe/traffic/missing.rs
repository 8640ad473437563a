//! Finds traffic that was judged in the baseline, and lacks evidence on the new build.

use alloc::{format, string::String, vec::Vec};

use super::{
    baseline::{Measured, PartitionBaseline, TopicBaseline},
    flow::{Flow, Meeting},
    result::TrafficProblem,
    stops::Named,
    track::Track,
    watch::Watch,
};
use crate::{
    execute::{ProbeReason, probe::trial::Trial},
    value::brief,
};

/// How long a partition's offsets may be missing, and a group's, whose coordinator may be moving.
const PARTITION_MILLIS: u64 = 7_000;
const GROUP_MILLIS: u64 = 20_000;
/// Evidence that has not come this long after the last restart counts as lost, and no longer as awaited.
const AWAITED_MILLIS: u64 = 150_000;

/// Returns the partitions that belong to brokers with the new build.
fn own<'a>(base: &'a TopicBaseline, trial: Trial<'a>) -> impl Iterator<Item = (i32, &'a PartitionBaseline)> {
    let is_own = move |it: &PartitionBaseline| !it.is_guest && trial.builds.is_new(it.leader, trial.now);
    base.partitions.iter().filter(move |(_, it)| !base.is_control && is_own(it)).map(|(id, it)| (*id, it))
}

fn awaited(trial: Trial<'_>) -> ProbeReason {
    let is_late = trial.builds.new.values().all(|since| trial.now.saturating_sub(*since) >= AWAITED_MILLIS);
    if is_late { ProbeReason::LostEvidence } else { ProbeReason::TooFewSamples }
}

impl Watch {
    /// Returns what keeps the brokers from passing, although nothing is known to be wrong.
    pub(super) fn missing(
        &self,
        baseline: &Measured,
        flows: &[Named<'_>],
        trial: Trial<'_>,
    ) -> Vec<TrafficProblem> {
        let latest = self.latest.as_ref().map_or(0, |(at, _)| *at);
        let mut found = Vec::new();
        for (topic, base) in baseline.topics.iter().filter(|(topic, _)| !trial.disregards(topic)) {
            for (id, partition) in own(base, trial).filter(|(_, it)| it.records > 0) {
                let (track, knows_contact) = (self.topics.get(topic), !baseline.hides_contact(trial));
                let place = Place { topic, id, base, partition, track, latest, knows_contact };
                match place.writes(trial) {
                    Some(problem) => found.push(problem),
                    None => found.extend(place.reads(trial)),
                }
            }
        }
        found.extend(flows.iter().filter_map(|flow| unproven(flow, trial)));
        found
    }
}

/// One partition of the baseline.
struct Place<'a> {
    topic: &'a str,
    id: i32,
    base: &'a TopicBaseline,
    partition: &'a PartitionBaseline,
    track: Option<&'a Track>,
    /// The time of the latest reading.
    latest: u64,
    knows_contact: bool,
}

impl Place<'_> {
    fn name(&self) -> String {
        format!("{}-{}", brief(self.topic), self.id)
    }

    /// Returns whether a flow has stopped at a time that clears this partition's broker.
    fn is_excused(&self, flow: Option<&Flow>) -> bool {
        let broker = &self.partition.leader;
        let is_cleared = |flow: &Flow| {
            flow.stop.as_ref().is_some_and(|it| flow.passed.contains(broker) || it.precedes.contains(broker))
        };
        self.knows_contact && flow.is_some_and(is_cleared)
    }

    fn writes(&self, trial: Trial<'_>) -> Option<TrafficProblem> {
        let flow = self.base.writes.as_ref();
        if self.is_excused(flow) || flow.is_none() && !self.partition.is_judged() {
            return None;
        }
        let seen = self.track.and_then(|track| track.partitions.get(&self.id));
        let (home, is_gate) = (self.partition.leader, trial.builds.phase.is_gate());
        let seen = seen.filter(|it| self.latest.saturating_sub(it.read) <= PARTITION_MILLIS);
        let (broker, reason, message) = match seen {
            None => {
                let what = "which has no leader, is gone, or does not report its offsets";
                (home, ProbeReason::LostEvidence, format!("cannot be judged on {}, {what}", self.name()))
            }
            Some(_) if !is_gate || !self.partition.is_judged() => return None,
            Some(seen) if !trial.builds.new.contains_key(&seen.leader) => {
                let what = format!("which broker {} leads with the old build", seen.leader);
                (home, ProbeReason::LostEvidence, format!("cannot be judged on {}, {what}", self.name()))
            }
            Some(seen) if flow.is_some_and(|flow| flow.stop.is_none()) && seen.written.is_none() => {
                (seen.leader, awaited(trial), format!("has got no record for {} yet", self.name()))
            }
            Some(_) => return None,
        };
        let problem = TrafficProblem::new(broker, reason, (self.topic, self.id, None), message);
        Some(TrafficProblem { is_unreadable: seen.is_none(), ..problem })
    }

    fn reads(&self, trial: Trial<'_>) -> impl Iterator<Item = TrafficProblem> {
        let groups = self.base.reads.iter().filter(move |(group, flow)| {
            let read = self.track.and_then(|track| track.groups.get(*group)?.reader.read_millis(self.id));
            self.base.groups.get(*group).is_some_and(|firsts| firsts.contains_key(&self.id))
                && read.is_none_or(|read| self.latest.saturating_sub(read) > GROUP_MILLIS)
                && !self.is_excused(Some(flow))
                && !self.is_excused(self.base.writes.as_ref())
                && !trial.disregards(group)
        });
        groups.map(|(group, _)| {
            let message = format!(
                "cannot be judged on {} for group {}, whose offset is missing",
                self.name(),
                brief(group)
            );
            let place = (self.topic, self.id, Some(group.as_str()));
            let problem =
                TrafficProblem::new(self.partition.leader, ProbeReason::LostEvidence, place, message);
            TrafficProblem { is_unreadable: true, ..problem }
        })
    }
}

/// Reports a flow that has met the new build, and should by now have shown that it still runs.
fn unproven(it: &Named<'_>, trial: Trial<'_>) -> Option<TrafficProblem> {
    let application = it.application.filter(|_| it.flow.stop.is_none())?;
    let is_overdue = application.pulse.is_overdue(it.flow);
    // A group that commits rarely is awaited only at the gate. The topic's own evidence is checked for each partition.
    let is_needed = trial.builds.phase.is_gate() && it.group.is_some() && !it.base.is_control;
    let open = application.contacts.open().find(|contact| {
        is_overdue
            || !application.pulse.is_idle() && (contact.is_due(trial.now) || is_needed && contact.is_judged)
    });
    let Meeting { broker, partition, .. } = open?.meeting;
    let message = format!(
        "serves {}-{partition}, and {} have not shown that they go on",
        brief(it.topic),
        it.subject()
    );
    Some(TrafficProblem::new(broker, awaited(trial), (it.topic, partition, it.group), message))
}
