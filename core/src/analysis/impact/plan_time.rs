//! How long a plan's copying takes.

use alloc::vec::Vec;
use serde::Serialize;

use crate::{
    analysis::{BrokerTime, CopyLoad, CopyRates, CopyTime},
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
    /// The longest time of any broker in seconds if all moves start at once, or `None` if a copy then never finishes.
    pub seconds: Option<Decimal>,
    /// The time if busy partitions take turns, as in `apply`. It is set only if writes are known and every copy finishes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub paced_seconds: Option<Decimal>,
    /// A throttle in bytes per second at which every copy finishes in its turn. It is set only if writes are known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sufficient_throttle: Option<Decimal>,
}

impl PlanTime {
    /// Returns the time of these copies. `is_endless` is whether the plan has no end for another reason.
    pub(super) fn new(load: &CopyLoad, throttle: u64, is_endless: bool) -> Self {
        let at_once = load.at_once(CopyRates { leader: Some(throttle), follower: Some(throttle) });
        let sufficient_throttle = load.sufficient_throttle();
        let knows_writes = sufficient_throttle.is_some();
        Self {
            per_broker: at_once.per_broker,
            seconds: if is_endless { None } else { at_once.seconds },
            paced_seconds: if knows_writes && !is_endless { load.paced(throttle) } else { None },
            sufficient_throttle,
        }
    }
}

impl From<CopyTime> for PlanTime {
    fn from(CopyTime { per_broker, seconds }: CopyTime) -> Self {
        Self { per_broker, seconds, paced_seconds: None, sufficient_throttle: None }
    }
}
