//! Reports uneven load with its cause, and finds the brokers that could take some of it.

use alloc::{format, vec::Vec};

use super::relief::{Burden, Relief, Taker};
use crate::{
    analysis::{
        Finding, FindingCode, Severity, Share,
        balance::{SetCount, Skew},
        causes::remedy::Aims,
        fair_share::Portion,
    },
    cluster::BrokerId,
    error::named,
    state::{BASE_BYTES, is_internal},
};

/// A skew of counts is harmless if the broker has at most this percentage of its share of the bytes.
const EVEN_BYTES_PERCENT: i128 = 110;

/// Adds the findings about the balance of every eligible set, and what their remedies aim at.
pub(super) fn check(
    cluster: Relief<'_>,
    sets: &[SetCount<'_>],
    is_isolated: bool,
    findings: &mut Vec<Finding>,
    aims: &mut Aims,
) {
    for (set, count) in sets.iter().enumerate() {
        let mut is_filled = false;
        for skew in count.skews(cluster.judge, set) {
            let mut finding = skew.finding(cluster.judge, set);
            let leads = skew.code == FindingCode::LeaderSkew;
            let percent = if leads {
                cluster.led_percent(set, &skew)
            } else {
                cluster.disk_percent(skew.most.broker, &skew.portions)
            };
            if percent.is_some_and(|percent| percent <= EVEN_BYTES_PERCENT) {
                finding.severity = Severity::Info;
                finding.message += ", but its share of the bytes is even";
            } else if leads {
                aims.can_balance_leaders |= cluster.evens(&skew, true);
            } else if let Some(internal) = [false, true].into_iter().find(|it| cluster.evens(&skew, *it)) {
                aims.least_loaded.extend(cluster.takers(&skew).map(|taker| taker.broker));
                aims.fills_internal |= internal;
                is_filled = true;
            }
            findings.push(finding);
        }
        // A set counts only its own replicas, so misplaced ones would make a broker look empty.
        if !is_filled && is_isolated {
            findings.extend(cluster.underused(&count.replica_portions(cluster.judge, set)));
        }
    }
}

/// Reports the brokers without a pod that have no replicas yet. It is a warning if they leave a pod skewed.
pub(super) fn joined_without_pod(brokers: Vec<BrokerId>, leave_skew: bool) -> Option<Finding> {
    let (have, belong) = if brokers.len() == 1 { ("has", "it belongs") } else { ("have", "they belong") };
    let message = format!(
        "{} {have} no pod and no replicas yet, so {belong} to every pod. Set the pod before moving replicas there",
        named(&brokers)
    );
    let severity = if leave_skew { Severity::Warning } else { Severity::Info };
    (!brokers.is_empty())
        .then(|| Finding::new(FindingCode::PodlessBrokers, severity, message).with_brokers(brokers))
}

impl Relief<'_> {
    /// Returns the brokers that are below their share and have room on their disks.
    fn takers(&self, skew: &Skew) -> impl Iterator<Item = Taker> {
        let limit = self.ledger.preferred_percent();
        let takers = skew.portions.iter().map(move |&Portion { broker, count, fair }| {
            let room = self.ledger.room(broker, limit).filter(|_| skew.code == FindingCode::ReplicaSkew);
            Taker { broker, count: i128::from(fair) - i128::from(count), bytes: room.unwrap_or(i128::MAX) }
        });
        takers.filter(|taker| taker.count > 0 && taker.bytes > 0)
    }

    /// Returns whether moves can bring the most loaded broker below 1.5 times its share.
    fn evens(&self, skew: &Skew, moves_internal: bool) -> bool {
        let Portion { broker, count, fair } = skew.most;
        let burden = if skew.code == FindingCode::LeaderSkew { Burden::Leaders } else { Burden::Replicas };
        let surplus = i128::from(count) - (3 * i128::from(fair) - 1) / 2;
        self.sheds(broker, burden, surplus, self.takers(skew).collect(), moves_internal)
    }

    /// Returns a broker's replica bytes as a percentage of its share by capacity, or `None` if some are unknown.
    fn disk_percent(&self, broker: BrokerId, peers: &[Portion]) -> Option<i128> {
        let has_capacities = peers.iter().all(|peer| self.ledger.room(peer.broker, 100).is_some());
        let usage = |peer: &Portion| {
            let (used, capacity) = self.ledger.replica_usage(peer.broker)?;
            Some((
                used + i128::from(peer.count) * i128::from(BASE_BYTES),
                capacity.filter(|_| has_capacities).unwrap_or(1),
            ))
        };
        let (used, capacity) = usage(peers.iter().find(|peer| peer.broker == broker)?)?;
        let all =
            peers.iter().try_fold((0, 0), |sum, peer| usage(peer).map(|it| (sum.0 + it.0, sum.1 + it.1)))?;
        let share = |part, whole| i128::from(Share::of_wide(part, whole).part);
        Some(share(used, all.0) * 100 / share(capacity, all.1).max(1))
    }

    /// Returns the bytes that the most loaded broker leads as a percentage of the mean, or `None` without sizes.
    fn led_percent(&self, set: usize, skew: &Skew) -> Option<i128> {
        let (mean, mut own, mut all) = (self.sizes.mean()?, 0, 0);
        for topic in &self.current.topics {
            let sizes = self.sizes.of(topic);
            for now in
                topic.partitions.iter().filter(|it| self.judge.set_for(&topic.name, it.partition) == Ok(set))
            {
                let size = i128::from(sizes.partition(now).unwrap_or(mean)) + i128::from(BASE_BYTES);
                all += size;
                own += if now.target().first() == Some(&skew.most.broker) { size } else { 0 };
            }
        }
        Some(own * 100 * skew.portions.len() as i128 / all.max(1))
    }

    /// Reports the brokers with under a quarter of their share of the replicas, and under half of that of the bytes.
    fn underused(&self, portions: &[Portion]) -> Option<Finding> {
        let has_rules = !self.judge.eligibility().active_rules().is_empty();
        let lacks_pod = |id| has_rules && self.judge.broker(id).is_some_and(|broker| broker.pod.is_none());
        let is_underused = |it: &&Portion| {
            it.is_far_below()
                && !lacks_pod(it.broker)
                && self.disk_percent(it.broker, portions).is_none_or(|percent| percent < 50)
        };
        let found: Vec<&Portion> = portions.iter().filter(is_underused).collect();
        let has_own_topics = self.current.topics.iter().any(|topic| !is_internal(&topic.name));
        let Portion { count, fair, .. } =
            found.iter().max_by_key(|it| it.count).filter(|_| has_own_topics)?;
        let brokers: Vec<BrokerId> = found.iter().map(|it| it.broker).collect();
        let (have, each) = if brokers.len() == 1 { ("has", "") } else { ("have", " each") };
        let held = if *count == 0 { "no replicas".into() } else { format!("at most {count} replicas{each}") };
        let message = format!("{} {have} {held}; an even share would be {fair}", named(&brokers));
        Some(Finding::new(FindingCode::UnderusedBroker, Severity::Info, message).with_brokers(brokers))
    }
}
