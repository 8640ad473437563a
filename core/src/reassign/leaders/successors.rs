//! Spreads the second replicas of each leader's partitions. Kafka elects those if the leader fails.

use alloc::{vec, vec::Vec};

use super::state::MAX_PASSES;
use crate::reassign::{
    change::Change,
    dense::{NONE, Table as _, Tally},
    planner::Planner,
};

/// A partition is reordered for its successor alone only if that broker inherits over one in this many of the leader's
/// partitions.
const INHERITED_PARTS: i32 = 5;

impl Planner<'_> {
    /// Reorders the followers of the changes, until none has a successor that inherits clearly more than another could.
    /// Busy partitions are left to [`spread_busy_successors`](Self::spread_busy_successors).
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(in crate::reassign) fn spread_successors(&mut self) {
        let at = |id: Option<_>| id.map_or(NONE, |id| self.fullness.index(id));
        let planned =
            |change: &Change<'_>, position: usize| at(change.slots.get(position).and_then(|it| it.broker()));
        let (mut heirs, mut led) =
            (Tally::new(self.fullness.disks.len()), vec![0; self.fullness.disks.len()]);
        let mut count = |leader, heir, sign| {
            heirs.add(leader, heir, sign);
            led.update(leader, |led| *led += sign);
        };
        for now in self.topics.iter().flat_map(|topic| &topic.partitions) {
            let target = now.target();
            count(at(target.first().copied()), at(target.get(1).copied()), 1);
        }
        for change in self.changes.iter().filter(|change| change.differs()) {
            let target = change.now.target();
            count(at(target.first().copied()), at(target.get(1).copied()), -1);
            count(planned(change, 0), planned(change, 1), 1);
        }
        let is_busy: Vec<_> = self.changes.iter().map(|change| self.busy_rate(change).is_some()).collect();
        for _ in 0..MAX_PASSES {
            let mut has_changed = false;
            for (change, _) in self.changes.iter_mut().zip(&is_busy).filter(|(_, is_busy)| !**is_busy) {
                let (leader, heir) = (planned(change, 0), planned(change, 1));
                let inherited = heirs.get(leader, heir);
                let most = if change.differs() {
                    inherited - 2
                } else if inherited * INHERITED_PARTS > led.at(leader) {
                    // The other broker must inherit a third less, and the difference must be more than chance.
                    ((inherited - 3) * 2).div_euclid(3)
                } else {
                    continue;
                };
                let may_lead = |position: &usize| {
                    let broker = change.slots.get(*position).and_then(|slot| slot.broker());
                    broker.is_some_and(|id| self.pools.may_lead(change, id))
                };
                let others = (2..change.slots.len()).map(|it| (heirs.get(leader, planned(change, it)), it));
                let Some((_, position)) = others.filter(|(count, it)| *count <= most && may_lead(it)).min()
                else {
                    continue;
                };
                heirs.add(leader, heir, -1);
                heirs.add(leader, planned(change, position), 1);
                change.slots.get_mut(1..=position).unwrap_or_default().rotate_right(1);
                has_changed = true;
            }
            if !has_changed {
                break;
            }
        }
    }
}
