//! The brokers that may take new replicas, the least loaded first.
//!
//! Each eligible set has a pool, in which brokers stand by rack. The best broker of each rack stands in a list of its own,
//! so that the best one outside of the racks that a partition uses is found after a few steps, however many brokers and
//! racks there are. A broker without a pod is in all of them.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    vec,
    vec::Vec,
};

use super::{
    change::{Change, RackCounts, Slot},
    load::{Load, Loads},
};
use crate::{
    analysis::{Doubts, Judge},
    cluster::BrokerId,
};

/// The brokers of an eligible set that may take replicas, ordered by a load of type `L`.
#[derive(Clone, Debug, Default)]
pub(super) struct Pool<L = Load> {
    /// All of them, those that have got all the replicas that a limit allows among them.
    brokers: Vec<BrokerId>,
    /// Over how many racks the eligible set spreads, with the brokers that take no replica now.
    spread: usize,
    racks: BTreeMap<u32, BTreeSet<(L, BrokerId)>>,
    /// The first broker of each rack.
    best: BTreeSet<(L, BrokerId, u32)>,
}

impl<L: Copy + Ord> Pool<L> {
    pub(super) fn insert(&mut self, rack: u32, load: L, broker: BrokerId) {
        self.change(rack, |brokers| brokers.insert((load, broker)));
    }

    pub(super) fn remove(&mut self, rack: u32, load: L, broker: BrokerId) {
        self.change(rack, |brokers| brokers.remove(&(load, broker)));
    }

    /// Changes the brokers of a rack, and with them which one is its first.
    fn change(&mut self, rack: u32, change: impl FnOnce(&mut BTreeSet<(L, BrokerId)>) -> bool) {
        let brokers = self.racks.entry(rack).or_default();
        let before = brokers.first().copied();
        change(brokers);
        let after = brokers.first().copied();
        if before != after {
            if let Some((load, broker)) = before {
                self.best.remove(&(load, broker, rack));
            }
            if let Some((load, broker)) = after {
                self.best.insert((load, broker, rack));
            }
        }
    }

    /// Returns the least loaded broker of a rack, with its load.
    pub(super) fn first_in(&self, rack: u32) -> Option<(L, BrokerId)> {
        self.racks.get(&rack)?.first().copied()
    }

    /// The least loaded broker that a partition does not use yet, in the racks that it uses least.
    pub(super) fn pick(&self, used: &RackCounts, brokers: &[BrokerId]) -> Option<BrokerId> {
        // At most one step for each rack that the partition uses.
        if let Some((_, broker, _)) = self.best.iter().find(|(_, _, rack)| used.of(*rack) == 0) {
            return Some(*broker);
        }
        // The partition uses all racks, so there are few of them.
        let in_rack = |(rack, members): (&u32, &BTreeSet<(L, BrokerId)>)| {
            let (load, broker) = members.iter().find(|(_, broker)| !brokers.contains(broker))?;
            Some((used.of(*rack), *load, *broker))
        };
        self.racks.iter().filter_map(in_rack).min().map(|(_, _, broker)| broker)
    }
}

/// A broker that may take replicas.
#[derive(Clone, Debug, Default)]
struct Member {
    rack: u32,
    /// Its eligible sets.
    sets: Vec<usize>,
    /// How many new replicas it gets.
    received: u32,
    /// Whether it keeps the new replicas that it has, and gets no others.
    is_closed: bool,
}

impl Member {
    const fn is_open(&self, most_received: u32) -> bool {
        !self.is_closed && self.received < most_received
    }
}

/// The pools of all eligible sets, and what every broker carries.
#[derive(Clone, Debug)]
pub(super) struct Pools<'j> {
    judge: &'j Judge<'j>,
    pub(super) doubts: &'j Doubts,
    loads: Loads<'j>,
    by_set: Vec<Pool>,
    members: BTreeMap<BrokerId, Member>,
    most_received: u32,
}

impl<'j> Pools<'j> {
    /// Pools of the brokers that are live, take replicas and are not excluded. `excluded` is sorted, `most_received` at
    /// least 1.
    pub(super) fn new(
        judge: &'j Judge<'j>,
        doubts: &'j Doubts,
        loads: Loads<'j>,
        excluded: &[BrokerId],
        most_received: Option<u32>,
    ) -> Self {
        let (mut all, mut members) = (Vec::new(), BTreeMap::<BrokerId, Member>::new());
        for (set, brokers) in judge.all_members().enumerate() {
            let spread = RackCounts::new(judge, &judge.lasting(brokers.ids())).len();
            let mut pool = Pool { spread, ..Pool::default() };
            for broker in brokers.ids() {
                if judge.takes_replicas(*broker) && excluded.binary_search(broker).is_err() {
                    let rack = judge.rack_number(*broker).unwrap_or_default();
                    pool.insert(rack, loads.of(*broker), *broker);
                    pool.brokers.push(*broker);
                    let member = members.entry(*broker).or_default();
                    member.rack = rack;
                    member.sets.push(set);
                }
            }
            all.push(pool);
        }
        Self { judge, doubts, loads, by_set: all, members, most_received: most_received.unwrap_or(u32::MAX) }
    }

