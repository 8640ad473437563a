//! Counts the partitions that a failure takes offline or below min ISR. Every report uses this count.

use core::ops::AddAssign;

use super::condition::Condition;

/// The partitions that a failure affects. A state that a partition is already in is not counted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Outage {
    /// Partitions that stop serving reads and writes.
    pub(crate) offline: u64,
    /// Partitions that stop accepting `acks=all` writes, including those that go offline.
    pub(crate) below_min_isr: u64,
}

impl Outage {
    /// Returns the outage of one partition that loses `lost` in-sync replicas.
    pub(crate) fn of(now: &Condition, lost: usize) -> Self {
        let then = now.without(lost);
        Self {
            offline: u64::from(then.offline() && !now.offline()),
            below_min_isr: u64::from(then.under_min_isr() && !now.under_min_isr()),
        }
    }

    /// Returns the part of this outage that exceeds another.
    pub(crate) const fn beyond(self, other: Self) -> Self {
        Self {
            offline: self.offline.saturating_sub(other.offline),
            below_min_isr: self.below_min_isr.saturating_sub(other.below_min_isr),
        }
    }

    /// Returns whether either count is higher than in another outage.
    pub(crate) fn exceeds(self, other: Self) -> bool {
        self.beyond(other) != Self::default()
    }
}

impl AddAssign for Outage {
    fn add_assign(&mut self, other: Self) {
        self.offline += other.offline;
        self.below_min_isr += other.below_min_isr;
    }
}
