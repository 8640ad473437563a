//! A partition's lists while it is being reassigned, as Kafka's controller keeps them.
//!
//! Source: `PartitionReassignmentReplicas`, `PartitionReassignmentRevert` and
//! `ReplicationControlManager.changePartitionReassignment`; the oracle compares all of this with them at random.
//!
//! ```text
//! on [1 2 3], target [1 2 4]     replicas 1 2 4 3      adding 4    removing 3
//! 4 is in sync                   replicas 1 2 4
//! ```
//!
//! # A plan over one in flight
//! A new target is compared with all replicas that are listed, those being added and removed included. The controller
//! overwrites `adding` and `removing` only where the new list is not empty, so that an old entry can remain and contradict
//! the new one. From 4.3 on such a reassignment waits for replicas that it also removes, and never completes:
//!
//! ```text
//! in flight  replicas 4 5 3 1 2 0   adding 3 4 5   removing 0 1 2
//! [1 2 0]    replicas 1 2 0 3 4 5   adding 3 4 5   removing 3 4 5      only a cancellation ends it
//! ```

use alloc::{collections::BTreeSet, vec::Vec};

use crate::{
    analysis::KafkaVersion,
    cluster::BrokerId,
    state::{PartitionState, missing},
};

/// The controller's reassignment state for a partition.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Reassignment {
    /// All replicas: the target, then those being removed.
    pub replicas: Vec<BrokerId>,
    /// The replicas being added, ascending.
    pub adding: Vec<BrokerId>,
    /// The replicas being removed, ascending.
    pub removing: Vec<BrokerId>,
}

/// The state of a partition after a reassignment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Completed {
    /// The replicas.
    pub replicas: Vec<BrokerId>,
    /// The in-sync replicas.
    pub isr: Vec<BrokerId>,
}

impl Reassignment {
    /// Creates a state from its replica lists.
    #[must_use]
    pub const fn new(replicas: Vec<BrokerId>, adding: Vec<BrokerId>, removing: Vec<BrokerId>) -> Self {
        Self { replicas, adding, removing }
    }

    /// Returns the current state of a partition.
    #[must_use]
    pub fn of(now: &PartitionState) -> Self {
        Self::new(now.replicas.clone(), now.adding.clone(), now.removing.clone())
    }

    /// Returns the state after a new target is submitted.
    #[must_use]
    pub fn retargeted(&self, target: &[BrokerId]) -> Self {
        let ascending = |mut ids: Vec<BrokerId>| {
            ids.sort_unstable();
            ids
        };
        let (removing, adding) =
            (ascending(missing(&self.replicas, target)), ascending(missing(target, &self.replicas)));
        let replicas = target.iter().chain(&removing).copied().collect();
        // An empty list is not written, so the old one remains.
        let written =
            |new: Vec<BrokerId>, old: &Vec<BrokerId>| if new.is_empty() { old.clone() } else { new };
        Self { replicas, adding: written(adding, &self.adding), removing: written(removing, &self.removing) }
    }

    /// Returns the replicas that `--cancel` restores.
    #[must_use]
    pub fn cancelled(&self) -> Vec<BrokerId> {
        let adding: BTreeSet<BrokerId> = self.adding.iter().copied().collect();
        self.replicas.iter().filter(|id| !adding.contains(*id)).copied().collect()
    }

    /// Returns whether a reassignment is in progress.
    #[must_use]
    pub fn is_in_flight(&self) -> bool {
        !self.adding.is_empty() || !self.removing.is_empty()
    }

    /// Returns whether a replica is both added and removed, which blocks completion since Kafka 4.3.
    #[must_use]
    pub fn contradicts_itself(&self) -> bool {
        self.adding.iter().any(|id| self.removing.contains(id))
    }

    /// Returns the final state for the given ISR, or `None` if the reassignment cannot complete yet.
    #[must_use]
    #[cfg_attr(hot_paths, optimize(speed))]
    pub fn completed(&self, isr: &[BrokerId], version: KafkaVersion) -> Option<Completed> {
        if !self.is_in_flight() {
            return None;
        }
        let kept = |ids: &[BrokerId]| -> Vec<BrokerId> {
            ids.iter().filter(|id| !self.removing.contains(id)).copied().collect()
        };
        let (replicas, isr) = (kept(&self.replicas), kept(isr));
        if !self.removing.is_empty() && (replicas.is_empty() || isr.is_empty()) {
            return None;
        }
        let in_sync = |ids: &[BrokerId]| ids.iter().all(|id| isr.contains(id));
        let waits_for_all = version.waits_for_all_targets() || self.adding.len() < self.removing.len();
        let is_complete = (version.waits_for_all_targets() || in_sync(&self.adding))
            && (!waits_for_all || in_sync(&replicas));
        is_complete.then_some(Completed { replicas, isr })
    }
}
