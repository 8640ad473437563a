//! Measures how evenly the brokers of each eligible set share its partitions.
//!
//! Brokers of different pods are not compared, and neither are those that are fenced, shutting down, cordoned or
//! retiring. The leaders of demoted brokers are not compared either.
//!
//! A set is skewed if one broker has more than twice an even share, or 1.5 times that and twice as much as another. The
//! difference must be more than chance, so 4 of 8 leaders on one of four brokers are no skew, but 40 of 80 are. It must
//! also hold against the [fair shares](super::fair_share), so that a plan can remove it.

use alloc::{
    format,
    string::{String, ToString as _},
    vec,
    vec::Vec,
};
use serde::Serialize;

use super::{
    BrokerIndex, Finding, FindingCode, Judge, Ledger, Severity, Share,
    fair_share::{Disk, Group, Holding, Load, Portion, fair_shares},
    partitions::checks::skewed,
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
    /// The partitions of which each broker has the only replica.
    sole: Vec<u32>,
    /// The number of partitions by their number of replicas in the set.
    factors: Vec<u64>,
}

impl<'j> SetCount<'j> {
    pub(super) fn new(members: &'j BrokerIndex) -> Self {
        let count = members.ids().len();
        let (carried, sole) = (vec![Carried::default(); count], vec![0; count]);
        Self { members, partitions: 0, carried, sole, factors: Vec::new() }
    }

    /// A partition that may use the set. Says whether all its replicas are on the set's brokers.
    pub(super) fn add(&mut self, replicas: &[BrokerId]) -> bool {
        self.partitions += 1;
        let mut inside = 0;
        for (at, id) in replicas.iter().enumerate() {
            let Some(place) = self.members.place(*id) else { continue };
            if let Some((carried, sole)) = self.carried.get_mut(place).zip(self.sole.get_mut(place)) {
                carried.add(at == 0);
                *sole += u32::from(replicas.len() == 1);
                inside += 1;
            }
        }
        if self.factors.len() <= inside {
            self.factors.resize(inside + 1, 0);
        }
        if let Some(partitions) = self.factors.get_mut(inside) {
            *partitions += 1;
        }
        inside == replicas.len()
    }

    fn brokers(&self) -> impl Iterator<Item = (BrokerId, Carried)> {
        self.members.ids().iter().copied().zip(self.carried.iter().copied())
    }

