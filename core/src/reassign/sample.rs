//! Predicts whether a plan that replaces replicas works, without making it.
//!
//! A planner treats two partitions alike if their rule, their topic's limits, and the state and racks of their replicas
//! are alike. One partition of each kind therefore shows every obstacle except full disks, which a greedy pass checks.

use alloc::{vec, vec::Vec};

use super::{
    change::RackCounts,
    dense::Table as _,
    fullness::{Fullness, Room},
    goal::Access,
    input::PlanInput,
    load::Load,
    pools::Pool,
    replace::Needs,
};
use crate::{
    analysis::{Judge, Ledger, min_isr},
    cluster::BrokerId,
    error::Error,
    sorting::OrderBy as _,
    state::{ClusterState, Leader, PartitionState, TopicState, is_internal},
};

/// The most partitions in a sample.
const MOST_KINDS: usize = 128;

/// The partitions that stand for all that miss a goal.
#[derive(Debug, Default)]
pub(crate) struct Sample {
    pub(crate) state: ClusterState,
    /// Whether every kind of partition is in it.
    pub(crate) is_complete: bool,
    /// The first broker whose disk is expected to pass the limit.
    pub(crate) overflows: Option<BrokerId>,
}

/// The new replicas of one partition.
struct Copies {
    set: usize,
    kept: Vec<BrokerId>,
    count: usize,
    size: i128,
}

/// Returns one partition of each kind that misses the goal.
pub(crate) fn sample(judge: &Judge<'_>, input: &PlanInput<'_>) -> Result<Sample, Error> {
    let PlanInput { current, goal, limits, sizes, .. } = *input;
    let takers: Vec<RackCounts> =
        judge.all_members().map(|set| RackCounts::new(judge, &takers_of(judge, set.ids()))).collect();
    let (mut kinds, mut kind) = (Vec::new(), Vec::new());
    let mut found = Sample { is_complete: true, ..Sample::default() };
    let (mut copies, mut freed) = (Vec::new(), vec![0; judge.index().ids().len()]);
    let checks_disks = !input.disks.capacities.is_empty();
    for topic in &current.topics {
        let (access, sizes) = (limits.access(topic, is_internal(&topic.name)), sizes.of(topic));
        let shared =
            [min_isr(topic, input.min_isr) as usize, access as usize, topic.marked_for_deletion.into()];
        let mut partitions = Vec::new();
        for now in topic.partitions.iter().filter(|_| access != Access::Excluded) {
            let needs = Needs::new(judge, goal, topic, now)?;
            if needs.is_met() {
                continue;
            }
            describe(judge, now, &needs, takers.get(needs.set), &mut kind);
            kind.extend(shared);
            if let Err(at) = kinds.binary_search(&kind) {
                found.is_complete &= kinds.len() < MOST_KINDS;
                if found.is_complete {
                    kinds.insert(at, kind.clone());
                    partitions.push(now.clone());
                }
            }
            if let Some(size) = checks_disks.then(|| sizes.partition(now)).flatten() {
                for place in needs.goes.iter().filter_map(|id| judge.index().place(*id)) {
                    freed.get_mut(place).into_iter().for_each(|bytes| *bytes += i128::from(size));
                }
                copies.extend(Copies::new(judge, &needs, size.into()));
            }
        }
        if !partitions.is_empty() {
            let (name, configs) = (topic.name.clone(), topic.configs.clone());
            let marked_for_deletion = topic.marked_for_deletion;
            found.state.topics.push(TopicState {
                name,
                configs,
                marked_for_deletion,
                partitions,
                ..TopicState::default()
            });
        }
    }
    found.overflows = if copies.is_empty() { None } else { overflowing(judge, input, copies, &freed) };
    Ok(found)
}

fn takers_of(judge: &Judge<'_>, brokers: &[BrokerId]) -> Vec<BrokerId> {
    brokers.iter().copied().filter(|id| judge.takes_replicas(*id)).collect()
}

