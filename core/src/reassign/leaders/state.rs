//! What each broker leads, and which replicas may lead each partition.

use alloc::{vec, vec::Vec};
use core::cmp::Reverse;

use crate::{
    analysis::Sizes,
    cluster::BrokerId,
    reassign::{
        dense::{Index, NONE, Table as _, Tally, index},
        planner::Planner,
    },
    state::{BASE_BYTES, is_internal},
};

/// The mean load of a pod, as a fixed-point number.
pub(super) const MEAN: i128 = 1 << 24;
/// The cost of a deviation in bytes, relative to the same deviation in counts.
pub(super) const BYTES_WEIGHT: i128 = 32;
pub(super) const MAX_PASSES: usize = 100;

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Broker {
    /// Its pod as an index, or `None` if it may not lead.
    pub(super) pod: Option<Index>,
    pub(super) bytes: i128,
    pub(super) count: i128,
}

/// The totals of a pod.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Pod {
    pub(super) brokers: i128,
    pub(super) bytes: i128,
    pub(super) count: i128,
}

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Partition {
    pub(super) change: Index,
    pub(super) topic: Index,
    pub(super) size: u64,
    pub(super) leader: Index,
    /// The brokers that may lead it, as a range of `Leaders::candidates`.
    pub(super) candidates: (Index, Index),
}

#[derive(Clone)]
pub(super) struct Leaders {
    pub(super) brokers: Vec<Broker>,
    pub(super) pods: Vec<Pod>,
    /// Sorted by descending size.
    pub(super) partitions: Vec<Partition>,
    pub(super) candidates: Vec<Index>,
    pub(super) by_topic: Tally,
    /// Whether the bytes are those written in a day, and not sizes.
    pub(super) has_rates: bool,
}

impl Leaders {
    pub(super) fn candidates_of(&self, partition: Partition) -> &[Index] {
        self.candidates
            .get(partition.candidates.0 as usize..partition.candidates.1 as usize)
            .unwrap_or_default()
    }

    pub(super) fn transfer(&mut self, at: Index, to: Index) {
        let Partition { topic, size, leader, .. } = self.partitions.at(at);
        for (broker, sign) in [(leader, -1), (to, 1)] {
            self.by_topic.add(topic, broker, sign);
            self.brokers.update(broker, |broker| {
                broker.bytes += i128::from(sign) * i128::from(size);
                broker.count += i128::from(sign);
            });
        }
        self.partitions.update(at, |partition| partition.leader = to);
    }
}

/// The topics whose leaders are evened out together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Pass {
    /// All topics count, but the internal ones keep their leaders.
    Ordinary,
    /// Only this internal topic counts.
    Internal(Index),
}

impl Planner<'_> {
    /// Returns the groups of brokers whose leaders are compared. Pods that share no partition are apart even without a rule.
    fn leader_groups(&self) -> Vec<Vec<BrokerId>> {
        let (pods, mut groups) = (self.pools.pods(), self.pools.groups());
        let pod_of = |id: &BrokerId| self.judge.broker(*id).map(|broker| &broker.pod);
        let spans_pods = |ids: &[BrokerId]| ids.iter().any(|id| pod_of(id) != ids.first().and_then(pod_of));
        let mut partitions = self.topics.iter().flat_map(|topic| &topic.partitions);
        if pods.len() > groups.len()
            && !partitions.any(|now| spans_pods(&now.replicas))
            && !self.changes.iter().any(|change| spans_pods(&change.brokers()))
        {
            groups = pods;
        }
        for group in &mut groups {
            group.retain(|id| self.pools.doubts.against_leading(*id).is_none());
        }
        groups
    }

    /// Returns what each broker leads after the changes. If topics are selected, only those count.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(super) fn leaders(&self, sizes: &Sizes, reorders_tiered: bool, pass: Pass) -> Leaders {
        let counts = |topic: Index| pass == Pass::Ordinary || pass == Pass::Internal(topic);
        let mean = sizes.mean_leader_load();
        let weight =
            |size: Option<u64>| mean.map_or(0, |mean| size.unwrap_or(mean).saturating_add(BASE_BYTES));
        let at = |id: BrokerId| self.fullness.index(id);
        let groups = self.leader_groups();
        let mut brokers = vec![Broker::default(); self.fullness.disks.len()];
        let mut pods = vec![Pod::default(); groups.len()];
        for (group, pod) in groups.iter().zip(0..) {
            for id in group {
                brokers.update(at(*id), |broker| broker.pod = Some(pod));
            }
            pods.update(pod, |pod| pod.brokers = group.len() as i128);
        }
        let mut order: Vec<_> =
            self.changes.iter().zip(0..).filter(|(change, _)| counts(change.topic_index)).collect();
        order.sort_by_key(|(change, _)| (change.topic_index, change.now.partition));
        let mut changes = order.into_iter().peekable();
        let (mut partitions, mut candidates) = (Vec::new(), Vec::new());
        let mut by_topic = Tally::new(self.topics.len());
        for (state, topic) in self.topics.iter().zip(0..) {
            if !counts(topic) || !self.limits.selects(state) {
                continue;
            }
            let is_fixed = pass == Pass::Ordinary && is_internal(&state.name);
            let sizes = sizes.of(state);
            for now in &state.partitions {
                let size = weight(sizes.leader_load(state, now));
                let change = changes.next_if(|(change, _)| core::ptr::eq(change.now, now));
                let first = change.map_or_else(
                    || now.target().first().copied(),
                    |(change, _)| change.slots.first()?.broker(),
                );
                let leader = first.map_or(NONE, at);
                by_topic.add(topic, leader, 1);
                brokers.update(leader, |broker| {
                    (broker.bytes, broker.count) = (broker.bytes + i128::from(size), broker.count + 1);
                });
                // Leadership never leaves a pod, so these totals are the same in every run.
                let Some(pod) = brokers.at(leader).pod else { continue };
                pods.update(pod, |pod| {
                    (pod.bytes, pod.count) = (pod.bytes + i128::from(size), pod.count + 1);
                });
                let Some((change, position)) = change else { continue };
                if is_fixed || (change.is_tiered() && !reorders_tiered && !change.loses_leader()) {
                    continue;
                }
                let start = candidates.len();
                let brokers_of_change = change.slots.iter().filter_map(|slot| slot.broker());
                let able = brokers_of_change.filter(|id| self.pools.may_lead(change, *id)).map(at);
                candidates.extend(able.filter(|other| brokers.at(*other).pod == Some(pod)));
                candidates.get_mut(start..).unwrap_or_default().sort_unstable();
                let candidates = (index(start), index(candidates.len()));
                partitions.push(Partition { change: position, topic, size, leader, candidates });
            }
        }
        partitions.sort_by_key(|partition| Reverse(partition.size));
        Leaders { brokers, pods, partitions, candidates, by_topic, has_rates: sizes.traffic().is_some() }
    }
}
