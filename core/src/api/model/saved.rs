//! Writes a cluster as a snapshot.

use alloc::string::String;

use super::cluster::ClusterModel;
use crate::{
    error::Error,
    findings::FindingCode,
    formats::{Record, facts_json},
    state::{ClusterFacts, Fact, Origin, Part, Unknown},
    value::{Top, Value},
};

impl ClusterModel<'_> {
    /// Returns the cluster as a snapshot, with its pods, rules and settings. See
    /// [`Snapshot::redacted`](crate::state::Snapshot::redacted) for `redact`.
    #[must_use]
    pub fn to_json(&self, redact: bool) -> String {
        let (mut facts, notes) = (self.facts(), self.notes_on(&Part::ALL));
        let has_source = self.scope.topics != Origin::Snapshot
            || self.scope.explicit_sizes == Some(true)
            || notes
                .iter()
                .any(|note| !matches!(note.code, FindingCode::RuleReplaced | FindingCode::RuleUnknown));
        // Without settings, the snapshot needs no newer version than its facts do.
        let record = match has_source && facts.snapshot.settings.if_any().is_some() {
            false => Record::Least,
            true if redact => Record::Kinds,
            true => Record::Notes,
        };
        facts.other_notes.retain(|note| note.code != FindingCode::RuleReplaced);
        if let Some(note) = notes.into_iter().find(|note| note.code == FindingCode::PartialView)
            && facts.snapshot.unknown.iter().all(|unknown| unknown.what == Fact::FencedBrokers)
        {
            facts.add_unknown([Unknown { what: Fact::HiddenTopics, why: note.message }].into());
        }
        if redact {
            facts.redact();
        }
        facts_json(&facts, record)
    }

    /// Like [`to_json`](Self::to_json), with `redact` as plain data.
    pub(crate) fn to_json_value(&self, redact: &Value) -> Result<String, Error> {
        Ok(self.to_json(!redact.is_null() && Top::new("redact", redact).field().flag()?))
    }

    /// Returns a snapshot on which every call gives exactly this cluster's results, with all notes. It has the latest
    /// format version. Use it to send the cluster to another process.
    #[must_use]
    pub fn to_exact_json(&self) -> String {
        facts_json(&self.facts(), Record::Exact)
    }

    fn facts(&self) -> ClusterFacts<'_> {
        self.with_topics(self.topics_with_probe()).take_facts()
    }
}
