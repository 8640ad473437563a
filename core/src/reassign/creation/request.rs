//! The input and the result of a balanced placement.

use alloc::vec::Vec;

use crate::{
    analysis::{BrokerLoad, Doubts, Judge, Ledger, Sizes, Totals},
    cluster::BrokerId,
    placement::{Assignment, TopicSpecs},
    state::{ClusterState, TopicState},
};

/// Chooses the replicas of topics. Older pickles need the algorithm of their release, so there is more than one.
pub(crate) type BalanceFn = fn(BalanceRequest<'_>) -> Balanced;

/// The topics to place, and the cluster whose load counts.
pub(crate) struct BalanceRequest<'a> {
    /// Each set that a topic uses has enough candidates, and one of them is live.
    pub(crate) topics: &'a [NewPartitions<'a>],
    /// The mean of the replica sizes that the topics state.
    pub(crate) expected_mean: Option<u64>,
    pub(crate) judge: &'a Judge<'a>,
    #[cfg_attr(
        target_arch = "wasm32",
        expect(dead_code, reason = "only the placer of version 0.4 reads it")
    )]
    pub(crate) current: &'a ClusterState,
    pub(crate) sizes: &'a Sizes,
    pub(crate) totals: &'a Totals,
    pub(crate) ledger: Ledger,
    pub(crate) doubts: &'a Doubts,
    /// The brokers that may get replicas, for each eligible set.
    pub(crate) candidates: &'a [Vec<BrokerId>],
    pub(crate) seed: i64,
}

/// The new partitions of one topic.
pub(crate) struct NewPartitions<'a> {
    pub(crate) name: &'a str,
    /// The topic, if it exists.
    pub(crate) existing: Option<&'a TopicState>,
    pub(crate) specs: &'a TopicSpecs,
    pub(crate) replication_factor: i16,
    /// The stated size of each replica.
    pub(crate) bytes: Option<u64>,
    /// The topic's own replica lists, whose brokers are all registered. They only add to the load.
    pub(crate) manual: Option<&'a Assignment>,
}

/// The chosen replicas, and the load of each broker before and after.
pub(crate) struct Balanced {
    /// In the order of the request's topics.
    pub(crate) assignments: Vec<Assignment>,
    pub(crate) before: Vec<BrokerLoad>,
    pub(crate) after: Vec<BrokerLoad>,
}
