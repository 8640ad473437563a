//! Decides which partitions share a batch.
//!
//! # Goals, most important first
//! 1. No batch exceeds the limits. A partition that exceeds them alone, or whose size is unknown under a byte limit, gets a
//!    batch of its own.
//! 2. No disk passes its limit at any step. A move waits until earlier batches have freed its space.
//! 3. Isolated partitions go first or last if requested, and the most endangered partitions go first.
//! 4. A short total copy time. A batch lasts as long as its busiest broker, so partitions are taken largest first.

use alloc::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    vec::Vec,
};

use super::limits::BatchLimits;
use crate::{
    analysis::{Ledger, Severity, ThrottleUse, Transfer},
    cluster::BrokerId,
    reassign::urgency::Urgency,
};

/// A batch is closed after this many partitions did not fit, which keeps the time linear.
const MAX_MISSES: usize = 2_000;

/// The reassignment of one partition.
pub(super) struct Job {
    /// Its index in the plan.
    pub(super) entry: usize,
    /// Whether the caller wants it in the second half.
    pub(super) is_late: bool,
    pub(super) urgency: Urgency,
    pub(super) sender: Option<BrokerId>,
    pub(super) transfer: Transfer,
    pub(super) writes: ThrottleUse,
}

/// One direction of a broker's network: its id, and whether it sends.
type Link = (BrokerId, bool);

impl Job {
    pub(super) fn bytes(&self) -> u64 {
        self.transfer.size.unwrap_or(0).saturating_mul(self.transfer.adds.len() as u64)
    }

    pub(super) const fn is_unknown(&self) -> bool {
        self.transfer.size.is_none() && !self.transfer.adds.is_empty()
    }

    /// Returns whether it needs a batch of its own.
    pub(super) fn exceeds(&self, limits: BatchLimits) -> bool {
        !Group::default().has_room(self, limits, u64::MAX)
    }

    /// Returns the replicas and bytes that it puts on each link.
    fn links(&self) -> impl Iterator<Item = (Link, u64, u64)> {
        let Transfer { size, adds, .. } = &self.transfer;
        let sent = self.sender.map(|id| ((id, true), adds.len() as u64, self.bytes()));
        sent.into_iter().chain(adds.iter().map(|id| ((*id, false), 1, size.unwrap_or(0))))
    }
}

/// The jobs of one batch.
#[derive(Default)]
pub(super) struct Group<'j> {
    pub(super) jobs: Vec<&'j Job>,
    pub(super) bytes: u64,
    /// The shares of slots, and the bytes, on each link.
    links: BTreeMap<Link, (u64, u64)>,
    /// The bytes on the busiest link.
    duration: u64,
    is_closed: bool,
    writes: ThrottleUse,
}

impl<'j> Group<'j> {
    fn has_room(&self, job: &Job, limits: BatchLimits, duration: u64) -> bool {
        let (most, cost) = (limits.capacity(), limits.cost(job.transfer.size));
        limits
            .max_bytes
            .is_none_or(|most| !job.is_unknown() && self.bytes.saturating_add(job.bytes()) <= most)
            && limits.throttle.is_none_or(|throttle| self.writes.has_room(&job.writes, throttle))
            && job.links().all(|(link, replicas, bytes)| {
                let used = self.links.get(&link).copied().unwrap_or_default();
                used.0 + replicas * cost <= most && used.1.saturating_add(bytes) <= duration
            })
    }

    fn add(&mut self, job: &'j Job, limits: BatchLimits) {
        self.jobs.push(job);
        self.writes.add(&job.writes);
        self.bytes = self.bytes.saturating_add(job.bytes());
        for (link, replicas, bytes) in job.links() {
            let used = self.links.entry(link).or_default();
            *used = (used.0 + replicas * limits.cost(job.transfer.size), used.1.saturating_add(bytes));
            self.duration = self.duration.max(used.1);
        }
        self.is_closed = job.exceeds(limits)
            || limits.max_partitions.is_some_and(|most| self.jobs.len() as u64 >= most.into());
    }
}

/// How a batch is filled. None is best for every plan, so several are tried.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Strategy {
    Largest,
    /// First takes the partitions that do not lengthen the batch.
    IdleLinks,
    /// Fills the link with the most bytes left, and adds only what finishes meanwhile. This may take more batches.
    Bottleneck,
    /// First takes the partitions that free a disk which cannot yet hold all that it will receive.
    FreeSpace,
}

/// The batches, and the disks after them.
pub(super) struct Schedule<'j> {
    pub(super) groups: Vec<Group<'j>>,
    pub(super) ledger: Ledger,
    pending: VecDeque<&'j Job>,
    limits: BatchLimits,
    /// The current disk limit in percent. It rises when nothing fits, and is `None` once the allowed one has to be passed.
    percent: Option<u32>,
}

