//! Which interval, and which size of the pod, would load all brokers alike.
//!
//! A longer interval isolates fewer partitions, or as many, never more. So the least interval at which a pod broker
//! carries no more replicas than another one is found by halving, and the pod is then as loaded as it can be from
//! below. Two loads are compared by cross multiplication, never by dividing.

use alloc::{vec, vec::Vec};
use serde::Serialize;

use super::{super::Share, exposure::PlannedTopic};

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
    /// The smallest interval at which load per broker is no higher in the pod than outside, or `None` if none is found.
    pub best_interval: Option<u32>,
    /// The smallest pod size at which load per broker is no higher in the pod than outside, for the current interval
    /// and cluster size. `None` if there is none.
    pub best_pod_size: Option<u64>,
}

impl Even {
    /// For the topics under this interval, on so many brokers of the pod and others. Those without a pod are in both.
    pub(super) fn new(interval: u32, topics: &[&PlannedTopic], pod: u64, others: u64, podless: u64) -> Self {
        let all = replicas(topics, 1);
        let load = |interval| {
            let isolated = replicas(topics, interval);
            IntervalLoad {
                interval,
                isolated_replicas_per_broker: Share { part: isolated, whole: pod },
                other_replicas_per_broker: Share { part: all - isolated, whole: others },
            }
        };
        let most = topics.iter().map(|topic| topic.partitions).max().unwrap_or(0);
        let (mut low, mut high) = (1, most.saturating_add(1));
        while low < high {
            let middle = low + (high - low) / 2;
            let at = load(middle);
            if less(at.other_replicas_per_broker, at.isolated_replicas_per_broker) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        let mut shown = vec![interval];
        shown
            .extend((low.saturating_sub(1)..=low.saturating_add(1)).filter(|near| (1..=most).contains(near)));
        shown.sort_unstable();
        shown.dedup();
        Self {
            intervals: shown.into_iter().map(load).collect(),
            best_interval: Some(low).filter(|low| *low <= most),
            best_pod_size: best_size(interval, topics, all, pod + others - podless),
        }
    }
}

/// The least size of a pod at which its brokers carry no more than the others, if both sides then hold every topic.
fn best_size(interval: u32, topics: &[&PlannedTopic], all: u64, brokers: u64) -> Option<u64> {
    let isolated = replicas(topics, interval);
    // The largest factors of a topic with a canary, and of one with another partition.
    let (mut factor, mut others_factor) = (0, 0);
    for topic in topics {
        if topic.partitions >= interval {
            factor = topic.replication_factor.max(factor);
        }
        if topic.partitions / interval < topic.partitions {
            others_factor = topic.replication_factor.max(others_factor);
        }
    }
    let even = (u128::from(isolated) * u128::from(brokers)).div_ceil(u128::from(all.max(1)));
    let size = u64::try_from(even).ok()?.max(factor.into());
    let left = brokers.checked_sub(size)?;
    (isolated > 0 && left >= others_factor.into()).then_some(size)
}

/// Replicas of the canary partitions at an interval.
fn replicas(topics: &[&PlannedTopic], interval: u32) -> u64 {
    let of = |topic: &&PlannedTopic| {
        u64::from(topic.partitions / interval.max(1)) * u64::from(topic.replication_factor)
    };
    topics.iter().map(of).sum()
}

/// Whether one load is less than another. On no brokers, something is more than anything.
pub(super) fn less(left: Share, right: Share) -> bool {
    u128::from(left.part) * u128::from(right.whole) < u128::from(right.part) * u128::from(left.whole)
}
