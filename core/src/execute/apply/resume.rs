//! Checks the rest of a run against the rule and the marks, which may have changed since it began.

use alloc::{format, vec::Vec};

use super::{
    journal::{Mark, Run},
    request::ApplyRequest,
};
use crate::{
    analysis::{Finding, FindingCode, Severity},
    cluster::BrokerId,
    error::{Error, count_of, named},
    execute::observed::Observed,
    state::{Marks, missing},
};

/// Returns the reasons why a run may not go on.
pub(super) fn obstacles(
    request: &ApplyRequest,
    observed: &Observed<'_>,
    run: &Run,
) -> Result<Vec<Finding>, Error> {
    let mut findings = marked_since(request, &observed.marks(request.rules.as_ref()), run);
    let Some(published) = &observed.snapshot.settings.published else { return Ok(findings) };
    let ruled = observed.labelled(request.rules.as_ref())?;
    if let Some(finding) =
        observed.overruled(&ruled, request.ignore_cluster_rule).filter(|it| it.severity == Severity::Error)
    {
        return Ok([finding].into());
    }
    if request.allow_isolation_violations || !published.has_rules() {
        return Ok(findings);
    }
    ruled.judged(|judge| {
        let mut count = 0_u64;
        for topic in &run.topics {
            for entry in topic.moves.iter().filter(|entry| entry.mark == Mark::Planned) {
                let set = judge.set_for(&topic.name, entry.partition)?;
                count += u64::from(!judge.misplaced(set, &missing(&entry.to, &entry.from)).is_empty());
            }
        }
        let message = format!(
            "the rest of this run would break the cluster's rule for {}; cancel the run, and plan again",
            count_of("partition", count)
        );
        findings.extend(
            (count > 0).then(|| Finding::new(FindingCode::IsolationBroken, Severity::Error, message)),
        );
        Ok(findings)
    })
}

/// Reports the retiring brokers that the rest of a run would fill, and the suspects that it would elect.
fn marked_since(request: &ApplyRequest, marks: &Marks, run: &Run) -> Vec<Finding> {
    let planned = || run.topics.iter().flat_map(|it| &it.moves).filter(|it| it.mark == Mark::Planned);
    let mut filled = missing(&marks.retiring, &run.goal.restores);
    filled.retain(|id| {
        !request.allow_retiring_brokers && planned().any(|it| it.to.contains(id) && !it.from.contains(id))
    });
    let mut elected = marks.suspects.clone();
    elected.retain(|id| {
        !request.allow_suspect_leaders
            && planned().any(|it| it.to.first() == Some(id) && it.from.first() != Some(id))
    });
    let report = |code, action: &str, ids: Vec<BrokerId>| {
        let message =
            format!("the rest of this run would {action} {}; cancel the run, and plan again", named(&ids));
        (!ids.is_empty()).then(|| Finding::new(code, Severity::Error, message).with_brokers(ids))
    };
    let filled = report(FindingCode::DrainedBroker, "give replicas to retiring", filled);
    filled.into_iter().chain(report(FindingCode::SuspectBroker, "elect suspect", elected)).collect()
}
