//! A group of consumers, and how it coordinates.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use crate::setter::setter;

/// How a group coordinates.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
pub enum GroupType {
    /// By the protocol of KIP-848.
    #[default]
    Consumer,
    /// As a share group.
    Share,
    /// As a streams group.
    Streams,
    /// By the protocol before KIP-848: its leader computes the assignment.
    Classic,
}

/// A group and what it is subscribed to. It serialises as what requests take.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Group {
    /// Its id.
    pub id: String,
    /// The topics, in any order.
    pub topics: Vec<String>,
    /// How it coordinates.
    #[serde(rename = "type")]
    pub group_type: GroupType,
    /// Whether the members of a classic group have a `client.rack`.
    pub client_rack: bool,
}

impl Group {
    /// A consumer group that is subscribed to these topics.
    #[must_use]
    pub fn new(id: impl Into<String>, topics: Vec<String>) -> Self {
        Self { id: id.into(), topics, ..Self::default() }
    }

    setter!(const fn with_type, group_type: GroupType);
    setter!(const fn with_client_rack, client_rack: bool);
}
