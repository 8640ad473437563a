//! A partition while its new replicas are looked for.

use alloc::{boxed::Box, vec::Vec};

use crate::{
    analysis::{Judge, ShortReplica},
    cluster::BrokerId,
    state::{Leader, PartitionState, PlanEntry, TopicState, missing},
};

/// One place in a partition's list of replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Slot {
    /// The replica stays.
    Kept(BrokerId),
    /// A new replica, once a broker is found.
    New(Option<BrokerId>),
}

impl Slot {
    pub(super) const fn broker(self) -> Option<BrokerId> {
        match self {
            Self::Kept(broker) | Self::New(Some(broker)) => Some(broker),
            Self::New(None) => None,
        }
    }

    pub(super) const fn is_new(self) -> bool {
        matches!(self, Self::New(_))
    }
}

/// Why a replica is missed less than others. The highest goes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[expect(clippy::struct_excessive_bools, reason = "they are compared in this order")]
pub(super) struct Standing {
    /// The partition's rule keeps its broker out.
    is_kept_out: bool,
    is_down: bool,
    /// It is not in sync. A reassignment that only removes replicas waits until all that stay are.
    lags: bool,
    is_retiring: bool,
    is_suspect: bool,
}

/// A partition that a plan changes.
#[derive(Clone, Debug)]
pub(super) struct Change<'a> {
    pub(super) topic: &'a TopicState,
    /// The topic's position among all topics, sorted by name.
    pub(super) topic_index: u32,
    pub(super) now: &'a PartitionState,
    /// Its eligible set.
    pub(super) set: usize,
    pub(super) slots: Vec<Slot>,
    /// The bytes that a new replica copies.
    pub(super) size: Option<u64>,
    /// The replicas in the ISR that seem to lack records. A hollow one is treated like one that lags.
    pub(super) short: Box<[ShortReplica]>,
    /// The followers that are clearly larger than a new replica, with the difference. Removing one frees that much more.
    pub(super) oversized: Box<[(BrokerId, u64)]>,
    /// Whether the goal leaves open which replicas are removed.
    pub(super) may_choose: bool,
}

