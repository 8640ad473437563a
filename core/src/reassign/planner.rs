//! From a goal to a plan: what must go, where it goes, and what is left alone.

use alloc::{borrow::Cow, format, vec::Vec};

use super::{
    answer::Reassigned,
    budget::Budget,
    change::{Change, RackCounts, Slot},
    fill::{Movable, fill},
    goal::{Access, Goal, Limits},
    level::{Share, level},
    load::Loads,
    obstacles::Obstacles,
    pools::Pools,
};
use crate::{
    analysis::{
        BrokerChange, Counts, Diff, Finding, FindingCode, Judge, KafkaVersion, Severity, by_name, diff,
        leaders_left_skewed,
    },
    cluster::BrokerId,
    error::{Error, count_of},
    state::{ClusterState, LogDirs, PartitionState, Plan, Row, TopicState, is_internal, repeated},
};

/// The input for planning a reassignment.
#[derive(Clone, Copy, Debug)]
pub struct PlanFor<'a> {
    /// The current topics.
    pub current: &'a ClusterState,
    /// The cluster and its rules.
    pub judge: &'a Judge<'a>,
    /// The goal of a plan.
    pub goal: &'a Goal,
    /// Limits on the size and scope of a plan.
    pub limits: &'a Limits,
    /// The replica sizes. Brokers are filled with the smallest replicas first.
    pub log_dirs: Option<&'a LogDirs>,
    /// The Kafka version that executes the plan.
    pub kafka_version: KafkaVersion,
}

/// Returns the plan with the fewest moves.
///
/// # Errors
/// Returns `CONFLICTING_POD_RULES` if the rules of two pods match the same partition.
pub fn reassign(asked: &PlanFor<'_>) -> Result<Reassigned, Error> {
    let PlanFor { current, judge, goal, limits, log_dirs, kafka_version } = *asked;
    let topics = by_name(&current.topics);
    let mut loads = Loads::new(judge.index());
    for partition in topics.iter().flat_map(|topic| &topic.partitions) {
        loads.add(&partition.target());
    }
    let excluded: &[BrokerId] = if let Goal::Drain(brokers) = goal { brokers } else { &[] };
    let mut planner = Planner {
        judge,
        goal,
        kafka_version,
        pools: Pools::new(judge, loads, excluded, limits.max_moves_per_broker),
        changes: Vec::new(),
        obstacles: Obstacles::default(),
        budget: Budget::new(limits, log_dirs),
    };
    let access = |topic: &TopicState| limits.access(topic, is_internal(&topic.name));
    let partitions = |wanted| {
        let topics = topics.iter().copied().filter(move |topic| access(topic) == wanted);
        topics.flat_map(|topic| topic.partitions.iter().map(move |now| (topic, now)))
    };
    match goal {
        Goal::Fill(brokers) => planner.fill(partitions(Access::Allowed), brokers, limits)?,
        Goal::BalanceLeaders => planner.balance_leaders(partitions(Access::Allowed))?,
        _ => {
            for (topic, now) in partitions(Access::Allowed) {
                planner.decide(topic, now)?;
            }
            for (_, now) in partitions(Access::Internal) {
                let needs = Needs::new(judge, goal, now)?;
                planner.obstacles.internal += u64::from(!needs.is_met());
            }
            planner.place();
        }
    }
    planner.answer(current, limits.partial)
}

struct Planner<'a> {
    judge: &'a Judge<'a>,
    goal: &'a Goal,
    kafka_version: KafkaVersion,
    pools: Pools<'a>,
    changes: Vec<Change<'a>>,
    obstacles: Obstacles,
    budget: Budget<'a>,
}

impl<'a> Planner<'a> {
    /// Gives some brokers their share of these partitions.
    fn fill(
        &mut self,
        partitions: impl Iterator<Item = (&'a TopicState, &'a PartitionState)>,
        brokers: &[BrokerId],
        limits: &Limits,
    ) -> Result<(), Error> {
        let mut movable = Vec::new();
        for (topic, now) in partitions {
            if self.obstacles.is_free(topic, now) {
                movable.push(Movable { topic, now, set: self.judge.set_of(now.partition)? });
            }
        }
        let all = limits.bound_moves().then(|| {
            let (mut pools, mut budget) = (self.pools.without_limit(), self.budget.without_limits());
            fill(self.judge, &mut pools, &movable, brokers, &mut budget).len()
        });
        self.changes = fill(self.judge, &mut self.pools, &movable, brokers, &mut self.budget);
        let left = all.map_or(0, |all| all.saturating_sub(self.changes.len()));
        self.obstacles.remaining += left as u64;
        self.changes.retain_mut(|change| {
            change.prefer_whole_logs();
            self.obstacles.can_finish(change, &change.brokers(), self.judge, self.kafka_version)
        });
        Ok(())
    }

