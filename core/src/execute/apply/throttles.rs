//! Sets replication throttles for the moves in progress, and restores what was there before.
//!
//! Kafka throttles a copy only if the brokers have a rate and the topic lists the replica. The run adds a move's entries
//! just before it starts and removes them when it ends, so the lists stay short and finished partitions recover at full
//! speed. Entries and rates that someone else sets in the meantime are kept. A broker has one rate for all reassignments, so
//! the default throttle also keeps a rate that someone else's reassignment uses. A chosen throttle replaces that rate, and
//! does not bring it back once that reassignment has ended.

use alloc::{
    collections::BTreeSet,
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use super::{
    journal::{AGREEING, Move, Run, SavedRate, Side, TopicRun},
    survey::{Position, Tracked, topic_of},
    writes::{measure, sufficient_rate},
};
use crate::{
    analysis::{Direction, ThrottleUse},
    cluster::BrokerId,
    error::named,
    execute::{ActionKind, ClusterAction, observed::Observed},
    state::{FOLLOWER_RATE, Fact, LEADER_RATE, THROTTLED_REPLICAS, missing},
};

pub(super) const SIDES: [Side; 2] = [Side::Leader, Side::Follower];
/// The longest config value that Kafka can store.
pub(super) const MAX_LIST_BYTES: usize = 32_767;

/// Returns a broker's rate, or `None` if it could not be read.
#[expect(clippy::option_option, reason = "a rate that is not set differs from an unknown one")]
fn rate(observed: &Observed<'_>, broker: BrokerId, side: Side) -> Option<Option<u64>> {
    let throttle = observed.throttles.get(&broker)?;
    let rate = if side == Side::Leader { throttle.leader_rate } else { throttle.follower_rate };
    observed.is_live(broker).then(|| rate.and_then(|rate| rate.get().try_into().ok()))
}

/// Returns the live brokers among these whose rates could not be read, and so could not be restored.
pub(super) fn unreadable<'i>(
    observed: &Observed<'_>,
    brokers: impl Iterator<Item = &'i BrokerId>,
) -> Vec<BrokerId> {
    let brokers: BTreeSet<BrokerId> = brokers.copied().collect();
    brokers
        .into_iter()
        .filter(|id| observed.is_live(*id) && rate(observed, *id, Side::Leader).is_none())
        .collect()
}

/// Returns the lowest rate of a cluster whose operator throttles all replicas of a topic. No tool leaves such a list behind.
pub(super) fn standing_rate(observed: &Observed<'_>) -> Option<u64> {
    let mut lists =
        observed.state.topics.iter().flat_map(|it| THROTTLED_REPLICAS.map(|name| it.config(name)));
    lists.find(|list| list.is_some_and(|text| text.trim() == "*"))?;
    let rates = observed.brokers.iter().flat_map(|it| SIDES.map(|side| rate(observed, it.id, side)));
    rates.flatten().flatten().filter(|rate| *rate > 0).min()
}

/// Returns whether a partition outside the plan is being reassigned under a throttle.
///
/// Its run keeps all its rates until it ends, including those of the brokers that it is not using at the moment.
fn has_other_run(topics: &[TopicRun], observed: &Observed<'_>) -> bool {
    // The topics and moves of a run are sorted, like its plan.
    let is_own = |name: &str, partition| {
        let topic =
            topics.binary_search_by(|it| it.name.as_str().cmp(name)).ok().and_then(|at| topics.get(at));
        topic.is_some_and(|it| it.moves.binary_search_by_key(&partition, |entry| entry.partition).is_ok())
    };
    observed.partitions().filter(|(_, now)| now.is_moving()).any(|(topic, now)| {
        let prefix = format!("{}:", now.partition);
        let is_listed = |list: &str| list.split(',').any(|entry| entry.trim().starts_with(&prefix));
        !is_own(&topic.name, now.partition)
            && THROTTLED_REPLICAS.iter().filter_map(|name| topic.config(name)).any(is_listed)
    })
}

/// Returns a clause for the question before a run, if its default leaves a rate alone that another reassignment uses.
pub(super) fn shared_rates(run: &Run, observed: &Observed<'_>) -> Option<String> {
    let moves =
        run.topics.iter().flat_map(|topic| &topic.moves).filter(|it| run.raises_throttle && it.copies());
    let own: BTreeSet<&BrokerId> = moves.flat_map(|it| it.from.iter().chain(&it.to)).collect();
    let moving = observed.partitions().filter(|(_, now)| now.is_moving());
    let shared: BTreeSet<&BrokerId> = moving.flat_map(|(_, now)| &now.replicas).collect();
    let has_rate = |id: &BrokerId| SIDES.iter().any(|side| rate(observed, *id, *side).flatten().is_some());
    let has_other_run = has_other_run(&run.topics, observed);
    let own = own.into_iter().filter(|id| has_other_run || shared.contains(id));
    let ids: Vec<BrokerId> = own.copied().filter(has_rate).collect();
    (!ids.is_empty())
        .then(|| format!("; keep the throttle that another reassignment uses on {}", named(&ids)))
}

