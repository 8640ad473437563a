//! Takes over the moves in progress that match a plan, so that a run can be resumed or cancelled without its journal.
//!
//! Their entries in the throttled replicas are taken over too. The brokers' rates are not, because nothing shows what they
//! were before; the run reports them when it ends.

use alloc::{string::String, vec::Vec};

use super::{
    journal::{AGREEING, Mark, TopicRun},
    survey::{same_brokers, topic_of},
    throttles::{SIDES, entries, listed},
};
use crate::{
    analysis::Reassignment,
    execute::{
        SavedPlan,
        observed::{Observed, partition},
        saved_plan::Target,
    },
    state::{PartitionState, THROTTLED_REPLICAS},
};

/// Returns the targets of a plan that are in progress, with their starting state.
pub(super) fn in_progress(plan: &SavedPlan, observed: &Observed<'_>) -> Vec<Target> {
    let started = |target: &Target| {
        let topic = topic_of(observed, &target.topic, target.topic_id.as_ref())?;
        let now = partition(topic, target.partition).filter(|now| is_moving_to(now, &target.replicas))?;
        // Only the plan knows the original order.
        let original = Reassignment::of(now).cancelled();
        let from = target.from.clone().filter(|from| same_brokers(from, &original)).unwrap_or(original);
        Some(Target { from: Some(from), topic_id: topic.id.clone(), ..target.clone() })
    };
    plan.partitions.iter().filter(|target| !target.is_new()).filter_map(started).collect()
}

/// The order is not compared, because a broker that lags may still list the old replicas first.
fn is_moving_to(now: &PartitionState, target: &[i32]) -> bool {
    now.is_moving() && same_brokers(&now.target(), target)
}

/// Marks the matching moves in progress as the run's own, and returns their number.
pub(super) fn adopt(run: &mut TopicRun, observed: &Observed<'_>) -> usize {
    let Some(topic) = topic_of(observed, &run.name, run.id.as_ref()) else { return 0 };
    let mut lists = THROTTLED_REPLICAS.map(|name| listed(topic.config(name).unwrap_or_default()));
    let mut count = 0;
    for entry in run.moves.iter_mut().filter(|entry| !entry.from.is_empty()) {
        if !partition(topic, entry.partition).is_some_and(|now| is_moving_to(now, &entry.to)) {
            continue;
        }
        count += 1;
        entry.advance(Mark::Running);
        for (side, list) in SIDES.into_iter().zip(&mut lists) {
            for item in entries(entry, side) {
                if list.remove(&item) {
                    (entry.keeps_throttle, entry.throttled) = (true, AGREEING);
                }
            }
        }
    }
    if run.moves.iter().any(|entry| entry.keeps_throttle) {
        run.throttled_before = Some(lists.map(|list| Vec::<String>::from_iter(list).join(",")));
    }
    count
}
