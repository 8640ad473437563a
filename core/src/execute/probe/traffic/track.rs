//! Follows one topic: its writes, its groups and its transactions.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};
use serde::{Deserialize, Serialize};

use super::{
    baseline::{PartitionBaseline, TopicBaseline},
    contact::{Contacts, Served, uses_of_commit},
    flow::{Beat, Pulse},
    partitions::{self, Partitions, Seen},
    readers::{GROUP, Patience, Reader, TRANSACTION},
    reading::{GroupOffsets, PartitionOffsets, TopicOffsets},
    result::TrafficProblem,
    silence::Silences,
    writes::Writes,
};
use crate::{
    error::count_of,
    execute::{
        ProbeReason, ProbeStatus,
        probe::{latency::count, trial::Trial},
    },
    value::brief,
};

/// One topic.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Track {
    pub(super) partitions: Partitions,
    writes: Writes,
    silences: Silences,
    stable: Reader,
    pub(super) producers: Application,
    pub(super) groups: BTreeMap<String, Group>,
}

/// One group on one topic.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Group {
    pub(super) reader: Reader,
    pub(super) consumers: Application,
}

/// The producers of a topic, or the consumers of a group, on all partitions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Application {
    pub(super) pulse: Pulse,
    pub(super) contacts: Contacts,
}

/// Returns an entry of a map, and allocates its key only if it is new.
pub(super) fn entry<'m, T: Default>(map: &'m mut BTreeMap<String, T>, key: &str) -> Option<&'m mut T> {
    if !map.contains_key(key) {
        map.insert(key.into(), T::default());
    }
    map.get_mut(key)
}

/// Returns the partitions that the new build serves. `uses` is `None` for one that the application does not use.
fn served<'a>(
    seen: &'a Partitions,
    base: &'a BTreeMap<i32, PartitionBaseline>,
    uses: impl Fn(i32, &Seen) -> Option<u64>,
) -> Vec<Served<'a>> {
    let new = seen.iter().filter(|(_, seen)| seen.met.is_some());
    new.filter_map(|(id, seen)| {
        Some(Served { partition: *id, seen, base: base.get(id)?, uses: uses(*id, seen)? })
    })
    .collect()
}

impl Track {
    /// Takes a reading at `trial.now`. `period` is the length of the baseline.
    pub(super) fn take(
        &mut self,
        offsets: &TopicOffsets,
        mut base: Option<&mut TopicBaseline>,
        period: u64,
        trial: Trial<'_>,
    ) {
        partitions::take(&mut self.partitions, &offsets.partitions, trial);
        if let Some(base) = base.as_deref_mut().filter(|base| !base.is_control) {
            base.notice_turns(&self.partitions);
            self.writes.take(offsets, base, period, trial);
            self.silences.take(&self.partitions, base, period, trial);
        }
        for row in &offsets.partitions {
            let first = base.as_ref().and_then(|base| base.partitions.get(&row.partition)?.stable);
            self.stable.take(row, [row.stable, row.end, first], TRANSACTION, trial);
        }
        if offsets.partitions.iter().any(|row| row.end.is_some()) {
            self.take_writes(base.as_deref_mut(), period, trial);
        }
        for group in offsets.groups.iter().filter(|group| group.offsets.iter().any(Option::is_some)) {
            self.take_commits(group, &offsets.partitions, base.as_deref_mut(), period, trial);
        }
    }

    fn take_writes(&mut self, mut base: Option<&mut TopicBaseline>, period: u64, trial: Trial<'_>) {
        let Application { pulse, contacts } = &mut self.producers;
        let records = self.partitions.values().map(|it| it.grown).fold(0, u64::saturating_add);
        let beat = Beat { records, waiting: None, is_timed: true, is_due: true };
        pulse.take(beat, trial.now, base.as_mut().and_then(|base| base.writes.as_mut()));
        if let Some(TopicBaseline { partitions, writes: Some(flow), .. }) = base {
            let uses = |_, seen: &Seen| Some((seen.grown > 0 && seen.written.is_some()).into());
            let served = served(&self.partitions, partitions, uses);
            contacts.take(&served, flow, pulse, period, !self.writes.erratic, trial);
        }
    }

