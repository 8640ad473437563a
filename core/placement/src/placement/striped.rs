//! The striped placer: what Kafka's controller places with (`StripedReplicaPlacer`).
//!
//! # Goals, the first wins
//! 1. The replicas that Kafka's own placer picks from the same random stream, to the bit.
//! 2. Speed: a few nanoseconds a replica.
//!
//! # What Kafka's placer promises
//! Leaders and replicas even over racks (leaders not at replication factor 1, where a rack may be passed over just after
//! a shuffle); no two replicas of a partition in one rack while another rack has a broker left; no leader on a fenced
//! broker. It does not promise that brokers are even: where racks differ in size, the brokers of the smaller rack carry
//! more, and where the number of racks and of brokers in a rack share a factor, some brokers lead nothing until the next
//! shuffle.
//!
//! # Algorithm
//! Each rack holds two stripes, unfenced and fenced. For partition after partition, start one rack further:
//!
//! ```text
//! rack a: 1 4     partition 0   from rack a:  1 2 3      leader from the first rack with an unfenced broker,
//! rack b: 2 5     partition 1   from rack b:  5 6 4      followers from the racks in turn,
//! rack c: 3 6     partition 2   from rack c:  3 1 2      the leader's rack passed over once
//! ```
//!
//! After as many partitions as there are unfenced brokers, racks and stripes are shuffled, lest the same brokers
//! stand side by side for ever.
//!
//! # The trap
//! The racks draw from the random stream in the order in which a Java `HashMap` iterates over their names, first for
//! their starts and then in each shuffle. [`crate::java::iteration_order`] is that order.

use super::{Assignment, PlacementSpec, PlacerError, ReplicaPlacer, lanes::Lanes, rack_list::RackList};
use crate::{cluster::BrokerSet, java::RandomBits};

/// Kafka's `StripedReplicaPlacer`. It keeps no state between calls.
///
/// ```
/// use podstripe_placement::{cluster::{Broker, BrokerOrder, Cluster}, java::JavaRandom};
/// use podstripe_placement::placement::{Assignment, PlacementSpec, ReplicaPlacer, StripedPlacer};
/// let brokers = [(1, "a"), (2, "b"), (3, "c")].map(|(id, rack)| Broker::new(id).with_rack(rack));
/// let view = Cluster::new(brokers.to_vec())?.as_controller(BrokerOrder::Controller, true);
/// let spec = PlacementSpec { start: 0, count: 2, set: 0 };
/// let mut out = Assignment::zeroed(0, 2, 3);
/// let mut set = StripedPlacer.prepare(&view.select(|_| true));
/// StripedPlacer.place(&mut set, &spec, 3, &mut JavaRandom::new(7), &mut out)?;
/// assert_eq!(out.flat(), [2, 3, 1, 3, 1, 2]);
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Clone, Copy, Debug, Default)]
pub struct StripedPlacer;

impl ReplicaPlacer for StripedPlacer {
    type Prepared = RackList;

    fn prepare(&self, brokers: &BrokerSet<'_>) -> RackList {
        RackList::new(brokers)
    }

    fn steps(&self, brokers: &RackList, spec: &PlacementSpec, replication_factor: i16) -> u64 {
        brokers.steps(spec.count, replication_factor)
    }

