//! The brokers: validated once, then trusted.
//!
//! [`Cluster`] is what the caller says the brokers are. A placer never sees it; it sees a [`ClusterView`]: the
//! brokers that may take a replica, as one of Kafka's two programs sees them.
//!
//! | view | who | brokers | order | racks |
//! |---|---|---|---|---|
//! | [`Cluster::as_controller`] | `ReplicationControlManager` | not shutting down, not cordoned; fenced ones follow only | the controller's hash map | none is one more rack |
//! | [`Cluster::as_tool`] | `kafka-reassign-partitions --generate` | all given, all unfenced | the same | may be switched off |
//!
//! Both keep the pods.

mod broker;
mod validated;
mod view;

pub use broker::{Broker, BrokerId, Rack};
pub use validated::{BrokerOrder, Cluster};
pub use view::{BrokerSet, ClusterView, Member, RackTable, ViewBroker};
