//! Groups the findings of a result by cause, for its headline and its list of risks.

use alloc::{format, string::String, vec::Vec};
use serde::Serialize;

use super::{
    line::OverviewLine,
    text::{one_line, shortened},
};
use crate::{
    analysis::{Cause, Finding, FindingCode, Severity},
    error::count_of,
};

/// The findings that are worse than any other of their severity, the worst first.
const OUTAGES: [FindingCode; 3] =
    [FindingCode::QuorumLost, FindingCode::OfflinePartition, FindingCode::UnderMinIsr];
/// The most that a headline quotes of a problem.
const MAX_HEADLINE_BYTES: usize = 70;

/// All findings with one cause, in one sentence.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[non_exhaustive]
pub struct OverviewRisk {
    /// The code of the cause, or of the findings if they have none.
    pub code: FindingCode,
    /// The highest severity among the findings.
    pub severity: Severity,
    /// What is wrong.
    pub message: String,
    /// The recommended action, or `None` if none is known to work.
    pub advice: Option<String>,
}

impl OverviewRisk {
    /// Returns the risk as a line of an overview's text.
    pub(super) fn text(&self) -> String {
        let text = format!("{}: {}", self.severity.word(), self.message);
        match &self.advice {
            Some(advice) => format!("{text}; {advice}"),
            None => text,
        }
    }
}

/// The findings of a result, most severe first, with the causes of those that have one.
#[derive(Clone, Copy)]
pub(crate) struct Problems<'a> {
    pub(crate) findings: &'a [Finding],
    pub(crate) causes: &'a [Cause],
}

/// The findings that share a cause, or else a code.
struct Group<'a> {
    code: FindingCode,
    first: &'a Finding,
    count: usize,
}

impl<'a> Problems<'a> {
    fn groups(self) -> Vec<Group<'a>> {
        let mut groups: Vec<Group<'a>> = Vec::new();
        for finding in self.findings {
            let code = finding.cause.unwrap_or(finding.code);
            let is_same = |it: &&mut Group<'_>| it.code == code && it.first.cause == finding.cause;
            match groups.iter_mut().find(is_same) {
                Some(group) => group.count += 1,
                None => groups.push(Group { code, first: finding, count: 1 }),
            }
        }
        groups
    }

    /// Counts the errors and warnings and names the worst, as in `1 problem that causes 212 warnings (broker 3 is down)`.
    /// Returns `None` if there are none.
    pub(crate) fn count(self) -> Option<String> {
        let count = |severity| self.findings.iter().filter(|it| it.severity == severity).count();
        let errors = count(Severity::Error);
        let warnings = count(Severity::Warning);
        let text = match (errors, warnings) {
            (0, 0) => return None,
            (_, 0) => count_of("error", errors),
            (0, _) => count_of("warning", warnings),
            _ => format!("{} and {}", count_of("error", errors), count_of("warning", warnings)),
        };
        let groups = self.groups();
        let causes = groups.iter().filter(|it| it.first.is_problem()).count();
        let top = groups.first()?;
        let outage = OUTAGES.iter().find_map(|code| {
            let finding =
                self.findings.iter().find(|it| it.code == *code && it.severity == top.first.severity)?;
            groups.iter().find(|group| group.code == finding.cause.unwrap_or(*code))
        });
        let worst = self.message(outage.unwrap_or(top));
        // What follows a semicolon is advice or detail.
        let worst = shortened(worst.split("; ").next().unwrap_or_default(), MAX_HEADLINE_BYTES);
        let worst = if causes == 1 { worst } else { format!("worst: {worst}") };
        Some(if causes < errors + warnings {
            let cause = if causes == 1 { "causes" } else { "cause" };
            format!("{} that {cause} {text} ({worst})", count_of("problem", causes))
        } else {
            format!("{text} ({worst})")
        })
    }

    /// Returns the headline above these lines. `subject` says what is fine, if it is.
    pub(crate) fn verdict(self, subject: &str, lines: &[OverviewLine]) -> String {
        match (self.count(), OverviewLine::attention(lines)) {
            (Some(count), _) => format!("findings: {count}"),
            (None, Some(attention)) => format!("fine, but {attention}"),
            (None, None) if self.findings.is_empty() => format!("fine: {subject}"),
            (None, None) => format!("fine, but see the info below: {subject}"),
        }
    }

    /// Returns a headline that gives the `subject`, and then counts the errors and warnings if there are any.
    pub(crate) fn after(self, subject: String) -> String {
        match self.count() {
            Some(count) => format!("{subject}; {count}"),
            None => subject,
        }
    }

    /// Returns a risk for each cause, the most severe first.
    pub(crate) fn risks(self) -> Vec<OverviewRisk> {
        self.groups().iter().map(|group| self.risk(group)).collect()
    }

    fn cause(self, group: &Group<'_>) -> Option<&'a Cause> {
        self.causes.iter().find(|it| Some(it.code) == group.first.cause)
    }

    fn message(self, group: &Group<'a>) -> &'a str {
        self.cause(group).map_or(&group.first.message, |cause| &cause.message)
    }

    fn risk(self, group: &Group<'a>) -> OverviewRisk {
        let (cause, mut message) = (self.cause(group), one_line(self.message(group)));
        if cause.is_none() && group.count > 1 {
            message = format!("{message} (and {} more)", group.count - 1);
        }
        let advice = cause.and_then(|it| it.advice).map(one_line);
        OverviewRisk { code: group.code, severity: group.first.severity, message, advice }
    }
}
