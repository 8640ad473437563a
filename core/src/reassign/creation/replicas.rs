//! Picks the replicas of new partitions one by one, in the racks that each partition uses least.

use alloc::{vec, vec::Vec};

use super::{
    load::{ClusterLoad, Node, Placing, Prospect},
    racks::{ShortRacks, overfull_racks},
};
use crate::{
    analysis::Doubt,
    analysis::fair_share::{
        Disk, Pace,
        tolerance::{FAIR, HIGHEST, NEARLY_FAIR, equally_good},
    },
    cluster::BrokerId,
    reassign::{
        change::RackCounts,
        dense::{Index, Table as _},
        pools::Pool,
    },
    sorting::median,
};

/// Why a broker is used only if the rules and racks leave no other, from the mildest reason to the worst.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
enum Objection {
    #[default]
    None,
    OverfullRack,
    Doubtful,
    Full,
    Down,
}

/// The order in which brokers get a replica.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    objection: Objection,
    /// The round in which the broker gets its next replica of the topic.
    round: i32,
    /// The disk use with the new replica, plus a random amount.
    level: i64,
}

/// A broker that competes for the replicas.
#[derive(Clone, Copy, Debug, Default)]
struct Candidate {
    pace: Pace,
    noise: i128,
    /// Whether it skips a round, because it is much fuller than most of its rivals.
    sits_out: bool,
    rank: Rank,
}

/// The levels of some brokers: the lowest, and the highest with a new replica.
#[derive(Clone, Copy, Debug)]
struct Range {
    lowest: i128,
    highest: i128,
}

impl Range {
    fn widened(range: Option<Self>, prospect: Prospect) -> Self {
        let Self { lowest, highest } = range.unwrap_or(Self { lowest: prospect.now, highest: prospect.then });
        Self { lowest: lowest.min(prospect.now), highest: highest.max(prospect.then) }
    }
}

