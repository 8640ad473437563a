//! The findings and the verdict of a placement.

use alloc::{borrow::Cow, format, string::String, vec::Vec};

use super::{
    report::{Check, PlacementCheck},
    result::Placement,
};
use crate::{
    analysis::{InputFindings, Known, Proposal, Review},
    findings::{Counts, Finding, FindingCode, export_obstacle, problems},
    planning::ruled_cluster::RuledCluster,
};

impl Placement {
    /// Returns the findings and the verdict.
    #[must_use]
    pub fn check(&self) -> Cow<'_, PlacementCheck> {
        let (cluster, own) = match &self.check {
            Check::Done(check) => return Cow::Borrowed(check),
            Check::Deferred { rules, rack_aware, findings } => {
                let cluster = RuledCluster::new(self.brokers.clone());
                (cluster.with_rules(rules.clone()).with_rack_aware(*rack_aware), findings)
            }
        };
        let check = cluster.judged(|judge| {
            let known = Known { judge: Some(judge), ..Known::default() };
            let mut review = Review::of(Proposal::new(&self.rows(), &self.details()), &known)?;
            let mut causes = review.causes(known.judge);
            InputFindings::take(&mut Vec::new(), &self.brokers)
                .explained_in(&mut causes)
                .add_to(&mut review.findings);
            Ok(PlacementCheck { findings: review.findings, not_checked: review.not_checked })
        });
        let mut check = check.unwrap_or_else(|error| PlacementCheck::of_conflict(&error));
        // The placer's findings are in `warnings` already, so they must stay as they are.
        check.findings.retain(|found| {
            let has_topic = |it: &Finding| {
                it.topics.is_empty() || found.topic.iter().all(|name| it.topics.contains(name))
            };
            !own.iter().any(|it| code_in_check(it.code) == Some(found.code) && has_topic(it))
        });
        check.findings = merged(own.clone(), check.findings);
        Cow::Owned(check)
    }

    /// Returns the errors and warnings of the placement's `check`.
    #[doc(hidden)]
    #[must_use]
    pub fn warnings_with(&self, check: &PlacementCheck) -> Vec<Finding> {
        if matches!(self.check, Check::Done(_)) { self.warnings.clone() } else { problems(&check.findings) }
    }

    /// Returns the first error. It does not run a deferred check, whose errors the placer has reported too.
    pub(super) fn first_error(&self) -> Option<String> {
        let failed =
            || self.topics.iter().find_map(|it| Some(format!("{}: {}", it.name, it.outcome.as_ref().err()?)));
        export_obstacle(self.findings()).map(|it| it.message.clone()).or_else(failed)
    }

    /// Returns the findings that are known without running a deferred check.
    pub(crate) fn findings(&self) -> &[Finding] {
        let (Check::Done(PlacementCheck { findings, .. }) | Check::Deferred { findings, .. }) = &self.check;
        findings
    }

    /// Changes the findings that are known so far.
    pub(crate) fn edit_findings(&mut self, edit: impl FnOnce(&mut Vec<Finding>)) {
        let (Check::Done(PlacementCheck { findings, .. }) | Check::Deferred { findings, .. }) =
            &mut self.check;
        edit(findings);
        Counts::ordered(findings);
        self.warnings = problems(findings);
    }

    /// Completes the placer's findings with those of the check.
    pub(crate) fn set_check(&mut self, mut check: PlacementCheck) {
        let mut own = self.findings().to_vec();
        own.retain(|finding| code_in_check(finding.code).is_none());
        check.findings = merged(check.findings, own);
        self.warnings = problems(&check.findings);
        self.check = Check::Done(check);
    }
}

/// Returns the code under which the check reports a problem of the placer, if it knows better whether there is one.
pub(crate) const fn code_in_check(code: FindingCode) -> Option<FindingCode> {
    match code {
        FindingCode::UnavailableBrokersListed => Some(FindingCode::UnavailableBroker),
        FindingCode::PodlessBrokers => Some(FindingCode::PodlessBroker),
        FindingCode::EmptyTopic => Some(FindingCode::CreationRejected),
        FindingCode::ProtectedTopic | FindingCode::RacksIncomplete => Some(code),
        _ => None,
    }
}

/// Returns the findings with those of the others that they do not cover, the most severe first.
pub(crate) fn merged(mut findings: Vec<Finding>, mut others: Vec<Finding>) -> Vec<Finding> {
    let mut covered: Vec<_> = findings.iter().map(|it| (it.code, it.severity)).collect();
    covered.dedup();
    others.retain(|it| !covered.iter().any(|(code, severity)| *code == it.code && *severity >= it.severity));
    findings.append(&mut others);
    Counts::ordered(&mut findings);
    findings
}