pub(super) fn set_rate(broker: BrokerId, side: Side, value: Option<u64>) -> ClusterAction {
    let name = match side {
        Side::Leader => LEADER_RATE,
        Side::Follower => FOLLOWER_RATE,
    };
    let value = value.map(|rate| rate.to_string());
    ClusterAction {
        broker: Some(broker),
        name: Some(name),
        value,
        ..ClusterAction::new(ActionKind::SetConfig)
    }
}

/// Sets the rates of the throttled brokers, except those that are down, and saves the values that they replace.
fn set_rates(
    run: &mut Run,
    observed: &Observed<'_>,
    throttled: &Throttled,
    has_other_run: bool,
) -> Vec<ClusterAction> {
    let Some(base) = run.throttle else { return Vec::new() };
    let is_shared = |broker| throttled.shared.contains(&broker) || run.raises_throttle && has_other_run;
    let (saved, mut actions) = (&mut run.rates, Vec::new());
    for (broker, side) in throttled.brokers.iter().flat_map(|id| SIDES.map(|side| (*id, side))) {
        let Some(now) = rate(observed, broker, side) else { continue };
        let at = saved.iter().position(|it| (it.broker, it.side) == (broker, side)).unwrap_or_else(|| {
            let is_borrowed = now.is_some() && has_other_run && standing_rate(observed).is_none();
            saved.push(SavedRate { broker, side, before: now, ours: Vec::new(), is_borrowed });
            saved.len() - 1
        });
        let Some(entry) = saved.get_mut(at) else { continue };
        match now {
            // Whoever had set the earlier rate has removed it.
            None => entry.before = None,
            // Someone has changed the rate during the run, perhaps to relieve the broker.
            Some(rate) if now != entry.before && !entry.ours.contains(&rate) => continue,
            Some(_) if entry.ours.is_empty() && is_shared(broker) => continue,
            Some(_) => {}
        }
        let direction = if side == Side::Leader { Direction::Out } else { Direction::In };
        let throttle = sufficient_rate(base, throttled.writes.on((broker, direction)));
        if now != Some(throttle) {
            if !entry.ours.contains(&throttle) {
                entry.ours.push(throttle);
            }
            actions.push(set_rate(broker, side, Some(throttle)));
        }
    }
    actions
}

/// Restores the rates that still have a value set by the run.
fn restore_rates(saved: &[SavedRate], observed: &Observed<'_>, has_other_run: bool) -> Vec<ClusterAction> {
    let restore = |entry: &SavedRate| {
        let now = rate(observed, entry.broker, entry.side).flatten()?;
        let before = entry.before.filter(|_| has_other_run || !entry.is_borrowed);
        (Some(now) != before && entry.ours.contains(&now)).then(|| set_rate(entry.broker, entry.side, before))
    };
    saved.iter().filter_map(restore).collect()
}

/// Forgets the rates that are known to be restored. The others belong to brokers that are down.
pub(super) fn forget_restored(saved: &mut Vec<SavedRate>, observed: &Observed<'_>) {
    saved.retain(|entry| !entry.ours.is_empty() && rate(observed, entry.broker, entry.side).is_none());
}

pub(super) fn entries(entry: &Move, side: Side) -> impl Iterator<Item = String> + use<> {
    let brokers = if side == Side::Leader { entry.from.clone() } else { missing(&entry.to, &entry.from) };
    let partition = entry.partition;
    brokers.into_iter().map(move |id| format!("{partition}:{id}"))
}

pub(super) fn listed(text: &str) -> BTreeSet<String> {
    text.split(',').map(str::trim).filter(|entry| !entry.is_empty()).map(Into::into).collect()
}

pub(super) fn set_list(topic: &str, name: &'static str, value: String) -> ClusterAction {
    ClusterAction {
        topic: Some(topic.into()),
        name: Some(name),
        value: Some(value).filter(|value| !value.is_empty()),
        ..ClusterAction::new(ActionKind::SetConfig)
    }
}

