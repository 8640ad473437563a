//! The findings and the verdict of a placement.

use alloc::{borrow::Cow, collections::BTreeSet, format, string::String, vec::Vec};

use super::{
    report::{Check, PlacementCheck},
    result::Placement,
    warning::{PlacementWarning, WarningKind},
};
use crate::{
    analysis::{Finding, FindingCode, InputFindings, Known, Proposal, Review, Severity},
    error::count_of,
    planning::ruled_cluster::RuledCluster,
    sorting::CollectByInsertion as _,
};

impl Placement {
    /// Returns the findings and the verdict.
    #[must_use]
    pub fn check(&self) -> Cow<'_, PlacementCheck> {
        let cluster = match &self.check {
            Check::Done(check) => return Cow::Borrowed(check),
            Check::Deferred { rules, rack_aware } => {
                RuledCluster::new(self.brokers.clone()).with_rules(rules.clone()).with_rack_aware(*rack_aware)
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
        Cow::Owned(check.unwrap_or_else(|error| PlacementCheck::of_conflict(&error)))
    }

    /// Returns why the placement should not be used as it is, if it has an error. It does not run a deferred check, whose
    /// errors the placer has reported too.
    #[must_use]
    pub fn first_error(&self) -> Option<String> {
        if let Check::Done(check) = &self.check {
            return check
                .findings
                .iter()
                .find(|it| it.severity == Severity::Error)
                .map(|it| it.message.clone());
        }
        let ignored = self.warnings.iter().find(|it| it.kind == WarningKind::RuleIgnored);
        let failed =
            self.topics.iter().find_map(|it| Some(format!("{}: {}", it.name, it.outcome.as_ref().err()?)));
        ignored.map(|it| it.message.clone()).or(failed)
    }

    /// Sets the result of the check, and adds a warning for each problem that the placer has not reported.
    pub(crate) fn set_check(&mut self, check: PlacementCheck) {
        // Only the check knows whether the growth is allowed.
        self.warnings.retain(|warning| warning.kind != WarningKind::ProtectedTopic);
        let unplaced: BTreeSet<_> =
            self.details().unplaced.into_iter().map(|it| it.topic).collect_by_insertion();
        let (own, mut narrow) = (self.warnings.len(), 0_u64);
        let manual: BTreeSet<String> =
            self.placed().filter(|(_, it)| it.manual).map(|(name, _)| name.into()).collect_by_insertion();
        let mut broken = Vec::new();
        // Too few racks are only an info of the check, but whoever places a topic there should see it.
        let is_shown = |it: &&Finding| {
            it.severity > Severity::Info
                || matches!(it.code, FindingCode::PodRacksNarrow | FindingCode::RackRetiring)
        };
        for finding in check.findings.iter().filter(is_shown) {
            let Some(kind) = kind_of(finding) else { continue };
            let covers = |it: &PlacementWarning| {
                it.kind == kind && finding.brokers.iter().all(|id| it.brokers.contains(id))
            };
            let is_empty = |name: &str| unplaced.contains(name);
            if kind == WarningKind::RacksNarrow {
                narrow += 1;
            } else if kind == WarningKind::IsolationBroken {
                // A placer breaks only a rule that it has reported as ignored.
                if finding.topic.as_deref().is_some_and(|name| manual.contains(name)) {
                    broken.push(finding);
                }
            } else if !(self.warnings.iter().take(own).any(covers)
                || finding.topic.as_deref().is_some_and(is_empty))
            {
                self.warnings.push(PlacementWarning::of_finding(kind, finding));
            }
        }
        for of_topic in broken.chunk_by(|left, right| left.topic == right.topic) {
            let [first, others @ ..] = of_topic else { continue };
            let mut warning = PlacementWarning::of_finding(WarningKind::IsolationBroken, first);
            if !others.is_empty() {
                warning.message = format!("{} (and {} more)", warning.message, others.len());
            }
            self.warnings.push(warning);
        }
        if narrow > 0 {
            let message = format!(
                "replicas of {} share a rack, although the cluster has brokers in others",
                count_of("partition", narrow)
            );
            self.warnings.push(PlacementWarning::new(WarningKind::RacksNarrow, message));
        }
        self.check = Check::Done(check);
    }
}

/// Returns the kind of warning for a finding, or `None` if the placer's own warnings or the notes cover it.
pub(super) fn kind_of(finding: &Finding) -> Option<WarningKind> {
    match finding.code {
        FindingCode::DrainedBroker | FindingCode::LogDirectoryFailed | FindingCode::UnavailableBroker
            if finding.severity == Severity::Warning =>
        {
            Some(WarningKind::UnavailableBrokersListed)
        }
        FindingCode::UnavailableBroker | FindingCode::UnknownPartition => Some(WarningKind::CreationRejected),
        code => WarningKind::ALL.iter().copied().find(|kind| kind.name() == code.name()),
    }
}
