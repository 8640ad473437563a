//! Creates the topics and partitions of a placement.
//!
//! The controller rejects a request that writes more than 10,000 records: one for each topic, config and partition.

use alloc::{format, string::String, vec::Vec};

use super::{
    journal::Mark,
    request::ApplyRequest,
    survey::{Position, Tracked},
};
use crate::{
    analysis::{Finding, FindingCode, Severity},
    error::{count_of, listed},
    execute::{ActionKind, ClusterAction, MAX_NEW_PARTITIONS, saved_plan::Target},
    limits::MAX_TOPIC_CONFIGS,
    value::brief,
};

const MAX_TOPICS: usize = 200;
/// The rest of the controller's limit is for the configs that a driver adds.
const MAX_CONFIGS: usize = 2 * MAX_TOPIC_CONFIGS;
/// The most topics that the summary of a run describes one by one.
const MOST_DESCRIBED: usize = 3;

/// Returns one action for the pending new partitions of each topic that fits this step.
pub(super) fn creations(moves: &mut [Tracked<'_, '_>]) -> Vec<ClusterAction> {
    creations_within(moves, MAX_TOPICS, (MAX_NEW_PARTITIONS, MAX_CONFIGS))
}

/// Returns the first action of every topic.
pub(super) fn first_creations(moves: &mut [Tracked<'_, '_>]) -> Vec<ClusterAction> {
    creations_within(moves, usize::MAX, (usize::MAX, usize::MAX))
}

/// `room` is for partitions and configs.
fn creations_within(
    moves: &mut [Tracked<'_, '_>],
    topics: usize,
    mut room: (usize, usize),
) -> Vec<ClusterAction> {
    let mut actions = Vec::new();
    for topic in moves.chunk_by_mut(|left, right| left.name == right.name) {
        let pending =
            topic.iter_mut().filter(|it| it.position == Position::Pending && it.entry.from.is_empty());
        // Only a topic that fits no step is split, because its keys change partition when it grows.
        let pending: Vec<_> = pending.take(MAX_NEW_PARTITIONS).collect();
        let Some(first) = pending.first().filter(|_| actions.len() < topics) else { continue };
        let Some(rest) = room.0.checked_sub(pending.len()).zip(room.1.checked_sub(first.configs.len()))
        else {
            continue;
        };
        room = rest;
        let is_new = first.entry.partition == 0;
        let kind = if is_new { ActionKind::CreateTopic } else { ActionKind::AddPartitions };
        let mut action = ClusterAction::on(kind, first.name, first.entry.partition);
        if is_new {
            action.configs.clone_from(first.configs);
        }
        for tracked in pending {
            action.assignment.push(tracked.entry.to.clone());
            tracked.entry.advance(Mark::Submitted);
            tracked.position = Position::Running;
        }
        actions.push(action);
    }
    actions
}

/// Returns an error for each creation that Kafka has rejected when the driver asked.
pub(super) fn rejected_creations(request: &ApplyRequest) -> impl Iterator<Item = Finding> {
    request.failures.iter().filter_map(|failure| {
        let topic = failure.topic.as_ref()?;
        let message = format_args!("{}: Kafka rejects this: {}", brief(topic), failure.error);
        Some(Finding::new(FindingCode::CreationRejected, Severity::Error, message).with_topic(topic))
    })
}

/// Describes the new partitions for the question before a run.
pub(super) fn summary_of_creations(new: &[&Target]) -> Vec<String> {
    const KEYS: &str = "which changes the partition of existing keys";
    let topics = new.chunk_by(|left, right| left.topic == right.topic);
    let topics: Vec<_> = topics.filter_map(|it| Some((*it.first()?, it.len()))).collect();
    let describe = |topics: &[(&Target, usize)]| {
        let count = count_of("partition", topics.iter().map(|(_, count)| count).sum::<usize>());
        let names = match topics {
            [(only, _)] => format!("topic {}", only.topic),
            _ => format!(
                "{} ({})",
                count_of("topic", topics.len()),
                listed(topics.iter().map(|(it, _)| &it.topic))
            ),
        };
        let (first, _) = topics.first()?;
        Some(if first.partition == 0 {
            format!("create {names} with {count}")
        } else {
            format!("add {count} to {names}, {KEYS}")
        })
    };
    if topics.len() <= MOST_DESCRIBED {
        return topics.chunks(1).filter_map(describe).collect();
    }
    let (created, grown): (Vec<_>, Vec<_>) = topics.into_iter().partition(|(first, _)| first.partition == 0);
    [describe(&created), describe(&grown)].into_iter().flatten().collect()
}
