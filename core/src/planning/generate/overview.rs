//! The overview of a generated plan.

use alloc::{format, vec::Vec};

use super::run::Generated;
use crate::{
    analysis::{Overview, OverviewLine, Problems},
    error::count_of,
};

impl Generated {
    /// Writes the overview, once the findings and notes are complete.
    pub(super) fn summarize(&mut self) {
        let seed = self.proposed.seed.map(|seed| format!(", with seed {seed}")).unwrap_or_default();
        let subject = format!("plan for {}{seed}", count_of("partition", self.planned().len()));
        let line = OverviewLine::new("placement", "ignores where replicas are now; rebalance copies less");
        let problems = Problems { findings: &self.findings, causes: &self.causes };
        let remarks = Overview::note_lines(&self.notes);
        self.overview = Overview::with_risks(
            problems.after(subject),
            Vec::from([line]),
            self.not_checked.clone(),
            problems.risks(),
            &remarks,
        );
    }
}
