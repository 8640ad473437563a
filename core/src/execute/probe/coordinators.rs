//! Chooses the group and the transactional id with which each broker is tested.
//!
//! An id's coordinator is the leader of the partition that the id hashes to. A coordinator's topic that does not exist is
//! left alone: asking for a coordinator would create it, on every broker and for good.

use alloc::{format, string::String, vec::Vec};
use serde::Serialize;

use super::request::ProbeFeature;
use crate::{
    analysis::{Coordinates, coordinator_partition},
    cluster::BrokerId,
    execute::observed::{Observed, partition},
    state::{Leader, PROBE_TOPIC, TopicState},
};

/// The most ids that are tried for one coordinator.
const MAX_TRIES: u32 = 10_000;

/// A broker to test with every codec and a large record, and with the ids that are given.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct FeatureTarget {
    /// The broker.
    pub broker: BrokerId,
    /// A group that it coordinates, or `None` if it coordinates no group.
    pub group: Option<String>,
    /// The id of a transaction that writes to its partition, or `None` if the cluster has no coordinator for one.
    pub transaction: Option<String>,
    /// The coordinator of that id: the broker itself if it can be, and otherwise one with the old build.
    pub transaction_coordinator: Option<BrokerId>,
    /// Whether its tests count for the new build. When this becomes true, the run waits for a test of each feature.
    pub has_new_build: bool,
}

impl FeatureTarget {
    pub(super) const fn includes(&self, feature: ProbeFeature) -> bool {
        match feature {
            ProbeFeature::Group => self.group.is_some(),
            ProbeFeature::Transaction => self.transaction.is_some(),
            _ => true,
        }
    }

    /// Returns whether the broker is tested as a coordinator of groups, and of transactions.
    pub(in crate::execute) fn coordinates(&self) -> [bool; 2] {
        [self.group.is_some(), self.transaction_coordinator == Some(self.broker)]
    }
}

/// Returns the tests of these brokers. `run` keeps the ids of two simultaneous runs apart.
pub(in crate::execute) fn feature_targets(
    observed: &Observed<'_>,
    brokers: impl Iterator<Item = BrokerId>,
    is_old: impl Fn(BrokerId) -> bool,
    is_new: impl Fn(BrokerId) -> bool,
    run: &str,
) -> Vec<FeatureTarget> {
    let topic = |kind| observed.state.topics.iter().find(|topic| Coordinates::of(&topic.name) == Some(kind));
    let (groups, transactions) = (topic(Coordinates::Groups), topic(Coordinates::Transactions));
    let lender = transactions.and_then(|topic| leaders(topic).min_by_key(|id| (!is_old(*id), *id)));
    let target = |broker| {
        let id_on = |topic: &TopicState, coordinator| {
            leaders(topic).find(|leader| *leader == coordinator)?;
            (0..MAX_TRIES).map(|number| format!("{PROBE_TOPIC}-{run}-{broker}-{number}")).find(|id| {
                let now = partition(topic, coordinator_partition(id, topic.partitions.len()));
                now.is_some_and(|now| now.leader == Leader::Broker(coordinator))
            })
        };
        let transaction_on = |coordinator| Some((id_on(transactions?, coordinator)?, coordinator));
        let (transaction, transaction_coordinator) =
            transaction_on(broker).or_else(|| transaction_on(lender?)).unzip();
        FeatureTarget {
            broker,
            group: groups.and_then(|topic| id_on(topic, broker)),
            transaction,
            transaction_coordinator,
            has_new_build: is_new(broker),
        }
    };
    brokers.map(target).collect()
}

fn leaders(topic: &TopicState) -> impl Iterator<Item = BrokerId> {
    topic.partitions.iter().filter_map(|now| match now.leader {
        Leader::Broker(id) => Some(id),
        _ => None,
    })
}

/// Returns whether the cluster has coordinators of groups, and of transactions, but none among these brokers.
pub(in crate::execute) fn lacks_coordinators(targets: &[FeatureTarget], brokers: &[BrokerId]) -> [bool; 2] {
    let any = |matches: &dyn Fn(&&FeatureTarget) -> bool| {
        let each = targets.iter().filter(matches).map(FeatureTarget::coordinates);
        each.fold([false; 2], |[groups, transactions], [more, other]| [groups | more, transactions | other])
    };
    let ([groups, transactions], [own_groups, own_transactions]) =
        (any(&|_| true), any(&|it| brokers.contains(&it.broker)));
    [groups && !own_groups, transactions && !own_transactions]
}
