//! How long copying takes at the least, under a throttle.
//!
//! `kafka-reassign-partitions --throttle` bounds what each broker sends for moves as a leader
//! (`leader.replication.throttled.rate`) and what it takes as a follower (`follower.replication.throttled.rate`). What
//! producers write meanwhile goes through the same bound, so only the rest of it copies:
//!
//! ```text
//! broker 1 ──┐ out: 100 MB at (10 - 2) MB/s      13 s
//! broker 2 ──┴─> broker 4  in: 200 MB at (10 - 4) MB/s   34 s   <- the plan's time
//! ```
//!
//! It is a lower bound: disks, networks and other traffic are not known here.

use alloc::{collections::BTreeMap, vec::Vec};
use serde::Serialize;

use crate::{analysis::in_sync, cluster::BrokerId, state::PartitionState, value::Decimal};

pub(crate) const MEGABYTE: i128 = 1_000_000;

/// One replica that is copied.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CopyMove {
    /// The source broker, which leads the partition.
    pub leader: BrokerId,
    /// The destination broker.
    pub dest: BrokerId,
    /// Bytes to copy.
    pub bytes: u64,
    /// The partition's produce rate in bytes per second.
    pub write_rate: u64,
}

/// Per-broker throttles in bytes per second. `None` means unlimited.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CopyRates {
    /// The outbound limit, `leader.replication.throttled.rate`.
    pub leader: Option<u64>,
    /// The inbound limit, `follower.replication.throttled.rate`.
    pub follower: Option<u64>,
}

/// The direction of replication traffic, relative to the broker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
pub enum Direction {
    /// The broker sends as a leader.
    Out,
    /// The broker receives as a follower.
    In,
}

/// The minimum time that a broker spends sending or receiving.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct BrokerTime {
    /// The broker.
    pub broker: BrokerId,
    /// The direction of replication traffic, relative to the broker.
    pub direction: Direction,
    /// The time in seconds, rounded up. `None` if the copy never finishes because new writes use the whole throttle.
    pub seconds: Option<Decimal>,
}

/// The minimum time needed to copy replicas.
///
/// ```json
/// {"perBroker": [{"broker": 1, "direction": "out", "seconds": "10"},
///                {"broker": 4, "direction": "in", "seconds": null}],
///  "seconds": null}
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct CopyTime {
    /// The time for each throttled broker, sorted by id, outbound before inbound.
    pub per_broker: Vec<BrokerTime>,
    /// The longest time of any broker in seconds: 0 without throttles, or `None` if a copy never finishes.
    pub seconds: Option<Decimal>,
}

/// What a broker sends, or what it receives.
#[derive(Clone, Copy, Debug, Default)]
struct Flow {
    bytes: i128,
    /// What producers write meanwhile, each second.
    writes: i128,
}

impl Flow {
    /// Rounded up; none if it never ends.
    fn seconds(&self, rate: u64) -> Option<i128> {
        match (self.bytes, i128::from(rate) - self.writes) {
            (0, _) => Some(0),
            (_, ..=0) => None,
            (bytes, left) => Some((bytes + left - 1) / left),
        }
    }
}

/// Returns the bytes per second of a leader's throttle that new writes use while it copies a partition to `adds` brokers.
///
/// Kafka never delays a follower that is in sync, but it counts that follower's fetches against the throttle.
pub(super) fn throttled_writes(now: &PartitionState, adds: usize, write_rate: u64) -> u64 {
    write_rate.saturating_mul((in_sync(now).len().saturating_sub(1) + adds) as u64)
}

/// Returns a throttle, in whole megabytes, of which these bytes per second leave half for copying.
pub(super) const fn sufficient_throttle(writes: i128) -> i128 {
    (2 * writes + MEGABYTE - 1) / MEGABYTE * MEGABYTE
}

/// The copies that each broker sends and receives, with one flow per partition.
#[derive(Debug, Default)]
pub(crate) struct CopyLoad(BTreeMap<(BrokerId, Direction), Vec<Flow>>);

impl CopyLoad {
    /// Adds the copies of one partition.
    pub(crate) fn add(&mut self, now: &PartitionState, copies: &[CopyMove]) {
        let Some(first) = copies.first() else { return };
        let bytes = copies.iter().map(|copy| i128::from(copy.bytes)).sum();
        self.push(first.leader, Direction::Out, bytes, throttled_writes(now, copies.len(), first.write_rate));
        for copy in copies {
            self.push(copy.dest, Direction::In, copy.bytes.into(), copy.write_rate);
        }
    }

    fn push(&mut self, broker: BrokerId, direction: Direction, bytes: i128, writes: u64) {
        self.0.entry((broker, direction)).or_default().push(Flow { bytes, writes: writes.into() });
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the time if all copies start together, as they do with Kafka's tool.
    pub(crate) fn at_once(&self, rates: CopyRates) -> CopyTime {
        let mut per_broker = Vec::new();
        let mut longest = Some(0);
        for (&(broker, direction), flows) in &self.0 {
            let Some(rate) = (if direction == Direction::Out { rates.leader } else { rates.follower }) else {
                continue;
            };
            let bytes = flows.iter().map(|flow| flow.bytes).sum();
            let seconds = Flow { bytes, writes: flows.iter().map(|flow| flow.writes).sum() }.seconds(rate);
            per_broker.push(BrokerTime { broker, direction, seconds: seconds.map(Decimal::from) });
            longest = longest.zip(seconds).map(|(longest, seconds)| longest.max(seconds));
        }
        CopyTime { per_broker, seconds: longest.map(Decimal::from) }
    }

    /// Returns the seconds if busy partitions take turns, as they do in `apply`, or `None` if one never finishes.
    pub(crate) fn paced(&self, throttle: u64) -> Option<Decimal> {
        let mut longest = 0;
        for flows in self.0.values() {
            // The bytes that pass the throttle, including those that arrive during each copy.
            let mut passed = Flow::default();
            for flow in flows.iter().filter(|flow| flow.bytes > 0) {
                let left = Some(i128::from(throttle) - flow.writes).filter(|left| *left > 0)?;
                passed.bytes += flow.bytes + (flow.bytes.saturating_mul(flow.writes) / left).min(1 << 100);
            }
            longest = longest.max(passed.seconds(throttle)?);
        }
        Some(longest.into())
    }

    /// Returns a throttle that is enough for the busiest partition, or `None` if no writes are known.
    pub(crate) fn sufficient_throttle(&self) -> Option<Decimal> {
        let most = self.0.values().flatten().map(|flow| flow.writes).max().filter(|writes| *writes > 0)?;
        Some(sufficient_throttle(most).into())
    }
}

/// Returns the minimum time needed for the given copies.
///
/// ```
/// use podstripe::analysis::{CopyMove, CopyRates, Direction, copy_time};
/// let copy = |leader| CopyMove { leader, dest: 4, bytes: 100, write_rate: 0 };
/// let time = copy_time(&[copy(1), copy(2)], CopyRates { leader: Some(10), follower: Some(10) });
/// let slowest = time.per_broker[2];
/// assert_eq!((slowest.broker, slowest.direction, slowest.seconds), (4, Direction::In, Some(20_i64.into())));
/// assert_eq!(time.seconds, slowest.seconds);
/// ```
#[must_use]
pub fn copy_time(moves: &[CopyMove], rates: CopyRates) -> CopyTime {
    let mut load = CopyLoad::default();
    for copy in moves {
        load.push(copy.leader, Direction::Out, copy.bytes.into(), copy.write_rate);
        load.push(copy.dest, Direction::In, copy.bytes.into(), copy.write_rate);
    }
    load.at_once(rates)
}
