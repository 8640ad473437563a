//! Keeps the brokers that are in doubt from leading, by moving them to the end of their replica lists.
//!
//! # Goals
//! 1. A broker that is in doubt does not lead while a better replica is in sync. Kafka's automatic election chooses the
//!    first replica, so an election alone would not last.
//! 2. No data is copied: a list keeps its members.
//! 3. Every list gets its original order back, whenever the driver is killed.
//! 4. A partition that someone else changes is theirs. While it moves it is left alone, and its new list is the original.
//!    While the reassignments cannot be listed, any partition may be moving, so no list is changed.
//! 5. A leader canary is first in the lists that are chosen for it, and last in all others. A soak is long, so this goal
//!    comes before the fourth: if a move would put that broker further ahead, its target is reordered and keeps its members.
//!
//! The wanted order is a function of the original order and of the [`Trust`] in each replica. Every step compares it with
//! the cluster, so handing back and restoring are the same operation.

use alloc::vec::Vec;

use super::{
    deployment::Deployment,
    handed_back::{MAX_TRIES, Reorder},
    state::State,
    trust::{Trust, Trusts},
};
use crate::{
    analysis::{in_sync, is_electable},
    cluster::BrokerId,
    execute::{ActionKind, ClusterAction, action::MAX_ACTIONS, observed::Observed},
    sorting::OrderBy as _,
    state::{Leader, PartitionState, TopicState},
};

/// The most partitions that one step changes for a leader canary, which reorders most lists of its broker. Each writes
/// one record, so this is half of what the controller allows in one request. It does not apply with `ZooKeeper`, where the
/// controller does nothing else until it has written each of them.
const MAX_PROBATION_ACTIONS: usize = 5_000;

/// What one partition needs.
struct Change<'a> {
    topic: &'a str,
    partition: i32,
    entry: Reorder,
    reorders: bool,
    elects: bool,
    /// Whether a broker that is in doubt leads it.
    is_urgent: bool,
}

/// The difference between the wanted leadership and the cluster.
#[derive(Default)]
pub(super) struct Leadership<'a> {
    changes: Vec<Change<'a>>,
    /// The entries that need no action, and must be kept.
    kept: Vec<(&'a str, i32, Reorder)>,
}

/// Returns the order in which the replicas should lead.
fn wanted_order(
    original: &[BrokerId],
    now: &PartitionState,
    trust_in: &dyn Fn(BrokerId) -> Trust,
) -> Vec<BrokerId> {
    let mut order = original.to_vec();
    let leader = match now.leader {
        Leader::Broker(id) => trust_in(id),
        _ => Trust::Old,
    };
    let first = original.first().map_or(Trust::Old, |id| trust_in(*id));
    // During an ordinary restart, only the partitions that the broker would lead are changed.
    let has_doubt = original.iter().any(|id| trust_in(*id).is_lasting());
    if first.may_lead() && leader.may_lead() && !has_doubt {
        return order;
    }
    order.order_by_key(|id| trust_in(*id).rank());
    let isr = in_sync(now);
    if first.is_lasting() || !leader.may_lead() {
        let candidates =
            order.iter().enumerate().filter(|(_, id)| isr.contains(id) && trust_in(**id).may_lead());
        let best = candidates.min_by_key(|(at, id)| (trust_in(**id), *at)).map(|(at, _)| at);
        if let Some(front) = best.and_then(|at| order.get_mut(..=at)) {
            front.rotate_right(1);
        }
    }
    order
}

impl<'a> Leadership<'a> {
    /// Compares the cluster with the wanted leadership. The brokers in `electing` also get their partitions back.
    pub(super) fn new(deployment: &Deployment, observed: &Observed<'a>, electing: &[BrokerId]) -> Self {
        let trusts = Trusts::new(deployment);
        let mut found = Self::default();
        if trusts.all_may_lead() && deployment.reordered.is_empty() && electing.is_empty() {
            return found;
        }
        let hides_moves = observed.hides_moves();
        for topic in &observed.state.topics {
            let entries = deployment.reordered.get(&topic.name);
            for now in &topic.partitions {
                let entry = entries.and_then(|it| it.get(&now.partition));
                let may_be_moving = hides_moves && entry.is_some_and(|it| !it.describes(topic, now));
                let place = Place { topic, now, deployment, observed, trusts: &trusts };
                if may_be_moving || now.is_moving() && !place.reorders_move(entry) {
                    found.kept.extend(entry.map(|it| (topic.name.as_str(), now.partition, it.clone())));
                } else if entry.is_some()
                    || now.replicas.iter().any(|id| trusts.is_limited(*id))
                    || now.replicas.first().is_some_and(|id| electing.contains(id))
                {
                    place.compare(entry.filter(|it| it.describes(topic, now)), electing, &mut found);
                }
            }
        }
        found.changes.order_by_key(|it| !it.is_urgent);
        found
    }

    /// Returns whether there is work that the deployment should wait for. An ordinary election is awaited without limit.
    pub(super) fn is_pending(&self) -> bool {
        self.changes.iter().any(|it| it.entry.tries < MAX_TRIES || !it.reorders && !it.is_urgent)
    }

    /// Returns whether some of that work takes a partition from a broker that is in doubt.
    pub(super) fn is_handing_back(&self) -> bool {
        self.changes
            .iter()
            .any(|it| it.entry.tries < MAX_TRIES && (it.is_urgent || it.entry.latest() != it.entry.original))
    }

