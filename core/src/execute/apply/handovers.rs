//! Holds back the first step of a run until its future leaders have been compared with the current ones.

use alloc::{format, string::String, vec::Vec};

use super::{
    journal::{Mark, Run},
    request::ApplyRequest,
    result::ApplyStep,
};
use crate::{
    analysis::{Finding, FindingCode, Severity},
    error::listed,
    execute::{
        InspectionWork, StepStatus,
        inspection::{
            history::covers_loss_in,
            successors::{Compared, compare_successors},
        },
        observed::Observed,
    },
    state::Row,
    value::brief,
};

/// Compares the unfinished moves, if the driver can inspect brokers.
pub(super) fn compare(request: &ApplyRequest, observed: &Observed<'_>, run: &Run) -> Compared {
    let Some(rounds) = &request.inspections else { return Compared::Found(Vec::new()) };
    let mut rows = Vec::new();
    for topic in &run.topics {
        for entry in topic.moves.iter().filter(|it| it.mark != Mark::Done && !it.from.is_empty()) {
            rows.push(Row {
                topic: &topic.name,
                partition: entry.partition,
                replicas: &entry.to,
                log_dirs: None,
                removing: 0,
            });
        }
    }
    let accepted: Vec<String> = run.accepted.iter().chain(&request.accept_changes).cloned().collect();
    let mut compared = compare_successors(&rows, observed, rounds, &accepted);
    if let Compared::Found(findings) = &mut compared {
        findings.extend(unknown_changes(&request.accept_changes, observed));
    }
    compared
}

/// Warns of the accepted changes that match no topic, because they are probably mistyped.
fn unknown_changes(accepted: &[String], observed: &Observed<'_>) -> Option<Finding> {
    let is_known =
        |change: &str| observed.state.topics.iter().any(|topic| covers_loss_in(change, &topic.name));
    let unknown: Vec<_> =
        accepted.iter().filter(|change| !is_known(change)).map(|change| brief(change)).collect();
    let message = format!(
        "accepting {} has no effect; expected records, or records:TOPIC with an existing topic",
        listed(&unknown)
    );
    (!unknown.is_empty()).then(|| Finding::new(FindingCode::UnknownChange, Severity::Warning, message))
}

/// Returns the step that asks the driver for a round of answers.
pub(super) fn asking_for(work: InspectionWork) -> ApplyStep {
    let step = ApplyStep::new(StepStatus::Waiting, "comparing the future leaders with the current ones");
    ApplyStep { inspecting: Some(work), ..step }
}
