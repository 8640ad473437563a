//! What one step of a probe passes to the next. Changing these types changes the memory's format.

use alloc::collections::{BTreeMap, BTreeSet};
use serde::{Deserialize, Serialize};

use super::{
    request::ProbeFeature,
    totals::Totals,
    traffic::{baseline::Measured, watch::Watch},
};
use crate::{
    cluster::BrokerId,
    execute::{inspection::history::History, journal::journal},
};

const VERSION: u32 = 1;

journal! {
    /// The running totals of a probe or deployment. A driver passes them from one step to the next, and never stores them.
    ProbeMemory(pub(in crate::execute) Memory), "podstripeMemory", "a step", "memory"
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(in crate::execute) struct Memory {
    #[serde(rename = "podstripeMemory")]
    version: u32,
    /// The samples of each broker with the new build that are no longer recent.
    pub(super) totals: BTreeMap<BrokerId, Totals>,
    /// The features that have worked on the old build.
    pub(super) proven: BTreeSet<ProbeFeature>,
    pub(in crate::execute) traffic: Watch,
    /// The baseline of a probe. A deployment keeps its own in the journal.
    pub(super) baseline: Option<Measured>,
    /// The same for the brokers before and after their restart.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) history: Option<History>,
}

impl Memory {
    /// Returns the memory to go on with, or an empty one.
    pub(in crate::execute) fn resume(earlier: Option<&ProbeMemory>) -> Self {
        let empty = || Self {
            version: VERSION,
            totals: BTreeMap::new(),
            proven: BTreeSet::new(),
            traffic: Watch::default(),
            baseline: None,
            history: None,
        };
        earlier.map_or_else(empty, |memory| memory.0.clone())
    }
}
