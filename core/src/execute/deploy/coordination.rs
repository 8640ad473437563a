//! What a driver needs before it may restart a broker: the probe, and the rule topic through which other runs see it.

use alloc::{format, vec::Vec};

use super::{request::DeployRequest, result::DeployStep};
use crate::{
    analysis::{Finding, FindingCode, Severity, canary_brokers},
    error::Error,
    execute::{RuleTopicSetup, StepStatus, observed::Observed},
    placement::RULE_TOPIC,
};

/// Returns an error for each of them that the driver lacks.
pub(super) fn missing_safeguards(request: &DeployRequest) -> Vec<Finding> {
    let probe = request.probe_problem.as_ref().map(|problem| {
        let message = format!("cannot probe, so a build that fails clients could pass: {problem}");
        Finding::new(FindingCode::ProbeUnavailable, Severity::Error, message)
    });
    let lease = request.rule_topic_problem.as_ref().map(|problem| {
        let message = format!("other runs would see neither this deployment nor its suspects: {problem}");
        Finding::new(FindingCode::LeaseUnavailable, Severity::Error, message)
    });
    probe.into_iter().chain(lease).collect()
}

/// Adds the rule topic to a driver's first step, if that has to create it. A repair waits for no topic.
pub(super) fn with_rule_topic(
    mut step: DeployStep,
    request: &DeployRequest,
    observed: &Observed<'_>,
) -> Result<DeployStep, Error> {
    let is_repair = request.cancel || step.is_undoing;
    if !request.first || !request.creates_rule_topic || step.status.is_final() || is_repair {
        return Ok(step);
    }
    step.rule_topic = observed.labelled(request.rules.as_ref())?.judged(|judge| {
        RuleTopicSetup::for_run(observed.state, judge, &canary_brokers(judge, Some(&request.pod_order)))
    })?;
    let is_new = step.status == StepStatus::Confirm && !step.awaits_promotion;
    if is_new && observed.partitions().any(|(_, now)| now.is_moving()) {
        let message = format_args!(
            "a reassignment is in progress, and whoever runs it holds no lease, because the cluster has no topic \
             {RULE_TOPIC} yet; wait until it has finished"
        );
        let finding = Finding::new(FindingCode::LeaseUnavailable, Severity::Error, message);
        return Ok(DeployStep::checked(step.message, [finding].into()));
    }
    if let Some(setup) = step.rule_topic.as_ref().filter(|_| step.status == StepStatus::Confirm) {
        step.message = format!("{}; {}, so that other runs see this one", step.message, setup.describe());
    }
    Ok(step)
}
