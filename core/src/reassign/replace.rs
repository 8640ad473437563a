//! Plans for goals that determine how many replicas of each partition must be replaced.

use alloc::{borrow::Cow, vec::Vec};
use core::cmp::Reverse;

use super::{
    budget::Budget,
    change::{Change, RackCounts, Slot},
    goal::{Access, Goal},
    level::{Share, level},
    planner::Planner,
};
use crate::{
    analysis::{Doubt, Judge},
    cluster::BrokerId,
    error::Error,
    state::{PartitionState, TopicState, repeated},
};

impl<'a> Planner<'a> {
    /// Replaces, adds or removes the replicas that the goal requires.
    pub(super) fn replace(&mut self, goal: &Goal) -> Result<(), Error> {
        let is_lowered =
            |now: &PartitionState| matches!(goal, Goal::ReplicationFactor(it) if *it < now.target_count());
        let mut partitions = self.partitions(Access::Allowed);
        partitions.retain(|(_, now)| !(self.limits.only_raises && is_lowered(now)));
        if self.limits.bound_moves() {
            partitions.sort_by_cached_key(|(topic, now)| self.urgency(topic, now));
        }
        for (topic, now) in partitions {
            self.decide(goal, topic, now)?;
        }
        for (topic, now) in self.partitions(Access::Internal) {
            // Nobody who lowers the factor of all topics wants fewer copies of the groups' offsets.
            let is_met = is_lowered(now) || Needs::new(self.judge, goal, topic, now)?.is_met();
            self.obstacles.internal += u64::from(!is_met);
        }
        self.place();
        Ok(())
    }

    /// Finds out which replicas of a partition stay, and how many new ones it needs.
    fn decide(&mut self, goal: &Goal, topic: &'a TopicState, now: &'a PartitionState) -> Result<(), Error> {
        let Needs { set, target, goes, wanted, is_untidy } = match Needs::new(self.judge, goal, topic, now)? {
            needs if needs.is_met() || !self.obstacles.is_free(topic, now) => return Ok(()),
            needs => needs,
        };
        let mut change = self.unchanged(topic, now, set);
        change.may_choose = matches!(goal, Goal::Fix | Goal::ReplicationFactor(_));
        change.slots.clear();
        for id in &*target {
            // Kafka refuses some brokers, and one that appears twice.
            let is_refused = self.judge.is_refused(*id) || change.slots.contains(&Slot::Kept(*id));
            change.slots.push(if is_refused || goes.contains(id) {
                Slot::New(None)
            } else {
                Slot::Kept(*id)
            });
        }
        while change.slots.len() > wanted {
            self.shorten(&mut change);
        }
        change.slots.resize(wanted, Slot::New(None));
        if is_untidy {
            self.widen(&mut change);
            let crowding = self.thin_out(&mut change);
            let racks = self.pools.racks_with_new(&change);
            if racks < self.pools.spread(set, wanted) || crowding > 0 {
                self.obstacles.lack_racks(topic, now);
            }
            let has_other_faults = !goes.is_empty() || !repeated(&target).is_empty();
            if !has_other_faults
                && crowding >= self.crowding(set, &target)
                && racks <= RackCounts::new(self.judge, &target).len()
            {
                return Ok(());
            }
        }
        self.accept(change);
        Ok(())
    }

    /// Takes a change into the plan, if nothing is in its way.
    fn accept(&mut self, mut change: Change<'a>) {
        change.prefer_whole_logs(self.judge);
        // Which live brokers get the new replicas makes no difference to whether it can finish.
        let Some(target) = self.pools.complete(&change) else {
            self.obstacles.lack_brokers(&change);
            return;
        };
        if !self.obstacles.can_finish(
            &change,
            &target,
            |id| self.judge.status(id),
            self.options.kafka_version,
        ) {
            return;
        }
        let Some(budget) = self.budget.after(&change) else {
            self.obstacles.remaining += 1;
            if Budget::new(self.limits).after(&change).is_none() {
                self.obstacles.exceed_limit(&change, self.limits.max_bytes);
            }
            return;
        };
        self.budget = budget;
        let eligible = self.judge.members(change.set).map_or(0, |set| set.ids().len());
        if change.slots.len() > eligible.max(change.now.target_count()) {
            self.obstacles.outgrow(&change);
        }
        self.pools.recount(&change.before(), &change.slots);
        self.fullness.apply(&change, usize::MAX, 1);
        self.changes.push(change);
    }

