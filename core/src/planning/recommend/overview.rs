//! The overview of a recommendation, and of each of its choices.

use alloc::{format, string::String, vec::Vec};

use super::result::{ExemptTopics, Recommendation, RecommendedChoice, Tradeoff};
use crate::{
    analysis::{
        Counts, Finding, FindingCode, LeaderCanary, NotChecked, Overview, OverviewLine, Problems, Severity,
        percent_tenths, ratio_text,
    },
    error::{count_of, listed, named, plural},
    state::WriteRates,
    value::brief,
};

/// Racks whose use differs by less than this, in tenths of a percent, get no line.
const UNEVEN_RACKS: i128 = 1100;
const NO_POD: &str = "no canary pod works on this cluster";

impl Recommendation {
    /// Writes the overviews, once the findings are complete.
    pub(crate) fn summarize(&mut self, rates: Option<&WriteRates>) {
        let mut not_checked = self.not_checked.clone();
        if self.findings.iter().any(|it| it.code == FindingCode::QuorumUnknown) {
            not_checked.retain(|check| *check != NotChecked::QUORUM);
        }
        let keeps_current = self.choices.iter().any(|it| it.tradeoff == Tradeoff::Current);
        let recommended = self.choices.len();
        let mut common = self.findings.clone();
        // The result repeats the findings of the advised pod.
        for repeated in self.choices.iter().take(1).flat_map(|choice| &choice.findings) {
            common.retain(|it| it.message != repeated.message);
        }
        let all = self.choices.iter_mut().chain(&mut self.nearest).chain(&mut self.current);
        for (at, choice) in all.enumerate() {
            let mut findings: Vec<Finding> = common.iter().chain(&choice.findings).cloned().collect();
            Counts::ordered(&mut findings);
            let state = match choice.tradeoff {
                Tradeoff::Current if keeps_current => "keep",
                _ if at < recommended => "use",
                _ => "not recommended:",
            };
            let brokers: Vec<String> = choice.pod_brokers.iter().map(|id| format!("{id}")).collect();
            let headline = format!(
                "{state} broker{} {} as pod {}, with interval {3} (1 in {3} partitions of each topic)",
                plural(brokers.len()),
                brokers.join(", "),
                brief(&self.pod),
                choice.interval
            );
            let problems = Problems { findings: &findings, causes: &[] };
            let mut lines = choice.lines(&choice.rule.matcher.exemptions().into());
            lines.extend(rates.map(OverviewLine::write_rates));
            if choice.tradeoff != Tradeoff::Current {
                lines.extend(self.leader_canary.as_ref().map(LeaderCanary::line));
            }
            choice.overview = Overview::new(headline, lines, not_checked.clone(), problems);
        }
        let best = self.choices.first();
        let preferred = self.leader_canary.as_ref().filter(|_| self.prefers_leader_canary);
        let problems = Problems { findings: &self.findings, causes: &[] };
        self.overview = match (preferred, best) {
            (Some(canary), _) => {
                let reason = best.map_or_else(|| NO_POD.into(), RecommendedChoice::strain);
                let headline = format!("{reason}; use a leader canary, such as broker {}", canary.broker);
                let mut lines = canary.overview.lines.clone();
                lines.extend(best.map(RecommendedChoice::line));
                Overview::new(headline, lines, not_checked, problems)
            }
            (None, Some(RecommendedChoice { overview, .. })) => {
                Overview::new(overview.headline.clone(), overview.lines.clone(), not_checked, problems)
            }
            (None, None) => Overview::new(NO_POD.into(), Vec::new(), not_checked, problems),
        };
    }
}

impl RecommendedChoice {
    fn warns_of(&self, code: FindingCode) -> bool {
        self.findings.iter().any(|it| it.code == code && it.severity != Severity::Info)
    }

    /// Returns whether a new pod leaves the other brokers with too little space, or with much more data and traffic.
    /// A peak during the moves does not count, because `apply` paces them.
    pub(super) fn strains_brokers(&self) -> bool {
        self.tradeoff != Tradeoff::Current
            && (self.warns_of(FindingCode::DiskNearlyFull) || self.warns_of(FindingCode::DiskGrowth))
    }

    /// Describes the strain of a choice that has one.
    fn strain(&self) -> String {
        if self.warns_of(FindingCode::DiskNearlyFull) {
            return "a canary pod would strain the disks".into();
        }
        format!("a canary pod would add {}% to the fullest broker's load", self.growth_percent())
    }

    fn growth_percent(&self) -> i128 {
        let rounded = (percent_tenths(&self.peak_load_percent) + 5) / 10;
        rounded - 100
    }

