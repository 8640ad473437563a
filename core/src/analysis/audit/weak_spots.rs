//! Findings about a cluster that is healthy now, but not ready for a restart or a deployment.

use alloc::{format, vec::Vec};

use crate::{
    analysis::{Finding, FindingCode, Judge, Ledger, Severity, Share},
    cluster::BrokerId,
    error::named,
    state::TopicState,
    value::brief,
};

/// A pod is idle below this percentage of the replicas that another broker has.
pub(crate) const IDLE_PERCENT: u64 = 5;

/// Reports the brokers that have no room for what their replicas have yet to copy.
pub(super) fn overflowing(judge: &Judge<'_>, ledger: &Ledger) -> Option<Finding> {
    let mut ids: Vec<BrokerId> = judge.index().ids().into();
    ids.retain(|id| ledger.room(*id, 100).is_some_and(|room| room < 0));
    let message = format!("the copies in progress do not fit on {}; cancel them, or free space", named(&ids));
    (!ids.is_empty())
        .then(|| Finding::new(FindingCode::DiskNearlyFull, Severity::Error, message).with_brokers(ids))
}

/// Reports a topic that has partitions with one replica, if the cluster has a broker for another.
pub(super) fn unreplicated(topic: &TopicState, judge: &Judge<'_>) -> Option<Finding> {
    let name = &topic.name;
    let message =
        format!("{name}: the replication factor is 1, so a partition is offline while its broker is down");
    (judge.index().ids().len() > 1 && !topic.marked_for_deletion)
        .then(|| Finding::new(FindingCode::UnreplicatedTopic, Severity::Info, message).with_topic(name))
}

/// Reports the pods with too few replicas to test a build. `replicas` has the count of each eligible set.
pub(super) fn idle_pods(judge: &Judge<'_>, replicas: &[u64]) -> Vec<Finding> {
    let mut sets = judge.eligibility().sets().iter().zip(replicas);
    let Some((others, elsewhere)) = sets.next().filter(|_| !judge.eligibility().is_vacuous()) else {
        return Vec::new();
    };
    let others = others.brokers.len() as u64;
    let idle = sets.filter_map(|(set, inside)| {
        let load = Share { part: inside * others, whole: elsewhere * set.brokers.len() as u64 };
        // In a smaller cluster, the threshold would be less than one replica.
        let is_large = elsewhere * IDLE_PERCENT >= others * 100;
        let pod = set.pod.as_deref().filter(|_| is_large && load.part * 100 < load.whole * IDLE_PERCENT)?;
        let message = format!(
            "a broker of pod {} has {}% of the replicas that another broker has, so a build meets little traffic there",
            brief(pod),
            load.percent()
        );
        Some(Finding::new(FindingCode::PodIdle, Severity::Info, message))
    });
    idle.collect()
}

/// Reports a topic with fewer replicas than its min ISR, on a release that does not cap min ISR at that number.
pub(super) fn rejects_all_writes(topic: &str, min_isr: u32, replicas: usize) -> Finding {
    let message = format!(
        "{topic}: min.insync.replicas is {min_isr} but the replication factor is only {replicas}, so this release of \
         Kafka rejects every write with acks=all"
    );
    Finding::new(FindingCode::MinIsrNeedsAllReplicas, Severity::Error, message).with_topic(topic)
}
