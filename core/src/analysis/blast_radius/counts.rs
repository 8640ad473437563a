//! What one set of brokers reaches, as answers show it.

use alloc::{string::String, sync::Arc, vec::Vec};
use serde::Serialize;

use crate::{
    analysis::{Bytes, Condition, Coordinates, Share},
    cluster::BrokerId,
};

/// What a set of brokers reaches. Each share is of all partitions unless it says otherwise.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Radius {
    /// All partitions of the cluster.
    pub partitions: u64,
    /// Those with a replica in the set.
    pub hosted: Share,
    /// Those that a broker of the set leads.
    pub led: Share,
    /// Those whose preferred leader, the first replica, is in the set.
    pub preferred: Share,
    /// Those with no replica outside it.
    pub inside: Share,
    /// Those that take no write with `acks=all` without the set, and do now.
    pub below_min_isr: Share,
    /// Those that lose an in-sync replica with the set, and have just as many left as a write needs.
    pub at_min_isr: Share,
    /// Those that go offline without the set.
    pub offline: Share,
    /// Those with a replica in the set that take no write with `acks=all` even now.
    pub already_below_min_isr: Share,
    /// Topics of which it has a replica, of all topics with a partition.
    pub topics: Share,
    /// Partitions that it leads of `__consumer_offsets`: so many group coordinators run on it.
    pub group_coordinators: Share,
    /// Partitions that it leads of `__transaction_state`: so many transaction coordinators run on it.
    pub transaction_coordinators: Share,
    /// Partitions that it leads of `__share_group_state`: so many share coordinators run on it.
    pub share_coordinators: Share,
    /// Bytes of all its replicas, if sizes are given; copies that are being made for a move between directories do not
    /// count.
    pub bytes_hosted: Bytes,
    /// Bytes of those that lead, if sizes are given.
    pub bytes_led: Bytes,
    /// Bytes of all replicas of the cluster, if sizes are given.
    pub bytes_total: Bytes,
}

/// The [`Radius`] of a pod or a rack, with its name and its brokers.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct SetRadius {
    /// The name; none for the brokers that have none.
    pub name: Option<String>,
    /// The brokers, ascending.
    pub brokers: Vec<BrokerId>,
    /// As in [`Radius`], and so all that follow.
    pub partitions: u64,
    /// Partitions with a replica in the set.
    pub hosted: Share,
    /// Partitions that it leads.
    pub led: Share,
    /// Partitions whose preferred leader is in it.
    pub preferred: Share,
    /// Partitions with no replica outside it.
    pub inside: Share,
    /// Partitions that take no write with `acks=all` without it.
    pub below_min_isr: Share,
    /// Partitions with just as many in sync left as a write needs.
    pub at_min_isr: Share,
    /// Partitions that go offline.
    pub offline: Share,
    /// Partitions of it that take no write even now.
    pub already_below_min_isr: Share,
    /// Topics of which it has a replica.
    pub topics: Share,
    /// Group coordinators that run on it.
    pub group_coordinators: Share,
    /// Transaction coordinators that run on it.
    pub transaction_coordinators: Share,
    /// Share coordinators that run on it.
    pub share_coordinators: Share,
    /// Bytes of its replicas.
    pub bytes_hosted: Bytes,
    /// Bytes of those that lead.
    pub bytes_led: Bytes,
    /// Bytes of all replicas.
    pub bytes_total: Bytes,
}

/// A topic of which a set has a replica.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TouchedTopic {
    /// The topic.
    pub topic: Arc<str>,
    /// Its partitions with a replica in the set.
    pub hosted: u64,
    /// Those that the set leads.
    pub led: u64,
    /// All its partitions.
    pub partitions: u64,
}

/// What is counted of one set.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Tally {
    pub(crate) hosted: u64,
    pub(crate) led: u64,
    preferred: u64,
    inside: u64,
    below_min_isr: u64,
    pub(crate) at_min_isr: u64,
    offline: u64,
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
    pub(crate) fn add(&mut self, now: &Condition, held: Held) {
        let then = now.without(held.in_sync);
        let loses = held.in_sync > 0;
        self.hosted += 1;
        self.led += u64::from(held.leader);
        self.preferred += u64::from(held.preferred);
        self.inside += u64::from(held.all);
        self.offline += u64::from(then.offline() && !now.offline());
        self.below_min_isr += u64::from(then.under_min_isr() && !now.under_min_isr());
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
            below_min_isr: of_partitions(tally.below_min_isr),
            at_min_isr: of_partitions(tally.at_min_isr),
            offline: of_partitions(tally.offline),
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
        }
    }
}
