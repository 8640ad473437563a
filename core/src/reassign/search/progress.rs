//! The balance after part of a rebalance. A budget only stops the same sequence of steps earlier, so each row is the
//! result of a run with that many moves.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    vec,
    vec::Vec,
};

use super::{
    board::{Board, Hop},
    rebalance::Rebalancer,
    replica_set::ReplicaSet,
};
use crate::{
    analysis::Share,
    reassign::{
        answer::BalanceStep,
        dense::{Index, Table as _},
    },
    sorting::CollectByInsertion as _,
};

/// The number of rows after the first.
const ROWS: u64 = 10;

impl Rebalancer<'_> {
    /// Replays the steps, and measures the balance along the way. The first `byte_moves` get half of the rows, because
    /// they are few and matter most.
    pub(super) fn progress(&mut self, byte_moves: u64) -> Vec<BalanceStep> {
        let total = self.moves();
        let spans = if byte_moves == 0 || byte_moves >= total {
            vec![(0, total)]
        } else {
            vec![(0, byte_moves), (byte_moves, total)]
        };
        let rows = ROWS / spans.len() as u64;
        let marks = spans
            .into_iter()
            .flat_map(|(from, to)| (1..=rows).map(move |row| from + ((to - from) * row).div_ceil(rows)));
        let mut marks: BTreeSet<u64> = marks.filter(|mark| *mark < total).collect_by_insertion();
        let steps = core::mem::take(&mut self.steps);
        for &replica in steps.iter().flatten().map(|hop| &hop.replica) {
            self.board.apply(Hop { replica, to: self.board.replicas.at(replica).home });
        }
        let mut progress = vec![self.balance()];
        for step in steps {
            for hop in &step {
                self.board.apply(*hop);
            }
            let moves = self.moves();
            if moves < total && marks.first().is_some_and(|mark| *mark <= moves) {
                marks.retain(|mark| *mark > moves);
                progress.push(self.balance());
            }
        }
        progress.extend((total > 0).then(|| self.balance()));
        progress
    }

    pub(super) fn balance(&self) -> BalanceStep {
        let board = &*self.board;
        let above_mean = |broker: &Index| {
            let mean = self.means.at(*broker);
            Share::of_wide((board.level(*broker) - mean).max(0), mean)
        };
        let fullest = self.pods.values().flatten().max_by_key(|broker| self.load(**broker, 0));
        let bytes: i128 = board
            .moved
            .iter()
            .flat_map(ReplicaSet::iter)
            .map(|at| i128::from(board.partition_of(*at).size) - board.padding)
            .sum();
        BalanceStep {
            moves: self.moves(),
            bytes: board.has_sizes.then(|| bytes.into()),
            percent_above_mean: fullest.map(above_mean).unwrap_or_default().percent(),
            surplus_replicas: surplus_replicas(board, &self.pods),
        }
    }
}

/// Counts the replicas beyond each broker's share of their topic within their pod.
#[cfg_attr(hot_paths, optimize(speed))]
fn surplus_replicas(board: &Board, pods: &BTreeMap<Index, BTreeSet<Index>>) -> u64 {
    let (mut surplus, mut totals) = (0, vec![0; board.nodes.len()]);
    let mut pod_shares = vec![0; board.nodes.len()];
    for node in pods.values().flatten().map(|broker| board.nodes.at(*broker)) {
        pod_shares.update(node.pod, |sum| *sum += node.disk.share.max(1));
    }
    for topic in board.topic_replicas.rows() {
        let counts = topic
            .iter()
            .filter_map(|(broker, count)| Some((board.nodes.get(*broker as usize)?, i128::from(*count))));
        counts.clone().for_each(|(node, _)| totals.update(node.pod, |total| *total = 0));
        counts.clone().for_each(|(node, count)| totals.update(node.pod, |total| *total += count));
        for (node, count) in counts.filter(|(node, count)| *count > 1 && pod_shares.at(node.pod) > 0) {
            let whole = pod_shares.at(node.pod);
            let fair =
                totals.at(node.pod).saturating_mul(node.disk.share.max(1)).saturating_add(whole - 1) / whole;
            surplus += u64::try_from(count - fair).unwrap_or(0);
        }
    }
    surplus
}
