//! Avoids brokers without a pod, and reports the isolation that they make ineffective.
//!
//! Such a broker belongs to every pod, so its replicas satisfy every rule and `isolate` leaves them where they are.

use alloc::{collections::BTreeSet, format, vec::Vec};

use crate::{
    analysis::{Finding, FindingCode, Judge, Severity},
    cluster::BrokerId,
    error::{Error, count_of, named},
    state::{ClusterState, Plan, PlanEntry},
};

/// Returns the brokers without a pod, if there is a rule and every partition may also use brokers that have one.
pub(super) fn avoidable(judge: &Judge<'_>) -> Vec<BrokerId> {
    let has_pod = |id: &BrokerId| judge.broker(*id).is_some_and(|broker| broker.pod.is_some());
    let has_choice = !judge.eligibility().active_rules().is_empty()
        && judge.all_members().all(|set| set.ids().iter().any(has_pod));
    judge.index().ids().iter().copied().filter(|id| has_choice && !has_pod(id)).collect()
}

/// Returns a finding if some live brokers have a pod and others do not. `rebalance` moves nothing between the two.
pub(super) fn podless_bystanders(judge: &Judge<'_>) -> Option<Finding> {
    let live = judge.index().ids().iter().copied().filter(|id| judge.takes_replicas(*id));
    let (brokers, others): (Vec<_>, Vec<_>) =
        live.partition(|id| judge.broker(*id).is_some_and(|broker| broker.pod.is_none()));
    let message = format!(
        "no pod is set for {}, and replicas move only within a pod. Set it, and plan again",
        named(&brokers)
    );
    (!brokers.is_empty() && !others.is_empty())
        .then(|| Finding::new(FindingCode::PodlessBrokers, Severity::Info, message).with_brokers(brokers))
}

/// Returns a finding if isolated partitions have replicas on brokers without a pod after a sorted plan.
pub(super) fn podless_replicas(
    judge: &Judge<'_>,
    current: &ClusterState,
    plan: &Plan,
) -> Result<Option<Finding>, Error> {
    let is_podless = |id: &BrokerId| judge.broker(*id).is_some_and(|broker| broker.pod.is_none());
    if !judge.index().ids().iter().any(is_podless) {
        return Ok(None);
    }
    let (mut brokers, mut isolated, mut outside) = (BTreeSet::new(), 0_u64, 0_u64);
    for topic in &current.topics {
        for now in &topic.partitions {
            if !judge.confines(judge.set_for(&topic.name, now.partition)?) {
                continue;
            }
            let planned = plan.entries.binary_search_by_key(&(&*topic.name, now.partition), PlanEntry::key);
            let target = now.target();
            let replicas =
                planned.ok().and_then(|at| plan.entries.get(at)).map_or(&*target, |row| &row.replicas);
            isolated += 1;
            outside += u64::from(replicas.iter().any(is_podless));
            brokers.extend(replicas.iter().copied().filter(is_podless));
        }
    }
    let brokers: Vec<_> = brokers.into_iter().collect();
    Ok((outside > 0).then(|| {
        let message = format!(
            "isolation is incomplete for {outside} of {}: a broker without a pod belongs to every pod. Set the pod \
             of {}",
            count_of("isolated partition", isolated),
            named(&brokers)
        );
        Finding::new(FindingCode::PodlessBrokers, Severity::Warning, message).with_brokers(brokers)
    }))
}
