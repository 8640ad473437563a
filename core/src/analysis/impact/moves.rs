//! What moves: replicas that are copied or go away, racks that are gained or lost, leaders that change.

use alloc::{sync::Arc, vec::Vec};
use serde::Serialize;

use super::{copied::Copied, facts::Facts, transition::Transition};
use crate::{analysis::Coordinates, cluster::BrokerId, value::Decimal};

/// A replica that the plan adds, and how much it copies.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ReplicaCopy {
    /// The topic.
    pub topic: Arc<str>,
    /// The partition's id.
    pub partition: i32,
    /// The destination broker.
    pub to: BrokerId,
    /// Whether the destination rack has no current replica of the partition.
    pub new_rack: bool,
    /// Bytes to copy when fetching the full local log, or `None` if unknown.
    pub bytes_full_local: Option<Decimal>,
    /// Bytes to copy when fetching from the last tiered offset, or `None` if the size or offset is unknown.
    pub bytes_last_tiered: Option<Decimal>,
}

/// The replica movements in a plan.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Moves {
    /// Number of new replicas to copy.
    pub replica_adds: u64,
    /// Number of replicas removed. Removal happens when a partition's reassignment finishes.
    pub replica_removes: u64,
    /// Number of replicas already being copied by a reassignment in progress that the plan keeps.
    pub replica_continues: u64,
    /// Number of partitions whose replicas are only reordered.
    pub order_only: u64,
    /// Number of partitions whose replica count per rack changes.
    pub rack_multiset_changed: u64,
    /// Number of partitions that gain a replica.
    pub partitions_with_adds: u64,
    /// Number of replicas added in a rack that is new to their partition.
    pub new_rack_adds: u64,
    /// Every replica that is added.
    pub detail: Vec<ReplicaCopy>,
}

/// The leader changes that a plan causes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct LeaderChanges {
    /// Number of partitions whose preferred leader changes. Leadership moves only after a preferred election.
    pub preferred_changed: u64,
    /// Number of partitions whose leader is removed, which forces an election.
    pub forced_changes: u64,
    /// Number of forced leader changes in `__consumer_offsets`. Each moves a group coordinator.
    pub group_coordinators: u64,
    /// Number of forced leader changes in `__transaction_state`. Each moves a transaction coordinator.
    pub transaction_coordinators: u64,
    /// Number of forced leader changes in `__share_group_state`. Each moves a share coordinator.
    pub share_coordinators: u64,
}

/// How a partition's racks change.
pub(super) struct RackChange<'r> {
    /// The racks of its current replicas, by number.
    pub(super) before: &'r [u32],
    /// Whether those in the end are others.
    pub(super) changed: bool,
}

impl Moves {
    pub(super) fn add(
        &mut self,
        transition: &Transition<'_>,
        bytes: &Copied,
        racks: &RackChange<'_>,
        facts: &Facts<'_>,
    ) {
        let Transition { now, target, adds, removes, continues, .. } = transition;
        self.replica_adds += adds.len() as u64;
        self.replica_continues += continues.len() as u64;
        if transition.finishes {
            self.replica_removes += removes.len() as u64;
        }
        self.order_only += u64::from(adds.is_empty() && removes.is_empty() && *now != target.as_slice());
        self.rack_multiset_changed += u64::from(racks.changed);
        self.partitions_with_adds += u64::from(!adds.is_empty());
        for broker in adds {
            let rack = facts.racks.number(*broker);
            let new_rack = rack != 0 && !racks.before.contains(&rack);
            self.new_rack_adds += u64::from(new_rack);
            self.detail.push(ReplicaCopy {
                topic: transition.topic.clone(),
                partition: transition.partition,
                to: *broker,
                new_rack,
                bytes_full_local: bytes.full_local.bytes.map(Decimal::from),
                bytes_last_tiered: bytes.last_tiered.bytes.map(Decimal::from),
            });
        }
    }
}

impl LeaderChanges {
    pub(super) fn add(&mut self, transition: &Transition<'_>) {
        self.preferred_changed += u64::from(transition.now.first() != transition.target.first());
        if transition.leader.is_none_or(|leader| transition.after().contains(&leader)) {
            return;
        }
        self.forced_changes += 1;
        match Coordinates::of(transition.topic) {
            None => {}
            Some(Coordinates::Groups) => self.group_coordinators += 1,
            Some(Coordinates::Transactions) => self.transaction_coordinators += 1,
            Some(Coordinates::Shares) => self.share_coordinators += 1,
        }
    }
}