    /// Returns each broker's count of what a skew is about: its preferred leaders or its replicas.
    pub(super) fn counts(&self, code: FindingCode) -> impl Iterator<Item = (BrokerId, u64)> {
        self.brokers().map(move |(id, carried)| {
            let count =
                if code == FindingCode::LeaderSkew { carried.preferred_leaders } else { carried.replicas };
            (id, count.into())
        })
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

    /// Returns a test for the brokers to compare. One without a pod that joins brokers with pods belongs nowhere yet.
    fn compared(&self, judge: &Judge<'_>) -> impl Fn(BrokerId) -> bool {
        let has_pod = |id| judge.broker(id).is_some_and(|broker| broker.pod.is_some());
        let needs_pod = !judge.eligibility().active_rules().is_empty()
            && self.brokers().all(|(id, carried)| carried.replicas == 0 || has_pod(id));
        move |id| judge.takes_replicas(id) && (!needs_pod || has_pod(id))
    }

    /// Returns the compared brokers of each rack, with the bounds on their replicas.
    fn rack_groups(&self, judge: &Judge<'_>, set: usize) -> Vec<Group> {
        let (is_compared, rack_of) = (self.compared(judge), |id| rack_index(judge, id));
        let numbers = self.members.ids().iter().map(|id| rack_of(*id) + 1).max().unwrap_or(0);
        // For each rack, all its brokers, and the replicas on those that are not compared.
        let (mut groups, mut racks) = (vec![Group::default(); numbers], vec![(0_usize, 0_u64); numbers]);
        for (id, carried) in self.brokers() {
            let Some((group, (all, elsewhere))) = groups.get_mut(rack_of(id)).zip(racks.get_mut(rack_of(id)))
            else {
                continue;
            };
            *all += 1;
            if is_compared(id) {
                group.brokers += 1;
            } else {
                *elsewhere += u64::from(carried.replicas);
            }
        }
        let count = racks.iter().filter(|(all, _)| *all > 0).count();
        for (factor, partitions) in self.factors.iter().enumerate().filter(|(_, count)| **count > 0) {
            let limit = if factor <= count { 1 } else { judge.rack_limit(set, factor).unwrap_or(factor) };
            let room: usize = racks.iter().map(|(all, _)| limit.min(*all)).sum();
            for (group, (all, _)) in groups.iter_mut().zip(&racks) {
                let most = limit.min(*all).min(factor);
                let least = (factor + most).saturating_sub(room).max((factor >= count).into());
                group.least += partitions * least as u64;
                group.most += partitions * most as u64;
            }
        }
        for (group, (_, elsewhere)) in groups.iter_mut().zip(&racks) {
            (group.least, group.most) =
                (group.least.saturating_sub(*elsewhere), group.most.saturating_sub(*elsewhere));
        }
        groups
    }

    /// Returns the data of each broker, with the share that its disk and its rack allow, or `None` if some is unknown.
    pub(super) fn loads(&self, judge: &Judge<'_>, set: usize, ledger: &Ledger) -> Option<Vec<Load>> {
        let (is_compared, mut loads) = (self.compared(judge), Vec::new());
        for (broker, carried) in self.brokers().filter(|(id, _)| is_compared(*id)) {
            let holding = Holding { replicas: carried.replicas.into(), ..ledger.holding(broker)? };
            loads.push(Load { broker, rack: rack_index(judge, broker), holding, disk: Disk::default() });
        }
        Load::share_within(&mut loads, self.rack_groups(judge, set));
        Some(loads)
    }

    /// Returns the replicas of each broker, with the share that its rack allows.
    pub(super) fn replica_portions(&self, judge: &Judge<'_>, set: usize) -> Vec<Portion> {
        let (is_compared, groups) = (self.compared(judge), self.rack_groups(judge, set));
        let brokers = || self.brokers().filter(|(id, _)| is_compared(*id));
        let shares = fair_shares(&groups, brokers().map(|(_, carried)| u64::from(carried.replicas)).sum());
        let portion = |(broker, carried): (BrokerId, Carried)| Portion {
            broker,
            count: carried.replicas.into(),
            fair: shares.get(rack_index(judge, broker)).copied().unwrap_or(0),
        };
        brokers().map(portion).collect()
    }

    /// Returns the preferred leaders of each broker, with the share that its replicas allow.
    fn leader_portions(&self, judge: &Judge<'_>) -> Vec<Portion> {
        let is_compared = self.compared(judge);
        let brokers = || {
            self.brokers().zip(&self.sole).filter(|((id, _), _)| is_compared(*id) && judge.takes_leaders(*id))
        };
        let groups: Vec<Group> = brokers()
            .map(|((_, carried), sole)| Group {
                brokers: 1,
                least: (*sole).into(),
                most: carried.replicas.into(),
            })
            .collect();
        let total = brokers().map(|((_, carried), _)| u64::from(carried.preferred_leaders)).sum();
        (brokers().zip(fair_shares(&groups, total)))
            .map(|(((broker, carried), _), fair)| Portion {
                broker,
                count: carried.preferred_leaders.into(),
                fair,
            })
            .collect()
    }

    /// Returns whether the replicas or leaders are far from even, whatever the reason.
    pub(super) fn is_uneven(&self, judge: &Judge<'_>) -> bool {
        self.replicas(|id| judge.takes_replicas(id)).is_skewed() || self.has_uneven_leaders(judge)
    }

    pub(super) fn has_uneven_leaders(&self, judge: &Judge<'_>) -> bool {
        self.preferred_leaders(|id| judge.takes_leaders(id)).is_skewed()
    }

    /// Returns the broker that is furthest above its share of the preferred leaders or of the replicas.
    pub(super) fn busiest(&self, code: FindingCode, judge: &Judge<'_>, set: usize) -> Option<Portion> {
        let portions = if code == FindingCode::LeaderSkew {
            self.leader_portions(judge)
        } else {
            self.replica_portions(judge, set)
        };
        portions.into_iter().max_by_key(|it| it.ratio())
    }

    /// Returns the skews of preferred leaders and of replicas.
    pub(super) fn skews(&self, judge: &Judge<'_>, set: usize) -> impl Iterator<Item = Skew> {
        [
            Skew::new(FindingCode::LeaderSkew, self.leader_portions(judge)),
            Skew::new(FindingCode::ReplicaSkew, self.replica_portions(judge, set)),
        ]
        .into_iter()
        .flatten()
    }
}

fn rack_index(judge: &Judge<'_>, broker: BrokerId) -> usize {
    judge.rack_number(broker).unwrap_or(0) as usize
}

/// A broker that has far more leaders or replicas than it must.
#[derive(Debug)]
pub(super) struct Skew {
    pub(super) code: FindingCode,
    pub(super) most: Portion,
    least: Portion,
    /// Those of all brokers that are compared.
    pub(super) portions: Vec<Portion>,
}

impl Skew {
    fn new(code: FindingCode, portions: Vec<Portion>) -> Option<Self> {
        let most = *portions.iter().rev().max_by_key(|it| it.ratio())?;
        let least = *portions.iter().filter(|it| it.fair > 0).min_by_key(|it| it.ratio())?;
        let is_uneven = Extent::of(portions.iter().map(|it| (it.broker, it.count))).is_skewed();
        (is_uneven && most.is_far_above(least)).then_some(Self { code, most, least, portions })
    }

