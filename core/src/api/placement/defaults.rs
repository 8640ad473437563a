//! The counts and configs of new topics that give none.

use crate::{
    error::{listed, plural},
    findings::{Finding, FindingCode},
    state::TopicConfigs,
};

/// The defaults for one count.
#[derive(Clone, Copy)]
pub(super) struct Count {
    /// The caller's, which takes precedence.
    pub(super) given: Option<u32>,
    pub(super) cluster: Option<u32>,
}

#[derive(Clone, Copy)]
pub(super) struct Defaults<'a> {
    pub(super) partitions: Count,
    pub(super) replication_factor: Count,
    pub(super) configs: &'a TopicConfigs,
}

impl Count {
    /// Returns the note that these topics have taken the default, and whose it is.
    pub(super) fn note(self, what: &str, topics: &[&str]) -> Option<Finding> {
        let count = self.given.or(self.cluster).filter(|_| !topics.is_empty())?;
        let whose = if self.given.is_some() { "the given default" } else { "the cluster's default" };
        let message = format_args!(
            "topic{} {}: the {what} is {count}, which is {whose}",
            plural(topics.len()),
            listed(topics)
        );
        Some(Finding::note(FindingCode::DefaultUsed, message))
    }
}

impl Defaults<'_> {
    pub(super) fn partitions(self) -> Option<i32> {
        let Count { given, cluster } = self.partitions;
        given.or(cluster).map(|count| count.try_into().unwrap_or(i32::MAX))
    }

    pub(super) fn replication_factor(self) -> Option<i16> {
        let Count { given, cluster } = self.replication_factor;
        given.or(cluster).map(|count| count.try_into().unwrap_or(i16::MAX))
    }
}
