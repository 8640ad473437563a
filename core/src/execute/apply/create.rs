//! Creates the topics and partitions of a placement.
//!
//! The controller rejects a request that writes more than 10,000 records: one for each topic, config and partition.

use alloc::vec::Vec;

use super::{
    journal::Mark,
    survey::{Position, Tracked},
};
use crate::execute::{ActionKind, ClusterAction};

const MAX_TOPICS: usize = 200;
const MAX_PARTITIONS: usize = 5_000;

/// Returns one action for the pending new partitions of each topic that fits this step.
pub(super) fn creations(moves: &mut [Tracked<'_, '_>]) -> Vec<ClusterAction> {
    let (mut actions, mut room) = (Vec::new(), MAX_PARTITIONS);
    for topic in moves.chunk_by_mut(|left, right| left.name == right.name) {
        let pending =
            topic.iter_mut().filter(|it| it.position == Position::Pending && it.entry.from.is_empty());
        // Only a topic that fits no step is split, because its keys change partition when it grows.
        let pending: Vec<_> = pending.take(MAX_PARTITIONS).collect();
        let Some(first) = pending.first().filter(|_| pending.len() <= room && actions.len() < MAX_TOPICS)
        else {
            continue;
        };
        room -= pending.len();
        let kind =
            if first.entry.partition == 0 { ActionKind::CreateTopic } else { ActionKind::AddPartitions };
        let mut action = ClusterAction::on(kind, first.name, first.entry.partition);
        for tracked in pending {
            action.assignment.push(tracked.entry.to.clone());
            tracked.entry.advance(Mark::Submitted);
            tracked.position = Position::Running;
        }
        actions.push(action);
    }
    actions
}
