//! Limits what a driver reads between two looks at the whole cluster.
//!
//! | The last step | The next one reads |
//! |---|---|
//! | only watched copies | the topics of those copies |
//! | started or finished a move | the topics of all unfinished moves, to choose the next ones |
//! | found a problem, ended the moves, or was 15 s after the last full read | all topics |

use alloc::{string::String, vec::Vec};

use super::{
    journal::{Mark, Move, Run, TopicRun},
    outcome::progress,
    pace::Pace,
    result::ApplyProgress,
    survey::{Position, Tracked},
};
use crate::{analysis::Sizes, execute::observed::Observed};

/// The longest time for which the health of the other topics is not read.
const FOCUS_SECONDS: u64 = 15;
/// Skipping fewer partitions saves too little to be worth a late warning.
const MIN_SKIPPED: usize = 1_000;

/// Returns whether a topic can be skipped while no move starts.
fn is_dormant<'m>(mut moves: impl Iterator<Item = &'m Move>) -> bool {
    moves.all(|it| {
        it.throttled == 0 && (it.mark == Mark::Done || it.mark == Mark::Planned && !it.from.is_empty())
    })
}

/// Keeps the planned moves of the topics that were not read pending.
pub(super) fn keep_skipped(run: &Run, moves: &mut [Tracked<'_, '_>], observed: &Observed<'_>) {
    for tracked in moves.iter_mut().filter(|_| run.focused_since.is_some()) {
        let is_skipped = !observed.topics.contains_key(tracked.name);
        if is_skipped && tracked.position == Position::Gone && tracked.entry.mark == Mark::Planned {
            tracked.position = Position::Pending;
        }
    }
}

/// Returns whether a pending move was not read, so that the next ones cannot be chosen.
pub(super) fn has_skipped(moves: &[Tracked<'_, '_>]) -> bool {
    moves
        .iter()
        .any(|it| it.position == Position::Pending && it.current.is_none() && !it.entry.from.is_empty())
}

/// Adds the bytes of the moves that were not read, or else saves those of the moves that the next step may not read.
pub(super) fn carry_bytes(
    total: &mut ApplyProgress,
    run: &mut Run,
    moves: &[Tracked<'_, '_>],
    sizes: &Sizes,
) {
    if has_skipped(moves) {
        let left = total.bytes_left.zip(run.skipped_bytes);
        total.bytes_left = left.map(|(read, skipped)| (read.get() + i128::from(skipped)).into());
        // The throttle's estimate would cover only the moves that were read.
        total.seconds_left = None;
        return;
    }
    let topics = moves.chunk_by(|left, right| left.name == right.name);
    let dormant = topics.filter(|topic| is_dormant(topic.iter().map(|tracked| &*tracked.entry)));
    let bytes = dormant.map(|topic| Some(progress(topic, sizes, None, Pace::of(run)).bytes_left?.get()));
    run.skipped_bytes = bytes.sum::<Option<i128>>().and_then(|bytes| bytes.try_into().ok());
}

/// Returns the topics that the next step needs, or nothing if it needs all. `is_routine` is whether moves are under way
/// and nothing is wrong, and `is_watching` whether no move can start until one ends.
pub(super) fn next_topics(
    run: &mut Run,
    observed: &Observed<'_>,
    now: u64,
    is_routine: bool,
    is_watching: bool,
) -> Vec<String> {
    let is_open = |topic: &&TopicRun| {
        !is_dormant(topic.moves.iter())
            || !is_watching && topic.moves.iter().any(|it| it.mark == Mark::Planned)
    };
    let names: Vec<String> = run.topics.iter().filter(is_open).map(|topic| topic.name.clone()).collect();
    let is_worthwhile = run.focused_since.map_or_else(
        || {
            let others =
                observed.state.topics.iter().filter(|topic| names.binary_search(&topic.name).is_err());
            others.map(|topic| topic.partitions.len()).sum::<usize>() >= MIN_SKIPPED
        },
        |since| now.saturating_sub(since) < FOCUS_SECONDS,
    );
    let is_focused =
        is_routine && is_worthwhile && !names.is_empty() && run.baseline.down(observed).is_empty();
    run.focused_since = is_focused.then(|| run.focused_since.unwrap_or(now));
    if is_focused { names } else { Vec::new() }
}
