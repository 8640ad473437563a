//! Finds the broker that leads the most data. Size stands in for traffic, which is not known.
//!
//! The figure is about the leaders of now. The finding is about the preferred leaders, because only those can be planned.

use alloc::{format, string::String, vec, vec::Vec};
use core::cmp::Reverse;
use serde::Serialize;

use super::relief::Relief;
use crate::{
    analysis::{
        Finding, FindingCode, Judge, Severity, Share, TopicSizes,
        fair_share::tolerance::{FAIR, tiny_bytes},
        leader_of, ratio_text,
    },
    cluster::BrokerId,
    sorting::OrderBy as _,
    state::{PartitionState, is_internal},
    value::Decimal,
};

/// A broker is too busy from this level, as it is for the counts of leaders and replicas.
pub(super) const TOO_BUSY: i128 = FAIR + FAIR / 2;
/// The busiest brokers for which other leaders are looked for.
const MOST_BROKERS: usize = 8;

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
    /// Their size in bytes, or `None` if the size of a partition in the cluster is unknown, or none holds data.
    pub bytes: Option<Decimal>,
    /// Those bytes as a percentage of the mean. Without bytes, this counts partitions.
    pub percent_of_mean: String,
}

/// What each broker leads, in the order of the judge's index.
pub(super) struct Leadership<'a> {
    judge: &'a Judge<'a>,
    partitions: Vec<i128>,
    bytes: Vec<i128>,
    preferred_bytes: Vec<i128>,
    lacks_size: bool,
}

impl<'a> Leadership<'a> {
    pub(super) fn new(judge: &'a Judge<'a>) -> Self {
        let zeros = vec![0; judge.index().ids().len()];
        Self {
            judge,
            partitions: zeros.clone(),
            bytes: zeros.clone(),
            preferred_bytes: zeros,
            lacks_size: false,
        }
    }

    /// Counts a partition, whose replicas will be `target`.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(super) fn add(&mut self, now: &PartitionState, target: &[BrokerId], sizes: TopicSizes<'_>) {
        let Some(leader) = leader_of(now, target).filter(|id| self.judge.is_up(*id)) else { return };
        let size =
            if self.lacks_size { None } else { sizes.replica(now, leader).or_else(|| sizes.partition(now)) };
        self.lacks_size = size.is_none();
        let size = i128::from(size.unwrap_or(0));
        let index = self.judge.index();
        add_to(&mut self.partitions, index.place(leader), 1);
        add_to(&mut self.bytes, index.place(leader), size);
        add_to(&mut self.preferred_bytes, target.first().and_then(|id| index.place(*id)), size);
    }

    /// Returns `None` if no live broker leads a partition.
    pub(super) fn busiest(&self) -> Option<BusiestLeader> {
        let has_bytes = !self.lacks_size && self.bytes.iter().any(|bytes| *bytes > 0);
        let loads = self.ranked(if has_bytes { &self.bytes } else { &self.partitions });
        let Load { at, broker, level, .. } = *loads.first().filter(|it| it.level > 0)?;
        Some(BusiestLeader {
            broker,
            partitions: u64::try_from(*self.partitions.get(at)?).ok()?,
            bytes: self.bytes.get(at).filter(|_| has_bytes).map(|bytes| (*bytes).into()),
            percent_of_mean: Share::of_wide(level, FAIR).percent(),
        })
    }

    /// Reports a broker that is the preferred leader of far more than the mean of the bytes, if reordering can relieve it.
    pub(super) fn hot_leader(&self, cluster: Relief<'_>) -> Option<Finding> {
        if self.lacks_size {
            return None;
        }
        let loads = self.ranked(&self.preferred_bytes);
        let mut busy = loads.iter().take(MOST_BROKERS).take_while(|it| it.level >= TOO_BUSY);
        let hot = busy.find(|it| self.judge.takes_leaders(it.broker) && self.can_relieve(it, cluster))?;
        let message = format!(
            "broker {} is the preferred leader of {} times as much data as the average broker",
            hot.broker,
            ratio_text(hot.level, FAIR)
        );
        Some(Finding::new(FindingCode::HotLeader, Severity::Info, message).with_brokers([hot.broker].into()))
    }

    /// Returns whether half of a broker's surplus can go to other replicas, none of which ends up above that.
    fn can_relieve(&self, load: &Load, cluster: Relief<'_>) -> bool {
        let mut bytes = self.preferred_bytes.clone();
        let mut own = bytes.get(load.at).copied().unwrap_or(0);
        let goal = own.midpoint(load.mean);
        let mut led = Vec::new();
        for topic in cluster.current.topics.iter().filter(|topic| !is_internal(&topic.name)) {
            for now in topic.partitions.iter().filter(|now| now.replicas.first() == Some(&load.broker)) {
                if cluster.is_free(topic, now) {
                    led.push((i128::from(cluster.sizes.of(topic).partition(now).unwrap_or(0)), now));
                }
            }
        }
        let capacity = cluster.ledger.usage(load.broker).and_then(|(_, capacity)| capacity);
        if own - load.mean <= tiny_bytes(capacity, led.len() as i128) {
            return false;
        }
        led.order_by_key(|(size, _)| Reverse(*size));
        let group = self.group_of(load.broker);
        for (size, now) in led {
            let followers = now.replicas.iter().copied().filter(|id| {
                *id != load.broker && self.judge.takes_leaders(*id) && self.group_of(*id) == group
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

fn add_to(sums: &mut [i128], at: Option<usize>, amount: i128) {
    if let Some(sum) = at.and_then(|at| sums.get_mut(at)) {
        *sum += amount;
    }
}
