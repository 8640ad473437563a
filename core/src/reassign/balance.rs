//! Plans in which no particular replica has to move: fill, rebalance and leader balancing.

use super::{
    change::{Change, Slot},
    dense::Index,
    goal::Access,
    level::{Share, level},
    obstacles::Rejection,
    planner::Planner,
    search::{
        fill::fill,
        improve::Search,
        racks::close_small_racks,
        rebalance::{Rebalanced, rebalance},
        setup::Scope,
    },
    urgency::Urgency,
};
use crate::{
    analysis::{BrokerStatus, Sizes, blocked_writes, min_isr},
    cluster::BrokerId,
    error::Error,
    state::{NO_SIZES, repeated},
};

impl Planner<'_> {
    /// Gives these sorted brokers their share.
    pub(super) fn fill(&mut self, brokers: &[BrokerId]) -> Result<(), Error> {
        // Otherwise the plan would only reorder the replicas of other brokers.
        if !brokers.iter().any(|id| self.judge.takes_replicas(*id)) {
            return Ok(());
        }
        self.collect_movable()?;
        let is_limited = self.limits.bound_moves();
        let (small, left) =
            self.search(Scope::Towards(brokers), |board| (close_small_racks(board), fill(board, is_limited)));
        self.note_small_racks(&small);
        self.obstacles.remaining += left as u64;
        self.order_selected();
        Ok(())
    }

    pub(super) fn rebalance(&mut self) -> Result<Rebalanced, Error> {
        self.collect_movable()?;
        // Copying would burden the few replicas that are in sync, for a move that can wait.
        self.changes.retain(|change| {
            let is_healthy = Urgency::of(change.topic, change.now, Some(self.judge), None).is_healthy();
            if !is_healthy {
                self.obstacles.lack_replicas(change);
            }
            is_healthy
        });
        let limits = self.limits;
        let (small, rebalanced) =
            self.search(Scope::WithinPods, |board| (close_small_racks(board), rebalance(board, limits)));
        self.note_small_racks(&small);
        self.obstacles.remaining += rebalanced.remaining;
        if limits.bytes_only {
            self.keep_changed();
            self.respect_demotions();
        } else {
            self.order_selected();
        }
        Ok(rebalanced)
    }

    fn note_small_racks(&mut self, takers: &[Index]) {
        let ids = self.judge.index().ids();
        self.obstacles.in_small_racks =
            takers.iter().filter_map(|at| ids.get(*at as usize)).copied().collect();
        if !takers.is_empty() {
            let is_narrow = |change: &&Change<'_>| self.judge.narrow(change.set, &change.brokers()).is_some();
            self.obstacles.left_narrow = self.changes.iter().filter(is_narrow).count() as u64;
        }
    }

    /// Orders the replicas of the moved partitions and, unless another plan must follow, those of all sound ones.
    fn order_selected(&mut self) {
        let (judge, min_isr, is_last) = (self.judge, self.options.min_isr, self.obstacles.remaining == 0);
        self.changes.retain_mut(|change| {
            change.prefer_whole_logs(judge);
            let Change { topic, now, set, .. } = *change;
            // A new order would make the plan answer for faults that it does not repair.
            let is_sound = || {
                Urgency::of(topic, now, Some(judge), min_isr).is_healthy()
                    && judge.misplaced(set, &now.replicas).is_empty()
                    && judge.narrow(set, &now.replicas).or(judge.crowded(set, &now.replicas)).is_none()
            };
            change.differs() || (is_last && !change.is_tiered() && is_sound())
        });
        self.order_replicas();
        self.keep_changed();
    }

    /// Reorders replicas to even out the preferred leaders. `demotes` are the brokers that it is asked to demote.
    pub(super) fn balance_leaders(&mut self, demotes: &[BrokerId], sizes: &Sizes) -> Result<(), Error> {
        self.collect_free(demotes)?;
        self.changes.sort_by_cached_key(Change::interleaved);
        self.replace_demoted_leaders(demotes);
        if sizes.mean_leader_load().is_some() {
            self.even_leaders(sizes, true);
        } else {
            self.count_leaders();
        }
        for change in &mut self.changes {
            let leader = change.slots.first().copied();
            change.slots = change.before();
            change.slots.sort_by_key(|slot| Some(*slot) != leader);
        }
        self.put_demoted_last();
        // Of the partitions that keep their leader, only a busy one is worth reordering for its successor.
        let mut busy =
            self.changes.iter().filter(|it| !it.differs() && self.busy_rate(it).is_some()).cloned().collect();
        self.keep_changed();
        self.spread_successors();
        if sizes.traffic().is_some() {
            self.changes.append(&mut busy);
            self.spread_busy_successors();
            self.keep_changed();
        }
        self.changes.retain(Change::differs);
        Ok(())
    }

    /// Returns why Kafka rejects every plan with these replicas, even if they all stay.
    fn rejection(&self, replicas: &[BrokerId]) -> Option<Rejection> {
        match replicas.iter().find(|id| self.judge.is_refused(**id)) {
            Some(&id) if self.judge.broker(id).is_some() => Some(Rejection::Cordoned(id)),
            Some(&id) => Some(Rejection::NotRegistered(id)),
            None => (!repeated(replicas).is_empty()).then_some(Rejection::Duplicate),
        }
    }

    /// Makes the leader counts as even as possible with few changes, and then spreads the leaders of each topic.
    fn count_leaders(&mut self) {
        level(self.judge, &mut self.pools, &mut self.changes, Share::Leaders);
        // The sampled search only improves a plan that is needed anyway. On its own it would never settle.
        if self.changes.iter().any(Change::differs) {
            for change in &self.changes {
                self.fullness.apply(change, 1, 1);
            }
            self.search(Scope::Leaders, |board| {
                let mut search = Search::new(board);
                search.spread();
                search.spread_topics();
            });
        }
        self.even_leaders(&NO_SIZES, true);
    }

    /// Starts an empty change for each partition that a plan may name. Records those that one of `demotes` must go on
    /// leading, because Kafka accepts no new order for them.
    fn collect_free(&mut self, demotes: &[BrokerId]) -> Result<(), Error> {
        let partitions = self.partitions(Access::Allowed);
        self.changes.reserve_exact(partitions.len());
        for (topic, now) in partitions {
            if !self.obstacles.is_free(topic, now) {
                continue;
            }
            if let Some(why) = self.rejection(&now.replicas) {
                if now.replicas.first().is_some_and(|id| demotes.contains(id)) {
                    self.obstacles.keep_demoted_leader(topic, now, why);
                } else if let Rejection::Cordoned(id) = why {
                    self.obstacles.keep_cordoned(topic, now, id);
                }
                continue;
            }
            let set = self.judge.set_for(&topic.name, now.partition)?;
            self.changes.push(self.unchanged(topic, now, set));
        }
        self.obstacles.skips_all = self.changes.is_empty();
        Ok(())
    }

    /// Like `collect_free`, without partitions that cannot be copied or counted against a byte limit.
    fn collect_movable(&mut self) -> Result<(), Error> {
        self.collect_free(&[])?;
        let mut changes = core::mem::take(&mut self.changes);
        changes.retain(|change| {
            if self.limits.max_bytes.is_some() && change.size.is_none() {
                self.obstacles.exceed_limit(change, self.limits.max_bytes);
                return false;
            }
            if self.blocks_writes(change) {
                self.obstacles.block_writes(change);
                return false;
            }
            if self.urgency(change.topic, change.now).is_healthy() {
                return true;
            }
            let mut grown = change.clone();
            grown.slots.push(Slot::New(None));
            let target = self.pools.complete(&grown);
            let sizes = self.sizes.of(change.topic);
            // A replica in a failed directory never catches up, although its broker runs.
            let status = |id| match self.judge.status(id) {
                BrokerStatus::Registered { cordoned, .. }
                    if change.now.lagging().contains(&id) && sizes.is_on_failed_disk(change.now, id) =>
                {
                    BrokerStatus::Registered { live: false, cordoned }
                }
                status => status,
            };
            target.is_none_or(|target| {
                self.obstacles.can_finish(change, &target, status, self.options.kafka_version)
            })
        });
        self.changes = changes;
        Ok(())
    }

    /// Returns whether any copy of a partition would block its writes.
    fn blocks_writes(&self, change: &Change<'_>) -> bool {
        /// Stands for the broker of a new replica.
        const ANY_OTHER: BrokerId = -1;
        let min_isr = min_isr(change.topic, self.options.min_isr);
        let is_live = |id| self.judge.is_up(id);
        change.now.replicas.len() < min_isr as usize
            && blocked_writes(change.now, &[ANY_OTHER], min_isr, self.options.kafka_version, is_live)
                .is_some()
    }

    fn keep_changed(&mut self) {
        self.changes.retain_mut(|change| {
            change.prefer_whole_logs(self.judge);
            change.differs()
                && self.obstacles.can_finish(
                    change,
                    &change.brokers(),
                    |id| self.judge.status(id),
                    self.options.kafka_version,
                )
        });
        self.changes.shrink_to_fit();
        self.count_tiered_followers();
    }

    /// Counts the partitions whose new replicas do not lead, because their topic is tiered.
    pub(super) fn count_tiered_followers(&mut self) {
        let follows = |change: &&Change<'_>| {
            change.moves() > 0 && change.moves() < change.slots.len() && change.is_tiered()
        };
        self.obstacles.tiered_followers = self.changes.iter().filter(follows).count() as u64;
    }
}
