//! Decides whether moves make progress.
//!
//! The backlog of a move is what its out-of-sync target replicas lack of the leader's log. A move progresses when its
//! backlog falls below the lowest so far. A comparison with the previous step would not do: segment deletion and bursts of
//! fetches make even a hopeless backlog fall now and then.

use alloc::{collections::BTreeSet, format, string::String, vec::Vec};
use core::cmp::Reverse;

use super::{
    journal::{Low, Run},
    result::MoveProgress,
    survey::{Position, Tracked},
};
use crate::{
    analysis::Feasibility,
    cluster::BrokerId,
    error::named,
    execute::observed::Observed,
    sorting::OrderBy as _,
    state::{PartitionState, TopicState, missing},
    value::Decimal,
};

/// A move without progress for this long is stalled. A throttled copy runs in bursts that are 11 s apart by default.
const STALL_SECONDS: u64 = 30;
/// The number of moves that a step names.
const NAMED: usize = 3;

/// The state of a run's moves in progress.
#[derive(Default)]
pub(super) struct Copies {
    /// Whether a backlog has reached a new low in this step.
    pub(super) has_shrunk: bool,
    /// Whether a move is not stalled.
    pub(super) is_active: bool,
    pub(super) slowest: Vec<MoveProgress>,
}

impl Copies {
    /// Describes the first stalled move.
    pub(super) fn problem(&self) -> Option<String> {
        let MoveProgress { topic, partition, problem, .. } = self.slowest.first()?;
        Some(format!("{topic}-{partition}: {}", problem.as_ref()?))
    }
}

/// Returns the live target replicas that are not in sync.
fn behind(observed: &Observed<'_>, now: &PartitionState) -> Vec<BrokerId> {
    let mut behind = missing(&now.target(), now.isr.as_deref().unwrap_or_default());
    behind.retain(|id| observed.is_live(*id));
    behind
}

/// Returns the backlog in bytes. It is negative if the leader has deleted segments that a new replica still has.
fn backlog(observed: &Observed<'_>, topic: &TopicState, now: &PartitionState) -> Option<i64> {
    let sizes = observed.sizes.of(topic);
    let size = i128::from(sizes.partition(now)?);
    let lacks = |id| size - i128::from(sizes.replica(now, id).unwrap_or(0));
    behind(observed, now).into_iter().map(lacks).sum::<i128>().try_into().ok()
}

/// Records the backlog of each running move at `time`.
pub(super) fn watch(moves: &mut [Tracked<'_, '_>], observed: &Observed<'_>, time: u64) -> Copies {
    let mut copies = Copies::default();
    for Tracked { name, entry, position, current, .. } in moves {
        let Some((topic, now)) = current.filter(|_| *position == Position::Running) else {
            entry.low = None;
            continue;
        };
        let bytes = backlog(observed, topic, now);
        let blocks = Feasibility::in_flight(now, observed.version, |id| observed.status(id)).blocks;
        let is_lower = |low: &Low| bytes.is_some_and(|bytes| low.bytes.is_none_or(|low| bytes < low));
        let low = entry.low.filter(|low| !is_lower(low)).unwrap_or_else(|| {
            copies.has_shrunk |= blocks.is_empty();
            Low { bytes, at: time }
        });
        entry.low = Some(low);
        let problem = blocks.first().map(|block| block.message(observed.version)).or_else(|| {
            let has_grown = bytes.map(|bytes| Some(bytes) > low.bytes);
            (time.saturating_sub(low.at) >= STALL_SECONDS).then(|| cause(observed, topic, now, has_grown))
        });
        copies.is_active |= problem.is_none();
        let bytes_left = bytes.map(|bytes| bytes.max(0).unsigned_abs().into());
        copies.slowest.push(MoveProgress {
            topic: (*name).into(),
            partition: entry.partition,
            bytes_left,
            problem,
        });
    }
    copies.slowest.order_by_key(|it| (it.problem.is_none(), Reverse(it.bytes_left.map(Decimal::get))));
    copies.slowest.truncate(NAMED);
    copies
}

/// Explains why a move that could finish is stalled. `has_grown` is `None` if its backlog is unknown.
fn cause(
    observed: &Observed<'_>,
    topic: &TopicState,
    now: &PartitionState,
    has_grown: Option<bool>,
) -> String {
    let behind = behind(observed, now);
    let mut failed = observed.sizes.failed.iter();
    if let Some(dir) = failed.find(|dir| {
        behind.contains(&dir.broker) && observed.sizes.of(topic).replica(now, dir.broker).is_none()
    }) {
        return format!(
            "log directory {} of broker {} has failed; repair it and restart the broker, or move the replica elsewhere",
            dir.log_dir, dir.broker
        );
    }
    let brokers = named(&behind);
    match has_grown {
        _ if behind.is_empty() => {
            "its replicas are in sync, but the move does not end; check the controller's log".into()
        }
        None => {
            "its size cannot be read, so no progress is visible; check that its brokers report their log \
                 directories, or wait longer"
                .into()
        }
        Some(true) => format!(
            "producers write faster than it is copied to {brokers}; raise the throttle, or move fewer replicas at a time"
        ),
        Some(false) => {
            format!("the copy to {brokers} does not advance; raise the throttle, or check the broker's log")
        }
    }
}

/// Returns whether the reassignments of others have changed in number, or their backlog has reached a new low.
pub(super) fn others_progress(run: &mut Run, moves: &[Tracked<'_, '_>], observed: &Observed<'_>) -> bool {
    let running = moves.iter().filter(|tracked| tracked.position == Position::Running);
    let own: BTreeSet<(&str, i32)> = running.map(|tracked| (tracked.name, tracked.entry.partition)).collect();
    let (mut count, mut bytes) = (0, 0_i64);
    for (topic, now) in observed.partitions() {
        if now.is_moving() && !own.contains(&(topic.name.as_str(), now.partition)) {
            count += 1;
            bytes = bytes.saturating_add(backlog(observed, topic, now).unwrap_or(0));
        }
    }
    let has_changed = run.others.is_none_or(|(before, low)| count != before || bytes < low);
    if has_changed {
        run.others = (count > 0).then_some((count, bytes));
    }
    has_changed && count > 0
}
