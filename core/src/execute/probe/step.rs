//! The probe as a gate on its own, for brokers that something else has restarted.

use alloc::{
    format,
    string::{String, ToString as _},
    vec::Vec,
};
use serde::Serialize;

use super::{
    comparison::{Compared, compare},
    coordinators::feature_targets,
    memory::{Memory, ProbeMemory},
    status::ProbeStatus,
    step_request::ProbeRequest,
    topic::ProbeWork,
    traffic::{baseline::TrafficBaseline, plan::TrafficWork},
    trial::{Builds, Phase, Trial},
    verdict::ProbeVerdict,
};
use crate::{
    cluster::{Broker, BrokerId},
    error::{Error, ErrorCode, are, count_of, named},
    execute::{BrokerComparison, InspectionWork, StepStatus, observed::Observed},
    state::missing,
};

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
    /// The offsets that the driver must read, or `None` if the traffic is not watched.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub watching: Option<TrafficWork>,
    /// What to pass to the next step.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub memory: Option<ProbeMemory>,
    /// In the last step of a run that measures the baseline, the text to store.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub baseline: Option<TrafficBaseline>,
    /// What the driver must read from the brokers themselves, or `None` if it should read nothing.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub inspecting: Option<InspectionWork>,
    /// How the canary brokers differ from the baseline, or `None` if they are not inspected.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub comparison: Option<BrokerComparison>,
}

/// Returns the next step of comparing the canary brokers with the others.
///
/// A bad verdict ends the run at once. An inconclusive one extends it by at most `probing.history_seconds`.
///
/// # Errors
/// Returns `INVALID_REQUEST` if the snapshot has no brokers, unless some brokers are canaries and some are not, or if
/// the baseline belongs to another cluster.
pub fn probe_step(request: &ProbeRequest) -> Result<ProbeStep, Error> {
    let observed = Observed::new(&request.cluster, &request.topic_overrides)?;
    // Before Kafka 4.0, a snapshot omits a stopped broker, which only the labels then show.
    let labels = request.rules.iter().flat_map(|rules| rules.cluster.brokers());
    let brokers: Vec<&Broker> = labels.chain(observed.brokers).collect();
    let canaries = canaries(request, &brokers.iter().map(|broker| broker.id).collect::<Vec<_>>())?;
    let pod_of = |id| brokers.iter().find(|broker| broker.id == id)?.pod.as_deref();
    let is_old = |id| canaries.binary_search(&id).is_err();
    let group_of = |id| (pod_of(id), is_old(id));
    let mut probing =
        ProbeWork::new(&request.cluster, &observed, &request.thresholds, group_of, None, |_| true);
    if request.tests_features {
        let ids = probing.targets.iter().map(|target| target.broker);
        probing.features =
            feature_targets(&observed, ids, is_old, |id| !is_old(id), &request.started.to_string());
    }
    let mut memory = Memory::resume(request.memory.as_ref());
    let new = if request.measures_baseline { &[] } else { canaries.as_slice() };
    let builds =
        Builds { phase: Phase::Probe, ..Builds::since(request.started.saturating_mul(1000), new, None) };
    let (now, limits) = (request.now.saturating_mul(1000), &request.thresholds);
    let trial = Trial { builds: &builds, now, limits, disregarded: &request.disregard };
    let history = u64::from(probing.history_seconds);
    let oldest = request.now.saturating_sub(history).saturating_mul(1000);
    let samples = request.samples.iter().filter(|sample| sample.at_millis >= oldest).collect();
    let mut evidence = trial.probe(Some(samples), &probing.features, &mut memory);
    let watching = watch(request, &observed, trial, &canaries, &mut memory)?;
    let Compared { work: inspecting, report: comparison, holds, missing: unread } =
        compare(request, &observed, &canaries, &mut memory);
    if request.measures_baseline {
        let (status, message, baseline) = measured(request, unread, &mut memory);
        let memory = Some(ProbeMemory(memory));
        return Ok(ProbeStep {
            status,
            message,
            seconds_left: None,
            probing,
            evidence,
            watching,
            memory,
            baseline,
            inspecting,
            comparison,
        });
    }
    if watching.is_some() {
        evidence.add_traffic(trial.traffic(&memory, memory.baseline.as_ref()));
    }
    evidence.add_holds(&holds);
    let end = request.started.saturating_add(request.duration_seconds.unwrap_or(60).into());
    let down: Vec<BrokerId> = canaries.iter().copied().filter(|id| !observed.is_live(*id)).collect();
    let obstacle = if down.is_empty() {
        (evidence.status != ProbeStatus::Good).then(|| evidence.message.clone()).or(unread)
    } else {
        Some(format!("{} {} down", named(&down), are(down.len())))
    };
    let (status, message) = match obstacle {
        _ if evidence.status == ProbeStatus::Bad => (StepStatus::Stopped, evidence.message.clone()),
        _ if request.now < end => (StepStatus::Running, format!("probing {}", named(&canaries))),
        None => (StepStatus::Done, evidence.message.clone()),
        Some(obstacle) if request.now - end >= history || !down.is_empty() || !holds.is_empty() => {
            (StepStatus::Stopped, obstacle)
        }
        Some(_) => (StepStatus::Running, "waiting for a conclusive verdict".into()),
    };
    let seconds_left = end.checked_sub(request.now).and_then(|left| left.try_into().ok());
    let memory = Some(ProbeMemory(memory));
    Ok(ProbeStep {
        status,
        message,
        seconds_left,
        probing,
        evidence,
        watching,
        memory,
        baseline: None,
        inspecting,
        comparison,
    })
}

