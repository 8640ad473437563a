//! Chooses the second replica of new partitions, which Kafka elects if the leader fails.
//!
//! The successor is the broker that would lead least after the failure of the leader's rack, and then after that of the leader
//! alone. The topic's own partitions count first, and those of the whole cluster decide among equals.

use super::{
    load::{ClusterLoad, Placing},
    rows::{Rows, Swap},
};
use crate::{
    analysis::{Led, Totals},
    reassign::dense::{Index, Table as _},
};

/// The brokers that are considered besides a partition's own replicas: at most so many for one partition, and for all of a
/// topic. The many partitions of a very large topic even out with few choices each.
const CANDIDATES: usize = 16;
const CANDIDATES_PER_TOPIC: usize = 16_384;

/// What a broker would lead after a failure.
#[derive(Clone, Copy, Debug, Default)]
struct Inheritance {
    own: Led,
    /// What it inherits from the leader's rack, or from the leader if racks do not count.
    from_rack: Led,
    from_leader: Led,
}

/// The cost of a successor. Lower is better.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Cost {
    is_down: bool,
    should_not_lead: bool,
    of_topic_without_rack: i32,
    of_topic_from_leader: i32,
    of_cluster: i128,
}

impl ClusterLoad<'_> {
    /// Settles the second position of each row, whose first one is settled.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(super) fn choose_successors(&mut self, rows: &mut Rows, live: &[Index], topic: &mut Placing) {
        let mut holders = live.to_vec();
        holders.retain(|at| rows.has_open(*at));
        for at in 1..holders.len() {
            holders.swap(at, topic.dice.index(at + 1));
        }
        let candidates =
            (CANDIDATES_PER_TOPIC / rows.starts().len().max(1)).min(CANDIDATES).min(holders.len());
        for start in rows.starts() {
            let (leader, position) = (rows.broker_at(start), start + 1);
            let own = rows.rest_of_row(position).map(|at| rows.broker_at(at));
            let (earlier, later) = holders.split_at(topic.dice.index(holders.len()));
            let mut best: Option<(Cost, Swap)> = None;
            for heir in later.iter().chain(earlier).take(candidates).copied().chain(own) {
                if let Some(cost) = self.cost(leader, heir, topic, best.map(|(cost, _)| cost))
                    && let Some(swap) = rows.find(heir, position)
                {
                    best = Some((cost, swap));
                }
            }
            let Some((_, swap)) = best else { continue };
            rows.settle(position, swap);
            let (heir, partition) = (rows.broker_at(position) as usize, topic.partition());
            self.totals.add_heir(leader as usize, heir, partition);
            topic.totals.add_heir(leader as usize, heir, partition);
        }
    }

    /// Returns the cost of a successor if it is lower than `best`.
    #[cfg_attr(hot_paths, optimize(speed))]
    fn cost(&self, leader: Index, heir: Index, topic: &Placing, best: Option<Cost>) -> Option<Cost> {
        let (node, of_topic) = (self.nodes.at(heir), self.inheritance(&topic.totals, leader, heir));
        let mut cost = Cost {
            is_down: !node.is_live,
            should_not_lead: !node.should_lead(),
            of_topic_without_rack: of_topic.own.count + of_topic.from_rack.count,
            of_topic_from_leader: of_topic.from_leader.count,
            of_cluster: 0,
        };
        let is_better = |cost: Cost| best.is_none_or(|best| cost < best).then_some(cost);
        // Most candidates lose here, before the dearer part is computed.
        is_better(cost)?;
        let Inheritance { own, from_rack, from_leader } = self.inheritance(&self.totals, leader, heir);
        cost.of_cluster =
            [own, from_rack, from_leader].iter().map(|led| self.leading_cost(*led, topic)).sum();
        is_better(cost)
    }

    #[cfg_attr(hot_paths, optimize(speed))]
    fn inheritance(&self, totals: &Totals, leader: Index, heir: Index) -> Inheritance {
        let Some((leader, own)) = totals.brokers.get(leader as usize).zip(totals.brokers.get(heir as usize))
        else {
            return Inheritance::default();
        };
        let from_leader = leader.heirs.of(heir as usize);
        let rack = totals.rack_heirs.get(leader.rack).filter(|_| self.judge.knows_racks());
        Inheritance {
            own: own.led,
            from_rack: rack.map_or(from_leader, |heirs| heirs.of(heir as usize)),
            from_leader,
        }
    }
}
