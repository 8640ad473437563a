//! Chooses the moves to start.
//!
//! Each broker sends and receives a limited number of replicas at a time, and a move starts as soon as it has a slot at
//! both ends. The run lasts as long as its busiest link, so the moves of the link with the most bytes left go first.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    format,
    string::String,
    vec::Vec,
};
use core::cmp::Reverse;

use super::{
    create::creations,
    journal::{Mark, Move, Run, Side},
    pace::Pace,
    survey::{Position, Tracked, can_finish},
    throttles::{MAX_LIST_BYTES, SIDES, entries, unreadable},
};
use crate::{
    analysis::{
        Feasibility, Ledger, ThrottleUse, Transfer, blocked_writes, known_min_isr, leader_of, min_isr,
        shortfall,
    },
    cluster::BrokerId,
    error::named,
    execute::{ClusterAction, action::MAX_ACTIONS, observed::Observed},
    reassign::Urgency,
    sorting::OrderBy as _,
    state::{PartitionState, THROTTLED_REPLICAS, TopicState, missing},
};

pub(super) type Link = (BrokerId, Side);

/// The limits of a run, and the state that they are checked against.
pub(super) struct Window<'o, 'a> {
    pub(super) observed: &'o Observed<'a>,
    pub(super) ledger: Ledger,
    pub(super) pace: Pace,
    pub(super) run: &'o Run,
    /// Whether to start only the moves that replace a replica on a broker that is down.
    pub(super) repairs_only: bool,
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
pub(super) fn links<'c>(
    now: &PartitionState,
    adds: &'c [BrokerId],
) -> impl Iterator<Item = (Link, u64)> + use<'c> {
    let sender = leader_of(now, &now.replicas).filter(|_| !adds.is_empty());
    let sent = sender.map(|id| ((id, Side::Leader), adds.len() as u64));
    sent.into_iter().chain(adds.iter().map(|id| ((*id, Side::Follower), 1)))
}

impl Window<'_, '_> {
    /// Starts the pending moves that fit. Their position becomes `Running`.
    pub(super) fn fill(mut self, moves: &mut [Tracked<'_, '_>]) -> Started {
        let mut started = Started::default();
        if !self.repairs_only {
            started.actions = creations(moves);
        }
        let mut used: BTreeMap<Link, u64> = BTreeMap::new();
        let mut writes = ThrottleUse::default();
        // The brokers whose copy of an offline partition will resume, and take an unknown amount of space.
        let mut uncertain = BTreeSet::new();
        for (topic, now) in self.observed.partitions() {
            let is_offline = || now.isr.iter().flatten().all(|id| !self.observed.is_live(*id));
            if !now.adding.is_empty() && is_offline() {
                uncertain.extend(&now.adding);
            }
            if !now.adding.is_empty() && can_finish(self.observed, now) {
                let sizes = self.observed.sizes.of(topic);
                writes.add(&ThrottleUse::of(now, &now.adding, sizes));
                let cost = self.pace.cost(sizes.partition(now));
                links(now, &now.adding)
                    .for_each(|(link, count)| *used.entry(link).or_default() += count * cost);
            }
        }
        let mut list_bytes: BTreeMap<&str, [usize; 2]> = BTreeMap::new();
        for Candidate { tracked, topic, now, transfer } in self.candidates(moves) {
            let cost = self.pace.cost(transfer.size);
            let is_free = |(link, count): (Link, u64)| {
                used.get(&link).is_none_or(|used| used + count * cost <= self.pace.capacity())
            };
            let own_writes = ThrottleUse::of(now, &transfer.adds, self.observed.sizes.of(topic));
            let is_busy = self.run.throttle.is_some_and(|throttle| !writes.has_room(&own_writes, throttle));
            if started.actions.len() >= MAX_ACTIONS || is_busy || !links(now, &transfer.adds).all(is_free) {
                started.is_queued = true;
                continue;
            }
            let bytes = list_bytes
                .entry(&topic.name)
                .or_insert_with(|| THROTTLED_REPLICAS.map(|name| topic.config(name).map_or(0, str::len)));
            let obstacle = self.obstacle(topic, now, &tracked.entry.to, &transfer, &uncertain);
            let is_listed = self.run.throttle.is_some() && !transfer.adds.is_empty();
            if let Some(obstacle) =
                obstacle.or_else(|| is_listed.then(|| reserve_entries(bytes, tracked.entry))?)
            {
                started.obstacle.get_or_insert_with(|| format!("{}: {obstacle}", tracked.label()));
                continue;
            }
            links(now, &transfer.adds)
                .for_each(|(link, count)| *used.entry(link).or_default() += count * cost);
            writes.add(&own_writes);
            self.ledger.start(&transfer);
            tracked.entry.advance(Mark::Submitted);
            tracked.position = Position::Running;
            started.actions.push(ClusterAction::reassign(tracked.name, now.partition, &tracked.entry.to));
        }
        started
    }

