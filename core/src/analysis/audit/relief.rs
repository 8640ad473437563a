//! Checks whether moves exist that relieve an overloaded broker.
//!
//! The planners for balance choose their moves freely, so no bound proves their result. One greedy pass over the
//! broker's partitions shows that such a plan is possible, at a small part of the cost of making it.

use alloc::{format, string::String, vec::Vec};

use crate::{
    analysis::{
        Condition, Doubts, Judge, Ledger, Sizes,
        fair_share::tolerance::{FAIR, HIGHEST, trifle},
        is_wasteful, keeps_racks,
    },
    cluster::BrokerId,
    state::{ClusterState, PartitionState, TopicState, is_internal},
};

/// What a broker has too much of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Burden {
    Leaders,
    Replicas,
    Bytes,
}

/// A broker that may take load, with its room for leaders or replicas and for bytes.
#[derive(Clone, Copy, Debug)]
pub(super) struct Taker {
    pub(super) broker: BrokerId,
    pub(super) count: i128,
    pub(super) bytes: i128,
}

/// The cluster in which load moves.
#[derive(Clone, Copy)]
pub(crate) struct Relief<'a> {
    pub(crate) judge: &'a Judge<'a>,
    pub(crate) current: &'a ClusterState,
    pub(crate) sizes: &'a Sizes,
    pub(crate) ledger: &'a Ledger,
    pub(crate) doubts: &'a Doubts,
}

impl Relief<'_> {
    /// Returns whether moves within its pod can bring a broker's disk below the limit. `is_full` means that the planners
    /// use the same limit.
    pub(crate) fn frees_disk(&self, giver: BrokerId, is_full: bool, moves_internal: bool) -> bool {
        let limit = self.ledger.preferred_percent();
        // `rebalance` leaves a broker alone that is within the tolerance of its pod's mean.
        let highest_mean = u32::try_from(i128::from(limit) * FAIR / HIGHEST).unwrap_or(0);
        let spare: i128 = self.peers(giver).filter_map(|id| self.ledger.room(id, highest_mean)).sum();
        let surplus = self.ledger.room(giver, limit).map_or(0, |room| -room);
        if spare <= 0 || surplus <= 0 {
            return false;
        }
        // Unless a disk is full, the tolerance applies to the share that the racks allow, which may be far above that mean.
        let goal = if is_full { limit } else { highest_mean };
        let room = |id| self.ledger.room(id, goal);
        self.sheds_bytes(giver, room(giver).map_or(0, |room| -room), &room, moves_internal)
    }

    /// Says why no rebalance frees a broker's disk.
    pub(crate) fn why_full(&self, broker: BrokerId) -> String {
        if let Some(doubt) = self.doubts.against_using(broker) {
            format!("it leaves out broker {broker} ({}), which only drain empties", doubt.label())
        } else if self.ledger.holding(broker).is_some_and(|it| it.other_files > it.bytes) {
            format!("most of the data on the disk of broker {broker} is in files other than replicas")
        } else {
            format!("the other brokers in {} cannot take enough data", self.judge.place_of(broker))
        }
    }

    /// Returns whether the brokers of its pod can take `surplus` from a broker, given the room that each has.
    pub(super) fn sheds_bytes(
        &self,
        giver: BrokerId,
        surplus: i128,
        room: &dyn Fn(BrokerId) -> Option<i128>,
        moves_internal: bool,
    ) -> bool {
        let takers = self
            .peers(giver)
            .filter_map(|broker| Some(Taker { broker, count: i128::MAX, bytes: room(broker)? }));
        self.doubts.against_using(giver).is_none()
            && self.sheds(giver, Burden::Bytes, surplus, takers.collect(), moves_internal)
    }

    /// Returns the brokers of a broker's pod that take replicas.
    fn peers(&self, of: BrokerId) -> impl Iterator<Item = BrokerId> {
        let pod_of = |id| self.judge.broker(id).map(|broker| &broker.pod);
        self.judge
            .index()
            .ids()
            .iter()
            .copied()
            .filter(move |id| pod_of(*id) == pod_of(of) && self.doubts.against_using(*id).is_none())
    }

    /// Returns whether the takers can take `surplus` from a broker, without breaking a rule or losing a rack.
    pub(super) fn sheds(
        &self,
        giver: BrokerId,
        burden: Burden,
        mut surplus: i128,
        mut takers: Vec<Taker>,
        moves_internal: bool,
    ) -> bool {
        let holding = self.ledger.holding(giver).filter(|_| burden == Burden::Bytes);
        let smallest =
            holding.map_or(0, |it| trifle(it.bytes, it.bytes / i128::from(self.sizes.mean().unwrap_or(1))));
        for topic in self.current.topics.iter().filter(|topic| moves_internal || !is_internal(&topic.name)) {
            let is_held = |now: &&PartitionState| match burden {
                Burden::Leaders => now.replicas.first() == Some(&giver),
                Burden::Replicas | Burden::Bytes => now.replicas.contains(&giver),
            };
            for now in topic.partitions.iter().filter(is_held).filter(|now| self.is_free(topic, now)) {
                let size = if burden == Burden::Leaders { None } else { self.sizes.of(topic).partition(now) };
                let Ok(set) = self.judge.set_for(&topic.name, now.partition) else { continue };
                let bytes = i128::from(size.unwrap_or(0));
                if bytes < smallest {
                    continue;
                }
                let open = takers.iter_mut().filter(|taker| {
                    taker.count > 0
                        && taker.bytes >= bytes
                        && self.suits(burden, set, now, giver, taker.broker)
                });
                let best = open.max_by_key(|it| if burden == Burden::Bytes { it.bytes } else { it.count });
                let Some(taker) = best else { continue };
                (taker.count, taker.bytes) = (taker.count - 1, taker.bytes - bytes);
                surplus -= if burden == Burden::Bytes { bytes } else { 1 };
                if surplus <= 0 {
                    return true;
                }
            }
        }
        false
    }

    /// Returns whether a partition is healthy, and every planner may change it.
    pub(super) fn is_free(&self, topic: &TopicState, now: &PartitionState) -> bool {
        !topic.marked_for_deletion
            && !now.is_moving()
            && now.observers.is_empty()
            && !now.replicas.iter().any(|id| self.judge.is_refused(*id))
            && !Condition::of(now, 1, |id| self.judge.is_up(id)).under_replicated()
    }

    fn suits(&self, burden: Burden, set: usize, now: &PartitionState, from: BrokerId, to: BrokerId) -> bool {
        let rack = |id| self.judge.rack_number(id).unwrap_or(0);
        let racks = now.replicas.iter().map(|id| rack(*id));
        self.judge.members(set).is_some_and(|members| members.place(to).is_some())
            && if now.replicas.contains(&to) {
                burden == Burden::Leaders
            } else {
                burden != Burden::Leaders
                    && keeps_racks(racks.clone(), rack(from), rack(to))
                    && !is_wasteful(&racks, rack(from), rack(to))
            }
    }
}
