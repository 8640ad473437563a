//! How many partitions each broker leads and holds.

use alloc::{string::String, vec, vec::Vec};
use serde::Serialize;

use crate::{
    cluster::{Broker, BrokerId, Cluster},
    state::Plan,
};

/// The load on one broker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct BrokerLoad {
    /// The broker.
    pub broker: BrokerId,
    /// The broker's rack, or `None` if it has none or the rack is unknown.
    pub rack: Option<String>,
    /// The broker's pod, or `None` if it has none.
    pub pod: Option<String>,
    /// Number of partitions with this broker as preferred leader.
    #[serde(rename = "leaders")]
    pub preferred_leaders: u64,
    /// Number of partitions that the broker currently leads, or `None` if leaders are unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub current_leaders: Option<u64>,
    /// Number of replicas on the broker, including leaders.
    pub replicas: u64,
}

impl BrokerLoad {
    /// Returns the load that a plan puts on each broker in the plan or cluster, sorted by id.
    #[must_use]
    pub fn of_plan(plan: &Plan, cluster: &Cluster) -> Vec<Self> {
        let registered = BrokerIndex::of_brokers(cluster.brokers());
        let planned = plan.entries.iter().flat_map(|entry| &entry.replicas);
        let index = BrokerIndex::new(registered.ids().iter().chain(planned).copied());
        let mut loads: Vec<Self> = index.ids().iter().map(|id| Self::new(&Broker::new(*id))).collect();
        for broker in cluster.brokers() {
            if let Some(load) = index.place(broker.id).and_then(|at| loads.get_mut(at)) {
                *load = Self::new(broker);
            }
        }
        for entry in &plan.entries {
            for (at, broker) in entry.replicas.iter().enumerate() {
                if let Some(load) = index.place(*broker).and_then(|at| loads.get_mut(at)) {
                    load.replicas += 1;
                    load.preferred_leaders += u64::from(at == 0);
                }
            }
        }
        loads
    }

    /// Creates an empty load for a broker.
    #[must_use]
    pub fn new(broker: &Broker) -> Self {
        Self {
            broker: broker.id,
            rack: broker.rack.name().map(Into::into),
            pod: broker.pod.clone(),
            preferred_leaders: 0,
            current_leaders: None,
            replicas: 0,
        }
    }
}

/// A fast map from broker id to index in a sorted list.
///
/// Dense ids use a lookup table and sparse ids a search, so memory use depends only on the number of brokers.
#[derive(Clone, Debug)]
pub struct BrokerIndex {
    ids: Vec<BrokerId>,
    /// The place of each id up to the highest, if that is worth it; `u32::MAX` where there is none.
    table: Vec<u32>,
}

impl BrokerIndex {
    /// Creates an index from ids in any order.
    #[must_use]
    pub fn new(ids: impl IntoIterator<Item = BrokerId>) -> Self {
        // Callers pass every replica of a cluster. Most repetitions are dropped before they are sorted.
        let mut recent = vec![None; 1024];
        let is_new = |id: &BrokerId| {
            recent
                .get_mut(id.unsigned_abs() as usize % 1024)
                .is_none_or(|last| last.replace(*id) != Some(*id))
        };
        Self::of(ids.into_iter().filter(is_new).collect())
    }

    /// The same, of a list that is there.
    pub(crate) fn of(mut ids: Vec<BrokerId>) -> Self {
        ids.sort_unstable();
        ids.dedup();
        let highest = ids.last().copied().and_then(|id| usize::try_from(id).ok()).unwrap_or(0);
        let mut table = Vec::new();
        if highest < ids.len() * 8 + 1024 {
            table = vec![u32::MAX; highest + 1];
            for (place, id) in (0_u32..).zip(&ids) {
                if let Some(entry) = usize::try_from(*id).ok().and_then(|id| table.get_mut(id)) {
                    *entry = place;
                }
            }
        }
        Self { ids, table }
    }

    /// An index of these brokers.
    pub(crate) fn of_brokers(brokers: &[Broker]) -> Self {
        Self::new(brokers.iter().map(|broker| broker.id))
    }

    /// Returns the ids in ascending order.
    #[must_use]
    pub fn ids(&self) -> &[BrokerId] {
        &self.ids
    }

    /// Returns the index of `id`, or `None` if it is absent.
    #[inline]
    #[must_use]
    #[cfg_attr(hot_paths, optimize(speed))]
    pub fn place(&self, id: BrokerId) -> Option<usize> {
        if self.table.is_empty() {
            return self.ids.binary_search(&id).ok();
        }
        let place = self.table.get(usize::try_from(id).ok()?).copied()?;
        (place != u32::MAX).then_some(place as usize)
    }
}
