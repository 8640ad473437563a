//! The overview of a diff: how many partitions differ, and where.

use alloc::{format, string::String, vec::Vec};

use super::diff::Diff;
use crate::{
    analysis::{NotChecked, Overview, OverviewLine, Problems},
    error::{count_of, listed},
    value::brief,
};

impl Diff {
    /// Writes the overview, once the findings and notes are complete. `is_checked` is whether findings were sought.
    pub(crate) fn summarize(&mut self, is_checked: bool) {
        let mut topics: Vec<String> = Vec::new();
        let mut last = None;
        for change in &self.partitions {
            if last.replace(&change.topic) != Some(&change.topic) {
                topics.push(format!("{}", brief(&change.topic)));
            }
        }
        let mut lines = Vec::new();
        if !topics.is_empty() {
            lines.push(OverviewLine::new("topics", format!("{}", listed(&topics))));
        }
        for (label, sign) in [("gains most", 1), ("loses most", -1)] {
            let mut most = (0, None);
            for it in &self.brokers {
                let change = sign * (i128::from(it.replicas_after) - i128::from(it.replicas_before));
                if change > most.0 {
                    most = (change, Some(it));
                }
            }
            if let Some(it) = most.1 {
                let after = count_of("replica", it.replicas_after);
                let text = format!("broker {}, from {} to {after}", it.broker, it.replicas_before);
                lines.push(OverviewLine::new(label, text));
            }
        }
        let mut not_checked = Vec::new();
        if !is_checked && self.summary.partitions_with_data_move > 0 {
            not_checked.push(NotChecked::FINISHING);
        }
        let problems = Problems { findings: &self.findings, causes: &[] };
        let headline = problems.after(self.counts());
        self.overview = Overview::with_risks(
            headline,
            lines,
            not_checked,
            problems.risks(),
            &Overview::note_lines(&self.notes),
        );
    }

    /// Returns the counts as a sentence, without those that are zero.
    fn counts(&self) -> String {
        let it = &self.summary;
        let moved = format!("move ({} to copy)", count_of("replica", it.replicas_added));
        let directories = if it.directory_moves == 1 {
            "replica to another log directory"
        } else {
            "replicas to another log directory"
        };
        let leaders = if it.preferred_leader_changes == 1 {
            "preferred leader changes"
        } else {
            "preferred leaders change"
        };
        let mut parts = Vec::new();
        for (count, what) in [
            (it.partitions_with_data_move, moved.as_str()),
            (it.partitions_order_only, "reordered only"),
            (it.directory_moves, directories),
            (it.unchanged, "unchanged"),
            (it.preferred_leader_changes, leaders),
            (it.replication_factor_changes, "with a new replication factor"),
            (it.only_before, "only in BEFORE"),
            (it.only_after, "only in AFTER"),
        ] {
            if count > 0 {
                parts.push(format!("{count} {what}"));
            }
        }
        if parts.is_empty() {
            return "no partitions on either side".into();
        }
        format!("{} on both sides: {}", count_of("partition", it.partitions), parts.join(", "))
    }
}
