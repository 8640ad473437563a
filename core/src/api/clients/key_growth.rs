//! `keyGrowth`: which share of the keys changes partition when a topic grows.

use super::partitioner::{TOPIC, partitions_from, partitions_in, topic_canary_in};
use crate::{
    api::request::declared::{Declared, Signature, fields},
    client::{self, KeyGrowth},
    error::{Error, ErrorCode},
    placement::CanarySpec,
    setter::setter,
    value::Value,
};

const FIELDS: &[Declared] = fields! {
    /// The current partition count.
    partitions: "integer",
    /// The new partition count.
    total_partitions: "integer",
    /// The canary rule.
    canary: "canary",
};

pub(crate) const SIGNATURE: Signature = Signature {
    what: "a key growth request",
    groups: &[FIELDS, TOPIC],
    required: &["partitions", "totalPartitions"],
};

/// Request for [`key_growth()`].
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct KeyGrowthRequest {
    /// The current partition count.
    pub partitions: u32,
    /// The new partition count.
    pub total_partitions: u32,
    /// The rule that selects canary partitions. Its pod is ignored.
    pub canary: CanarySpec,
}

impl KeyGrowthRequest {
    /// Creates a request without a canary.
    #[must_use]
    pub fn new(partitions: u32, total_partitions: u32) -> Self {
        Self { partitions, total_partitions, canary: CanarySpec::default() }
    }

    setter!(fn with_canary, canary: CanarySpec);

    /// Reads a request from plain data: `{partitions, totalPartitions, canary}`.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST`, `INVALID_PARTITIONS`, `INVALID_CONFIG`, with the field path.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        SIGNATURE.open(request, |object| {
            let partitions = partitions_in(&object, "partitions")?;
            let total = object.required("totalPartitions", "the new partition count")?;
            let total_partitions = partitions_from(&total)?;
            if total_partitions < partitions {
                return Err(total.error(
                    ErrorCode::InvalidPartitions,
                    format_args!(
                        "expected at least {partitions} (topics cannot shrink), got {total_partitions}"
                    ),
                ));
            }
            let (canary, _) = topic_canary_in(&object, total_partitions)?;
            Ok(Self { partitions, total_partitions, canary: canary.unwrap_or_default() })
        })
    }
}

/// Returns the share of keys that change partition when a topic grows, with and without the canary rule.
#[must_use]
pub fn key_growth(request: &KeyGrowthRequest) -> KeyGrowth {
    client::key_growth(request.partitions, request.total_partitions, &request.canary)
}
