//! The load of each broker.

use alloc::vec::Vec;
use xxhash_rust::xxh3::xxh3_64;

use crate::{
    analysis::BrokerLoad,
    cluster::BrokerId,
    reassign::{BalanceRequest, NewPartitions},
    state::is_stopped_in_unknown_rack,
};

/// A seeded stream of random numbers.
pub(super) struct Dice(pub(super) u64);

impl Dice {
    fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_add(1);
        xxh3_64(&self.0.to_le_bytes()).checked_rem(bound).unwrap_or(0)
    }

    pub(super) fn index(&mut self, len: usize) -> usize {
        usize::try_from(self.below(len as u64)).unwrap_or(0)
    }

    /// Returns a random amount for values that differ by `range`.
    pub(super) fn noise(&mut self, range: u64, partitions: usize) -> u64 {
        self.below(range * 3 / 2 / partitions.max(1) as u64 + 2)
    }
}

/// The size of a new replica.
#[derive(Clone, Copy)]
pub(super) struct Size {
    /// The estimate, which decides the balance.
    pub(super) weight: i128,
    /// What the topic states, which counts against the disk limit.
    pub(super) stated: i128,
}

/// A registered broker.
pub(super) struct Node {
    pub(super) load: BrokerLoad,
    pub(super) rack: u32,
    pub(super) is_live: bool,
    pub(super) is_located: bool,
    pub(super) is_drained: bool,
    /// Its part of the topic that is being placed.
    pub(super) topic_replicas: u64,
    pub(super) topic_leaders: u64,
    /// The expected bytes, and those that it would hold if all disks were equally full.
    pub(super) used: i128,
    pub(super) share: i128,
    /// The bytes up to the disk limit.
    pub(super) room: Option<i128>,
    logs_with_data: u64,
}

pub(super) struct Nodes {
    /// Sorted by id.
    all: Vec<Node>,
    /// The weight of a replica of unknown size, and the least weight of any.
    typical: i128,
    least: i128,
}

impl Nodes {
    pub(super) fn new(request: &BalanceRequest<'_>) -> Self {
        let BalanceRequest { judge, sizes, ledger, .. } = request;
        let ids = judge.index().ids();
        let capacities: Vec<i128> = ids.iter().filter_map(|id| ledger.usage(*id)?.1).collect();
        let capacity = mean(capacities.into_iter()).unwrap_or(1);
        let logs = || sizes.topics().flat_map(|(_, logs)| logs).filter(|log| !log.is_future);
        let measured = mean(logs().map(|log| log.size.unsigned_abs().into())).filter(|bytes| *bytes > 0);
        let least = (capacity / 20_000).max(1);
        let typical = measured.or(request.expected_mean.map(i128::from)).unwrap_or(0).max(least);
        let node = |&id: &BrokerId| {
            let (used, own_capacity) = ledger.usage(id).unwrap_or((0, None));
            Some(Node {
                load: BrokerLoad::new(judge.broker(id)?),
                rack: judge.rack_number(id)?,
                is_live: judge.is_active(id),
                is_located: !is_stopped_in_unknown_rack(judge.broker(id)?),
                is_drained: request.judge.marks().is_retiring(id),
                topic_replicas: 0,
                topic_leaders: 0,
                used,
                share: own_capacity.unwrap_or(capacity),
                room: ledger.room(id, ledger.preferred_percent()),
                logs_with_data: 0,
            })
        };
        let mut nodes = Self { all: ids.iter().filter_map(node).collect(), typical, least };
        for now in request.current.topics.iter().flat_map(|topic| &topic.partitions) {
            nodes.add(&now.target(), Size { weight: 0, stated: 0 });
        }
        for dir in logs().filter(|log| log.size > 0).filter_map(|log| sizes.dirs.get(log.dir as usize)) {
            nodes.update(&[dir.broker], |node, _| node.logs_with_data += 1);
        }
        for node in &mut nodes.all {
            node.used += typical * i128::from(node.load.replicas.saturating_sub(node.logs_with_data));
        }
        let used: i128 = nodes.all.iter().map(|node| node.used + typical).sum();
        let total: i128 = nodes.all.iter().map(|node| node.share).sum();
        for node in &mut nodes.all {
            node.share = (node.share.saturating_mul(used.max(1024 * ids.len() as i128)) / total).max(1);
        }
        nodes
    }

    /// Counts the existing replicas of a topic, and returns the size of a new one.
    pub(super) fn begin(&mut self, request: &BalanceRequest<'_>, topic: &NewPartitions<'_>) -> Size {
        for node in &mut self.all {
            (node.topic_replicas, node.topic_leaders) = (0, 0);
        }
        for now in topic.existing.iter().flat_map(|topic| &topic.partitions) {
            self.update(&now.target(), |node, leads| {
                node.topic_replicas += 1;
                node.topic_leaders += u64::from(leads);
            });
        }
        let logs = topic.existing.iter().flat_map(|topic| request.sizes.logs_of(&topic.name));
        let measured = mean(logs.map(|log| log.size.into())).filter(|bytes| *bytes > 0);
        let stated = topic.bytes.map(i128::from);
        Size {
            weight: stated.or(measured).unwrap_or(self.typical).max(self.least),
            stated: stated.unwrap_or(0),
        }
    }

    /// Adds a partition.
    pub(super) fn add(&mut self, replicas: &[BrokerId], size: Size) {
        self.update(replicas, |node, leads| {
            node.load.replicas += 1;
            node.load.preferred_leaders += u64::from(leads);
            node.topic_replicas += 1;
            node.topic_leaders += u64::from(leads);
            node.used += size.weight;
            node.room = node.room.map(|room| room - size.stated);
        });
    }

    /// Changes each registered broker of a partition, which is told whether it leads.
    fn update(&mut self, replicas: &[BrokerId], change: impl Fn(&mut Node, bool)) {
        for (position, id) in replicas.iter().enumerate() {
            if let Some(node) = self.index(*id).and_then(|at| self.all.get_mut(at)) {
                change(node, position == 0);
            }
        }
    }

    fn index(&self, id: BrokerId) -> Option<usize> {
        self.all.binary_search_by_key(&id, |node| node.load.broker).ok()
    }

    pub(super) fn get(&self, id: BrokerId) -> Option<&Node> {
        self.all.get(self.index(id)?)
    }

    pub(super) fn loads(&self) -> Vec<BrokerLoad> {
        self.all.iter().map(|node| node.load.clone()).collect()
    }
}

fn mean(values: impl Iterator<Item = i128>) -> Option<i128> {
    let (sum, count) = values.fold((0_i128, 0), |(sum, count), value| (sum + value, count + 1));
    sum.checked_div(count)
}
