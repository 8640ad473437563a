//! The pod placer: one call of the replica placer for each spec, partitions that may use the same brokers (KIP-1095).
//!
//! # Goals
//! 1. Isolation in both directions: a partition that a rule matches stays in the rule's pod, and any other stays out.
//! 2. Without rules, exactly what the replica placer alone gives.
//! 3. One random stream through all specs in the order of partitions, as a patched controller has it; or, if that is
//!    asked for, through the groups of [`Spread::Grouped`].
//!
//! # Constraints
//! A pod that is too small for the replication factor is an error: nothing spills over.
//!
//! Which brokers a partition may use is for [`Eligibility`] to say.

use alloc::{borrow::Cow, vec::Vec};

use super::{
    Assignment, Eligibility, IsolationRules, KafkaBrokers, KafkaPlacer, PlacementSpec, PlacerError,
    ReplicaPlacer, Spread, TopicSpecs,
    lanes::Lanes,
    spread::{groups, scatter},
};
use crate::{
    cluster::ClusterView,
    error::{Error, MatchedRule},
    java::{JavaRandom, RandomBits},
};

/// A replica placer under isolation rules, over one view of a cluster. Reusable across topics.
#[derive(Debug)]
pub struct PodPlacer<'r, P: ReplicaPlacer> {
    placer: P,
    eligibility: Eligibility<'r>,
    prepared: Vec<P::Prepared>,
    spread: Spread,
    traced: bool,
}

impl<'r, P: ReplicaPlacer> PodPlacer<'r, P> {
    /// Creates a placer and prepares its broker sets.
    #[must_use]
    pub fn new(placer: P, view: &ClusterView, rules: &'r IsolationRules) -> Self {
        let (eligibility, sets) = Eligibility::new(view, rules);
        let prepared = sets.iter().map(|set| placer.prepare(set)).collect();
        Self { placer, eligibility, prepared, spread: Spread::default(), traced: false }
    }

    /// Sets which partitions are placed together.
    #[must_use]
    pub fn with_spread(mut self, spread: Spread) -> Self {
        self.spread = spread;
        self
    }

    /// Sets whether assignments record the reason for each replica.
    pub const fn trace(&mut self, traced: bool) {
        self.traced = traced;
    }

    /// Returns the eligible brokers of each partition.
    #[must_use]
    pub const fn eligibility(&self) -> &Eligibility<'r> {
        &self.eligibility
    }

    /// Returns an upper bound on the elementary steps that placing these specs takes.
    #[must_use]
    pub fn steps(&self, specs: &[PlacementSpec], replication_factor: i16) -> u64 {
        self.together(specs)
            .iter()
            .filter_map(|spec| {
                Some(self.placer.steps(self.prepared.get(spec.set)?, spec, replication_factor))
            })
            .fold(0, u64::saturating_add)
    }

    /// What is placed in one call of the replica placer.
    fn together<'p>(&self, specs: &'p [PlacementSpec]) -> Cow<'p, [PlacementSpec]> {
        match self.spread {
            Spread::Controller => specs.into(),
            Spread::Grouped => groups(specs, self.eligibility.sets().len()).into(),
        }
    }

    /// Places a topic's partitions, from one random stream.
    ///
    /// # Errors
    /// Returns [`Error::Unplaceable`] for the first spec (or group) that cannot be placed. Earlier random draws stay
    /// consumed.
    pub fn place<R: RandomBits + ?Sized>(
        &mut self,
        topic: &TopicSpecs,
        replication_factor: i16,
        random: &mut R,
    ) -> Result<Assignment, Error> {
        // Nothing is allocated for a replication factor that no set can hold.
        let holds = self.eligibility.sets().iter().map(|set| set.brokers.len()).max().unwrap_or(0);
        let fits = usize::try_from(replication_factor).is_ok_and(|replicas| replicas <= holds);
        let traced = self.traced;
        let room = |start: u32, partitions: u32| {
            let room = Assignment::zeroed(start, if fits { partitions } else { 0 }, replication_factor);
            if traced { room.traced() } else { room }
        };
        let together = self.together(&topic.specs);
        let mut out = room(topic.start, topic.partitions());
        if together.len() == topic.specs.len() {
            for spec in &*together {
                self.place_spec(spec, replication_factor, random, &mut out)?;
            }
            return Ok(out);
        }
        // Of a group, the rows are given out afterwards.
        let mut placed: Vec<Assignment> = Vec::with_capacity(together.len());
        for group in &*together {
            let mut rows = room(group.start, group.count);
            self.place_spec(group, replication_factor, random, &mut rows)?;
            placed.push(rows);
        }
        scatter(&topic.specs, &together, &placed, &mut out)
            .ok_or(Error::Internal("a group without its rows"))?;
        Ok(out)
    }

    #[inline]
    fn place_spec<R: RandomBits + ?Sized>(
        &mut self,
        spec: &PlacementSpec,
        replication_factor: i16,
        random: &mut R,
        out: &mut Assignment,
    ) -> Result<(), Error> {
        let Some(brokers) = self.prepared.get_mut(spec.set) else {
            return Err(Error::Internal("a spec without a set of brokers"));
        };
        let placed = self.placer.place(brokers, spec, replication_factor, random, out);
        placed.map_err(|cause| self.unplaceable(spec, cause))
    }

    fn unplaceable(&self, spec: &PlacementSpec, cause: PlacerError) -> Error {
        let set = self.eligibility.sets().get(spec.set);
        let rule = match set.and_then(|set| set.pod.clone()) {
            Some(pod) => MatchedRule::Pod(pod),
            None if self.eligibility.active_rules().is_empty() || self.eligibility.is_vacuous() => {
                MatchedRule::NoneCounts
            }
            None => MatchedRule::Unmatched,
        };
        let eligible = set.map_or(0, |set| set.brokers.len());
        Error::Unplaceable { cause, partition: spec.start, eligible, rule }
    }
}

