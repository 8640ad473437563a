//! The condition of a partition: the one answer that every report takes.
//!
//! | word | of a partition | Kafka |
//! |---|---|---|
//! | offline | it has no leader, or no in-sync replica on a live broker | `--unavailable-partitions` |
//! | under min ISR | offline, or fewer in sync than a write with `acks=all` needs | `Partition.effectiveMinIsr` |
//! | under the min ISR setting | offline, or fewer in sync than `min.insync.replicas` says | `--under-min-isr-partitions` |
//! | at min ISR | just as many in sync as a write needs | `--at-min-isr-partitions` |
//! | under-replicated | fewer in sync than replicas | `--under-replicated-partitions` |
//! | reassigning | a reassignment is in flight | `--list` of `kafka-reassign-partitions` |
//! | leader not preferred | its leader is not its first replica, and no reassignment is in flight | an election changes it |
//!
//! In sync are the members of the ISR on live brokers: registered and not fenced. A source without an ISR (a plan, say)
//! is taken at its word: every replica on a live broker. Replicas that a reassignment is adding do not count as missing,
//! and neither do Confluent's observers, which do not join the ISR.
//!
//! Since Kafka 3.7, a broker caps min ISR at the number of replicas, including those being added. `kafka-topics` compares
//! with the setting. Both readings have a name here.

use alloc::{borrow::Cow, vec::Vec};
use serde::Serialize;

use crate::{
    cluster::BrokerId,
    state::{Leader, PartitionState, missing},
};

/// The health of a partition: the worst state that applies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub enum PartitionHealth {
    /// All replicas are in sync.
    InSync,
    /// A replica is out of sync, but `acks=all` writes succeed.
    UnderReplicated,
    /// Writes with `acks=all` fail.
    UnderMinIsr,
    /// Reads and writes fail.
    Offline,
}

/// The replication state of a partition.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is a fact of its own")]
#[non_exhaustive]
pub struct Condition {
    /// Replicas that should be in sync.
    pub assigned: usize,
    /// Replicas in sync on live brokers.
    pub in_sync: usize,
    /// `min.insync.replicas`.
    pub min_isr: usize,
    /// Whether the input includes the ISR.
    pub shows_isr: bool,
    /// Whether the input reports no leader.
    pub leaderless: bool,
    /// Whether a reassignment is in progress.
    pub reassigning: bool,
    /// Whether the leader is not the preferred leader. Always `false` during a reassignment.
    pub leader_not_preferred: bool,
    /// Replicas that a reassignment is adding.
    pub adding: usize,
}

impl Condition {
    /// Returns the condition of a partition, given its topic's [min ISR](crate::analysis::min_isr()).
    #[must_use]
    pub fn of(now: &PartitionState, min_isr: u32, is_live: impl Fn(BrokerId) -> bool) -> Self {
        let missing_by_design = now.adding.len() + now.observers.len();
        let in_sync = in_sync(now).iter().filter(|id| is_live(**id)).count();
        let reassigning = now.is_moving();
        let elsewhere = match now.leader {
            Leader::Broker(leader) => now.replicas.first() != Some(&leader),
            Leader::Unknown | Leader::None => false,
        };
        Self {
            assigned: now.replicas.len().saturating_sub(missing_by_design),
            in_sync,
            min_isr: usize::try_from(min_isr).unwrap_or(usize::MAX),
            shows_isr: now.isr.is_some(),
            leaderless: now.leader == Leader::None,
            reassigning,
            leader_not_preferred: elsewhere && !reassigning,
            adding: now.adding.len(),
        }
    }

    /// Returns the condition of a partition, assuming that all replicas on live brokers are in sync.
    #[must_use]
    pub fn of_replicas(replicas: &[BrokerId], min_isr: u32, is_live: impl Fn(BrokerId) -> bool) -> Self {
        Self {
            assigned: replicas.len(),
            in_sync: replicas.iter().filter(|id| is_live(**id)).count(),
            min_isr: usize::try_from(min_isr).unwrap_or(usize::MAX),
            ..Self::default()
        }
    }

