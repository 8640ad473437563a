//! Chooses the partitions to inspect, and passes each reading to them. Changing these types changes the formats of the
//! journal and the baseline.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    string::String,
    vec::Vec,
};
use core::ops::Not;
use serde::{Deserialize, Serialize};

use super::{
    log::{Answers, Log},
    reading::{InspectedBroker, InspectedReplica, Inspection},
    restart::{Restart, Restarts},
    retention::{Retention, Retentions},
    work::{PartitionToInspect, TopicToInspect},
};
use crate::{
    analysis::in_sync,
    cluster::BrokerId,
    execute::observed::{Observed, partition},
    state::{Leader, PartitionState, TopicState},
};

/// The partitions of each topic that are inspected on other brokers. They show whether a client purges the topic.
const CONTROLS: usize = 2;
/// A witness is replaced when it has less time than this to live.
const RENEWAL_MILLIS: u64 = 60_000;

/// The inspected partitions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Logs {
    topics: BTreeMap<String, TopicLogs>,
    /// The topics that each broker started without, and copied again.
    pub(super) copied: BTreeMap<BrokerId, BTreeSet<String>>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct TopicLogs {
    id: Option<String>,
    /// Whether a client deletes its records.
    #[serde(default, skip_serializing_if = "Not::not")]
    is_purged: bool,
    partitions: BTreeMap<i32, Log>,
}

/// One inspected partition.
pub(super) struct Entry<'a> {
    pub(super) topic: &'a str,
    pub(super) partition: i32,
    pub(super) log: &'a Log,
}

/// What a reading has shown about one broker's in-sync replicas.
#[derive(Clone, Copy, Default)]
#[expect(clippy::struct_excessive_bools, reason = "each is an independent fact")]
pub(super) struct Coverage {
    pub(super) has_read: bool,
    pub(super) has_unread: bool,
    pub(super) is_suspected: bool,
    pub(super) has_size: bool,
}

const fn leader_of(now: &PartitionState) -> Option<BrokerId> {
    match now.leader {
        Leader::Broker(id) => Some(id),
        _ => None,
    }
}

/// Returns the limits of a topic that is to be inspected. Whatever its configs, a topic is inspected if it has a known
/// or suspected loss, or if a broker has shortened its default.
fn retention_of(
    topic: &TopicState,
    logs: Option<&TopicLogs>,
    retentions: &Retentions,
    observed: &Observed<'_>,
) -> Option<Retention> {
    retentions.of(topic, None, observed).or_else(|| {
        let mut partitions = logs.iter().flat_map(|it| it.partitions.values());
        let is_at_risk = partitions.any(|log| !log.lost.is_empty() || !log.suspected.is_empty())
            || !retentions.shortened_on(topic, observed).is_empty();
        (is_at_risk && topic.configs.is_some()).then_some(Retention::UNKNOWN)
    })
}

