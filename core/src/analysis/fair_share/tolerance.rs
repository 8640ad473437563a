//! The differences from a fair share that are left alone. A level is relative to [`FAIR`].

use crate::state::BASE_BYTES;

/// The level of a broker that holds exactly its share, and the weight of a replica when no sizes are known.
pub(crate) const EVEN: u32 = 1 << 20;
/// The same level, for arithmetic.
pub(crate) const FAIR: i128 = EVEN as i128;
/// A broker needs no move while it is between these levels. The fullest disk matters more than the emptiest.
pub(crate) const HIGHEST: i128 = FAIR + FAIR / 80;
pub(crate) const LOWEST: i128 = FAIR - FAIR / 20;
/// Data moves only to a broker that is at least this much emptier.
pub(crate) const MIN_GAP: i128 = FAIR / 100;

/// `audit` leaves more room than the planners, so that a cluster does not drift into a finding soon after a plan. Up to the
/// first level, uneven counts are harmless. Beyond the other two, the data itself is reported.
pub(crate) const NEARLY_FAIR: i128 = FAIR + FAIR / 10;
pub(crate) const FAR_ABOVE: i128 = FAIR + FAIR / 4;
pub(crate) const FAR_BELOW: i128 = FAIR / 2;

/// Data that takes less than this percentage of the disks is tiny.
const TINY_PERCENT: i128 = 1;
/// A replica is too small to be worth moving if it is under one part in this many of its broker's mean replica.
const MEAN_REPLICA_PARTS: i128 = 8;
/// A replica is worth moving anyway if it is over one part in this many of its broker's data.
const BROKER_DATA_PARTS: i128 = 200;

/// Returns the bytes below which data decides nothing and warns of nothing, on disks that hold so many replicas.
pub(crate) fn tiny_bytes(capacity: Option<i128>, replicas: i128) -> i128 {
    capacity.map_or(replicas * i128::from(BASE_BYTES), |capacity| capacity * TINY_PERCENT / 100)
}

/// Returns the largest part of a broker's load that is not worth a move.
pub(crate) fn trifle(load: i128, replicas: i128) -> i128 {
    load / (MEAN_REPLICA_PARTS * replicas).max(BROKER_DATA_PARTS)
}

/// Returns the size below which a replica is small beside those of a mean size.
pub(crate) const fn small_replica(mean: i128) -> i128 {
    mean / MEAN_REPLICA_PARTS
}

/// Returns the difference in level within which brokers are about equally good for a replica that adds `step` to it.
///
/// The harm of choosing the fuller broker is the product of the two, so a small replica may go almost anywhere.
pub(crate) fn equally_good(step: i128) -> i128 {
    let tolerance = HIGHEST - FAIR;
    (tolerance * tolerance / step.max(1)).max(tolerance)
}
