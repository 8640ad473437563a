//! Brokers and validated clusters.
//!
//! A [`Cluster`] holds the caller's brokers. Placers use a [`ClusterView`] of it: the brokers that can accept replicas,
//! as seen by Kafka's controller or its tools.
//!
//! | view | who | brokers | order | racks |
//! |---|---|---|---|---|
//! | [`Cluster::as_controller`] | `ReplicationControlManager` | not shutting down, not cordoned; fenced ones follow only | the controller's hash map | "no rack" counts as a rack |
//! | [`Cluster::as_tool`] | `kafka-reassign-partitions --generate` | all given, all unfenced | the same | may be switched off |
//!
//! Both views keep the pods.

mod broker;
mod validated;
mod view;

pub use broker::{Broker, BrokerId, Rack};
pub use validated::{BrokerOrder, Cluster};
pub use view::{BrokerSet, ClusterView, Member, RackTable, ViewBroker};
