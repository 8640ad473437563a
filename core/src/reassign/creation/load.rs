//! The load of each broker, including what its new and empty replicas are expected to hold.

use alloc::vec::Vec;

use super::{
    dice::Dice,
    request::{BalanceRequest, NewPartitions},
};
use crate::{
    analysis::{
        BrokerLoad, DAY_SECONDS, Doubt, Judge, Led, Ledger, Sizes, Totals,
        fair_share::{Disk, Holding, Shares, tolerance::small_replica},
    },
    cluster::BrokerId,
    reassign::dense::{Index, NONE, Table as _, index},
};

/// The cost of one more leader, so that bytes and random amounts can be a fraction of it.
pub(super) const LEADER: i128 = 1 << 10;
/// The bytes that a broker leads count this many times less than its partitions, if the new partition's size is only a guess.
const GUESS_DIVISOR: i128 = 2;

/// A registered broker.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Node {
    pub(super) id: BrokerId,
    pub(super) rack: u32,
    pub(super) is_live: bool,
    /// Why it should get no replica, besides a full disk.
    pub(super) doubt: Option<Doubt>,
    pub(super) is_demoted: bool,
    pub(super) disk: Disk,
}

impl Node {
    pub(super) const fn should_lead(&self) -> bool {
        self.doubt.is_none() && !self.is_demoted
    }
}

/// The level of a broker without and with one more replica.
#[derive(Clone, Copy, Debug)]
pub(super) struct Prospect {
    pub(super) now: i128,
    pub(super) then: i128,
}

/// The load of all registered brokers.
#[derive(Debug)]
pub(super) struct ClusterLoad<'j> {
    pub(super) judge: &'j Judge<'j>,
    /// Sorted by id, like the totals.
    pub(super) nodes: Vec<Node>,
    pub(super) totals: Totals,
    /// The use that is known or stated, for the disk limit.
    pub(super) ledger: Ledger,
    /// The size of a replica whose size is unknown or still 0.
    typical: i128,
    padding: i128,
}

/// The bytes that are written to a partition in a day.
#[derive(Clone, Copy)]
struct Traffic {
    /// The estimate for a new partition of the topic.
    own: i128,
    /// The mean of the cluster.
    typical: i128,
}

/// A topic while it is placed.
pub(super) struct Placing {
    /// The topic's own load. Only its counts are used.
    pub(super) totals: Totals,
    pub(super) factor: usize,
    /// The stated size of a replica.
    pub(super) stated: Option<u64>,
    /// The stated size, or else the mean of the topic's replicas.
    pub(super) size: Option<i128>,
    /// Set if leaders are compared by write rates.
    traffic: Option<Traffic>,
    /// The racks to keep it out of, in the eligible set that is being placed.
    pub(super) avoided_racks: Vec<u32>,
    pub(super) dice: Dice,
}

impl<'j> ClusterLoad<'j> {
    /// Measures the cluster. Without sizes, a replica is taken to have the mean size that the new topics state.
    pub(super) fn new(request: BalanceRequest<'j>) -> Self {
        let BalanceRequest { topics, expected_mean, judge, totals, ledger, doubts, .. } = request;
        let (ids, totals) = (judge.index().ids(), totals.clone());
        let typical = totals.mean_size().or(expected_mean.map(i128::from)).unwrap_or(0);
        let mut holdings = Vec::new();
        for (id, total) in ids.iter().zip(&totals.brokers) {
            let holding = ledger.holding(*id).unwrap_or_default();
            let empty = i128::from(total.replicas - total.logs_with_data).max(0);
            holdings.push(Holding {
                replicas: total.replicas.into(),
                bytes: holding.bytes + typical * empty,
                ..holding
            });
        }
        let mut incoming = Holding::default();
        for topic in topics {
            let replicas = i128::from(topic.specs.partitions()) * i128::from(topic.replication_factor);
            incoming.replicas += replicas;
            incoming.bytes += replicas * topic.bytes.map_or(typical, i128::from);
        }
        let Shares { disks, padding } = Shares::new(&holdings, incoming);
        let node = |(id, disk): (&BrokerId, Disk)| Node {
            id: *id,
            rack: judge.rack_number(*id).unwrap_or(0),
            is_live: judge.is_active(*id),
            doubt: doubts.against_using(*id),
            is_demoted: doubts.of(*id).contains(&Doubt::Demoted),
            disk,
        };
        let nodes = ids.iter().zip(disks).map(node).collect();
        Self { judge, nodes, totals, ledger, typical, padding: padding.into() }
    }

