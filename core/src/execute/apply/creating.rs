//! Runs a plan that only creates partitions. It leaves nothing to restore, so it has no journal and waits for nobody.
//!
//! Kafka's answer to a request is the evidence that it was carried out. A driver therefore needs a new snapshot only
//! after a long wait, or if someone else has created one of the topics.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};
use core::cmp::Reverse;

use super::{
    begin::{Begun, begin},
    create::{Room, Tense, rejected_creations, summary_of_creations},
    request::ApplyRequest,
    result::ApplyStep,
};
use crate::{
    analysis::{COLLISION_IN_PLAN, FindingCode, Severity},
    error::Error,
    execute::{ClusterAction, SavedPlan, StepStatus, observed::Observed, saved_plan::Target},
    sorting::OrderBy as _,
};

/// Returns the next step. `created` has the partition count that Kafka has confirmed for each topic.
pub(super) fn creation_step(
    request: &ApplyRequest,
    observed: &Observed<'_>,
    plan: &SavedPlan,
    created: &BTreeMap<String, i32>,
) -> Result<ApplyStep, Error> {
    let is_confirmed =
        |topic: &str, partition: i32| created.get(topic).is_some_and(|count| partition < *count);
    // Once something has changed, the failure of one topic no longer stops the others.
    let has_changed = !created.is_empty();
    let has_failed =
        |topic: &str| has_changed && request.failures.iter().any(|it| it.topic.as_deref() == Some(topic));
    let rest = plan
        .only_topics(&|last: &Target| !is_confirmed(&last.topic, last.partition) && !has_failed(&last.topic));
    let failures = if has_changed { &[] } else { request.failures.as_slice() };
    let Begun { mut step, mut requests } = begin(request, observed, &rest, None, failures)?;
    step = for_creation(step);
    // The largest request goes first and alone. Its answer replaces its validation, which would spend the quota twice.
    step.creations.order_by_key(|action| Reverse(action.assignment.len()));
    if request.first || !has_changed && step.status != StepStatus::Confirm {
        return Ok(step);
    }
    requests.retain(|it| !is_confirmed(it.topic.as_deref().unwrap_or_default(), it.partition.unwrap_or(0)));
    let confirmed: Vec<&Target> =
        plan.partitions.iter().filter(|it| is_confirmed(&it.topic, it.partition)).collect();
    let failed =
        plan.partitions.iter().filter(|it| has_failed(&it.topic) && !is_confirmed(&it.topic, it.partition));
    let left = requests.iter().map(|it| it.assignment.len()).sum::<usize>() + failed.count();
    let mut next = if step.status == StepStatus::Confirm {
        let actions =
            if has_changed { next_requests(requests) } else { step.creations.into_iter().take(1).collect() };
        ApplyStep { actions, ..ApplyStep::new(StepStatus::Running, "creating partitions") }
    } else {
        let summary = summary_of_creations(&confirmed, Tense::Past).join("; ");
        step.findings.extend(rejected_creations(&request.failures));
        let next = if step.status == StepStatus::Done && request.failures.is_empty() {
            ApplyStep::new(StepStatus::Done, summary)
        } else {
            ApplyStep::new(StepStatus::Stopped, format!("{summary}, but not the rest of the plan"))
        };
        for_creation(next.with_findings(step.findings, None))
    };
    next.is_creation = true;
    next.progress.partitions = plan.partitions.len() as u64;
    let done = if step.status == StepStatus::Rejected {
        confirmed.len()
    } else {
        plan.partitions.len().saturating_sub(left)
    };
    next.progress.done = done as u64;
    Ok(next)
}

/// Adapts a step whose findings and advice are meant for any plan.
fn for_creation(mut step: ApplyStep) -> ApplyStep {
    // The cluster decides about a likely rejection when it validates the topics. That does not reveal a collision of their
    // names, which Kafka overlooks only within one request.
    let mut is_rejected = false;
    for finding in step.findings.iter_mut().filter(|it| it.code == FindingCode::CreationRejected) {
        if step.skips_validation || finding.message.ends_with(COLLISION_IN_PLAN) {
            finding.severity = Severity::Error;
            is_rejected = true;
        }
    }
    if is_rejected && step.status == StepStatus::Confirm {
        step = ApplyStep::rejected(step.findings, None);
    }
    for cause in &mut step.causes {
        match cause.code {
            FindingCode::IsolationBroken | FindingCode::PlanStale => cause.advice = Some("run place again"),
            FindingCode::NoOp => cause.advice = None,
            _ => {}
        }
    }
    ApplyStep { journal: None, is_creation: true, ..step }
}

/// Returns the first request of as many topics as fit one step.
fn next_requests(mut requests: Vec<ClusterAction>) -> Vec<ClusterAction> {
    let mut room = Room::default();
    requests.dedup_by(|next, first| next.topic == first.topic);
    requests.retain(|action| room.take(action.assignment.len(), action.configs.len()));
    requests
}
