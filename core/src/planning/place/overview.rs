//! A placement in a few lines.

use alloc::{format, string::String, vec::Vec};

use super::{report::PlacementCheck, request::Algorithm, result::Placement};
use crate::{
    analysis::{Overview, OverviewLine, Problems, Severity, Share},
    error::count_of,
    findings::FindingCode,
    formats::Joined,
    value::brief,
};

/// The most partitions whose replicas are shown, and the most pods that get a line.
const MOST_PARTITIONS: usize = 4;
const MOST_PODS: usize = 3;

impl Placement {
    /// Returns the placement in a few lines for people. It runs the [`check`](Self::check) if that is deferred.
    #[must_use]
    pub fn overview(&self) -> Overview {
        self.overview_with(&self.check())
    }

    /// Like [`overview`](Self::overview), for a caller that has kept the check.
    #[doc(hidden)]
    #[must_use]
    pub fn overview_with(&self, check: &PlacementCheck) -> Overview {
        let mut shown = check.findings.clone();
        // Most topics are shorter than the canary interval, which needs no action.
        shown.retain(|it| it.code != FindingCode::NoIsolatedPartition);
        let problems = Problems { findings: &shown, causes: &[] };
        let mut lines = Vec::new();
        lines.extend(self.placer_line());
        lines.extend(self.replicas_line());
        lines.extend(self.load_line());
        lines.extend(self.isolation_lines());
        lines.extend(self.existing_line());
        let ignored = self.notes.iter().filter(|note| note.code == FindingCode::FieldsIgnored);
        lines.extend(ignored.map(|note| OverviewLine::new("files", &note.message)));
        let verdict = problems.verdict("the checks have found no problem", &lines);
        let severity = check.findings.iter().map(|it| it.severity).max().filter(|it| *it > Severity::Info);
        lines.insert(0, OverviewLine::new("verdict", verdict).marked(severity));
        Overview::new(self.headline(), lines, check.not_checked.clone(), problems)
    }

    /// Returns the headline of the overview, which says what is placed and needs no check.
    #[doc(hidden)]
    #[must_use]
    pub fn headline(&self) -> String {
        let placed: Vec<_> = self.placed().collect();
        let count = self.partition_count();
        let mut headline = match placed.as_slice() {
            [] if self.topics.is_empty() => "nothing to create".into(),
            [] => "nothing is placed".into(),
            [(name, topic)] => {
                let partitions = match topic.assignment.start() {
                    0 => count_of("partition", count),
                    start => format!("{} starting at {start}", count_of("new partition", count)),
                };
                format!("placement of {name}: {partitions}, replication factor {}", topic.replication_factor)
            }
            _ => format!("placement of {} topics: {}", placed.len(), count_of("partition", count)),
        };
        if placed.len() < self.topics.len() {
            headline = format!("{headline}; {} failed", count_of("topic", self.topics.len() - placed.len()));
        }
        headline
    }

    fn partition_count(&self) -> usize {
        self.placed().map(|(_, topic)| topic.assignment.partitions().len()).sum()
    }

    fn placer_line(&self) -> Option<OverviewLine> {
        self.placed().next()?;
        let manual = self.placed().filter(|(_, topic)| topic.manual).count();
        if manual == self.placed().count() {
            return Some(OverviewLine::new("placed", "as the replica assignment lists"));
        }
        let mut text = String::from(match (&self.balance, self.algorithm) {
            (Some(_), _) => "on the least loaded brokers",
            (None, Algorithm::Striped) => "as Kafka's controller would",
            (None, Algorithm::Classic) => "as Kafka's classic placer would",
        });
        if let Some(seed) = self.seed {
            text = format!("{text}, with seed {seed}");
        }
        if manual > 0 {
            text = format!("{text}, except for {} with a replica assignment", count_of("topic", manual));
        }
        Some(OverviewLine::new("placed", text))
    }

    /// Returns the first replica lists of the only topic.
    fn replicas_line(&self) -> Option<OverviewLine> {
        let mut placed = self.placed();
        let (Some((_, topic)), None) = (placed.next(), placed.next()) else { return None };
        let mut parts = Vec::new();
        for (_, replicas) in topic.assignment.partitions().take(MOST_PARTITIONS) {
            parts.push(format!("[{}]", brief(&format!("{}", Joined(replicas, ", ")))));
        }
        let more = topic.assignment.partitions().len() - parts.len();
        if more > 0 {
            parts.push(format!("and {more} more"));
        }
        (!parts.is_empty()).then(|| OverviewLine::new("replicas", parts.join(" ")))
    }

    fn load_line(&self) -> Option<OverviewLine> {
        let load = self.load();
        let used = || load.iter().filter(|broker| broker.replicas > 0);
        let replicas = range_of("new replica", used().map(|broker| broker.replicas))?;
        let leaders = range_of("new leader", used().map(|broker| broker.preferred_leaders))?;
        let text = format!("{} of {} used, with {replicas} and {leaders} each", used().count(), load.len());
        Some(OverviewLine::new("brokers", text))
    }

    /// Returns how many of the new partitions each isolated pod can affect.
    fn isolation_lines(&self) -> Vec<OverviewLine> {
        let whole = self.partition_count() as u64;
        if whole == 0 {
            return Vec::new();
        }
        let index = self.pod_index();
        let mut exposed = [0; MOST_PODS];
        for (_, topic) in self.placed() {
            for (sum, exposure) in exposed.iter_mut().zip(index.exposure(&self.isolated_pods, topic)) {
                *sum += exposure.exposed.part;
            }
        }
        let mut lines = Vec::new();
        for (pod, part) in self.isolated_pods.iter().zip(exposed) {
            let percent = Share { part, whole }.percent();
            let text = format!(
                "pod {} has replicas of {part} of {} ({percent}%)",
                brief(pod),
                count_of("new partition", whole)
            );
            lines.push(OverviewLine::new("isolation", text));
        }
        let more = self.isolated_pods.len() - lines.len();
        if more > 0 {
            lines.push(OverviewLine::new("isolation", format!("and {}", count_of("more pod", more))));
        }
        lines
    }

    fn existing_line(&self) -> Option<OverviewLine> {
        let existing = self.existing.as_ref().filter(|topics| !topics.is_empty())?.len();
        let grown = self.placed().filter(|(_, topic)| topic.assignment.start() > 0).count();
        let text = format!("{} of the files, {grown} to grow", count_of("topic", existing));
        Some(OverviewLine::new("existing", text))
    }
}

/// Returns `2 replicas` or `2 to 3 replicas`, or `None` without counts.
fn range_of(noun: &str, counts: impl Iterator<Item = u64> + Clone) -> Option<String> {
    let least = counts.clone().min()?;
    let most = counts.max()?;
    Some(if least == most { count_of(noun, most) } else { format!("{least} to {most} {noun}s") })
}
