//! The topic that exists while the probe runs. It follows no rule and holds no user data, so reports and planners skip it.

use alloc::borrow::Cow;

use super::{ClusterState, Snapshot};

/// The topic's name. `MirrorMaker` skips names with two leading underscores by default.
pub(crate) const PROBE_TOPIC: &str = "__podstripe_probe";

impl ClusterState {
    /// Removes the topic of a running probe. Requests that are read from plain data do this themselves.
    pub fn remove_probe_topic(&mut self) {
        self.topics.retain(|topic| topic.name != PROBE_TOPIC);
    }
}

impl Snapshot {
    pub(crate) fn without_probe_topic(&self) -> Cow<'_, Self> {
        let mut snapshot = Cow::Borrowed(self);
        if self.topics.as_ref().is_some_and(|state| state.topic(PROBE_TOPIC).is_some()) {
            snapshot.to_mut().topics.iter_mut().for_each(ClusterState::remove_probe_topic);
        }
        snapshot
    }
}
