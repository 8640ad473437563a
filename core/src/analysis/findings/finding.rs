//! What a check found: one shape for all checks.

use alloc::{
    string::{String, ToString as _},
    vec::Vec,
};
use core::{cmp::Reverse, fmt};
use serde::Serialize;

use crate::{analysis::FindingCode, analysis::Severity, cluster::BrokerId, setter::setter};

/// One finding.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Finding {
    /// The code to branch on.
    pub code: FindingCode,
    /// How bad it is.
    pub severity: Severity,
    /// The sentence.
    pub message: String,
    /// The topic it is about.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub topic: Option<String>,
    /// The partition it is about.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub partition: Option<i32>,
    /// The brokers it is about.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub brokers: Vec<BrokerId>,
    /// The code of its cause, if the answer has causes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cause: Option<FindingCode>,
}

impl Finding {
    /// A finding about no topic and no broker.
    #[must_use]
    pub fn new(code: FindingCode, severity: Severity, message: impl fmt::Display) -> Self {
        let message = message.to_string();
        Self { code, severity, message, topic: None, partition: None, brokers: Vec::new(), cause: None }
    }

    setter!(fn with_brokers, brokers: Vec<BrokerId>);
    setter!(fn with_topic, topic: &str => Some(topic.into()));
    setter!(const fn with_partition, partition: Some(i32));
}

/// Whether a check found something, in one word.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
pub enum Verdict {
    /// Nothing, or nothing but what is worth knowing.
    #[default]
    Fine,
    /// Errors or warnings.
    Findings,
}

/// How many findings there are of each severity.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Counts {
    /// Errors.
    pub error: u64,
    /// Warnings.
    pub warning: u64,
    /// What is worth knowing.
    pub info: u64,
}

impl Counts {
    /// Puts findings in the order of every answer, the most severe first and otherwise as they were found, and counts them.
    pub(crate) fn ordered(findings: &mut [Finding]) -> Self {
        findings.sort_by_key(|finding| Reverse(finding.severity));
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

    /// The verdict on them.
    #[must_use]
    pub const fn verdict(&self) -> Verdict {
        match self {
            Self { error: 0, warning: 0, .. } => Verdict::Fine,
            _ => Verdict::Findings,
        }
    }
}
