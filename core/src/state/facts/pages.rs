//! Joins the responses that each have a part of one listing of topics, and says what is still missing.

use alloc::{collections::BTreeSet, format, string::String};

use super::types::{ClusterFacts, Origin, Page};
use crate::{
    findings::{Finding, FindingCode},
    state::{Fact, PROBE_TOPIC, Part, Unknown},
    value::brief,
};

const MISSING_PAGES: &str = "the listing has more pages than were given; load all of its pages together";
const OMITTED: &str = "the console may have left out topics, because its listing lacks ";

impl ClusterFacts<'_> {
    /// Records that the topics are a part of a listing. The gap is noted at once, because `parse` joins nothing.
    pub(crate) fn add_page(&mut self, page: Page) {
        match page {
            Page::AllNames { .. } => {}
            Page::MayOmitInternal { advice } => self.note_omitted(advice),
            Page::OneOf { .. } | Page::PartOf { .. } | Page::Before { .. } => {
                self.notes.of(Part::Topics).push(Finding::note(FindingCode::PartialView, MISSING_PAGES));
                self.add_unknown([Unknown { what: Fact::Topics, why: MISSING_PAGES.into() }].into());
            }
        }
        self.pending.pages.push(page);
    }

    /// Notes a topic that the listing should have. Every cluster with a consumer group has `__consumer_offsets`.
    fn note_omitted(&mut self, advice: &str) {
        let Some(state) = &self.topics else { return };
        let listed: BTreeSet<&str> = state.topics.iter().map(|topic| topic.name.as_str()).collect();
        // A console may filter topics by the user's role, and still show their logs. Logs on one broker are a stray's.
        let replicated = self.sizes.iter().flat_map(|sizes| {
            sizes.topics().filter(|(_, logs)| sizes.spans_brokers(logs)).map(|(name, _)| name)
        });
        let mut expected = ["__consumer_offsets"].into_iter().chain(replicated);
        let Some(name) = expected
            .find(|name| !listed.contains(name) && ![PROBE_TOPIC, "__cluster_metadata"].contains(name))
        else {
            return;
        };
        let message = format_args!("{OMITTED}{}; {advice} as a user who may see all topics", brief(name));
        let note = Finding::note(FindingCode::TopicsFiltered, message);
        self.notes.of(Part::Topics).push(note);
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
            self.notes.of(Part::Topics).retain(|note| !note.message.starts_with(OMITTED));
            let is_complete = self.scope.lists_all_topics || self.scope.topics == Origin::Snapshot;
            if !is_complete {
                self.note_omitted(advice);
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
