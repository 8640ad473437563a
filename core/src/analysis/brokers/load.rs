//! How many partitions each broker leads and holds.

use alloc::{string::String, vec, vec::Vec};
use serde::Serialize;

use crate::{
    cluster::{Broker, BrokerId, Cluster},
    state::Plan,
};

/// What one broker carries.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct BrokerLoad {
    /// The broker.
    pub broker: BrokerId,
    /// Its rack.
    pub rack: Option<String>,
    /// Its pod.
    pub pod: Option<String>,
    /// Partitions whose preferred leader, the first replica, it is.
    #[serde(rename = "leaders")]
    pub preferred_leaders: u64,
    /// Partitions that it leads now; none where the source does not show who leads.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub current_leaders: Option<u64>,
    /// Partitions of which it has a replica, those it leads included.
    pub replicas: u64,
}

impl BrokerLoad {
    /// What the partitions of a plan put on each broker of the plan or the cluster, ascending by id.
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

    /// No load yet.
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

/// From a broker's id to its place in an ascending list, quickly: asked once for each replica.
///
/// Ids that lie close together get a table; ids made from addresses, say, are searched for. So memory grows with the
/// number of brokers, never with their ids.
#[derive(Clone, Debug)]
pub struct BrokerIndex {
    ids: Vec<BrokerId>,
    /// The place of each id up to the highest, if that is worth it; `u32::MAX` where there is none.
    table: Vec<u32>,
}

impl BrokerIndex {
    /// An index of these ids, in any order.
    #[must_use]
    pub fn new(ids: impl IntoIterator<Item = BrokerId>) -> Self {
        Self::of(ids.into_iter().collect())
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

    /// The ids, ascending.
    #[must_use]
    pub fn ids(&self) -> &[BrokerId] {
        &self.ids
    }

    /// The place of an id among them.
    #[inline]
    #[must_use]
    pub fn place(&self, id: BrokerId) -> Option<usize> {
        if self.table.is_empty() {
            return self.ids.binary_search(&id).ok();
        }
        let place = self.table.get(usize::try_from(id).ok()?).copied()?;
        (place != u32::MAX).then_some(place as usize)
    }
}
