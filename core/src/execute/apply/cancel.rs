//! Cancels the moves of a run.

use alloc::vec::Vec;

use super::{
    journal::Mark,
    survey::{Position, Tracked},
};
use crate::{
    analysis::{Reassignment, known_min_isr, shortfall},
    execute::{ActionKind, ClusterAction, action::MAX_ACTIONS, observed::Observed},
    state::{Fact, missing},
};

/// Cancels the moves in progress, then restores the order of their replicas, which Kafka does not.
///
/// A move keeps running if its partition needs a new replica to stay at min ISR.
pub(super) fn cancellations(moves: &mut [Tracked<'_, '_>], observed: &Observed<'_>) -> Vec<ClusterAction> {
    let may_be_stale = observed.lacks(&[Fact::Brokers]).is_some();
    let mut actions = Vec::new();
    for Tracked { name, entry, position, current, .. } in moves {
        let Some((topic, now)) = *current else { continue };
        if actions.len() >= MAX_ACTIONS || entry.mark == Mark::Cancelled && entry.has_failed() {
            continue;
        }
        match position {
            Position::Running => {
                let original = Reassignment::of(now).cancelled();
                let loses_in_sync = !missing(now.isr.as_deref().unwrap_or_default(), &original).is_empty();
                let is_unsafe = may_be_stale
                    || !original.iter().any(|id| observed.is_live(*id))
                    || shortfall(&|id| observed.is_live(id), known_min_isr(topic, None), now, &original, 0)
                        .is_some();
                if !(loses_in_sync && is_unsafe) {
                    entry.advance(Mark::Cancelled);
                    actions.push(ClusterAction::on(ActionKind::Cancel, name, entry.partition));
                }
            }
            Position::Reverted if entry.mark == Mark::Cancelled && now.replicas != entry.from => {
                actions.push(ClusterAction::reassign(name, entry.partition, &entry.from));
            }
            _ => {}
        }
    }
    actions
}
