//! Orders the replicas of each partition.

use alloc::vec::Vec;
use core::cell::{Cell, RefCell};

use super::nodes::{Dice, Node};
use crate::{cluster::BrokerId, sorting::OrderBy as _};

/// A live broker.
struct Candidate {
    id: BrokerId,
    is_drained: bool,
    of_topic: Cell<u64>,
    of_cluster: u64,
    /// The rows that it leads.
    rows: RefCell<Vec<usize>>,
    /// The last row whose search has reached it.
    searched_for: Cell<Option<usize>>,
}

/// A broker that could lead a row.
#[derive(Clone, Copy)]
struct Visit<'c> {
    to: &'c Candidate,
    row: usize,
    /// The index of the visit to the row's present leader.
    from: Option<usize>,
}

/// Puts a leader first in each row, and brokers that are down last.
pub(super) fn order(replicas: &mut [&Node], factor: usize, members: &[&Node], dice: &mut Dice) {
    let mut rows: Vec<_> = replicas.chunks_exact_mut(factor).collect();
    let live = members.iter().filter(|node| node.is_live);
    let led = live.clone().map(|node| node.load.preferred_leaders);
    let range = led.clone().max().unwrap_or(0) - led.min().unwrap_or(0) + 1;
    let candidate = |node: &&Node| Candidate {
        id: node.load.broker,
        is_drained: node.is_drained,
        of_topic: node.topic_leaders.into(),
        of_cluster: node.load.preferred_leaders * 1024 + dice.noise(range * 1024, rows.len()),
        rows: RefCell::default(),
        searched_for: Cell::default(),
    };
    let mut candidates: Vec<Candidate> = live.clone().map(candidate).collect();
    candidates.order_by_key(|candidate| candidate.id);
    let total = live.map(|node| node.topic_leaders).sum::<u64>() + rows.len() as u64;
    for own in 0..rows.len() {
        choose(own, &rows, &candidates, total / candidates.len().max(1) as u64);
    }
    for leader in candidates {
        for at in leader.rows.into_inner() {
            let Some(row) = rows.get_mut(at) else { continue };
            row.swap(0, row.iter().position(|node| node.load.broker == leader.id).unwrap_or(0));
        }
    }
    for followers in rows.into_iter().filter_map(|row| row.get_mut(1..)) {
        followers.rotate_left(dice.index(followers.len()));
        followers.order_by_key(|node| !node.is_live);
    }
}

/// Gives a row a leader. If its brokers all lead their share, they hand on earlier rows.
fn choose<'c>(own: usize, rows: &[&mut [&Node]], candidates: &'c [Candidate], share: u64) {
    let visit = |row: usize, from, visits: &mut Vec<Visit<'c>>| {
        for node in rows.get(row).into_iter().flat_map(|row| row.iter()) {
            let at = candidates.binary_search_by_key(&node.load.broker, |candidate| candidate.id);
            if let Some(to) = at.ok().and_then(|at| candidates.get(at))
                && to.searched_for.replace(Some(own)) != Some(own)
            {
                visits.push(Visit { to, row, from });
            }
        }
    };
    let best = |visits: &[Visit<'c>]| {
        visits
            .iter()
            .copied()
            .min_by_key(|Visit { to, .. }| (to.is_drained, to.of_topic.get(), to.of_cluster, to.id))
    };
    let (mut visits, mut next, mut budget) = (Vec::new(), 0, 256);
    visit(own, None, &mut visits);
    while let Some(leader) = visits.get(next).map(|visit| visit.to)
        && budget > 0
        && best(&visits).is_none_or(|it| it.to.is_drained || it.to.of_topic.get() >= share)
    {
        for row in leader.rows.borrow().iter().rev().take(32.min(budget)) {
            visit(*row, Some(next), &mut visits);
            budget -= 1;
        }
        next += 1;
    }
    let Some(mut step) = best(&visits) else { return };
    step.to.of_topic.update(|count| count + 1);
    loop {
        step.to.rows.borrow_mut().push(step.row);
        let Some(giver) = step.from.and_then(|at| visits.get(at)) else { return };
        let mut led = giver.to.rows.borrow_mut();
        if let Some(at) = led.iter().rposition(|row| *row == step.row) {
            led.swap_remove(at);
        }
        step = *giver;
    }
}
