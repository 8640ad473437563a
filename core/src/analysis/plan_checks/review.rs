//! The checks that `validate` runs, and with it every call that returns or evaluates a plan.

use alloc::vec::Vec;

use super::validate::{PlanOptions, check_plan};
use crate::{
    analysis::{
        BrokerDisk, Cause, Finding, Judge, Ledger, NotChecked, Sizes, Transfer, causes, ignored_rules,
        located, topics_of,
    },
    error::Error,
    state::{ClusterState, Row},
};

/// The result of checking a plan.
#[derive(Debug, Default)]
pub(crate) struct Review {
    pub(crate) findings: Vec<Finding>,
    pub(crate) not_checked: Vec<NotChecked>,
    pub(crate) disks: Vec<BrokerDisk>,
}

impl Review {
    /// Checks a plan against the brokers, rules and topics that are known.
    pub(crate) fn new(
        plan: &[Row<'_>],
        judge: Option<&Judge<'_>>,
        current: Option<&ClusterState>,
        options: PlanOptions,
    ) -> Result<Self, Error> {
        let mut review = Self::default();
        match current {
            None => review.not_checked.push(NotChecked::CURRENT),
            Some(current) if !current.shows_isr() => review.not_checked.push(NotChecked::IN_SYNC),
            Some(_) => {}
        }
        if let Some(judge) = judge {
            ignored_rules(judge, &mut review.findings);
            review.not_checked.extend(judge.not_checked());
        } else {
            review.not_checked.extend([NotChecked::BROKERS, NotChecked::RACKS, NotChecked::ISOLATION]);
        }
        review.findings.append(&mut check_plan(plan, judge, current, options)?);
        Ok(review)
    }

    /// Checks the disks, assuming that the whole plan starts at once.
    pub(crate) fn check_disks(
        &mut self,
        plan: &[Row<'_>],
        current: &ClusterState,
        sizes: &Sizes,
        mut ledger: Ledger,
    ) {
        let (topics, mut frees) = (topics_of(current), Vec::new());
        for row in plan {
            let Some((topic, now)) = located(&topics, row) else { continue };
            let transfer = Transfer::new(sizes, topic, now, row.replicas);
            ledger.start(&transfer);
            ledger.directories.reassign(sizes.of(topic), now, row.replicas, row.log_dirs);
            frees.extend(transfer.frees);
        }
        ledger.finish(&frees);
        self.add_disks(&ledger, false);
    }

    /// Adds the state of the disks after the plan has run.
    pub(crate) fn add_disks(&mut self, ledger: &Ledger, is_ordered: bool) {
        self.findings.extend(ledger.findings(is_ordered));
        self.not_checked.extend(ledger.not_checked());
        self.disks = ledger.rows();
    }

    /// Sets the cause of each finding, and returns the causes.
    pub(crate) fn causes(&mut self, judge: Option<&Judge<'_>>) -> Vec<Cause> {
        causes(&mut self.findings, judge, None)
    }
}