/// Makes a topic's throttled replicas list the `active` partitions, and none of the run's other moves.
fn update_lists(
    run: &mut TopicRun,
    observed: &Observed<'_>,
    is_active: impl Fn(i32) -> bool,
    actions: &mut Vec<ClusterAction>,
) {
    let mut owned: Vec<&mut Move> =
        run.moves.iter_mut().filter(|entry| entry.throttled > 0 || is_active(entry.partition)).collect();
    if owned.is_empty() {
        return;
    }
    let Some(topic) = topic_of(observed, &run.name, run.id.as_ref()) else {
        let may_exist = observed.lacks(&[Fact::Topics, Fact::HiddenTopics]).is_some();
        if !may_exist || observed.topics.contains_key(run.name.as_str()) {
            for entry in &mut owned {
                entry.throttled = entry.throttled.saturating_sub(1);
            }
        }
        return;
    };
    if topic.configs.is_none() {
        return;
    }
    let texts = THROTTLED_REPLICAS.map(|name| topic.config(name).unwrap_or_default());
    let originals = run.throttled_before.get_or_insert_with(|| texts.map(Into::into));
    let mut listed_still = BTreeSet::new();
    for (((side, name), text), original) in
        SIDES.into_iter().zip(THROTTLED_REPLICAS).zip(texts).zip(&*originals)
    {
        let (now, before) = (listed(text), listed(original));
        if now.contains("*") {
            continue;
        }
        let (mut wanted, mut bytes) = (now.clone(), text.len());
        for entry in &owned {
            for item in entries(entry, side) {
                if is_active(entry.partition) {
                    // The window leaves room for the moves that it starts, but adopted ones may not fit.
                    if !wanted.contains(&item) && bytes + item.len() < MAX_LIST_BYTES {
                        bytes += item.len() + 1;
                        wanted.insert(item);
                    }
                } else if !before.contains(&item) && wanted.remove(&item) {
                    listed_still.insert(entry.partition);
                }
            }
        }
        if wanted != now {
            let value = if wanted == before { original.clone() } else { Vec::from_iter(wanted).join(",") };
            actions.push(set_list(&run.name, name, value));
        }
    }
    for entry in owned {
        let is_listed = is_active(entry.partition) || listed_still.contains(&entry.partition);
        entry.throttled = if is_listed { AGREEING } else { entry.throttled.saturating_sub(1) };
    }
}

/// The brokers and partitions that need a throttle now.
#[derive(Default)]
pub(super) struct Throttled {
    brokers: BTreeSet<BrokerId>,
    partitions: BTreeSet<(String, i32)>,
    /// Under the default throttle, what the writes to these partitions use of it.
    writes: ThrottleUse,
    /// Under the default throttle, the brokers of the reassignments that this run has not throttled.
    shared: BTreeSet<BrokerId>,
}

impl Throttled {
    pub(super) fn of(moves: &mut [Tracked<'_, '_>], run: &Run, observed: &Observed<'_>, time: u64) -> Self {
        let (mut throttled, mut own) = (Self::default(), BTreeSet::new());
        for Tracked { name, entry, .. } in moves.iter().filter(|it| it.position == Position::Running) {
            if (run.throttle.is_some() || entry.keeps_throttle) && entry.copies() {
                throttled.brokers.extend(entry.from.iter().chain(&entry.to));
                throttled.partitions.insert((String::from(*name), entry.partition));
            }
            if !entry.keeps_throttle {
                own.insert((*name, entry.partition));
            }
        }
        if run.raises_throttle {
            for (topic, now) in observed.partitions().filter(|(_, now)| now.is_moving()) {
                if !own.contains(&(topic.name.as_str(), now.partition)) {
                    throttled.shared.extend(&now.replicas);
                }
            }
            throttled.writes = measure(moves, observed, time);
        }
        throttled
    }

    /// Returns the actions that set these throttles, and remove the run's others.
    pub(super) fn actions(
        &self,
        run: &mut Run,
        topics: &mut [TopicRun],
        observed: &Observed<'_>,
        is_over: bool,
    ) -> Vec<ClusterAction> {
        let has_other_run = has_other_run(topics, observed);
        let mut actions = set_rates(run, observed, self, has_other_run);
        for topic in topics {
            let range = self.partitions.range((topic.name.clone(), 0)..=(topic.name.clone(), i32::MAX));
            let active: BTreeSet<i32> = range.map(|(_, partition)| *partition).collect();
            update_lists(topic, observed, |partition| active.contains(&partition), &mut actions);
        }
        if is_over {
            actions.extend(restore_rates(&run.rates, observed, has_other_run));
        }
        actions
    }
}
