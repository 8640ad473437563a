//! How many bytes are copied, who copies them from whom, and which new replicas hold less than their leader.

use alloc::{sync::Arc, vec::Vec};
use serde::Serialize;

use super::{copied::Copied, disk_change::left_to_copy, partition_at::PartitionAt, transition::Transition};
use crate::{
    analysis::{CopyLoad, CopyMove},
    cluster::BrokerId,
    state::PartitionState,
    value::Decimal,
};

/// A replica.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ReplicaAt {
    /// The topic.
    pub topic: Arc<str>,
    /// The partition's id.
    pub partition: i32,
    /// The broker.
    pub broker: BrokerId,
}

/// A new replica whose local log starts later than its leader's: reads of older data there go to remote storage.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ThinReplica {
    /// The topic.
    pub topic: Arc<str>,
    /// The partition's id.
    pub partition: i32,
    /// The broker.
    pub broker: BrokerId,
    /// Whether the replica becomes the preferred leader.
    pub preferred_leader: bool,
    /// The replica's first local offset.
    pub local_from: Decimal,
}

/// The data copied to new replicas. Totals cover known sizes only.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct CopiedBytes {
    /// Bytes to copy when fetching the full local log, or `None` if unknown.
    pub full_local: Option<Decimal>,
    /// Bytes to copy when fetching from the last tiered offset, or `None` if the size or offset is unknown.
    pub last_tiered: Option<Decimal>,
    /// Bytes saved by fetching from the last tiered offset, or `None` unless both totals cover the same replicas.
    pub saved: Option<Decimal>,
    /// Replicas that cannot fetch from the last tiered offset until their leader knows it.
    pub retry_first: Vec<ReplicaAt>,
    /// Replicas that start without their leader's older local data.
    pub thin_replicas: Vec<ThinReplica>,
    /// Number of thin replicas that become preferred leaders.
    pub thin_preferred_leaders: u64,
    /// Partitions of unknown size that gain or lose a replica.
    pub unknown: Vec<PartitionAt>,
}

/// The copies of a plan, as they are added up.
#[derive(Debug, Default)]
pub(super) struct Copies {
    bytes: CopiedBytes,
    full_local: i128,
    last_tiered: i128,
    /// New replicas.
    adds: u64,
    /// Those of which bytes are known.
    known: u64,
    /// Those of which what is tiered is known too.
    wholly_known: u64,
    /// Whether the total from the last tiered offset omits partitions that are not listed as unknown.
    lacks_offsets: bool,
    /// The copies whose bytes are known.
    pub(super) sent: CopyLoad,
}

impl Copies {
    pub(super) fn add(
        &mut self,
        now: &PartitionState,
        transition: &Transition<'_>,
        copied: &Copied,
        last_tiered: bool,
        size_on: impl Fn(BrokerId) -> Option<i64>,
    ) {
        let (full, tiered) = (copied.full_local.bytes, copied.last_tiered.bytes);
        let chosen = copied.chosen(last_tiered);
        let (topic, partition) = (transition.topic, transition.partition);
        // Of a partition without a leader, the preferred one will send, if any.
        let leader = transition.leader.or_else(|| transition.now.first().copied());
        let mut lacks = false;
        let mut sent = Vec::new();
        for broker in &transition.continues {
            self.adds += 1;
            let Some(left) = left_to_copy(full, size_on(*broker)) else {
                lacks = true;
                continue;
            };
            self.known += 1;
            self.wholly_known += 1;
            self.full_local += i128::from(left);
            self.last_tiered += i128::from(left);
            if let Some(leader) = leader {
                let bytes = left.unsigned_abs();
                sent.push(CopyMove { leader, dest: *broker, bytes, write_rate: copied.write_rate });
            }
        }
        for broker in &transition.adds {
            self.adds += 1;
            self.known += u64::from(full.is_some());
            self.wholly_known += u64::from(full.is_some() && tiered.is_some());
            self.full_local += i128::from(full.unwrap_or_default());
            self.last_tiered += i128::from(tiered.unwrap_or_default());
            if copied.retry {
                let replica = ReplicaAt { topic: topic.clone(), partition, broker: *broker };
                self.bytes.retry_first.push(replica);
            }
            if let Some(local_from) = chosen.thin_from {
                let preferred_leader = transition.target.first() == Some(broker);
                self.bytes.thin_preferred_leaders += u64::from(preferred_leader);
                self.bytes.thin_replicas.push(ThinReplica {
                    topic: topic.clone(),
                    partition,
                    broker: *broker,
                    preferred_leader,
                    local_from: local_from.into(),
                });
            }
            if let (Some(leader), Some(bytes)) = (leader, chosen.bytes) {
                let bytes = u64::try_from(bytes).unwrap_or_default();
                sent.push(CopyMove { leader, dest: *broker, bytes, write_rate: copied.write_rate });
            }
        }
        self.sent.add(now, &sent);
        let lacks_offset = tiered.is_none() && !copied.retry;
        lacks |= !transition.adds.is_empty() && (full.is_none() || last_tiered && lacks_offset);
        self.lacks_offsets |= !transition.adds.is_empty() && !last_tiered && full.is_some() && lacks_offset;
        if lacks || !transition.removes.is_empty() && copied.local.is_none() {
            self.bytes.unknown.push(transition.name());
        }
    }

    /// Whether nothing is known of any copy.
    pub(super) const fn are_unknown(&self) -> bool {
        self.adds > 0 && self.known == 0
    }

    /// The bytes, when all are added.
    pub(super) fn into_bytes(self) -> CopiedBytes {
        let is_known = self.adds == 0 || self.known > 0;
        let is_whole = self.wholly_known == self.known && self.bytes.retry_first.is_empty();
        let sum = |sum: i128, is_known: bool| is_known.then(|| Decimal::from(sum));
        CopiedBytes {
            full_local: sum(self.full_local, is_known),
            last_tiered: sum(self.last_tiered, is_known && !self.lacks_offsets),
            saved: sum(self.full_local - self.last_tiered, is_known && is_whole),
            ..self.bytes
        }
    }
}
