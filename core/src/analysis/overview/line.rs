//! One line of an overview.

use alloc::{format, string::String, vec::Vec};
use serde::Serialize;

use super::units::size_text;
use crate::{analysis::Severity, value::Decimal};

/// One line of an overview.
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
            lines.iter().filter(|it| it.severity.is_some()).map(Self::subject).collect();
        marked.dedup();
        (!marked.is_empty()).then(|| format!("needs attention: {}", marked.join(", ")))
    }

    /// Returns the label, spelled out if it is unclear without the line's text.
    fn subject(&self) -> &'static str {
        match self.label {
            "broker failure" => "broker failure tolerance",
            "rack failure" => "rack failure tolerance",
            "no spare" => "no spare broker",
            "quorum" => "controller quorum",
            label => label,
        }
    }

    /// Appends a size, if it is known.
    pub(crate) fn with_size(mut self, before: &str, bytes: Option<Decimal>) -> Self {
        if let Some(bytes) = bytes {
            self.text = format!("{}{before}{}", self.text, size_text(bytes.get()));
        }
        Self { bytes, ..self }
    }
}
