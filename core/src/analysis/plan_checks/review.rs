//! The checks that `validate` runs, and with it every call that returns or evaluates a plan.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    vec::Vec,
};

use super::{
    creation::{Controller, Creation, check_creations},
    validate::{PlanOptions, check_plan},
};
use crate::{
    analysis::{
        BrokerDisk, Cause, Finding, FindingCode, Judge, Ledger, NotChecked, Severity, Sizes, Transfer,
        causes, ignored_rules, located, topics_of,
    },
    error::Error,
    sorting::CollectByInsertion as _,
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

    /// Lists the partitions that the topics lack as not checked, because the topics may not be all.
    pub(crate) fn allow_unlisted(&mut self) {
        let count = self.findings.len();
        self.findings.retain(|finding| finding.code != FindingCode::UnknownPartition);
        if self.findings.len() < count {
            self.not_checked.push(NotChecked::UNLISTED);
        }
    }

    /// Checks the new partitions of the plan. Their findings replace those that assume a reassignment.
    pub(crate) fn check_creations(
        &mut self,
        creations: &[Creation<'_>],
        cluster: Controller<'_>,
        ledger: &mut Ledger,
    ) {
        let found = check_creations(creations, cluster, ledger, &mut self.not_checked);
        let first_new: BTreeMap<&str, i32> =
            creations.iter().filter_map(|it| it.rows.first()).map(Row::key).collect_by_insertion();
        let errors = found.iter().filter(|finding| finding.severity == Severity::Error);
        let rejected: BTreeSet<&str> = errors.filter_map(|finding| finding.topic.as_deref()).collect();
        self.findings.retain(|finding| {
            let Some((topic, first)) = finding.topic.as_deref().and_then(|it| first_new.get_key_value(it))
            else {
                return true;
            };
            let is_replaced = matches!(
                finding.code,
                FindingCode::UnknownPartition
                    | FindingCode::DuplicateReplica
                    | FindingCode::UnknownBroker
                    | FindingCode::UnavailableBroker
            );
            match finding.partition {
                Some(partition) => partition < *first || !is_replaced && !rejected.contains(topic),
                None => !rejected.contains(topic),
            }
        });
        self.findings.extend(found);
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
