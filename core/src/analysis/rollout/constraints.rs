//! The limits that partitions and the controller quorum put on restarts.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    format,
    vec::Vec,
};
use serde::Serialize;

use super::{
    groups::{Limit, group},
    options::{GroupRule, RolloutOptions, Safeguards},
};
use crate::{
    analysis::{
        BrokerIndex, Condition, Finding, FindingCode, Judge, Severity, impact::PartitionAt,
        partitions::condition::in_sync,
    },
    cluster::BrokerId,
    error::{are, listed, named},
    placement::RULE_TOPIC,
    sorting::CollectByInsertion as _,
    state::{ClusterState, PartitionState, Quorum},
};

/// How many partitions are named for a broker that waits.
const NAMED: usize = 10;

/// A broker that cannot be restarted yet.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct WaitingBroker {
    /// The broker.
    pub broker: BrokerId,
    /// Number of partitions that a restart would take below min ISR. Zero if the broker waits for the quorum or the
    /// canary pod.
    pub count: u64,
    /// The first few affected partitions, sorted by topic and partition.
    pub partitions: Vec<PartitionAt>,
}

/// Returns whether a broker is live and not about to leave the ISR.
fn stays_up(judge: &Judge<'_>, id: BrokerId) -> bool {
    judge.is_up(id) && judge.broker(id).is_some_and(|broker| !broker.in_controlled_shutdown)
}

/// Returns the condition that a rollout assumes. An unknown min ISR is the highest that allows any restart.
pub(super) fn cautious_condition(
    judge: &Judge<'_>,
    partition: &PartitionState,
    min_isr: Option<u32>,
) -> Condition {
    let condition = Condition::of(partition, min_isr.unwrap_or(1), |id| stays_up(judge, id));
    match min_isr {
        Some(_) => condition,
        // A partition that has lost replicas may still accept writes, so it must keep the rest.
        None => Condition {
            min_isr: condition.assigned.saturating_sub(1).min(condition.in_sync).max(1),
            ..condition
        },
    }
}

/// What partitions ask of the order.
pub(super) struct Constraints<'a> {
    safeguards: Safeguards<'a>,
    /// For each partition that could be hurt: the brokers that count, and how many of them may be down together.
    limits: BTreeSet<(Vec<u32>, u32)>,
    /// By the place of a broker: the partitions that its restart alone would take below their minimum.
    held_back: Vec<WaitingBroker>,
    /// Brokers that must wait for the quorum or the canary pod.
    pub(super) blocked: BTreeSet<BrokerId>,
    /// Brokers that must wait for other replicas to catch up.
    delayed: BTreeSet<BrokerId>,
    /// Unregistered brokers whose replicas others wait for.
    unregistered: BTreeSet<BrokerId>,
    /// Topics with a partition that has no spare replica even when healthy.
    fragile: BTreeSet<&'a str>,
    /// Topics with a partition that has no leader.
    offline: BTreeSet<&'a str>,
}

impl<'a> Constraints<'a> {
    pub(super) fn new(index: &BrokerIndex, safeguards: Safeguards<'a>) -> Self {
        let waiting = |broker: &BrokerId| WaitingBroker { broker: *broker, count: 0, partitions: Vec::new() };
        Self {
            safeguards,
            blocked: BTreeSet::new(),
            delayed: BTreeSet::new(),
            unregistered: BTreeSet::new(),
            fragile: BTreeSet::new(),
            offline: BTreeSet::new(),
            limits: BTreeSet::new(),
            held_back: index.ids().iter().map(waiting).collect(),
        }
    }

