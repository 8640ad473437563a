//! Varies which brokers share a partition, so that the load of a failed broker spreads over many others.

use xxhash_rust::xxh3::xxh3_64;

use crate::{analysis::Judge, cluster::BrokerId};

/// The number of partners that a replica tries.
const ATTEMPTS: usize = 4;
/// The distance within which it finds them, which keeps large topics in the cache.
const WINDOW: usize = 4096;

/// A seeded stream of random numbers.
pub(super) struct Dice(pub(super) u64);

impl Dice {
    /// Returns a number below `bound`, or 0 if that is 0.
    pub(super) fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_add(1);
        xxh3_64(&self.0.to_le_bytes()).checked_rem(bound).unwrap_or(0)
    }

    pub(super) fn index(&mut self, len: usize) -> usize {
        usize::try_from(self.below(len as u64)).unwrap_or(0)
    }
}

/// Swaps replicas between rows at random. No broker's count changes, and no row loses a rack or a live broker.
#[cfg_attr(hot_paths, optimize(speed))]
pub(super) fn mix(replicas: &mut [BrokerId], factor: usize, judge: &Judge<'_>, dice: &mut Dice) {
    let fits = |replicas: &[BrokerId], from: usize, to: usize| {
        let (new, old) = (*replicas.get(from)?, *replicas.get(to)?);
        let (row, rack) = (replicas.get(to - to % factor..)?.get(..factor)?, judge.rack_number(new));
        let keeps_racks =
            rack == judge.rack_number(old) || row.iter().all(|id| judge.rack_number(*id) != rack);
        Some(keeps_racks && !row.contains(&new) && judge.is_active(new))
    };
    for at in factor..replicas.len() {
        for _ in 0..ATTEMPTS {
            let other = at - dice.index(WINDOW.min(at + 1));
            if fits(replicas, at, other) == Some(true) && fits(replicas, other, at) == Some(true) {
                replicas.swap(at, other);
                break;
            }
        }
    }
}