/// Takes the new readings, and returns the next ones to make.
fn watch(
    request: &ProbeRequest,
    observed: &Observed<'_>,
    trial: Trial<'_>,
    canaries: &[BrokerId],
    memory: &mut Memory,
) -> Result<Option<TrafficWork>, Error> {
    if let Some(TrafficBaseline(given)) = request.baseline.as_ref().filter(|_| memory.baseline.is_none()) {
        if let Some(finding) = observed.other_cluster("baseline", given.cluster_id.as_deref()) {
            let message = format_args!("baseline: {}", finding.message);
            return Err(Error::new(ErrorCode::InvalidRequest, message).with_field("baseline"));
        }
        memory.baseline = Some(given.clone().upgraded());
    }
    Ok((request.watches_traffic || request.measures_baseline || memory.baseline.is_some()).then(|| {
        memory.traffic.take(&request.offsets, &mut memory.baseline, trial, !request.measures_baseline);
        let is_canary = |id: &BrokerId| canaries.binary_search(id).is_ok();
        memory
            .traffic
            .plan(observed, memory.baseline.as_ref(), &|_, now| now.replicas.first().is_some_and(is_canary))
    }))
}

/// Returns the status, the message and the result of a run that measures the baseline. `unread` is what the
/// inspection has not read yet.
fn measured(
    request: &ProbeRequest,
    unread: Option<String>,
    memory: &mut Memory,
) -> (StepStatus, String, Option<TrafficBaseline>) {
    let limits = &request.thresholds;
    let limit = u64::from(limits.baseline_seconds) + u64::from(limits.history_seconds());
    match memory.baseline.take_if(|_| unread.is_none()) {
        Some(mut baseline) => {
            baseline.history = memory.history.take();
            baseline.cluster_id.clone_from(&request.cluster.cluster_id);
            let ((topics, busy), seconds) =
                (baseline.count_topics(), baseline.millis.saturating_add(500) / 1000);
            let message = format!(
                "measured {} for {seconds} s, {busy} busy enough to be judged",
                count_of("topic", topics)
            );
            (StepStatus::Done, message, Some(TrafficBaseline(baseline)))
        }
        None if request.now.saturating_sub(request.started) < limit => {
            (StepStatus::Running, "measuring the applications' traffic".into(), None)
        }
        None => {
            let what = unread.unwrap_or_else(|| "the offsets could not be read".into());
            (StepStatus::Stopped, format!("{what} within {limit} s"), None)
        }
    }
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
    let published = request.cluster.settings.published.as_ref();
    if let Some(problem) = published.and_then(|it| it.problem.as_ref()).filter(|_| ids.is_empty()) {
        Err(invalid(&format!(
            "the cluster's rule is unknown, so name the brokers with the new build: {problem}"
        )))
    } else if ids.is_empty() {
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
