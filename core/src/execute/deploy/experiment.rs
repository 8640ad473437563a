//! Finds out whether the build has stopped an application, by taking the leadership away and giving it back.
//!
//! ```text
//!            a hold                it returns             it stops again
//! (none) ──────────> handed back ────────────> leading ──────────────────> the build is bad
//!    ^                                            │
//!    └──────────── it goes on running ────────────┘
//! ```
//!
//! While the application does not return, the hold stays.

use alloc::{format, vec::Vec};

use super::{
    deployment::Deployment,
    handed_back::Experiment,
    request::DeployRequest,
    state::{Position, Stage},
    trust::suspects,
};
use crate::execute::{
    ProbeReason, ProbeStatus, ProbeVerdict, TrafficProblem, probe::traffic::baseline::Measured,
};

/// The shortest time for which the brokers lead again. It is longer than a first contact, so that a fault with a varying
/// delay shows again.
const LEADING_SECONDS: u64 = 60;

fn is_same_application(left: &TrafficProblem, right: &TrafficProblem) -> bool {
    left.topic == right.topic && left.group == right.group
}

/// Returns the problems that the old build may cure. Evidence that is only awaited cannot come after a hand-back.
fn curable(evidence: &ProbeVerdict) -> impl Iterator<Item = &TrafficProblem> {
    let problems = evidence.traffic.iter().flat_map(|it| &it.problems);
    problems.filter(|it| it.reason == ProbeReason::Stopped || it.is_unreadable)
}

fn is_affected(subject: &TrafficProblem, baseline: &Measured, evidence: &ProbeVerdict) -> bool {
    baseline.flow(&subject.topic, subject.group.as_deref()).is_some_and(|it| it.stop.is_some())
        || curable(evidence).any(|it| is_same_application(it, subject))
}

/// Starts, advances or ends the experiment, and adds its result to the verdict.
pub(super) fn experiment(deployment: &mut Deployment, request: &DeployRequest, evidence: &mut ProbeVerdict) {
    let stored = deployment.state.replace_experiment(None);
    let now = request.now;
    let Some(baseline) = &deployment.traffic else { return };
    let mut it = stored.unwrap_or(Experiment {
        brokers: Vec::new(),
        subjects: Vec::new(),
        has_moved: false,
        leading_since: None,
    });
    it.subjects
        .retain(|own| !own.group.iter().chain([&own.topic]).any(|name| request.disregard.contains(name)));
    let is_affected = |subject: &&TrafficProblem| is_affected(subject, baseline, evidence);
    if let Some(subject) = it.subjects.iter().find(is_affected).filter(|_| !it.is_handed_back()) {
        let message = format!(
            "{}; that ended when its leadership was handed back, and happened again when it led once more",
            subject.message
        );
        return evidence.overrule(subject.broker, (ProbeStatus::Bad, subject.reason, message));
    }
    for problem in curable(evidence) {
        if !it.subjects.iter().any(|own| is_same_application(own, problem)) {
            it.subjects.push(problem.clone());
            it.leading_since = None;
        }
    }
    if it.subjects.is_empty() {
        return;
    }
    let has_passed = |subject: &TrafficProblem| {
        evidence.brokers.iter().any(|row| row.broker == subject.broker && row.status == ProbeStatus::Good)
    };
    if let Some(since) = it.leading_since {
        let has_outlived = |own: &TrafficProblem| {
            let flow = baseline.flow(&own.topic, own.group.as_deref());
            has_passed(own) && flow.is_none_or(|flow| flow.passed.contains(&own.broker))
        };
        if now.saturating_sub(since) >= LEADING_SECONDS && it.subjects.iter().all(has_outlived) {
            return;
        }
    } else {
        it.brokers = suspects(deployment, &it.subjects.iter().map(|own| own.broker).collect::<Vec<_>>());
        it.has_moved |= deployment.displaced().iter().any(|id| it.brokers.contains(id));
        // A new driver has no readings yet, and so knows of no missing offsets.
        let is_waiting = |own: &&TrafficProblem| is_affected(own) || own.is_unreadable && !has_passed(own);
        let waiting: Vec<TrafficProblem> = it.subjects.iter().filter(is_waiting).cloned().collect();
        if !waiting.is_empty() {
            evidence.keep_holding(waiting);
        } else if it.has_moved {
            it.leading_since = Some(now);
            // The time without leaders says nothing about the build, so a pause or a soak starts again.
            if deployment.state.stage() == Some(Stage::Settle)
                || deployment.state.position() == Some(Position::Soak)
            {
                deployment.reset_stage(now);
            }
        } else {
            return;
        }
    }
    deployment.state.replace_experiment(Some(it));
}
