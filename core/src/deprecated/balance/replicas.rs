//! Chooses the brokers of each partition.

use alloc::{collections::BTreeSet, vec::Vec};
use core::ptr;

use super::nodes::{Dice, Node, Size};

/// The order in which brokers get a replica.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    objection: Objection,
    of_topic: i128,
    level: i128,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Objection {
    None,
    Drained,
    Full,
    Down,
}

/// A broker, with the number of new replicas that it holds.
struct Taker<'n> {
    node: &'n Node,
    noise: i128,
    held: i128,
    rank: Rank,
}

fn level(node: &Node, added: i128) -> i128 {
    ((node.used + added) * (1 << 20) / node.share).clamp(0, 1 << 40)
}

fn objection(node: &Node, added: i128) -> Objection {
    if !node.is_live {
        Objection::Down
    } else if node.room.is_some_and(|room| room < added) {
        Objection::Full
    } else if node.is_drained {
        Objection::Drained
    } else {
        Objection::None
    }
}

/// Returns the replicas of `count` partitions, row by row. Each is the best broker in the racks that its row uses least.
pub(super) fn pick<'n>(
    members: &[&'n Node],
    count: usize,
    factor: usize,
    size: Size,
    dice: &mut Dice,
) -> Vec<&'n Node> {
    let open = members.iter().filter(|node| objection(node, size.stated) == Objection::None);
    let mut shares: Vec<i128> = open.clone().map(|node| node.share).collect();
    shares.sort_unstable();
    let median = shares.get(shares.len() / 2).copied().unwrap_or(0);
    let reference = shares.first().map_or(1, |least| (median / 4).max(*least));
    let rank = |node: &Node, held: i128, noise: i128| Rank {
        objection: objection(node, (held + 1) * size.stated),
        of_topic: ((2 * (held + i128::from(node.topic_replicas)) + 1) * reference / (2 * node.share))
            .min(u32::MAX.into()),
        level: level(node, (held + 1) * size.weight) + noise,
    };
    let uses_all_racks = members.iter().map(|node| node.rack).collect::<BTreeSet<_>>().len() <= factor;
    let mut takers = Vec::new();
    for node in members {
        let rivals = open.clone().filter(|other| !uses_all_racks || other.rack == node.rack);
        let low = rivals.clone().map(|other| level(other, 0)).min().unwrap_or(0);
        let high = rivals.map(|other| level(other, size.weight)).max().unwrap_or(0);
        let noise = dice.noise(u64::try_from(high - low).unwrap_or(0), count).into();
        takers.push(Taker { node, noise, held: 0, rank: rank(node, 0, noise) });
    }
    let mut replicas: Vec<&Node> = Vec::new();
    for at in 0..count * factor {
        let row = replicas.get(at - at % factor..).unwrap_or_default();
        let in_rack = |rack| row.iter().filter(|node| node.rack == rack).count();
        let unused = takers.iter_mut().filter(|taker| !row.iter().any(|node| ptr::eq(*node, taker.node)));
        if let Some(best) = unused.min_by_key(|it| (in_rack(it.node.rack), it.rank, it.node.load.broker)) {
            best.held += 1;
            best.rank = rank(best.node, best.held, best.noise);
            replicas.push(best.node);
        }
    }
    replicas
}

/// Swaps replicas between rows at random.
pub(super) fn mix(replicas: &mut [&Node], factor: usize, dice: &mut Dice) {
    let fits = |replicas: &[&Node], from: usize, to: usize| {
        let (Some(new), Some(old)) = (replicas.get(from), replicas.get(to)) else { return false };
        let mut row = replicas.iter().skip(to - to % factor).take(factor);
        new.is_live && row.all(|it| !ptr::eq(*it, *new) && (new.rack == old.rack || it.rack != new.rack))
    };
    for at in factor..replicas.len() {
        let mut partners = (0..4).map(|_| at - dice.index(4096.min(at + 1)));
        if let Some(other) = partners.find(|other| fits(replicas, at, *other) && fits(replicas, *other, at)) {
            replicas.swap(at, other);
        }
    }
}
