//! The fullest disk before, during and after a plan.

use alloc::{format, string::String};

use super::{figures::OverviewFigure, units::percent_tenths};
use crate::{
    analysis::{BrokerDisk, Severity, storage::current_use::HIGH_PERCENT},
    cluster::BrokerId,
    error::count_of,
};

#[derive(Clone, Copy)]
pub(super) struct FullestDisk<'a> {
    pub(super) broker: BrokerId,
    pub(super) percent: &'a str,
}

impl FullestDisk<'_> {
    fn tenths(self) -> i128 {
        percent_tenths(self.percent)
    }
}

#[derive(Clone, Copy)]
pub(super) struct FullestDisks<'a> {
    pub(super) before: FullestDisk<'a>,
    pub(super) peak: FullestDisk<'a>,
    pub(super) after: FullestDisk<'a>,
}

impl<'a> FullestDisks<'a> {
    /// Returns `None` if no capacity is known, or if a disk of known capacity receives a replica of unknown size.
    pub(super) fn of(disks: &'a [BrokerDisk]) -> Option<Self> {
        if disks.iter().any(|disk| disk.capacity.is_some() && disk.percent_after.is_none()) {
            return None;
        }
        let fullest = |percent: fn(&BrokerDisk) -> Option<&str>| {
            // In reverse, so that the lowest id wins a tie.
            let known = disks
                .iter()
                .rev()
                .filter_map(|it| Some(FullestDisk { broker: it.broker, percent: percent(it)? }));
            known.max_by_key(|it| it.tenths())
        };
        Some(Self {
            before: fullest(|disk| disk.percent_before.as_deref())?,
            peak: fullest(|disk| disk.percent_peak.as_deref())?,
            after: fullest(|disk| disk.percent_after.as_deref())?,
        })
    }

    /// Returns whether a disk may be at least one point fuller during the copy than any is before or after it.
    pub(super) fn has_peak(self) -> bool {
        self.peak.tenths() >= self.before.tenths().max(self.after.tenths()) + 10
    }

    pub(super) fn severity(self) -> Option<Severity> {
        let is_high = self.peak.tenths() > self.before.tenths().max(i128::from(HIGH_PERCENT) * 10);
        is_high.then_some(Severity::Info)
    }
}

impl OverviewFigure {
    /// Returns the figure for the fullest disk before and after a plan for a cluster of `brokers` brokers.
    pub(crate) fn fullest_disk(disks: &[BrokerDisk], brokers: usize) -> Self {
        const LABEL: &str = "fullest disk";
        let Some(fullest) = FullestDisks::of(disks) else {
            let has_capacity = disks.iter().any(|disk| disk.capacity.is_some());
            return Self::new(
                LABEL,
                None,
                if has_capacity { "needs all replica sizes" } else { "needs disk sizes" },
            );
        };
        let FullestDisks { before, peak, after } = fullest;
        let mut detail = fullest_disk_detail(after.broker, disks, brokers);
        if fullest.has_peak() {
            detail = format!("{detail}; up to {}% during the copy", peak.percent);
        }
        let mut figure = Self::new(LABEL, Some(format!("{}%", after.percent)), detail);
        if before.percent != after.percent {
            figure.before = Some(format!("{}%", before.percent));
        }
        figure.marked(fullest.severity())
    }
}

/// Names the broker with the fullest disk, and says if the disks of some of the cluster's `brokers` are unknown.
pub(crate) fn fullest_disk_detail(broker: BrokerId, disks: &[BrokerDisk], brokers: usize) -> String {
    match brokers.saturating_sub(with_capacity(disks)) {
        0 => format!("broker {broker}"),
        unknown => format!("broker {broker}; unknown for {}", count_of("other broker", unknown)),
    }
}

/// Returns the remark that a line about disks leaves some out, or an empty string if it does not.
pub(crate) fn known_disks(disks: &[BrokerDisk]) -> String {
    let known = with_capacity(disks);
    if known == disks.len() {
        return String::new();
    }
    format!("; the disk size is known for only {known} of {}", count_of("broker", disks.len()))
}

fn with_capacity(disks: &[BrokerDisk]) -> usize {
    disks.iter().filter(|disk| disk.capacity.is_some()).count()
}
