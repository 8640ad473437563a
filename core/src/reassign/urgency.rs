//! Orders partitions by how close they are to losing data or writes.

use core::cmp::Reverse;

use crate::{
    analysis::{Condition, Judge, PartitionHealth, min_isr},
    state::{PartitionState, TopicState},
};

/// A sort key that puts the most endangered partition first. All healthy partitions are equal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Urgency(Reverse<PartitionHealth>, usize);

impl Urgency {
    pub(crate) fn of(
        topic: &TopicState,
        now: &PartitionState,
        judge: Option<&Judge<'_>>,
        default_min_isr: Option<u32>,
    ) -> Self {
        let condition = Condition::of(now, min_isr(topic, default_min_isr), |id| {
            judge.is_none_or(|judge| judge.is_up(id))
        });
        Self(Reverse(condition.health()), if condition.under_replicated() { condition.in_sync } else { 0 })
    }

    pub(crate) fn is_healthy(self) -> bool {
        self.0.0 == PartitionHealth::InSync
    }
}