    /// Takes one replica off the list: a missing one if there is one.
    fn shorten(&self, change: &mut Change<'_>) {
        let missing = change.slots.iter().rposition(|slot| slot.is_new());
        if let Some(at) = missing.or_else(|| self.first_to_go(change, 1)) {
            change.slots.remove(at);
        }
    }

    /// Makes as many replicas new as it takes to use all racks that the partition could use.
    fn widen(&self, change: &mut Change<'_>) {
        loop {
            let racks = RackCounts::new(self.judge, &change.brokers());
            let unused = self.pools.unused_racks(change.set, &racks);
            let (moves, wanted) = (change.moves(), self.pools.spread(change.set, change.slots.len()));
            if unused <= moves || racks.len() + moves >= wanted {
                return;
            }
            let Some(at) = self.first_to_go(change, 2) else { return };
            if let Some(slot) = change.slots.get_mut(at) {
                *slot = Slot::New(None);
            }
        }
    }

    /// Replaces replicas in racks that hold more than they must. Returns how many such replicas remain.
    fn thin_out(&self, change: &mut Change<'_>) -> usize {
        let Some(limit) = self.judge.rack_limit(change.set, change.slots.len()) else { return 0 };
        let crowding_after = |change: &Change<'_>| {
            let mut brokers = change.brokers();
            for _ in 0..change.moves() {
                brokers.extend(self.pools.pick(change.set, &brokers));
            }
            if brokers.len() < change.slots.len() { usize::MAX } else { self.crowding(change.set, &brokers) }
        };
        while let Some(at) = self.first_to_go(change, limit + 1) {
            let mut thinner = change.clone();
            thinner.slots.splice(at..=at, [Slot::New(None)]);
            if crowding_after(&thinner) >= crowding_after(change) {
                break;
            }
            *change = thinner;
        }
        crowding_after(change)
    }

    /// Counts the replicas beyond the rack limit.
    fn crowding(&self, set: usize, brokers: &[BrokerId]) -> usize {
        let over = |limit| self.judge.per_rack(brokers).iter().map(|count| count.saturating_sub(limit)).sum();
        self.judge.rack_limit(set, brokers.len()).map_or(0, over)
    }

    /// The replica that is missed least: one that a rule keeps out, one on a broker that is not live, one that lags, one of
    /// the most in a rack, a follower, the one on the fullest broker. Its rack has at least so many.
    fn first_to_go(&self, change: &Change<'_>, in_rack: usize) -> Option<usize> {
        let racks = RackCounts::new(self.judge, &change.brokers());
        let rank = |(at, slot): (usize, &Slot)| {
            let broker = slot.broker()?;
            let shared = self.judge.rack_number(broker).map_or(1, |rack| racks.of(rack));
            let leads = change.is_led_by(broker);
            let standing = change.standing(self.judge, broker);
            (shared >= in_rack).then(|| {
                (standing, shared, !leads, self.fullness.rank(broker), self.pools.load(broker).replicas, at)
            })
        };
        change.slots.iter().enumerate().filter_map(rank).max().map(|(.., at)| at)
    }

    /// Finds a broker for every new replica, largest first, and then those with the least choice.
    fn place(&mut self) {
        let mut changes = core::mem::take(&mut self.changes);
        changes.sort_by_cached_key(|change| {
            let urgency = self.limits.max_moves_per_broker.map(|_| self.urgency(change.topic, change.now));
            (urgency, Reverse(self.fullness.weight(change.size)), change.moves(), change.interleaved())
        });
        for id in self.judge.index().ids() {
            self.pools.set_rank(*id, self.fullness.rank(*id));
        }
        changes.retain_mut(|change| self.fill_slots(change));
        // A doubtful broker has got only what no other could take. A full one that is needed stays open, so that the
        // search can even out the excess.
        let fullness = &self.fullness;
        self.pools
            .close(|id, is_needed| fullness.doubt(id).is_some_and(|it| it != Doubt::Full || !is_needed));
        if !self.fullness.has_sizes() {
            for change in &changes {
                self.fullness.apply(change, usize::MAX, -1);
            }
            for share in [Share::Replicas, Share::NewLeaders] {
                level(self.judge, &mut self.pools, &mut changes, share);
            }
            for change in &changes {
                self.fullness.apply(change, usize::MAX, 1);
            }
        }
        self.changes = changes;
    }

    /// Returns whether a replica went to a crowded rack only because the limit per broker closed a better one.
    fn is_crowded_by_limit(&self, change: &Change<'_>, brokers: &[BrokerId]) -> bool {
        let Some((_, limit)) = self.limits.max_moves_per_broker.and(self.judge.crowded(change.set, brokers))
        else {
            return false;
        };
        let racks = RackCounts::new(self.judge, brokers);
        let in_rack = |id| self.judge.rack_number(id).map_or(0, |rack| racks.of(rack));
        let is_better =
            |id: &BrokerId| self.pools.has(change.set, *id) && !brokers.contains(id) && in_rack(*id) < limit;
        change.slots.iter().any(|slot| matches!(slot, Slot::New(Some(id)) if in_rack(*id) > limit))
            && self.judge.index().ids().iter().any(is_better)
    }

    /// Returns whether an unattended plan skips a change because of a doubtful receiver, and records why.
    fn waits_for_doubtful(&mut self, change: &Change<'_>) -> bool {
        let receivers = change.slots.iter().filter(|slot| self.is_unattended && slot.is_new());
        let doubtful =
            receivers.filter_map(|slot| slot.broker()).find_map(|id| Some((id, self.fullness.doubt(id)?)));
        doubtful.inspect(|(id, doubt)| self.obstacles.need_doubtful(change, *id, *doubt)).is_some()
    }

    /// Whether there was a broker for each: a limit may have taken the last one, or the last one of a rack that the partition
    /// needs.
    fn fill_slots(&mut self, change: &mut Change<'_>) -> bool {
        let mut brokers = change.brokers();
        let racks = self.pools.racks_with_new(change);
        for slot in change.slots.iter_mut().filter(|slot| slot.is_new()) {
            let Some(broker) = self.pools.pick(change.set, &brokers) else { break };
            brokers.push(broker);
            *slot = Slot::New(Some(broker));
        }
        let is_limited = brokers.len() < change.slots.len()
            || RackCounts::new(self.judge, &brokers).len() < racks
            || self.is_crowded_by_limit(change, &brokers);
        self.obstacles.remaining += u64::from(is_limited);
        if is_limited || self.waits_for_doubtful(change) {
            // The partition stays as it is after all.
            self.pools.recount(&change.slots, &change.before());
            change.slots.retain(|slot| !slot.is_new());
            self.fullness.apply(change, usize::MAX, -1);
            return false;
        }
        change.choose_leader(|broker| self.pools.load(broker).leaders);
        for (at, slot) in change.slots.iter().enumerate().filter(|(_, slot)| slot.is_new()) {
            if let Some(broker) = slot.broker() {
                self.pools.give(broker, at == 0);
                self.fullness.add(broker, self.fullness.weight(change.size).into());
                self.pools.set_rank(broker, self.fullness.rank(broker));
            }
        }
        true
    }
}

