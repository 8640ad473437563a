//! The lines about a plan's costs that several results have.

use alloc::format;

use super::summary::OverviewLine;
use crate::{error::count_of, value::Decimal};

impl OverviewLine {
    /// Returns the line for the copied `replicas`. `lacks_sizes` is whether `bytes` leaves some of them out.
    pub(crate) fn copies(replicas: &str, bytes: Option<Decimal>, lacks_sizes: bool) -> Self {
        if bytes.is_none() {
            return Self::new("copies", format!("{replicas}, of unknown size"));
        }
        Self::new("copies", replicas).with_size(if lacks_sizes { ", at least " } else { ", " }, bytes)
    }

    /// Returns the line for removed replicas. One that moves is removed too, so only a surplus counts.
    pub(crate) fn removals(removed: u64, added: u64) -> Option<Self> {
        (removed > added).then(|| Self::new("removes", count_of("replica", removed - added)))
    }

    /// Returns the line for the partitions whose preferred leader changes, if there are any.
    pub(crate) fn preferred_leaders(count: u64) -> Option<Self> {
        let get = if count == 1 { "gets" } else { "get" };
        let text = format!("{} {get} another preferred leader", count_of("partition", count));
        (count > 0).then(|| Self::new("leaders", text))
    }
}
