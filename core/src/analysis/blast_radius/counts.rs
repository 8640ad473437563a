//! What one set of brokers reaches, as answers show it.

use alloc::{string::String, sync::Arc, vec::Vec};
use serde::Serialize;

use crate::{
    analysis::{Bytes, Condition, Coordinates, Outage, Share},
    cluster::BrokerId,
};

/// The blast radius of a set of brokers. Shares are relative to all partitions unless stated otherwise.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Radius {
    /// Total number of partitions.
    pub partitions: u64,
    /// Partitions with a replica in the set.
    pub hosted: Share,
    /// Partitions currently led by a broker in the set.
    pub led: Share,
    /// Partitions whose preferred leader is in the set.
    pub preferred: Share,
    /// Partitions with all replicas in the set.
    pub inside: Share,
    /// Partitions that stop accepting `acks=all` writes if the set fails.
    pub below_min_isr: Share,
    /// Partitions that drop to exactly min ISR if the set fails.
    pub at_min_isr: Share,
    /// Partitions that go offline if the set fails.
    pub offline: Share,
    /// Partitions with a replica in the set that already reject `acks=all` writes.
    pub already_below_min_isr: Share,
    /// Share of non-empty topics that have a replica in the set.
    pub topics: Share,
    /// Share of `__consumer_offsets` partitions (group coordinators) led by the set.
    pub group_coordinators: Share,
    /// Share of `__transaction_state` partitions (transaction coordinators) led by the set.
    pub transaction_coordinators: Share,
    /// Share of `__share_group_state` partitions (share coordinators) led by the set.
    pub share_coordinators: Share,
    /// Size in bytes of the set's replicas, excluding future logs, or `None` if no sizes are given.
    pub bytes_hosted: Bytes,
    /// Size in bytes of the set's leader replicas, or `None` if no sizes are given.
    pub bytes_led: Bytes,
    /// Size in bytes of all replicas in the cluster, or `None` if no sizes are given.
    pub bytes_total: Bytes,
}

/// The blast radius of a pod or rack. Shares are relative to all partitions unless stated otherwise.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct SetRadius {
    /// The pod or rack name, or `None` for brokers without one.
    pub name: Option<String>,
    /// The brokers, sorted by id.
    pub brokers: Vec<BrokerId>,
    /// Total number of partitions.
    pub partitions: u64,
    /// Partitions with a replica in the set.
    pub hosted: Share,
    /// Partitions currently led by a broker in the set.
    pub led: Share,
    /// Partitions whose preferred leader is in the set.
    pub preferred: Share,
    /// Partitions with all replicas in the set.
    pub inside: Share,
    /// Partitions that stop accepting `acks=all` writes if the set fails.
    pub below_min_isr: Share,
    /// Partitions that drop to exactly min ISR if the set fails.
    pub at_min_isr: Share,
    /// Partitions that go offline if the set fails.
    pub offline: Share,
    /// Partitions with a replica in the set that already reject `acks=all` writes.
    pub already_below_min_isr: Share,
    /// Share of non-empty topics that have a replica in the set.
    pub topics: Share,
    /// Share of `__consumer_offsets` partitions (group coordinators) led by the set.
    pub group_coordinators: Share,
    /// Share of `__transaction_state` partitions (transaction coordinators) led by the set.
    pub transaction_coordinators: Share,
    /// Share of `__share_group_state` partitions (share coordinators) led by the set.
    pub share_coordinators: Share,
    /// Size in bytes of the set's replicas, excluding future logs, or `None` if no sizes are given.
    pub bytes_hosted: Bytes,
    /// Size in bytes of the set's leader replicas, or `None` if no sizes are given.
    pub bytes_led: Bytes,
    /// Size in bytes of all replicas in the cluster, or `None` if no sizes are given.
    pub bytes_total: Bytes,
    /// The bytes per second written to the hosted partitions, as a share of all writes. Needs write rates.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub writes: Option<Share>,
}

/// A topic with a replica on the failing brokers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TouchedTopic {
    /// The topic.
    pub topic: Arc<str>,
    /// Number of partitions with a replica in the broker set.
    pub hosted: u64,
    /// Number of partitions led by the broker set.
    pub led: u64,
    /// Number of partitions in the topic.
    pub partitions: u64,
}

