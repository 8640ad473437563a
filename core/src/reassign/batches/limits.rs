//! The limits of one batch.

use crate::analysis::{DEFAULT_SLOTS, DEFAULT_THROTTLE, SLOT_SHARES, slot_shares};

/// The most partitions of a batch without limits, which is also the most that `apply` starts at once.
const DEFAULT_PARTITIONS: u32 = 1_000;

/// When to move the partitions that a rule confines to a pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Turn {
    /// Before all others.
    First,
    /// After all others.
    Last,
}

/// Limits for each batch.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct BatchLimits {
    /// Maximum number of partitions.
    pub max_partitions: Option<u32>,
    /// Maximum number of replicas that a broker receives, and separately that it sends.
    pub max_moves_per_broker: Option<u32>,
    /// Maximum number of bytes to copy.
    pub max_bytes: Option<u64>,
    /// The leader and follower throttle of each broker, in bytes per second.
    pub throttle: Option<u64>,
    /// When to move isolated partitions. `None` moves them with the others.
    pub isolated: Option<Turn>,
    /// Whether to use no throttle if `throttle` is `None`.
    pub unthrottled: bool,
    /// Whether small replicas share the slots of `max_moves_per_broker`.
    pub(crate) shares_slots: bool,
}

impl BatchLimits {
    /// Adds the defaults of `apply`. `planned` is the plan's throttle. A limit that is given replaces the default ones.
    pub(crate) fn or_defaults(mut self, planned: Option<u64>) -> Self {
        if self.throttle.is_none() && !self.unthrottled {
            self.throttle = planned.or(Some(DEFAULT_THROTTLE));
        }
        if self.max_partitions.is_none() && self.max_moves_per_broker.is_none() && self.max_bytes.is_none() {
            self.max_partitions = Some(DEFAULT_PARTITIONS);
            self.max_moves_per_broker = Some(DEFAULT_SLOTS);
            self.shares_slots = true;
        }
        self
    }

    /// Returns the shares that a broker has for sending, and for receiving.
    pub(super) fn capacity(self) -> u64 {
        self.max_moves_per_broker.map_or(u64::MAX, |slots| u64::from(slots) * SLOT_SHARES)
    }

    /// Returns the shares that copying one replica takes.
    pub(super) fn cost(self, size: Option<u64>) -> u64 {
        if self.shares_slots { slot_shares(size, self.throttle) } else { SLOT_SHARES }
    }
}
