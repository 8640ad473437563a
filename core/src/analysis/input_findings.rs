//! Problems with a report's input that rule out the verdict "fine".

use alloc::vec::Vec;
use core::cmp::Reverse;

use super::{Cause, Counts, Finding, FindingCode, Verdict, causes, similar_labels};
use crate::{cluster::Cluster, findings::take_doubts, sorting::OrderBy as _};

/// Warnings about the input of a report.
#[derive(Default)]
pub(crate) struct InputFindings(Vec<Finding>);

impl InputFindings {
    /// Checks the cluster's labels, and moves the notes that affect the verdict out of `notes`.
    pub(crate) fn take(notes: &mut Vec<Finding>, cluster: &Cluster) -> Self {
        let mut findings = take_doubts(notes);
        for message in similar_labels(cluster.brokers()) {
            let finding = Finding::note(FindingCode::SimilarLabels, message);
            if !findings.contains(&finding) {
                findings.push(finding);
            }
        }
        Self(findings)
    }

    /// Adds warnings that need no knowledge of the partitions.
    pub(crate) fn with(mut self, findings: impl IntoIterator<Item = Finding>) -> Self {
        self.0.extend(findings);
        self
    }

    /// Adds the warnings' causes to those of a report.
    pub(crate) fn explained_in(mut self, report: &mut Vec<Cause>) -> Self {
        report.splice(..0, causes(&mut self.0, None, None));
        report.order_by_key(|cause| Reverse(cause.severity));
        self
    }

    /// Adds the warnings to a report's findings, and returns its new verdict and counts.
    pub(crate) fn add_to(self, findings: &mut Vec<Finding>) -> (Verdict, Counts) {
        findings.splice(..0, self.0);
        let counts = Counts::ordered(findings);
        (counts.verdict(), counts)
    }
}
