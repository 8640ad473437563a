//! Measures the writes to the moving partitions, and raises the default throttle where they would use it up.
//!
//! Kafka counts everything that a leader sends for a throttled partition, including the new records for the replicas that
//! are in sync. A move under heavy writes can therefore never finish at a fixed rate. The writes are taken from the growth of
//! the leader's log between steps, so measuring them needs no request of its own.

use alloc::{format, vec::Vec};

use super::{
    journal::{Growth, Run},
    survey::{Position, Tracked},
};
use crate::{
    analysis::{Finding, FindingCode, Severity, ThrottleUse, in_sync, leader_of, size_text},
    cluster::BrokerId,
    error::named,
    execute::observed::Observed,
    state::missing,
};

/// The shortest measurement that counts.
const MIN_SECONDS: u64 = 5;
/// After this time, the measurement so far counts half, so that the rate follows the producers.
const HALVING_SECONDS: u64 = 60;

impl Growth {
    fn add(&mut self, leader: BrokerId, size: u64, now: u64) {
        if now == self.at {
            return;
        }
        // A log that shrank has lost segments, and another replica has another size. Neither shows the writes.
        if leader == self.leader && size >= self.size && now > self.at {
            self.bytes = self.bytes.saturating_add(size - self.size);
            self.seconds = self.seconds.saturating_add(now - self.at);
        }
        if self.seconds >= HALVING_SECONDS {
            self.bytes /= 2;
            self.seconds /= 2;
        }
        (self.leader, self.size, self.at) = (leader, size, now);
    }

    fn rate(&self) -> Option<u64> {
        (self.seconds >= MIN_SECONDS).then(|| self.bytes / self.seconds)
    }
}

/// Records the size of each running move at `time`, and returns what their writes use of each broker's throttles.
pub(super) fn measure(moves: &mut [Tracked<'_, '_>], observed: &Observed<'_>, time: u64) -> ThrottleUse {
    let mut used = ThrottleUse::default();
    for Tracked { entry, position, current, .. } in moves {
        let Some((topic, now)) = current.filter(|_| *position == Position::Running) else {
            entry.growth = None;
            continue;
        };
        let (sizes, behind) = (observed.sizes.of(topic), missing(&entry.to, &in_sync(now)));
        if let Some(leader) = leader_of(now, &now.replicas)
            && let Some(size) = sizes.replica(now, leader)
            && now.is_moving()
        {
            let first = Growth { leader, size, at: time, bytes: 0, seconds: 0 };
            entry.growth.get_or_insert(first).add(leader, size, time);
        }
        if let Some(rate) = entry.growth.as_ref().and_then(Growth::rate).or_else(|| sizes.write_rate(now)) {
            used.add(&ThrottleUse::at_rate(now, &behind, rate));
        }
    }
    used
}

/// Returns the rate of one side of a broker, given what the writes use of it.
///
/// Once they use three quarters, the copy gets the whole default on top of them. The rate changes in steps of a quarter, so
/// that it stays the same while the writes vary a little.
pub(super) fn sufficient_rate(default: u64, writes: u64) -> u64 {
    let step = (default / 4).max(1);
    if writes == 0 || writes < default.saturating_sub(step) {
        return default;
    }
    default.saturating_add(writes.div_ceil(step).saturating_mul(step))
}

/// Reports the brokers on which the run has raised its default, if any.
pub(super) fn raised_throttles(run: &Run) -> Option<Finding> {
    let default = run.throttle.filter(|_| run.raises_throttle)?;
    let raised = run.rates.iter().filter(|rate| rate.ours.iter().any(|value| *value > default));
    let highest = raised.clone().flat_map(|rate| &rate.ours).max()?;
    let mut brokers: Vec<BrokerId> = raised.map(|rate| rate.broker).collect();
    brokers.sort_unstable();
    brokers.dedup();
    let message = format!(
        "raised the throttle of {} from {}/s to up to {}/s, because new writes to the moving partitions left too little \
         for the copy",
        named(&brokers),
        size_text(default.into()),
        size_text((*highest).into())
    );
    Some(Finding::new(FindingCode::ThrottleRaised, Severity::Info, message).with_brokers(brokers))
}
