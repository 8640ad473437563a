//! Records who serves each partition of a topic, and how it has grown since the previous reading.

use alloc::collections::BTreeMap;
use serde::{Deserialize, Serialize};

use super::reading::PartitionOffsets;
use crate::{cluster::BrokerId, execute::probe::trial::Trial};

/// The partitions whose end offset has been read at least once.
pub(super) type Partitions = BTreeMap<i32, Seen>;

/// The latest known state of one partition.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Seen {
    pub(super) leader: BrokerId,
    /// The end offset in the first reading, and in the latest.
    pub(super) first: u64,
    pub(super) end: u64,
    /// When `end` was read.
    pub(super) read: u64,
    /// The records since the reading before that.
    pub(super) grown: u64,
    /// When another broker last served it.
    pub(super) moved: Option<u64>,
    /// When the old build last served it.
    pub(super) old: Option<u64>,
    /// The end offset when this leader first served it with the new build.
    pub(super) met: Option<u64>,
    /// When it was last read before it got its first record from there.
    pub(super) written: Option<u64>,
}

/// Takes the rows of a reading at `trial.now`.
pub(super) fn take(partitions: &mut Partitions, rows: &[PartitionOffsets], trial: Trial<'_>) {
    let Trial { builds, now, .. } = trial;
    for seen in partitions.values_mut() {
        seen.grown = 0;
    }
    for row in rows {
        let Some(end) = row.end else { continue };
        let first = Seen { leader: row.leader, first: end, end, ..Seen::default() };
        let seen = partitions.entry(row.partition).or_insert(first);
        if seen.leader != row.leader {
            (seen.leader, seen.moved, seen.met) = (row.leader, Some(seen.read), None);
        }
        let is_written = seen.met.is_some_and(|met| end > met) && builds.is_new(row.leader, now);
        seen.written = is_written.then(|| seen.written.unwrap_or(seen.read));
        (seen.grown, seen.end, seen.read) = (end.saturating_sub(seen.end), end, now);
        seen.old = builds.is_old(row.leader).then_some(now).or(seen.old);
        seen.met = builds.is_new(row.leader, now).then(|| seen.met.unwrap_or(end).min(end));
    }
}
