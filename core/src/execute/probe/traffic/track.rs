//! Follows one topic: its writes, its groups and its transactions.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};
use serde::{Deserialize, Serialize};

use super::{
    baseline::TopicBaseline,
    readers::{GROUP, Patience, Reader, TRANSACTION},
    reading::TopicOffsets,
    result::TrafficProblem,
    writes::Writes,
};
use crate::{
    error::count_of,
    execute::{
        ProbeReason,
        probe::{latency::count, trial::Trial},
    },
    value::brief,
};

/// One topic.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Track {
    pub(super) writes: Writes,
    stable: Reader,
    pub(super) groups: BTreeMap<String, Reader>,
}

/// Returns an entry of a map, and allocates its key only if it is new.
pub(super) fn entry<'m, T: Default>(map: &'m mut BTreeMap<String, T>, key: &str) -> Option<&'m mut T> {
    if !map.contains_key(key) {
        map.insert(key.into(), T::default());
    }
    map.get_mut(key)
}

impl Track {
    pub(super) fn take(
        &mut self,
        offsets: &TopicOffsets,
        base: Option<&TopicBaseline>,
        period: u64,
        trial: Trial<'_>,
    ) {
        if let Some(base) = base {
            self.writes.take(offsets, base, period, trial);
        }
        for row in &offsets.partitions {
            let first = base.and_then(|base| base.partitions.get(&row.partition)?.stable);
            self.stable.take(row, [row.stable, row.end, first], TRANSACTION, trial);
        }
        for group in &offsets.groups {
            let Some(reader) = entry(&mut self.groups, &group.group) else { continue };
            let firsts = base.and_then(|base| base.groups.get(&group.group));
            for (row, offset) in offsets.partitions.iter().zip(&group.offsets) {
                let first = firsts.and_then(|firsts| firsts.get(&row.partition)).copied();
                reader.take(row, [*offset, row.stable.or(row.end), first], GROUP, trial);
            }
        }
    }

    /// Returns what is wrong now.
    pub(super) fn suspects(&self, topic: &str, trial: Trial<'_>) -> Vec<TrafficProblem> {
        let mut found = Vec::new();
        for (partition, short, status) in self.writes.suspects(trial) {
            let (records, expected, seconds) = (short.records, short.expected / 100, short.millis / 1000);
            found.push(TrafficProblem {
                broker: short.leader,
                status,
                reason: ProbeReason::Writes,
                topic: topic.into(),
                partition,
                group: None,
                seconds: count(seconds),
                records: count(records),
                expected: Some(count(expected)),
                message: format!(
                    "got {} for {}-{partition} in {seconds} s, where the topic's partitions on the old build \
                         predict at least {expected}",
                    count_of("record", records),
                    brief(topic)
                ),
            });
        }
        found.extend(stuck(topic, None, &self.stable, trial));
        found.extend(self.groups.iter().flat_map(|(group, reader)| stuck(topic, Some(group), reader, trial)));
        found
    }
}

/// Returns the stuck partitions of a group, or of the last stable offset.
fn stuck(topic: &str, group: Option<&String>, reader: &Reader, trial: Trial<'_>) -> Vec<TrafficProblem> {
    let (patience, reason): (Patience, _) =
        if group.is_some() { (GROUP, ProbeReason::Reads) } else { (TRANSACTION, ProbeReason::Transactions) };
    let problems = reader.suspects(patience, trial).map(|(partition, track, status)| {
        let (seconds, usual) = (count(track.waited / 1000), reader.usual_millis(trial).unwrap_or(0).div_ceil(1000));
        let what = group.map_or("an open transaction".into(), |group| format!("no progress of group {}", brief(group)));
        let message = format!(
            "has had {what} on {}-{partition} for {seconds} s with {} waiting, compared with at most {usual} s on \
             the old build",
            brief(topic),
            count_of("record", track.lag),
        );
        let (broker, records, topic, group) = (track.leader, count(track.lag), topic.into(), group.cloned());
        TrafficProblem { broker, status, reason, topic, partition, group, seconds, records, expected: None, message }
    });
    problems.collect()
}