    /// Returns the pending moves, best first.
    fn candidates<'t, 'r, 'a>(&self, moves: &'t mut [Tracked<'r, 'a>]) -> Vec<Candidate<'t, 'r, 'a>> {
        let mut left: BTreeMap<Link, i128> = BTreeMap::new();
        let mut candidates = Vec::new();
        for tracked in moves.iter_mut().filter(|tracked| tracked.position == Position::Pending) {
            let Some((topic, now)) = tracked.current else { continue };
            let transfer = Transfer::new(self.observed.sizes, topic, now, &tracked.entry.to);
            let drops_stopped =
                || missing(&now.replicas, &tracked.entry.to).iter().any(|id| !self.observed.is_live(*id));
            if self.repairs_only && (transfer.adds.is_empty() || !drops_stopped()) {
                continue;
            }
            for (link, count) in links(now, &transfer.adds) {
                *left.entry(link).or_default() += i128::from(count) * i128::from(transfer.size.unwrap_or(1));
            }
            candidates.push(Candidate { tracked, topic, now, transfer });
        }
        let is_tight = |id: BrokerId| {
            let room = self.run.max_disk_percent.and_then(|percent| self.ledger.room(id, percent));
            room.zip(left.get(&(id, Side::Follower))).is_some_and(|(room, incoming)| room < *incoming)
        };
        candidates.order_by_cached_key(|Candidate { tracked, topic, now, transfer }| {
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
        uncertain: &BTreeSet<BrokerId>,
    ) -> Option<String> {
        let observed = self.observed;
        let feasibility = Feasibility::new(now, to, observed.version, |id| observed.status(id));
        if let Some(block) = feasibility.blocks.first() {
            return Some(block.message(observed.version));
        }
        if let Some(id) = transfer.adds.iter().find(|id| observed.is_shutting_down(**id)) {
            return Some(format!("broker {id} is shutting down"));
        }
        if let Some(shortfall) =
            shortfall(&|id| observed.is_live(id), known_min_isr(topic, None), now, to, transfer.adds.len())
        {
            return Some(shortfall);
        }
        if let Some(risk) = self.observed.sizes.of(topic).risk_of_loss(topic, now, to)
            && !self.run.accepts_loss_in(&topic.name)
        {
            return Some(risk);
        }
        let blocked =
            blocked_writes(now, to, min_isr(topic, None), observed.version, |id| observed.is_live(id));
        if blocked.is_some() && !self.run.may_block_writes {
            return blocked;
        }
        if self.run.throttle.is_some() && !transfer.adds.is_empty() {
            let hidden = unreadable(observed, now.replicas.iter().chain(&transfer.adds));
            if !hidden.is_empty() {
                return Some(format!("cannot read the throttles of {}", named(&hidden)));
            }
        }
        let percent = self.run.max_disk_percent?;
        transfer.adds.iter().find_map(|id| match transfer.size.zip(self.ledger.room(*id, percent)) {
            None => Some(format!("its size or the free space of broker {id} is unknown")),
            Some((1.., _)) if uncertain.contains(id) => Some(format!(
                "the free space of broker {id} is unknown, because it is also receiving a partition that is offline"
            )),
            Some((size, room)) => (size > 0 && i128::from(size) > room)
                .then(|| format!("{size} more bytes would take broker {id} over {percent}% of its disk")),
        })
    }
}

/// Adds a move's entries to the lengths of its topic's throttled replicas, or explains that they do not fit.
fn reserve_entries(bytes: &mut [usize; 2], entry: &Move) -> Option<String> {
    let mut after = *bytes;
    for (side, bytes) in SIDES.into_iter().zip(&mut after) {
        *bytes += entries(entry, side).map(|item| item.len() + 1).sum::<usize>();
    }
    if after.iter().any(|bytes| *bytes > MAX_LIST_BYTES) {
        return Some(format!(
            "its topic's throttled replicas would exceed Kafka's limit of {MAX_LIST_BYTES} bytes; remove the unused \
             ones with podstripe apply --clear-throttles"
        ));
    }
    *bytes = after;
    None
}