    /// Returns one line that sums it up beside a leader canary.
    fn line(&self) -> OverviewLine {
        let disk = match &self.fullest_disk {
            Some(disk) => format!("fills a disk to {}%", disk.percent),
            None => format!("adds {}% to the fullest broker's data", self.growth_percent()),
        };
        let text = format!(
            "{} would host only {}%, but that {disk} and copies {}",
            named(&self.pod_brokers),
            self.after.partitions.percent(),
            count_of("replica", self.replicas_moved)
        );
        OverviewLine::new("with a pod", text).with_size(", ", self.bytes_moved)
    }

    fn lines(&self, exempt: &ExemptTopics) -> Vec<OverviewLine> {
        let mut lines = self.exposure_lines();
        if self.replicas_moved > 0 {
            let replicas = count_of("replica", self.replicas_moved);
            lines.push(OverviewLine::copies(&replicas, self.bytes_moved, self.sizes_unknown > 0));
            lines.push(OverviewLine::new("fullest disk", self.fullest()));
        }
        if let Some(racks) =
            self.rack_balance.as_ref().filter(|it| percent_tenths(&it.after_percent) >= UNEVEN_RACKS)
        {
            let times = |percent: &str| ratio_text(percent_tenths(percent), 1000);
            let text = format!(
                "brokers in the fullest rack will hold {} times the data of those in the emptiest ({} now)",
                times(&racks.after_percent),
                times(&racks.before_percent)
            );
            lines.push(OverviewLine::new("racks", text));
        }
        let load =
            format!("a broker in the pod holds {}% as much data as one outside it", self.pod_load_percent);
        lines.push(OverviewLine::new("pod load", load));
        lines.push(OverviewLine::new("coverage", self.coverage_text()));
        let mut names: Vec<String> = exempt.internal.then(|| "internal topics".into()).into_iter().collect();
        names.extend(exempt.topics.iter().map(|name| format!("{}", brief(name))));
        names.extend(exempt.prefixes.iter().map(|prefix| format!("{}*", brief(prefix))));
        if !names.is_empty() {
            lines.push(OverviewLine::new("never in the pod", format!("{}", listed(&names))));
        }
        lines
    }

    /// Returns what a bad build in the pod can hurt, before and after the plan.
    fn exposure_lines(&self) -> Vec<OverviewLine> {
        let Self { before, after, .. } = self;
        let change = |afterwards: String| {
            if before == after { String::new() } else { format!(" now, and {afterwards} afterwards") }
        };
        let partitions = format!(
            "a bad build on these brokers can hurt {} of {} ({}%){}",
            before.partitions.part,
            count_of("partition", before.partitions.whole),
            before.partitions.percent(),
            change(format!("{} ({}%)", after.partitions.part, after.partitions.percent()))
        );
        let mut lines = Vec::from([OverviewLine::new("exposure", partitions)]);
        if let Some((now, then)) = before.bytes_percent.as_ref().zip(after.bytes_percent.as_ref()) {
            lines.push(OverviewLine::new("exposed data", format!("{now}%{}", change(format!("{then}%")))));
        }
        if let Some((now, then)) = before.writes.zip(after.writes) {
            let text = format!("{}%{}", now.percent(), change(format!("{}%", then.percent())));
            lines.push(OverviewLine::new("exposed writes", text));
        }
        let reason =
            if after.offline > before.offline { ", because it holds all their replicas" } else { "" };
        let offline = count_of("partition", before.offline);
        let text = format!("would take {offline} offline{}{reason}", change(format!("{}", after.offline)));
        lines.push(OverviewLine::new("pod failure", text));
        lines
    }

    fn fullest(&self) -> String {
        match self.fullest_disk_before.as_ref().zip(self.fullest_disk.as_ref()) {
            Some((before, after)) => {
                format!(
                    "{}% now (broker {}), and {}% afterwards (broker {})",
                    before.percent, before.broker, after.percent, after.broker
                )
            }
            None => format!(
                "unknown; the fullest broker will hold {}% of what it holds now",
                self.peak_load_percent
            ),
        }
    }

    fn coverage_text(&self) -> String {
        let topics = self.coverage.topics;
        let mut text =
            format!("{} of {} get a canary partition", topics.part, count_of("topic", topics.whole));
        if !self.topics_without.is_empty() {
            text = format!("{text}; the others have under {} partitions", self.interval);
        }
        if !self.coverage.kinds_without.is_empty() {
            text = format!("{text}; not covered: {}", listed(&self.coverage.kinds_without));
        }
        text
    }
}
