//! Finds the broker that leads the most writes. Without write rates, size stands in for them.
//!
//! The figure is about the leaders of now. The finding is about the preferred leaders, because only those can be planned.

use alloc::{format, string::String, vec, vec::Vec};
use core::cmp::Reverse;
use serde::Serialize;

use super::relief::Relief;
use crate::{
    analysis::{
        DAY_SECONDS, Finding, FindingCode, Judge, Severity, Share, TopicSizes,
        fair_share::tolerance::{FAIR, tiny_bytes},
        leader_of, percent_tenths, ratio_text,
    },
    cluster::BrokerId,
    sorting::OrderBy as _,
    state::{PartitionState, TopicState, is_internal},
    value::Decimal,
};

/// A broker is too busy from this level, as it is for the counts of leaders and replicas.
pub(crate) const TOO_BUSY: i128 = FAIR + FAIR / 2;
/// The busiest brokers for which other leaders are looked for.
const MOST_BROKERS: usize = 8;
/// Sizes are used if at most one in this many is unknown, such as those of a topic that has just been created.
const UNKNOWN_ONE_IN: i128 = 10;

/// The broker that leads the most, compared with the other brokers of its pod.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct BusiestLeader {
    /// The broker id.
    pub broker: BrokerId,
    /// Number of partitions that it leads.
    pub partitions: u64,
    /// Their size in bytes, or `None` if over a tenth of the cluster's sizes are unknown, or no partition holds data.
    pub bytes: Option<Decimal>,
    /// Its load as a percentage of the mean: its write rate, or else its bytes, or else its partitions. A
    /// compacted partition counts as at most an average one.
    pub percent_of_mean: String,
    /// Number of its partitions whose size is unknown. In the bytes, each counts as an average partition.
    pub sizes_unknown: u64,
    /// The bytes per second that are written to its partitions, if brokers are compared by write rates.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub write_rate: Option<Decimal>,
    /// Whether a rule divides the brokers, so that the mean is not that of the cluster.
    #[serde(skip)]
    is_within_pod: bool,
}

impl BusiestLeader {
    /// Returns its load as a multiple of the mean, such as `1.5`.
    pub(crate) fn times_mean(&self) -> String {
        ratio_text(percent_tenths(&self.percent_of_mean), 1000)
    }

    /// Returns what its load was compared with.
    pub(crate) fn average(&self) -> String {
        let measure = if self.write_rate.is_some() {
            "write rate"
        } else if self.bytes.is_some() {
            "amount of data"
        } else {
            "count"
        };
        format!("{} average {measure}", if self.is_within_pod { "its pod's" } else { "the" })
    }
}

/// The partitions that one broker leads.
#[derive(Clone, Copy, Default)]
struct Led {
    partitions: u64,
    sizes_unknown: u64,
    bytes: i128,
    /// The part of the bytes that stands in for traffic.
    load: i128,
    /// In bytes per second. It stays 0 without usable rates.
    writes: i128,
}

/// What each broker leads, in the order of the judge's index.
pub(crate) struct Leadership<'a> {
    judge: &'a Judge<'a>,
    current: Vec<Led>,
    preferred: Vec<Led>,
    /// The topics that have sizes or rates, and that `balance_leaders` changes. Internal ones count only with rates.
    topics: Vec<&'a TopicState>,
    /// The preferred leader of each of their partitions. This is much faster to search than the partitions are.
    firsts: Vec<BrokerId>,
}

impl<'a> Leadership<'a> {
    pub(crate) fn new(judge: &'a Judge<'a>) -> Self {
        let none = vec![Led::default(); judge.index().ids().len()];
        Self { judge, current: none.clone(), preferred: none, topics: Vec::new(), firsts: Vec::new() }
    }