    /// Lets other replicas of these partitions come first, until brokers are preferred leaders equally often.
    fn balance_leaders(
        &mut self,
        partitions: impl Iterator<Item = (&'a TopicState, &'a PartitionState)>,
    ) -> Result<(), Error> {
        for (topic, now) in partitions {
            let target = now.target();
            // Kafka refuses a plan with such brokers, though their replicas stay.
            let is_refused =
                target.iter().any(|id| self.judge.is_refused(*id)) || !repeated(&target).is_empty();
            if !is_refused && self.obstacles.is_free(topic, now) {
                self.changes.push(Change::none(topic, now, self.judge.set_of(now.partition)?));
            }
        }
        level(self.judge, &mut self.pools, &mut self.changes, Share::Leaders);

        self.changes.retain_mut(|change| {
            change.keep_order_behind_leader();
            change.slots != change.before()
                && self.obstacles.can_finish(change, &change.brokers(), self.judge, self.kafka_version)
        });
        Ok(())
    }

    /// Finds out which replicas of a partition stay, and how many new ones it needs.
    fn decide(&mut self, topic: &'a TopicState, now: &'a PartitionState) -> Result<(), Error> {
        let Needs { set, target, goes, wanted, is_untidy } = match Needs::new(self.judge, self.goal, now)? {
            needs if needs.is_met() || !self.obstacles.is_free(topic, now) => return Ok(()),
            needs => needs,
        };
        let mut change = Change { topic, now, set, slots: Vec::with_capacity(target.len()) };
        for id in &*target {
            // Kafka refuses some brokers, and one that appears twice.
            let is_refused = self.judge.is_refused(*id) || change.slots.contains(&Slot::Kept(*id));
            change.slots.push(if is_refused || goes.contains(id) {
                Slot::New(None)
            } else {
                Slot::Kept(*id)
            });
        }
        while change.slots.len() > wanted {
            self.shorten(&mut change);
        }
        change.slots.resize(wanted, Slot::New(None));
        if is_untidy {
            self.widen(&mut change);
            let racks = self.pools.racks_with_new(&change);
            if racks < self.pools.spread(set, wanted) {
                self.obstacles.lack_racks(topic, now);
            }
            let has_other_faults = !goes.is_empty() || !repeated(&target).is_empty();
            if !has_other_faults && racks <= RackCounts::new(self.judge, &target).len() {
                return Ok(());
            }
        }
        self.accept(change);
        Ok(())
    }

    /// Takes a change into the plan, if nothing is in its way.
    fn accept(&mut self, mut change: Change<'a>) {
        change.prefer_whole_logs();
        // Which live brokers get the new replicas makes no difference to whether it can finish.
        let Some(target) = self.pools.complete(&change) else {
            self.obstacles.lack_brokers(&change);
            return;
        };
        if !self.obstacles.can_finish(&change, &target, self.judge, self.kafka_version) {
            return;
        }
        if !self.budget.spend(change.topic, change.now, change.moves() as u64) {
            self.obstacles.remaining += 1;
            return;
        }
        let eligible = self.judge.members(change.set).map_or(0, |set| set.ids().len());
        if change.slots.len() > eligible.max(change.now.target_count()) {
            self.obstacles.outgrow(&change);
        }
        self.pools.recount(&change.before(), &change.slots);
        self.changes.push(change);
    }

    /// Takes one replica off the list: a missing one if there is one.
    fn shorten(&self, change: &mut Change<'_>) {
        let missing = change.slots.iter().rposition(|slot| slot.is_new());
        if let Some(at) = missing.or_else(|| self.first_to_go(change, 1)) {
            change.slots.remove(at);
        }
    }

    /// Makes as many replicas new as it takes to use all racks that the partition could use.
    fn widen(&self, change: &mut Change<'_>) {
        loop {
            let racks = RackCounts::new(self.judge, &change.brokers());
            let unused = self.pools.unused_racks(change.set, &racks);
            let (moves, wanted) = (change.moves(), self.pools.spread(change.set, change.slots.len()));
            if unused <= moves || racks.len() + moves >= wanted {
                return;
            }
            let Some(at) = self.first_to_go(change, 2) else { return };
            if let Some(slot) = change.slots.get_mut(at) {
                *slot = Slot::New(None);
            }
        }
    }

    /// The replica that is missed least: one that a rule keeps out, one on a broker that is not live, one that lags, one of
    /// the most in a rack, a follower, the one on the fullest broker. Its rack has at least so many.
    fn first_to_go(&self, change: &Change<'_>, in_rack: usize) -> Option<usize> {
        let racks = RackCounts::new(self.judge, &change.brokers());
        let rank = |(at, slot): (usize, &Slot)| {
            let broker = slot.broker()?;
            let shared = self.judge.rack_number(broker).map_or(1, |rack| racks.of(rack));
            let leads = change.is_led_by(broker);
            let standing = change.standing(self.judge, broker);
            (shared >= in_rack).then(|| (standing, shared, !leads, self.pools.load(broker).replicas, at))
        };
        change.slots.iter().enumerate().filter_map(rank).max().map(|(.., at)| at)
    }

    /// Finds a broker for every new replica, those with the least choice first.
    fn place(&mut self) {
        let mut changes = core::mem::take(&mut self.changes);
        changes.sort_by_key(Change::moves);
        changes.retain_mut(|change| {
            let is_placed = self.fill_slots(change);
            self.obstacles.remaining += u64::from(!is_placed);
            is_placed
        });
        for share in [Share::Replicas, Share::NewLeaders] {
            level(self.judge, &mut self.pools, &mut changes, share);
        }
        self.changes = changes;
    }

