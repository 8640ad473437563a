//! Decides whether uneven counts matter. `audit` and the check of a plan both ask here, so they give the same answer.

use alloc::collections::BTreeSet;

use crate::{
    analysis::{
        Finding, FindingCode, Judge, Severity, Sizes,
        balance::Skew,
        fair_share::{
            Load,
            tolerance::{FAIR, NEARLY_FAIR},
        },
        located, topics_of,
    },
    sorted_map::SortedMap,
    sorting::CollectByInsertion as _,
    state::{BASE_BYTES, ClusterState, PartitionState, Row, TopicState},
};

/// The bytes of one eligible set, once a plan has run.
pub(super) struct SetBytes<'a> {
    pub(super) judge: &'a Judge<'a>,
    pub(super) set: usize,
    pub(super) current: &'a ClusterState,
    pub(super) sizes: &'a Sizes,
    /// Empty for an audit.
    pub(super) plan: &'a [Row<'a>],
    /// The data of each broker after the plan. Empty if some is unknown.
    pub(super) loads: &'a [Load],
}

impl SetBytes<'_> {
    /// Makes the finding of a skew an info if the bytes or the disks explain it. Returns whether it did.
    pub(super) fn excuse(&self, skew: &Skew, finding: &mut Finding) -> bool {
        let level =
            if skew.code == FindingCode::LeaderSkew { self.led_level(skew) } else { self.data_level(skew) };
        if level.is_some_and(|level| level <= NEARLY_FAIR) {
            finding.message += ", but its share of the bytes is even";
        } else if skew.follows_disks(self.loads) {
            finding.message += ", but the disks differ in size";
        } else {
            return false;
        }
        finding.severity = Severity::Info;
        true
    }

    /// Returns the level of the most loaded broker's data, or `None` if that is unknown.
    fn data_level(&self, skew: &Skew) -> Option<i128> {
        let load = self.loads.iter().find(|load| load.broker == skew.most.broker)?;
        let racks: BTreeSet<usize> = self.loads.iter().map(|load| load.rack).collect_by_insertion();
        // The shares assume partitions of equal size. Those that every rack must hold may be the largest.
        let mut forced = 0;
        for topic in &self.current.topics {
            for now in topic
                .partitions
                .iter()
                .filter(|now| now.target_count() >= racks.len() && self.has(topic, now))
            {
                forced += i128::from(self.sizes.of(topic).partition(now).unwrap_or(0));
            }
        }
        let of_rack: i128 = self.loads.iter().filter(|it| it.rack == load.rack).map(|it| it.disk.share).sum();
        Some(load.disk.level(0).saturating_mul(of_rack.max(1)) / of_rack.max(forced).max(1))
    }

    fn has(&self, topic: &TopicState, now: &PartitionState) -> bool {
        self.judge.set_for(&topic.name, now.partition) == Ok(self.set)
    }

    /// Returns the bytes that the most loaded broker leads, as a level, or `None` without sizes.
    fn led_level(&self, skew: &Skew) -> Option<i128> {
        let (mean, mut own, mut all) = (self.sizes.mean_leader_load()?, 0, 0);
        let weight = |topic: &TopicState, now: &PartitionState| {
            if !self.has(topic, now) {
                return 0;
            }
            i128::from(self.sizes.of(topic).leader_load(topic, now).unwrap_or(mean)) + i128::from(BASE_BYTES)
        };
        let leads = |replicas: &[_]| i128::from(replicas.first() == Some(&skew.most.broker));
        for topic in &self.current.topics {
            for now in &topic.partitions {
                let weight = weight(topic, now);
                all += weight;
                own += weight * leads(&now.target());
            }
        }
        let topics = topics_of(self.current);
        for row in self.plan {
            if let Some((topic, now)) = located(&topics, row) {
                own += weight(topic, now) * (leads(row.replicas) - leads(&now.target()));
            }
        }
        Some(own.saturating_mul(self.possible_leaders(skew)) / all.max(1))
    }

    /// Returns the number of brokers that can share the leaders, times `FAIR`.
    ///
    /// A broker leads only partitions that it holds. One with fewer replicas than an even share of the leaders counts in part.
    fn possible_leaders(&self, skew: &Skew) -> i128 {
        let total: u64 = skew.portions.iter().map(|it| it.count).sum();
        let even = i128::from(total / skew.portions.len().max(1) as u64).max(1);
        let replicas: SortedMap<_, _> =
            self.loads.iter().map(|load| (load.broker, load.holding.replicas)).collect();
        let mut possible = 0;
        for portion in &skew.portions {
            possible += replicas.get(&portion.broker).map_or(even, |count| even.min(*count));
        }
        possible * FAIR / even
    }
}
