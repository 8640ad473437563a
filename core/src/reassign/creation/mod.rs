//! Chooses the brokers of new partitions by the cluster's load.
//!
//! For each topic and set of eligible brokers, `balancer` picks the replicas one by one, in the racks that the partition
//! uses least. `mixing` then varies which brokers share a partition, and `leaders` orders each partition's replicas.

mod balancer;
mod leaders;
mod load;
mod mixing;
mod request;

pub(crate) use balancer::balance;
pub(crate) use request::{BalanceFn, BalanceRequest, Balanced, NewPartitions};
