//! What the check of a change has found.

use alloc::vec::Vec;

use crate::analysis::{BrokerDisk, Cause, Finding, Judge, NotChecked, causes};

/// The result of checking a change.
#[derive(Debug, Default)]
pub(crate) struct Review {
    pub(crate) findings: Vec<Finding>,
    pub(crate) not_checked: Vec<NotChecked>,
    pub(crate) disks: Vec<BrokerDisk>,
}

impl Review {
    /// Lists a check as skipped.
    pub(super) fn skip(&mut self, check: NotChecked) {
        if !self.not_checked.contains(&check) {
            self.not_checked.push(check);
        }
    }

    /// Sets the cause of each finding, and returns the causes.
    pub(crate) fn causes(&mut self, judge: Option<&Judge<'_>>) -> Vec<Cause> {
        causes(&mut self.findings, judge, None)
    }
}
