//! Applies the probe to a deployment: which samples describe which build, and when they are enough to go on.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};

use super::{
    journal::{Deployment, Member},
    request::DeployRequest,
    turn::Turn,
};
use crate::{
    cluster::BrokerId,
    execute::{
        ProbeOutcome, ProbeReason, ProbeSample, ProbeStatus, ProbeVerdict, ProbeVerdictRequest, ProbeWork,
        ProbedBroker, observed::Observed, probe_verdict,
    },
};

/// How long after a snapshot shows a new leader that broker may still reject requests.
const METADATA_LAG_SECONDS: u64 = 2;

/// Returns the driver's work, or `None` if it should not probe.
pub(super) fn probing(
    request: &DeployRequest,
    observed: &Observed<'_>,
    deployment: &Deployment,
) -> Option<ProbeWork> {
    let pods: BTreeMap<BrokerId, Option<&str>> =
        deployment.brokers.iter().map(|member| (member.id, member.pod.as_deref())).collect();
    let pod_of = |id| pods.get(&id).copied().flatten();
    (request.has_probe && deployment.undoing.is_none()).then(|| {
        ProbeWork::new(&request.cluster, observed, &request.thresholds, pod_of, |id| pods.contains_key(&id))
    })
}

/// Returns whether a broker cannot get a partition of the probe's topic.
pub(super) fn is_unprobed(observed: &Observed<'_>, id: BrokerId) -> bool {
    observed.brokers.iter().any(|broker| broker.id == id && broker.cordoned)
}

/// Returns the verdict on the brokers that have the new build, or `None` if there are none.
pub(super) fn assess(
    request: &DeployRequest,
    observed: &Observed<'_>,
    deployment: &mut Deployment,
    work: &ProbeWork,
) -> Option<ProbeVerdict> {
    for member in deployment.brokers.iter_mut().filter(|member| member.has_new_build()) {
        if member.serving_since.is_none() && work.target(member.id).is_some_and(|target| target.leads) {
            member.serving_since = Some(request.now.saturating_add(METADATA_LAG_SECONDS));
        }
    }
    let canaries = deployment.ids(|member| member.has_new_build() && !is_unprobed(observed, member.id));
    if canaries.is_empty() {
        return None;
    }
    let oldest = request.now.saturating_sub(work.history_seconds.into());
    let counts_from = |member: &Member| match member.serving_since {
        _ if !member.touched => Some((member.id, oldest)),
        since => since.filter(|_| member.has_new_build()).map(|since| (member.id, since.max(oldest))),
    };
    let counts_from: BTreeMap<BrokerId, u64> = deployment.brokers.iter().filter_map(counts_from).collect();
    let calm = if deployment.is_restarting() { u64::MAX } else { deployment.calm_since.unwrap_or(0) };
    let counted = |sample: &ProbeSample| {
        let second = sample.at_millis / 1000;
        counts_from.get(&sample.broker).filter(|from| second >= **from)?;
        // A restart delays the writes of its peers, and moves its load to them.
        match sample.outcome {
            ProbeOutcome::Timeout if second <= calm => None,
            ProbeOutcome::Ok if second <= calm => {
                Some(ProbeSample { latency_millis: None, ..sample.clone() })
            }
            _ => Some(sample.clone()),
        }
    };
    Some(probe_verdict(&ProbeVerdictRequest {
        stable: Some(
            deployment.ids(|it| !it.touched && observed.is_live(it.id) && work.target(it.id).is_some()),
        ),
        now_millis: Some(request.now.saturating_mul(1000)),
        thresholds: request.thresholds,
        ..ProbeVerdictRequest::new(request.samples.iter().filter_map(counted).collect(), canaries)
    }))
}

/// Returns a broker whose samples do not yet allow the next restart.
///
/// Latency is awaited in the canary pod only. After that, a restart does not wait for a warm-up.
pub(super) fn missing_evidence<'t>(turn: &Turn<'t, '_>) -> Option<&'t ProbedBroker> {
    let is_serving = |reason| matches!(reason, ProbeReason::WarmingUp | ProbeReason::NoBaseline);
    let is_enough = |it: &ProbedBroker| {
        it.status == ProbeStatus::Good || turn.deployment.promoted && is_serving(it.reason)
    };
    turn.evidence?.brokers.iter().find(|broker| !is_enough(broker))
}

/// Before the first restart, explains which broker the probe does not work on. That would be blamed on the build.
pub(super) fn missing_baseline(turn: &Turn<'_, '_>) -> Option<String> {
    if turn.probing.is_none() || turn.deployment.brokers.iter().any(|member| member.touched) {
        return None;
    }
    let expected = |id| turn.observed.is_live(id) && !is_unprobed(turn.observed, id);
    let ids: Vec<BrokerId> = turn.deployment.ids(|member| member.is_pending() && expected(member.id));
    let latest = |id: BrokerId| {
        turn.request.samples.iter().filter(|sample| sample.broker == id).max_by_key(|sample| sample.at_millis)
    };
    ids.into_iter().find_map(|id| match latest(id) {
        None => Some("starting the probe".into()),
        Some(sample) if sample.outcome == ProbeOutcome::Ok => None,
        Some(sample) => {
            let detail = sample.detail.as_ref().map(|detail| format!(" ({detail})")).unwrap_or_default();
            Some(format!("the probe fails on broker {id} before any restart{detail}"))
        }
    })
}