    /// Records the next changes in the journal, and returns their actions.
    pub(super) fn commit(self, deployment: &mut Deployment, observed: &Observed<'_>) -> Vec<ClusterAction> {
        // A topic that is only hidden keeps its entries.
        let is_complete = observed.snapshot.has_all_topics();
        let uses_zookeeper = observed.version.uses_zookeeper(observed.snapshot.quorum.as_ref());
        let limit = if deployment.probation.is_some() && !uses_zookeeper {
            MAX_PROBATION_ACTIONS
        } else {
            MAX_ACTIONS
        };
        let mut earlier = core::mem::take(&mut deployment.reordered);
        let (mut actions, mut elections, mut kept) = (Vec::new(), Vec::new(), self.kept);
        for (at, Change { topic, partition, mut entry, reorders, elects, .. }) in
            self.changes.into_iter().enumerate()
        {
            if at >= limit {
                let stored = earlier.get_mut(topic).and_then(|it| it.remove(&partition));
                kept.extend(stored.map(|it| (topic, partition, it)));
                continue;
            }
            let is_withheld = reorders && observed.hides_moves();
            if reorders && !is_withheld {
                actions.push(ClusterAction::reassign(topic, partition, entry.latest()));
            }
            if elects && !is_withheld {
                elections.push(ClusterAction::on(ActionKind::Elect, topic, partition));
            }
            // Losing this partition would look like a dropout.
            for member in &mut deployment.brokers {
                let is_witness =
                    member.witness.as_ref().is_some_and(|(name, id)| name == topic && *id == partition);
                let is_returned =
                    elects && deployment.probation.as_ref().is_some_and(|it| it.broker == member.id);
                if is_witness && (entry.latest().first() != Some(&member.id) || is_returned) {
                    (member.witness, member.epoch) = (None, None);
                }
            }
            // A deployment waits until a withheld order can be sent. A failure or an undo must not, so there it counts as a try.
            let is_awaited = is_withheld && matches!(deployment.state, State::Deploying { .. });
            entry.tries = if is_awaited { 1 } else { entry.tries.saturating_add(1).min(MAX_TRIES) };
            kept.push((topic, partition, entry));
        }
        earlier.retain(|topic, _| !is_complete && !observed.topics.contains_key(topic.as_str()));
        deployment.reordered = earlier;
        for (topic, partition, entry) in kept {
            deployment.reordered.entry(topic.into()).or_default().insert(partition, entry);
        }
        actions.append(&mut elections);
        actions
    }
}

/// Drops the entries of the partitions that are restored. Call it only when no work is pending, because it sends nothing.
pub(super) fn forget_restored(deployment: &mut Deployment, observed: &Observed<'_>) {
    Leadership::new(deployment, observed, &[]).commit(deployment, observed);
}

/// One partition.
struct Place<'p, 'a> {
    topic: &'a TopicState,
    now: &'a PartitionState,
    deployment: &'p Deployment,
    observed: &'p Observed<'a>,
    trusts: &'p Trusts<'p>,
}

impl<'a> Place<'_, 'a> {
    /// Returns whether the target of its reassignment must be reordered for a leader canary, or already has been.
    fn reorders_move(&self, stored: Option<&Reorder>) -> bool {
        let Self { topic, now, .. } = *self;
        let Some(broker) = self.deployment.probation.as_ref().map(|it| it.broker) else { return false };
        let is_ahead = now.target().iter().rev().skip(1).any(|id| *id == broker);
        (is_ahead || now.leader == Leader::Broker(broker))
            && self.trusts.of(&topic.name, now.partition, broker).is_lasting()
            || stored.is_some_and(|it| it.describes(topic, now))
    }

    /// Adds the order and the election that the partition needs, or else keeps its entry while it is not restored.
    fn compare(&self, stored: Option<&Reorder>, electing: &[BrokerId], found: &mut Leadership<'a>) {
        let Self { topic, now, deployment, observed, trusts } = *self;
        let target = now.target();
        let trust_in = |id| trusts.of(&topic.name, now.partition, id);
        let mut entry = stored.cloned().unwrap_or_else(|| Reorder {
            topic_id: topic.id.clone(),
            original: target.to_vec(),
            sent: Vec::new(),
            tries: 0,
        });
        let chosen = trusts.chosen_leader(&topic.name, now.partition).filter(|id| target.contains(id));
        let mut order = wanted_order(&entry.original, now, &trust_in);
        if chosen.is_some() {
            order.order_by_key(|id| Some(*id) != chosen);
        }
        // A new order is requested even if the snapshot shows it, because the snapshot may predate the previous request.
        let is_new = order != entry.latest();
        if is_new {
            entry.sent.retain(|other| *other != order);
            entry.sent.push(order.clone());
            entry.tries = 0;
        }
        let rank = |ids: &[BrokerId]| ids.first().map_or(0, |id| trust_in(*id).rank());
        let leader = match now.leader {
            Leader::Broker(id) => rank(&[id]),
            _ => 0,
        };
        // An election is urgent if it takes the partition from a less trusted leader, and owed if it returns it.
        let is_urgent = rank(&order) < leader;
        let is_owed = rank(&order) == 0
            && (order.first().is_some_and(|id| electing.contains(id))
                // During its restart, an election would hide that it has stopped.
                || chosen.is_some() && !deployment.is_restarting()
                || !entry.sent.is_empty() && order == entry.original && trusts.elects_on_restoring());
        let needs_election = (is_urgent || is_owed)
            && is_electable(now, &[&order[..], &now.removing].concat(), |id| observed.is_live(id));
        let reorders = is_new || order != *target;
        if reorders || needs_election {
            // If Kafka rejects the new order, the election goes to the first replica of the old one.
            let elects = needs_election && rank(&now.replicas) <= leader;
            let is_urgent = is_urgent && needs_election;
            found.changes.push(Change {
                topic: &topic.name,
                partition: now.partition,
                entry,
                reorders,
                elects,
                is_urgent,
            });
        } else if order != entry.original {
            found.kept.push((&topic.name, now.partition, Reorder { tries: 0, ..entry }));
        }
    }
}
