//! Creates the topics and partitions of a placement.
//!
//! The controller rejects a request that writes more than 10,000 records: one for each topic, config and partition.

use alloc::{format, string::String, vec::Vec};

use super::{
    journal::Mark,
    request::ActionFailure,
    survey::{Position, Tracked},
};
use crate::{
    analysis::{Finding, FindingCode, Severity},
    error::{count_of, listed},
    execute::{ActionKind, ClusterAction, action::MAX_NEW_PARTITIONS, saved_plan::Target},
    limits::MAX_TOPIC_CONFIGS,
    value::brief,
};

const MAX_TOPICS: usize = 200;
/// The rest of the controller's limit is for the configs that a driver adds, and the second record of each min ISR.
const MAX_CONFIGS: usize = 2 * MAX_TOPIC_CONFIGS;
/// The most topics that the summary of a run describes one by one.
const MOST_DESCRIBED: usize = 3;

/// What still fits one step.
pub(super) struct Room {
    topics: usize,
    partitions: usize,
    configs: usize,
}

impl Default for Room {
    fn default() -> Self {
        Self { topics: MAX_TOPICS, partitions: MAX_NEW_PARTITIONS, configs: MAX_CONFIGS }
    }
}

impl Room {
    /// Takes the room for one topic, and returns whether there was enough.
    pub(super) const fn take(&mut self, partitions: usize, configs: usize) -> bool {
        let fits = self.topics > 0 && partitions <= self.partitions && configs <= self.configs;
        if fits {
            self.topics -= 1;
            self.partitions -= partitions;
            self.configs -= configs;
        }
        fits
    }
}

/// Returns one action for the pending new partitions of each topic in a journal that fits this step.
pub(super) fn creations(moves: &mut [Tracked<'_, '_>]) -> Vec<ClusterAction> {
    let (mut actions, mut room) = (Vec::new(), Room::default());
    for topic in moves.chunk_by_mut(|left, right| left.name == right.name) {
        let pending =
            topic.iter_mut().filter(|it| it.position == Position::Pending && it.entry.from.is_empty());
        // Only a topic that fits no step is split, because its keys change partition when it grows.
        let pending: Vec<_> = pending.take(MAX_NEW_PARTITIONS).collect();
        let Some(first) = pending.first().filter(|it| room.take(pending.len(), it.configs.len())) else {
            continue;
        };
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
pub(super) fn rejected_creations(failures: &[ActionFailure]) -> impl Iterator<Item = Finding> {
    failures.iter().filter_map(|failure| {
        let topic = failure.topic.as_ref()?;
        let message = format_args!("{}: Kafka rejects this: {}", brief(topic), failure.error);
        Some(Finding::new(FindingCode::CreationRejected, Severity::Error, message).with_topic(topic))
    })
}

/// Whether a summary is the question before a run, or its result.
#[derive(Clone, Copy)]
pub(super) enum Tense {
    Future,
    Past,
}

/// Describes new partitions.
pub(super) fn summary_of_creations(new: &[&Target], tense: Tense) -> Vec<String> {
    let (create, add, keys) = match tense {
        Tense::Future => ("create", "add", ", which changes the partition of existing keys"),
        Tense::Past => ("created", "added", ""),
    };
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
            format!("{create} {names} with {count}")
        } else {
            format!("{add} {count} to {names}{keys}")
        })
    };
    if topics.len() <= MOST_DESCRIBED {
        return topics.chunks(1).filter_map(describe).collect();
    }
    let (created, grown): (Vec<_>, Vec<_>) = topics.into_iter().partition(|(first, _)| first.partition == 0);
    [describe(&created), describe(&grown)].into_iter().flatten().collect()
}
