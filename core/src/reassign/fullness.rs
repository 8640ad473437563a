//! How full each broker is, relative to its share of all data.

use alloc::vec::Vec;

use super::{
    change::Change,
    dense::{Index, NONE, Table as _, index},
};
use crate::{
    analysis::{
        BrokerIndex, Doubt, Doubts, Ledger, Sizes,
        fair_share::{Disk, Holding, Shares, tolerance::EVEN},
    },
    cluster::BrokerId,
    state::ClusterState,
};

/// The highest level in a rank. The doubt about a broker is in the bits above it.
const HIGHEST_LEVEL: u32 = (1 << 30) - 1;

/// What a plan may put on the disks.
#[derive(Clone, Copy)]
pub(super) struct Room<'a> {
    pub(super) ledger: &'a Ledger,
    /// The disk use that moves stay below where they can.
    pub(super) percent: u32,
    /// Whether the plan may leave out any move, as `fill` and `rebalance` may.
    pub(super) is_optional: bool,
}

/// The disks of all registered brokers, in the order of their ids.
#[derive(Clone, Debug)]
pub(super) struct Fullness<'j> {
    brokers: &'j BrokerIndex,
    pub(super) disks: Vec<Disk>,
    /// The estimate for a replica of unknown size. If `None`, no sizes are known and replicas are counted instead.
    mean: Option<u64>,
    /// What every replica weighs in addition to its size.
    pub(super) padding: u64,
    /// Whether a disk is over the limit before the plan.
    pub(super) has_full_disk: bool,
    doubts: &'j Doubts,
}

impl<'j> Fullness<'j> {
    /// Weighs the first `positions` replicas of each partition. The ledger has the use of the brokers that it knows.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(super) fn new(
        brokers: &'j BrokerIndex,
        current: &ClusterState,
        sizes: &Sizes,
        Room { ledger, percent, is_optional }: Room<'_>,
        doubts: &'j Doubts,
        positions: usize,
    ) -> Self {
        let mut capacities = brokers.ids().iter().filter_map(|id| ledger.usage(*id)?.1);
        let first = capacities.next();
        // Empty replicas are shared by capacity too. Among equal disks, counting them is exact.
        let mean = sizes.mean().or_else(|| capacities.any(|other| Some(other) != first).then_some(0));
        let known: Vec<_> = brokers.ids().iter().map(|id| mean.and(ledger.holding(*id))).collect();
        let mut holdings: Vec<Holding> = known.iter().map(|holding| holding.unwrap_or_default()).collect();
        for topic in &current.topics {
            let sizes = sizes.of(topic);
            for now in &topic.partitions {
                for at in now.target().iter().take(positions).filter_map(|id| brokers.place(*id)) {
                    let Some((holding, known)) = holdings.get_mut(at).zip(known.get(at)) else { continue };
                    holding.replicas += 1;
                    if known.is_none() {
                        holding.bytes +=
                            i128::from(mean.map_or(EVEN.into(), |mean| sizes.partition(now).unwrap_or(mean)));
                    }
                }
            }
        }
        let Shares { mut disks, padding } = Shares::new(&holdings, Holding::default());
        let data = holdings.iter().map(|it| it.bytes).sum::<i128>();
        for ((disk, id), holding) in disks.iter_mut().zip(brokers.ids()).zip(holdings) {
            let whole = holding.capacity.and(ledger.room(*id, percent));
            // One full volume closes a broker, but is no reason for an optional move off it.
            let lowest = if is_optional { 0 } else { i128::MIN };
            let room = whole
                .zip(ledger.room_on_every_volume(*id, percent))
                .map(|(whole, even)| whole.min(even.max(lowest)));
            // Padding takes no space, so it must not close a disk that has room for all the data.
            if let Some(room) = room.filter(|room| padding == 0 || *room < data) {
                disk.ceiling = disk.used + room;
            }
        }
        let is_full =
            |id: &BrokerId| ledger.room(*id, ledger.preferred_percent()).is_some_and(|room| room < 0);
        Self { brokers, disks, mean, padding, has_full_disk: brokers.ids().iter().any(is_full), doubts }
    }

    pub(super) const fn has_sizes(&self) -> bool {
        self.mean.is_some()
    }

    /// Returns the weight of a replica, given its size.
    pub(super) fn weight(&self, size: Option<u64>) -> u64 {
        self.mean.map_or(EVEN.into(), |mean| size.unwrap_or(mean).saturating_add(self.padding))
    }

    pub(super) fn index(&self, broker: BrokerId) -> Index {
        self.brokers.place(broker).map_or(NONE, index)
    }

    pub(super) fn add(&mut self, broker: BrokerId, bytes: i128) {
        let at = self.index(broker);
        self.disks.update(at, |disk| disk.used += bytes);
    }

    /// Accounts for a change, or with a `sign` of -1 reverts that.
    pub(super) fn apply(&mut self, change: &Change<'_>, positions: usize, sign: i128) {
        let (weight, has_sizes) = (i128::from(self.weight(change.size)), self.has_sizes());
        let on = |id| sign * (weight + if has_sizes { change.surplus_on(id).into() } else { 0 });
        for id in change.now.target().iter().take(positions) {
            self.add(*id, -on(*id));
        }
        for id in change.slots.iter().take(positions).filter_map(|slot| slot.broker()) {
            self.add(id, on(id));
        }
    }

    /// Returns why a broker should get no more replicas, with the changes so far.
    pub(super) fn doubt(&self, broker: BrokerId) -> Option<Doubt> {
        let is_full = self.disks.at(self.index(broker)).excess(0) > 0;
        self.doubts.against_using(broker).or(is_full.then_some(Doubt::Full))
    }

    /// Returns the order in which brokers get replicas. Doubtful ones come last, and the others by their level in steps of
    /// about 0.1%, so that replica counts decide between nearly equal brokers.
    pub(super) fn rank(&self, broker: BrokerId) -> u32 {
        let level = if self.has_sizes() { self.disks.at(self.index(broker)).level(0) >> 10 } else { 0 };
        let tier = match self.doubt(broker) {
            None => 0,
            Some(Doubt::Full | Doubt::Suspect | Doubt::NoPod) => 1,
            // A copy to such a broker may never finish.
            Some(_) => 2,
        };
        tier * (HIGHEST_LEVEL + 1) + u32::try_from(level).unwrap_or(u32::MAX).min(HIGHEST_LEVEL)
    }
}
