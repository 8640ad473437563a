//! Joins the responses that each have a part of one listing of topics, and says what is still missing.

use alloc::{collections::BTreeSet, format, string::String};

use super::types::{ClusterFacts, Origin, Page};
use crate::{
    state::{Fact, Part, Unknown},
    value::{Note, NoteCode},
};

const MISSING_PAGES: &str = "the listing has more pages than were given; load all of its pages together";
const NO_INTERNAL: &str = "the listing lacks __consumer_offsets, so the console may have left out topics; ";

impl ClusterFacts<'_> {
    /// Records that the topics are a part of a listing. The gap is noted at once, because `parse` joins nothing.
    pub(crate) fn add_page(&mut self, page: Page) {
        match page {
            Page::AllNames { .. } => {}
            Page::MayOmitInternal { advice } => self.note_no_internal(advice),
            Page::OneOf { .. } | Page::PartOf { .. } | Page::Before { .. } => {
                self.notes.of(Part::Topics).push(Note::new(NoteCode::PartialView, MISSING_PAGES));
                self.add_unknown([Unknown { what: Fact::Topics, why: MISSING_PAGES.into() }].into());
            }
        }
        self.pending.pages.push(page);
    }

    fn note_no_internal(&mut self, advice: &str) {
        if self.topics.as_ref().is_some_and(|state| state.topic("__consumer_offsets").is_none()) {
            let note = Note::new(NoteCode::TopicsFiltered, format_args!("{NO_INTERNAL}{advice}"));
            self.notes.of(Part::Topics).push(note);
        }
    }

    /// Returns the request for the partitions of topics that a console has only named.
    pub(super) fn request_for_partitions(&self) -> Option<&'static str> {
        self.pending.pages.iter().find_map(|page| match page {
            Page::AllNames { request } => Some(*request),
            _ => None,
        })
    }

    /// Closes the gaps that other responses have filled, and describes those that remain.
    pub(super) fn join_pages(&mut self) {
        let advice = self.pending.pages.iter().find_map(|page| match page {
            Page::MayOmitInternal { advice } => Some(*advice),
            _ => None,
        });
        if let Some(advice) = advice {
            self.notes.of(Part::Topics).retain(|note| !note.message.starts_with(NO_INTERNAL));
            let is_complete = self.scope.lists_all_topics || self.scope.topics == Origin::Snapshot;
            if !is_complete && self.request_for_partitions().is_none() {
                self.note_no_internal(advice);
            }
        }
        let is_paged = |page: &Page| !matches!(page, Page::MayOmitInternal { .. } | Page::AllNames { .. });
        if !self.pending.pages.iter().any(is_paged) {
            return;
        }
        let gap = self.gap_in_pages();
        self.notes.of(Part::Topics).retain_mut(|note| {
            let is_about_pages = note.message.starts_with(MISSING_PAGES);
            if let (true, Some(gap)) = (is_about_pages, &gap) {
                note.message = format!("{MISSING_PAGES} ({gap})");
            }
            !is_about_pages || gap.is_some()
        });
        if gap.is_none() {
            self.snapshot.unknown.retain(|unknown| unknown.why != MISSING_PAGES);
        }
    }

    /// Describes what the pages lack, or returns `None` if they are the whole listing.
    fn gap_in_pages(&self) -> Option<String> {
        let mut topics: BTreeSet<&str> = BTreeSet::new();
        // A page counts only if all its topics are new. Pages overlap if the listing changed between two requests.
        let mut distinct_pages = 0_i64;
        let mut total_topics = 0_i64;
        for page in &self.pending.pages {
            let (Page::OneOf { names, .. } | Page::PartOf { names, .. }) = page else { continue };
            let known = topics.len();
            for name in names {
                total_topics += i64::from(topics.insert(name));
            }
            distinct_pages += i64::from(!names.is_empty() && topics.len() == known + names.len());
        }
        self.pending.pages.iter().find_map(|page| match page {
            Page::OneOf { count, .. } if *count != distinct_pages => {
                Some(format!("got {distinct_pages} of {count} pages, not counting any that repeats a topic"))
            }
            Page::PartOf { total, .. } if *total != total_topics => {
                Some(format!("got {total_topics} of {total} topics"))
            }
            Page::Before { topic, partition } if !self.lists_partition(topic, *partition) => {
                Some(format!("a missing page starts at {topic}-{partition}"))
            }
            _ => None,
        })
    }

    fn lists_partition(&self, topic: &str, partition: i64) -> bool {
        let topic = self.topics.as_ref().and_then(|state| state.topic(topic));
        topic.is_some_and(|topic| topic.partitions.iter().any(|now| i64::from(now.partition) == partition))
    }
}
