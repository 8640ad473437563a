//! What failing brokers affect beyond their own partitions: coordinators and the controller quorum.
//!
//! A coordinator writes to its partition with `acks=all`. It therefore stops working when that partition is below min
//! ISR, even if its own broker keeps running.

use alloc::{collections::BTreeSet, string::String, vec::Vec};
use serde::Serialize;

use super::group_coordinators::partition_of;
use crate::{
    analysis::{
        Condition, Coordinates, Judge, Outage, Share, check_whole, leader_of, min_isr,
        partitions::condition::in_sync, place_of,
    },
    cluster::BrokerId,
    state::{ClusterState, PartitionState, Quorum, TopicState},
};

/// What failing brokers affect through coordinators and the controller quorum.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct IndirectReach {
    /// The group coordinators, or `None` unless the input has all of `__consumer_offsets`.
    pub group_coordinators: Option<CoordinatorReach>,
    /// The transaction coordinators, or `None` unless the input has all of `__transaction_state`.
    pub transaction_coordinators: Option<CoordinatorReach>,
    /// The share coordinators, or `None` unless the input has all of `__share_group_state`.
    pub share_coordinators: Option<CoordinatorReach>,
    /// The affected groups, or `None` if no group is known or the group coordinators are unknown.
    pub groups: Option<GroupReach>,
    /// The controller quorum, or `None` if its voters are unknown.
    pub quorum: Option<QuorumReach>,
}

/// The effect on the coordinators of one internal topic. The shares do not overlap.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct CoordinatorReach {
    /// Coordinators whose partition goes offline or below min ISR, so that their clients cannot commit.
    pub unavailable: Share,
    /// Coordinators that move to another broker and keep working.
    pub failover: Share,
    /// Coordinators whose partition is already offline or below min ISR.
    pub already_unavailable: Share,
}

/// The effect on the known groups. Each list is sorted by id.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct GroupReach {
    /// Number of known groups.
    pub known: u64,
    /// Groups that can no longer commit, whichever topics they read.
    pub unavailable: Vec<String>,
    /// Groups whose coordinator moves to another broker and keeps working.
    pub failover: Vec<String>,
    /// Groups that already cannot commit.
    pub already_unavailable: Vec<String>,
}

/// The effect on the controller quorum.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct QuorumReach {
    /// Share of the voters that are among the failing brokers.
    pub failing: Share,
    /// Whether a majority remains. `None` if there are no voters, or if it depends on voters whose state is unknown.
    pub keeps_majority: Option<bool>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Effect {
    Unavailable,
    Failover,
    AlreadyUnavailable,
}

impl IndirectReach {
    /// Computes the effect of the `failing` brokers, which must be sorted.
    pub(crate) fn new(
        judge: &Judge<'_>,
        current: &ClusterState,
        failing: &[BrokerId],
        given_min_isr: Option<u32>,
        groups: &BTreeSet<&str>,
        quorum: Option<&Quorum>,
    ) -> Self {
        let is_live = |id| judge.cluster().brokers().is_empty() || judge.is_up(id);
        let fails = |id| failing.binary_search(&id).is_ok();
        let effect = |topic: &TopicState, partition: &PartitionState| {
            let min_isr = min_isr(topic, given_min_isr);
            let now = Condition::of(partition, min_isr, is_live);
            let lost = in_sync(partition).iter().filter(|id| is_live(**id) && fails(**id)).count();
            if now.under_min_isr() {
                Some(Effect::AlreadyUnavailable)
            } else if Outage::of(&now, lost).below_min_isr > 0 {
                Some(Effect::Unavailable)
            } else {
                leader_of(partition, &partition.replicas).is_some_and(fails).then_some(Effect::Failover)
            }
        };
        let topic_of = |kind| {
            let topic = current.topics.iter().find(|topic| Coordinates::of(&topic.name) == Some(kind));
            topic.filter(|topic| !topic.partitions.is_empty() && check_whole(topic).is_ok())
        };
        let coordinators = |topic: &TopicState| {
            let share = |wanted| Share {
                part: topic.partitions.iter().filter(|row| effect(topic, row) == Some(wanted)).count() as u64,
                whole: topic.partitions.len() as u64,
            };
            CoordinatorReach {
                unavailable: share(Effect::Unavailable),
                failover: share(Effect::Failover),
                already_unavailable: share(Effect::AlreadyUnavailable),
            }
        };
        let named = |topic: &TopicState| {
            let on = |group: &str| {
                let at = place_of(topic, partition_of(group, topic.partitions.len()))?;
                effect(topic, topic.partitions.get(at)?)
            };
            let ids =
                |wanted| groups.iter().copied().filter(|id| on(id) == Some(wanted)).map(Into::into).collect();
            GroupReach {
                known: groups.len() as u64,
                unavailable: ids(Effect::Unavailable),
                failover: ids(Effect::Failover),
                already_unavailable: ids(Effect::AlreadyUnavailable),
            }
        };
        let offsets = topic_of(Coordinates::Groups);
        Self {
            group_coordinators: offsets.map(coordinators),
            transaction_coordinators: topic_of(Coordinates::Transactions).map(coordinators),
            share_coordinators: topic_of(Coordinates::Shares).map(coordinators),
            groups: offsets.filter(|_| !groups.is_empty()).map(named),
            quorum: quorum.map(|quorum| QuorumReach::new(judge, current, quorum, fails)),
        }
    }
}

impl QuorumReach {
    pub(crate) fn new(
        judge: &Judge<'_>,
        current: &ClusterState,
        quorum: &Quorum,
        fails: impl Fn(BrokerId) -> bool,
    ) -> Self {
        let all = quorum.voters.len();
        let mut left = judge.healthy_voters(current, quorum);
        left.retain(|id| !fails(*id));
        let certain = left.iter().filter(|id| quorum.lagging.is_some() || judge.is_up(**id)).count();
        let (at_best, at_worst) = (left.len() > all / 2, certain > all / 2);
        let part = quorum.voters.iter().filter(|id| fails(**id)).count() as u64;
        Self {
            failing: Share { part, whole: all as u64 },
            keeps_majority: (all > 0 && at_best == at_worst).then_some(at_best),
        }
    }
}
