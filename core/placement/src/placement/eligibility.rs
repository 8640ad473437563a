//! Which brokers each partition may use, by the isolation rules (KIP-1095).
//!
//! A rule counts if a broker declares its pod. Each counting rule has its pod's brokers; one more set holds the brokers
//! of all pods that no counting rule speaks of. A broker without a pod is in every set. Neighbours with the same set
//! become one spec:
//!
//! ```text
//! rule: canary = every 4th      partition   0 1 2 | 3 | 4 5 6 | 7 | 8
//!                               set           S     C     S     C   S        S = {1 2 3}, C = {4 5 6}
//! ```
//!
//! If the set for unmatched partitions is empty, it becomes the whole cluster: isolation is then *vacuous*.

use alloc::{string::String, vec, vec::Vec};
use core::ops::Range;

use super::{
    IsolationRule, IsolationRules, Matcher, PlacementSpec, TopicSpecs,
    rules::{conflict, matching_runs},
};
use crate::{
    cluster::{BrokerId, BrokerSet, ClusterView},
    error::Error,
};

/// The brokers that some partitions may use.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EligibleSet {
    /// The pod whose rule matches; `None` for the partitions that no rule matches.
    pub pod: Option<String>,
    /// The brokers, in the view's order.
    pub brokers: Vec<BrokerId>,
}

/// Isolation rules over one view of a cluster. Reusable across topics.
#[derive(Clone, Debug)]
pub struct Eligibility<'r> {
    sets: Vec<EligibleSet>,
    /// The rules whose pods are there, and each one's set.
    active: Vec<&'r IsolationRule>,
    set_of_rule: Vec<usize>,
    ignored: Vec<&'r IsolationRule>,
    vacuous: bool,
}

