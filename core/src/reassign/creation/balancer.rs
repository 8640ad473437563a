//! Places topics one after another, each on the load that the earlier ones leave.

use alloc::{vec, vec::Vec};
use core::cmp::Reverse;
use xxhash_rust::xxh3::xxh3_64_with_seed;

use super::{
    dice::Dice,
    load::{ClusterLoad, Placing},
    request::{BalanceRequest, Balanced, NewPartitions},
    rows::Rows,
};
use crate::{
    cluster::BrokerId,
    placement::Assignment,
    reassign::dense::{Index, Table as _},
    sorting::OrderBy as _,
};

/// The bits of a seed that count, as in Kafka's placer.
const SEED_MASK: u64 = (1 << 48) - 1;

/// Counts the topics that have their own lists, and then places those with the largest partitions first, because small
/// ones can even out what those leave.
pub(crate) fn balance(request: BalanceRequest<'_>) -> Balanced {
    let BalanceRequest { topics, sizes, candidates, seed, .. } = request;
    let mut load = ClusterLoad::new(request);
    let before = load.rows();
    let mut assignments = vec![Assignment::default(); topics.len()];
    let mut work: Vec<_> = topics.iter().zip(&mut assignments).collect();
    work.order_by_key(|(topic, _)| (topic.manual.is_none(), Reverse(topic.bytes)));
    for (topic, assignment) in work {
        let seed = (seed.cast_unsigned() & SEED_MASK) ^ (u64::from(topic.specs.start) << 32);
        let placing = load.begin(topic, sizes, Dice(xxh3_64_with_seed(topic.name.as_bytes(), seed)));
        *assignment = match topic.manual {
            Some(lists) => {
                load.add_manual(lists, placing);
                lists.clone()
            }
            None => load.place(topic, candidates, placing),
        };
    }
    Balanced { assignments, before, after: load.rows() }
}

impl ClusterLoad<'_> {
    fn add_manual(&mut self, lists: &Assignment, mut placing: Placing) {
        for (_, replicas) in lists.partitions() {
            for id in replicas {
                self.add_replica(self.index(*id), &mut placing);
            }
            let mut indexes = replicas.iter().filter_map(|id| self.judge.index().place(*id));
            let Some(leader) = indexes.next() else { continue };
            self.totals.add_led(leader, placing.partition());
            if let Some(heir) = indexes.next() {
                self.totals.add_heir(leader, heir, placing.partition());
            }
        }
    }

    /// Places a topic's partitions set by set. `candidates` has the brokers of each eligible set that may get replicas.
    fn place(
        &mut self,
        topic: &NewPartitions<'_>,
        candidates: &[Vec<BrokerId>],
        mut placing: Placing,
    ) -> Assignment {
        let mut assignment =
            Assignment::zeroed(topic.specs.start, topic.specs.partitions(), topic.replication_factor);
        for (set, candidates) in candidates.iter().enumerate() {
            let specs = || topic.specs.specs.iter().filter(|spec| spec.set == set);
            let count: usize = specs().map(|spec| spec.count as usize).sum();
            if count == 0 {
                continue;
            }
            let rows = self.arrange(&self.members(candidates, placing.factor), count, &mut placing);
            let mut starts = rows.starts();
            for spec in specs() {
                for (row, start) in assignment.rows_mut(spec.start, spec.count).zip(&mut starts) {
                    for (id, position) in row.iter_mut().zip(start..) {
                        *id = self.nodes.at(rows.broker_at(position)).id;
                    }
                    row.get_mut(2..).unwrap_or_default().order_by_key(|id| !self.judge.is_active(*id));
                }
            }
        }
        assignment
    }

    fn arrange(&mut self, members: &[Index], count: usize, topic: &mut Placing) -> Rows {
        let replicas = self.pick(members, count, topic);
        let mut rows = Rows::new(&replicas, topic.factor, &self.nodes);
        rows.mix(&mut topic.dice);
        let mut live = members.to_vec();
        live.retain(|at| self.nodes.at(*at).is_live);
        self.choose_leaders(&mut rows, &live, topic);
        if topic.factor > 1 {
            self.choose_successors(&mut rows, &live, topic);
        }
        rows
    }

    /// Returns the indexes of a set's candidates. Unless they are needed, it leaves out retiring brokers, and stopped ones
    /// in an unknown rack, which would count as a rack of its own.
    fn members(&self, candidates: &[BrokerId], factor: usize) -> Vec<Index> {
        let is_enough =
            |ids: &Vec<BrokerId>| ids.len() >= factor && ids.iter().any(|id| self.judge.is_active(*id));
        let choices = [self.judge.lasting(candidates), self.judge.located(candidates)];
        let chosen = choices.into_iter().find(is_enough).unwrap_or_else(|| candidates.to_vec());
        chosen.into_iter().map(|id| self.index(id)).collect()
    }
}
