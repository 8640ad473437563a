//! How evenly the brokers that may share the partitions do share them: for each set of brokers that rules make.
//!
//! Brokers of different pods are not compared. A canary pod that carries less than the others is what was wanted; one
//! canary broker that carries more than its neighbour is not.
//!
//! ```text
//! brokers     1A  4A  2B  5B  3C        30 partitions, replication factor 3
//! replicas    15  15  15  15  30        an even share: 18; 30 is 2 times 15, so: skewed
//! ```
//!
//! # When a set is skewed
//! The most loaded broker has more than twice the even share, or it has twice the least loaded one's and half as much
//! again as the even share; and that is more than chance: where leaders are drawn, a broker's count strays from an even
//! share `e` by about the root of `e`, and twice that is let pass. So 4 of 8 leaders on one of four brokers are no
//! finding, and neither are all 3 on one of three brokers; 40 of 80 are.
//!
//! Brokers that are fenced, shutting down or cordoned are not compared: nothing new is placed there, or no leader. They
//! are still in the table of least and most.

use alloc::{
    format,
    string::{String, ToString as _},
    vec,
    vec::Vec,
};
use serde::Serialize;

use super::{
    BrokerIndex, Finding, FindingCode, Judge, Severity, Share,
    partitions::checks::{skewed, unavailable},
};
use crate::{
    cluster::{Broker, BrokerId},
    placement::EligibleSet,
    value::brief,
};

/// The minimum and maximum load per broker. Ties go to the lowest broker id.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Extent {
    /// The minimum.
    pub min: u64,
    /// The broker with the minimum load.
    pub min_broker: BrokerId,
    /// The maximum.
    pub max: u64,
    /// The broker with the maximum load.
    pub max_broker: BrokerId,
    /// The total across all brokers.
    pub total: u64,
    /// Number of brokers counted.
    #[serde(skip)]
    pub brokers: u64,
}

impl Extent {
    /// Computes the extent of the given broker loads.
    #[must_use]
    pub fn of(carried: impl IntoIterator<Item = (BrokerId, u64)>) -> Self {
        let mut found = Self::default();
        for (broker, count) in carried {
            if found.brokers == 0 || count < found.min {
                (found.min, found.min_broker) = (count, broker);
            }
            if found.brokers == 0 || count > found.max {
                (found.max, found.max_broker) = (count, broker);
            }
            found.brokers += 1;
            found.total += count;
        }
        found
    }
}

/// The load balance within one set of eligible brokers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct SetBalance {
    /// The pod that the partitions are confined to, or `None` for partitions without a rule.
    pub pod: Option<String>,
    /// Number of brokers in the set.
    pub brokers: usize,
    /// Number of partitions that may use the set.
    pub partitions: u64,
    /// Preferred leaders per broker.
    #[serde(rename = "leaders")]
    pub preferred_leaders: Extent,
    /// Replicas per broker.
    pub replicas: Extent,
}

/// What a broker carries. No input has 2^32 replicas.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Carried {
    pub(super) preferred_leaders: u32,
    pub(super) current_leaders: u32,
    pub(super) replicas: u32,
}

impl Carried {
    /// One more replica, and whether it is the partition's first.
    pub(super) fn add(&mut self, first: bool) {
        self.preferred_leaders += u32::from(first);
        self.replicas += 1;
    }
}

/// What each broker of a set carries, while it is counted.
#[derive(Debug)]
pub(super) struct SetCount<'j> {
    members: &'j BrokerIndex,
    partitions: u64,
    carried: Vec<Carried>,
}

impl<'j> SetCount<'j> {
    pub(super) fn new(members: &'j BrokerIndex) -> Self {
        Self { members, partitions: 0, carried: vec![Carried::default(); members.ids().len()] }
    }

    /// A partition that may use the set. Says whether all its replicas are on the set's brokers.
    pub(super) fn add(&mut self, replicas: &[BrokerId]) -> bool {
        self.partitions += 1;
        let mut inside = true;
        for (at, id) in replicas.iter().enumerate() {
            match self.members.place(*id).and_then(|place| self.carried.get_mut(place)) {
                Some(carried) => carried.add(at == 0),
                None => inside = false,
            }
        }
        inside
    }

    fn brokers(&self) -> impl Iterator<Item = (BrokerId, Carried)> {
        self.members.ids().iter().copied().zip(self.carried.iter().copied())
    }

    fn preferred_leaders(&self, looks_at: impl Fn(BrokerId) -> bool) -> Extent {
        let looked_at = self.brokers().filter(|(id, _)| looks_at(*id));
        Extent::of(looked_at.map(|(id, carried)| (id, carried.preferred_leaders.into())))
    }

