//! The controller quorum, disk capacities and replication throttles of a snapshot.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use crate::{cluster::BrokerId, value::Decimal};

/// The controller quorum. A cluster that uses `ZooKeeper` has no voters.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[non_exhaustive]
pub struct Quorum {
    /// The node ids of the voters, ascending.
    pub voters: Vec<BrokerId>,
    /// The active controller, or `None` if unknown.
    pub leader: Option<BrokerId>,
    /// The voters that are down or behind the leader, or `None` if unknown.
    pub lagging: Option<Vec<BrokerId>>,
}

impl Quorum {
    /// How long a voter may be behind. This is Kafka's default `controller.quorum.fetch.timeout.ms`.
    pub(crate) const MAX_LAG_MILLIS: i64 = 2_000;

    /// Returns whether a voter is behind, given when it and the most recent voter last caught up.
    pub(crate) const fn is_behind(caught_up: i64, newest: i64) -> bool {
        caught_up < newest.saturating_sub(Self::MAX_LAG_MILLIS)
    }

    /// Creates a quorum of voters whose state is unknown.
    #[must_use]
    pub fn new(mut voters: Vec<BrokerId>) -> Self {
        voters.sort_unstable();
        voters.dedup();
        Self { voters, leader: None, lagging: None }
    }

    /// Adds what an earlier input says about these voters, where this one says nothing.
    pub(crate) fn informed_by(mut self, earlier: &Self) -> Self {
        self.leader =
            self.leader.or(earlier.leader.filter(|id| self.voters.contains(id) || earlier.voters.is_empty()));
        if let (None, Some(lagging)) = (&self.lagging, &earlier.lagging) {
            let lagging: Vec<BrokerId> =
                lagging.iter().copied().filter(|id| self.voters.contains(id)).collect();
            // An empty list would vouch for the voters that the earlier input lacks.
            let knows_all = self.voters.iter().all(|id| earlier.voters.contains(id));
            self.lagging = (knows_all || !lagging.is_empty()).then_some(lagging);
        }
        self
    }
}

/// The capacity of the volume that holds a log directory. Directories on the same volume report the same figures.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct DiskCapacity {
    /// The broker.
    pub broker: BrokerId,
    /// The log directory.
    pub log_dir: String,
    /// The size of the volume, in bytes.
    pub total_bytes: Decimal,
    /// The free space on the volume, in bytes.
    pub usable_bytes: Decimal,
}

impl DiskCapacity {
    /// Creates the capacity of a log directory, in bytes.
    #[must_use]
    pub fn new(broker: BrokerId, log_dir: impl Into<String>, total_bytes: u64, usable_bytes: u64) -> Self {
        Self {
            broker,
            log_dir: log_dir.into(),
            total_bytes: total_bytes.into(),
            usable_bytes: usable_bytes.into(),
        }
    }

    /// Returns the capacity that a broker reported. Kafka sends -1 if it does not know.
    pub(crate) fn reported(
        broker: BrokerId,
        log_dir: &str,
        total: Option<i64>,
        usable: Option<i64>,
    ) -> Option<Self> {
        Some(Self::new(broker, log_dir, total?.try_into().ok()?, usable?.try_into().ok()?))
    }
}

/// A broker's replication throttles, in bytes per second. `None` means that the throttle is not set.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct BrokerThrottle {
    /// The broker.
    pub broker: BrokerId,
    /// `leader.replication.throttled.rate` in bytes per second, or `None` if not set.
    pub leader_rate: Option<Decimal>,
    /// `follower.replication.throttled.rate` in bytes per second, or `None` if not set.
    pub follower_rate: Option<Decimal>,
    /// `replica.alter.log.dirs.io.max.bytes.per.second` in bytes per second, or `None` if not set.
    pub log_dir_rate: Option<Decimal>,
}

impl BrokerThrottle {
    /// Creates the throttles of a broker that has none set.
    #[must_use]
    pub const fn new(broker: BrokerId) -> Self {
        Self { broker, leader_rate: None, follower_rate: None, log_dir_rate: None }
    }
}
