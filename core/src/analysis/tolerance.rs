//! What `rebalance` leaves alone. `audit` and `fill` use the same values to predict its moves.

/// A broker needs no move while it is less than one part in this many above the mean of its pod.
pub(crate) const ABOVE_MEAN_PARTS: u32 = 80;

/// A replica is too small to be worth moving if it is less than one part in this many of a typical replica.
pub(crate) const TYPICAL_REPLICA_PARTS: u32 = 8;

/// A replica is worth moving anyway if it is more than one part in this many of its broker's data.
pub(crate) const BROKER_DATA_PARTS: u32 = 200;