    /// Counts the partitions of a topic that have a live leader.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(crate) fn add_topic(&mut self, topic: &'a TopicState, sizes: TopicSizes<'_>) {
        let index = self.judge.index();
        for now in &topic.partitions {
            let target = now.target();
            let Some(leader) = self.live_leader(now, &target) else { continue };
            let load = Led::of(topic, now, leader, sizes);
            count(&mut self.current, index.place(leader), load, 1);
            count(&mut self.preferred, target.first().and_then(|id| index.place(*id)), load, 1);
        }
        if sizes.has_traffic() || (!sizes.is_empty() && !is_internal(&topic.name)) {
            self.topics.push(topic);
            self.firsts
                .extend(topic.partitions.iter().map(|now| now.replicas.first().copied().unwrap_or(-1)));
        }
    }

    /// Gives a partition that has been counted the first of these replicas as its preferred leader.
    pub(crate) fn reorder(
        &mut self,
        topic: &TopicState,
        now: &PartitionState,
        replicas: &[BrokerId],
        sizes: TopicSizes<'_>,
    ) {
        let target = now.target();
        let Some(leader) = self.live_leader(now, &target) else { return };
        let load = Led::of(topic, now, leader, sizes);
        let index = self.judge.index();
        count(&mut self.preferred, target.first().and_then(|id| index.place(*id)), load, -1);
        count(&mut self.preferred, replicas.first().and_then(|id| index.place(*id)), load, 1);
    }

    /// Compares the same brokers under other marks from now on.
    pub(crate) const fn set_judge(&mut self, judge: &'a Judge<'a>) {
        self.judge = judge;
    }

    fn live_leader(&self, now: &PartitionState, target: &[BrokerId]) -> Option<BrokerId> {
        leader_of(now, target).filter(|id| self.judge.is_up(*id))
    }

    /// Returns `None` if no live broker leads a partition.
    pub(crate) fn busiest(&self) -> Option<BusiestLeader> {
        self.busiest_of(&self.current)
    }

    /// Like [`busiest`](Self::busiest), once the preferred leaders are elected.
    pub(crate) fn busiest_preferred(&self) -> Option<BusiestLeader> {
        self.busiest_of(&self.preferred)
    }

    /// Returns the broker that electing the preferred leaders would overload, if every broker is clearly less busy now.
    pub(super) fn overloaded_by_election(&self) -> Option<BusiestLeader> {
        let level = |it: &BusiestLeader| percent_tenths(&it.percent_of_mean) * FAIR / 1000;
        let (now, then) = (self.busiest()?, self.busiest_preferred()?);
        (level(&then) >= TOO_BUSY && level(&then) > level(&now) + FAIR / 10).then_some(then)
    }

    fn busiest_of(&self, brokers: &[Led]) -> Option<BusiestLeader> {
        let (bytes, by_size) = (estimated(brokers, |led| led.bytes), estimated(brokers, |led| led.load));
        let counts: Vec<i128> = brokers.iter().map(|led| led.partitions.into()).collect();
        let written = written_bytes(brokers);
        let loads = self.ranked(written.as_ref().or(by_size.as_ref()).unwrap_or(&counts));
        let Load { at, broker, level, .. } = *loads.first().filter(|it| it.level > 0)?;
        let Led { partitions, sizes_unknown, writes, .. } = *brokers.get(at)?;
        Some(BusiestLeader {
            broker,
            partitions,
            bytes: bytes.and_then(|all| all.get(at).copied()).map(Decimal::from),
            percent_of_mean: Share::of_wide(level, FAIR).percent(),
            sizes_unknown,
            write_rate: written.map(|_| writes.into()),
            is_within_pod: !self.judge.eligibility().active_rules().is_empty(),
        })
    }

    /// Reports a broker that is the preferred leader of far more than the mean of the bytes, if reordering can relieve it.
    pub(super) fn hot_leader(&self, cluster: Relief<'_>) -> Option<Finding> {
        let (bytes, amount) = match written_bytes(&self.preferred) {
            Some(bytes) => (bytes, "write traffic"),
            None => (estimated(&self.preferred, |led| led.load)?, "data"),
        };
        let loads = self.ranked(&bytes);
        for hot in loads.iter().take(MOST_BROKERS).take_while(|it| it.level >= TOO_BUSY) {
            if !self.judge.takes_leaders(hot.broker) {
                continue;
            }
            let message = format!(
                "broker {} is the preferred leader of {} times as much {amount} as the average broker",
                hot.broker,
                ratio_text(hot.level, FAIR)
            );
            let finding = Finding::new(FindingCode::HotLeader, Severity::Info, message)
                .with_brokers([hot.broker].into());
            if self.can_relieve(hot, bytes.clone(), cluster, false) {
                return Some(finding);
            }
            // With an internal topic in its finding, the remedy includes the internal topics.
            if let Some(topic) = self.busiest_internal_topic(hot.broker, cluster)
                && self.can_relieve(hot, bytes.clone(), cluster, true)
            {
                return Some(finding.with_topic(&topic.name));
            }
        }
        None
    }

    fn busiest_internal_topic(&self, broker: BrokerId, cluster: Relief<'_>) -> Option<&'a TopicState> {
        let led_writes = |topic: &&TopicState| -> u64 {
            let led = topic.partitions.iter().filter(|now| now.replicas.first() == Some(&broker));
            led.filter_map(|now| cluster.sizes.of(topic).traffic(now)).sum()
        };
        self.topics.iter().copied().filter(|topic| is_internal(&topic.name)).max_by_key(led_writes)
    }

    /// Returns whether half of a broker's surplus can go to other replicas, none of which ends up above that.
    fn can_relieve(
        &self,
        load: &Load,
        mut bytes: Vec<i128>,
        cluster: Relief<'_>,
        moves_internal: bool,
    ) -> bool {
        let mut own = bytes.get(load.at).copied().unwrap_or(0);
        let goal = own.midpoint(load.mean);
        let mut led = Vec::new();
        let mut firsts = self.firsts.iter();
        for topic in &self.topics {
            for (now, first) in topic.partitions.iter().zip(&mut firsts) {
                if *first == load.broker
                    && (moves_internal || !is_internal(&topic.name))
                    && cluster.is_free(topic, now)
                {
                    led.extend(
                        cluster.sizes.of(topic).leader_load(topic, now).map(|size| (i128::from(size), now)),
                    );
                }
            }
        }
        // The size of a disk says nothing about how much traffic is negligible.
        let capacity = match cluster.sizes.traffic() {
            Some(_) => None,
            None => cluster.ledger.usage(load.broker).and_then(|(_, capacity)| capacity),
        };
        if own - load.mean <= tiny_bytes(capacity, led.len() as i128) {
            return false;
        }
        led.order_by_key(|(size, _)| Reverse(*size));
        let group = self.group_of(load.broker);
        for (size, now) in led {
            let followers = now.replicas.iter().copied().filter(|id| {
                *id != load.broker
                    && cluster.doubts.against_leading(*id).is_none()
                    && self.judge.is_up(*id)
                    && self.group_of(*id) == group
            });
            let places = followers.filter_map(|id| self.judge.index().place(id));
            let emptiest = places.min_by_key(|at| bytes.get(*at));
            if emptiest.and_then(|at| bytes.get(at)).is_some_and(|other| other + size <= goal) {
                add_to(&mut bytes, emptiest, size);
                own -= size;
            }
        }
        own <= goal
    }

    /// Returns the rule whose pod a broker is in. Brokers are compared only with those under the same rule.
    fn group_of(&self, id: BrokerId) -> Option<usize> {
        let pod = self.judge.broker(id)?.pod.as_ref()?;
        self.judge.eligibility().active_rules().iter().position(|rule| rule.pod == *pod)
    }

    /// Returns the load of every broker that leads or may lead, the highest first.
    fn ranked(&self, amounts: &[i128]) -> Vec<Load> {
        let groups = self.judge.eligibility().active_rules().len() + 1;
        let group = |id| self.group_of(id).map_or(0, |rule| rule + 1);
        let brokers = self.judge.index().ids().iter().zip(amounts).enumerate();
        let leaders = brokers.filter(|(_, (id, amount))| **amount > 0 || self.judge.takes_leaders(**id));
        let mut totals = vec![0; groups];
        let mut counts = vec![0; groups];
        for (_, (id, amount)) in leaders.clone() {
            add_to(&mut totals, Some(group(*id)), *amount);
            add_to(&mut counts, Some(group(*id)), 1);
        }
        let mut loads = Vec::new();
        for (at, (id, amount)) in leaders {
            let total = totals.get(group(*id)).map_or(1, |total| *total.max(&1));
            let count = counts.get(group(*id)).map_or(1, |count| *count.max(&1));
            let level = amount.saturating_mul(FAIR * count) / total;
            loads.push(Load { at, broker: *id, mean: total / count, level });
        }
        loads.order_by_key(|it| Reverse(it.level));
        loads
    }
}

