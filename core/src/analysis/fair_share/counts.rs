//! The most even load that racks and replica lists allow.
//!
//! ```text
//! racks of 3, 2 and 1 brokers    60 partitions, replication factor 3
//! fair replicas per broker       20 20 20   30 30   60
//! ```

use alloc::vec::Vec;

use crate::cluster::BrokerId;

/// Brokers that share a load evenly, and the bounds on their total. A share by capacity counts parts of disks as brokers.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Group {
    pub(crate) brokers: u64,
    pub(crate) least: u64,
    pub(crate) most: u64,
}

impl Group {
    fn total(self, level: u64) -> u64 {
        level.saturating_mul(self.brokers).min(self.most).max(self.least) * self.brokers.min(1)
    }
}

/// Returns the load of one broker of each group, rounded up, if `total` is spread as evenly as the bounds allow.
pub(crate) fn fair_shares(groups: &[Group], total: u64) -> Vec<u64> {
    let (mut low, mut high) = (0, total);
    while low < high {
        let level = u64::midpoint(low, high);
        if groups.iter().map(|group| group.total(level)).fold(0, u64::saturating_add) < total {
            low = level + 1;
        } else {
            high = level;
        }
    }
    groups.iter().map(|group| group.total(low).div_ceil(group.brokers.max(1))).collect()
}

/// What a broker carries, and its fair share of that.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Portion {
    pub(crate) broker: BrokerId,
    pub(crate) count: u64,
    pub(crate) fair: u64,
}

impl Portion {
    /// Returns the count relative to the fair share, in a fixed unit.
    pub(crate) fn ratio(self) -> u64 {
        (self.count << 20) / self.fair.max(1)
    }

    /// Returns whether the count is further from the fair share than twice its square root, which chance explains.
    const fn is_significant(self) -> bool {
        self.count.abs_diff(self.fair).saturating_pow(2) > 4 * self.fair
    }

    /// Returns whether this load is over twice its share, or 1.5 times its share and twice as high as `least`.
    pub(crate) fn is_far_above(self, least: Self) -> bool {
        let Self { count, fair, .. } = self;
        let is_twice_least =
            u128::from(count) * u128::from(least.fair) >= 2 * u128::from(least.count) * u128::from(fair);
        self.is_significant() && (count > 2 * fair || is_twice_least && 2 * count >= 3 * fair)
    }

    /// Returns whether this load is under a quarter of its share.
    pub(crate) const fn is_far_below(self) -> bool {
        self.is_significant() && 4 * self.count < self.fair
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bounds_shift_the_load_to_the_other_groups() {
        let group = |brokers, least, most| Group { brokers, least, most };
        assert_eq!(fair_shares(&[group(3, 60, 60), group(2, 60, 60), group(1, 60, 60)], 180), [20, 30, 60]);
        assert_eq!(fair_shares(&[group(8, 0, 40), group(1, 0, 40), group(1, 0, 40)], 80), [5, 20, 20]);
        assert_eq!(fair_shares(&[group(2, 0, 99), group(0, 50, 99), group(1, 0, 99)], 10), [4, 0, 4]);
    }
}