    /// Returns whether the disks differ in size, and no skew is left once a larger disk has a larger share.
    pub(super) fn follows_disks(&self, loads: &[Load]) -> bool {
        let replicas: i128 = loads.iter().map(|load| load.holding.replicas).sum();
        let shares = loads.iter().map(|load| load.disk.share).sum::<i128>().max(1);
        // A small disk may still have its even share, if the replicas are small.
        let portion = |(even, load): (&Portion, &Load)| {
            let by_disk = u64::try_from(replicas * load.disk.share / shares).unwrap_or(0);
            Portion { fair: even.fair.max(by_disk), ..*even }
        };
        let capacities = || loads.iter().filter_map(|load| load.holding.capacity);
        self.code == FindingCode::ReplicaSkew
            && capacities().min() != capacities().max()
            && Self::new(self.code, self.portions.iter().zip(loads).map(portion).collect()).is_none()
    }

    pub(super) fn finding(&self, judge: &Judge<'_>, set: usize) -> Finding {
        let Self { code, most, least, portions } = self;
        let noun = if *code == FindingCode::LeaderSkew { "preferred leaders" } else { "replicas" };
        let label = |id| label(id, judge.broker(id));
        let times = match least.count {
            0 => "none".into(),
            least => format!("{} times as many as the {least}", times(most.count, least)),
        };
        let broker = format!("{}, {times} on broker {}", label(most.broker), label(least.broker));
        let sentence = skewed(most.count, portions.iter().map(|it| it.count).sum(), noun, broker, most.fair);
        let several = judge.eligibility().sets().len() > 1;
        let whose = judge.set(set).map(|set| set_words(set, several)).unwrap_or_default();
        Finding::new(*code, Severity::Warning, format!("{whose}{sentence}"))
            .with_brokers([most.broker].into())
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
        let portion = |count| Portion { count, fair: self.even(), ..Portion::default() };
        portion(self.max).is_far_above(portion(self.min))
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