impl<'r> Eligibility<'r> {
    /// Computes the eligible sets, and also returns them in the form that a placer accepts.
    #[must_use]
    pub fn new<'v>(view: &'v ClusterView, rules: &'r IsolationRules) -> (Self, Vec<BrokerSet<'v>>) {
        let number = |rule: &IsolationRule| view.pods().iter().position(|pod| *pod == rule.pod);
        let (mut active, mut pods, mut ignored) = (Vec::new(), Vec::new(), Vec::new());
        for rule in rules.as_slice() {
            if let Some(pod) = number(rule) {
                active.push(rule);
                pods.push(u32::try_from(pod).ok());
            } else {
                ignored.push(rule);
            }
        }
        let mut has_rule = vec![false; view.pods().len()];
        for pod in pods.iter().flatten() {
            if let Some(has_rule) = has_rule.get_mut(*pod as usize) {
                *has_rule = true;
            }
        }
        let is_ruled = |pod: u32| has_rule.get(pod as usize).copied().unwrap_or(false);
        let mut others = view.select(|pod| pod.is_none_or(|pod| !is_ruled(pod)));
        let vacuous = others.members.is_empty() && !view.brokers().is_empty();
        if vacuous {
            others = view.select(|_| true);
        }
        let whole = others.members.len();
        let (mut sets, mut brokers) = (Vec::new(), Vec::new());
        let mut add = |pod, set: BrokerSet<'v>| {
            sets.push(EligibleSet { pod, brokers: set.members.iter().map(|member| member.id).collect() });
            brokers.push(set);
            sets.len()
        };
        let mut next = add(None, others);
        let mut set_of_rule = Vec::with_capacity(active.len());
        for (rule, pod) in active.iter().zip(pods) {
            let set = view.select(|of| of.is_none() || of == pod);
            // Equal sets are one set, or their specs would not join. Only the whole cluster can come twice.
            if set.members.len() == whole && vacuous {
                set_of_rule.push(0);
                continue;
            }
            set_of_rule.push(next);
            next = add(Some(rule.pod.clone()), set);
        }
        (Self { sets, active, set_of_rule, ignored, vacuous }, brokers)
    }

    /// Returns the sets of brokers; the first is for the partitions that no rule matches.
    #[must_use]
    pub fn sets(&self) -> &[EligibleSet] {
        &self.sets
    }

    /// Returns the rules whose pod no broker declares.
    #[must_use]
    pub fn ignored_rules(&self) -> &[&'r IsolationRule] {
        &self.ignored
    }

    /// Returns the rules in effect.
    #[must_use]
    pub fn active_rules(&self) -> &[&'r IsolationRule] {
        &self.active
    }

    /// Returns whether the partitions that no rule matches use the whole cluster, because no other brokers are left for
    /// them.
    #[must_use]
    pub const fn is_vacuous(&self) -> bool {
        self.vacuous
    }

    /// Returns the specs that partitions `range` fall into, for a topic that no rule exempts.
    ///
    /// # Errors
    /// Returns [`Error::ConflictingRules`].
    pub fn specs(&self, range: Range<u32>) -> Result<TopicSpecs, Error> {
        self.specs_under(&self.active, range)
    }

    /// Like [`specs`](Self::specs), but honours exemptions.
    ///
    /// # Errors
    /// Returns [`Error::ConflictingRules`].
    pub fn specs_for(&self, topic: &str, range: Range<u32>) -> Result<TopicSpecs, Error> {
        if self.active.iter().any(|rule| rule.exempts(topic)) {
            self.specs_under(&self.rules_for(topic), range)
        } else {
            self.specs(range)
        }
    }

    /// Returns whether there are rules in effect, and all of them exempt the topic.
    #[must_use]
    pub fn exempts(&self, topic: &str) -> bool {
        !self.active.is_empty() && self.active.iter().all(|rule| rule.exempts(topic))
    }

    /// Returns the active rules in order, with one that matches nothing in place of each that exempts the topic.
    fn rules_for(&self, topic: &str) -> Vec<&'r IsolationRule> {
        static NEVER: IsolationRule = IsolationRule { pod: String::new(), matcher: Matcher::interval(0) };
        self.active.iter().map(|rule| if rule.exempts(topic) { &NEVER } else { *rule }).collect()
    }

    fn specs_under(&self, rules: &[&IsolationRule], range: Range<u32>) -> Result<TopicSpecs, Error> {
        let mut topic =
            TopicSpecs { start: range.start, specs: Vec::new(), confined: vec![0; self.active.len()] };
        if self.active.is_empty() {
            // Rules were given, if to no effect: no partitions are then an empty answer, without draws and checks.
            if range.is_empty() && !self.ignored.is_empty() {
                return Ok(topic);
            }
            // Straight through, even for no partitions: the replica placer still draws and checks.
            let count = range.end.saturating_sub(range.start);
            topic.specs.push(PlacementSpec { start: range.start, count, set: 0 });
            return Ok(topic);
        }
        if let ([rule], [set @ (1..)]) = (rules, self.set_of_rule.as_slice())
            && let Some(interval @ 2..) = rule.matcher.every()
        {
            return Ok(TopicSpecs::alternating(range, interval, *set));
        }
        let mut at = range.start;
        matching_runs(rules, &range, |matched, rule| {
            topic.add(at..matched.start, 0);
            at = matched.end;
            if let Some(confined) = topic.confined.get_mut(rule) {
                *confined += matched.end - matched.start;
            }
            topic.add(matched, self.set_of_rule.get(rule).copied().unwrap_or(0));
        })?;
        topic.add(at..range.end, 0);
        Ok(topic)
    }

    /// Returns the index of a partition's set in [`sets`](Self::sets), for a topic that no rule exempts. Does not allocate.
    ///
    /// # Errors
    /// Returns [`Error::ConflictingRules`].
    pub fn set_of(&self, partition: u32) -> Result<usize, Error> {
        let mut matching =
            self.active.iter().zip(&self.set_of_rule).filter(|(rule, _)| rule.matches(partition));
        let set = matching.next().map_or(0, |(_, set)| *set);
        if matching.next().is_some() { Err(conflict(&self.active, partition)) } else { Ok(set) }
    }

    /// Like [`set_of`](Self::set_of), but honours exemptions.
    ///
    /// # Errors
    /// Returns [`Error::ConflictingRules`].
    pub fn set_for(&self, topic: &str, partition: u32) -> Result<usize, Error> {
        let rules = self.active.iter().zip(&self.set_of_rule);
        let mut matching = rules.filter(|(rule, _)| rule.matches(partition) && !rule.exempts(topic));
        let set = matching.next().map_or(0, |(_, set)| *set);
        if matching.next().is_some() { Err(conflict(&self.rules_for(topic), partition)) } else { Ok(set) }
    }
}
