//! The overview of a search for stray replicas.

use alloc::{format, vec::Vec};

use super::report::Strays;
use crate::{
    analysis::{Overview, OverviewLine, Severity, size_text},
    error::count_of,
    findings::{Finding, FindingCode, Verdict, take_doubts},
    state::MovedState,
};

impl Strays {
    /// Writes the findings and the overview, once the notes are complete.
    pub(crate) fn summarize(&mut self) {
        let mut lines = Vec::new();
        for (label, noun, count, what) in [
            ("already renamed", "log", self.already_moved.len(), "still on disk"),
            ("unknown", "log", self.unknown.len(), "not in the listing, which may be partial"),
            ("missing", "replica", self.missing.len(), "not on disk"),
            ("not scanned", "directory listing", self.unscanned.len(), "failed"),
        ] {
            if count > 0 {
                let text = format!("{} {what}", count_of(noun, count));
                lines.push(OverviewLine::new(label, text).marked(Some(Severity::Info)));
            }
        }
        let headline = if !self.strays.is_empty() {
            format!(
                "{}, {}, on {}",
                count_of("stray replica", self.strays.len()),
                size_text(self.stray_bytes.get()),
                count_of("broker", self.stray_bytes_by_broker.len())
            )
        } else if self.unknown.is_empty() && self.unscanned.is_empty() {
            "no stray replicas".into()
        } else {
            "no stray replicas among the logs that could be checked".into()
        };
        self.overview = Overview::with_notes(headline, lines, Vec::new(), &self.notes);
        self.findings = take_doubts(&mut self.notes);
        let renamed = self.already_moved.iter().filter(|log| log.state == Some(MovedState::StrayDir));
        let count = self.strays.len() + renamed.count();
        if count > 0 {
            let message = format!("the disks hold {}", count_of("stray log", count));
            self.findings.insert(0, Finding::warning(FindingCode::StrayLogs, message));
        }
        self.verdict = Verdict::of(&self.findings);
    }
}
