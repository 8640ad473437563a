//! How long a plan's copying takes.

use alloc::vec::Vec;
use serde::Serialize;

use crate::{
    analysis::{BrokerTime, CopyTime},
    value::Decimal,
};

/// How long a plan's copying takes at the least.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PlanTime {
    /// Each broker that sends or receives, ascending by broker, out before in.
    pub per_broker: Vec<BrokerTime>,
    /// The longest of them; none if one never ends.
    pub seconds: Option<Decimal>,
}

impl From<CopyTime> for PlanTime {
    fn from(CopyTime { per_broker, seconds }: CopyTime) -> Self {
        Self { per_broker, seconds }
    }
}
