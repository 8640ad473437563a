//! Recognizes the moves that Kafka is sure to accept and to complete.
//!
//! `after` notes only the first error of a plan, and nearly all moves of a large plan cannot have one. A check that
//! reports an error for a single move must be reflected in [`is_routine`].

use alloc::vec::Vec;

use super::change::Known;
use crate::{
    analysis::{Topics, in_sync, located, partitions::checks::unavailable},
    state::{Leader, PartitionState, Row, repeated},
};

/// Returns the rows that may have an error, other than a broken rule, a stale start or a full disk.
#[cfg_attr(hot_paths, optimize(speed))]
pub(super) fn without_routine_moves<'r>(
    rows: &[Row<'r>],
    topics: &Topics<'_>,
    known: &Known<'_>,
) -> Vec<Row<'r>> {
    let mut others = Vec::new();
    for row in rows {
        if !located(topics, row).is_some_and(|(_, now)| is_routine(row, now, known)) {
            others.push(*row);
        }
    }
    others
}

/// Returns whether a healthy partition moves to distinct brokers that are all available.
fn is_routine(row: &Row<'_>, now: &PartitionState, known: &Known<'_>) -> bool {
    let is_available =
        |id| known.judge.is_none_or(|judge| judge.broker(id).is_some_and(|it| unavailable(it).is_none()));
    let has_source = now.leader != Leader::None
        && in_sync(now).iter().any(|id| known.judge.is_none_or(|judge| judge.is_up(*id)));
    has_source
        && !now.is_moving()
        && now.lagging().is_empty()
        && !row.replicas.is_empty()
        && repeated(row.replicas).is_empty()
        && row.replicas.iter().all(|id| is_available(*id))
}

/// Returns whether two rules match a partition of the plan or of the cluster. That fails a review, whichever check
/// comes across it.
pub(super) fn has_conflicting_rules(rows: &[Row<'_>], known: &Known<'_>) -> bool {
    let Some(judge) = known.judge.filter(|judge| judge.eligibility().active_rules().len() > 1) else {
        return false;
    };
    let mut topics = known.current.iter().flat_map(|current| &current.topics);
    rows.iter().any(|row| judge.set_for(row.topic, row.partition).is_err())
        || topics.any(|topic| {
            topic.partitions.iter().any(|now| judge.set_for(&topic.name, now.partition).is_err())
        })
}
