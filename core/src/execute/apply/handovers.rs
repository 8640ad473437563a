//! Holds back the first step of a run until its future leaders have been compared with the current ones.

use alloc::vec::Vec;

use super::{
    journal::{Mark, Run},
    request::ApplyRequest,
    result::ApplyStep,
};
use crate::{
    execute::{
        InspectionWork, StepStatus,
        inspection::successors::{Compared, compare_successors},
        observed::Observed,
    },
    state::Row,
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
    compare_successors(&rows, observed, rounds, &request.accept_changes)
}

/// Returns the step that asks the driver for a round of answers.
pub(super) fn asking_for(work: InspectionWork) -> ApplyStep {
    let step = ApplyStep::new(StepStatus::Waiting, "comparing the future leaders with the current ones");
    ApplyStep { inspecting: Some(work), ..step }
}
