//! Checks that a deployment can run to its end, and creates its journal.

use alloc::{format, string::String, vec::Vec};
use xxhash_rust::xxh3::xxh3_64;

use super::{
    journal::{DeployJournal, Deployment, Member, MemberState, Stage},
    request::DeployRequest,
    result::DeployStep,
    signs::{doubt, order},
};
use crate::{
    analysis::{
        AuditOptions, Finding, FindingCode, InputFindings, Judge, Rollout, Severity, audit, brokers_by_pod,
        ignored_rules, unknown_name,
    },
    error::{Error, are, count_of, named},
    execute::{StepStatus, journal::VERSION, observed::Observed},
};

pub(super) fn digest(build: &str) -> String {
    format!("{:016x}", xxh3_64(build.as_bytes()))
}

pub(super) fn begin(request: &DeployRequest, observed: &Observed<'_>) -> Result<DeployStep, Error> {
    let ruled = observed.labelled(request.rules.as_ref())?;
    ruled.judged(|judge| {
        let mut rollout = order(request, observed, judge, request.pod_order.clone())?;
        let mut brokers = members(request, judge, &rollout);
        // The brokers of a failed deployment keep its build, so an undo has to include them.
        let failed = request.journal.as_ref().map(|journal| &journal.0).filter(|earlier| {
            earlier.stage == Stage::Failed && earlier.cluster_id == request.cluster.cluster_id
        });
        let touched = failed.map(|earlier| earlier.ids(|member| member.touched)).unwrap_or_default();
        for member in &mut brokers {
            member.touched = touched.binary_search(&member.id).is_ok();
        }
        let mut findings = core::mem::take(&mut rollout.findings);
        if !rollout.waiting.is_empty() {
            // Half a deployment is worse than none.
            for finding in &mut findings {
                finding.severity = Severity::Error;
            }
        }
        findings.extend(risks(request, observed, judge, &brokers, rollout.waiting.is_empty())?);
        InputFindings::take(&mut Vec::new(), &ruled.cluster).add_to(&mut findings);
        let deployment = Deployment {
            podstripe_deploy: VERSION,
            cluster_id: request.cluster.cluster_id.clone(),
            build: digest(&request.build),
            stage: Stage::Gate,
            since: request.now,
            agreeing: 0,
            checked: None,
            promoted: !brokers.iter().any(|member| member.canary),
            undoing: None,
            baseline: observed.health(),
            brokers,
        };
        let count = count_of("broker", deployment.ids(|member| member.state == MemberState::Pending).len());
        let canaries = deployment.ids(|member| member.canary);
        let message = if canaries.is_empty() {
            format!("restart {count}")
        } else {
            format!(
                "restart {count}, and watch {} for {} s before the others",
                named(&canaries),
                request.soak()
            )
        };
        let step = DeployStep::checked(message, findings);
        let remaining = deployment.ids(|_| true);
        let journal = (step.status == StepStatus::Confirm).then_some(DeployJournal(deployment));
        Ok(DeployStep { steps: rollout.steps, remaining, journal, ..step })
    })
}

fn members(request: &DeployRequest, judge: &Judge<'_>, rollout: &Rollout) -> Vec<Member> {
    let rules = judge.eligibility().active_rules();
    let is_canary = |pod: &String| match rules {
        [] => request.pod_order.first() == Some(pod),
        _ => rules.iter().any(|rule| rule.pod == *pod),
    };
    let live = rollout.steps.iter().flat_map(|step| &step.brokers).map(|id| (*id, MemberState::Pending));
    let others = rollout.down.iter().chain(rollout.waiting.iter().map(|waiting| &waiting.broker));
    let member = |(id, state)| {
        let pod = judge.broker(id).and_then(|broker| broker.pod.clone());
        let canary = state == MemberState::Pending && pod.as_ref().is_some_and(is_canary);
        Member { id, pod, canary, touched: false, state, witness: None }
    };
    let mut members: Vec<Member> =
        live.chain(others.map(|id| (*id, MemberState::Skipped))).map(member).collect();
    members.sort_by_key(|member| !member.canary);
    members
}

fn risks(
    request: &DeployRequest,
    observed: &Observed<'_>,
    judge: &Judge<'_>,
    members: &[Member],
    is_complete: bool,
) -> Result<Vec<Finding>, Error> {
    let mut findings = Vec::new();
    ignored_rules(judge, &mut findings);
    let mut add = |code, severity, message: String| findings.push(Finding::new(code, severity, message));
    let pods = brokers_by_pod(judge.cluster().brokers());
    for name in request.pod_order.iter().filter(|name| !pods.iter().any(|pod| pod.name == Some(name))) {
        add(FindingCode::UnknownPod, Severity::Error, unknown_name("pod", name, &pods));
    }
    if let Some(doubt) = doubt(request, observed) {
        let message = format!(
            "{doubt}, so no restart is known to be safe; check the brokers and this user's permissions"
        );
        add(FindingCode::PartialView, Severity::Error, message);
    }
    let down: Vec<_> = members.iter().map(|member| member.id).filter(|id| !observed.is_live(*id)).collect();
    if !down.is_empty() {
        let message = format!("{} {} down and will keep the old build", named(&down), are(down.len()));
        add(FindingCode::OfflineBroker, Severity::Warning, message);
    }
    let is_canary = |id: &i32| members.iter().any(|member| member.canary && member.id == *id);
    let wants_soak = request.soak_seconds.is_some() || request.has_check;
    let severity = if wants_soak { Severity::Error } else { Severity::Warning };
    if !members.iter().any(|member| member.canary) {
        if is_complete {
            let message = "there is no canary pod, so the build is not watched before it reaches every broker; give the \
                           pods and the canary rule";
            add(FindingCode::CanaryNotDeployed, severity, message.into());
        }
    } else if !observed.partitions().any(|(_, now)| now.replicas.first().is_some_and(is_canary)) {
        let message = "the canary pod leads no partition, so the soak sees no client traffic; isolate some topics first";
        add(FindingCode::NoIsolatedPartition, Severity::Warning, message.into());
    }
    let violations = audit(observed.state, judge, AuditOptions::default())?.isolation.violations;
    if violations > 0 {
        let message = format!(
            "the isolation rules are broken by {}, so a bad build can reach more than the canary partitions; run \
             isolate first",
            count_of("partition", violations)
        );
        add(FindingCode::IsolationBroken, Severity::Warning, message);
    }
    Ok(findings)
}
