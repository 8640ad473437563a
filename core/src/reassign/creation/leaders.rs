//! Chooses the preferred leaders of new partitions.
//!
//! The brokers take turns, so that each leads as many of the topic's partitions as the others. In the last turn, which has
//! too few partitions for all, racks get their share of the topic, and within that the brokers that lead least go first.

use alloc::{vec, vec::Vec};

use super::{
    load::{ClusterLoad, LEADER, Placing},
    rows::Rows,
};
use crate::{
    reassign::dense::{Index, Table as _},
    sorting::OrderBy as _,
};

/// The brokers of a rack that should lead, and the partitions of the topic that they do.
#[derive(Clone, Copy, Debug, Default)]
struct Rack {
    brokers: i64,
    leaders: i64,
}

impl Placing {
    fn leaders_on(&self, broker: Index) -> i32 {
        self.totals.brokers.get(broker as usize).map_or(0, |total| total.led.count)
    }
}

impl ClusterLoad<'_> {
    /// Settles the first position of each row. `live` are the running members of the rows' eligible set.
    pub(super) fn choose_leaders(&mut self, rows: &mut Rows, live: &[Index], topic: &mut Placing) {
        let (mut waiting, mut left) = (live.to_vec(), rows.starts());
        let count = left.len();
        while left.len() > 0 {
            waiting.retain(|at| rows.has_open(*at));
            let standing = |at: &Index| self.standing(*at, topic);
            let Some(first) = waiting.iter().map(standing).min() else { break };
            let mut turn: Vec<Index> = waiting.iter().copied().filter(|at| standing(at) == first).collect();
            if turn.len() > left.len() {
                turn = self.last_turn(turn, live, left.len(), count, topic);
            }
            for (wanted, start) in turn.into_iter().zip(&mut left) {
                // A row with stopped brokers may have no replica to give in exchange. It always has a live one.
                let swap = rows.find(wanted, start).or_else(|| {
                    let own = rows
                        .rest_of_row(start)
                        .map(|at| rows.broker_at(at))
                        .filter(|at| self.nodes.at(*at).is_live);
                    rows.find(own.min_by_key(|at| self.standing(*at, topic))?, start)
                });
                debug_assert!(swap.is_some(), "a row has no live broker");
                let Some(swap) = swap else { continue };
                rows.settle(start, swap);
                let (leader, partition) = (rows.broker_at(start) as usize, topic.partition());
                self.totals.add_led(leader, partition);
                topic.totals.add_led(leader, partition);
            }
        }
    }

    /// Returns the order in which brokers take their turns.
    fn standing(&self, broker: Index, topic: &Placing) -> (bool, i32) {
        (!self.nodes.at(broker).should_lead(), topic.leaders_on(broker))
    }

    /// Returns the `wanted` brokers of a turn that lead the last of `count` new partitions.
    fn last_turn(
        &self,
        mut turn: Vec<Index>,
        live: &[Index],
        wanted: usize,
        count: usize,
        topic: &mut Placing,
    ) -> Vec<Index> {
        let led =
            |at: &Index| self.totals.brokers.get(*at as usize).map(|total| total.led).unwrap_or_default();
        let counts = || live.iter().map(|at| i128::from(led(at).count));
        let range = (counts().max().unwrap_or(0) - counts().min().unwrap_or(0) + 1) * LEADER;
        turn.order_by_cached_key(|at| {
            self.leading_cost(led(at), topic) + topic.dice.noise(range, count, i128::MAX)
        });

        let numbers = live.iter().map(|at| self.nodes.at(*at).rack as usize + 1).max().unwrap_or(0);
        let (mut racks, mut all) = (vec![Rack::default(); numbers], Rack::default());
        for at in live.iter().filter(|at| self.nodes.at(**at).should_lead()) {
            let add = |rack: &mut Rack| {
                rack.brokers += 1;
                rack.leaders += i64::from(topic.leaders_on(*at));
            };
            racks.update(self.nodes.at(*at).rack, add);
            add(&mut all);
        }
        let (brokers, partitions) = (all.brokers.max(1), all.leaders + i64::try_from(wanted).unwrap_or(0));
        // Each rack gets its share rounded down, then rounded up, and then more if other racks lack replicas.
        let (mut chosen, mut allowance) = (Vec::new(), 0);
        while chosen.len() < wanted {
            turn.retain(|at| {
                let Some(rack) = racks.get_mut(self.nodes.at(*at).rack as usize) else { return true };
                let is_chosen =
                    chosen.len() < wanted && rack.leaders < (partitions * rack.brokers + allowance) / brokers;
                if is_chosen {
                    rack.leaders += 1;
                    chosen.push(*at);
                }
                !is_chosen
            });
            allowance += if allowance == 0 { (brokers - 1).max(1) } else { brokers };
        }
        chosen
    }
}
