//! Chooses the second replica of each busy partition, so that its leader's failure does not overload one other broker.
//!
//! This needs write rates. The many other partitions are spread by their count, in `successors`.

use alloc::{collections::BTreeMap, vec::Vec};

use super::state::MAX_PASSES;
use crate::{
    cluster::BrokerId,
    reassign::{change::Change, planner::Planner},
};

/// A partition is busy from this percentage of a broker's mean writes on. A new order must also gain as much.
const BUSY_PERCENT: i128 = 5;
/// The gain for which a plan is made that has no other reason. It is well above the noise of a measurement.
const ALONE_PERCENT: i128 = 15;

/// The bytes per second that each broker leads, and that it would inherit from each other one.
#[derive(Default)]
struct Failover {
    led: BTreeMap<BrokerId, i128>,
    inherited: BTreeMap<(BrokerId, BrokerId), i128>,
}

impl Failover {
    fn add(&mut self, replicas: &[BrokerId], rate: i128) {
        let Some(&leader) = replicas.first() else { return };
        *self.led.entry(leader).or_default() += rate;
        if let Some(&successor) = replicas.get(1) {
            *self.inherited.entry((leader, successor)).or_default() += rate;
        }
    }

    /// Returns what a broker leads once another has failed.
    fn load(&self, failed: BrokerId, broker: BrokerId) -> i128 {
        self.led.get(&broker).unwrap_or(&0) + self.inherited.get(&(failed, broker)).unwrap_or(&0)
    }
}

impl Planner<'_> {
    /// Returns a percentage of the writes that a broker leads on average, or `None` without rates.
    fn mean_writes(&self, percent: i128) -> Option<i128> {
        let rates = self.sizes.traffic()?;
        let brokers = self.judge.index().ids().len().max(1) as i128;
        Some((i128::from(rates.total + rates.estimated) * percent / (100 * brokers)).max(1))
    }

    /// Returns the write rate of a partition if it is busy.
    pub(in crate::reassign) fn busy_rate(&self, change: &Change<'_>) -> Option<i128> {
        let lowest = self.mean_writes(BUSY_PERCENT)?;
        let rate = i128::from(self.sizes.of(change.topic).write_rate(change.now)?);
        (rate >= lowest).then_some(rate)
    }

    /// Reorders the followers of the busy changes, until none clearly lowers the load after its leader's failure.
    pub(in crate::reassign) fn spread_busy_successors(&mut self) {
        let is_needed_anyway = self.changes.iter().any(Change::differs);
        let Some(least_gain) = self.mean_writes(if is_needed_anyway { BUSY_PERCENT } else { ALONE_PERCENT })
        else {
            return;
        };
        let mut failover = self.failover();
        let rates: Vec<_> = self.changes.iter().map(|change| self.busy_rate(change)).collect();
        for _ in 0..MAX_PASSES {
            let mut has_changed = false;
            for (change, rate) in self.changes.iter_mut().zip(&rates) {
                let Some(rate) = *rate else { continue };
                let replicas = change.brokers();
                let [leader, successor, ref others @ ..] = *replicas else { continue };
                let able = others.iter().zip(2..).filter(|(id, _)| self.pools.may_lead(change, **id));
                let Some((lowest, position)) = able.map(|(id, at)| (failover.load(leader, *id), at)).min()
                else {
                    continue;
                };
                // The higher of the two loads falls by this much.
                let gain = rate.min(failover.load(leader, successor) - lowest - rate);
                if gain >= least_gain {
                    change.slots.get_mut(1..=position).unwrap_or_default().rotate_right(1);
                    failover.add(&replicas, -rate);
                    failover.add(&change.brokers(), rate);
                    has_changed = true;
                }
            }
            if !has_changed {
                break;
            }
        }
    }

    /// Returns the loads after the changes.
    fn failover(&self) -> Failover {
        let mut failover = Failover::default();
        for topic in &self.topics {
            let sizes = self.sizes.of(topic);
            for now in &topic.partitions {
                failover.add(&now.target(), sizes.traffic(now).unwrap_or(0).into());
            }
        }
        for change in self.changes.iter().filter(|change| change.differs()) {
            let rate = i128::from(self.sizes.of(change.topic).traffic(change.now).unwrap_or(0));
            failover.add(&change.now.target(), -rate);
            failover.add(&change.brokers(), rate);
        }
        failover
    }
}
