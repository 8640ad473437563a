//! Checks whether the canary brokers would contain a bad build.

use alloc::{format, vec::Vec};

use super::options::Safeguards;
use crate::{
    analysis::{Finding, FindingCode, Judge, QuorumReach, Severity, Share},
    cluster::BrokerId,
    error::{Error, count_of, named},
    state::{ClusterState, Quorum},
};

/// Returns the ways in which a bad build on `canaries`, which are sorted, reaches more than the canary partitions.
pub(super) fn containment(
    current: &ClusterState,
    judge: &Judge<'_>,
    canaries: &[BrokerId],
    safeguards: Safeguards<'_>,
) -> Result<Vec<Finding>, Error> {
    if let Some(canary) = safeguards.leader_canary {
        let mut findings = canary.findings(safeguards.max_exposure_percent);
        let broker = canary.broker;
        if let Some(mut finding) =
            safeguards.quorum.and_then(|it| quorum_in_pod(current, judge, &[broker], it))
        {
            finding.message = format!(
                "the controller quorum has no majority without broker {broker}, so a bad build there can stop the \
                 whole cluster; name another broker, or repair the other voters"
            );
            findings.push(finding);
        }
        return Ok(findings);
    }
    let is_canary = |id: BrokerId| canaries.binary_search(&id).is_ok();
    let (mut exposure, mut confined, mut violations) = (Share::default(), 0, 0_u64);
    for topic in &current.topics {
        for now in &topic.partitions {
            let set = judge.set_for(&topic.name, now.partition)?;
            confined += u64::from(judge.confines(set));
            violations += u64::from(!judge.misplaced(set, &now.replicas).is_empty());
            // Without a canary, the build reaches every broker unwatched.
            exposure.part += u64::from(canaries.is_empty() || now.replicas.iter().copied().any(is_canary));
            exposure.whole += 1;
        }
    }
    let reach = format!(
        "a bad build can reach {} of {} ({}%)",
        exposure.part,
        count_of("partition", exposure.whole),
        exposure.percent()
    );
    let mut findings = Vec::new();
    if violations > 0 {
        let message = format!(
            "the isolation rules are broken by {}, so {reach}, where the rules intend {confined}; run isolate first",
            count_of("partition", violations)
        );
        findings.push(Finding::new(FindingCode::IsolationBroken, Severity::Warning, message));
    }
    if let Some(limit) = safeguards.max_exposure_percent
        && exposure.part * 100 > exposure.whole * u64::from(limit)
    {
        let message = format!("{reach}, which is over the limit of {limit}%");
        findings.push(Finding::new(FindingCode::ExposureTooHigh, Severity::Error, message));
    }
    findings.extend(safeguards.quorum.and_then(|quorum| quorum_in_pod(current, judge, canaries, quorum)));
    Ok(findings)
}

/// Warns if the controller quorum has no majority without `canaries`, which are sorted.
pub(crate) fn quorum_in_pod(
    current: &ClusterState,
    judge: &Judge<'_>,
    canaries: &[BrokerId],
    quorum: &Quorum,
) -> Option<Finding> {
    let is_canary = |id: BrokerId| canaries.binary_search(&id).is_ok();
    let voters: Vec<BrokerId> = quorum.voters.iter().copied().filter(|id| is_canary(*id)).collect();
    if voters.is_empty() || QuorumReach::new(judge, current, quorum, is_canary).keeps_majority != Some(false)
    {
        return None;
    }
    let message = format!(
        "the controller quorum has no majority without {} of the canary pod, so a bad build can stop the whole \
         cluster; keep a majority of healthy voters outside the pod",
        named(&voters)
    );
    Some(Finding::new(FindingCode::QuorumInPod, Severity::Warning, message).with_brokers(voters))
}
