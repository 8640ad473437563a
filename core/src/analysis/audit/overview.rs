//! The lines and figures of a health check, and the headline above them.

use alloc::{
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use super::{failures::WorstFailure, health::Health, leaders::TOO_BUSY, result::Audit};
use crate::{
    analysis::{
        FindingCode, NotChecked, Overview, OverviewFigure, OverviewLine, Problems, Severity,
        fair_share::tolerance::FAIR,
        overview::disks::{fullest_disk_detail, known_disks},
        percent_tenths, size_text,
    },
    error::{count_of, joined},
    state::WriteRates,
    value::brief,
};

const TROUBLES: [FindingCode; 3] =
    [FindingCode::OfflinePartition, FindingCode::UnderMinIsr, FindingCode::UnderReplicated];

impl Audit {
    /// Writes the overview, once the findings and causes are complete.
    pub(crate) fn summarize(&mut self, rates: Option<&WriteRates>) {
        let mut lines = Vec::new();
        lines.extend([
            self.availability(),
            self.disk_line(),
            self.leader_line(),
            self.failure_line("broker failure", &self.worst_broker_failure),
            self.rack_line(),
            self.isolation_line(),
        ]);
        lines.extend(self.quorum_line());
        lines.extend(rates.map(OverviewLine::write_rates));
        let problems = Problems { findings: &self.findings, causes: &self.causes };
        let partitions = count_of("partition", self.health.partitions);
        let subject = format!("{partitions} on {}", count_of("broker", self.load.len()));
        let headline = problems.verdict(&subject, &lines);
        let mut not_checked = self.not_checked.clone();
        not_checked.retain(|check| {
            let is_stated = [NotChecked::IN_SYNC, NotChecked::RACKS, NotChecked::ISOLATION].contains(check);
            !is_stated && (*check != NotChecked::CAPACITY || self.fullest_disk.is_some())
        });
        self.overview = Overview::new(headline, lines, not_checked, problems);
        self.overview.figures = self.figures();
    }

    fn figures(&self) -> Vec<OverviewFigure> {
        let Health { partitions, offline, under_replicated, .. } = self.health;
        let in_state = |label, count: Option<u64>, codes| match count {
            Some(count) => {
                let detail = format!("of {}", count_of("partition", partitions));
                OverviewFigure::new(label, Some(count.to_string()), detail).marked(self.severity(codes))
            }
            None => OverviewFigure::new(label, None, "needs leaders and ISRs"),
        };
        let disk = match &self.fullest_disk {
            Some(disk) => {
                let detail = fullest_disk_detail(disk.broker, &self.disks, self.load.len());
                OverviewFigure::new("fullest disk", Some(format!("{}%", disk.percent)), detail)
            }
            None => OverviewFigure::new("fullest disk", None, "needs disk sizes"),
        };
        let mut figures = Vec::from([
            in_state("offline", offline, &[FindingCode::OfflinePartition][..]),
            in_state("under-replicated", under_replicated, &TROUBLES),
            disk.marked(self.disk_line().severity),
        ]);
        if let Some(leader) = &self.busiest_leader {
            let detail = format!("{}, on broker {}", leader.average(), leader.broker);
            let figure =
                OverviewFigure::new("busiest leader", Some(format!("{}×", leader.times_mean())), detail);
            figures.push(figure.marked(self.leader_line().severity));
        }
        figures
    }

    /// Returns the number of findings with a code.
    fn count(&self, code: FindingCode) -> u64 {
        self.causes.iter().filter_map(|cause| cause.findings.get(&code)).sum()
    }

    /// Returns the highest severity among the findings with these codes.
    fn severity(&self, codes: &[FindingCode]) -> Option<Severity> {
        // The findings are sorted by severity.
        let is_present = codes.iter().any(|code| self.count(*code) > 0);
        is_present.then(|| self.findings.iter().find(|it| codes.contains(&it.code)))?.map(|it| it.severity)
    }

    fn availability(&self) -> OverviewLine {
        let all = count_of("partition", self.health.partitions);
        let mut parts = Vec::new();
        for (code, state) in
            TROUBLES.into_iter().zip(["offline", "below min.insync.replicas", "under-replicated"])
        {
            match self.count(code) {
                0 => {}
                1 if parts.is_empty() => parts.push(format!("1 of {all} is {state}")),
                count if parts.is_empty() => parts.push(format!("{count} of {all} are {state}")),
                count => parts.push(format!("{count} more {state}")),
            }
        }
        let is_unknown = self.not_checked.contains(&NotChecked::IN_SYNC);
        let mut text = match (parts.is_empty(), is_unknown) {
            _ if self.health.partitions == 0 => "there are no partitions".into(),
            (true, true) => unknown(NotChecked::IN_SYNC),
            (false, true) => {
                format!("at least {}; the rest is {}", joined(&parts), unknown(NotChecked::IN_SYNC))
            }
            (true, false) if self.findings.iter().any(|it| it.code == FindingCode::PartialView) => {
                "every listed partition is online and in sync".into()
            }
            (true, false) => "every partition is online and in sync".into(),
            (false, false) => joined(&parts),
        };
        if self.health.moving > 0 {
            text = format!("{text}; {} being reassigned", self.health.moving);
        }
        let mut severity = self.severity(&TROUBLES);
        if self.severity(&[FindingCode::MinIsrNeedsAllReplicas]) == Some(Severity::Error) {
            text = format!("{text}; some topics reject every write with acks=all");
            severity = Some(Severity::Error);
        }
        if self.count(FindingCode::QuorumLost) > 0 {
            text = format!("{text}; no leader can be elected");
            severity = Some(Severity::Error);
        }
        OverviewLine::new("availability", text).marked(severity)
    }

    /// Returns a line only if the quorum is at risk.
    fn quorum_line(&self) -> Option<OverviewLine> {
        let codes = [FindingCode::QuorumAtRisk, FindingCode::QuorumLost];
        let finding = self.findings.iter().find(|it| codes.contains(&it.code))?;
        let text = match finding.severity {
            Severity::Info if !finding.brokers.is_empty() => "a voter is retiring",
            Severity::Info => "one failure can take its majority",
            Severity::Error => "no majority: what the stopped brokers lead stays offline",
            Severity::Warning => "a voter is down or behind",
        };
        Some(OverviewLine::new("quorum", text).marked(Some(finding.severity)))
    }

    fn disk_line(&self) -> OverviewLine {
        const LABEL: &str = "fullest disk";
        let Some(disk) = &self.fullest_disk else {
            return OverviewLine::new(LABEL, unknown(NotChecked::CAPACITY));
        };
        let mut text =
            format!("{}% full, on broker {} ({})", disk.percent, disk.broker, brief(&disk.log_dir));
        text += &known_disks(&self.disks);
        let codes = [FindingCode::DirectoryNearlyFull, FindingCode::DirectorySkew, FindingCode::DiskUseHigh];
        OverviewLine::new(LABEL, text).marked(self.severity(&codes))
    }

    fn leader_line(&self) -> OverviewLine {
        const LABEL: &str = "busiest leader";
        let Some(leader) = &self.busiest_leader else {
            return OverviewLine::new(LABEL, "no broker leads a partition");
        };
        let tenths = percent_tenths(&leader.percent_of_mean);
        let text = format!(
            "broker {} now leads {} times {}: {}",
            leader.broker,
            leader.times_mean(),
            leader.average(),
            count_of("partition", leader.partitions)
        );
        // These findings explain a busy leader, but may also occur without one.
        let codes = [FindingCode::HotLeader, FindingCode::LeaderSkew, FindingCode::LeadersNotPreferred];
        let is_busy = tenths * FAIR >= TOO_BUSY * 1000;
        let severity = if is_busy { self.severity(&codes) } else { None };
        if let Some(rate) = leader.write_rate {
            return OverviewLine::new(LABEL, format!("{text}, {}/s", size_text(rate.get()))).marked(severity);
        }
        let before_size = match leader.sizes_unknown {
            0 => ", ".into(),
            count => format!(" ({count} of unknown size), about "),
        };
        OverviewLine::new(LABEL, text).with_size(&before_size, leader.bytes).marked(severity)
    }

    fn rack_line(&self) -> OverviewLine {
        const LABEL: &str = "rack failure";
        match &self.worst_rack_failure {
            Some(failure) => self.failure_line(LABEL, failure),
            None => OverviewLine::new(LABEL, unknown(NotChecked::RACKS)),
        }
    }

    fn failure_line(&self, label: &'static str, failure: &WorstFailure) -> OverviewLine {
        let is_rack = label.starts_with("rack");
        let Some(broker) = failure.brokers.first() else {
            let lacks = |check| self.not_checked.contains(&check);
            let outcome = if lacks(NotChecked::MIN_ISR) {
                "taking a partition offline"
            } else {
                "stopping a partition"
            };
            let condition = if lacks(NotChecked::IN_SYNC) { ", if all replicas are in sync" } else { "" };
            let noun = if is_rack { "rack" } else { "broker" };
            let more = if self.health.under_min_isr.unwrap_or(0) > 0 { " that works now" } else { "" };
            let quorum = if self.quorum_line().is_some() { ", unless it stops the quorum" } else { "" };
            return OverviewLine::new(
                label,
                format!("any one {noun} can fail without {outcome}{more}{condition}{quorum}"),
            );
        };
        let subject = match &failure.rack {
            _ if !is_rack => format!("broker {broker} fails"),
            Some(rack) => format!("rack {} fails", brief(rack)),
            None => "the brokers without a rack fail".into(),
        };
        let mut effects = Vec::new();
        if failure.offline > 0 {
            effects.push(format!("{} would go offline", count_of("partition", failure.offline)));
        }
        match failure.below_min_isr.saturating_sub(failure.offline) {
            0 => {}
            more if failure.offline > 0 => {
                effects.push(format!("{more} more would reject writes with acks=all"));
            }
            all => effects.push(format!("{} would reject writes with acks=all", count_of("partition", all))),
        }
        OverviewLine::new(label, format!("worst case: if {subject}, {}", joined(&effects)))
            .marked(Some(Severity::Info))
    }

    fn isolation_line(&self) -> OverviewLine {
        let isolation = &self.isolation;
        let all = count_of("partition", isolation.partitions.whole);
        let text = match isolation.holds {
            Some(false) => {
                format!("broken: replicas are in the wrong pod for {} of {all}", isolation.violations)
            }
            Some(true) => format!(
                "holds: the {} in isolated pods host only {} of {all}",
                count_of("broker", isolation.brokers.part),
                isolation.partitions.part
            ),
            None if self.not_checked.contains(&NotChecked::ISOLATION) => {
                "not checked: no canary rule is in effect".into()
            }
            None => "not proven, although no listed partition breaks the rule".into(),
        };
        OverviewLine::new("isolation", text)
            .marked((isolation.holds == Some(false)).then_some(Severity::Error))
    }
}

fn unknown(check: NotChecked) -> String {
    format!("not checked: needs {}", check.needs)
}
