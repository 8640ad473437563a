//! Collects the replicas that share one problem, for one finding about all of them.

use alloc::{collections::BTreeSet, format, string::String, vec::Vec};
use core::fmt::Display;

use crate::{
    analysis::{Finding, FindingCode, Severity},
    cluster::BrokerId,
    error::{listed, named},
    value::brief,
};

#[derive(Default)]
pub(crate) struct AffectedReplicas {
    brokers: BTreeSet<BrokerId>,
    partitions: Vec<String>,
}

impl AffectedReplicas {
    /// Adds a replica. Those of one partition must follow each other.
    pub(crate) fn add(&mut self, topic: &str, partition: i32, broker: BrokerId) {
        self.brokers.insert(broker);
        let name = format!("{}-{partition}", brief(topic));
        if self.partitions.last() != Some(&name) {
            self.partitions.push(name);
        }
    }

    /// Returns a finding if there is any replica. `describe` gets the partitions and the brokers.
    pub(crate) fn finding(
        self,
        code: FindingCode,
        severity: Severity,
        describe: impl FnOnce(&dyn Display, &dyn Display) -> String,
    ) -> Option<Finding> {
        if self.brokers.is_empty() {
            return None;
        }
        let brokers = Vec::from_iter(self.brokers);
        let message = describe(&listed(&self.partitions), &named(&brokers));
        Some(Finding::new(code, severity, message).with_brokers(brokers))
    }
}
