//! What one or more inputs say about a cluster.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use super::{LogDirs, Part, Sizes, Snapshot};
use crate::value::Note;

/// A snapshot whose replica sizes are in a compact table, with the notes from reading it.
#[derive(Clone, Debug, Default)]
pub(crate) struct ClusterFacts {
    /// Everything but the log directories.
    pub(crate) snapshot: Snapshot,
    pub(crate) sizes: Option<Sizes>,
    pub(crate) notes: PartNotes,
    pub(crate) source: Option<Source>,
}

/// Where the topics come from, which says whether they are all that the cluster has.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) enum Origin {
    Snapshot,
    Text,
    Data,
}

/// How a cluster was loaded. With it, a snapshot gives the same answers as the original inputs.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Source {
    pub(crate) topics: Origin,
    /// Whether the log directories were an input of their own, or `None` if no input could have had them.
    pub(crate) explicit_sizes: Option<bool>,
    /// A listing of the brokers' disks, as JSON.
    pub(crate) listing: Option<String>,
    /// The notes about the inputs, or `None` to use those about the snapshot.
    pub(crate) notes: Option<PartNotes>,
    pub(crate) other_notes: Vec<Note>,
}

/// Notes about the input, by the part that they concern. A result lists those of the parts that it uses.
#[derive(Clone, Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct PartNotes {
    brokers: Vec<Note>,
    topics: Vec<Note>,
    log_dirs: Vec<Note>,
    groups: Vec<Note>,
}

impl PartNotes {
    pub(crate) const fn of(&mut self, part: Part) -> &mut Vec<Note> {
        match part {
            Part::Brokers => &mut self.brokers,
            Part::Topics => &mut self.topics,
            Part::LogDirs => &mut self.log_dirs,
            Part::Groups => &mut self.groups,
        }
    }

    /// Returns the notes of these parts, in their order. An input that holds two parts has its notes listed once.
    pub(crate) fn collect(&self, parts: &[Part]) -> Vec<Note> {
        let of = |part: &Part| match part {
            Part::Brokers => &self.brokers,
            Part::Topics => &self.topics,
            Part::LogDirs => &self.log_dirs,
            Part::Groups => &self.groups,
        };
        let mut notes = Vec::new();
        for note in parts.iter().flat_map(of) {
            if !notes.contains(note) {
                notes.push(note.clone());
            }
        }
        notes
    }
}

impl From<Snapshot> for ClusterFacts {
    fn from(mut snapshot: Snapshot) -> Self {
        let sizes = snapshot.log_dirs.take().map(|dirs| Sizes::from(&dirs));
        Self { snapshot, sizes, ..Self::default() }
    }
}

impl ClusterFacts {
    /// Returns the public form.
    pub(crate) fn into_snapshot(self) -> Snapshot {
        Snapshot { log_dirs: self.sizes.as_ref().map(Sizes::to_log_dirs), ..self.snapshot }
    }

    /// Adds a later description. Returns the names of the brokers, topics and partitions on which the two disagree.
    pub(crate) fn merge(&mut self, Self { snapshot, sizes, mut notes, .. }: Self) -> Vec<String> {
        for part in Part::ALL {
            self.notes.of(part).append(notes.of(part));
        }
        self.sizes = match (self.sizes.take(), sizes) {
            (Some(known), Some(later)) => Some(Sizes::from(&known.to_log_dirs().merged(later.to_log_dirs()))),
            (known, later) => known.or(later),
        };
        self.snapshot.merge(snapshot)
    }

    /// Sorts the log directories, which Kafka lists in no fixed order.
    pub(crate) fn sort_sizes(&mut self) {
        if let Some(sizes) = &mut self.sizes {
            *sizes = Sizes::from(&LogDirs::default().merged(sizes.to_log_dirs()));
        }
    }
}
