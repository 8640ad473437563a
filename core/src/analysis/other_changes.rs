//! Changes beside a plan that bump the epochs of groups.
//!
//! A group of the new protocols bumps its epoch when the hash over its topics is another at a heartbeat. So do new
//! partitions, and a topic that is created, or deleted, while the group is subscribed to it. A share group bumps it once
//! more when the state of its new partitions is initialised. A group whose hash was never stored gets its first one with
//! the next heartbeat after `group.version` is raised to the release that has hashes (KIP-1101: 4.1).

use alloc::{string::String, vec::Vec};

use super::{Group, GroupType};

/// Topic and cluster changes outside a plan.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct OtherChanges {
    /// Topics that get more partitions.
    pub partitions_added: Vec<String>,
    /// Topics that are created.
    pub topics_created: Vec<String>,
    /// Topics that are deleted.
    pub topics_deleted: Vec<String>,
    /// Whether `group.version` is raised to the first release with hashes.
    pub group_version_raised: bool,
}

impl OtherChanges {
    /// Returns the maximum number of epoch bumps that these changes cause, or `None` for a classic group. Changes
    /// between two heartbeats count once.
    #[must_use]
    pub fn most_bumps(&self, group: &Group) -> Option<u64> {
        let initialised = match group.group_type {
            GroupType::Classic => return None,
            GroupType::Share => 2,
            GroupType::Consumer | GroupType::Streams => 1,
        };
        let read = |topics: &[String]| {
            let read = |topic: &&String| group.topics.contains(topic);
            topics.iter().filter(read).count() as u64
        };
        let grown = read(&self.partitions_added) + read(&self.topics_created);
        Some(initialised * grown + read(&self.topics_deleted) + u64::from(self.group_version_raised))
    }
}
