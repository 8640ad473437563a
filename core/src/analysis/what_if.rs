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
use crate::{
    placement::IsolationRule,
    state::{PartitionState, TopicState},
};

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
    /// Share of non-exempt topics with fewer partitions than the interval, and therefore no canary.
    pub topics_without: Share,
    /// The ratio of canary replicas to brokers in the pod.
    pub isolated_replicas_per_broker: Share,
    /// The ratio of ordinary replicas to brokers outside the pod.
    pub other_replicas_per_broker: Share,
    /// Whether there are enough brokers inside and outside the pod for the largest replication factor on each side.
    pub fits: bool,
    /// Whether this row loads brokers inside and outside the pod most evenly, among those that fit and have a canary.
    pub most_even: bool,
}

impl WhatIf {
    const fn is_usable(&self) -> bool {
        self.fits && self.isolated.part > 0
    }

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
    exempt: bool,
}

impl TopicKinds {
    /// Adds a topic with so many replicas per partition. One without partitions does not count.
    pub(crate) fn add(&mut self, partitions: u64, replicas: u64, exempt: bool) {
        if partitions > 0 {
            *self.0.entry(Kind { partitions, replicas, exempt }).or_default() += 1;
        }
    }

    /// Divides the topics between the pod and the other brokers.
    pub(crate) fn split(&self, interval: u64) -> Split {
        let mut split = Split { interval, ..Split::default() };
        for (kind, topics) in &self.0 {
            let canaries = if kind.exempt { 0 } else { kind.partitions / interval.max(1) };
            split.inside.add(canaries * topics, kind.replicas);
            split.outside.add((kind.partitions - canaries) * topics, kind.replicas);
            if !kind.exempt {
                split.topics_without.whole += topics;
                split.topics_without.part += topics * u64::from(canaries == 0);
            }
        }
        split
    }
}

/// Returns whether the rule that the rows vary, the first with an interval, exempts a topic.
pub(crate) fn canary_exempts(rules: &[IsolationRule], topic: &str) -> bool {
    rules.iter().find(|rule| rule.matcher.every().is_some()).is_some_and(|rule| rule.exempts(topic))
}

/// The partitions inside or outside the pod.
#[derive(Default)]
struct Side {
    partitions: u64,
    replicas: u64,
    largest_factor: u64,
}

impl Side {
    fn add(&mut self, partitions: u64, factor: u64) {
        if partitions > 0 {
            self.partitions += partitions;
            self.replicas += partitions * factor;
            self.largest_factor = self.largest_factor.max(factor);
        }
    }
}

/// The topics as one interval divides them.
#[derive(Default)]
pub(crate) struct Split {
    interval: u64,
    inside: Side,
    outside: Side,
    topics_without: Share,
}

impl Split {
    /// Returns the row for so many brokers inside and outside the pod.
    pub(crate) const fn on(&self, pod_size: u64, others: u64) -> WhatIf {
        let Self { inside, outside, .. } = self;
        WhatIf {
            interval: self.interval,
            pod_size,
            isolated: Share { part: inside.partitions, whole: inside.partitions + outside.partitions },
            topics_without: self.topics_without,
            isolated_replicas_per_broker: Share { part: inside.replicas, whole: pod_size },
            other_replicas_per_broker: Share { part: outside.replicas, whole: others },
            fits: inside.largest_factor <= pod_size && outside.largest_factor <= others,
            most_even: false,
        }
    }
}

/// Returns the first usable row with the least difference in replicas per broker. Every report's "most even" is this.
pub(crate) fn most_even(rows: impl IntoIterator<Item = WhatIf>) -> Option<WhatIf> {
    rows.into_iter().filter(WhatIf::is_usable).min_by(WhatIf::cmp_imbalance)
}

/// The rows, by interval and pod size in the order given. Where no intervals are given, 2, 5, 10, 20, 50 and 100; where
/// no sizes, the multiples of the largest replication factor that leave a broker for the others, eight at most.
pub(crate) fn what_if(kinds: &TopicKinds, brokers: u64, choices: &WhatIfChoices) -> Vec<WhatIf> {
    let largest = kinds.0.keys().map(|kind| kind.replicas).fold(1, u64::max);
    let multiples: Vec<u64> =
        (1..).map(|times| times * largest).take_while(|size| *size < brokers).take(SIZES).collect();
    let mut rows = Vec::new();
    for interval in choices.intervals.as_deref().unwrap_or(&INTERVALS) {
        let split = kinds.split(*interval);
        let sizes = choices.pod_sizes.as_deref().unwrap_or(&multiples);
        rows.extend(sizes.iter().map(|size| split.on(*size, brokers.saturating_sub(*size))));
    }
    if let Some(best) = most_even(rows.iter().copied()) {
        for row in &mut rows {
            row.most_even = row.is_usable() && row.cmp_imbalance(&best).is_eq();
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
        topics.add(60, 3, false);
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
