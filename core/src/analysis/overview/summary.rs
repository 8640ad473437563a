//! The overview of a result.

use alloc::{format, string::String, vec::Vec};
use core::fmt;
use serde::Serialize;

use super::{
    figures::OverviewFigure,
    line::OverviewLine,
    problems::{OverviewRisk, Problems},
    text::{one_line, one_screen},
};
use crate::{analysis::NotChecked, findings::Finding};

/// A result in a few lines for people, as the command shows it. The wording may change in any release.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Overview {
    /// The answer in one line.
    pub headline: String,
    /// The main facts, each in a sentence.
    pub lines: Vec<OverviewLine>,
    /// The skipped checks that no line mentions.
    pub not_checked: Vec<NotChecked>,
    /// The headline, the lines, the risks and the skipped checks as plain text. It has at most 40 lines and 10 kB.
    pub text: String,
    /// One entry for each cause of findings, the most severe first.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub risks: Vec<OverviewRisk>,
    /// A few short figures to show in large type. Only an audit, a plan that changes something, and the
    /// blast radius of selected brokers have them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub figures: Vec<OverviewFigure>,
}

impl Overview {
    pub(crate) fn new(
        headline: String,
        lines: Vec<OverviewLine>,
        not_checked: Vec<NotChecked>,
        problems: Problems<'_>,
    ) -> Self {
        Self::with_risks(headline, lines, not_checked, problems.risks(), &[])
    }

    /// Creates an overview whose text has the `risks` and then the `remarks` below the lines.
    pub(crate) fn with_risks(
        headline: String,
        lines: Vec<OverviewLine>,
        not_checked: Vec<NotChecked>,
        risks: Vec<OverviewRisk>,
        remarks: &[String],
    ) -> Self {
        let mut below: Vec<String> = risks.iter().map(OverviewRisk::text).collect();
        below.extend_from_slice(remarks);
        Self { risks, ..Self::with_remarks(headline, lines, not_checked, &below) }
    }

    /// Creates the overview of a result that has no findings, so that only its notes can qualify it.
    pub(crate) fn with_notes(
        headline: String,
        lines: Vec<OverviewLine>,
        not_checked: Vec<NotChecked>,
        notes: &[Finding],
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
        Self { headline, lines, not_checked, text: one_screen(&text, &unknown), ..Self::default() }
    }

    /// Creates an overview that has only a headline, for a module that must stay small.
    pub(crate) fn of_headline(headline: String) -> Self {
        Self { text: headline.clone(), headline, ..Self::default() }
    }

    /// Returns the remarks for these notes.
    pub(crate) fn note_lines(notes: &[Finding]) -> Vec<String> {
        notes
            .iter()
            .map(|note| format!("{}: {}", if note.is_problem() { "warning" } else { "note" }, note.message))
            .collect()
    }
}

impl fmt::Display for Overview {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.write_str(&self.text)
    }
}
