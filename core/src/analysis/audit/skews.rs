//! Reports uneven load with its cause, and finds the brokers that could take some of it.

use alloc::{format, vec::Vec};

use super::relief::{Burden, Relief, Taker};
use crate::{
    analysis::{
        Finding, FindingCode, Severity, Share,
        balance::{SetCount, Skew},
        causes::remedy::Aims,
        fair_share::{
            Load, Portion,
            tolerance::{FAR_ABOVE, FAR_BELOW},
        },
        skew_bytes::SetBytes,
    },
    cluster::BrokerId,
    error::named,
    state::is_internal,
};

/// Adds the findings about the balance of every eligible set, and what their remedies aim at.
pub(super) fn check(
    cluster: Relief<'_>,
    sets: &[SetCount<'_>],
    is_isolated: bool,
    findings: &mut Vec<Finding>,
    aims: &mut Aims,
) {
    let has_narrow = findings.iter().any(|it| it.code == FindingCode::RacksNarrow);
    for (set, count) in sets.iter().enumerate() {
        let loads = count.loads(cluster.judge, set, cluster.ledger).unwrap_or_default();
        let Relief { judge, current, sizes, .. } = cluster;
        let (bytes, mut is_filled) =
            (SetBytes { judge, set, current, sizes, plan: &[], loads: &loads }, false);
        for skew in count.skews(cluster.judge, set) {
            let mut finding = skew.finding(cluster.judge, set);
            let is_harmless = bytes.excuse(&skew, &mut finding);
            // Uneven counts are untidy, but stop no client.
            findings.push(Finding { severity: Severity::Info, ..finding });
            if is_harmless {
                continue;
            }
            aims.skews.push(skew.code);
            if skew.code == FindingCode::LeaderSkew {
                aims.can_balance_leaders |= cluster.evens(&skew, true);
            } else if let Some(internal) = [false, true].into_iter().find(|it| cluster.evens(&skew, *it)) {
                aims.least_loaded.extend(cluster.takers(&skew).map(|taker| taker.broker));
                aims.fills_internal |= internal;
                is_filled = true;
            }
        }
        // A set counts only its own replicas, so misplaced ones would make a broker look empty.
        if !is_filled && is_isolated {
            let portions = count.replica_portions(cluster.judge, set);
            let uneven =
                |loads: &[Load]| cluster.underused(&portions, loads).or_else(|| cluster.disk_skew(loads));
            // The shares assume that every partition uses all racks. The planners do not overfill a small rack for that.
            findings.extend(
                uneven(&loads).filter(|_| !has_narrow || uneven(&Load::ignoring_racks(&loads)).is_some()),
            );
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
        // `fill` would also end a demotion.
        takers.filter(|it| it.count > 0 && it.bytes > 0 && self.doubts.against_leading(it.broker).is_none())
    }

    /// Returns whether moves can bring the most loaded broker below 1.5 times its share.
    fn evens(&self, skew: &Skew, moves_internal: bool) -> bool {
        let Portion { broker, count, fair } = skew.most;
        let burden = if skew.code == FindingCode::LeaderSkew { Burden::Leaders } else { Burden::Replicas };
        let surplus = i128::from(count) - (3 * i128::from(fair) - 1) / 2;
        self.sheds(broker, burden, surplus, self.takers(skew).collect(), moves_internal)
    }

    /// Reports the broker that is furthest above its share of the data, if moves can remove half of its surplus. A disk over
    /// the limit has its own finding.
    fn disk_skew(&self, loads: &[Load]) -> Option<Finding> {
        let Load { broker, disk, .. } =
            *loads.iter().filter(|it| it.is_surplus_large()).max_by_key(|it| it.disk.level(0))?;
        let is_full = self.ledger.room(broker, self.ledger.preferred_percent()).is_some_and(|room| room < 0);
        let room = |id| loads.iter().find(|it| it.broker == id).map(|it| it.disk.share - it.disk.used);
        if disk.level(0) <= FAR_ABOVE
            || is_full
            || !self.sheds_bytes(broker, (disk.used - disk.share) / 2, &room, false)
        {
            return None;
        }
        let surplus = Share::of_wide(disk.used - disk.share, disk.share).part / 10_000;
        let message = format!("broker {broker} holds {surplus}% more data than an even share");
        Some(Finding::new(FindingCode::DiskSkew, Severity::Info, message).with_brokers([broker].into()))
    }

    /// Reports the brokers with under a quarter of their share of the replicas, and far below that of the bytes.
    fn underused(&self, portions: &[Portion], loads: &[Load]) -> Option<Finding> {
        let has_rules = !self.judge.eligibility().active_rules().is_empty();
        let lacks_pod = |id| has_rules && self.judge.broker(id).is_some_and(|broker| broker.pod.is_none());
        let is_underused = |it: &&Portion| {
            it.is_far_below()
                && !lacks_pod(it.broker)
                && self.doubts.against_leading(it.broker).is_none()
                && loads
                    .iter()
                    .find(|load| load.broker == it.broker)
                    .is_none_or(|load| load.disk.level(0) < FAR_BELOW)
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
