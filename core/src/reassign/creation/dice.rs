//! The randomness that keeps callers with the same snapshot from all choosing the same brokers.

use xxhash_rust::xxh3::xxh3_64;

/// The random amounts for one partition reach this percentage of the range of the brokers' values. Over 100, any broker
/// can win.
const NOISE_PERCENT: i128 = 150;
/// The number of random amounts that remain for a very large topic, so that ties still break at random.
const MIN_NOISE: i128 = 2;

/// A seeded stream of random numbers.
pub(super) struct Dice(pub(super) u64);

impl Dice {
    /// Returns a number below `bound`, or 0 if that is 0.
    fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_add(1);
        xxh3_64(&self.0.to_le_bytes()).checked_rem(bound).unwrap_or(0)
    }

    pub(super) fn index(&mut self, len: usize) -> usize {
        usize::try_from(self.below(len as u64)).unwrap_or(0)
    }

    /// Returns an amount of at most `limit` to add to one of several values that differ by `range`. The lowest value is
    /// then likely but not certain to win. Larger topics get less, because they use most brokers anyway.
    pub(super) fn noise(&mut self, range: i128, partitions: usize, limit: i128) -> i128 {
        let bound = (range * NOISE_PERCENT / 100 / partitions.max(1) as i128).min(limit) + MIN_NOISE;
        self.below(u64::try_from(bound).unwrap_or(u64::MAX)).into()
    }
}
