//! Finds the moves that block `acks=all` writes while they copy.
//!
//! A leader caps min ISR at its number of replicas (`Partition.effectiveMinIsr`). A new replica raises that cap as soon as
//! it is assigned, but joins the ISR only when it has caught up:
//!
//! ```text
//! min.insync.replicas=2    replicas    ISR    a write needs
//! before                   1           1      1
//! during                   2 1         1      2    rejected, and the high watermark stands still
//! after                    2           2      1
//! ```

use alloc::{format, string::String};

use crate::{
    analysis::{Condition, KafkaVersion},
    cluster::BrokerId,
    state::{PartitionState, missing},
};

/// The first release that caps min ISR. Older ones reject these writes with or without a move.
const CAPS_MIN_ISR: KafkaVersion = KafkaVersion::new(3, 7);

/// Returns whether a partition rejects `acks=all` writes even with all of its replicas in sync.
pub(crate) fn has_too_few_replicas(replicas: usize, min_isr: usize, version: KafkaVersion) -> bool {
    replicas < min_isr && version < CAPS_MIN_ISR
}

/// Explains why moving a partition to `target` would block the writes that it accepts now, if it would.
pub(crate) fn blocked_writes(
    now: &PartitionState,
    target: &[BrokerId],
    min_isr: u32,
    version: KafkaVersion,
    is_live: impl Fn(BrokerId) -> bool,
) -> Option<String> {
    if version < CAPS_MIN_ISR || min_isr <= 1 {
        return None;
    }
    let before = Condition::of(now, min_isr, is_live);
    let during = Condition { adding: before.adding + missing(target, &now.replicas).len(), ..before };
    (during.under_min_isr() && !before.under_min_isr()).then(|| {
        format!(
            "writes with acks=all would fail during the copy, and consumers would get no new records, because the \
             partition needs {} in sync once a replica is added; set the topic's min.insync.replicas to {} until the move has finished",
            during.needed(),
            during.in_sync
        )
    })
}