    fn take_commits(
        &mut self,
        offsets: &GroupOffsets,
        rows: &[PartitionOffsets],
        base: Option<&mut TopicBaseline>,
        period: u64,
        trial: Trial<'_>,
    ) {
        let name = &offsets.group;
        let Some(Group { reader, consumers: Application { pulse, contacts } }) =
            entry(&mut self.groups, name)
        else {
            return;
        };
        let (firsts, mut records) = (base.as_ref().and_then(|base| base.groups.get(name)), 0);
        for (row, offset) in rows.iter().zip(&offsets.offsets) {
            let first = firsts.and_then(|firsts| firsts.get(&row.partition)).copied();
            let read = reader.take(row, [*offset, row.stable.or(row.end), first], GROUP, trial);
            records = read.saturating_add(records);
        }
        let beat = Beat {
            records,
            waiting: Some(reader.waiting()),
            is_timed: reader.is_timed(),
            is_due: reader.is_due(trial),
        };
        let Some(base) = base else { return pulse.take(beat, trial.now, None) };
        pulse.take(beat, trial.now, base.reads.get_mut(name));
        if reader.has_moved() {
            base.add_group(name, pulse, reader, &self.partitions, period, trial);
        }
        if let Some(flow) = base.reads.get_mut(name) {
            let served = served(&self.partitions, &base.partitions, |id, seen| {
                let progress = reader.progress(id, seen).filter(|it| !reader.is_filling(it, trial))?;
                Some(if progress.advanced == Some(trial.now) {
                    uses_of_commit(seen, progress.offset)
                } else {
                    0
                })
            });
            contacts.take(&served, flow, pulse, period, !self.writes.erratic, trial);
        }
    }

    /// Returns whether a partition's writes on the new build have been compared with the control partitions.
    pub(super) fn is_judged(&self, partition: i32) -> bool {
        self.writes.partitions.get(&partition).is_some_and(|it| it.judged)
            || self.silences.partitions.get(&partition).is_some_and(|it| it.judged)
    }

    /// Returns the partitions that are worse off than the control partitions now.
    pub(super) fn suspects(&self, topic: &str, trial: Trial<'_>) -> Vec<TrafficProblem> {
        let mut found = Vec::new();
        for (partition, short, status) in self.writes.suspects(trial) {
            let (records, expected, seconds) = (short.records, short.expected / 100, short.millis / 1000);
            let message = format!(
                "got {} for {}-{partition} in {seconds} s, where the topic's partitions on the old build predict at \
                 least {expected}",
                count_of("record", records),
                brief(topic)
            );
            found.push(TrafficProblem {
                status,
                seconds: count(seconds),
                records: count(records),
                expected: Some(count(expected)),
                ..TrafficProblem::new(short.leader, ProbeReason::Writes, (topic, partition, None), message)
            });
        }
        for (partition, silence, status) in self.silences.suspects(trial) {
            let (seconds, usual) = (silence.millis / 1000, self.silences.longest_millis().div_ceil(1000));
            let message = format!(
                "got 0 records for {}-{partition} in {seconds} s, compared with pauses of at most {usual} s on the old \
                 build",
                brief(topic)
            );
            if !found.iter().any(|it| it.partition == partition && it.status >= status) {
                found.retain(|it| it.partition != partition);
                let problem = TrafficProblem::new(
                    silence.leader,
                    ProbeReason::Writes,
                    (topic, partition, None),
                    message,
                );
                found.push(TrafficProblem { status, seconds: count(seconds), ..problem });
            }
        }
        found.extend(stuck(topic, None, &self.stable, trial));
        for (group, it) in self.groups.iter().filter(|(group, _)| !trial.disregards(group)) {
            found.extend(stuck(topic, Some(group), &it.reader, trial));
        }
        found
    }
}

/// Returns the stuck partitions of a group, or of the last stable offset.
fn stuck(topic: &str, group: Option<&str>, reader: &Reader, trial: Trial<'_>) -> Vec<TrafficProblem> {
    let (patience, reason): (Patience, _) =
        if group.is_some() { (GROUP, ProbeReason::Reads) } else { (TRANSACTION, ProbeReason::Transactions) };
    let problems = reader.suspects(patience, trial).map(|(partition, track, status)| {
        let (seconds, usual) = (count(track.waited / 1000), reader.usual_millis(trial).unwrap_or(0).div_ceil(1000));
        let what = group.map_or("an open transaction".into(), |group| format!("no progress of group {}", brief(group)));
        // Offsets cannot tell a bad build from a client that hangs, so the failure names both.
        let other_cause = match (status, group) {
            (ProbeStatus::Bad, Some(_)) => " (a consumer that hangs looks the same, so check its log too)",
            (ProbeStatus::Bad, None) => " (a producer that hangs looks the same, so check its log too)",
            _ => "",
        };
        let message = format!(
            "has had {what} on {}-{partition} for {seconds} s with {} waiting, compared with at most {usual} s on \
             the old build{other_cause}",
            brief(topic),
            count_of("record", track.lag),
        );
        let problem = TrafficProblem::new(track.leader, reason, (topic, partition, group), message);
        TrafficProblem { status, seconds, records: count(track.lag), ..problem }
    });
    problems.collect()
}
