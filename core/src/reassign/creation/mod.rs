//! Chooses the brokers of new partitions by the cluster's load.
//!
//! For each topic and set of eligible brokers, `replicas` decides how many replicas each broker gets, in rows that span the
//! racks. The later steps only swap replicas, so those numbers stay: `rows` varies which brokers share a partition, `leaders`
//! fills the first position of each row, and `successors` the second.

mod balancer;
mod dice;
mod leaders;
mod load;
mod racks;
mod replicas;
mod request;
mod rows;
mod successors;

pub(crate) use balancer::balance;
pub(crate) use request::{BalanceFn, BalanceRequest, Balanced, NewPartitions};
