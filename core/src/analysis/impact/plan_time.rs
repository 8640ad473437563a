//! How long a plan's copying takes.

use alloc::vec::Vec;
use serde::Serialize;

use crate::{
    analysis::{BrokerTime, CopyTime},
    value::Decimal,
};

/// The minimum time needed to copy replicas.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PlanTime {
    /// The time for each throttled broker, sorted by id, outbound before inbound.
    pub per_broker: Vec<BrokerTime>,
    /// The longest time of any broker in seconds, or `None` if a copy never finishes.
    pub seconds: Option<Decimal>,
}

impl From<CopyTime> for PlanTime {
    fn from(CopyTime { per_broker, seconds }: CopyTime) -> Self {
        Self { per_broker, seconds }
    }
}
