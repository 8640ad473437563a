//! Whether the parts of a cluster are complete, and what a later complete listing makes obsolete.

use alloc::{format, string::String, vec::Vec};

use super::types::{ClusterFacts, Origin, PartNotes, Scope};
use crate::{
    findings::FindingCode,
    sorted_map::SortedMap,
    state::{ClusterState, Fact, Part, Snapshot, THROTTLED_REPLICAS, TopicState},
};

/// How much of a cluster's topics a listing has.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Coverage {
    /// There is no listing.
    #[default]
    Unknown,
    /// Some are known to be missing.
    Partial,
    /// The source does not say whether it was filtered, as with `kafka-topics --describe`.
    Unstated,
    Complete,
}

impl Scope {
    /// Returns what the sources state about their topics.
    pub(crate) fn coverage(
        self,
        topics: Option<&ClusterState>,
        details: &Snapshot,
        notes: &PartNotes,
    ) -> Coverage {
        if topics.is_none() {
            Coverage::Unknown
        } else if !details.has_all_topics() || notes.topic_filter().is_some() {
            Coverage::Partial
        } else if self.topics == Origin::Snapshot || self.lists_all_topics {
            Coverage::Complete
        } else {
            Coverage::Unstated
        }
    }
}

impl ClusterFacts<'_> {
    /// Removes the facts that a later input shows to be out of date. Merging field by field would keep them.
    pub(super) fn drop_superseded(&mut self, later: &Self, conflicts: &mut Vec<String>) {
        // Older releases did not mark the snapshots that they made from filtered tool output. Those lack both of these.
        let is_from_cluster = later.snapshot.cluster_id.is_some() || later.snapshot.kafka_version.is_some();
        let coverage = later.scope.coverage(later.topics.as_deref(), &later.snapshot, &later.notes);
        let has_all_topics =
            coverage == Coverage::Complete && (is_from_cluster || later.scope.lists_all_topics);
        // A snapshot that was made from tool output may have any of its parts filtered.
        let is_whole = |part, fact| {
            is_from_cluster
                && later.scope.topics == Origin::Snapshot
                && later.has(Part::Topics)
                && later.has(part)
                && !later.snapshot.lacks(fact)
        };
        if has_all_topics {
            self.drop_topics(later, is_whole(Part::Topics, Fact::Reassignments), conflicts);
        }
        self.drop_brokers(later, is_whole(Part::Brokers, Fact::Brokers), conflicts);
        if is_whole(Part::LogDirs, Fact::LogDirs) {
            self.sizes = None;
            self.snapshot.disks.retain(|_| later.snapshot.disks.is_empty());
        }
        if is_whole(Part::Groups, Fact::Groups) {
            self.snapshot.groups = None;
        }
    }

    /// Removes the deleted topics and partitions, and with `shows_moves` the reassignments and throttles.
    fn drop_topics(&mut self, later: &Self, shows_moves: bool, conflicts: &mut Vec<String>) {
        let Some((known, all)) = self.topics.as_mut().zip(later.topics.as_deref()) else { return };
        let all: SortedMap<&str, &TopicState> = all.topics.iter().map(|it| (it.name.as_str(), it)).collect();
        known.to_mut().topics.retain_mut(|topic| {
            let Some(newer) = all.get(topic.name.as_str()) else {
                conflicts.push(format!("topic {} is gone", topic.name));
                return false;
            };
            if let Some(count) = newer.known_partition_count().filter(|count| *count > 0)
                && topic.partitions.last().is_some_and(|last| last.partition >= count)
            {
                conflicts.push(format!("topic {}", topic.name));
                return false;
            }
            for now in topic.partitions.iter_mut().filter(|_| shows_moves) {
                (now.adding, now.removing) = (Vec::new(), Vec::new());
            }
            if let Some(configs) = topic.configs.as_mut().filter(|_| shows_moves && newer.configs.is_some()) {
                configs.retain(|(name, _)| !THROTTLED_REPLICAS.contains(&name.as_str()));
            }
            true
        });
        self.snapshot.unknown.retain(|unknown| match unknown.what {
            Fact::Topics | Fact::HiddenTopics => false,
            Fact::Reassignments | Fact::Configs => !shows_moves,
            _ => true,
        });
        let is_superseded = |code| {
            shows_moves
                || code == FindingCode::TopicsFiltered
                || code == FindingCode::PartialView && !self.snapshot.lacks(Fact::Configs)
        };
        self.notes.of(Part::Topics).retain(|note| !is_superseded(note.code));
    }

    /// Takes from a later list of live brokers which are stopped. With `is_whole`, it also removes those that are gone,
    /// and the states that have ended.
    fn drop_brokers(&mut self, later: &Self, is_whole: bool, conflicts: &mut Vec<String>) {
        let Some((known, all)) = self.snapshot.brokers.as_mut().zip(later.snapshot.brokers.as_ref()) else {
            return;
        };
        let all: SortedMap<_, _> = all.iter().map(|broker| (broker.id, broker)).collect();
        let lists_live = later.snapshot.lacks(Fact::FencedBrokers);
        known.retain_mut(|broker| {
            let before = broker.clone();
            match all.get(&broker.id) {
                Some(newer) if is_whole => {
                    broker.fenced &= newer.fenced;
                    broker.in_controlled_shutdown &= newer.in_controlled_shutdown;
                    broker.cordoned &= newer.cordoned || later.scope.hides_cordoned;
                }
                Some(newer) if lists_live => broker.fenced &= newer.fenced,
                None if lists_live && !self.scope.hides_fenced => broker.fenced = true,
                // Another kind of input may list brokers that are only planned.
                None if is_whole && !lists_live && self.scope.is_snapshot() => {
                    conflicts.push(format!("broker {} is gone", broker.id));
                    return false;
                }
                _ => {}
            }
            if *broker != before {
                conflicts.push(format!("broker {}", broker.id));
            }
            true
        });
    }
}