    fn place<R: RandomBits + ?Sized>(
        &self,
        brokers: &mut RackList,
        spec: &PlacementSpec,
        replication_factor: i16,
        random: &mut R,
        out: &mut Assignment,
    ) -> Result<(), PlacerError> {
        if let Some(lanes) = brokers.lanes_for(replication_factor)
            && out.reasons().is_none()
        {
            let rows = out.flat_rows_mut(spec.start, spec.count).ok_or(PlacerError::Bug)?;
            let (specs, replicas) =
                ([PlacementSpec { set: 0, ..*spec }], replication_factor.unsigned_abs().into());
            return Lanes::place_specs(&mut [lanes], &specs, replicas, rows, random).ok_or(PlacerError::Bug);
        }
        // The draws come before the checks: a call that fails has moved the stream on.
        let first_rack = brokers.restart(random);
        brokers.check(replication_factor)?;
        let (rows, reasons) = out.rows_to_fill(spec.start, spec.count);
        if rows.len() != spec.count as usize {
            return Err(PlacerError::Bug);
        }
        let placed = match reasons {
            Some(reasons) => brokers.place(first_rack, rows, random, reasons),
            None => brokers.place(first_rack, rows, random, &mut ()),
        };
        placed.ok_or(PlacerError::Bug)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        cluster::{Broker, BrokerOrder, Cluster},
        java::{Bound, JavaRandom},
    };
    use alloc::{format, vec::Vec};

    /// Specs of so many partitions one after the other: as a canary rule makes them, none, and more than one shuffle;
    /// short ones come after long ones, whose shuffles they must not see.
    const COUNTS: [u32; 12] = [1, 9, 1, 2, 0, 3, 100, 1, 9, 4, 60, 5];

    /// A source that overrides `next_below`, which a placer must not bypass.
    struct BoundedOnly(JavaRandom);

    impl RandomBits for BoundedOnly {
        fn next(&mut self, _: u32) -> i32 {
            panic!("the placer bypassed `next_below`")
        }

        fn next_below(&mut self, bound: &Bound) -> u32 {
            self.0.next_below(bound)
        }
    }

    /// Both ways through the same clusters, from the smallest that the fast path takes to some with many shuffles.
    fn agree(brokers: &[Broker], replicas: i16, seed: i64) {
        let view = Cluster::new(brokers.to_vec()).unwrap().as_controller(BrokerOrder::Controller, true);
        let mut list = StripedPlacer.prepare(&view.select(|_| true));
        let mut general = (list.clone(), JavaRandom::new(seed));
        let mut random = BoundedOnly(JavaRandom::new(seed));
        for count in COUNTS {
            let (mut fast, mut slow) =
                (Assignment::zeroed(0, count, replicas), Assignment::zeroed(0, count, replicas));
            assert!(list.lanes_for(replicas).is_some(), "the shape of the fast path");
            let spec = PlacementSpec { start: 0, count, set: 0 };
            StripedPlacer.place(&mut list, &spec, replicas, &mut random, &mut fast).unwrap();

            let (list, random) = (&mut general.0, &mut general.1);
            let first_rack = list.restart(random);
            list.place(first_rack, slow.rows_mut(0, count), random, &mut ()).unwrap();
            assert_eq!(
                fast,
                slow,
                "{} brokers, {replicas} replicas, {count} partitions: {brokers:?}",
                brokers.len()
            );
        }
        assert_eq!(random.0, general.1, "both have drawn the same");
    }

    #[test]
    fn the_fast_path_gives_what_the_general_way_gives() {
        for brokers in 2..24 {
            for racks in 1..=brokers / 2 {
                let ids = (0..brokers).map(|id| Broker::new(id).with_rack(format!("r{}", id % racks)));
                let ids: Vec<Broker> = ids.collect();
                for replicas in 1..=racks.min(6) {
                    agree(&ids, i16::try_from(replicas).unwrap(), i64::from(brokers));
                }
            }
        }
    }

    #[test]
    fn it_does_so_for_racks_of_very_different_sizes() {
        for (sizes, seed) in [([1, 1, 4], 1), ([1, 7, 1], 2), ([9, 1, 2], 3), ([5, 1, 30], 4), ([2, 2, 3], 5)]
        {
            let of_rack = |(rack, size)| (0..size).map(move |id| (rack, id));
            let ids = ["b", "Aa", "BB"].into_iter().zip(sizes).flat_map(of_rack);
            let brokers: Vec<Broker> =
                ids.zip(0..).map(|((rack, _), id)| Broker::new(id).with_rack(rack)).collect();
            for replicas in 1..=3 {
                agree(&brokers, replicas, seed);
            }
        }
    }
}
