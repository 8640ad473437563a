//! What cannot be created while the brokers of a step shut down.
//!
//! A broker in controlled shutdown takes no new replica. So a topic cannot be created, or grown, if its partitions need more
//! brokers than are left of those that they may use. Once the brokers are down, they are fenced and take followers again.

use alloc::{collections::BTreeSet, string::String, vec, vec::Vec};
use serde::Serialize;

use crate::{
    analysis::Judge,
    cluster::{Broker, BrokerId},
};

/// Partitions that cannot be created while the brokers of a step shut down.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct BlockedCreation {
    /// The pod that the partitions are confined to, or `None` for partitions without a rule.
    pub pod: Option<String>,
    /// The highest replication factor in use that the remaining brokers cannot support.
    pub replication_factor: u64,
    /// Number of remaining eligible brokers.
    pub brokers: u64,
}

/// The replication factors of the partitions that use each set of brokers.
#[derive(Debug)]
pub(super) struct Factors(Vec<BTreeSet<usize>>);

impl Factors {
    pub(super) fn new(judge: &Judge<'_>) -> Self {
        Self(vec![BTreeSet::new(); judge.eligibility().sets().len()])
    }

    pub(super) fn add(&mut self, set: usize, replicas: usize) {
        if let Some(factors) = self.0.get_mut(set) {
            factors.insert(replicas);
        }
    }

    /// What does not fit without these brokers, and does with them.
    pub(super) fn blocked(&self, judge: &Judge<'_>, down: &[BrokerId]) -> Vec<BlockedCreation> {
        let mut blocked = Vec::new();
        let takes_replicas = |id: &&BrokerId| judge.broker(**id).is_some_and(Broker::is_usable);
        for ((factors, members), set) in
            self.0.iter().zip(judge.all_members()).zip(judge.eligibility().sets())
        {
            let all = members.ids().iter().filter(takes_replicas).count();
            let goes = |id: &&BrokerId| members.place(**id).is_some() && takes_replicas(id);
            let left = all - down.iter().filter(goes).count();
            if let Some(factor) = factors.iter().rfind(|factor| (left + 1..=all).contains(factor)) {
                let (replication_factor, brokers) = (*factor as u64, left as u64);
                blocked.push(BlockedCreation { pod: set.pod.clone(), replication_factor, brokers });
            }
        }
        blocked
    }
}
