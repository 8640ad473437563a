//! The overview of the hashes of topics and groups.

use alloc::{format, vec::Vec};

use super::report::TopicHashes;
use crate::{analysis::Overview, error::count_of};

impl TopicHashes {
    /// Writes the overview, once the notes are complete.
    pub(crate) fn summarize(&mut self) {
        let topics = self.topics.iter().filter(|topic| topic.hash.is_some()).count();
        let mut headline = format!("hashes of {topics} of {}", count_of("topic", self.topics.len()));
        if !self.groups.is_empty() {
            let groups = self.groups.iter().filter(|group| group.hash.is_some()).count();
            headline = format!("{headline} and {groups} of {}", count_of("group", self.groups.len()));
        }
        self.overview = Overview::with_notes(headline, Vec::new(), Vec::new(), &self.notes);
    }
}
