//! The partitions of a topic that one kind of traffic uses.

use crate::{
    findings::{Finding, FindingCode},
    placement::{CanarySpec, Matcher},
};

/// The kind of client traffic.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Traffic {
    /// `"canary"`: clients that run a new build first.
    Canary,
    /// `"other"`: all other clients.
    #[default]
    Other,
}

impl Traffic {
    /// The names used in requests and results.
    pub const NAMES: [(&'static str, Self); 2] = [("canary", Self::Canary), ("other", Self::Other)];

    /// Returns the name used in requests and results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Canary => "canary",
            Self::Other => "other",
        }
    }
}

/// The partitions of a topic that one kind of traffic uses, indexed from 0.
///
/// ```
/// use podstripe::{client::{PartitionSet, Traffic}, placement::CanarySpec};
/// let canary = CanarySpec { interval: 4, ..CanarySpec::default() };
/// let set = PartitionSet::new(10, &canary, Traffic::Canary);
/// assert_eq!(set.iter().collect::<Vec<_>>(), [3, 7]);
/// let set = PartitionSet::new(10, &canary, Traffic::Other);
/// assert_eq!(set.iter().collect::<Vec<_>>(), [0, 1, 2, 4, 5, 6, 8, 9]);
/// // Three partitions have no canary among them: they are for all.
/// assert_eq!(PartitionSet::new(3, &canary, Traffic::Canary).len(), 3);
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartitionSet {
    traffic: Traffic,
    /// How many partitions the topic has.
    partitions: u32,
    /// What tells canary partitions from others. `None` if the whole topic is used.
    cut: Option<Matcher>,
    len: u32,
}

impl PartitionSet {
    /// Creates the set that `traffic` uses in a topic of the given size.
    #[must_use]
    pub fn new(partitions: u32, canary: &CanarySpec, traffic: Traffic) -> Self {
        let matcher = canary.rule().map(|rule| rule.matcher);
        let matching =
            matcher.as_ref().and_then(|matcher| matcher.counts_below(&[partitions]).pop()).unwrap_or(0);
        let cut = matcher.filter(|_| matching > 0 && matching < partitions);
        let len = match traffic {
            _ if cut.is_none() => partitions,
            Traffic::Canary => matching,
            Traffic::Other => partitions - matching,
        };
        Self { traffic, partitions, cut, len }
    }

    /// Returns the number of partitions in the set.
    #[must_use]
    pub const fn len(&self) -> u32 {
        self.len
    }

    /// Returns whether the set is empty, which happens only if the topic has no partitions.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Returns the number of partitions in the topic.
    #[must_use]
    pub const fn partitions(&self) -> u32 {
        self.partitions
    }

    /// Returns the partition id at an index in the set.
    #[must_use]
    pub fn at(&self, place: u32) -> u32 {
        let at = match (&self.cut, self.traffic) {
            (None, _) => None,
            (Some(cut), Traffic::Canary) => cut.nth(place),
            (Some(cut), Traffic::Other) => cut.nth_other(place),
        };
        at.unwrap_or(place)
    }

    /// Returns whether a partition is in the set.
    #[must_use]
    pub fn contains(&self, partition: u32) -> bool {
        let is_canary = self.traffic == Traffic::Canary;
        partition < self.partitions && self.cut.as_ref().is_none_or(|cut| cut.matches(partition) == is_canary)
    }

    /// Returns the ids in ascending order.
    pub fn iter(&self) -> impl Iterator<Item = u32> {
        (0..self.len).map(|place| self.at(place))
    }

    /// Returns a note if the rule does not split the topic, so that all clients share it.
    #[must_use]
    pub fn note(&self, canary: &CanarySpec) -> Option<Finding> {
        if self.cut.is_some() {
            return None;
        }
        let (partitions, interval) = (self.partitions, canary.interval);
        Some(match interval {
            ..=0 => Finding::note(
                FindingCode::NoCanaryPartition,
                "no canary interval is set, so there is no canary partition: canary and other traffic share them all",
            ),
            1 => Finding::note(
                FindingCode::OnlyCanaryPartitions,
                "with a canary interval of 1 every partition is a canary partition: canary and other traffic share \
                 them all",
            ),
            _ => Finding::note(
                FindingCode::NoCanaryPartition,
                format_args!(
                    "a topic of {partitions} partition(s) has no canary partition with a canary interval of \
                     {interval}: canary and other traffic share them all"
                ),
            ),
        })
    }
}
