//! The partitions of a cluster, numbered: what everything that comes by name is joined by.
//!
//! ```text
//! topics by name      audit      orders         users
//! partitions          0 1 2      0 1 2 3        0 1
//! places              0 1 2      3 4 5 6        7 8
//! ```
//!
//! Names are searched for only when they change from one row to the next, ids hardly ever: so joining a list is linear,
//! and what is known of each partition is a flat table.

use alloc::{vec, vec::Vec};

use crate::{
    analysis::{by_name, place_of},
    state::{ClusterState, PartitionState, TopicState},
};

/// A topic, and the place of its first partition.
#[derive(Clone, Copy, Debug)]
pub(super) struct PlacedTopic<'a> {
    pub(super) topic: &'a TopicState,
    pub(super) start: usize,
}

/// The topics by name.
#[derive(Debug)]
pub(super) struct Places<'a> {
    topics: Vec<PlacedTopic<'a>>,
    count: usize,
}

impl<'a> Places<'a> {
    pub(super) fn new(state: &'a ClusterState) -> Self {
        let mut topics = Vec::with_capacity(state.topics.len());
        let mut count = 0;
        for topic in by_name(&state.topics) {
            topics.push(PlacedTopic { topic, start: count });
            count += topic.partitions.len();
        }
        Self { topics, count }
    }

    /// How many partitions there are.
    pub(super) const fn len(&self) -> usize {
        self.count
    }

    /// The topics, by number.
    pub(super) fn topics(&self) -> &[PlacedTopic<'a>] {
        &self.topics
    }

    /// The number of a topic.
    pub(super) fn number(&self, name: &str) -> Option<usize> {
        self.topics.binary_search_by(|placed| placed.topic.name.as_str().cmp(name)).ok()
    }

    /// The place of a partition. `last` is the number of the topic that was asked for before, and is kept up.
    pub(super) fn find(&self, last: &mut usize, name: &str, partition: i32) -> Option<Found<'a>> {
        if self.topics.get(*last).is_none_or(|placed| placed.topic.name != name) {
            *last = self.number(name)?;
        }
        let PlacedTopic { topic, start } = *self.topics.get(*last)?;
        let at = place_of(topic, partition)?;
        Some(Found { place: start + at, topic, partition: topic.partitions.get(at)? })
    }
}

/// A partition that was looked for.
#[derive(Clone, Copy, Debug)]
pub(super) struct Found<'a> {
    pub(super) place: usize,
    pub(super) topic: &'a TopicState,
    pub(super) partition: &'a PartitionState,
}

/// Rows of a list by the place of their partition: four bytes a partition.
#[derive(Debug, Default)]
pub(super) struct RowTable(Vec<u32>);

impl RowTable {
    /// A table without rows yet.
    pub(super) fn new(places: &Places<'_>) -> Self {
        Self(vec![NO_ROW; places.len()])
    }

    /// Puts a row in its place; gives the one that was there.
    pub(super) fn replace(&mut self, place: usize, row: usize) -> Option<usize> {
        self.0.get_mut(place).and_then(|entry| row_of(core::mem::replace(entry, entry_of(row))))
    }

    /// The row of a place.
    pub(super) fn get(&self, place: usize) -> Option<usize> {
        self.0.get(place).copied().and_then(row_of)
    }
}

const NO_ROW: u32 = u32::MAX;

fn entry_of(row: usize) -> u32 {
    u32::try_from(row).unwrap_or(NO_ROW)
}

fn row_of(entry: u32) -> Option<usize> {
    (entry != NO_ROW).then_some(entry as usize)
}