    /// Returns pools with the same loads, in which no broker is excluded or closed.
    pub(super) fn reopened(&self) -> Self {
        Self::new(self.judge, self.doubts, self.loads.clone(), &[], None)
    }

    /// Gives the brokers for which `is_unwanted` holds no further replicas, unless a set has no others. Its second
    /// argument is whether the broker has got any.
    pub(super) fn close(&mut self, is_unwanted: impl Fn(BrokerId, bool) -> bool) {
        let members = self.members.iter().filter(|(id, member)| is_unwanted(**id, member.received > 0));
        let mut unwanted: BTreeSet<BrokerId> = members.map(|(id, _)| *id).collect();
        for pool in &self.by_set {
            if pool.brokers.iter().all(|id| unwanted.contains(id)) {
                unwanted.retain(|id| !pool.brokers.contains(id));
            }
        }
        for id in unwanted {
            self.list(id, self.is_open(id).then(|| self.load(id)), None);
            self.members.entry(id).and_modify(|member| member.is_closed = true);
        }
    }

    /// Updates the disk use by which a broker is ordered.
    pub(super) fn set_rank(&mut self, broker: BrokerId, rank: u32) {
        self.reload(broker, Load { rank, ..self.load(broker) });
    }

    /// What a broker carries.
    pub(super) fn load(&self, broker: BrokerId) -> Load {
        self.loads.of(broker)
    }

    /// How many brokers may take replicas of a set's partitions.
    pub(super) fn count(&self, set: usize) -> usize {
        self.by_set.get(set).map_or(0, |pool| pool.brokers.len())
    }

