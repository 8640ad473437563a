//! Isolation rules: which partitions are confined to which pod.

use alloc::{
    collections::{BTreeSet, BinaryHeap},
    string::String,
    vec::Vec,
};
use core::{cmp::Reverse, ops::Range};

use super::Exemptions;
use crate::{error::Error, java::compare_strings};

/// Selects the partitions that a rule applies to, by absolute id.
///
/// Its methods answer for a topic that is not among its [`exemptions`](Self::exemptions).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Matcher(Kind, Exemptions);

#[derive(Clone, Debug, PartialEq, Eq)]
enum Kind {
    /// Every `i` with `i mod n = n - 1`; `n` is at least 1.
    Interval(u32),
    /// INVARIANT: ascending, none empty, none touching the next.
    Ranges(Vec<Range<u32>>),
}

impl Matcher {
    /// Matches every `interval`th partition, the last of each group. An interval of 0 matches nothing.
    #[must_use]
    pub const fn interval(interval: u32) -> Self {
        Self(
            if interval == 0 { Kind::Ranges(Vec::new()) } else { Kind::Interval(interval) },
            Exemptions::NONE,
        )
    }

    /// Matches the partitions in these ranges, which may be unordered, overlapping or empty.
    #[must_use]
    pub fn ranges(ranges: impl IntoIterator<Item = Range<u32>>) -> Self {
        let mut given: Vec<Range<u32>> = ranges.into_iter().collect();
        given.sort_unstable_by_key(|range| range.start);
        let mut ranges: Vec<Range<u32>> = Vec::new();
        for range in given {
            match ranges.last_mut() {
                _ if range.is_empty() => {}
                Some(last) if range.start <= last.end => last.end = last.end.max(range.end),
                _ => ranges.push(range),
            }
        }
        Self(Kind::Ranges(ranges), Exemptions::NONE)
    }

    /// Matches the given partitions.
    #[must_use]
    pub fn partitions(partitions: impl IntoIterator<Item = u32>) -> Self {
        Self::ranges(partitions.into_iter().map(|partition| partition..partition.saturating_add(1)))
    }

    /// Sets the topics of which no partition matches.
    #[must_use]
    pub fn with_exemptions(self, exemptions: Exemptions) -> Self {
        Self(self.0, exemptions)
    }

    /// Returns the topics of which no partition matches.
    #[must_use]
    pub const fn exemptions(&self) -> &Exemptions {
        &self.1
    }

    /// Returns whether the partition matches.
    #[must_use]
    pub fn matches(&self, partition: u32) -> bool {
        match &self.0 {
            Kind::Interval(interval) => partition % interval == interval - 1,
            Kind::Ranges(ranges) => {
                let after = ranges.partition_point(|range| range.start <= partition);
                after
                    .checked_sub(1)
                    .and_then(|at| ranges.get(at))
                    .is_some_and(|range| range.contains(&partition))
            }
        }
    }

    /// Returns the interval, if this is an interval matcher.
    #[must_use]
    pub const fn every(&self) -> Option<u32> {
        match &self.0 {
            Kind::Interval(interval) => Some(*interval),
            Kind::Ranges(_) => None,
        }
    }

    /// Returns the matching ranges in ascending order, unless this is an interval matcher.
    #[must_use]
    pub fn as_ranges(&self) -> Option<&[Range<u32>]> {
        match &self.0 {
            Kind::Interval(_) => None,
            Kind::Ranges(ranges) => Some(ranges),
        }
    }

    /// Returns the first run of consecutive matching partitions. Partition ids end at 2^31 - 2.
    #[must_use]
    pub fn first_run(&self) -> Option<Range<u32>> {
        self.runs(0..i32::MAX.unsigned_abs()).next()
    }

    /// Returns the number of matching partitions for each partition count in `ends`, which must be ascending.
    #[must_use]
    pub fn counts_below(&self, ends: &[u32]) -> Vec<u32> {
        let mut counts = Vec::with_capacity(ends.len());
        // What the ranges before `at` have, which end below the end at hand.
        let (mut whole, mut at) = (0, 0);
        for end in ends {
            counts.push(match &self.0 {
                Kind::Interval(interval) => end / interval,
                Kind::Ranges(ranges) => {
                    while let Some(range) = ranges.get(at).filter(|range| range.end <= *end) {
                        whole += range.end - range.start;
                        at += 1;
                    }
                    whole + ranges.get(at).map_or(0, |range| end.saturating_sub(range.start))
                }
            });
        }
        counts
    }

    /// Returns the matching partition at this zero-based index, if any.
    ///
    /// ```
    /// use podstripe_placement::placement::Matcher;
    /// let every_fourth = Matcher::interval(4);
    /// assert_eq!([0, 1, 2].map(|place| every_fourth.nth(place)), [Some(3), Some(7), Some(11)]);
    /// assert_eq!([0, 2, 3].map(|place| every_fourth.nth_other(place)), [Some(0), Some(2), Some(4)]);
    /// ```
    #[must_use]
    pub fn nth(&self, place: u32) -> Option<u32> {
        match &self.0 {
            Kind::Interval(interval) => place.checked_mul(*interval)?.checked_add(interval - 1),
            Kind::Ranges(ranges) => {
                let mut before = 0;
                for range in ranges {
                    let length = range.end - range.start;
                    if place - before < length {
                        return Some(range.start + (place - before));
                    }
                    before += length;
                }
                None
            }
        }
    }

