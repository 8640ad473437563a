//! Elects the preferred leaders of the partitions that a run has moved.

use alloc::{collections::BTreeMap, vec::Vec};

use super::{
    journal::{Mark, Move, Run},
    pace::Pace,
    survey::Tracked,
};
use crate::{
    analysis::{is_electable, leader_of},
    cluster::BrokerId,
    execute::{ActionKind, ClusterAction, action::MAX_ACTIONS, observed::Observed},
    state::{PartitionState, missing},
};

/// The elections of one step.
#[derive(Default)]
pub(super) struct Elections {
    pub(super) actions: Vec<ClusterAction>,
    /// Whether one of them is not a repetition.
    pub(super) has_new: bool,
}

/// Returns the elections that are due, up to the limit of each broker, because clients stall at each change of leader.
pub(super) fn elections(moves: &mut [Tracked<'_, '_>], observed: &Observed<'_>, run: &Run) -> Elections {
    let pace = Pace::of(run);
    let (mut elections, mut counts) = (Elections::default(), BTreeMap::new());
    for Tracked { name, entry, current, .. } in moves.iter_mut().filter(|it| it.entry.mark == Mark::Moved) {
        let now = current.map(|(_, now)| now);
        if now.is_some_and(|now| may_be_outdated(entry, now)) {
            continue;
        }
        let is_due = |now: &&PartitionState| {
            now.replicas == entry.to
                && !now.is_moving()
                && is_electable(now, &entry.to, |id| observed.is_live(id))
        };
        let Some(now) = now.filter(is_due) else {
            entry.advance(Mark::Done);
            continue;
        };
        // A new replica has copied every record. The old ones may still hold deleted segments.
        let is_kept = entry.to.first().is_some_and(|id| entry.from.contains(id));
        if is_kept
            && !run.accepts_loss_in(name)
            && let Some(risk) =
                current.and_then(|(topic, _)| observed.sizes.of(topic).risk_of_loss(topic, now, &entry.to))
        {
            entry.give_up(risk);
            continue;
        }
        let ends = [(leader_of(now, &entry.to), false), (entry.to.first().copied(), true)];
        let has_room = ends.iter().all(|end| counts.get(end).is_none_or(|count| *count < pace.elections()));
        if has_room && !entry.has_failed() && elections.actions.len() < MAX_ACTIONS {
            for end in ends {
                *counts.entry(end).or_insert(0) += 1;
            }
            elections.has_new |= entry.failures == 0;
            // Each attempt counts, because an election can be undone without an error.
            entry.failures += 1;
            elections.actions.push(ClusterAction::on(ActionKind::Elect, name, entry.partition));
        }
    }
    elections
}

/// Returns whether a partition that has reached its target is shown as it was before or during the move.
fn may_be_outdated(entry: &Move, now: &PartitionState) -> bool {
    if now.replicas != entry.to {
        let is_unrelated = !missing(&missing(&now.replicas, &entry.from), &entry.to).is_empty();
        return !is_unrelated && missing(&entry.from, &now.replicas).is_empty();
    }
    // A move that only adds replicas lists its target from the start, but ends only when they are in sync.
    let is_behind =
        |id: &BrokerId| !entry.from.contains(id) && now.isr.as_ref().is_some_and(|isr| !isr.contains(id));
    !entry.from.is_empty() && entry.to.first().is_some_and(is_behind)
}
