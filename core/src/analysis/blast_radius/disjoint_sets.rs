//! Sets of brokers that have none in common, and what each reaches: all pods, all racks.
//!
//! That no two of them share a broker is what makes one pass over the partitions enough. Each replica belongs to one set
//! at most, so a partition touches no more sets than it has replicas, and only these are looked at:
//!
//! ```text
//! t-0 [1 4 2]    pods      a a b        rack counts    r1: 1 of 3, r2: 2 of 3
//!                brokers   1 2 4        pod counts     a: 2 of 3, b: 1 of 3
//! ```

use alloc::{vec, vec::Vec};

use super::counts::{Held, Tally};
use crate::{
    analysis::{BrokerIndex, Condition, Coordinates},
    cluster::BrokerId,
};

/// Sets of brokers without a common one, and what is counted of each.
#[derive(Clone, Debug)]
pub(crate) struct DisjointSets {
    /// The set of each broker of the index; `NONE` for those in no set.
    set_of: Vec<u32>,
    sets: Vec<Set>,
    /// The sets that the partition at hand touches.
    touched: Vec<u32>,
}

const NONE: u32 = u32::MAX;

#[derive(Clone, Copy, Debug, Default)]
struct Set {
    tally: Tally,
    /// Replicas of the partition at hand on the set's brokers.
    replicas: usize,
    /// Replicas in sync of the partition at hand on the set's brokers.
    in_sync: usize,
    /// The last topic that was counted, from 1 on.
    topic: u64,
}

/// A partition. Brokers are places in the index; those that it does not have are in no set.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Hosting<'a> {
    pub(crate) replicas: &'a [Option<usize>],
    /// The replicas that are in sync, on live brokers.
    pub(crate) in_sync: &'a [Option<usize>],
    pub(crate) condition: &'a Condition,
    pub(crate) leader: Option<usize>,
    /// The number of its topic, from 1 on.
    pub(crate) topic: u64,
    pub(crate) coordinates: Option<Coordinates>,
}

impl DisjointSets {
    /// These sets.
    pub(crate) fn new(index: &BrokerIndex, sets: &[Vec<BrokerId>]) -> Self {
        let mut set_of = vec![NONE; index.ids().len()];
        for (number, set) in (0..NONE).zip(sets) {
            for id in set {
                if let Some(entry) = index.place(*id).and_then(|at| set_of.get_mut(at)) {
                    *entry = number;
                }
            }
        }
        Self { set_of, sets: vec![Set::default(); sets.len()], touched: Vec::new() }
    }

    /// What is counted of each set, in the order in which they were given.
    pub(crate) fn tallies(&self) -> impl Iterator<Item = &Tally> {
        self.sets.iter().map(|set| &set.tally)
    }

    /// The set of a broker.
    pub(crate) fn tally_of(&mut self, place: usize) -> Option<&mut Tally> {
        let number = *self.set_of.get(place)?;
        self.sets.get_mut(number as usize).map(|set| &mut set.tally)
    }

    /// Counts a partition.
    pub(crate) fn add(&mut self, now: &Hosting<'_>) {
        if self.sets.is_empty() {
            return;
        }
        let Self { set_of, sets, touched } = self;
        let number_of = |place: &usize| set_of.get(*place).copied().unwrap_or(NONE);
        touched.clear();
        for number in now.replicas.iter().flatten().map(number_of) {
            let Some(set) = sets.get_mut(number as usize) else { continue };
            if set.replicas == 0 {
                touched.push(number);
            }
            set.replicas += 1;
        }
        for number in now.in_sync.iter().flatten().map(number_of) {
            // A broker in the ISR without a replica touches nothing.
            if let Some(set) = sets.get_mut(number as usize).filter(|set| set.replicas > 0) {
                set.in_sync += 1;
            }
        }
        let leader = now.leader.as_ref().map_or(NONE, number_of);
        let preferred = now.replicas.first().and_then(Option::as_ref).map_or(NONE, number_of);
        for number in &*touched {
            let Some(set) = sets.get_mut(*number as usize) else { continue };
            let replicas = core::mem::take(&mut set.replicas);
            let held = Held {
                all: replicas == now.replicas.len(),
                leader: leader == *number,
                preferred: preferred == *number,
                in_sync: core::mem::take(&mut set.in_sync),
            };
            let tally = &mut set.tally;
            tally.add(now.condition, held);
            tally.topics += u64::from(set.topic != now.topic);
            set.topic = now.topic;
            tally.coordinators.add(now.coordinates, held.leader.into());
        }
    }
}