impl Change<'_> {
    /// Returns whether the replica list changes.
    pub(super) fn differs(&self) -> bool {
        self.slots.iter().filter_map(|slot| slot.broker()).ne(self.now.target().iter().copied())
    }

    /// The replicas as they are.
    pub(super) fn before(&self) -> Vec<Slot> {
        self.now.target().iter().copied().map(Slot::Kept).collect()
    }

    /// The partition as a part of the plan.
    pub(super) fn into_entry(self) -> PlanEntry {
        let replicas = self.brokers();
        PlanEntry { topic: self.topic.name.clone(), partition: self.now.partition, replicas, log_dirs: None }
    }

    /// How many new replicas it takes.
    pub(super) fn moves(&self) -> usize {
        self.slots.iter().filter(|slot| slot.is_new()).count()
    }

    /// The brokers that have a replica, in their order.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(super) fn brokers(&self) -> Vec<BrokerId> {
        self.slots.iter().filter_map(|slot| slot.broker()).collect()
    }

    /// How a replica stands where fewer are wanted.
    pub(super) fn standing(&self, judge: &Judge<'_>, broker: BrokerId) -> Standing {
        Standing {
            is_kept_out: judge.members(self.set).is_none_or(|set| set.place(broker).is_none()),
            is_down: !judge.is_active(broker),
            lags: !self.is_in_sync(broker),
            is_retiring: judge.marks().is_retiring(broker),
            is_suspect: judge.marks().suspects.contains(&broker),
        }
    }

    /// Returns whether a replica is in the ISR, or the ISR is unknown.
    pub(super) fn is_in_sync(&self, broker: BrokerId) -> bool {
        self.now.isr.as_ref().is_none_or(|isr| isr.contains(&broker))
            && !self.short.iter().any(|it| it.broker == broker && it.is_hollow)
    }

    /// Returns the bytes by which the replica on a broker exceeds a new one.
    pub(super) fn surplus_on(&self, broker: BrokerId) -> u64 {
        self.oversized.iter().find(|(id, _)| *id == broker).map_or(0, |(_, bytes)| *bytes)
    }

    /// The brokers that lose their replica because fewer are wanted.
    pub(super) fn dropped(&self) -> Vec<BrokerId> {
        let target = self.now.target();
        if self.slots.len() < target.len() { missing(&target, &self.brokers()) } else { Vec::new() }
    }

    /// Keeps the replica on one broker instead of that on another, in their old order.
    pub(super) fn keep_instead(&mut self, broker: BrokerId, other: BrokerId) {
        let mut kept = self.brokers();
        kept.retain(|id| *id != broker);
        kept.push(other);
        let dropped = missing(&self.now.target(), &kept);
        self.slots = missing(&self.now.target(), &dropped).into_iter().map(Slot::Kept).collect();
    }

    /// Whether a broker leads the partition, or should.
    pub(super) fn is_led_by(&self, broker: BrokerId) -> bool {
        self.now.leader == Leader::Broker(broker) || self.now.target().first() == Some(&broker)
    }

    /// Returns whether the replica of the current preferred leader is removed.
    pub(super) fn loses_leader(&self) -> bool {
        self.now.target().first().is_some_and(|id| self.place(*id).is_none())
    }

    /// Where a broker stands among the replicas.
    pub(super) fn place(&self, broker: BrokerId) -> Option<usize> {
        self.slots.iter().position(|slot| slot.broker() == Some(broker))
    }

    /// Moves a replica to the front, and keeps the order of the others.
    pub(super) fn promote(&mut self, leader: BrokerId) {
        self.slots.sort_by_key(|slot| slot.broker() != Some(leader));
    }

    /// Returns a sort key that interleaves topics, so that any run of changes has its share of each.
    pub(super) fn interleaved(&self) -> u64 {
        ((2 * u64::from(self.now.partition.unsigned_abs()) + 1) << 30)
            / self.topic.partitions.len().max(1) as u64
    }

    /// If the preferred leader is new, it is the new replica whose broker has the fewest.
    pub(super) fn choose_leader(&mut self, leaders: impl Fn(BrokerId) -> u32) {
        let new = self.slots.iter().enumerate().filter(|(_, slot)| slot.is_new());
        let least = new.filter_map(|(at, slot)| Some((leaders(slot.broker()?), at))).min();
        if let Some((_, at)) = least.filter(|_| self.slots.first().is_some_and(|slot| slot.is_new())) {
            self.slots.swap(0, at);
        }
    }

    /// Returns whether the topic uses tiered storage.
    pub(super) fn is_tiered(&self) -> bool {
        self.topic.is_tiered()
    }

    /// A new replica of a tiered topic may start with only part of the log, so it is not the preferred leader if a
    /// replica that stays can lead.
    pub(super) fn prefer_whole_logs(&mut self, judge: &Judge<'_>) {
        if !self.slots.first().is_some_and(|slot| slot.is_new()) || !self.is_tiered() {
            return;
        }
        let is_live = |id| judge.is_active(id) && !judge.marks().contains(id);
        let can_lead = |slot: &Slot| matches!(*slot, Slot::Kept(id) if is_live(id) && self.is_in_sync(id));
        if let Some(slots) = self.slots.iter().position(can_lead).and_then(|at| self.slots.get_mut(..=at)) {
            slots.rotate_right(1);
        }
    }
}

/// How many replicas a partition has in each rack: the rack of each one, sorted.
#[derive(Clone, Debug, Default)]
pub(super) struct RackCounts(Vec<u32>);

impl RackCounts {
    pub(super) fn new(judge: &Judge<'_>, brokers: &[BrokerId]) -> Self {
        let mut racks: Vec<u32> = brokers.iter().filter_map(|id| judge.rack_number(*id)).collect();
        racks.sort_unstable();
        Self(racks)
    }

    pub(super) fn of(&self, rack: u32) -> usize {
        let up_to = |end: u32| self.0.partition_point(|other| *other < end);
        up_to(rack + 1) - up_to(rack)
    }

    /// Each rack once.
    pub(super) fn racks(&self) -> impl Iterator<Item = u32> {
        self.0.chunk_by(u32::eq).filter_map(|same| same.first()).copied()
    }

    /// How many racks there are.
    pub(super) fn len(&self) -> usize {
        self.racks().count()
    }
}
