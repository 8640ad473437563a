//! How many partitions are in which [condition](crate::analysis::Condition).

use serde::Serialize;

use crate::analysis::{Condition, KafkaVersion, partitions::blocked_writes::has_too_few_replicas};

/// Partition counts by state. A count is `None` if the input lacks the data for it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Health {
    /// Total number of partitions.
    pub partitions: u64,
    /// Number of offline partitions, or `None` if unknown.
    pub offline: Option<u64>,
    /// Number of under-replicated partitions, including offline ones, or `None` if unknown.
    pub under_replicated: Option<u64>,
    /// Number of partitions that reject `acks=all` writes, including offline ones, or `None` if unknown.
    pub under_min_isr: Option<u64>,
    /// Number of partitions that `kafka-topics --under-min-isr-partitions` lists, or `None` if unknown. Includes
    /// partitions whose replication factor is below `min.insync.replicas`, even if they accept writes.
    pub under_min_isr_setting: Option<u64>,
    /// Number of partitions exactly at min ISR, or `None` if unknown.
    pub at_min_isr: Option<u64>,
    /// Number of partitions not led by their preferred leader, excluding those being reassigned. `None` if unknown.
    pub leader_not_preferred: Option<u64>,
    /// Number of partitions being reassigned.
    pub moving: u64,
}

/// The counts while partitions are added.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct HealthCount {
    partitions: u64,
    /// Partitions of which the source shows the ISR.
    shown: u64,
    /// Partitions of which it shows a leader, or that there is none.
    led: u64,
    offline: u64,
    under_replicated: u64,
    under_min_isr: u64,
    under_min_isr_setting: u64,
    at_min_isr: u64,
    leader_not_preferred: u64,
    reassigning: u64,
}

impl HealthCount {
    /// Counts a partition; `shows_leader` says whether the source does.
    pub(crate) fn add(&mut self, condition: &Condition, shows_leader: bool, version: KafkaVersion) {
        let replicas = condition.assigned + condition.adding;
        let rejects_writes =
            condition.under_min_isr() || has_too_few_replicas(replicas, condition.min_isr, version);
        self.partitions += 1;
        self.shown += u64::from(condition.shows_isr);
        self.led += u64::from(shows_leader);
        self.offline += u64::from(condition.offline());
        self.under_replicated += u64::from(condition.under_replicated());
        self.under_min_isr += u64::from(rejects_writes);
        self.under_min_isr_setting += u64::from(condition.under_min_isr_setting());
        self.at_min_isr += u64::from(condition.at_min_isr());
        self.leader_not_preferred += u64::from(condition.leader_not_preferred);
        self.reassigning += u64::from(condition.reassigning);
    }

    /// Whether every partition shows its ISR.
    pub(crate) const fn shows_isr(&self) -> bool {
        self.shown == self.partitions
    }

    /// Whether every partition shows its leader, or that it has none.
    pub(crate) const fn shows_leaders(&self) -> bool {
        self.led == self.partitions
    }

    /// The counts.
    pub(crate) fn health(&self) -> Health {
        // Fenced and missing brokers show some of them even without the ISR.
        let by_isr = |count: u64| (self.shows_isr() || count > 0).then_some(count);
        Health {
            partitions: self.partitions,
            offline: by_isr(self.offline),
            under_replicated: by_isr(self.under_replicated),
            under_min_isr: by_isr(self.under_min_isr),
            under_min_isr_setting: by_isr(self.under_min_isr_setting),
            at_min_isr: self.shows_isr().then_some(self.at_min_isr),
            leader_not_preferred: self.shows_leaders().then_some(self.leader_not_preferred),
            moving: self.reassigning,
        }
    }
}