impl PodPlacer<'_, KafkaPlacer> {
    /// Calls [`place`](Self::place) with Java's random number generator.
    ///
    /// This method is not generic, so it is compiled at this crate's optimization level even if the caller optimizes
    /// for size.
    ///
    /// # Errors
    /// Returns the errors of [`place`](Self::place).
    pub fn place_seeded(
        &mut self,
        topic: &TopicSpecs,
        replication_factor: i16,
        random: &mut JavaRandom,
    ) -> Result<Assignment, Error> {
        let Some(mut sets) = self.lanes_for(topic, replication_factor) else {
            return self.place(topic, replication_factor, random);
        };
        let partitions = topic.partitions();
        let mut out = Assignment::zeroed(topic.start, partitions, replication_factor);
        let replicas = out.replication_factor();
        out.flat_rows_mut(topic.start, partitions)
            .and_then(|rows| Lanes::place_specs(&mut sets, &topic.specs, replicas, rows, random))
            .ok_or(Error::Internal("a spec without a set of brokers"))?;
        Ok(out)
    }

    /// Returns the lanes of every set, if all have them and the topic has enough specs to gain from placing them in one
    /// loop. Choosing the path for each spec takes as long as placing a few partitions.
    fn lanes_for(&mut self, topic: &TopicSpecs, replication_factor: i16) -> Option<Vec<&mut Lanes>> {
        if self.traced || self.spread != Spread::Controller || topic.specs.len() <= self.prepared.len() {
            return None;
        }
        let mut sets = Vec::with_capacity(self.prepared.len());
        for brokers in &mut self.prepared {
            let KafkaBrokers::Striped(racks) = brokers else { return None };
            sets.push(racks.lanes_for(replication_factor)?);
        }
        Some(sets)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        cluster::{Broker, BrokerOrder, Cluster},
        placement::CanarySpec,
    };
    use alloc::format;

    /// Tracing takes the general path, one spec at a time. The intervals give runs below, at and above a shuffle.
    #[test]
    fn one_loop_over_the_lanes_equals_the_general_path() {
        for racks in [3, 4, 7] {
            let pod = |id| if id < 2 * racks + 1 { "canary" } else { "stable" };
            let brokers =
                (0..40).map(|id| Broker::new(id).with_rack(format!("r{}", id % racks)).with_pod(pod(id)));
            let view = Cluster::new(brokers.collect()).unwrap().as_controller(BrokerOrder::Controller, true);
            for (interval, replicas) in (2..80).flat_map(|interval| (1..=3).map(move |n| (interval, n))) {
                let rule = CanarySpec { pod: "canary".into(), interval }.rule();
                let rules = IsolationRules::new(rule.into_iter().collect()).unwrap();
                let mut placer = PodPlacer::new(KafkaPlacer::default(), &view, &rules);
                let topic = placer.eligibility().specs(5..400).unwrap();
                let mut place = |traced| {
                    placer.trace(traced);
                    assert_eq!(placer.lanes_for(&topic, replicas).is_none(), traced);
                    let mut random = JavaRandom::new(interval.into());
                    (placer.place_seeded(&topic, replicas, &mut random).unwrap().into_flat(), random)
                };
                assert_eq!(
                    place(false),
                    place(true),
                    "{racks} racks, interval {interval}, {replicas} replicas"
                );
            }
        }
    }
}
