//! The overviews of what is derived from a plan: its batches, its rollback and its election.

use alloc::{format, vec::Vec};

use super::batches::Batches;
use crate::{
    analysis::{Overview, OverviewLine, Problems, duration_text},
    error::count_of,
    reassign::{Election, Rollback},
    value::Decimal,
};

impl Batches {
    /// Writes the overview, once the findings and notes are complete.
    pub(super) fn summarize(&mut self) {
        let mut partitions = 0;
        let mut replicas = 0;
        let mut bytes = Some(0);
        let mut seconds = Some(0);
        for batch in &self.batches {
            partitions += batch.plan.entries.len();
            replicas += batch.replicas_added;
            if batch.replicas_added > 0 {
                bytes = add(bytes, batch.bytes);
                seconds = add(seconds, batch.seconds);
            }
        }
        let content = format!("{}, {}", count_of("partition", partitions), count_of("new replica", replicas));
        let subject = match self.batches.len() {
            0 => "nothing to change".into(),
            1 => format!("1 batch: {content}"),
            count => format!("{count} batches: {content}"),
        };
        let mut lines = Vec::new();
        if replicas > 0 {
            lines.push(OverviewLine::copies(&count_of("replica", replicas), bytes.map(Decimal::from), false));
            lines.extend(
                seconds.map(|it| OverviewLine::new("time", format!("at least {}", duration_text(it)))),
            );
        }
        let problems = Problems { findings: &self.findings, causes: &self.causes };
        let headline = problems.after(subject);
        let notes = Overview::note_lines(&self.notes);
        self.overview =
            Overview::with_risks(headline, lines, self.not_checked.clone(), problems.risks(), &notes);
    }
}

/// Returns a sum, which is unknown if a part is.
fn add(sum: Option<i128>, part: Option<Decimal>) -> Option<i128> {
    Some(sum?.saturating_add(part?.get()))
}

impl Rollback {
    /// Writes the overview, once the notes are complete.
    pub(super) fn summarize(&mut self) {
        let partitions = count_of("partition", self.plan.entries.len());
        let headline = format!("rollback: restores the assignment of {partitions}");
        self.overview = Overview::with_notes(headline, Vec::new(), Vec::new(), &self.notes);
    }
}

impl Election {
    /// Writes the overview, once the notes are complete.
    pub(super) fn summarize(&mut self) {
        let headline = match self.partitions.len() {
            0 => "no leader to elect".into(),
            count => format!("election of the preferred leader for {}", count_of("partition", count)),
        };
        self.overview = Overview::with_notes(headline, Vec::new(), Vec::new(), &self.notes);
    }
}
