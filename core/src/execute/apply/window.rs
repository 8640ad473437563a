//! Chooses the moves to start.
//!
//! Each broker sends and receives a limited number of replicas at a time, and a move starts as soon as it has a slot at
//! both ends. The run lasts as long as its busiest link, so the moves of the link with the most bytes left go first.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};
use core::cmp::Reverse;

use super::{
    journal::{Mark, Side},
    survey::{Position, Tracked, can_finish},
    throttles::unreadable,
};
use crate::{
    analysis::{Feasibility, Ledger, Sizes, Transfer, known_min_isr, leader_of},
    cluster::BrokerId,
    error::named,
    execute::{ActionKind, ClusterAction, action::MAX_ACTIONS, observed::Observed},
    reassign::Urgency,
    state::{PartitionState, TopicState, missing},
};

type Link = (BrokerId, Side);

/// The limits of a run, and the state that they are checked against.
pub(super) struct Window<'o, 'a> {
    pub(super) observed: &'o Observed<'a>,
    pub(super) sizes: &'o Sizes,
    pub(super) ledger: Ledger,
    pub(super) slots: u32,
    pub(super) max_disk_percent: Option<u32>,
    pub(super) is_throttled: bool,
}

/// The moves that a step starts, and why others wait.
#[derive(Default)]
pub(super) struct Started {
    pub(super) actions: Vec<ClusterAction>,
    /// Whether a move waits for a reassignment that will finish.
    pub(super) is_queued: bool,
    /// Why the first unsafe move cannot start.
    pub(super) obstacle: Option<String>,
}

struct Candidate<'t, 'r, 'a> {
    tracked: &'t mut Tracked<'r, 'a>,
    topic: &'a TopicState,
    now: &'a PartitionState,
    transfer: Transfer,
}

/// Returns the number of replicas that a copy puts on each link.
fn links<'c>(now: &PartitionState, adds: &'c [BrokerId]) -> impl Iterator<Item = (Link, u64)> + use<'c> {
    let sender = leader_of(now, &now.replicas).filter(|_| !adds.is_empty());
    let sent = sender.map(|id| ((id, Side::Leader), adds.len() as u64));
    sent.into_iter().chain(adds.iter().map(|id| ((*id, Side::Follower), 1)))
}

impl Window<'_, '_> {
    /// Starts the pending moves that fit. Their position becomes `Running`.
    pub(super) fn fill(mut self, moves: &mut [Tracked<'_, '_>]) -> Started {
        let mut started = Started { actions: creations(moves), ..Started::default() };
        let mut used: BTreeMap<Link, u64> = BTreeMap::new();
        for (_, now) in self.observed.partitions() {
            if !now.adding.is_empty() && can_finish(self.observed, now) {
                links(now, &now.adding).for_each(|(link, count)| *used.entry(link).or_default() += count);
            }
        }
        for Candidate { tracked, topic, now, transfer } in self.candidates(moves) {
            let is_free = |(link, count): (Link, u64)| {
                used.get(&link).is_none_or(|used| used + count <= self.slots.into())
            };
            if started.actions.len() >= MAX_ACTIONS || !links(now, &transfer.adds).all(is_free) {
                started.is_queued = true;
            } else if let Some(obstacle) = self.obstacle(topic, now, &tracked.entry.to, &transfer) {
                started.obstacle.get_or_insert_with(|| format!("{}: {obstacle}", tracked.label()));
            } else {
                links(now, &transfer.adds).for_each(|(link, count)| *used.entry(link).or_default() += count);
                self.ledger.start(&transfer);
                tracked.entry.advance(Mark::Submitted);
                tracked.position = Position::Running;
                started.actions.push(ClusterAction::reassign(tracked.name, now.partition, &tracked.entry.to));
            }
        }
        started
    }

