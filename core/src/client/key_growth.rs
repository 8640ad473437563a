//! How many keys change their partition when a topic grows.
//!
//! # Algorithm
//! A key with the hash `h` lies in the partition of place `h mod m` before, and of place `h mod n` after. Hashes are
//! spread evenly, so one period of both, `lcm(m, n)` hashes, stands for all keys. A partition that has place `i` before
//! and `j` after keeps the hashes with `h mod m = i` and `h mod n = j`: exactly one in a period if `i` and `j` are equal
//! modulo `gcd(m, n)`, and none otherwise.
//!
//! Places do not change while the rule cuts the topic before and after, and then every partition keeps one. They do when
//! a topic gets its first canary partition.

use alloc::vec::Vec;
use serde::Serialize;

use super::{PartitionSet, Traffic};
use crate::{analysis::Share, findings::Finding, placement::CanarySpec};

/// The effect of adding partitions on the mapping of keys to partitions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct KeyGrowth {
    /// The effect without a canary rule.
    pub without_rule: SetGrowth,
    /// The effect on canary traffic.
    pub canary: SetGrowth,
    /// The effect on non-canary traffic.
    pub other: SetGrowth,
    /// Notes about partition counts at which the rule does not split the topic.
    pub notes: Vec<Finding>,
}

/// The effect of adding partitions on the keys of one kind of traffic.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[non_exhaustive]
pub struct SetGrowth {
    /// Number of partitions used before the topic grows.
    pub before: u32,
    /// Number of partitions used after the topic grows.
    pub after: u32,
    /// Share of keys that change partition, as a reduced fraction.
    pub moved: Share,
}

/// Returns the share of keys that change partition when a topic grows from `from` to `to` partitions.
///
/// ```
/// use podstripe::{analysis::Share, client::key_growth, placement::CanarySpec};
/// let growth = key_growth(10, 12, &CanarySpec { interval: 5, ..CanarySpec::default() });
/// assert_eq!(growth.without_rule.moved, Share { part: 5, whole: 6 });
/// // Partitions 4 and 9 are the canaries before and after.
/// assert_eq!(growth.canary.moved, Share { part: 0, whole: 1 });
/// ```
#[must_use]
pub fn key_growth(from: u32, to: u32, canary: &CanarySpec) -> KeyGrowth {
    let grown = |canary, traffic| {
        let [before, after] = [from, to].map(|partitions| PartitionSet::new(partitions, canary, traffic));
        SetGrowth { before: before.len(), after: after.len(), moved: moved(&before, &after) }
    };
    let mut notes: Vec<Finding> = [from, to]
        .iter()
        .filter_map(|size| PartitionSet::new(*size, canary, Traffic::Canary).note(canary))
        .collect();
    notes.dedup();
    KeyGrowth {
        without_rule: grown(&CanarySpec::default(), Traffic::Other),
        canary: grown(canary, Traffic::Canary),
        other: grown(canary, Traffic::Other),
        notes,
    }
}

pub(super) fn moved(before: &PartitionSet, after: &PartitionSet) -> Share {
    let (from, to) = (u64::from(before.len()), u64::from(after.len()));
    let common = gcd(from, to).max(1);
    let period = from / common * to;
    let mut kept = 0;
    // Both ascend, so one walk over them finds the partitions that are in both.
    let mut later = (0..).zip(after.iter()).peekable();
    for (place, partition) in (0..).zip(before.iter()) {
        while later.next_if(|(_, other)| *other < partition).is_some() {}
        if let Some((other_place, _)) = later.next_if(|(_, other)| *other == partition) {
            let (one, two): (u64, u64) = (place, other_place);
            kept += u64::from(one % common == two % common);
        }
    }
    let (part, whole) = (period - kept, period);
    let terms = gcd(part, whole).max(1);
    Share { part: part / terms, whole: whole / terms }
}

fn gcd(mut one: u64, mut two: u64) -> u64 {
    while two > 0 {
        (one, two) = (two, one % two);
    }
    one
}
