//! Selects the core's cluster, whose type decides which calls and readers the module links.

use podstripe::{Error, api::Reply, value::Value};

#[cfg(feature = "whole")]
pub(crate) type Cluster = podstripe::api::ClusterModel<'static>;
#[cfg(not(feature = "whole"))]
pub(crate) type Cluster = podstripe::api::CreatingModel;

/// Calls a function that is not a method of a cluster.
pub(crate) fn call(name: &str, arguments: &[Value]) -> Result<Reply, Error> {
    Cluster::default().call(name, arguments)
}