    /// Returns the non-matching partition at this zero-based index, if any.
    #[must_use]
    pub fn nth_other(&self, place: u32) -> Option<u32> {
        match &self.0 {
            Kind::Interval(interval) => place.checked_add(place.checked_div(interval - 1)?),
            Kind::Ranges(ranges) => {
                let mut partition = place;
                for range in ranges {
                    if range.start > partition {
                        break;
                    }
                    partition = partition.checked_add(range.end - range.start)?;
                }
                Some(partition)
            }
        }
    }

    /// The runs of consecutive partitions in `range` that match, ascending.
    fn runs(&self, range: Range<u32>) -> Runs<'_> {
        match &self.0 {
            // Every partition: one run, not one for each.
            Kind::Interval(1) => Runs::Whole((!range.is_empty()).then_some(range)),
            Kind::Interval(interval) => {
                let interval = u64::from(*interval);
                let start = u64::from(range.start);
                Runs::Every { next: start + interval - 1 - start % interval, interval, end: range.end }
            }
            Kind::Ranges(ranges) => {
                let first = ranges.partition_point(|matched| matched.end <= range.start);
                Runs::Ranges { ranges: ranges.get(first..).unwrap_or_default(), within: range }
            }
        }
    }
}

/// What [`Matcher::runs`] gives.
enum Runs<'m> {
    Whole(Option<Range<u32>>),
    /// One partition each. The next may lie beyond 32 bits.
    Every {
        next: u64,
        interval: u64,
        end: u32,
    },
    Ranges {
        ranges: &'m [Range<u32>],
        within: Range<u32>,
    },
}

impl Iterator for Runs<'_> {
    type Item = Range<u32>;

    fn next(&mut self) -> Option<Range<u32>> {
        match self {
            Self::Whole(run) => run.take(),
            Self::Every { next, interval, end } => {
                let start = u32::try_from(*next).ok().filter(|start| start < end)?;
                *next += *interval;
                Some(start..start + 1)
            }
            Self::Ranges { ranges, within } => {
                let (first, rest) = ranges.split_first()?;
                *ranges = rest;
                let run = first.start.max(within.start)..first.end.min(within.end);
                (!run.is_empty()).then_some(run)
            }
        }
    }
}

/// A rule: these partitions of every topic are confined to this pod, and all others are kept out of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IsolationRule {
    /// The pod.
    pub pod: String,
    /// The partitions.
    pub matcher: Matcher,
}

impl IsolationRule {
    /// Returns whether the whole topic stays out of the pod. [`RULE_TOPIC`](super::RULE_TOPIC) always does.
    #[must_use]
    pub fn exempts(&self, topic: &str) -> bool {
        self.matcher.exemptions().keeps_out(topic)
    }

    /// Returns whether this partition is confined to the pod, unless its topic is exempt.
    #[must_use]
    pub fn matches(&self, partition: u32) -> bool {
        self.matcher.matches(partition)
    }
}

/// A validated set of rules, with at most one per pod.
///
/// Two rules may still match one partition. That is an error only for a topic that has the partition, and only if both
/// pods exist.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct IsolationRules(Vec<IsolationRule>);

impl IsolationRules {
    /// Checks the rules.
    ///
    /// # Errors
    /// Returns [`Error::RepeatedRule`] if a pod has two rules.
    pub fn new(rules: Vec<IsolationRule>) -> Result<Self, Error> {
        let mut pods = BTreeSet::new();
        match rules.iter().find(|rule| !pods.insert(rule.pod.as_str())) {
            Some(IsolationRule { pod, .. }) => Err(Error::RepeatedRule { pod: pod.clone() }),
            None => Ok(Self(rules)),
        }
    }

    /// Returns the rules, in the order given.
    #[must_use]
    pub fn as_slice(&self) -> &[IsolationRule] {
        &self.0
    }
}

/// Calls `each` with the runs of partitions in `range` that one of the rules matches, ascending, and the rule's place.
///
/// A merge of the rules' own runs: its cost grows with the runs, not with the partitions.
///
/// # Errors
/// [`Error::ConflictingRules`] for the lowest partition that two rules match, naming all their pods.
pub(super) fn matching_runs(
    rules: &[&IsolationRule],
    range: &Range<u32>,
    mut each: impl FnMut(Range<u32>, usize),
) -> Result<(), Error> {
    // A canary rule alone, which needs no merge.
    if let [rule] = rules {
        rule.matcher.runs(range.clone()).for_each(|run| each(run, 0));
        return Ok(());
    }
    let mut all: Vec<Runs<'_>> = rules.iter().map(|rule| rule.matcher.runs(range.clone())).collect();
    let mut first_of_each = BinaryHeap::new();
    let next_of =
        |(rule, runs): (usize, &mut Runs<'_>)| runs.next().map(|run| Reverse((run.start, rule, run.end)));
    first_of_each.extend(all.iter_mut().enumerate().filter_map(next_of));
    let mut last_end = range.start;
    while let Some(Reverse((start, rule, end))) = first_of_each.pop() {
        if start < last_end {
            return Err(conflict(rules, start));
        }
        each(start..end, rule);
        last_end = end;
        first_of_each.extend(all.get_mut(rule).and_then(|runs| next_of((rule, runs))));
    }
    Ok(())
}

/// The error that several of these rules match a partition.
pub(super) fn conflict(rules: &[&IsolationRule], partition: u32) -> Error {
    let matching = rules.iter().filter(|rule| rule.matches(partition));
    let mut pods: Vec<String> = matching.map(|rule| rule.pod.clone()).collect();
    pods.sort_by(|left, right| compare_strings(left, right));
    Error::ConflictingRules { partition, pods }
}
