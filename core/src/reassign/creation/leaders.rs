//! Chooses the preferred leader of each new partition among its replicas.
//!
//! If all of a partition's brokers already lead their share, one of them hands an earlier partition to another of its
//! replicas, which may in turn hand one on. This is the search for an augmenting path in a bipartite matching.

use alloc::{vec, vec::Vec};

use crate::{
    analysis::BrokerIndex,
    cluster::BrokerId,
    reassign::dense::{Index, NONE, Table as _, index},
};

/// The most partitions that one search visits, and the most that it visits for one broker.
const BUDGET: usize = 256;
const PER_BROKER: usize = 32;

/// A broker that may lead. The least one is preferred.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Candidate {
    pub(super) is_drained: bool,
    /// The partitions of the topic that it leads.
    pub(super) of_topic: u32,
    /// Orders brokers by all the partitions that they lead.
    pub(super) of_cluster: u64,
}

/// How a search has reached a broker.
#[derive(Clone, Copy, Default)]
struct Visit {
    /// The row that the search is for, counted from 1.
    search: Index,
    /// The row that the broker would lead, and its present leader, which is [`NONE`] for the search's own row.
    row: Index,
    from: Index,
}

/// Moves a leader to the front of each row. `candidates` are in the order of `brokers`.
#[cfg_attr(hot_paths, optimize(speed))]
pub(super) fn choose_leaders(
    replicas: &mut [BrokerId],
    factor: usize,
    brokers: &BrokerIndex,
    mut candidates: Vec<Option<Candidate>>,
) {
    let rows = replicas.len() / factor.max(1);
    let (count, sum) =
        candidates.iter().flatten().fold((0, 0), |(n, sum), it| (n + 1, sum + u64::from(it.of_topic)));
    let share = (sum + rows as u64) / u64::max(count, 1);
    let (mut led, mut visits) =
        (vec![Vec::<Index>::new(); candidates.len()], vec![Visit::default(); candidates.len()]);
    let members = |row: Index| {
        let row = replicas.iter().skip(row as usize * factor).take(factor);
        row.map(|id| brokers.place(*id).map_or(NONE, index))
    };
    let mut reached: Vec<Index> = Vec::new();
    for own in (0..rows).map(index) {
        let (mut best, mut next, mut budget) = (None::<(Candidate, Index)>, 0, BUDGET);
        let mut visit = |row, from, reached: &mut Vec<Index>, best: &mut Option<(Candidate, Index)>| {
            for at in members(row) {
                let Some(candidate) = candidates.at(at).filter(|_| visits.at(at).search != own + 1) else {
                    continue;
                };
                visits.update(at, |it| *it = Visit { search: own + 1, row, from });
                reached.push(at);
                *best = Some(best.map_or((candidate, at), |best| best.min((candidate, at))));
            }
        };
        reached.clear();
        visit(own, NONE, &mut reached, &mut best);
        while let Some(from) = reached.get(next).copied()
            && budget > 0
            && reached.len() as u64 != count
            && best.is_none_or(|(it, _)| it.is_drained || u64::from(it.of_topic) >= share)
        {
            for row in led.get(from as usize).into_iter().flatten().rev().take(PER_BROKER.min(budget)) {
                visit(*row, from, &mut reached, &mut best);
                budget -= 1;
            }
            next += 1;
        }
        let Some((_, mut at)) = best else { continue };
        candidates.update(at, |it| it.iter_mut().for_each(|it| it.of_topic += 1));
        while at != NONE {
            let Visit { row, from, .. } = visits.at(at);
            led.update(at, |rows| rows.push(row));
            led.update(from, |rows| {
                if let Some(at) = rows.iter().rposition(|it| *it == row) {
                    rows.swap_remove(at);
                }
            });
            at = from;
        }
    }
    for (leader, rows) in brokers.ids().iter().zip(led) {
        for row in rows {
            let row = replicas.get_mut(row as usize * factor..).and_then(|rest| rest.get_mut(..factor));
            let Some(row) = row else { continue };
            row.swap(0, row.iter().position(|id| id == leader).unwrap_or(0));
        }
    }
}