/// What a goal asks of a partition.
pub(super) struct Needs<'a> {
    pub(super) set: usize,
    pub(super) target: Cow<'a, [BrokerId]>,
    /// The replicas that may not stay.
    pub(super) goes: Vec<BrokerId>,
    /// How many there are to be.
    pub(super) wanted: usize,
    /// Whether the goal is to fix partitions, and this one has duplicates or too few racks.
    pub(super) is_untidy: bool,
}

impl<'a> Needs<'a> {
    pub(super) fn new(
        judge: &Judge<'_>,
        goal: &Goal,
        topic: &TopicState,
        now: &'a PartitionState,
    ) -> Result<Self, Error> {
        let (set, target) = (judge.set_for(&topic.name, now.partition)?, now.target());
        let of = |goes: &dyn Fn(&BrokerId) -> bool| target.iter().filter(|id| goes(id)).copied().collect();
        let goes = match goal {
            Goal::Isolate => judge.misplaced(set, &target),
            // A replica that is being removed is still needed, so its broker is not empty yet.
            Goal::Drain(brokers) => {
                now.replicas.iter().copied().filter(|id| brokers.binary_search(id).is_ok()).collect()
            }
            Goal::Fix => of(&|id| judge.broker(*id).is_none()),
            Goal::ReplicationFactor(_) | Goal::Fill(_) | Goal::BalanceLeaders => Vec::new(),
        };
        let wanted = if let Goal::ReplicationFactor(factor) = goal { *factor } else { target.len() };
        let is_untidy = *goal == Goal::Fix
            && (!repeated(&target).is_empty()
                || judge.narrow(set, &target).or(judge.crowded(set, &target)).is_some());
        Ok(Self { set, target, goes, wanted, is_untidy })
    }

    pub(super) fn is_met(&self) -> bool {
        self.goes.is_empty() && self.wanted == self.target.len() && !self.is_untidy
    }
}
