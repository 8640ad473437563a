//! The last steps of every planner. They only reorder the replicas of the changes, and so copy nothing.
//!
//! 1. Demoted brokers give up their leaders.
//! 2. The preferred leaders are evened out: those of each internal topic by count, and the others by write rates or sizes.
//! 3. The successors of each leader are spread, so that its failure does not overload one other broker.

mod busy_successors;
mod chains;
mod cost;
mod even;
mod state;
mod successors;

pub(super) use even::count_range;

use self::state::{Leaders, Pass};
use super::{
    change::{Change, Slot},
    dense::index,
    planner::Planner,
};
use crate::{
    analysis::Sizes,
    cluster::BrokerId,
    state::{NO_SIZES, PlanGoal, is_internal},
};

impl Planner<'_> {
    /// Runs all three steps.
    pub(super) fn order_replicas(&mut self) {
        if self.changes.is_empty() {
            return;
        }
        self.replace_demoted_leaders(&[]);
        self.even_leaders(self.sizes, false);
        self.put_demoted_last();
        self.spread_successors();
        self.spread_busy_successors();
    }

    /// Orders the partitions whose replicas a plan replaces.
    pub(super) fn order_replacements(&mut self, stated: &PlanGoal) {
        // The brokers that were named to receive replicas are not the only ones that may lead.
        let all = self.pools.reopened();
        let receivers = core::mem::replace(&mut self.pools, all);
        // One broker that replaces another takes its place in every list.
        if stated.empties.len() == 1 && stated.fills.len() == 1 {
            self.respect_demotions();
        } else {
            self.order_replicas();
        }
        self.pools = receivers;
        self.count_tiered_followers();
    }

    /// Runs only the first step.
    pub(super) fn respect_demotions(&mut self) {
        self.replace_demoted_leaders(&[]);
        self.put_demoted_last();
    }

    /// Gives the partitions of demoted brokers another preferred leader. It is an obstacle if one of `required` keeps any.
    ///
    /// A new replica on a doubtful broker does not lead either.
    pub(super) fn replace_demoted_leaders(&mut self, required: &[BrokerId]) {
        let (marks, doubts) = (self.judge.marks(), self.pools.doubts);
        for change in &mut self.changes {
            let demoted = match change.slots.first() {
                Some(Slot::Kept(id)) if marks.is_demoted(*id) => *id,
                Some(Slot::New(Some(id))) if doubts.against_leading(*id).is_some() => *id,
                _ => continue,
            };
            let is_able = |slot: &&Slot| match **slot {
                Slot::Kept(id) => !marks.contains(id) && self.judge.is_up(id) && change.is_in_sync(id),
                Slot::New(id) => id.is_some_and(|id| doubts.against_leading(id).is_none()),
            };
            let able = change.slots.iter().filter(is_able).filter_map(|slot| slot.broker());
            match able.min_by_key(|id| (!self.pools.may_lead(change, *id), self.pools.load(*id).leaders)) {
                Some(leader) => {
                    change.promote(leader);
                    self.pools.lead(leader, demoted);
                }
                None if required.contains(&demoted) => self.obstacles.lack_leader(change),
                None => {}
            }
        }
    }

    /// Evens out the bytes and the partitions that each broker leads. Without sizes, it only counts.
    ///
    /// A follower of a tiered topic may hold only part of the local log. Unless `reorders_tiered`, such a partition keeps a
    /// leader that stays.
    pub(super) fn even_leaders(&mut self, sizes: &Sizes, reorders_tiered: bool) {
        self.even_coordinators();
        let mut leaders = self.leaders(sizes, reorders_tiered, Pass::Ordinary);
        // A plan that is needed anyway may follow the rates closely.
        let ignores_noise = leaders.has_rates && !self.changes.iter().any(Change::differs);
        even::balance(&mut leaders, self.limits.topics.is_some(), ignores_noise);
        self.promote(&leaders);
    }

    /// Evens out the leaders of each internal topic on its own.
    ///
    /// These leaders are the coordinators, whose load no size shows. Among the other partitions they would be the cheapest
    /// way to even out the counts, and could all end on one broker.
    fn even_coordinators(&mut self) {
        for topic in 0..index(self.topics.len()) {
            let is_coordinated = self.topics.get(topic as usize).is_some_and(|it| is_internal(&it.name));
            if is_coordinated && self.changes.iter().any(|change| change.topic_index == topic) {
                let mut leaders = self.leaders(&NO_SIZES, true, Pass::Internal(topic));
                even::balance(&mut leaders, false, false);
                self.promote(&leaders);
            }
        }
    }

    /// Gives each change the preferred leader that was chosen for it.
    fn promote(&mut self, leaders: &Leaders) {
        for partition in &leaders.partitions {
            let leader = self.judge.index().ids().get(partition.leader as usize);
            if let Some((change, leader)) = self.changes.get_mut(partition.change as usize).zip(leader) {
                change.promote(*leader);
            }
        }
    }

    /// Moves demoted followers to the end, so that they are the last to be elected.
    pub(super) fn put_demoted_last(&mut self) {
        let marks = self.judge.marks();
        if !marks.has_demoted() {
            return;
        }
        for change in &mut self.changes {
            let followers = change.slots.get_mut(1..).unwrap_or_default();
            followers.sort_by_key(|slot| slot.broker().is_some_and(|id| marks.is_demoted(id)));
        }
    }
}
