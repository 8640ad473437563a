//! The cost of a broker's leaders, which is zero within the tolerance.

use super::state::{BYTES_WEIGHT, MEAN};

/// A broker that leads within this percentage of its pod's mean needs no change.
pub(super) const TOLERANCE_PERCENT: i128 = 5;
pub(super) const TOLERANCE: i128 = MEAN * TOLERANCE_PERCENT / 100;
/// A change for the sake of bytes must shift this much, or half of a mean partition if that is less.
const SMALLEST_SHIFT: i128 = MEAN / 200;

/// What a broker leads, and the limits of its pod.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Load {
    /// Relative to `MEAN`.
    pub(super) bytes: i128,
    pub(super) count: i128,
    pub(super) count_range: (i128, i128),
    /// The weight of one leader, relative to `MEAN`.
    pub(super) per_leader: i128,
}

impl Load {
    /// Returns the costs of the bytes and of the count after a change.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(super) fn costs(&self, bytes: i128, count: i128) -> (i128, i128) {
        let excess = ((self.bytes + bytes - MEAN).abs() - TOLERANCE).max(0);
        let (count, (fewest, most)) = (self.count + count, self.count_range);
        let surplus = (count - most).max(fewest - count).max(0) * self.per_leader;
        (BYTES_WEIGHT * excess * excess, surplus * surplus)
    }

    /// Returns by how much a change lowers the cost, if the load is off by `noise` in the direction that lowers it least.
    pub(super) fn saving(&self, bytes: i128, count: i128, noise: i128) -> i128 {
        let error = noise * bytes.signum();
        let before = self.costs(error, 0);
        let after = self.costs(bytes + error, count);
        before.0 + before.1 - after.0 - after.1
    }

    /// Returns the fewest bytes that are worth a change.
    pub(super) fn smallest_shift(&self) -> i128 {
        SMALLEST_SHIFT.min(self.per_leader / 2)
    }

    pub(super) const fn is_high(&self) -> bool {
        self.bytes > MEAN + TOLERANCE || self.count > self.count_range.1
    }

    pub(super) const fn is_low(&self) -> bool {
        self.bytes < MEAN - TOLERANCE || self.count < self.count_range.0
    }
}