    /// Whether a broker is one of them.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(super) fn has(&self, set: usize, broker: BrokerId) -> bool {
        self.members.get(&broker).is_some_and(|member| !member.is_closed && member.sets.contains(&set))
    }

    /// Returns whether a replica may become the preferred leader. A new one of a tiered topic may lack part of the log.
    pub(super) fn may_lead(&self, change: &Change<'_>, broker: BrokerId) -> bool {
        let is_whole = if change.slots.contains(&Slot::New(Some(broker))) {
            !change.is_tiered()
        } else {
            change.is_in_sync(broker) && change.short.iter().all(|it| it.broker != broker)
        };
        is_whole && self.has(change.set, broker) && self.doubts.against_leading(broker).is_none()
    }

    /// Whether it may get one more.
    pub(super) fn is_open(&self, broker: BrokerId) -> bool {
        self.members.get(&broker).is_some_and(|member| member.is_open(self.most_received))
    }

    /// The brokers of each set; those of all together if some belong to several.
    pub(super) fn groups(&self) -> Vec<Vec<BrokerId>> {
        if self.members.values().any(|member| member.sets.len() > 1) {
            return vec![self.members.keys().copied().collect()];
        }
        self.by_set.iter().map(|pool| pool.brokers.clone()).collect()
    }

    /// Returns the brokers of each pod, whether or not it has a rule. Those without a pod form one more.
    pub(super) fn pods(&self) -> Vec<Vec<BrokerId>> {
        let pod_of = |id: &BrokerId| self.judge.broker(*id).map(|broker| &broker.pod);
        let mut pods: Vec<Vec<BrokerId>> = Vec::new();
        for id in self.members.keys() {
            match pods.iter_mut().find(|pod| pod.first().and_then(pod_of) == pod_of(id)) {
                Some(pod) => pod.push(*id),
                None => pods.push(vec![*id]),
            }
        }
        pods
    }

    /// How many racks of these brokers a partition does not use, whatever a limit leaves of them.
    pub(super) fn unused_racks(&self, set: usize, used: &RackCounts) -> usize {
        let Some(pool) = self.by_set.get(set) else { return 0 };
        pool.racks.len() - used.racks().filter(|rack| pool.racks.contains_key(rack)).count()
    }

    /// How many racks a partition will be in when it has its new replicas, whatever a limit leaves for others.
    pub(super) fn racks_with_new(&self, change: &Change<'_>) -> usize {
        let used = RackCounts::new(self.judge, &change.brokers());
        used.len() + self.unused_racks(change.set, &used).min(change.moves())
    }

    /// Over how many racks a partition with so many replicas should spread.
    pub(super) fn spread(&self, set: usize, replicas: usize) -> usize {
        self.by_set.get(set).map_or(0, |pool| pool.spread.min(replicas))
    }

    /// The brokers of each set by rack that may get one more, the least loaded first.
    pub(super) fn open(&self) -> Vec<BTreeMap<u32, Vec<BrokerId>>> {
        let ids = |brokers: &BTreeSet<(Load, BrokerId)>| brokers.iter().map(|(_, broker)| *broker).collect();
        let open = |pool: &Pool| pool.racks.iter().map(|(rack, brokers)| (*rack, ids(brokers))).collect();
        self.by_set.iter().map(open).collect()
    }

    /// A partition's brokers with some others in the places of the new replicas; none if there are too few.
    pub(super) fn complete(&self, change: &Change<'_>) -> Option<Vec<BrokerId>> {
        let mut brokers = change.brokers();
        for broker in &self.by_set.get(change.set)?.brokers {
            if brokers.len() == change.slots.len() {
                break;
            }
            if !brokers.contains(broker) {
                brokers.push(*broker);
            }
        }
        (brokers.len() == change.slots.len()).then_some(brokers)
    }

    /// The broker for one more replica of a partition that is on these brokers.
    pub(super) fn pick(&self, set: usize, brokers: &[BrokerId]) -> Option<BrokerId> {
        self.by_set.get(set)?.pick(&RackCounts::new(self.judge, brokers), brokers)
    }

    /// A broker gets a new replica.
    pub(super) fn give(&mut self, broker: BrokerId, leader: bool) {
        let (before, after) = (self.load(broker), self.load(broker).more(leader));
        let Some(member) = self.members.get_mut(&broker) else { return };
        member.received += 1;
        let is_open = member.is_open(self.most_received);
        self.list(broker, Some(before), is_open.then_some(after));
        self.loads.set(broker, after);
    }

    /// A new replica goes elsewhere after all.
    pub(super) fn take_back(&mut self, broker: BrokerId, leader: bool) {
        let (before, after) = (self.load(broker), self.load(broker).less(leader));
        let Some(member) = self.members.get_mut(&broker) else { return };
        let was_open = member.is_open(self.most_received);
        member.received -= 1;
        let is_open = member.is_open(self.most_received);
        self.list(broker, was_open.then_some(before), is_open.then_some(after));
        self.loads.set(broker, after);
    }

    /// Changes what a broker carries but for new replicas.
    pub(super) fn reload(&mut self, broker: BrokerId, load: Load) {
        let before = self.load(broker);
        let is_open = self.is_open(broker);
        self.list(broker, is_open.then_some(before), is_open.then_some(load));
        self.loads.set(broker, load);
    }

    /// Counts the replicas of a partition that stay: at first these do, then those.
    pub(super) fn recount(&mut self, before: &[Slot], after: &[Slot]) {
        for at in 0..before.len().max(after.len()) {
            let stays = |slots: &[Slot]| slots.get(at).filter(|slot| !slot.is_new())?.broker();
            let (before, after) = (stays(before), stays(after));
            if before == after {
                continue;
            }
            if let Some(broker) = before {
                self.reload(broker, self.load(broker).less(at == 0));
            }
            if let Some(broker) = after {
                self.reload(broker, self.load(broker).more(at == 0));
            }
        }
    }

    /// One broker becomes the preferred leader of a partition instead of another.
    pub(super) fn lead(&mut self, broker: BrokerId, instead_of: BrokerId) {
        self.reload(instead_of, self.load(instead_of).less(true).more(false));
        self.reload(broker, self.load(broker).less(false).more(true));
    }

    /// Moves a broker within its pools: from the place of one load to that of another, where it has one.
    #[cfg_attr(hot_paths, optimize(speed))]
    fn list(&mut self, broker: BrokerId, before: Option<Load>, after: Option<Load>) {
        let Some(member) = self.members.get(&broker).filter(|_| before != after) else { return };
        for set in &member.sets {
            if let Some(pool) = self.by_set.get_mut(*set) {
                if let Some(before) = before {
                    pool.remove(member.rack, before, broker);
                }
                if let Some(after) = after {
                    pool.insert(member.rack, after, broker);
                }
            }
        }
    }
}
