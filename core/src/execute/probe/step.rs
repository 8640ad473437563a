//! The probe as a gate on its own, for brokers that something else has restarted.

use alloc::{format, string::String, vec::Vec};
use serde::Serialize;

use super::{
    judge::probe_verdict,
    request::{ProbeSample, ProbeThresholds, ProbeVerdictRequest},
    topic::ProbeWork,
    verdict::{ProbeStatus, ProbeVerdict},
};
use crate::{
    cluster::{Broker, BrokerId},
    error::{Error, ErrorCode, are, named},
    execute::{StepStatus, observed::Observed},
    planning::ruled_cluster::RuledCluster,
    state::{Snapshot, missing},
};

/// Request for [`probe_step`].
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct ProbeRequest {
    /// The cluster as it is now. It needs the brokers, and the probe's topic if that exists.
    pub cluster: Snapshot,
    /// The current time in seconds.
    pub now: u64,
    /// When the run started, in seconds.
    pub started: u64,
    /// The recent samples.
    pub samples: Vec<ProbeSample>,
    /// The pods and rules. Pods with a rule have the new build.
    pub rules: Option<RuledCluster>,
    /// The brokers with the new build, in place of those pods.
    pub canaries: Option<Vec<BrokerId>>,
    /// The shortest time to probe a good build. Defaults to 60.
    pub duration_seconds: Option<u32>,
    /// The limits of the verdict.
    pub thresholds: ProbeThresholds,
}

impl ProbeRequest {
    /// Creates the request for the first step, with the default options.
    #[must_use]
    pub fn new(cluster: Snapshot, now: u64) -> Self {
        Self {
            cluster,
            now,
            started: now,
            samples: Vec::new(),
            rules: None,
            canaries: None,
            duration_seconds: None,
            thresholds: ProbeThresholds::default(),
        }
    }
}

/// The next step of a probe.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ProbeStep {
    /// `running`, `done` if the build is good, or `stopped` if it is bad or the evidence stays inconclusive.
    pub status: StepStatus,
    /// What is happening, or the result.
    pub message: String,
    /// The seconds left of the duration, or `None` once it is over.
    pub seconds_left: Option<u32>,
    /// What the driver must do to collect samples.
    pub probing: ProbeWork,
    /// The verdict on the samples so far.
    pub evidence: ProbeVerdict,
}

/// Returns the next step of comparing the canary brokers with the others.
///
/// A bad verdict ends the run at once. An inconclusive one extends it by at most `probing.history_seconds`.
///
/// # Errors
/// Returns `INVALID_REQUEST` if the snapshot has no brokers, or unless some brokers are canaries and some are not.
pub fn probe_step(request: &ProbeRequest) -> Result<ProbeStep, Error> {
    let observed = Observed::new(&request.cluster)?;
    // Before Kafka 4.0, a snapshot omits a stopped broker, which only the labels then show.
    let labels = request.rules.iter().flat_map(|rules| rules.cluster.brokers());
    let brokers: Vec<&Broker> = labels.chain(observed.brokers).collect();
    let canaries = canaries(request, &brokers.iter().map(|broker| broker.id).collect::<Vec<_>>())?;
    let pod_of = |id| brokers.iter().find(|broker| broker.id == id)?.pod.as_deref();
    let probing = ProbeWork::new(&request.cluster, &observed, &request.thresholds, pod_of, |_| true);
    let history = u64::from(probing.history_seconds);
    let oldest = request.now.saturating_sub(history).saturating_mul(1000);
    let samples = request.samples.iter().filter(|sample| sample.at_millis >= oldest).cloned().collect();
    let evidence = probe_verdict(&ProbeVerdictRequest {
        now_millis: Some(request.now.saturating_mul(1000)),
        thresholds: request.thresholds,
        ..ProbeVerdictRequest::new(samples, canaries.clone())
    });
    let end = request.started.saturating_add(request.duration_seconds.unwrap_or(60).into());
    let down: Vec<BrokerId> = canaries.iter().copied().filter(|id| !observed.is_live(*id)).collect();
    let obstacle = if down.is_empty() {
        (evidence.status != ProbeStatus::Good).then(|| evidence.message.clone())
    } else {
        Some(format!("{} {} down", named(&down), are(down.len())))
    };
    let (status, message) = match obstacle {
        _ if evidence.status == ProbeStatus::Bad => (StepStatus::Stopped, evidence.message.clone()),
        _ if request.now < end => (StepStatus::Running, format!("probing {}", named(&canaries))),
        None => (StepStatus::Done, evidence.message.clone()),
        Some(obstacle) if request.now - end >= history || !down.is_empty() => (StepStatus::Stopped, obstacle),
        Some(_) => (StepStatus::Running, "waiting for a conclusive verdict".into()),
    };
    let seconds_left = end.checked_sub(request.now).and_then(|left| left.try_into().ok());
    Ok(ProbeStep { status, message, seconds_left, probing, evidence })
}

fn canaries(request: &ProbeRequest, known: &[BrokerId]) -> Result<Vec<BrokerId>, Error> {
    let mut ids = match (&request.canaries, &request.rules) {
        (Some(ids), _) => ids.clone(),
        (None, Some(rules)) => rules.judged(|judge| Ok(judge.isolated_brokers()))?,
        (None, None) => Vec::new(),
    };
    ids.sort_unstable();
    ids.dedup();
    let unknown = missing(&ids, known);
    if ids.is_empty() {
        Err(invalid(
            "no broker is a canary; give the pods and the canary rule, or the brokers with the new build",
        ))
    } else if !unknown.is_empty() {
        Err(invalid(&format!("{} {} not in the cluster", named(&unknown), are(unknown.len()))))
    } else if missing(known, &ids).is_empty() {
        Err(invalid("every broker is a canary, so there is no old build to compare with"))
    } else {
        Ok(ids)
    }
}

fn invalid(what: &str) -> Error {
    Error::new(ErrorCode::InvalidRequest, format_args!("canaries: {what}")).with_field("canaries")
}
