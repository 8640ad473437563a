//! A plan in parts that run one after the other.
//!
//! # Goals
//! 1. No batch asks more of the cluster than the limits say: of partitions, of bytes, of what a broker sends or receives.
//! 2. Few batches: a partition goes into the first one that has room for it. One that no limit has room for is a batch of its
//!    own, and so is one of unknown size where bytes are limited.
//! 3. Together they are the plan. A partition is in one batch, so none is ever between two states because of them.
//!
//! Entries that change nothing are left out.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    format,
    vec::Vec,
};
use serde::Serialize;

use super::{
    rollback::{current_of, way_back},
    sizes::Sizes,
};
use crate::{
    analysis::{CopyMove, CopyRates, copy_time, leader_of},
    cluster::BrokerId,
    error::{Error, listed},
    state::{ClusterState, LogDirs, PartitionState, Plan, PlanEntry, TopicState, missing},
    value::{Decimal, Note, NoteCode, brief},
};

/// When to move the partitions that a rule confines to a pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Turn {
    /// Before all others.
    First,
    /// After all others.
    Last,
}

/// Limits for each batch.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct BatchLimits {
    /// Maximum number of partitions.
    pub max_partitions: Option<u32>,
    /// Maximum number of replicas that a broker receives, and separately that it sends.
    pub max_moves_per_broker: Option<u32>,
    /// Maximum number of bytes to copy.
    pub max_bytes: Option<u64>,
    /// The leader and follower throttle of each broker, in bytes per second.
    pub throttle: Option<u64>,
    /// When to move isolated partitions. `None` moves them with the others.
    pub isolated: Option<Turn>,
}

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
    /// The minimum copy time in seconds, or `None` without a throttle or sizes.
    pub seconds: Option<Decimal>,
}

/// What a partition asks of a batch.
struct Need<'a> {
    entry: &'a PlanEntry,
    topic: &'a TopicState,
    now: &'a PartitionState,
    adds: Vec<BrokerId>,
    sender: Option<BrokerId>,
    /// The bytes of one replica.
    size: Option<u64>,
}

/// What the partitions of a batch ask of it together.
#[derive(Default)]
struct Room<'a> {
    needs: Vec<&'a Need<'a>>,
    bytes: u64,
    received: BTreeMap<BrokerId, u32>,
    sent: BTreeMap<BrokerId, u32>,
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
) -> Result<(Vec<Batch>, Vec<Note>), Error> {
    let sizes = log_dirs.map(Sizes::new);
    let mut needs = Vec::new();
    for (entry, (topic, now)) in plan.entries.iter().zip(current_of(current, &plan.rows())?) {
        let stays_in_dirs =
            entry.log_dirs.iter().flatten().all(|dir| dir == "any") || entry.log_dirs == now.log_dirs;
        if entry.replicas == now.replicas && !now.is_moving() && stays_in_dirs {
            continue;
        }
        let sender = leader_of(now, &now.replicas);
        let size = sizes.as_ref().and_then(|sizes| sizes.of(topic, now));
        needs.push(Need { entry, topic, now, adds: missing(&entry.replicas, &now.replicas), sender, size });
    }
    let turn = |need: &Need<'_>| match limits.isolated {
        None => false,
        Some(Turn::First) => !is_isolated(need.now.partition),
        Some(Turn::Last) => is_isolated(need.now.partition),
    };
    needs.sort_by_key(|need| (turn(need), need.topic.name.as_str(), need.now.partition));
    let mut rooms: Vec<Room<'_>> = Vec::new();
    let (mut too_large, mut unknown) = (BTreeSet::new(), BTreeSet::new());
    for group in needs.chunk_by(|left, right| turn(left) == turn(right)) {
        let (mut first, mut alone) = (rooms.len(), Vec::new());
        for need in group {
            let is_unknown = limits.max_bytes.is_some() && need.size.is_none() && !need.adds.is_empty();
            if is_unknown || !Room::default().has_room(need, limits) {
                let why = if is_unknown { &mut unknown } else { &mut too_large };
                why.insert(format!("{}-{}", brief(&need.topic.name), need.now.partition));
                let mut room = Room::default();
                room.add(need);
                alone.push(room);
                continue;
            }
            // Full ones at the front are not looked at again.
            while limits.max_partitions.is_some_and(|most| {
                rooms.get(first).is_some_and(|room| room.needs.len() as u64 >= u64::from(most))
            }) {
                first += 1;
            }
            let fits = rooms.iter().skip(first).position(|room| room.has_room(need, limits));
            let at = fits.map_or(rooms.len(), |at| first + at);
            if at == rooms.len() {
                rooms.push(Room::default());
            }
            if let Some(room) = rooms.get_mut(at) {
                room.add(need);
            }
        }
        rooms.append(&mut alone);
    }
    let mut notes = Vec::new();
    for (why, partitions) in [("more than the limits allow", too_large), ("of unknown size", unknown)] {
        if !partitions.is_empty() {
            let message = format!("{why}, so each is a batch of its own: {}", listed(&partitions));
            notes.push(Note::new(NoteCode::OverLimit, message));
        }
    }
    Ok((rooms.iter().map(|room| room.batch(limits)).collect(), notes))
}

impl<'a> Room<'a> {
    fn has_room(&self, need: &Need<'_>, limits: BatchLimits) -> bool {
        let most = limits.max_moves_per_broker.unwrap_or(u32::MAX);
        let adds = u32::try_from(need.adds.len()).unwrap_or(u32::MAX);
        let used =
            |counts: &BTreeMap<BrokerId, u32>, id: &BrokerId| counts.get(id).copied().unwrap_or_default();
        let bytes = need.size.unwrap_or_default().saturating_mul(adds.into());
        limits.max_partitions.is_none_or(|most| (self.needs.len() as u64) < u64::from(most))
            && limits.max_bytes.is_none_or(|most| self.bytes.saturating_add(bytes) <= most)
            && need.adds.iter().all(|id| used(&self.received, id) < most)
            && need.sender.is_none_or(|id| used(&self.sent, &id).saturating_add(adds) <= most)
    }

    fn add(&mut self, need: &'a Need<'a>) {
        self.bytes =
            self.bytes.saturating_add(need.size.unwrap_or_default().saturating_mul(need.adds.len() as u64));
        for id in &need.adds {
            *self.received.entry(*id).or_default() += 1;
            if let Some(sender) = need.sender {
                *self.sent.entry(sender).or_default() += 1;
            }
        }
        self.needs.push(need);
    }

    fn batch(&self, limits: BatchLimits) -> Batch {
        let copies = self.needs.iter().flat_map(|need| need.adds.iter().map(move |dest| (need, *dest)));
        let is_known = self.needs.iter().all(|need| need.adds.is_empty() || need.size.is_some());
        let moves: Vec<CopyMove> = copies
            .map(|(need, dest)| CopyMove {
                leader: need.sender.unwrap_or(dest),
                dest,
                bytes: need.size.unwrap_or_default(),
                write_rate: 0,
            })
            .collect();
        let rates = CopyRates { leader: limits.throttle, follower: limits.throttle };
        Batch {
            plan: Plan { entries: self.needs.iter().map(|need| need.entry.clone()).collect() },
            rollback: Plan {
                entries: self.needs.iter().map(|need| way_back(need.topic, need.now)).collect(),
            },
            replicas_added: moves.len() as u64,
            bytes: is_known.then(|| self.bytes.into()),
            seconds: limits.throttle.filter(|_| is_known).and_then(|_| copy_time(&moves, rates).seconds),
        }
    }
}
