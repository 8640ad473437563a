//! Checks a plan that names log directories, as the rollback that Kafka's tool prints does.

use alloc::{format, vec::Vec};

use crate::{
    analysis::{Consent, Finding, FindingCode, Known, Proposal, Purpose, Review, Severity},
    error::{Error, count_of},
    execute::{SavedPlan, observed::Observed, saved_plan::Target},
    state::{Plan, PlanEntry},
};

/// Returns an error for each replica that would have to change its directory, or else a warning that they are ignored.
pub(super) fn check_directories(plan: &SavedPlan, observed: &Observed<'_>) -> Result<Vec<Finding>, Error> {
    let entry = |target: &Target| PlanEntry {
        topic: target.topic.clone(),
        partition: target.partition,
        replicas: target.replicas.clone(),
        log_dirs: target.log_dirs.clone(),
    };
    let named = Plan::new(plan.partitions.iter().filter(|it| it.log_dirs.is_some()).map(entry).collect());
    if named.entries.is_empty() {
        return Ok(Vec::new());
    }
    let shown = observed.sizes.shown_for(&named, observed.state);
    let current = shown.as_ref().unwrap_or(observed.state);
    let (rows, purpose) = (named.rows(), Purpose::Apply(Consent::default()));
    let known = Known { current: Some(current), ..Known::default() };
    let mut findings = Review::of(Proposal { purpose, ..Proposal::moving(&rows) }, &known)?.findings;
    findings.retain(|finding| finding.code == FindingCode::DirectoryMove);
    for finding in &mut findings {
        finding
            .message
            .push_str(", which apply does not do; remove log_dirs, or use kafka-reassign-partitions");
    }
    if findings.is_empty() {
        let message = format!(
            "the log directories of {} are ignored: Kafka chooses the directory of each new replica",
            count_of("partition", named.entries.len())
        );
        findings.push(Finding::new(FindingCode::DirectoriesIgnored, Severity::Warning, message));
    }
    Ok(findings)
}
