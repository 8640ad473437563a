//! The loads between which a rebalance leaves a broker alone.
//!
//! A small rack must hold more than its part of the data, and a large one cannot reach its part. The tolerance applies to
//! the share that the racks allow. Otherwise such brokers would never be within it, and would trade data for no gain.

use alloc::{collections::BTreeSet, vec, vec::Vec};

use super::board::Board;
use crate::{
    analysis::fair_share::{
        Disk, Group, fair_shares,
        tolerance::{EVEN, FAIR, HIGHEST, LOWEST},
    },
    reassign::dense::{Index, Table as _},
};

/// The tolerance of a broker, relative to its pod's mean.
#[derive(Clone, Copy, Debug)]
pub(super) struct Band {
    pub(super) lowest: i128,
    pub(super) highest: i128,
}

impl Default for Band {
    fn default() -> Self {
        Self { lowest: LOWEST, highest: HIGHEST }
    }
}

/// The brokers of one pod in one rack.
#[derive(Clone, Copy, Debug, Default)]
struct Rack {
    disk: Disk,
    /// The bytes that might move to other racks.
    movable: i128,
    /// The bytes of the partitions that cannot have another replica here.
    barred: i128,
}

impl Board {
    /// Returns the band of each rack, by its number, for the brokers of one pod.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(super) fn bands(&self, pod: &BTreeSet<Index>) -> Vec<Band> {
        let nodes = || pod.iter().map(|broker| self.nodes.at(*broker));
        let mut racks = vec![Rack::default(); nodes().map(|node| node.rack as usize + 1).max().unwrap_or(0)];
        for node in nodes() {
            racks.update(node.rack, |rack| rack.disk = Disk::total(&mut [rack.disk, node.disk].into_iter()));
        }
        let count = racks.iter().filter(|rack| rack.disk.share > 0).count();
        // `offered` is what a rack could gain if it had no replica of any partition.
        let (mut offered, mut row) = (0, Vec::new());
        let mut in_pod = vec![false; self.nodes.len()];
        for broker in pod {
            in_pod.update(*broker, |is_member| *is_member = true);
        }
        for partition in &self.partitions {
            let inside = partition.replicas.of(&self.replicas).iter().filter(|it| in_pod.at(it.broker));
            row.clear();
            row.extend(inside.map(|replica| self.nodes.at(replica.broker).rack));
            row.sort_unstable();
            let (size, by_rack) = (i128::from(partition.size), || row.chunk_by(u32::eq));
            // No move takes a partition's last replica out of a rack unless another rack has none, or crowds a rack further.
            let kept = i128::from(by_rack().count() == count);
            offered += size * by_rack().map(<[u32]>::len).max().unwrap_or(0) as i128;
            for same in by_rack() {
                racks.update(same.first().copied().unwrap_or(0), |rack| {
                    rack.movable += size * (same.len() as i128 - kept);
                    rack.barred += size * same.len() as i128;
                });
            }
        }
        // All disks are `FAIR` parts and all data is `FAIR` times as many, so that a fair share is a level.
        let all = Disk::total(&mut racks.iter().map(|rack| rack.disk));
        let parts = |part: i128, whole: i128| u64::try_from(part * FAIR / whole.max(1)).unwrap_or(0);
        let data = |bytes: i128| parts(bytes, all.used).saturating_mul(EVEN.into());
        let group = |rack: &Rack| Group {
            brokers: parts(rack.disk.share, all.share),
            least: data(rack.disk.used - rack.movable),
            most: data(rack.disk.used + offered - rack.barred),
        };
        let groups: Vec<Group> = racks.iter().map(group).collect();
        let band = |level: u64| Band {
            lowest: i128::from(level).min(FAIR) * LOWEST / FAIR,
            highest: i128::from(level).max(FAIR) * HIGHEST / FAIR,
        };
        fair_shares(&groups, data(all.used)).into_iter().map(band).collect()
    }
}
