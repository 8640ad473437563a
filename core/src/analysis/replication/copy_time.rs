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

use alloc::{vec, vec::Vec};
use serde::Serialize;

use crate::{analysis::BrokerIndex, cluster::BrokerId, value::Decimal};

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
    fn add(&mut self, copy: &CopyMove) {
        self.bytes += i128::from(copy.bytes);
        self.writes += i128::from(copy.write_rate);
    }

    /// Rounded up; none if it never ends.
    fn seconds(&self, rate: u64) -> Option<i128> {
        match (self.bytes, i128::from(rate) - self.writes) {
            (0, _) => Some(0),
            (_, ..=0) => None,
            (bytes, left) => Some((bytes + left - 1) / left),
        }
    }
}

/// Both flows of a broker, as far as it has them.
#[derive(Clone, Copy, Debug, Default)]
struct Flows {
    sent: Option<Flow>,
    received: Option<Flow>,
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
    let index = BrokerIndex::new(moves.iter().flat_map(|copy| [copy.leader, copy.dest]));
    let mut flows = vec![Flows::default(); index.ids().len()];
    for copy in moves {
        if let Some(of) = index.place(copy.leader).and_then(|at| flows.get_mut(at)) {
            of.sent.get_or_insert_default().add(copy);
        }
        if let Some(of) = index.place(copy.dest).and_then(|at| flows.get_mut(at)) {
            of.received.get_or_insert_default().add(copy);
        }
    }
    let mut per_broker = Vec::new();
    let mut longest = Some(0);
    for (broker, flows) in index.ids().iter().zip(&flows) {
        let directions =
            [(Direction::Out, flows.sent, rates.leader), (Direction::In, flows.received, rates.follower)];
        for (direction, flow, rate) in directions {
            let (Some(flow), Some(rate)) = (flow, rate) else { continue };
            let seconds = flow.seconds(rate);
            per_broker.push(BrokerTime { broker: *broker, direction, seconds: seconds.map(Decimal::from) });
            longest = longest.zip(seconds).map(|(longest, seconds)| longest.max(seconds));
        }
    }
    CopyTime { per_broker, seconds: longest.map(Decimal::from) }
}