    /// Returns the pending moves, best first.
    fn candidates<'t, 'r, 'a>(&self, moves: &'t mut [Tracked<'r, 'a>]) -> Vec<Candidate<'t, 'r, 'a>> {
        let mut left: BTreeMap<Link, i128> = BTreeMap::new();
        let mut candidates = Vec::new();
        for tracked in moves.iter_mut().filter(|tracked| tracked.position == Position::Pending) {
            let Some((topic, now)) = tracked.current else { continue };
            let transfer = Transfer::new(self.sizes, topic, now, &tracked.entry.to);
            for (link, count) in links(now, &transfer.adds) {
                *left.entry(link).or_default() += i128::from(count) * i128::from(transfer.size.unwrap_or(1));
            }
            candidates.push(Candidate { tracked, topic, now, transfer });
        }
        let is_tight = |id: BrokerId| {
            let room = self.max_disk_percent.and_then(|percent| self.ledger.room(id, percent));
            room.zip(left.get(&(id, Side::Follower))).is_some_and(|(room, incoming)| room < *incoming)
        };
        candidates.sort_by_cached_key(|Candidate { tracked, topic, now, transfer }| {
            (
                // A submitted move may yet start, so it keeps its slots and its disk space.
                tracked.entry.mark != Mark::Submitted,
                Urgency::of(topic, now, None, None),
                !transfer.frees.iter().any(|(id, _)| is_tight(*id)),
                Reverse(links(now, &transfer.adds).filter_map(|(link, _)| left.get(&link).copied()).max()),
                Reverse(transfer.size),
            )
        });
        candidates
    }

    /// Explains why a move is not safe to start now, if it is not.
    fn obstacle(
        &self,
        topic: &TopicState,
        now: &PartitionState,
        to: &[BrokerId],
        transfer: &Transfer,
    ) -> Option<String> {
        let observed = self.observed;
        let feasibility = Feasibility::new(now, to, observed.version, |id| observed.status(id));
        if let Some(block) = feasibility.blocks.first() {
            return Some(block.message(observed.version));
        }
        if let Some(shortfall) = shortfall(observed, topic, now, to, transfer.adds.len()) {
            return Some(shortfall);
        }
        if self.is_throttled && !transfer.adds.is_empty() {
            let hidden = unreadable(observed, now.replicas.iter().chain(&transfer.adds));
            if !hidden.is_empty() {
                return Some(format!("cannot read the throttles of {}", named(&hidden)));
            }
        }
        let percent = self.max_disk_percent?;
        transfer.adds.iter().find_map(|id| match transfer.size.zip(self.ledger.room(*id, percent)) {
            None => Some(format!("its size or the free space of broker {id} is unknown")),
            Some((size, room)) => (size > 0 && i128::from(size) > room)
                .then(|| format!("{size} more bytes would take broker {id} over {percent}% of its disk")),
        })
    }
}

/// Explains why a partition would fall below min ISR if it kept only the replicas `kept`, of which `added` are new and in
/// sync. Replicas that lag are assumed never to catch up.
pub(super) fn shortfall(
    observed: &Observed<'_>,
    topic: &TopicState,
    now: &PartitionState,
    kept: &[BrokerId],
    added: usize,
) -> Option<String> {
    let in_sync: Vec<BrokerId> =
        now.isr.iter().flatten().copied().filter(|id| observed.is_live(*id)).collect();
    let after = in_sync.len().saturating_sub(missing(&in_sync, kept).len()) + added;
    match known_min_isr(topic, None) {
        _ if after >= in_sync.len() => None,
        None => Some("its min.insync.replicas is unknown".into()),
        Some(min) => (after < min.max(1) as usize)
            .then(|| format!("it would have {after} in sync, below its min.insync.replicas of {min}")),
    }
}

/// Returns one action for the pending new partitions of each topic.
fn creations(moves: &mut [Tracked<'_, '_>]) -> Vec<ClusterAction> {
    let mut actions: Vec<ClusterAction> = Vec::new();
    for Tracked { name, entry, position, .. } in moves {
        if *position != Position::Pending || !entry.from.is_empty() {
            continue;
        }
        if actions.last().is_none_or(|last| last.topic.as_deref() != Some(name)) {
            let kind = if entry.partition == 0 { ActionKind::CreateTopic } else { ActionKind::AddPartitions };
            actions.push(ClusterAction::on(kind, name, entry.partition));
        }
        if let Some(action) = actions.last_mut() {
            action.assignment.push(entry.to.clone());
        }
        entry.advance(Mark::Submitted);
        *position = Position::Running;
    }
    actions
}
