//! Chooses among the racks, for topics whose partitions do not use all of them.

use alloc::{vec, vec::Vec};

use super::load::Node;
use crate::{
    analysis::fair_share::{
        Disk,
        tolerance::{FAIR, LOWEST},
    },
    reassign::dense::Table as _,
};

/// Returns the racks that are both smaller and fuller than the mean, unless too few others remain for `factor` replicas.
///
/// Topics that use every rack fill a small one beyond its share, and only the other topics can make up for that.
pub(super) fn overfull_racks(brokers: &[Node], factor: usize) -> Vec<u32> {
    let mut racks =
        vec![Disk::default(); brokers.iter().map(|node| node.rack as usize + 1).max().unwrap_or(0)];
    for node in brokers {
        racks.update(node.rack, |rack| *rack = Disk::total(&mut [*rack, node.disk].into_iter()));
    }
    let (all, count) =
        (Disk::total(&mut racks.iter().copied()), racks.iter().filter(|rack| rack.share > 0).count());
    let is_overfull = |rack: &Disk| {
        rack.share > 0
            && rack.share * count as i128 * FAIR < all.share * LOWEST
            && rack.level(0) * LOWEST > all.level(0) * FAIR
    };
    let overfull: Vec<u32> =
        (0..).zip(&racks).filter(|(_, rack)| is_overfull(rack)).map(|(number, _)| number).collect();
    if count - overfull.len() >= factor { overfull } else { Vec::new() }
}

/// The replicas of a topic that each rack still lacks to lead its share of it.
#[derive(Debug)]
pub(super) struct ShortRacks {
    /// By rack number.
    lacking: Vec<u64>,
    /// The racks from this number on lack nothing, or have been given up.
    end: u32,
}

impl ShortRacks {
    /// Shares `count` partitions among the racks of these brokers, rounding down.
    pub(super) fn new(brokers: &[Node], count: usize) -> Self {
        let end = brokers.iter().map(|node| node.rack + 1).max().unwrap_or(0);
        let mut lacking = vec![0; end as usize];
        for node in brokers {
            lacking.update(node.rack, |sum| *sum += count as u64);
        }
        for sum in &mut lacking {
            *sum /= brokers.len() as u64;
        }
        Self { lacking, end }
    }

    /// Returns what `choose` finds in a rack that lacks replicas. A rack in which it finds nothing is given up.
    pub(super) fn find<T>(&mut self, choose: impl Fn(u32) -> Option<T>) -> Option<T> {
        while let Some(rack) = self.end.checked_sub(1) {
            if self.lacking.at(rack) > 0
                && let Some(found) = choose(rack)
            {
                return Some(found);
            }
            self.end = rack;
        }
        None
    }

    /// Counts a new replica.
    pub(super) fn add(&mut self, rack: u32) {
        if let Some(lacking) = self.lacking.get_mut(rack as usize) {
            *lacking = lacking.saturating_sub(1);
        }
    }
}