    /// Whether there was a broker for each: a limit may have taken the last one, or the last one of a rack that the partition
    /// needs.
    fn fill_slots(&mut self, change: &mut Change<'_>) -> bool {
        let mut brokers = change.brokers();
        let racks = self.pools.racks_with_new(change);
        for slot in change.slots.iter_mut().filter(|slot| slot.is_new()) {
            let Some(broker) = self.pools.pick(change.set, &brokers) else { break };
            brokers.push(broker);
            *slot = Slot::New(Some(broker));
        }
        if brokers.len() < change.slots.len() || RackCounts::new(self.judge, &brokers).len() < racks {
            // The partition stays as it is after all.
            self.pools.recount(&change.slots, &change.before());
            return false;
        }
        change.choose_leader(|broker| self.pools.load(broker).leaders);
        for (at, slot) in change.slots.iter().enumerate().filter(|(_, slot)| slot.is_new()) {
            if let Some(broker) = slot.broker() {
                self.pools.give(broker, at == 0);
            }
        }
        true
    }

    fn answer(mut self, current: &ClusterState, partial: bool) -> Result<Reassigned, Error> {
        let unreachable = self.obstacles.unreachable(self.judge, &self.pools);
        let mut findings = self.obstacles.findings(self.judge, &unreachable);
        self.changes.sort_by_key(|change| (&change.topic.name, change.now.partition));
        if !unreachable.is_empty() && !partial {
            if !self.changes.is_empty() {
                let message = format!(
                    "no plan is returned because it would not reach the goal; set partial to plan for {} that can",
                    count_of("partition", self.changes.len())
                );
                findings.push(Finding::new(FindingCode::PlanWithheld, Severity::Info, message));
            }
            self.changes.clear();
        }
        let rollback = self.changes.iter().map(|change| change.now.planned(&change.topic.name)).collect();
        let plan = Plan { entries: self.changes.into_iter().map(Change::into_entry).collect() };
        if *self.goal == Goal::BalanceLeaders {
            findings.extend(leaders_left_skewed(&plan.rows(), self.judge, current)?);
        }
        let compared = compare(current, &plan);
        let counts = Counts::ordered(&mut findings);
        Ok(Reassigned {
            verdict: counts.verdict(),
            counts,
            findings,
            plan,
            rollback: Plan { entries: rollback },
            summary: compared.summary,
            brokers: compared.brokers,
            remaining: self.obstacles.remaining,
            unreachable,
            notes: Vec::new(),
        })
    }
}

/// What a goal asks of a partition.
struct Needs<'a> {
    set: usize,
    target: Cow<'a, [BrokerId]>,
    /// The replicas that may not stay.
    goes: Vec<BrokerId>,
    /// How many there are to be.
    wanted: usize,
    /// Whether the goal is to fix partitions, and this one has duplicates or too few racks.
    is_untidy: bool,
}

impl<'a> Needs<'a> {
    fn new(judge: &Judge<'_>, goal: &Goal, now: &'a PartitionState) -> Result<Self, Error> {
        let (set, target) = (judge.set_of(now.partition)?, now.target());
        let of = |goes: &dyn Fn(&BrokerId) -> bool| target.iter().filter(|id| goes(id)).copied().collect();
        let goes = match goal {
            Goal::Isolate => judge.misplaced(set, &target),
            Goal::Drain(brokers) => of(&|id| brokers.binary_search(id).is_ok()),
            Goal::Fix => of(&|id| judge.broker(*id).is_none()),
            Goal::ReplicationFactor(_) | Goal::Fill(_) | Goal::BalanceLeaders => Vec::new(),
        };
        let wanted = if let Goal::ReplicationFactor(factor) = goal { *factor } else { target.len() };
        let is_untidy =
            *goal == Goal::Fix && (!repeated(&target).is_empty() || judge.narrow(set, &target).is_some());
        Ok(Self { set, target, goes, wanted, is_untidy })
    }

    fn is_met(&self) -> bool {
        self.goes.is_empty() && self.wanted == self.target.len() && !self.is_untidy
    }
}

/// What each broker carries before a plan and after it.
pub(crate) fn broker_changes(current: &ClusterState, plan: &Plan) -> Vec<BrokerChange> {
    compare(current, plan).brokers
}

/// What a plan changes in the topics as they stand.
fn compare(current: &ClusterState, plan: &Plan) -> Diff {
    let topics = current.topics.iter();
    let partitions = topics.flat_map(|topic| topic.partitions.iter().map(move |now| (topic, now)));
    let targets: Vec<_> = partitions.clone().map(|(_, now)| now.target()).collect();
    let rows: Vec<Row<'_>> = partitions
        .zip(&targets)
        .map(|((topic, now), replicas)| Row {
            topic: &topic.name,
            partition: now.partition,
            replicas,
            log_dirs: now.log_dirs.as_deref().filter(|_| !now.is_moving()),
            removing: 0,
        })
        .collect();
    diff(&rows, &plan.rows(), true)
}
