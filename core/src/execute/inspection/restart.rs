//! The progress of each restarted broker. Changing this type changes the journal's format.

use alloc::collections::BTreeMap;
use serde::{Deserialize, Serialize};

use crate::cluster::BrokerId;

/// How far the comparison of a restarted broker has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(in crate::execute) enum Restart {
    /// Its command was started.
    Started,
    /// It has been seen to stop.
    Stopped,
    /// It has been back in sync since this second.
    Due {
        since: u64,
    },
    Compared,
}

pub(super) type Restarts = BTreeMap<BrokerId, Restart>;

impl Restart {
    /// Returns whether a round that began at this time describes the broker after its restart.
    pub(super) const fn is_back(self, at_millis: u64) -> bool {
        match self {
            Self::Started | Self::Stopped => false,
            Self::Due { since } => at_millis / 1000 >= since,
            Self::Compared => true,
        }
    }
}
