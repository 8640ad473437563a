//! Other intervals and other sizes of a canary pod, over the topics that there are: what each would isolate, what each
//! pod's brokers would carry, and whether the topics would fit.
//!
//! A topic of `P` partitions has `floor(P / N)` canary partitions at interval `N` (see
//! [`CanarySpec`](crate::placement::CanarySpec)), each with as many replicas as the topic has at most. So nothing is
//! placed, and a row costs one division for each kind of topic:
//!
//! ```text
//! topics 10 x RF 3, 20 x RF 3; 9 brokers    interval 10, pod of 3    canary 1 + 2 = 3 of 30 partitions
//!                                           9 replicas on 3 brokers, 81 on 6
//! ```

use alloc::{collections::BTreeMap, vec::Vec};
use core::cmp::Ordering;
use serde::Serialize;

use super::Share;
use crate::state::{PartitionState, TopicState};

/// One choice of interval and pod size.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct WhatIf {
    /// The canary interval: every Nth partition is a canary.
    pub interval: u64,
    /// Number of brokers in the pod.
    pub pod_size: u64,
    /// Share of partitions that are canaries.
    pub isolated: Share,
    /// Share of topics with fewer partitions than the interval, and therefore no canary.
    pub topics_without: Share,
    /// The ratio of canary replicas to brokers in the pod.
    pub isolated_replicas_per_broker: Share,
    /// The ratio of ordinary replicas to brokers outside the pod.
    pub other_replicas_per_broker: Share,
    /// Whether there are enough brokers inside and outside the pod for the largest replication factor on each side.
    pub fits: bool,
    /// Whether this row fits and, among those that do, loads brokers inside and outside the pod most evenly.
    pub most_even: bool,
}

impl WhatIf {
    /// Returns the difference in replicas per broker between the two sides, as a numerator and a denominator.
    fn imbalance(&self) -> (u128, u128) {
        let [(inside, pod), (outside, others)] =
            [self.isolated_replicas_per_broker, self.other_replicas_per_broker]
                .map(|share| (u128::from(share.part), u128::from(share.whole.max(1))));
        ((inside * others).abs_diff(outside * pod), pod * others)
    }

    fn cmp_imbalance(&self, other: &Self) -> Ordering {
        let (left, right) = (self.imbalance(), other.imbalance());
        left.0.saturating_mul(right.1).cmp(&right.0.saturating_mul(left.1))
    }
}

/// Alternative intervals and pod sizes to evaluate.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WhatIfChoices {
    /// The canary intervals, each at least 1. `None` means 2, 5, 10, 20, 50 and 100.
    pub intervals: Option<Vec<u64>>,
    /// The pod sizes in brokers. `None` means up to eight multiples of the largest replication factor.
    pub pod_sizes: Option<Vec<u64>>,
}

const INTERVALS: [u64; 6] = [2, 5, 10, 20, 50, 100];
/// Sizes of pods that are looked at where none are given.
const SIZES: usize = 8;

/// How many topics there are of each kind: few kinds, however many topics.
#[derive(Clone, Debug, Default)]
pub(crate) struct TopicKinds(BTreeMap<Kind, u64>);

/// What topics of one kind have alike.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Kind {
    partitions: u64,
    /// Replicas of each partition.
    replicas: u64,
}

impl TopicKinds {
    /// A topic of so many partitions, with so many replicas each. One without partitions is none.
    pub(crate) fn add(&mut self, partitions: u64, replicas: u64) {
        if partitions > 0 {
            *self.0.entry(Kind { partitions, replicas }).or_default() += 1;
        }
    }
}

/// The rows, by interval and pod size in the order given. Where no intervals are given, 2, 5, 10, 20, 50 and 100; where
/// no sizes, the multiples of the largest replication factor that leave a broker for the others, eight at most.
pub(crate) fn what_if(TopicKinds(kinds): &TopicKinds, brokers: u64, choices: &WhatIfChoices) -> Vec<WhatIf> {
    let (mut all_topics, mut all, mut all_replicas, mut largest) = (0, 0, 0, 1);
    for (kind, topics) in kinds {
        all_topics += topics;
        all += kind.partitions * topics;
        all_replicas += kind.partitions * kind.replicas * topics;
        largest = largest.max(kind.replicas);
    }
    let multiples: Vec<u64> =
        (1..).map(|times| times * largest).take_while(|size| *size < brokers).take(SIZES).collect();
    let mut rows = Vec::new();
    for interval in choices.intervals.as_deref().unwrap_or(&INTERVALS) {
        // Canary partitions, their replicas, and the largest factor of a topic with a canary and with another one.
        let (mut isolated, mut isolated_replicas, mut factor, mut others_factor) = (0, 0, 0, 0);
        let mut without = 0;
        for (kind, topics) in kinds {
            let canaries = kind.partitions / (*interval).max(1);
            isolated += canaries * topics;
            isolated_replicas += canaries * kind.replicas * topics;
            if canaries > 0 {
                factor = kind.replicas.max(factor);
            } else {
                without += topics;
            }
            if canaries < kind.partitions {
                others_factor = kind.replicas.max(others_factor);
            }
        }
        for pod_size in choices.pod_sizes.as_deref().unwrap_or(&multiples) {
            let others = brokers.saturating_sub(*pod_size);
            rows.push(WhatIf {
                interval: *interval,
                pod_size: *pod_size,
                isolated: Share { part: isolated, whole: all },
                topics_without: Share { part: without, whole: all_topics },
                isolated_replicas_per_broker: Share { part: isolated_replicas, whole: *pod_size },
                other_replicas_per_broker: Share { part: all_replicas - isolated_replicas, whole: others },
                fits: factor <= *pod_size && others_factor <= others,
                most_even: false,
            });
        }
    }
    if let Some(best) = rows.iter().filter(|row| row.fits).copied().min_by(WhatIf::cmp_imbalance) {
        for row in &mut rows {
            row.most_even = row.fits && row.cmp_imbalance(&best).is_eq();
        }
    }
    rows
}

/// The most replicas that a partition of a topic is to have.
pub(crate) fn largest_factor(topic: &TopicState) -> usize {
    topic.partitions.iter().map(PartitionState::target_count).max().unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn most_even_marks_the_best_rows_that_fit() {
        let mut topics = TopicKinds::default();
        topics.add(60, 3);
        let marked = |intervals: &[u64], sizes: &[u64]| -> Vec<(u64, u64)> {
            let choices = WhatIfChoices { intervals: Some(intervals.into()), pod_sizes: Some(sizes.into()) };
            let rows = what_if(&topics, 12, &choices);
            rows.iter().filter(|row| row.most_even).map(|row| (row.interval, row.pod_size)).collect()
        };
        assert_eq!(marked(&[2, 4], &[3, 6]), [(2, 6), (4, 3)]);
        // A pod of 2 would be perfectly even, but cannot hold three replicas.
        assert_eq!(marked(&[6], &[2, 3, 6]), [(6, 3)]);
        assert_eq!(marked(&[6], &[2]), []);
    }
}