#[derive(Clone, Copy)]
struct Load {
    /// The broker's position in the judge's index.
    at: usize,
    broker: BrokerId,
    /// The mean of its group.
    mean: i128,
    /// Relative to that mean, which is [`FAIR`].
    level: i128,
}

impl Led {
    /// Returns the load of one partition. Its size is that of the leader's replica, if that is known.
    fn of(topic: &TopicState, now: &PartitionState, leader: BrokerId, sizes: TopicSizes<'_>) -> Self {
        let size = sizes.replica(now, leader).or_else(|| sizes.partition(now));
        Self {
            partitions: 1,
            sizes_unknown: size.is_none().into(),
            bytes: size.unwrap_or(0).into(),
            load: sizes.size_as_load(topic, size.unwrap_or(0)).into(),
            writes: sizes.traffic(now).unwrap_or(0).into(),
        }
    }
}

/// Adds a partition to the broker at an index, or with a `sign` of -1 removes it.
fn count(brokers: &mut [Led], at: Option<usize>, partition: Led, sign: i64) {
    let Some(led) = at.and_then(|at| brokers.get_mut(at)) else { return };
    led.partitions = led.partitions.saturating_add_signed(sign);
    led.sizes_unknown = led.sizes_unknown.saturating_add_signed(partition.sizes_unknown.cast_signed() * sign);
    led.bytes += partition.bytes * i128::from(sign);
    led.load += partition.load * i128::from(sign);
    led.writes += partition.writes * i128::from(sign);
}

