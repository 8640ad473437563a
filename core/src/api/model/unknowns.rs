//! The facts that a model lacks for a plan.

use alloc::vec::Vec;

use super::cluster::ClusterModel;
use crate::{
    analysis::{Finding, unknowns},
    state::{NO_SIZES, Row},
};

impl ClusterModel<'_> {
    /// Returns warnings about the missing facts on which the safety of a plan depends, or of any plan if it is `None`.
    pub(crate) fn unknowns_of(&self, plan: Option<&[Row<'_>]>) -> Vec<Finding> {
        let mut findings =
            Vec::from_iter(unknowns::racks(self.brokers()).filter(|_| self.cluster.rack_aware));
        if let Some(current) = self.topics() {
            let sizes = self.sizes().unwrap_or(&NO_SIZES);
            findings.extend(unknowns::storage(self.brokers(), current, sizes, &self.details.disks, plan));
            findings.extend(unknowns::of_moves(current, self.min_isr, plan.unwrap_or_default()));
        }
        findings
    }
}
