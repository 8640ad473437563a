//! The overview of a result, and the parts that all results write alike.

use alloc::{format, string::String, vec::Vec};
use core::fmt;
use serde::Serialize;

use super::{
    text::{one_line, one_screen},
    units::size_text,
};
use crate::{
    analysis::{Cause, Finding, FindingCode, NotChecked, Severity},
    error::count_of,
    value::{Decimal, Note},
};

/// A result in a few lines for people, as the command shows it. The wording may change in any release.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Overview {
    /// The answer in one line.
    pub headline: String,
    /// The main figures.
    pub lines: Vec<OverviewLine>,
    /// The skipped checks that no line mentions.
    pub not_checked: Vec<NotChecked>,
    /// All of the above as plain text, with one line for each cause of findings. It has at most 40 lines and 10 kB.
    pub text: String,
}

/// One figure of an overview.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[non_exhaustive]
pub struct OverviewLine {
    /// What the line is about, such as `fullest disk`.
    pub label: &'static str,
    /// The figure, in words.
    pub text: String,
    /// How much attention the figure needs, or `None` if it needs none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub severity: Option<Severity>,
    /// The exact value of the rounded size that ends the text, or `None` if it ends otherwise.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bytes: Option<Decimal>,
}

impl OverviewLine {
    pub(crate) fn new(label: &'static str, text: impl Into<String>) -> Self {
        Self { label, text: text.into(), severity: None, bytes: None }
    }

    /// Sets the attention that the figure needs.
    pub(crate) fn marked(self, severity: Option<Severity>) -> Self {
        Self { severity, ..self }
    }

    /// Names the lines that need attention, if any do.
    pub(crate) fn attention(lines: &[Self]) -> Option<String> {
        let mut marked: Vec<&str> =
            lines.iter().filter(|it| it.severity.is_some()).map(|it| it.label).collect();
        marked.dedup();
        (!marked.is_empty()).then(|| format!("needs attention: {}", marked.join(", ")))
    }

    /// Appends a size, if it is known.
    pub(crate) fn with_size(mut self, before: &str, bytes: Option<Decimal>) -> Self {
        if let Some(bytes) = bytes {
            self.text = format!("{}{before}{}", self.text, size_text(bytes.get()));
        }
        Self { bytes, ..self }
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

    /// Counts the errors and warnings, as in `1 problem (212 warnings)`. Returns `None` if there are none.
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
            format!("{} ({text})", count_of("problem", causes))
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

    /// Returns a line for each cause.
    pub(crate) fn lines(self) -> Vec<String> {
        self.groups().iter().map(|group| self.describe(group)).collect()
    }

    fn describe(self, group: &Group<'_>) -> String {
        let Finding { severity, message, cause, .. } = group.first;
        let severity = severity.word();
        match self.causes.iter().find(|it| Some(it.code) == *cause) {
            Some(Cause { message, advice: Some(advice), .. }) => format!("{severity}: {message}; {advice}"),
            Some(Cause { message, .. }) => format!("{severity}: {message}"),
            None if group.count > 1 => format!("{severity}: {message} (and {} more)", group.count - 1),
            None => format!("{severity}: {message}"),
        }
    }
}

impl Overview {
    pub(crate) fn new(
        headline: String,
        lines: Vec<OverviewLine>,
        not_checked: Vec<NotChecked>,
        problems: Problems<'_>,
    ) -> Self {
        Self::with_remarks(headline, lines, not_checked, &problems.lines())
    }

    /// Creates the overview of a result that has no findings, so that only its notes can qualify it.
    pub(crate) fn with_notes(
        headline: String,
        lines: Vec<OverviewLine>,
        not_checked: Vec<NotChecked>,
        notes: &[Note],
    ) -> Self {
        Self::with_remarks(headline, lines, not_checked, &Self::note_lines(notes))
    }

    /// Creates an overview whose text has `remarks` below the figures, the most important first.
    pub(crate) fn with_remarks(
        mut headline: String,
        mut lines: Vec<OverviewLine>,
        not_checked: Vec<NotChecked>,
        remarks: &[String],
    ) -> Self {
        headline = one_line(&headline);
        let width = lines.iter().map(|line| line.label.len()).max().unwrap_or(0);
        let mut text = Vec::from([headline.clone()]);
        for line in &mut lines {
            line.text = one_line(&line.text);
            text.push(format!("  {:width$}  {}", line.label, line.text));
        }
        text.extend_from_slice(remarks);
        let unknown: Vec<String> =
            not_checked.iter().map(|it| format!("not checked: {} (needs {})", it.what, it.needs)).collect();
        Self { headline, lines, not_checked, text: one_screen(&text, &unknown) }
    }

    /// Creates an overview that has only a headline, for a module that must stay small.
    pub(crate) fn of_headline(headline: String) -> Self {
        Self { text: headline.clone(), headline, ..Self::default() }
    }

    /// Returns the remarks for these notes.
    pub(crate) fn note_lines(notes: &[Note]) -> Vec<String> {
        notes.iter().map(|note| format!("note: {}", note.message)).collect()
    }
}

impl fmt::Display for Overview {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.write_str(&self.text)
    }
}