    fn replicas(&self, looks_at: impl Fn(BrokerId) -> bool) -> Extent {
        let looked_at = self.brokers().filter(|(id, _)| looks_at(*id));
        Extent::of(looked_at.map(|(id, carried)| (id, carried.replicas.into())))
    }

    /// The least and the most, over all brokers of the set.
    pub(super) fn balance(&self, set: &EligibleSet) -> SetBalance {
        SetBalance {
            pod: set.pod.clone(),
            brokers: self.carried.len(),
            partitions: self.partitions,
            preferred_leaders: self.preferred_leaders(|_| true),
            replicas: self.replicas(|_| true),
        }
    }

    /// The brokers that take replicas and have less than an even share of them.
    pub(super) fn least_loaded(&self, judge: &Judge<'_>) -> Vec<BrokerId> {
        let looks_at = |id| judge.broker(id).is_some_and(|broker| unavailable(broker).is_none());
        let even = self.replicas(looks_at).even();
        let below =
            self.brokers().filter(|(id, carried)| looks_at(*id) && u64::from(carried.replicas) < even);
        below.map(|(id, _)| id).collect()
    }

    /// What is skewed. `several` says that there are other sets, so that this one has to be named. Says whether replicas are.
    pub(super) fn skews(
        &self,
        judge: &Judge<'_>,
        set: &EligibleSet,
        several: bool,
        findings: &mut Vec<Finding>,
    ) -> bool {
        let looks_at = |id| judge.broker(id).is_some_and(|broker| unavailable(broker).is_none());
        for (extent, code, noun) in [
            (self.preferred_leaders(looks_at), FindingCode::LeaderSkew, "preferred leaders"),
            (self.replicas(looks_at), FindingCode::ReplicaSkew, "replicas"),
        ] {
            if !extent.is_skewed() {
                continue;
            }
            let Extent { total, min: least, min_broker: least_at, max: most, max_broker: most_at, .. } =
                extent;
            let label = |id| label(id, judge.broker(id));
            let times = match least {
                0 => "none".into(),
                least => format!("{} times as many as the {least}", times(most, least)),
            };
            let broker = format!("{}, {times} on broker {}", label(most_at), label(least_at));
            let sentence = skewed(most, total, noun, broker, extent.even());
            let message = format!("{}{sentence}", set_words(set, several));
            findings.push(Finding::new(code, Severity::Warning, message).with_brokers([most_at].into()));
        }
        self.replicas(looks_at).is_skewed()
    }
}

impl Extent {
    /// Returns the mean load per broker, rounded up.
    #[must_use]
    pub fn even(&self) -> u64 {
        self.total.div_ceil(self.brokers.max(1))
    }

    /// Returns whether the maximum is far enough above an even share to be reported.
    #[must_use]
    pub fn is_skewed(&self) -> bool {
        let (even, most, least) = (self.even(), self.max, self.min);
        let above = most.saturating_sub(even);
        let is_chance = above.saturating_mul(above) <= 4 * even;
        !is_chance && (most > 2 * even || most >= 2 * least && 2 * most >= 3 * even)
    }
}

/// A broker and its rack: "3 (rack C)".
fn label(id: BrokerId, broker: Option<&Broker>) -> String {
    match broker.and_then(|broker| broker.rack.name()) {
        Some(rack) => format!("{id} (rack {})", brief(rack)),
        None => id.to_string(),
    }
}

/// Which partitions a sentence is about, if there are several sets.
pub(crate) fn set_words(set: &EligibleSet, several: bool) -> String {
    match &set.pod {
        Some(pod) => format!("pod {}: ", brief(pod)),
        None if several => "partitions without a rule: ".into(),
        None => String::new(),
    }
}

/// How many times `least` goes into `most`, to a tenth.
pub(crate) fn times(most: u64, least: u64) -> String {
    Share { part: most, whole: least * 100 }.percent()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_chance_is_no_skew() {
        let of = |min, max, total, brokers| Extent { min, min_broker: 1, max, max_broker: 2, total, brokers };
        for (extent, skewed) in [
            (of(15, 30, 90, 5), true),
            // As much again as the least, but near the even share.
            (of(14, 26, 90, 5), false),
            // Half as much again as the even share, and more than half of what the most have.
            (of(16, 30, 90, 5), false),
            (of(0, 4, 8, 4), false),
            (of(0, 40, 80, 4), true),
            // More than twice the even share, whatever the rest.
            (of(1, 5, 8, 4), true),
            // All of the few that there are.
            (of(0, 3, 3, 3), false),
            (of(0, 4, 4, 4), true),
            (of(0, 0, 0, 3), false),
            (of(7, 7, 7, 1), false),
            (of(0, 1, 1, 3), false),
        ] {
            assert_eq!(extent.is_skewed(), skewed, "{extent:?}");
        }
    }
}
