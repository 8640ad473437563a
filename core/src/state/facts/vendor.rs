//! Recognizes Redpanda, whose brokers speak Kafka's protocol but replicate with Raft.

use super::types::ClusterFacts;
use crate::findings::{Finding, FindingCode};

const REDPANDA: &str = "the brokers are Redpanda, where a partition needs a majority of its replicas; these results apply \
     Kafka's ISR rules, so they may show a partition as available when it is offline";

impl ClusterFacts<'_> {
    /// Records that the brokers are Redpanda.
    pub(crate) fn note_redpanda(&mut self) {
        if self.vendor_note().is_none() {
            self.other_notes.push(Finding::note(FindingCode::NotKafka, REDPANDA));
        }
    }

    /// Returns the note that the brokers are not Kafka.
    pub(crate) fn vendor_note(&self) -> Option<&Finding> {
        self.other_notes.iter().find(|note| note.code == FindingCode::NotKafka)
    }

    /// Returns whether the cluster id, a topic, a config or a log directory has a name that only Redpanda gives.
    pub(crate) fn shows_redpanda(&self) -> bool {
        let is_own = |name: &str| name.starts_with("redpanda.");
        let mut topics = self.topics.iter().flat_map(|state| &state.topics);
        let mut dirs = self.sizes.iter().flat_map(|sizes| &sizes.dirs);
        self.snapshot.cluster_id.as_deref().is_some_and(is_own)
            || dirs.any(|dir| dir.log_dir.starts_with("/var/lib/redpanda/"))
            || topics.any(|topic| {
                topic.name.starts_with("_redpanda.")
                    || topic.configs.iter().flatten().any(|(name, _)| is_own(name))
            })
    }

    /// Adds the note if the facts show Redpanda.
    pub(crate) fn detect_vendor(&mut self) {
        if self.shows_redpanda() {
            self.note_redpanda();
        }
    }
}
