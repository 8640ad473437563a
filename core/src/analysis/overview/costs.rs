//! The lines about costs and load that several results have.

use alloc::{format, vec::Vec};

use super::{
    disks::{FullestDisks, known_disks},
    line::OverviewLine,
    units::{duration_text, size_text},
};
use crate::{
    analysis::{BrokerDisk, Severity},
    error::{count_of, joined, named},
    state::WriteRates,
    value::Decimal,
};

impl OverviewLine {
    /// Returns the line for the copied `replicas`. `lacks_sizes` is whether `bytes` leaves some of them out.
    pub(crate) fn copies(replicas: &str, bytes: Option<Decimal>, lacks_sizes: bool) -> Self {
        if bytes.is_none() {
            return Self::new("copies", format!("{replicas}, of unknown size"));
        }
        Self::new("copies", replicas).with_size(if lacks_sizes { ", at least " } else { ", " }, bytes)
    }

    /// Returns the line that says how much was measured.
    pub(crate) fn measured_writes(rates: &WriteRates) -> Self {
        let total = size_text(rates.total.into());
        let part =
            if rates.measured == rates.partitions { "all".into() } else { format!("{} of", rates.measured) };
        let all = count_of("partition", rates.partitions);
        let period = duration_text(rates.seconds.into());
        Self::new("writes", format!("{total}/s, measured on {part} {all} for {period}"))
    }

    /// Like [`measured_writes`](Self::measured_writes), for a result that compares the load of brokers.
    pub(crate) fn write_rates(rates: &WriteRates) -> Self {
        let line = Self::measured_writes(rates);
        if rates.shortcoming().is_none() && !rates.unmeasured_leaders.is_empty() {
            let brokers = named(&rates.unmeasured_leaders);
            let text = format!(
                "{}; most rates on {brokers} are unknown, so the load there is only a guess",
                line.text
            );
            return Self::new(line.label, text).marked(Some(Severity::Info));
        }
        let remark = match rates.shortcoming() {
            Some(reason) => format!("{reason}, so size stands in for traffic"),
            None if rates.measured == rates.partitions => "reads and CPU are not measured".into(),
            None => format!(
                "the others count as {}/s more; reads and CPU are not measured",
                size_text(rates.estimated.into())
            ),
        };
        Self::new(line.label, format!("{}; {remark}", line.text))
    }

    /// Returns the line for the fullest disk before, during and after a plan, if that changes.
    pub(crate) fn fullest_disk(disks: &[BrokerDisk]) -> Option<Self> {
        if disks.iter().all(|it| it.bytes_after == Some(it.bytes_before)) {
            return None;
        }
        let fullest = FullestDisks::of(disks)?;
        let FullestDisks { before, peak, after } = fullest;
        if before.percent == after.percent && !fullest.has_peak() {
            return None;
        }
        let mut text = format!(
            "{}% now (broker {}), and {}% afterwards (broker {})",
            before.percent, before.broker, after.percent, after.broker
        );
        if fullest.has_peak() {
            text = format!("{text}; up to {}% during the copy (broker {})", peak.percent, peak.broker);
        }
        text += &known_disks(disks);
        Some(Self::new("fullest disk", text).marked(fullest.severity()))
    }

    /// Returns the line for removed replicas. One that moves is removed too, so only a surplus counts.
    pub(crate) fn removals(removed: u64, added: u64) -> Option<Self> {
        (removed > added).then(|| Self::new("removes", count_of("replica", removed - added)))
    }

    /// Returns the line for the coordinators of each kind that move, if any do.
    pub(crate) fn coordinators(groups: u64, transactions: u64, shares: u64) -> Option<Self> {
        let counts = [
            ("group coordinator", groups),
            ("transaction coordinator", transactions),
            ("share coordinator", shares),
        ];
        let moved: Vec<_> = counts
            .into_iter()
            .filter(|(_, count)| *count > 0)
            .map(|(kind, count)| count_of(kind, count))
            .collect();
        let text = format!("{} will move, so their clients pause briefly", joined(&moved));
        (!moved.is_empty()).then(|| Self::new("coordinators", text))
    }

    /// Returns the line for the partitions whose preferred leader changes, if there are any.
    pub(crate) fn preferred_leaders(count: u64) -> Option<Self> {
        let get = if count == 1 { "gets" } else { "get" };
        let text = format!("{} {get} another preferred leader", count_of("partition", count));
        (count > 0).then(|| Self::new("leaders", text))
    }
}
