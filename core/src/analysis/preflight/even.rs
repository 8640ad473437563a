//! Which interval, and which size of the pod, would load all brokers alike.
//!
//! A longer interval isolates fewer partitions, or as many, never more. So the least interval at which a pod broker
//! carries no more replicas than another one is found by halving. The most even interval is that one or the one
//! before it. Two loads are compared by cross multiplication, never by dividing.

use alloc::{vec, vec::Vec};
use serde::Serialize;

use super::super::{
    Share,
    what_if::{TopicKinds, most_even},
};

/// The load inside and outside the pod for one interval.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct IntervalLoad {
    /// The canary interval: every Nth partition is a canary.
    pub interval: u32,
    /// The ratio of canary replicas to brokers in the pod.
    pub isolated_replicas_per_broker: Share,
    /// The ratio of ordinary replicas to brokers outside the pod.
    pub other_replicas_per_broker: Share,
}

/// The interval or pod size that would balance load inside and outside the pod.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Even {
    /// The load at the current interval and at intervals near the best one.
    pub intervals: Vec<IntervalLoad>,
    /// The interval with the most even load for the current pod, or `None` if none fits.
    pub best_interval: Option<u32>,
    /// The pod size with the most even load for the current interval and cluster size, or `None` if none fits.
    pub best_pod_size: Option<u64>,
}

impl Even {
    /// For the topics under this interval, on so many brokers of the pod and others. Those without a pod are in both.
    pub(super) fn new(interval: u32, topics: &TopicKinds, pod: u64, others: u64, podless: u64) -> Self {
        let row = |interval: u32| topics.split(interval.into()).on(pod, others);
        let (mut low, mut high) = (1, u32::MAX);
        while low < high {
            let middle = low + (high - low) / 2;
            let at = row(middle);
            let is_overloaded = less(at.other_replicas_per_broker, at.isolated_replicas_per_broker);
            if at.isolated.part > 0 && (is_overloaded || !at.fits) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        // A tie goes to the lighter pod. Only interval 1 can fit if there are too few other brokers.
        let best = most_even([low, (low - 1).max(1), 1].map(row));
        let best_interval = best.and_then(|best| u32::try_from(best.interval).ok());
        let mut shown = vec![interval];
        let near = best_interval.into_iter().flat_map(|best| (best - 1).max(1)..=best.saturating_add(1));
        shown.extend(near.filter(|near| row(*near).isolated.part > 0));
        shown.sort_unstable();
        shown.dedup();
        let load = |interval| {
            let at = row(interval);
            IntervalLoad {
                interval,
                isolated_replicas_per_broker: at.isolated_replicas_per_broker,
                other_replicas_per_broker: at.other_replicas_per_broker,
            }
        };
        let (split, brokers) = (topics.split(interval.into()), pod + others - podless);
        let sizes = (1..brokers).rev().map(|size| split.on(size, brokers - size));
        Self {
            intervals: shown.into_iter().map(load).collect(),
            best_interval,
            best_pod_size: most_even(sizes).map(|best| best.pod_size),
        }
    }
}

/// Whether one load is less than another. On no brokers, something is more than anything.
pub(super) fn less(left: Share, right: Share) -> bool {
    u128::from(left.part) * u128::from(right.whole) < u128::from(right.part) * u128::from(left.whole)
}
