//! The state that all planners share.

use alloc::vec::Vec;
use core::{cell::Cell, ptr};

use super::{
    budget::Budget,
    change::{Change, Slot},
    dense::{Index, index},
    fullness::Fullness,
    goal::{Access, Limits},
    obstacles::Obstacles,
    pools::Pools,
    search::{
        board::Board,
        setup::{Scope, Setup},
    },
    urgency::Urgency,
};
use crate::{
    analysis::{Judge, PlanOptions, Sizes, TopicSizes},
    state::{PartitionState, TopicState, is_internal},
};

/// A plan in the making. `replace.rs` and `balance.rs` implement the goals.
pub(super) struct Planner<'a> {
    pub(super) judge: &'a Judge<'a>,
    /// All topics, sorted by name.
    pub(super) topics: Vec<&'a TopicState>,
    pub(super) sizes: &'a Sizes,
    pub(super) limits: &'a Limits,
    pub(super) options: PlanOptions,
    pub(super) pools: Pools<'a>,
    pub(super) fullness: Fullness<'a>,
    /// Whether a partition is skipped if only a doubtful broker can take its replica.
    pub(super) is_unattended: bool,
    pub(super) budget: Budget,
    pub(super) changes: Vec<Change<'a>>,
    pub(super) obstacles: Obstacles,
    /// The last topic that was looked up by name, with its index and sizes. Partitions mostly come topic by topic.
    pub(super) last_topic: Cell<Option<(&'a TopicState, Index, TopicSizes<'a>)>>,
}

impl<'a> Planner<'a> {
    pub(super) fn partitions(&self, access: Access) -> Vec<(&'a TopicState, &'a PartitionState)> {
        let topics = self
            .topics
            .iter()
            .copied()
            .filter(|topic| self.limits.access(topic, is_internal(&topic.name)) == access);
        topics.flat_map(|topic| topic.partitions.iter().map(move |now| (topic, now))).collect()
    }

    /// Returns a change in which all replicas stay.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(super) fn unchanged(&self, topic: &'a TopicState, now: &'a PartitionState, set: usize) -> Change<'a> {
        let known = self.last_topic.get().filter(|(last, ..)| ptr::eq(*last, topic));
        let (_, topic_index, sizes) = known.unwrap_or_else(|| {
            (topic, index(self.topics.partition_point(|other| other.name < topic.name)), self.sizes.of(topic))
        });
        self.last_topic.set(Some((topic, topic_index, sizes)));
        let slots = now.target().iter().copied().map(Slot::Kept).collect();
        let short = sizes.short_replicas(topic, now).into();
        let size = sizes.partition(now);
        let oversized = size.map(|size| sizes.oversized_replicas(now, size)).unwrap_or_default().into();
        Change { topic, topic_index, now, set, slots, size, short, oversized, may_choose: false }
    }

    pub(super) fn urgency(&self, topic: &TopicState, now: &PartitionState) -> Urgency {
        Urgency::of(topic, now, Some(self.judge), self.options.min_isr)
    }

    /// Runs a search over the changes.
    pub(super) fn search<T>(&mut self, scope: Scope<'_>, search: impl FnOnce(&mut Board) -> T) -> T {
        let Self { judge, pools, topics, fullness, limits, .. } = self;
        Setup { judge, pools, topics, fullness, limits, scope }.run(&mut self.changes, search)
    }
}