impl Logs {
    pub(super) fn entries(&self) -> impl Iterator<Item = Entry<'_>> {
        self.topics.iter().flat_map(|(topic, logs)| {
            logs.partitions.iter().map(move |(partition, log)| Entry { topic, partition: *partition, log })
        })
    }

    pub(super) fn get(&self, topic: &str, partition: i32) -> Option<&Log> {
        self.topics.get(topic)?.partitions.get(&partition)
    }

    /// Returns whether a partition of this topic has data, but no record that it is known to have to keep.
    pub(super) fn lacks_witness(&self, topic: &str) -> bool {
        self.topics
            .get(topic)
            .is_some_and(|it| !it.is_purged && it.partitions.values().any(Log::lacks_witness))
    }

    /// Keeps only what a later deployment must know: the partitions on these brokers, and the replicas that lack records.
    pub(super) fn retain(&mut self, brokers: &[BrokerId]) {
        self.copied.clear();
        for logs in self.topics.values_mut() {
            logs.partitions.retain(|_, log| {
                log.former.retain(|id, _| brokers.contains(id) || log.lost.contains_key(id));
                log.gone.retain(|id, _| brokers.contains(id));
                !log.former.is_empty() || !log.lost.is_empty() || !log.gone.is_empty()
            });
        }
    }

    /// Returns the partitions to read for these brokers, and forgets the others.
    pub(super) fn plan(
        &mut self,
        observed: &Observed<'_>,
        retentions: &Retentions,
        brokers: &[BrokerId],
        now_millis: u64,
    ) -> Vec<TopicToInspect> {
        let (mut earlier, mut topics) = (core::mem::take(&mut self.topics), Vec::new());
        for topic in &observed.state.topics {
            let known = earlier.remove(&topic.name).filter(|it| it.id == topic.id);
            let Some(retention) = retention_of(topic, known.as_ref(), retentions, observed) else {
                // A failed read of the configs must not erase a loss.
                self.topics
                    .extend(known.filter(|_| topic.configs.is_none()).map(|it| (topic.name.clone(), it)));
                continue;
            };
            let mut logs =
                known.unwrap_or_else(|| TopicLogs { id: topic.id.clone(), ..TopicLogs::default() });
            let mut logs_before = core::mem::take(&mut logs.partitions);
            let (own, others): (Vec<_>, Vec<_>) = topic.partitions.iter().partition(|now| {
                let has_loss = |log: &Log| !log.lost.is_empty() || !log.gone.is_empty();
                now.replicas.iter().any(|id| brokers.contains(id))
                    || logs_before.get(&now.partition).is_some_and(has_loss)
            });
            if own.is_empty() {
                continue;
            }
            let mut partitions = Vec::new();
            for now in own.into_iter().chain(others.into_iter().take(CONTROLS)) {
                let mut log = logs_before.remove(&now.partition).unwrap_or_default();
                log.lost.retain(|id, _| now.replicas.contains(id));
                log.former.retain(|id, _| now.replicas.contains(id));
                log.suspected.retain(|id| in_sync(now).contains(id));
                if let Some(leader) = leader_of(now) {
                    let followers =
                        now.replicas.iter().copied().filter(|id| *id != leader && observed.is_live(*id));
                    let retention = retentions.of(topic, Some(leader), observed).unwrap_or(retention);
                    let needs_witness = log.is_full(retention)
                        || !log.has_witness(retention, now_millis.saturating_add(RENEWAL_MILLIS));
                    partitions.push(PartitionToInspect {
                        partition: now.partition,
                        leader,
                        followers: followers.collect(),
                        since_millis: needs_witness.then(|| retention.since_millis(now_millis)),
                    });
                }
                logs.partitions.insert(now.partition, log);
            }
            topics.push(TopicToInspect { topic: topic.name.clone(), partitions });
            self.topics.insert(topic.name.clone(), logs);
        }
        if !observed.snapshot.has_all_topics() {
            self.topics.extend(earlier);
        }
        topics
    }

    /// Notes how small the replicas of a restarted broker have been.
    pub(super) fn take_sizes(&mut self, broker: &InspectedBroker) {
        for replica in &broker.replicas {
            let log =
                self.topics.get_mut(&replica.topic).and_then(|it| it.partitions.get_mut(&replica.partition));
            if let Some((former, bytes)) =
                log.and_then(|it| it.former.get_mut(&broker.broker)).zip(replica.bytes)
            {
                former.least = former.least.min(bytes);
            }
        }
    }

    /// Takes a round's answers. `watched` are the brokers for which it was planned.
    pub(super) fn take(
        &mut self,
        inspection: &Inspection,
        observed: &Observed<'_>,
        retentions: &Retentions,
        restarts: &Restarts,
        watched: &[BrokerId],
        distrusted: &BTreeSet<BrokerId>,
    ) -> BTreeMap<BrokerId, Coverage> {
        let mut rows: BTreeMap<(&str, i32), Vec<(BrokerId, &InspectedReplica)>> = BTreeMap::new();
        for broker in &inspection.brokers {
            for replica in &broker.replicas {
                rows.entry((&replica.topic, replica.partition)).or_default().push((broker.broker, replica));
            }
        }
        let (at_millis, mut coverage) = (inspection.at_millis, BTreeMap::<BrokerId, Coverage>::new());
        for (name, logs) in &mut self.topics {
            let Some(topic) = observed.topics.get(name.as_str()).filter(|it| it.id == logs.id) else {
                continue;
            };
            let Some(retention) = retention_of(topic, Some(logs), retentions, observed) else { continue };
            logs.is_purged |= topic.is_purged_by_streams();
            let shortened = &retentions.shortened_on(topic, observed);
            for (id, log) in &mut logs.partitions {
                let Some((now, leader)) = partition(topic, *id).and_then(|now| Some((now, leader_of(now)?)))
                else {
                    continue;
                };
                let retention = retentions.of(topic, Some(leader), observed).unwrap_or(retention);
                let replicas = rows.remove(&(name.as_str(), *id)).unwrap_or_default();
                let answers = Answers {
                    replicas,
                    leader,
                    retention,
                    is_purged: logs.is_purged,
                    distrusted,
                    shortened,
                    at_millis,
                };
                let is_restarted = |id: &BrokerId| restarts.get(id).is_some_and(|it| *it != Restart::Started);
                if is_restarted(&leader) && !restarts.get(&leader).is_some_and(|it| it.is_back(at_millis)) {
                    // Its new configs, which may explain a deletion, are not known yet.
                    continue;
                }
                // An old leader may only have adopted the start of a restarted one.
                let is_telling = is_restarted(&leader) || !now.replicas.iter().any(is_restarted);
                logs.is_purged |= log.take_leader(&answers, is_restarted(&leader)) && is_telling;
                for &broker in in_sync(now).iter() {
                    let restart = restarts.get(&broker);
                    if restart.is_some_and(|it| matches!(it, Restart::Due { .. })) {
                        log.former.entry(broker).or_default();
                    }
                    let is_judged =
                        restart.is_some_and(|it| it.is_back(at_millis)) && log.former.contains_key(&broker);
                    if is_judged || log.lost.contains_key(&broker) {
                        log.judge(broker, &answers);
                    } else if restart.is_none() {
                        let lacks_records = log.judge_before_restart(broker, &answers);
                        if !lacks_records && watched.contains(&broker) {
                            log.remember(broker, &answers);
                        }
                    }
                    if is_judged
                        && restart != Some(&Restart::Compared)
                        && log.is_copied_again(broker, &answers)
                    {
                        self.copied.entry(broker).or_default().insert(name.clone());
                    }
                    let own = coverage.entry(broker).or_default();
                    own.has_read |= answers.start(broker).is_some();
                    own.has_unread |= answers.start(broker).zip(answers.start(leader)).is_none();
                    own.has_size |= answers.bytes(broker).is_some();
                    own.is_suspected |= log.suspected.contains(&broker);
                }
                log.take_size(&answers, is_restarted(&leader));
            }
            for log in logs.partitions.values_mut().filter(|_| logs.is_purged) {
                log.gone.clear();
            }
        }
        coverage
    }
}
