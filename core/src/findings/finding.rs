//! What a check found: one shape for all checks.

use alloc::{
    format,
    string::{String, ToString as _},
    vec::Vec,
};
use core::{cmp::Reverse, fmt};
use serde::{Serialize, Serializer};

use super::{code::FindingCode, severity::Severity};
use crate::{cluster::BrokerId, error::named, setter::setter, sorting::OrderBy as _, spelling::Sentence};

/// A problem or observation reported by a check.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Finding {
    /// The machine-readable code.
    pub code: FindingCode,
    /// The severity.
    pub severity: Severity,
    /// A human-readable description.
    pub message: String,
    /// The affected topic, or `None` if the finding is not specific to one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub topic: Option<String>,
    /// The affected partition, or `None` if the finding is not specific to one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub partition: Option<i32>,
    /// The affected brokers.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub brokers: Vec<BrokerId>,
    /// The code of the finding's cause, or `None` if the result has no causes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cause: Option<FindingCode>,
    /// The affected pod, if a placer names one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pod: Option<String>,
    /// The affected topics, if a placer reports them together.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub topics: Vec<String>,
}

impl Finding {
    /// Creates a finding without a topic or brokers.
    #[must_use]
    pub fn new(code: FindingCode, severity: Severity, message: impl fmt::Display) -> Self {
        let message = message.to_string();
        Self {
            code,
            severity,
            message,
            topic: None,
            partition: None,
            brokers: Vec::new(),
            cause: None,
            pod: None,
            topics: Vec::new(),
        }
    }

    pub(crate) fn warning(code: FindingCode, message: impl fmt::Display) -> Self {
        Self::new(code, Severity::Warning, message)
    }

    pub(crate) fn info(code: FindingCode, message: impl fmt::Display) -> Self {
        Self::new(code, Severity::Info, message)
    }

    /// Creates a note, which is a finding about the input. It is a warning if it casts doubt on a result.
    pub(crate) fn note(code: FindingCode, message: impl fmt::Display) -> Self {
        let severity = if code.casts_doubt() { Severity::Warning } else { Severity::Info };
        Self::new(code, severity, Sentence::new(message).as_str())
    }

    /// Returns whether it is an error or a warning.
    #[must_use]
    pub fn is_problem(&self) -> bool {
        self.severity > Severity::Info
    }

    /// Returns the finding with these brokers named before its message, or `None` if there are none.
    pub(crate) fn about(self, brokers: Vec<BrokerId>) -> Option<Self> {
        let message = format!("{}: {}", named(&brokers), self.message);
        (!brokers.is_empty()).then_some(Self { message, brokers, ..self })
    }

    setter!(fn with_pod, pod: &str => Some(pod.into()));
    setter!(fn with_topics, topics: Vec<String>);
    setter!(fn with_brokers, brokers: Vec<BrokerId>);
    setter!(fn with_topic, topic: &str => Some(topic.into()));
    setter!(const fn with_partition, partition: Some(i32));
}

/// Returns the errors among these findings, and then the warnings.
pub(crate) fn problems(findings: &[Finding]) -> Vec<Finding> {
    let mut problems = Vec::new();
    for severity in [Severity::Error, Severity::Warning] {
        for finding in findings.iter().filter(|it| it.severity == severity) {
            problems.push(finding.clone());
        }
    }
    problems
}

/// Removes the notes that cast doubt on a result, which belong with its findings.
pub(crate) fn take_doubts(notes: &mut Vec<Finding>) -> Vec<Finding> {
    notes.extract_if(.., |note| note.is_problem()).collect()
}

/// Returns the first error. Kafka's tool starts all moves at once, so a disk that would then overflow counts too.
pub(crate) fn export_obstacle(findings: &[Finding]) -> Option<&Finding> {
    // Errors come first.
    findings.iter().find(|it| it.severity == Severity::Error || it.code == FindingCode::DiskPeak)
}

/// Writes notes as a snapshot stores them. Their severity follows from their code.
pub(crate) fn serialize_notes<S: Serializer>(notes: &[Finding], serializer: S) -> Result<S::Ok, S::Error> {
    #[derive(Serialize)]
    struct Stored<'a> {
        code: FindingCode,
        message: &'a str,
    }
    serializer.collect_seq(notes.iter().map(|note| Stored { code: note.code, message: &note.message }))
}

/// The overall result of a check.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
pub enum Verdict {
    /// No errors or warnings.
    #[default]
    Fine,
    /// Errors or warnings.
    Findings,
}

impl Verdict {
    /// Returns the verdict on a result with these findings.
    #[must_use]
    pub fn of(findings: &[Finding]) -> Self {
        if findings.iter().any(Finding::is_problem) { Self::Findings } else { Self::Fine }
    }
}

/// The number of findings of each severity.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Counts {
    /// Number of errors.
    pub error: u64,
    /// Number of warnings.
    pub warning: u64,
    /// Number of informational findings.
    pub info: u64,
}

impl Counts {
    /// Puts findings in the order of every answer, the most severe first and otherwise as they were found, and counts them.
    pub(crate) fn ordered(findings: &mut [Finding]) -> Self {
        findings.order_by_key(|finding| Reverse(finding.severity));
        let mut counts = Self::default();
        for finding in findings {
            match finding.severity {
                Severity::Error => counts.error += 1,
                Severity::Warning => counts.warning += 1,
                Severity::Info => counts.info += 1,
            }
        }
        counts
    }

    /// Returns the verdict for these counts.
    #[must_use]
    pub const fn verdict(&self) -> Verdict {
        match self {
            Self { error: 0, warning: 0, .. } => Verdict::Fine,
            _ => Verdict::Findings,
        }
    }
}
