//! Finds the signs of a reassignment in an input that cannot list reassignments.

use alloc::format;

use super::change::{Known, Purpose};
use crate::{
    analysis::{
        Finding, FindingCode, NotChecked, Review, Severity, Topics, doubts::may_hide_move, located, place_of,
    },
    state::{Fact, PartitionState, Row, TopicState},
};

/// Returns whether a row builds on a replica list that may hold both the old and the new replicas of a move.
fn may_be_inflated(topic: &TopicState, row: &Row<'_>, known: &Known<'_>) -> bool {
    // Every move has a replica that is out of sync on a live broker.
    let may_move = |now: &PartitionState| now.lagging().iter().any(|id| known.is_live(*id));
    // New partitions get as many replicas as the first one has.
    let Some(now) = topic.partitions.get(place_of(topic, row.partition).unwrap_or(0)) else { return false };
    let proves_count =
        |other: &PartitionState| other.replicas.len() == now.replicas.len() && !may_move(other);
    may_move(now) && !now.is_moving() && !topic.partitions.iter().any(proves_count)
}

/// Reports such a row if reassignments are unknown, or if a planner keeps more replicas than the rest of its topic. Otherwise, if
/// the input does not say whether it has reassignments, the check counts as skipped.
pub(super) fn check_hidden_moves(
    rows: &[Row<'_>],
    topics: &Topics<'_>,
    known: &Known<'_>,
    purpose: Purpose,
    review: &mut Review,
) {
    let is_unknown = known.details.is_some_and(|details| details.lacks(Fact::Reassignments));
    if !is_unknown && !known.is_listing {
        return;
    }
    let mut inflated = rows
        .iter()
        .filter_map(|row| Some((topics.get(row.topic).filter(|it| may_be_inflated(it, row, known))?, row)));
    let Some((first, _)) = inflated.clone().next() else { return };
    // Only `kafka-topics` states a replication factor, and it does mark reassignments.
    let is_hidden = |topic: &TopicState| is_unknown || topic.replication_factor.is_none();
    // The replicas that such a move was about to remove would stay for good.
    let kept = inflated.find(|(topic, row)| {
        let keeps_surplus =
            |now: &PartitionState| row.replicas.len() >= now.replicas.len() && may_hide_move(topic)(now);
        purpose == Purpose::Plan
            && is_hidden(topic)
            && located(topics, row).is_some_and(|(_, now)| keeps_surplus(now))
    });
    if is_unknown || kept.is_some() {
        let message = format!(
            "{} may have extra replicas from a reassignment, which this input cannot show; use a snapshot",
            kept.map_or(first, |(topic, _)| topic).name
        );
        let severity = if kept.is_some() { Severity::Error } else { Severity::Warning };
        review.findings.push(Finding::new(FindingCode::PartialView, severity, message));
    } else if is_hidden(first) {
        review.skip(NotChecked::REASSIGNMENTS);
    }
}
