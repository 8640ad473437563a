//! Turns a plan into jobs, and their schedule into batches. Entries that change nothing are left out.

use alloc::{collections::BTreeSet, format, vec::Vec};
use core::cmp::Reverse;
use serde::Serialize;

use super::{
    limits::{BatchLimits, Turn},
    schedule::{Group, Job, Schedule},
};
use crate::{
    analysis::{
        CopyLoad, CopyMove, CopyRates, DiskLimits, Judge, Ledger, Sizes, ThrottleUse, Transfer, leader_of,
    },
    error::{Error, listed},
    findings::{Finding, FindingCode},
    reassign::{
        rollback::{current_of, way_back},
        urgency::Urgency,
    },
    sorting::OrderBy as _,
    state::{ClusterState, LogDirs, PartitionState, Plan, PlanEntry, TopicState, missing},
    value::{Decimal, brief},
};

/// One part of a plan.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Batch {
    /// The plan for this batch.
    pub plan: Plan,
    /// The plan that restores the current assignment of these partitions.
    pub rollback: Plan,
    /// Number of new replicas to copy.
    pub replicas_added: u64,
    /// Bytes to copy, or `None` if a size is unknown.
    pub bytes: Option<Decimal>,
    /// The minimum copy time in seconds, or `None` without a throttle or sizes, or if it never finishes.
    pub seconds: Option<Decimal>,
}

/// Splits a plan into batches. `is_isolated` returns whether a rule confines a partition to a pod.
///
/// # Errors
/// Returns `UNKNOWN_TOPIC_OR_PARTITION` if a partition is not in the current assignment.
pub fn batches(
    current: &ClusterState,
    plan: &Plan,
    log_dirs: Option<&LogDirs>,
    limits: BatchLimits,
    is_isolated: impl Fn(i32) -> bool,
) -> Result<(Vec<Batch>, Vec<Finding>), Error> {
    let splitter = Splitter {
        current,
        plan,
        sizes: &Sizes::new(log_dirs),
        disks: &DiskLimits::default(),
        limits,
        judge: None,
        min_isr: None,
    };
    splitter.split(&|entry| is_isolated(entry.partition)).map(|(batches, notes, _)| (batches, notes))
}

/// Everything that decides how a plan is split.
pub(crate) struct Splitter<'a> {
    pub(crate) current: &'a ClusterState,
    pub(crate) plan: &'a Plan,
    pub(crate) sizes: &'a Sizes,
    pub(crate) disks: &'a DiskLimits,
    pub(crate) limits: BatchLimits,
    pub(crate) judge: Option<&'a Judge<'a>>,
    pub(crate) min_isr: Option<u32>,
}

type Entry<'a> = (&'a PlanEntry, (&'a TopicState, &'a PartitionState));

impl Splitter<'_> {
    /// Returns the batches, notes on them, and the disks after they have run.
    pub(crate) fn split(
        &self,
        is_isolated: &dyn Fn(&PlanEntry) -> bool,
    ) -> Result<(Vec<Batch>, Vec<Finding>, Ledger), Error> {
        let Self { current, plan, sizes, disks, limits, judge, min_isr } = *self;
        let mut entries: Vec<Entry<'_>> =
            plan.entries.iter().zip(current_of(current, &plan.rows())?).collect();
        entries.retain(|(entry, (_, now))| {
            let stays_in_dirs =
                entry.log_dirs.iter().flatten().all(|dir| dir == "any") || entry.log_dirs == now.log_dirs;
            entry.replicas != now.replicas || now.is_moving() || !stays_in_dirs
        });
        entries.order_by_key(|(entry, _)| entry.key());
        let job = |(at, (entry, (topic, now))): (usize, &Entry<'_>)| Job {
            entry: at,
            is_late: limits.isolated.is_some_and(|turn| is_isolated(entry) == (turn == Turn::Last)),
            urgency: Urgency::of(topic, now, judge, min_isr),
            sender: leader_of(now, &now.replicas),
            writes: ThrottleUse::of(now, &missing(&entry.replicas, &now.replicas), sizes.of(topic)),
            transfer: Transfer::new(sizes, topic, now, &entry.replicas),
        };
        let mut jobs: Vec<Job> = entries.iter().enumerate().map(job).collect();
        jobs.order_by_cached_key(|job| (job.is_late, job.urgency, job.exceeds(limits), Reverse(job.bytes())));
        let Schedule { groups, mut ledger, .. } =
            Schedule::best(&jobs, &Ledger::new(current, sizes, disks), limits);
        let in_order = groups.iter().flat_map(|group| &group.jobs).filter_map(|job| entries.get(job.entry));
        for (entry, (topic, now)) in in_order {
            ledger.directories.reassign(sizes.of(topic), now, &entry.replicas, entry.log_dirs.as_deref());
        }

        let mut notes = Vec::new();
        for (why, is_unknown) in [("more than the limits allow", false), ("of unknown size", true)] {
            let alone = jobs.iter().filter(|job| {
                job.exceeds(limits) && (job.is_unknown() && limits.max_bytes.is_some()) == is_unknown
            });
            let names: BTreeSet<_> = alone
                .filter_map(|job| entries.get(job.entry))
                .map(|(entry, _)| format!("{}-{}", brief(&entry.topic), entry.partition))
                .collect();
            if !names.is_empty() {
                notes.push(Finding::note(
                    FindingCode::OverLimit,
                    format!("{why}, so each is a batch of its own: {}", listed(&names)),
                ));
            }
        }
        if !groups.iter().flat_map(|group| &group.jobs).is_sorted_by_key(|job| job.is_late) {
            let message = "some partitions move out of the requested order, because they free disk space that others need";
            notes.push(Finding::note(FindingCode::OrderChanged, message));
        }
        let batches =
            groups.into_iter().map(|group| batch(group, &entries, sizes, limits.throttle)).collect();
        Ok((batches, notes, ledger))
    }
}

fn batch(mut group: Group<'_>, entries: &[Entry<'_>], sizes: &Sizes, throttle: Option<u64>) -> Batch {
    group.jobs.order_by_key(|job| job.entry);
    let entries = group.jobs.iter().filter_map(|job| entries.get(job.entry));
    let is_known = !group.jobs.iter().any(|job| job.is_unknown());
    let mut load = CopyLoad::default();
    for (Job { sender, transfer, .. }, (_, (topic, now))) in group.jobs.iter().zip(entries.clone()) {
        let bytes = transfer.size.unwrap_or(0);
        let write_rate = sizes.of(topic).write_rate(now).unwrap_or(0);
        let copy = |&dest| CopyMove { leader: sender.unwrap_or(dest), dest, bytes, write_rate };
        load.add(now, &transfer.adds.iter().map(copy).collect::<Vec<_>>());
    }
    let rates = CopyRates { leader: throttle, follower: throttle };
    Batch {
        plan: Plan::new(entries.clone().map(|(entry, _)| (*entry).clone()).collect()),
        rollback: Plan::new(entries.map(|(_, (topic, now))| way_back(topic, now)).collect()),
        replicas_added: group.jobs.iter().map(|job| job.transfer.adds.len() as u64).sum(),
        bytes: is_known.then(|| group.bytes.into()),
        seconds: throttle.filter(|_| is_known).and_then(|_| load.at_once(rates).seconds),
    }
}
