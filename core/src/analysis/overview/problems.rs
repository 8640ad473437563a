//! Groups the findings of a result by cause, for its headline and its list of risks.

use alloc::{format, string::String, vec::Vec};
use serde::Serialize;

use super::{line::OverviewLine, text::one_line};
use crate::{
    analysis::{Cause, Finding, FindingCode, Severity},
    error::count_of,
};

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

    /// Counts the errors and warnings, as in `1 problem that causes 212 warnings`. Returns `None` if there are none.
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
        let causes = self.groups().iter().filter(|it| it.first.severity > Severity::Info).count();
        Some(if causes < errors + warnings {
            let cause = if causes == 1 { "causes" } else { "cause" };
            format!("{} that {cause} {text}", count_of("problem", causes))
        } else {
            text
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

    fn risk(self, group: &Group<'_>) -> OverviewRisk {
        let finding = group.first;
        let cause = self.causes.iter().find(|it| Some(it.code) == finding.cause);
        let message = match cause {
            Some(cause) => one_line(&cause.message),
            None if group.count > 1 => {
                format!("{} (and {} more)", one_line(&finding.message), group.count - 1)
            }
            None => one_line(&finding.message),
        };
        let advice = cause.and_then(|it| it.advice).map(one_line);
        OverviewRisk { code: group.code, severity: finding.severity, message, advice }
    }
}
