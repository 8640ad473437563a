//! Names the active groups about which the offsets say nothing.

use alloc::{format, string::String, vec::Vec};

use super::{baseline::Measured, flow::Flow, watch::Watch};
use crate::{error::listed, execute::probe::trial::Trial, value::brief};

/// A group that has never been seen to commit is active if it lacked at most the records of this long.
const ACTIVE_MILLIS: u64 = 3_600_000;

impl Watch {
    /// Returns warnings for the decision on the promotion. A group that has stopped has a message of its own.
    pub(super) fn unjudged(&self, baseline: &Measured, trial: Trial<'_>) -> Vec<String> {
        let (mut silent, mut unknown) = (Vec::new(), Vec::new());
        for (topic, track) in self.compared(Some(baseline), trial).filter(|_| trial.builds.phase.is_gate()) {
            let Some(base) = baseline.topics.get(topic) else { continue };
            for (group, it) in track.groups.iter().filter(|(group, _)| !trial.disregards(group)) {
                let flow = base.reads.get(group);
                let is_active = it.reader.has_moved() || base.keeps_up(group, ACTIVE_MILLIS, baseline.millis);
                if !is_active || flow.is_some_and(|flow| flow.stop.is_some()) {
                    continue;
                }
                let usual = flow.map_or(0, Flow::pause_millis);
                let standing =
                    track.partitions.iter().find(|(id, seen)| it.reader.has_stood(**id, seen, usual));
                if let Some((id, _)) = standing {
                    silent.push(format!("{} on {}-{id}", brief(group), brief(topic)));
                } else if flow.is_none() && it.reader.reads_new_build(trial) && !it.reader.is_judged(trial) {
                    unknown.push(format!("{} on {}", brief(group), brief(topic)));
                }
            }
        }
        let lists = [
            (silent, "these groups have not committed since they met the new build"),
            (unknown, "these groups commit too rarely to be judged"),
        ];
        let lists = lists.into_iter().filter(|(names, _)| !names.is_empty());
        lists.map(|(names, what)| format!("{what}: {}", listed(&names))).collect()
    }
}
