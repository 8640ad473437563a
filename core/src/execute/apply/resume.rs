//! Checks the rest of a run against a rule that may have been published since it began.

use alloc::{format, vec::Vec};

use super::{
    journal::{Mark, Run},
    request::ApplyRequest,
};
use crate::{
    analysis::{Finding, FindingCode, Severity},
    error::{Error, count_of},
    execute::observed::Observed,
    state::missing,
};

/// Returns the reasons why a run may not go on.
pub(super) fn obstacles(
    request: &ApplyRequest,
    observed: &Observed<'_>,
    run: &Run,
) -> Result<Vec<Finding>, Error> {
    let Some(published) = &observed.snapshot.settings.published else { return Ok(Vec::new()) };
    let ruled = observed.labelled(request.rules.as_ref())?;
    if let Some(finding) =
        observed.overruled(&ruled, request.ignore_cluster_rule).filter(|it| it.severity == Severity::Error)
    {
        return Ok([finding].into());
    }
    if request.allow_isolation_violations || !published.has_rules() {
        return Ok(Vec::new());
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
        Ok(Vec::from_iter(
            (count > 0).then(|| Finding::new(FindingCode::IsolationBroken, Severity::Error, message)),
        ))
    })
}
