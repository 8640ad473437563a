//! The overview of an explanation: what was placed, and what failed.

use alloc::{format, string::String, vec::Vec};

use super::result::{Explanation, TopicExplanation};
use crate::{
    analysis::Overview,
    error::count_of,
    findings::{Counts, problems},
    value::brief,
};

impl Explanation {
    /// Writes the verdict and the overview, once the findings and notes are complete.
    pub(crate) fn summarize(&mut self) {
        self.verdict = Counts::ordered(&mut self.findings).verdict();
        self.warnings = problems(&self.findings);
        let mut partitions = 0;
        let mut remarks = Vec::new();
        for topic in &self.topics {
            match topic {
                TopicExplanation::Placed(topic) => partitions += topic.partitions.len(),
                TopicExplanation::Failed(it) => {
                    remarks.push(format!("error: topic {}: {}", brief(&it.name), it.error.message()));
                }
            }
        }
        let failed = match remarks.len() {
            0 => String::new(),
            count => format!("; {} failed", count_of("topic", count)),
        };
        let headline = format!(
            "reasons for the replicas of {} in {}, on {}, with seed {}{failed}",
            count_of("partition", partitions),
            count_of("topic", self.topics.len() - remarks.len()),
            count_of("broker", self.brokers.len()),
            self.seed.get()
        );
        remarks.extend(
            self.warnings.iter().map(|warning| format!("{}: {}", warning.severity.word(), warning.message)),
        );
        remarks.extend(Overview::note_lines(&self.notes));
        self.overview = Overview::with_remarks(headline, Vec::new(), Vec::new(), &remarks);
    }
}
