//! The short figures of an overview, which a page shows in large type.

use alloc::string::String;
use serde::Serialize;

use crate::analysis::Severity;

/// A short figure, such as `1.2 TB` of data to copy.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[non_exhaustive]
pub struct OverviewFigure {
    /// What the figure measures, such as `data to copy`.
    pub label: &'static str,
    /// The figure with its unit, or `None` if it is unknown. For a plan, this is the value afterwards.
    pub value: Option<String>,
    /// The value before the plan, or `None` if the plan does not change it.
    pub before: Option<String>,
    /// A few words that qualify the figure, or say what an unknown one needs.
    pub detail: String,
    /// How much attention the figure needs, or `None` if it needs none.
    pub severity: Option<Severity>,
}

impl OverviewFigure {
    pub(crate) fn new(label: &'static str, value: Option<String>, detail: impl Into<String>) -> Self {
        Self { label, value, before: None, detail: detail.into(), severity: None }
    }

    /// Sets the attention that the figure needs.
    pub(crate) fn marked(self, severity: Option<Severity>) -> Self {
        Self { severity, ..self }
    }
}