/// What is counted of one set.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Tally {
    pub(crate) hosted: u64,
    pub(crate) led: u64,
    preferred: u64,
    inside: u64,
    outage: Outage,
    pub(crate) at_min_isr: u64,
    already_below_min_isr: u64,
    pub(crate) topics: u64,
    pub(crate) coordinators: Coordinators,
    pub(crate) bytes_hosted: Bytes,
    pub(crate) bytes_led: Bytes,
}

/// What a set of brokers has of one partition.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Held {
    /// Whether it has all replicas.
    pub(crate) all: bool,
    /// Whether it leads.
    pub(crate) leader: bool,
    /// Whether it has the first replica.
    pub(crate) preferred: bool,
    /// How many of the in-sync replicas it has.
    pub(crate) in_sync: usize,
}

impl Tally {
    /// Counts a partition of which the set has a replica. What is broken already is none of the set's doing.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(crate) fn add(&mut self, now: &Condition, held: Held) {
        let then = now.without(held.in_sync);
        let loses = held.in_sync > 0;
        self.hosted += 1;
        self.led += u64::from(held.leader);
        self.preferred += u64::from(held.preferred);
        self.inside += u64::from(held.all);
        self.outage += Outage::of(now, held.in_sync);
        self.at_min_isr += u64::from(loses && then.at_min_isr());
        self.already_below_min_isr += u64::from(now.under_min_isr());
    }
}

/// Partitions of Kafka's own topics, whose leaders coordinate.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Coordinators {
    pub(crate) groups: u64,
    pub(crate) transactions: u64,
    pub(crate) shares: u64,
}

impl Coordinators {
    /// Adds partitions of a topic.
    pub(crate) fn add(&mut self, kind: Option<Coordinates>, partitions: u64) {
        match kind {
            None => {}
            Some(Coordinates::Groups) => self.groups += partitions,
            Some(Coordinates::Transactions) => self.transactions += partitions,
            Some(Coordinates::Shares) => self.shares += partitions,
        }
    }
}

/// What the counts of every set are part of.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Totals {
    pub(crate) partitions: u64,
    /// Topics that have a partition.
    pub(crate) topics: u64,
    pub(crate) coordinators: Coordinators,
    /// Bytes of all replicas, if sizes are given.
    pub(crate) bytes: Option<Bytes>,
}

impl Radius {
    pub(crate) fn new(tally: &Tally, totals: &Totals) -> Self {
        let of_partitions = |part| Share { part, whole: totals.partitions };
        // Where there are sizes, those that are known of none of the set's replicas are 0.
        let known = |bytes: Bytes| totals.bytes.map_or(Bytes::default(), |_| bytes.or_zero());
        let coordinators = |part: fn(&Coordinators) -> u64| Share {
            part: part(&tally.coordinators),
            whole: part(&totals.coordinators),
        };
        Self {
            partitions: totals.partitions,
            hosted: of_partitions(tally.hosted),
            led: of_partitions(tally.led),
            preferred: of_partitions(tally.preferred),
            inside: of_partitions(tally.inside),
            below_min_isr: of_partitions(tally.outage.below_min_isr),
            at_min_isr: of_partitions(tally.at_min_isr),
            offline: of_partitions(tally.outage.offline),
            already_below_min_isr: of_partitions(tally.already_below_min_isr),
            topics: Share { part: tally.topics, whole: totals.topics },
            group_coordinators: coordinators(|of| of.groups),
            transaction_coordinators: coordinators(|of| of.transactions),
            share_coordinators: coordinators(|of| of.shares),
            bytes_hosted: known(tally.bytes_hosted),
            bytes_led: known(tally.bytes_led),
            bytes_total: totals.bytes.unwrap_or_default(),
        }
    }

    /// The same, with a name.
    pub(crate) fn named(self, name: Option<String>, brokers: Vec<BrokerId>) -> SetRadius {
        SetRadius {
            name,
            brokers,
            partitions: self.partitions,
            hosted: self.hosted,
            led: self.led,
            preferred: self.preferred,
            inside: self.inside,
            below_min_isr: self.below_min_isr,
            at_min_isr: self.at_min_isr,
            offline: self.offline,
            already_below_min_isr: self.already_below_min_isr,
            topics: self.topics,
            group_coordinators: self.group_coordinators,
            transaction_coordinators: self.transaction_coordinators,
            share_coordinators: self.share_coordinators,
            bytes_hosted: self.bytes_hosted,
            bytes_led: self.bytes_led,
            bytes_total: self.bytes_total,
            writes: None,
        }
    }
}