    pub(super) fn add(
        &mut self,
        judge: &Judge<'_>,
        topic: &'a str,
        partition: &PartitionState,
        min_isr: Option<u32>,
        options: &RolloutOptions,
    ) {
        let condition = cautious_condition(judge, partition, min_isr);
        let places = |ids: &[BrokerId]| -> Vec<u32> {
            let live = ids.iter().filter(|id| judge.is_up(**id));
            let mut places: Vec<u32> =
                live.filter_map(|id| u32::try_from(judge.index().place(*id)?).ok()).collect();
            places.sort_unstable();
            places.dedup();
            places
        };
        // An offline partition may recover at any time, with an ISR that is not known yet.
        if options.rule == GroupRule::Strict || condition.offline() {
            let hosts = places(&partition.replicas);
            if hosts.len() > 1 {
                self.limits.insert((hosts, 1));
            }
        }
        if condition.offline() {
            self.offline.insert(topic);
            return;
        }
        // The margin is for the applications. A deployment may have created the rule topic itself, without one.
        let margin =
            if topic == RULE_TOPIC { 0 } else { usize::try_from(options.margin).unwrap_or(usize::MAX) };
        let kept =
            if condition.under_min_isr() { 1 } else { condition.needed().max(1).saturating_add(margin) };
        let spare = condition.in_sync.saturating_sub(kept);
        let mut members = in_sync(partition).into_owned();
        members.retain(|id| stays_up(judge, *id));
        let members = places(&members);
        let is_fragile = spare == 0 && condition.in_sync >= condition.assigned;
        if is_fragile {
            self.fragile.insert(topic);
        }
        if is_fragile && self.safeguards.allow_downtime {
            self.limits.insert((members, 1));
        } else if spare == 0 {
            self.unregistered.extend(partition.replicas.iter().filter(|id| judge.broker(**id).is_none()));
            for place in members {
                if let Some(waiting) = self.held_back.get_mut(place as usize) {
                    waiting.count += 1;
                    if !is_fragile {
                        self.delayed.insert(waiting.broker);
                    }
                    if waiting.partitions.len() < NAMED {
                        waiting
                            .partitions
                            .push(PartitionAt { topic: topic.into(), partition: partition.partition });
                    }
                }
            }
        } else if spare < members.len() && options.rule == GroupRule::Exact {
            self.limits.insert((members, u32::try_from(spare).unwrap_or(u32::MAX)));
        }
    }

    /// Keeps a majority of the voters running. Returns a finding if no voter can be spared.
    pub(super) fn add_quorum(
        &mut self,
        judge: &Judge<'_>,
        current: &ClusterState,
        quorum: &Quorum,
    ) -> Option<Finding> {
        let healthy = judge.healthy_voters(current, quorum);
        let brokers: Vec<BrokerId> = healthy.iter().filter(|id| judge.is_up(**id)).copied().collect();
        let (up, all) = (healthy.len(), quorum.voters.len());
        if all > 0 && up <= all / 2 {
            // Without a controller, the partitions of a restarted broker get no new leader.
            let running: Vec<BrokerId> =
                judge.index().ids().iter().copied().filter(|id| judge.is_up(*id)).collect();
            self.blocked.extend(&running);
            let message = format!(
                "only {up} of the controller quorum's {all} voters {} known to be running, which is no majority; \
                 bring the other voters back first. To see which are behind, run kafka-metadata-quorum describe --replication",
                are(up)
            );
            return Some(
                Finding::new(FindingCode::QuorumAtRisk, Severity::Warning, message).with_brokers(running),
            );
        }
        let spare = up.saturating_sub(all / 2 + 1);
        let members = brokers.iter().filter_map(|id| u32::try_from(judge.index().place(*id)?).ok()).collect();
        self.limits.insert((members, u32::try_from(spare.max(1)).unwrap_or(u32::MAX)));
        if spare > 0 || brokers.is_empty() {
            return None;
        }
        let is_accepted = up == all && self.safeguards.allow_downtime;
        let advice = match (is_accepted, up == all) {
            (true, _) => "the cluster has no controller during that restart, so schedule downtime",
            (false, true) => "run at least three voters, or allow downtime",
            (false, false) => "bring the other voters back first",
        };
        if !is_accepted {
            self.blocked.extend(&brokers);
        }
        let message = format!(
            "the controller quorum has {up} of {all} voters running and needs {} for a majority; {advice}",
            named(&brokers)
        );
        Some(Finding::new(FindingCode::QuorumAtRisk, Severity::Warning, message).with_brokers(brokers))
    }