impl ClusterLoad<'_> {
    /// Returns the replicas of `count` partitions, row by row, and counts them as load.
    #[cfg_attr(hot_paths, optimize(speed))]
    pub(super) fn pick(&mut self, members: &[Index], count: usize, topic: &mut Placing) -> Vec<Index> {
        // The disks matter more than the spread of leaders over racks, but not more than the availability of single replicas.
        if topic.factor > 1 && self.is_large(topic) {
            let nodes: Vec<Node> =
                members.iter().map(|at| self.nodes.at(*at)).filter(|node| node.is_live).collect();
            topic.avoided_racks = overfull_racks(&nodes, topic.factor);
        }
        let mut open = members.to_vec();
        open.retain(|at| self.objection(*at, topic) == Objection::None);
        let mut candidates = self.candidates(members, &open, count, topic);
        let mut pool = Pool::default();
        for at in members {
            pool.insert(self.nodes.at(*at).rack, candidates.at(*at).rank, self.nodes.at(*at).id);
        }
        let open: Vec<Node> = open.iter().map(|at| self.nodes.at(*at)).collect();
        let mut short = ShortRacks::new(&open, count);
        // A rack's share of the leaders is no reason to fill a disk that is already too full, unless the failure of another
        // rack would otherwise take most of the topic offline.
        let total = Disk::total(&mut open.iter().map(|node| node.disk));
        let too_full = total.level(self.weight(topic) * (count * topic.factor) as i128) * HIGHEST / FAIR;
        let (mut replicas, mut row) = (Vec::with_capacity(count * topic.factor), Vec::<BrokerId>::new());
        for _ in 0..count {
            let Some(best) = pool.pick(&RackCounts::new(self.judge, &[]), &[]) else { break };
            let Rank { objection, round, .. } = candidates.at(self.index(best)).rank;
            let is_fit = |(rank, id): &(Rank, BrokerId)| {
                (rank.objection, rank.round) == (objection, round)
                    && (topic.factor == 1 || self.nodes.at(self.index(*id)).disk.level(0) <= too_full)
            };
            row.clear();
            row.push(short.find(|rack| pool.first_in(rack).filter(is_fit)).map_or(best, |(_, id)| id));
            for _ in 1..topic.factor {
                row.extend(pool.pick(&RackCounts::new(self.judge, &row), &row));
            }
            for rack in &topic.avoided_racks {
                if let Some(other) = pool.first_in(*rack) {
                    self.relieve(&mut row, other, &candidates);
                }
            }
            for id in &row {
                let at = self.index(*id);
                let (rack, candidate) = (self.nodes.at(at).rack, candidates.at(at));
                self.add_replica(at, topic);
                short.add(rack);
                let next = self.rank(at, candidate, topic);
                pool.remove(rack, candidate.rank, *id);
                pool.insert(rack, next, *id);
                candidates.update(at, |it| it.rank = next);
                replicas.push(at);
            }
        }
        debug_assert_eq!(replicas.len(), count * topic.factor, "a missing replica would become broker 0");
        replicas
    }

    /// Gives the replica on a row's fullest broker to one in an avoided rack, once that is the emptier of the two.
    fn relieve(&self, row: &mut [BrokerId], (rank, other): (Rank, BrokerId), candidates: &[Candidate]) {
        let rack_of = |id: BrokerId| self.nodes.at(self.index(id)).rack;
        if rank.objection != Objection::OverfullRack || row.iter().any(|id| rack_of(*id) == rack_of(other)) {
            return;
        }
        let level_of = |id: BrokerId| candidates.at(self.index(id)).rank.level;
        if let Some(fullest) = row.iter_mut().max_by_key(|id| level_of(**id))
            && rank.level < level_of(*fullest)
        {
            *fullest = other;
        }
    }

    /// Returns a candidate at the index of each member.
    fn candidates(
        &self,
        members: &[Index],
        open: &[Index],
        count: usize,
        topic: &mut Placing,
    ) -> Vec<Candidate> {
        let weight = self.weight(topic);
        let numbers = members.iter().map(|at| self.nodes.at(*at).rack as usize + 1).max().unwrap_or(0);
        let (mut racks, mut all) = (vec![None; numbers], None);
        for at in open {
            let prospect = self.prospect(*at, topic);
            racks.update(self.nodes.at(*at).rack, |rack| *rack = Some(Range::widened(*rack, prospect)));
            all = Some(Range::widened(all, prospect));
        }
        // If every partition uses every rack, a broker competes only with those of its own.
        let uses_all_racks = racks.iter().flatten().count() <= topic.factor;
        let pace_of = Pace::among(open.iter().map(|at| self.nodes.at(*at).disk.share).collect());
        let group_of = |node: &Node| if uses_all_racks { node.rack } else { 0 };
        let mut levels = vec![Vec::new(); numbers];
        for node in open.iter().filter(|_| self.is_large(topic)).map(|at| self.nodes.at(*at)) {
            if let Some(group) = levels.get_mut(group_of(&node) as usize) {
                group.push(node.disk.level(weight));
            }
        }
        let medians: Vec<Option<i128>> = levels.into_iter().map(median).collect();
        let mut candidates = vec![Candidate::default(); self.nodes.len()];
        for at in members {
            let node = self.nodes.at(*at);
            let rivals = if uses_all_racks { racks.at(node.rack) } else { all };
            let step = node.disk.level(weight) - node.disk.level(0);
            // Most topics are far smaller than the mean, so one of unknown size counts as small.
            let limit = equally_good(if topic.size.is_some() { step } else { 0 });
            let noise = topic.dice.noise(rivals.map_or(0, |it| it.highest - it.lowest), count, limit);
            let sits_out =
                medians.at(group_of(&node)).is_some_and(|it| node.disk.level(0) * FAIR > it * NEARLY_FAIR);
            let mut candidate =
                Candidate { pace: pace_of(node.disk.share), noise, sits_out, rank: Rank::default() };
            candidate.rank = self.rank(*at, candidate, topic);
            candidates.update(*at, |it| *it = candidate);
        }
        candidates
    }

    fn rank(&self, broker: Index, candidate: Candidate, topic: &Placing) -> Rank {
        let held = topic.totals.brokers.get(broker as usize).map_or(0, |total| total.replicas);
        let level = self.prospect(broker, topic).then + candidate.noise;
        Rank {
            objection: self.objection(broker, topic),
            round: candidate.pace.round(held).saturating_add(candidate.sits_out.into()),
            level: level.try_into().unwrap_or(i64::MAX),
        }
    }

    fn objection(&self, broker: Index, topic: &Placing) -> Objection {
        let node = self.nodes.at(broker);
        let room = self.ledger.room_for_next(node.id, self.ledger.preferred_percent());
        if !node.is_live || node.doubt == Some(Doubt::LooksStopped) {
            Objection::Down
        } else if room.is_some_and(|room| room < topic.stated.unwrap_or(0).into()) {
            Objection::Full
        } else if node.doubt.is_some() || (node.is_demoted && topic.factor == 1) {
            Objection::Doubtful
        } else if topic.avoided_racks.contains(&node.rack) {
            Objection::OverfullRack
        } else {
            Objection::None
        }
    }
}
