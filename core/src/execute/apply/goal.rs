//! Records the brokers that a run retires, demotes or returns to service, and says what is left for the operator.

use alloc::{format, string::String, vec::Vec};

use super::{
    journal::{ApplyJournal, Run},
    request::ApplyRequest,
    result::ApplyStep,
};
use crate::{
    analysis::{Finding, FindingCode, KafkaVersion, Severity, incomplete_drain},
    cluster::BrokerId,
    error::{Error, are, named},
    execute::{ClusterAction, RuleTopicSetup, StepStatus, mark_records, observed::Observed},
    placement::RULE_TOPIC,
    planning::ruled_cluster::RuledCluster,
    state::{
        CORDONED_LOG_DIRS, Marks, PROBE_TOPIC, PlanGoal, Published, broker_list_text, ids_where, missing,
        takes_replicas,
    },
};

/// The first release in which log directories can be cordoned (KIP-1066).
const CORDONS: KafkaVersion = KafkaVersion::new(4, 3);

/// Completes the question before a run with its journal, and with what brings the rule topic in line with its goal.
pub(super) fn with_records(
    mut step: ApplyStep,
    request: &ApplyRequest,
    observed: &Observed<'_>,
    ruled: &RuledCluster,
    run: Run,
) -> Result<ApplyStep, Error> {
    let goal = &run.goal;
    if request.creates_rule_topic && !Marks::default().after(goal).is_empty() {
        step.rule_topic =
            ruled.judged(|judge| RuleTopicSetup::for_run(observed.state, &judge.pursuing(goal), &[]))?;
        // A single replica would keep its broker from ever restarting without downtime.
        let is_single = |it: &ClusterAction| it.assignment.iter().any(|replicas| replicas.len() < 2);
        step.rule_topic.take_if(|it| it.creation.as_ref().is_some_and(is_single));
    }
    let none = Published::default();
    let published = observed.snapshot.settings.published.as_ref();
    if let Some(published) = published.or(step.rule_topic.as_ref().map(|_| &none)) {
        step.records = mark_records(published, &published.marks().after(goal));
    }
    if let Some(setup) = &step.rule_topic {
        step.message =
            format!("{}; {}, and record there that {}", step.message, setup.describe(), goal.marks_text());
    } else if writes_records(&step, observed) {
        step.message = format!("{}; record in topic {RULE_TOPIC} that {}", step.message, goal.marks_text());
    }
    Ok(ApplyStep { journal: Some(ApplyJournal(run)), ..step })
}

/// Returns an error if a goal retires brokers, and no later plan could know that. The next drain would refill them.
pub(super) fn unrecordable(request: &ApplyRequest, known: &Marks, goal: &PlanGoal) -> Option<Finding> {
    let problem = request.rule_topic_problem.as_ref()?;
    let ids = missing(goal.retires(), &known.retiring);
    let message = format!(
        "later plans could refill {}, because the retirement cannot be recorded: {problem}",
        named(&ids)
    );
    (!ids.is_empty())
        .then(|| Finding::new(FindingCode::LeaseUnavailable, Severity::Error, message).with_brokers(ids))
}

/// Returns whether a question has records and a topic for them. A rule in the brokers' configs needs no topic.
pub(super) fn writes_records(step: &ApplyStep, observed: &Observed<'_>) -> bool {
    !step.records.is_empty() && (step.rule_topic.is_some() || observed.topics.contains_key(RULE_TOPIC))
}

/// Adds what a finished run has left to do. A drain that has left a replica fails, unless it was meant to be partial.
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
    let severity = if goal.partial { Severity::Info } else { Severity::Error };
    let incomplete = incomplete_drain(goal.retires(), &[], observed.state, severity);
    if let Some(finding) = incomplete.or_else(|| hidden_replicas(observed, goal.retires(), severity)) {
        let advice = if goal.partial { "" } else { "; plan the drain again before you stop a broker" };
        step.message =
            format!("{}, but replicas remain on {}{advice}", step.message, named(&finding.brokers));
        step.status = if goal.partial { StepStatus::Done } else { StepStatus::Stopped };
        findings.push(finding);
    } else {
        findings.extend(cordon(observed, goal.retires()));
    }
    findings.extend(unrecorded(&observed.marks(request.rules.as_ref()), goal));
    step.with_findings(findings, None)
}

/// Reports the emptied brokers that have logs of topics which this user may not describe.
fn hidden_replicas(observed: &Observed<'_>, emptied: &[BrokerId], severity: Severity) -> Option<Finding> {
    if observed.snapshot.has_all_topics() {
        return None;
    }
    let is_hidden = |name: &str| {
        !observed.topics.contains_key(name) && ![PROBE_TOPIC, "__cluster_metadata"].contains(&name)
    };
    let logs = observed.sizes.topics().filter(|(name, _)| is_hidden(name)).flat_map(|(_, logs)| logs);
    let hosts: Vec<BrokerId> = logs.map(|log| observed.sizes.broker_of(log)).collect();
    let ids: Vec<BrokerId> = emptied.iter().copied().filter(|id| hosts.contains(id)).collect();
    let message = format!(
        "the drain of {} is incomplete, with logs of topics that this user may not describe; grant the Describe permission \
         on all topics",
        named(&ids)
    );
    (!ids.is_empty()).then(|| Finding::new(FindingCode::DrainIncomplete, severity, message).with_brokers(ids))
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
