//! The setting of a verdict: which broker runs which build, the time and the limits.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    string::String,
};

use super::request::ProbeThresholds;
use crate::cluster::BrokerId;

/// The brokers, time and limits of one verdict.
#[derive(Clone, Copy)]
pub(in crate::execute) struct Trial<'a> {
    pub(in crate::execute) builds: &'a Builds,
    pub(in crate::execute) now: u64,
    pub(in crate::execute) limits: &'a ProbeThresholds,
    /// The topics and groups whose traffic does not count.
    pub(in crate::execute) disregarded: &'a [String],
}

impl Trial<'_> {
    pub(super) fn disregards(&self, name: &str) -> bool {
        self.disregarded.iter().any(|it| it == name)
    }
}

/// How far a rollout has come.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::execute) enum Phase {
    /// Some canary brokers are still to be restarted.
    Pod,
    /// All have the new build, and the verdict decides the promotion.
    Soak,
    /// The same, but the restarts were not observed.
    Probe,
    /// The other brokers are being restarted.
    Promoted,
}

impl Phase {
    /// Returns whether a pass needs all of the evidence.
    pub(super) const fn is_gate(self) -> bool {
        matches!(self, Self::Soak | Self::Probe)
    }
}

/// The two sides of a comparison.
pub(in crate::execute) struct Builds {
    /// The brokers with the new build, and from when each serves clients with it, in milliseconds.
    pub(in crate::execute) new: BTreeMap<BrokerId, u64>,
    /// The brokers with the old build, or `None` for all others.
    pub(in crate::execute) old: Option<BTreeSet<BrokerId>>,
    /// From when no broker is restarting, in milliseconds.
    pub(in crate::execute) calm_millis: u64,
    pub(in crate::execute) phase: Phase,
}

impl Builds {
    /// Creates the sides of a rollout that ended at one time.
    pub(super) fn since(millis: u64, new: &[BrokerId], old: Option<&[BrokerId]>) -> Self {
        Self {
            new: new.iter().map(|id| (*id, millis)).collect(),
            old: old.map(|ids| ids.iter().copied().collect()),
            calm_millis: 0,
            phase: Phase::Soak,
        }
    }

    pub(in crate::execute) fn is_old(&self, broker: BrokerId) -> bool {
        !self.new.contains_key(&broker) && self.old.as_ref().is_none_or(|ids| ids.contains(&broker))
    }

    /// Returns whether a broker served clients with the new build at this time.
    pub(in crate::execute) fn is_new(&self, broker: BrokerId, millis: u64) -> bool {
        self.new.get(&broker).is_some_and(|since| millis >= *since)
    }
}