/// Writes everything about a partition that decides whether it can reach the goal.
fn describe(
    judge: &Judge<'_>,
    now: &PartitionState,
    needs: &Needs<'_>,
    takers: Option<&RackCounts>,
    kind: &mut Vec<usize>,
) {
    let bits = |flags: &[bool]| flags.iter().fold(0, |bits, flag| 2 * bits + usize::from(*flag));
    kind.clear();
    for id in &now.replicas {
        let (broker, rack) = (judge.broker(*id), judge.rack_number(*id));
        let state = bits(&[
            broker.is_some(),
            broker.is_some_and(|it| it.fenced),
            broker.is_some_and(|it| it.cordoned),
            broker.is_some_and(|it| it.in_controlled_shutdown),
            judge.members(needs.set).is_some_and(|set| set.place(*id).is_some()),
            now.isr.as_ref().is_none_or(|isr| isr.contains(id)),
            now.replicas.iter().filter(|other| *other == id).count() > 1,
            needs.goes.contains(id),
        ]);
        let neighbours = now.replicas.iter().filter(|other| judge.rack_number(**other) == rack).count();
        let choices = takers.zip(rack).map_or(0, |(takers, rack)| takers.of(rack).min(neighbours + 1));
        kind.push(state | neighbours.min(255) << 8 | choices.min(255) << 16);
    }
    kind.sort_unstable();
    let state = bits(&[now.is_moving(), now.observers.is_empty(), now.leader == Leader::None]);
    kind.extend([needs.set, state]);
}

impl Copies {
    fn new(judge: &Judge<'_>, needs: &Needs<'_>, size: i128) -> Option<Self> {
        let mut kept: Vec<BrokerId> = Vec::with_capacity(needs.wanted);
        for id in needs.target.iter().filter(|id| !needs.goes.contains(id) && !judge.is_refused(**id)) {
            let shares_rack = |other: &BrokerId| judge.rack_number(*other) == judge.rack_number(*id);
            if !(needs.is_untidy && kept.iter().any(shares_rack)) {
                kept.push(*id);
            }
        }
        let count = needs.wanted.saturating_sub(kept.len());
        (count > 0).then_some(Self { set: needs.set, kept, count, size })
    }
}

/// Puts each new replica on the emptiest broker, as the planner does before its search. Returns the first broker
/// that receives data and does not stay a percent below the limit.
fn overflowing(
    judge: &Judge<'_>,
    input: &PlanInput<'_>,
    mut copies: Vec<Copies>,
    freed: &[i128],
) -> Option<BrokerId> {
    let ledger = Ledger::new(input.current, input.sizes, input.disks);
    let (percent, doubts) = (ledger.preferred_percent(), input.doubts(judge, &ledger));
    let (limit, room) = (percent.saturating_sub(1), Room { ledger: &ledger, percent, is_optional: false });
    let mut fullness = Fullness::new(judge.index(), input.current, input.sizes, room, &doubts, usize::MAX);
    let mut rooms = Vec::new();
    for (id, freed) in judge.index().ids().iter().zip(freed) {
        fullness.add(*id, -freed);
        rooms.push(ledger.room_on_every_volume(*id, limit).map(|room| room + freed));
    }
    let rack = |id| judge.rack_number(id).unwrap_or_default();
    let load = |fullness: &Fullness<'_>, id| Load { rank: fullness.rank(id), ..Load::default() };
    let pool_of = |brokers: Vec<BrokerId>| {
        let mut pool = Pool::default();
        for id in brokers {
            pool.insert(rack(id), load(&fullness, id), id);
        }
        pool
    };
    let mut pools: Vec<Pool> = judge.all_members().map(|set| pool_of(takers_of(judge, set.ids()))).collect();
    copies.order_by_key(|it| -it.size);
    for Copies { set, mut kept, count, size } in copies {
        for _ in 0..count {
            let Some(id) = pools.get(set).and_then(|pool| pool.pick(&RackCounts::new(judge, &kept), &kept))
            else {
                break;
            };
            kept.push(id);
            let (at, before) = (fullness.index(id), load(&fullness, id));
            fullness.add(id, size);
            rooms.update(at, |room| *room = room.map(|room| room - size));
            if size > 0 && rooms.at(at).is_some_and(|room| room < 0) {
                return Some(id);
            }
            let after = load(&fullness, id);
            for (pool, members) in pools.iter_mut().zip(judge.all_members()) {
                if before != after && members.place(id).is_some() {
                    pool.remove(rack(id), before, id);
                    pool.insert(rack(id), after, id);
                }
            }
        }
    }
    None
}
