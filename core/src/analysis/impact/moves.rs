//! What moves: replicas that are copied or go away, racks that are gained or lost, leaders that change.

use alloc::{sync::Arc, vec::Vec};
use serde::Serialize;

use super::{copied::Copied, course::Course, facts::Facts};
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
    /// The broker that gets it.
    pub to: BrokerId,
    /// Whether no current replica is in that broker's rack.
    pub new_rack: bool,
    /// Bytes as Kafka has always copied; none if the size is unknown.
    pub bytes_full_local: Option<Decimal>,
    /// Bytes from the last tiered offset on; none if the size, or what is tiered, is unknown.
    pub bytes_last_tiered: Option<Decimal>,
}

/// What moves.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Moves {
    /// Replicas that are added.
    pub replica_adds: u64,
    /// Replicas that are removed. Nothing is until a partition's reassignment finishes.
    pub replica_removes: u64,
    /// Replicas that a reassignment in flight is copying already, and the plan does not stop.
    pub replica_continues: u64,
    /// Partitions whose replicas only change places.
    pub order_only: u64,
    /// Partitions whose racks, counted with repetitions, change.
    pub rack_multiset_changed: u64,
    /// Partitions with a replica added.
    pub partitions_with_adds: u64,
    /// Replicas that are added in a rack where the partition had none.
    pub new_rack_adds: u64,
    /// Every replica that is added.
    pub detail: Vec<ReplicaCopy>,
}

/// Leaders that change.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct LeaderChanges {
    /// Partitions whose first replica changes: the leader follows only when a preferred election runs.
    pub preferred_changed: u64,
    /// Partitions whose leader loses its replica, so that an election is certain.
    pub forced_changes: u64,
    /// Those of them that are of `__consumer_offsets`: so many group coordinators move.
    pub group_coordinators: u64,
    /// Those of `__transaction_state`: so many transaction coordinators move.
    pub transaction_coordinators: u64,
    /// Those of `__share_group_state`: so many share coordinators move.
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
        course: &Course<'_>,
        bytes: &Copied,
        racks: &RackChange<'_>,
        facts: &Facts<'_>,
    ) {
        let Course { now, target, adds, removes, continues, .. } = course;
        self.replica_adds += adds.len() as u64;
        self.replica_continues += continues.len() as u64;
        if course.finishes {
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
                topic: course.topic.clone(),
                partition: course.partition,
                to: *broker,
                new_rack,
                bytes_full_local: bytes.full_local.bytes.map(Decimal::from),
                bytes_last_tiered: bytes.last_tiered.bytes.map(Decimal::from),
            });
        }
    }
}

impl LeaderChanges {
    pub(super) fn add(&mut self, course: &Course<'_>) {
        self.preferred_changed += u64::from(course.now.first() != course.target.first());
        if course.leader.is_none_or(|leader| course.after().contains(&leader)) {
            return;
        }
        self.forced_changes += 1;
        match Coordinates::of(course.topic) {
            None => {}
            Some(Coordinates::Groups) => self.group_coordinators += 1,
            Some(Coordinates::Transactions) => self.transaction_coordinators += 1,
            Some(Coordinates::Shares) => self.share_coordinators += 1,
        }
    }
}
