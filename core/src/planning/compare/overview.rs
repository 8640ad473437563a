//! The overview of a comparison: the exposure and cost of its first choices.

use alloc::{format, string::String, vec::Vec};

use super::result::{ComparedChoice, Comparison};
use crate::{
    analysis::{Overview, OverviewLine, Severity, Share, Verdict},
    error::count_of,
    value::brief,
};

const MAX_CHOICES: usize = 12;

impl Comparison {
    /// Writes the overview, once the choices are complete.
    pub(super) fn summarize(&mut self) {
        let fitting = self.choices.iter().filter(|choice| choice.fits == Some(true)).count();
        let headline = format!(
            "{fitting} of {} for pod {} can be used, with {} on {}",
            count_of("choice", self.choices.len()),
            brief(&self.pod),
            count_of("partition", self.partitions),
            count_of("broker", self.brokers)
        );
        let mut lines: Vec<_> =
            self.choices.iter().take(MAX_CHOICES).map(|choice| self.line(choice)).collect();
        if self.choices.len() > MAX_CHOICES {
            lines.push(OverviewLine::new("not shown", count_of("choice", self.choices.len() - MAX_CHOICES)));
        }
        self.overview = Overview::with_notes(headline, lines, Vec::new(), &self.notes);
    }

    fn line(&self, choice: &ComparedChoice) -> OverviewLine {
        let size = choice.pod_size.map(|size| format!(", pod of {size}")).unwrap_or_default();
        let (result, severity) = if let Some(outcome) = &choice.outcome {
            let codes: Vec<String> = outcome.findings.iter().map(|code| code.name().into()).collect();
            let (problem, severity) = match (choice.fits, outcome.verdict) {
                (Some(false), _) => ("; does not fit".into(), Some(Severity::Error)),
                (_, Verdict::Findings) => {
                    (format!("; findings: {}", codes.join(", ")), Some(Severity::Warning))
                }
                (_, Verdict::Fine) => (String::new(), None),
            };
            let exposure = Share { part: outcome.reached, whole: self.partitions }.percent();
            let copies = count_of("replica", outcome.replicas_moved);
            (format!("exposes {exposure}% of the partitions, and copies {copies}{problem}"), severity)
        } else {
            (choice.error.as_ref().map_or("", |error| error.message()).into(), Some(Severity::Error))
        };
        OverviewLine::new("choice", format!("interval {}{size}: {result}", choice.interval)).marked(severity)
    }
}
