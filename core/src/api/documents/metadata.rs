//! `read_metadata`: brokers and topics as a client sees them.

use alloc::vec::Vec;
use serde::Serialize;

use crate::{
    cluster::Broker,
    error::Error,
    findings::Finding,
    formats::parse_kcat_json,
    state::{TopicState, as_brokers},
};

/// Cluster metadata from `kcat -L -J`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Metadata {
    /// The brokers. Their racks are unknown.
    #[serde(serialize_with = "as_brokers")]
    #[cfg_attr(feature = "schema", schemars(with = "crate::state::BrokerList<'static>"))]
    pub brokers: Vec<Broker>,
    /// The topics, in input order, each with its partitions' leaders, replicas and ISR.
    pub topics: Vec<TopicState>,
    /// Notes about the input.
    pub notes: Vec<Finding>,
}

/// Reads the output of `kcat -L -J`.
///
/// # Errors
/// See [`parse_kcat_json`].
pub fn read_metadata(text: &str) -> Result<Metadata, Error> {
    let mut notes = Vec::new();
    let (brokers, state) = parse_kcat_json("metadata", text, &mut notes)?;
    Ok(Metadata { brokers, topics: state.topics, notes })
}