    /// Starts on a topic. Its existing partitions count towards its spread.
    pub(super) fn begin(&self, topic: &NewPartitions<'_>, sizes: &Sizes, dice: Dice) -> Placing {
        let mut totals = self.totals.without_load();
        if let Some(existing) = topic.existing {
            totals.add_topic(topic.name, Some(existing), sizes, 1);
        }
        let size = topic.bytes.map(i128::from).or(totals.mean_size());
        Placing {
            totals,
            factor: topic.replication_factor.unsigned_abs().into(),
            stated: topic.bytes,
            size,
            traffic: sizes.traffic().map(|rates| Traffic {
                own: (rates.of(topic.name).fallback * DAY_SECONDS).into(),
                typical: (rates.mean() * DAY_SECONDS).into(),
            }),
            avoided_racks: Vec::new(),
            dice,
        }
    }

    /// Returns the replicas and preferred leaders of each broker, sorted by id.
    pub(super) fn rows(&self) -> Vec<BrokerLoad> {
        let mut rows = Vec::new();
        for (node, total) in self.nodes.iter().zip(&self.totals.brokers) {
            let Some(mut row) = self.judge.broker(node.id).map(BrokerLoad::new) else { continue };
            row.replicas = total.replicas.unsigned_abs().into();
            row.preferred_leaders = total.led.count.unsigned_abs().into();
            rows.push(row);
        }
        rows
    }

    pub(super) fn index(&self, broker: BrokerId) -> Index {
        self.judge.index().place(broker).map_or(NONE, index)
    }

    /// Returns the weight of one of a topic's new replicas.
    pub(super) fn weight(&self, topic: &Placing) -> i128 {
        (topic.size.unwrap_or(self.typical) + self.padding).max(1)
    }

    /// Returns whether a topic's replicas are known to be large enough to matter to a disk.
    pub(super) fn is_large(&self, topic: &Placing) -> bool {
        topic.size.is_some_and(|size| size >= small_replica(self.typical + self.padding))
    }

    /// Returns a broker's level as it matters to a topic.
    ///
    /// A replica that is too small to be worth moving cannot even out disks either. The smaller it is, the more all replicas
    /// count as typical ones, so that it evens out their numbers.
    pub(super) fn prospect(&self, broker: Index, topic: &Placing) -> Prospect {
        let (disk, weight) = (self.nodes.at(broker).disk, self.weight(topic));
        let typical = self.typical + self.padding;
        let small = small_replica(typical);
        if weight >= small {
            return Prospect { now: disk.level(0), then: disk.level(weight) };
        }
        let replicas = self.totals.brokers.get(broker as usize).map_or(0, |total| total.replicas);
        let counted = Disk { used: typical * i128::from(replicas), ..disk };
        let blend = |by_size: i128, by_count: i128| (by_size * weight + by_count * (small - weight)) / small;
        Prospect {
            now: blend(disk.level(0), counted.level(0)),
            then: blend(disk.level(weight), counted.level(typical)),
        }
    }

    /// Counts a new replica.
    pub(super) fn add_replica(&mut self, broker: Index, topic: &mut Placing) {
        let weight = self.weight(topic);
        self.nodes.update(broker, |node| node.disk.used += weight);
        self.ledger.reserve(self.nodes.at(broker).id, topic.stated.unwrap_or(0));
        for totals in [&mut self.totals, &mut topic.totals] {
            totals.brokers.update(broker, |total| total.replicas += 1);
        }
    }

    /// Returns what it costs that a broker which leads these partitions leads one of the topic's too.
    ///
    /// This is the growth of the squared count and the squared bytes, each relative to a typical partition. So the count
    /// decides for a small partition, and the bytes for a large one.
    pub(super) fn leading_cost(&self, led: Led, topic: &Placing) -> i128 {
        if let Some(Traffic { own, typical }) = topic.traffic {
            return i128::from(led.count) * LEADER + led.bytes * (own * LEADER / typical) / typical;
        }
        let typical = (self.typical + self.padding).max(1);
        let bytes = led.bytes + self.typical * i128::from(led.empty) + self.padding * i128::from(led.count);
        let own =
            if topic.size.is_some() { self.weight(topic) * LEADER / typical } else { LEADER / GUESS_DIVISOR };
        // The bound leaves room for adding costs.
        i128::from(led.count) * LEADER + (bytes.saturating_mul(own) / typical).min(1 << 100)
    }
}

impl Placing {
    /// Returns one of its new partitions as load.
    pub(super) fn partition(&self) -> Led {
        let bytes = self.traffic.map(|traffic| traffic.own).or(self.size);
        Led { count: 1, empty: bytes.is_none().into(), bytes: bytes.unwrap_or(0) }
    }
}
