//! The limits of one batch.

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
}
