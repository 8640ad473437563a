//! `keyGrowth`: which share of the keys changes partition when a topic grows.

use super::partitioner::{canary_in, partitions_from, partitions_in};
use crate::{
    api::request::object::requested,
    client::{self, KeyGrowth},
    error::{Error, ErrorCode},
    placement::CanarySpec,
    setter::setter,
    value::Value,
};

/// What [`key_growth()`] is asked.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct KeyGrowthRequest {
    /// How many partitions the topic has.
    pub partitions: u32,
    /// How many it is to have.
    pub total_partitions: u32,
    /// Which of them are canary partitions. The pod does not matter.
    pub canary: CanarySpec,
}

impl KeyGrowthRequest {
    /// A request without a canary.
    #[must_use]
    pub fn new(partitions: u32, total_partitions: u32) -> Self {
        Self { partitions, total_partitions, canary: CanarySpec::default() }
    }

    setter!(fn with_canary, canary: CanarySpec);

    /// Reads a request from plain data: `{partitions, totalPartitions, canary}`.
    ///
    /// # Errors
    /// `INVALID_REQUEST`, `INVALID_PARTITIONS`, `INVALID_CONFIG`, naming the field.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        let known = ["partitions", "totalPartitions", "canary"];
        requested(request, "a key growth request", &[&known], |object| {
            let partitions = partitions_in(&object, "partitions")?;
            let total = object.required("totalPartitions", "how many partitions the topic is to have")?;
            let total_partitions = partitions_from(&total)?;
            if total_partitions < partitions {
                return Err(total.error(
                    ErrorCode::InvalidPartitions,
                    format_args!("expected at least {partitions}, as partitions are never taken away, got {total_partitions}"),
                ));
            }
            Ok(Self { partitions, total_partitions, canary: canary_in(&object)?.unwrap_or_default() })
        })
    }
}

/// Says how many keys change their partition when a topic grows, with the canary rule and without.
#[must_use]
pub fn key_growth(request: &KeyGrowthRequest) -> KeyGrowth {
    client::key_growth(request.partitions, request.total_partitions, &request.canary)
}
