//! A group of consumers, and how it coordinates.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use crate::setter::setter;

/// The protocol that a group uses.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
pub enum GroupType {
    /// The consumer protocol of KIP-848.
    #[default]
    Consumer,
    /// A share group.
    Share,
    /// A streams group.
    Streams,
    /// The protocol before KIP-848, in which the group leader computes the assignment.
    Classic,
}

/// A group and its subscriptions, in the form that requests accept.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Group {
    /// The group id.
    pub id: String,
    /// The subscribed topics, in any order.
    pub topics: Vec<String>,
    /// The protocol that the group uses.
    #[serde(rename = "type")]
    pub group_type: GroupType,
    /// Whether the members of a classic group have a `client.rack`.
    pub client_rack: bool,
}

impl Group {
    /// Creates a consumer group that is subscribed to these topics.
    #[must_use]
    pub fn new(id: impl Into<String>, topics: Vec<String>) -> Self {
        Self { id: id.into(), topics, ..Self::default() }
    }

    setter!(const fn with_type, group_type: GroupType);
    setter!(const fn with_client_rack, client_rack: bool);
}