    /// Returns the condition after losing `lost` more in-sync replicas.
    #[must_use]
    pub const fn without(self, lost: usize) -> Self {
        Self { in_sync: self.in_sync.saturating_sub(lost), ..self }
    }

    /// Returns the ISR size that an `acks=all` write requires: min ISR, capped at the number of replicas, including those
    /// being added.
    #[must_use]
    pub const fn needed(&self) -> usize {
        let replicas = self.assigned.saturating_add(self.adding);
        if self.min_isr < replicas { self.min_isr } else { replicas }
    }

    /// Returns whether `acks=all` writes fail only because replicas are being added.
    pub(crate) const fn blocked_by_move(&self) -> bool {
        self.under_min_isr() && !Self { adding: 0, ..*self }.under_min_isr()
    }

    /// Returns whether the partition is offline.
    #[must_use]
    pub const fn offline(&self) -> bool {
        self.leaderless || self.in_sync == 0
    }

    /// Returns whether `acks=all` writes fail.
    #[must_use]
    pub const fn under_min_isr(&self) -> bool {
        self.offline() || self.in_sync < self.needed()
    }

    /// Returns whether the ISR is smaller than `min.insync.replicas`, even if writes succeed.
    #[must_use]
    pub const fn under_min_isr_setting(&self) -> bool {
        self.offline() || self.in_sync < self.min_isr
    }

    /// Returns whether losing one more replica would block `acks=all` writes.
    #[must_use]
    pub const fn at_min_isr(&self) -> bool {
        !self.offline() && self.in_sync == self.needed()
    }

    /// Returns whether a replica is out of sync.
    #[must_use]
    pub const fn under_replicated(&self) -> bool {
        self.in_sync < self.assigned
    }

    /// Returns the worst state known to apply.
    #[must_use]
    pub const fn health(&self) -> PartitionHealth {
        if self.offline() {
            PartitionHealth::Offline
        } else if self.under_min_isr() {
            PartitionHealth::UnderMinIsr
        } else if self.under_replicated() {
            PartitionHealth::UnderReplicated
        } else {
            PartitionHealth::InSync
        }
    }
}

/// Whether an election of preferred leaders changes who leads a partition, if these are its replicas.
pub(crate) fn is_electable(
    now: &PartitionState,
    replicas: &[BrokerId],
    is_live: impl Fn(BrokerId) -> bool,
) -> bool {
    let (Leader::Broker(leader), Some(preferred)) = (now.leader, replicas.first().copied()) else {
        return false;
    };
    let lags =
        now.replicas.contains(&preferred) && now.isr.as_ref().is_some_and(|isr| !isr.contains(&preferred));
    // A leader that loses its replica is followed by the first one in sync, which the preferred leader is, if it can be.
    preferred != leader && replicas.contains(&leader) && is_live(preferred) && !lags
}

/// The replicas that are in sync by what the source shows, whether or not their brokers are live.
pub(crate) fn in_sync(now: &PartitionState) -> Cow<'_, [BrokerId]> {
    match &now.isr {
        Some(isr) => Cow::Borrowed(isr),
        None if now.adding.is_empty() && now.observers.is_empty() => Cow::Borrowed(&now.replicas),
        None => Cow::Owned(missing(&missing(&now.replicas, &now.adding), &now.observers)),
    }
}

/// Returns the replicas that should be in sync but are not, in assignment order.
#[must_use]
pub fn lagging(now: &PartitionState, is_live: impl Fn(BrokerId) -> bool) -> Vec<BrokerId> {
    let mut live = in_sync(now).into_owned();
    live.retain(|id| is_live(*id));
    live.extend(&now.adding);
    live.extend(&now.observers);
    missing(&now.replicas, &live)
}
