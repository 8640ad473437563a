//! A partition, as the rows of an answer name it.

use alloc::sync::Arc;
use core::fmt;
use serde::Serialize;

/// A partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PartitionAt {
    /// The topic.
    pub topic: Arc<str>,
    /// The partition's id.
    pub partition: i32,
}

impl fmt::Display for PartitionAt {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}-{}", self.topic, self.partition)
    }
}