/// Returns the bytes that are written to each broker in a day, or `None` without write rates.
fn written_bytes(brokers: &[Led]) -> Option<Vec<i128>> {
    let bytes = brokers.iter().map(|led| led.writes * i128::from(DAY_SECONDS));
    bytes.clone().any(|bytes| bytes > 0).then(|| bytes.collect())
}

/// Returns the bytes of each broker, with the mean in place of an unknown size. Returns `None` if too little is known.
fn estimated(brokers: &[Led], bytes_of: fn(&Led) -> i128) -> Option<Vec<i128>> {
    let partitions: i128 = brokers.iter().map(|led| i128::from(led.partitions)).sum();
    let unknown: i128 = brokers.iter().map(|led| i128::from(led.sizes_unknown)).sum();
    let bytes: i128 = brokers.iter().map(bytes_of).sum();
    if bytes == 0 || unknown * UNKNOWN_ONE_IN > partitions {
        return None;
    }
    let mean = bytes.checked_div(partitions - unknown)?;
    Some(brokers.iter().map(|led| bytes_of(led) + mean * i128::from(led.sizes_unknown)).collect())
}

fn add_to(sums: &mut [i128], at: Option<usize>, amount: i128) {
    if let Some(sum) = at.and_then(|at| sums.get_mut(at)) {
        *sum += amount;
    }
}