impl<'j> Schedule<'j> {
    /// Schedules jobs that are sorted by priority.
    pub(super) fn best(jobs: &'j [Job], ledger: &Ledger, limits: BatchLimits) -> Self {
        let mut best = Self::new(jobs, ledger, limits, Strategy::Largest);
        // A shorter total time is worth up to 50% more batches.
        let most_batches = best.groups.len() * 3 / 2;
        for strategy in [Strategy::IdleLinks, Strategy::Bottleneck, Strategy::FreeSpace] {
            let (errors, findings, duration) = best.rank();
            let may_help = match strategy {
                Strategy::FreeSpace => findings > 0,
                Strategy::Bottleneck if limits.max_moves_per_broker.is_none() => false,
                _ => duration > 0 && best.groups.len() > 1,
            };
            if may_help {
                let other = Self::new(jobs, ledger, limits, strategy);
                let to_beat = if other.groups.len() <= most_batches { duration - duration / 100 } else { 0 };
                if other.rank() < (errors, findings, to_beat) {
                    best = other;
                }
            }
        }
        best
    }

    fn rank(&self) -> (usize, usize, u128) {
        let findings = self.ledger.findings(true);
        let errors = findings.iter().filter(|finding| finding.severity == Severity::Error).count();
        (errors, findings.len(), self.groups.iter().map(|group| u128::from(group.duration)).sum())
    }

    fn new(jobs: &'j [Job], ledger: &Ledger, limits: BatchLimits, strategy: Strategy) -> Self {
        let (pending, percent) = (jobs.iter().collect(), Some(ledger.preferred_percent()));
        let mut all = Self { groups: Vec::new(), ledger: ledger.clone(), pending, limits, percent };
        let mut frees_first = strategy == Strategy::FreeSpace;
        let mut left: BTreeMap<Link, u128> = BTreeMap::new();
        for (link, _, bytes) in jobs.iter().filter(|_| strategy == Strategy::Bottleneck).flat_map(Job::links)
        {
            *left.entry(link).or_default() += u128::from(bytes);
        }
        while let Some(&first) = all.pending.front() {
            let mut group = Group::default();
            if frees_first {
                all.free_space(&mut group);
                frees_first = !group.jobs.is_empty();
            }
            if !frees_first {
                let is_next = |job: &Job| (job.is_late, job.urgency) == (first.is_late, first.urgency);
                let bottleneck = left.iter().max_by_key(|(_, bytes)| **bytes).map(|(link, _)| *link);
                if let Some(link) = bottleneck {
                    all.fill(&mut group, false, |job| {
                        is_next(job) && job.links().any(|(used, ..)| used == link)
                    });
                }
                if matches!(strategy, Strategy::IdleLinks | Strategy::Bottleneck) {
                    all.fill(&mut group, true, is_next);
                }
                let keeps_duration = bottleneck.is_some() && first.urgency.is_healthy();
                all.fill(&mut group, keeps_duration, |job| job.is_late == first.is_late);
            }
            if group.jobs.is_empty() {
                all.free_space(&mut group);
            }
            if group.jobs.is_empty() {
                let allowed = ledger.allowed_percent();
                all.percent =
                    all.percent.filter(|percent| *percent < allowed).map(|percent| allowed.min(percent + 2));
                frees_first = strategy == Strategy::FreeSpace;
                continue;
            }
            group.jobs.iter().for_each(|job| all.ledger.finish(&job.transfer.frees));
            for (link, (_, bytes)) in core::mem::take(&mut group.links) {
                left.entry(link).and_modify(|left| *left -= u128::from(bytes));
            }
            all.groups.push(group);
        }
        all
    }

    /// Adds jobs that free space on a broker which cannot hold all that it has yet to receive.
    fn free_space(&mut self, group: &mut Group<'j>) {
        let mut incoming: BTreeMap<BrokerId, i128> = BTreeMap::new();
        for Transfer { size, adds, .. } in self.pending.iter().map(|job| &job.transfer) {
            for id in adds {
                *incoming.entry(*id).or_default() += i128::from(size.unwrap_or(0));
            }
        }
        let room = |id| self.ledger.room(id, self.percent?);
        let tight: BTreeSet<_> = incoming
            .into_iter()
            .filter(|(id, bytes)| room(*id).is_some_and(|room| room < *bytes))
            .map(|(id, _)| id)
            .collect();
        self.fill(group, false, |job| {
            job.transfer.frees.iter().any(|(id, bytes)| *bytes > 0 && tight.contains(id))
        });
    }

    /// Moves the wanted jobs that fit from the queue to a batch.
    fn fill(&mut self, group: &mut Group<'j>, keeps_duration: bool, is_wanted: impl Fn(&Job) -> bool) {
        let mut missed = Vec::new();
        while !group.is_closed && (group.jobs.is_empty() || missed.len() < MAX_MISSES + 8 * group.jobs.len())
        {
            let Some(job) = self.pending.pop_front() else { break };
            let duration = if keeps_duration { group.duration } else { u64::MAX };
            if is_wanted(job)
                && (group.jobs.is_empty() || group.has_room(job, self.limits, duration))
                && self.percent.is_none_or(|percent| self.ledger.fits(&job.transfer, percent))
            {
                self.ledger.start(&job.transfer);
                group.add(job, self.limits);
            } else {
                missed.push(job);
            }
        }
        missed.into_iter().rev().for_each(|job| self.pending.push_front(job));
    }
}
