//! Records the brokers that a run retires, demotes or returns to service, and says what is left for the operator.

use alloc::{format, string::String, vec::Vec};

use super::{request::ApplyRequest, result::ApplyStep};
use crate::{
    analysis::{Finding, FindingCode, KafkaVersion, Severity, incomplete_drain},
    cluster::BrokerId,
    error::{are, named},
    execute::{RuleRecord, StepStatus, mark_records, observed::Observed},
    state::{CORDONED_LOG_DIRS, Marks, PlanGoal, broker_list_text, ids_where, takes_replicas},
};

/// The first release in which log directories can be cordoned (KIP-1066).
const CORDONS: KafkaVersion = KafkaVersion::new(4, 3);

/// Returns the records that bring the rule topic in line with a goal.
pub(super) fn records(observed: &Observed<'_>, goal: &PlanGoal) -> Vec<RuleRecord> {
    let Some(published) = &observed.snapshot.settings.published else { return Vec::new() };
    mark_records(published, &published.marks().after(goal))
}

/// Adds what a finished run has left to do.
pub(super) fn with_follow_up(
    mut step: ApplyStep,
    request: &ApplyRequest,
    observed: &Observed<'_>,
    goal: &PlanGoal,
) -> ApplyStep {
    if step.status != StepStatus::Done || goal.is_none() {
        return step;
    }
    let mut findings = core::mem::take(&mut step.findings);
    let severity = if goal.partial { Severity::Info } else { Severity::Warning };
    if let Some(finding) = incomplete_drain(goal.retires(), &[], observed.state, severity) {
        step.message = format!("{}, but replicas remain on {}", step.message, named(&finding.brokers));
        findings.push(finding);
    } else {
        findings.extend(cordon(observed, goal.retires()));
    }
    findings.extend(unrecorded(&observed.marks(request.rules.as_ref()), goal));
    step.with_findings(findings, None)
}

/// Says how to record a goal that neither the rule topic nor the settings reflect.
fn unrecorded(known: &Marks, goal: &PlanGoal) -> Vec<Finding> {
    let wanted = known.after(goal);
    let new = wanted.without(known);
    let mut findings = Vec::new();
    let mut add = |ids: Vec<BrokerId>, message: String| {
        if !ids.is_empty() {
            findings
                .push(Finding::new(FindingCode::GoalNotRecorded, Severity::Info, message).with_brokers(ids));
        }
    };
    for (state, ids, all) in
        [("retiring", new.retiring, &wanted.retiring), ("demoted", new.demoted, &wanted.demoted)]
    {
        let message = format!(
            "later plans do not know that {} {} {state}; run podstripe publish --{state} {}, or set {state} = [{}] in \
             podstripe.toml",
            named(&ids),
            are(ids.len()),
            broker_list_text(&ids),
            broker_list_text(all)
        );
        add(ids, message);
    }
    let mut outdated = goal.restores.clone();
    outdated.retain(|id| known.is_retiring(*id) || known.can_restore(*id) && !wanted.can_restore(*id));
    let message = format!("remove {} from the settings retiring and demoted", named(&outdated));
    add(outdated, message);
    findings
}

/// Says how to keep Kafka's own placer off the emptied brokers, if the release can do that.
fn cordon(observed: &Observed<'_>, emptied: &[BrokerId]) -> Option<Finding> {
    let ids = ids_where(observed.brokers, |broker| emptied.contains(&broker.id) && takes_replicas(broker));
    let message = format!(
        "Kafka still places new topics on {}; to prevent that, run kafka-configs.sh --bootstrap-server HOST:PORT --alter \
         --entity-type brokers --entity-name {} --add-config '{CORDONED_LOG_DIRS}=*'{}",
        named(&ids),
        ids.first()?,
        if ids.len() > 1 { ", and repeat it for the others" } else { "" }
    );
    (observed.snapshot.kafka_version.is_some() && observed.version >= CORDONS)
        .then(|| Finding::new(FindingCode::BrokerNotCordoned, Severity::Info, message).with_brokers(ids))
}