    /// Explains why partitions hold brokers back.
    pub(super) fn findings(&self, margin: u32) -> Vec<Finding> {
        let mut findings = Vec::new();
        if !self.delayed.is_empty() {
            let brokers: Vec<BrokerId> = self.delayed.iter().copied().collect();
            let mut message =
                format!("{} cannot be restarted until other replicas are back in sync", named(&brokers));
            if !self.unregistered.is_empty() {
                let gone: Vec<BrokerId> = self.unregistered.iter().copied().collect();
                message = format!(
                    "{message}. Some are on {}, which the cluster does not list. Waiting does not help if a broker was \
                     removed: its replicas must be moved first",
                    named(&gone)
                );
            }
            findings.push(
                Finding::new(FindingCode::RestartBlocked, Severity::Warning, message).with_brokers(brokers),
            );
        }
        if !self.offline.is_empty() {
            let message = format!(
                "partitions of {} are offline; recover them before you restart other brokers",
                listed(&self.offline)
            );
            findings.push(Finding::new(FindingCode::OfflinePartition, Severity::Warning, message));
        }
        if !self.fragile.is_empty() {
            let advice = match (self.safeguards.allow_downtime, margin) {
                (true, _) => "restarts may interrupt these topics unless you raise it",
                (false, 0) => "waiting does not help, so raise it or allow downtime",
                (false, _) => "waiting does not help, so raise it, lower the margin or allow downtime",
            };
            let message = format!(
                "the replication factor of {} leaves no spare replica; {advice}",
                listed(&self.fragile)
            );
            findings.push(Finding::new(FindingCode::RestartNeedsDowntime, Severity::Warning, message));
        }
        findings
    }

    pub(super) fn waits(&self, index: &BrokerIndex, broker: BrokerId) -> bool {
        self.blocked.contains(&broker)
            || index
                .place(broker)
                .and_then(|at| self.held_back.get(at))
                .is_some_and(|waiting| waiting.count > 0)
    }

    pub(super) fn waiting(&self, index: &BrokerIndex) -> Vec<WaitingBroker> {
        let all = index.ids().iter().filter_map(|id| self.held_back.get(index.place(*id)?));
        all.filter(|waiting| self.waits(index, waiting.broker)).cloned().collect()
    }

    /// The brokers of a wave, in groups.
    pub(super) fn groups(
        &self,
        index: &BrokerIndex,
        brokers: &[BrokerId],
        options: &RolloutOptions,
    ) -> Vec<Vec<BrokerId>> {
        let numbers =
            brokers.iter().zip(0_u32..).filter_map(|(id, number)| Some((index.place(*id)?, number)));
        let numbers: BTreeMap<usize, u32> = numbers.collect_by_insertion();
        let mut limits: BTreeSet<(Vec<u32>, u32)> = BTreeSet::new();
        for (members, most) in &self.limits {
            let members: Vec<u32> =
                members.iter().filter_map(|place| numbers.get(&(*place as usize))).copied().collect();
            if members.len() > *most as usize {
                limits.insert((members, *most));
            }
        }
        let limits: Vec<Limit> = limits.into_iter().map(|(members, most)| Limit { members, most }).collect();
        let size = options.at_once.map_or(usize::MAX, |size| usize::try_from(size).unwrap_or(usize::MAX));
        let groups = group(brokers.len(), &limits, if self.safeguards.is_partial { 1 } else { size });
        let ids = |group: &Vec<usize>| group.iter().filter_map(|at| brokers.get(*at)).copied().collect();
        groups.iter().map(ids).collect()
    }
}
