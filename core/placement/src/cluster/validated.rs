//! A validated list of brokers.

use alloc::{vec, vec::Vec};
use core::mem::replace;

use super::{Broker, ClusterView, Rack};
use crate::{
    error::{BrokerName, Error},
    java::{integer_hash, iteration_order},
    limits::{MAX_BROKERS, MAX_NAME_BYTES},
};

/// The order in which brokers are passed to the placer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum BrokerOrder {
    /// The controller's iteration order, regardless of input order.
    #[default]
    Controller,
    /// The input order, for comparison with Kafka's classes called directly.
    Given,
}

/// A validated set of brokers: ids are unique and non-negative, and names and counts are within limits.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cluster {
    // INVARIANT: at most MAX_BROKERS, ids unique and not negative, names at most MAX_NAME_BYTES long.
    brokers: Vec<Broker>,
}

impl Cluster {
    /// Validates the brokers and creates a cluster.
    ///
    /// # Errors
    /// Returns [`Error::TooManyBrokers`], [`Error::NegativeBrokerId`], [`Error::RepeatedBrokerId`] or
    /// [`Error::NameTooLong`].
    pub fn new(brokers: Vec<Broker>) -> Result<Self, Error> {
        if brokers.len() > MAX_BROKERS {
            return Err(Error::TooManyBrokers { brokers: brokers.len() });
        }
        let is_long = |name: Option<&str>| name.is_some_and(|name| name.len() > MAX_NAME_BYTES);
        for (index, broker) in brokers.iter().enumerate() {
            if broker.id < 0 {
                return Err(Error::NegativeBrokerId { index, id: broker.id });
            }
            if is_long(broker.rack.name()) {
                return Err(Error::NameTooLong { index, name: BrokerName::Rack });
            }
            if is_long(broker.pod.as_deref()) {
                return Err(Error::NameTooLong { index, name: BrokerName::Pod });
            }
        }
        // A set of ids would add a kilobyte to the smallest WebAssembly module.
        let mut ids: Vec<_> = brokers.iter().map(|broker| broker.id).collect();
        ids.sort_unstable();
        let mut seen = vec![false; ids.len()];
        let mut is_repeated = |id| {
            seen.get_mut(ids.partition_point(|other| *other < id)).is_some_and(|seen| replace(seen, true))
        };
        match brokers.iter().enumerate().find(|(_, broker)| is_repeated(broker.id)) {
            Some((index, &Broker { id, .. })) => Err(Error::RepeatedBrokerId { index, id }),
            None => Ok(Self { brokers }),
        }
    }

    /// Returns all brokers, in the order given.
    #[must_use]
    pub fn brokers(&self) -> &[Broker] {
        &self.brokers
    }

    /// Returns whether every broker's rack is unknown. This is different from brokers that are known to have no rack.
    #[must_use]
    pub fn racks_unknown(&self) -> bool {
        !self.brokers.is_empty() && self.brokers.iter().all(|broker| broker.rack == Rack::Unknown)
    }

    /// Returns the cluster as the controller sees it when it creates a topic or adds partitions.
    ///
    /// If `rack_aware` is false, racks are ignored, which the controller itself cannot do. Pods are kept.
    ///
    /// Source: `ReplicationControlManager`, `BrokerHeartbeatManager.UsableBrokerIterator`.
    #[must_use]
    pub fn as_controller(&self, order: BrokerOrder, rack_aware: bool) -> ClusterView {
        self.seen(order, rack_aware, false)
    }

    /// Returns the cluster as Kafka's command line tools see it: every broker takes any replica, fenced or not.
    ///
    /// If `rack_aware` is false, racks are ignored but pods are kept. Source: `ReassignPartitionsCommand`.
    #[must_use]
    pub fn as_tool(&self, order: BrokerOrder, rack_aware: bool) -> ClusterView {
        self.seen(order, rack_aware, true)
    }

    /// A tool sees all brokers, and none of their states.
    fn seen(&self, order: BrokerOrder, rack_aware: bool, by_tool: bool) -> ClusterView {
        let seen = self.brokers.iter().filter(|broker| by_tool || broker.is_usable());
        ClusterView::new(&ordered(seen.collect(), order), by_tool, rack_aware)
    }
}

/// The controller keeps its brokers in a `HashMap` by id. Ids are put in ascending here, which settles the order
/// of two that share a bucket, so that the caller's order never reaches a result.
fn ordered(mut brokers: Vec<&Broker>, order: BrokerOrder) -> Vec<&Broker> {
    if order == BrokerOrder::Given {
        return brokers;
    }
    brokers.sort_unstable_by_key(|broker| broker.id);
    let hashes: Vec<i32> = brokers.iter().map(|broker| integer_hash(broker.id)).collect();
    iteration_order(&hashes).into_iter().filter_map(|at| brokers.get(at).copied()).collect()
}
