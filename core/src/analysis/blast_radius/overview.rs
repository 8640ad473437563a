//! The overview of a blast radius: what the selected brokers can affect, or else the worst pod and rack.

use alloc::{
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use super::{
    indirect::IndirectReach,
    report::{BlastRadius, FailingSet, SetKind},
};
use crate::{
    analysis::{
        NotChecked, Overview, OverviewFigure, OverviewLine, Radius, SetRadius, Severity, Share, size_text,
    },
    cluster::BrokerId,
    error::{count_of, listed, named},
    findings::{Verdict, take_doubts},
    placement::IsolationRule,
    value::brief,
};

/// The most isolated pods that get a line.
const MAX_PODS: usize = 4;

impl BlastRadius {
    /// Returns what the selected brokers can affect, in a clause that depends on no ISR or config.
    pub(crate) fn exposure(&self) -> String {
        let (Some(set), Some(Radius { hosted, .. })) = (&self.set, &self.radius) else {
            return "blast radius by pod and rack".into();
        };
        let all = count_of("partition", hosted.whole);
        format!("{} can affect {} of {all} ({}%)", set.subject(), hosted.part, hosted.percent())
    }

    /// Writes the overview, once all else is complete. `stops_quorum` says whether the quorum needs some brokers.
    pub(crate) fn summarize(
        &mut self,
        rules: &[IsolationRule],
        not_checked: Vec<NotChecked>,
        stops_quorum: &dyn Fn(&[BrokerId]) -> bool,
    ) {
        let harm = |brokers: &[BrokerId], offline: Share, below_min_isr, fails: &str| {
            if stops_quorum(brokers) {
                format!("quorum lost, at least {} offline and no elections if {fails}", offline.part)
            } else {
                harm(offline, below_min_isr, fails, &not_checked)
            }
        };
        let mut lines = Vec::new();
        let headline = if let (Some(set), Some(radius)) = (&self.set, &self.radius) {
            add_own_lines(&mut lines, set, radius);
            if let Some(indirect) = &self.indirect {
                lines.push(indirect.coordinator_line());
                indirect.add_group_lines(&mut lines);
                lines.push(indirect.quorum_line());
            }
            let writes = self.writes.map(|share| format!(" and {}% of the writes", share.percent()));
            let fails = if set.name.is_some() || set.brokers.len() == 1 { "it fails" } else { "they fail" };
            format!(
                "{}{}: leader of {}; {}",
                self.exposure(),
                writes.unwrap_or_default(),
                radius.led.part,
                harm(&set.brokers, radius.offline, radius.below_min_isr, fails)
            )
        } else {
            self.compare_sets(&mut lines, rules, &|set| {
                harm(&set.brokers, set.offline, set.below_min_isr, "it fails")
            })
        };
        if !self.podless.is_empty() {
            let text = format!("{}, so eligible for the partitions of every pod", named(&self.podless));
            lines.push(OverviewLine::new("without a pod", text).marked(Some(Severity::Warning)));
        }
        let figures = self.radius.as_ref().map(|radius| figures_of(radius, &not_checked));
        self.overview = Overview::with_notes(headline, lines, not_checked, &self.notes);
        self.overview.figures = figures.unwrap_or_default();
        self.judge_input();
    }

    /// Makes findings of the notes that cast doubt on the result.
    pub(crate) fn judge_input(&mut self) {
        self.findings = take_doubts(&mut self.notes);
        self.verdict = Verdict::of(&self.findings);
    }

    /// Adds lines for the isolated pods and for the worst pod and rack, and returns their headline.
    fn compare_sets(
        &self,
        lines: &mut Vec<OverviewLine>,
        rules: &[IsolationRule],
        harm: &dyn Fn(&SetRadius) -> String,
    ) -> String {
        let line = |label, set: &SetRadius| {
            let text = format!(
                "{} can affect {} ({}%); {}",
                brief(set.name.as_deref().unwrap_or_default()),
                count_of("partition", set.hosted.part),
                set.hosted.percent(),
                harm(set)
            );
            OverviewLine::new(label, text)
        };
        for pod in &self.pods {
            if lines.len() < MAX_PODS && rules.iter().any(|rule| Some(&rule.pod) == pod.name.as_ref()) {
                lines.push(line("isolated pod", pod));
            }
        }
        let mut partitions = 0;
        let mut parts = Vec::new();
        for (noun, label, sets) in [("pod", "worst pod", &self.pods), ("rack", "worst rack", &self.racks)] {
            // Reversed, so that the first of equal sets is chosen.
            let sets = sets.iter().rev().filter(|set| set.name.is_some());
            let harm = |set: &&SetRadius| (set.offline.part, set.below_min_isr.part, set.hosted.part);
            let Some(worst) = sets.clone().max_by_key(harm) else { continue };
            let part = sets.map(|set| set.hosted.part).max().unwrap_or(0);
            partitions = worst.partitions;
            parts.push(format!(
                "one {noun} can affect up to {}%",
                Share { part, whole: partitions }.percent()
            ));
            lines.push(line(label, worst));
        }
        if parts.is_empty() {
            return "no pods and no racks are known, so select the brokers that fail".into();
        }
        format!("{}: {}", count_of("partition", partitions), parts.join(", and "))
    }
}

impl FailingSet {
    fn subject(&self) -> String {
        match &self.name {
            Some(name) if self.kind == SetKind::Pod => format!("pod {}", brief(name)),
            Some(name) => format!("rack {}", brief(name)),
            None if self.brokers.len() > 6 => count_of("broker", self.brokers.len()),
            None => named(&self.brokers).to_string().replace(", ", ","),
        }
    }
}

/// Says what a failure stops. Without the ISR or its minimum, the counts are lower bounds.
fn harm(offline: Share, below_min_isr: Share, fails: &str, not_checked: &[NotChecked]) -> String {
    let below = match below_min_isr.part {
        count if !not_checked.contains(&NotChecked::MIN_ISR) => count.to_string(),
        0 => "an unknown number".into(),
        count => format!("at least {count}"),
    };
    let assumption = if not_checked.contains(&NotChecked::IN_SYNC) {
        ", assuming that all replicas are in sync"
    } else {
        ""
    };
    format!("{} offline and {below} below min ISR if {fails}{assumption}", offline.part)
}

/// Returns the figures of a failure, the most harmful first.
fn figures_of(radius: &Radius, not_checked: &[NotChecked]) -> Vec<OverviewFigure> {
    let all = format!("of {}", count_of("partition", radius.partitions));
    let figure = |label, share: Share, detail: &str, severity| {
        OverviewFigure::new(label, Some(share.part.to_string()), detail)
            .marked((share.part > 0).then_some(severity))
    };
    let mut offline = figure("offline", radius.offline, &all, Severity::Error);
    let mut stopped = figure("writes stopped", radius.below_min_isr, "with acks=all", Severity::Error);
    let mut exposed =
        figure("no margin", radius.at_min_isr, "one more failure stops their writes", Severity::Warning);
    if not_checked.contains(&NotChecked::IN_SYNC) {
        offline.detail += ", if all replicas are in sync";
    }
    if not_checked.contains(&NotChecked::MIN_ISR) {
        stopped.value = (radius.below_min_isr.part > 0).then(|| format!("≥ {}", radius.below_min_isr.part));
        stopped.detail = "needs min.insync.replicas".into();
        exposed = OverviewFigure::new(exposed.label, None, stopped.detail.clone());
    }
    let led = OverviewFigure::new(
        "leaders lost",
        Some(radius.led.part.to_string()),
        "partitions that these brokers lead",
    );
    Vec::from([offline, stopped, exposed, led])
}

fn add_own_lines(lines: &mut Vec<OverviewLine>, set: &FailingSet, radius: &Radius) {
    // A broker that is down reports no sizes.
    let data = match radius.bytes_hosted.get() {
        0 => String::new(),
        bytes => {
            format!(", and {} of the {} reported", size_text(bytes), size_text(radius.bytes_total.get()))
        }
    };
    let topics = count_of("topic", radius.topics.whole);
    lines.push(OverviewLine::new("selected", named(&set.brokers).to_string()));
    lines.push(OverviewLine::new("hosted", format!("replicas of {} of {topics}{data}", radius.topics.part)));
    if radius.at_min_isr.part > 0 {
        let partitions = count_of("partition", radius.at_min_isr.part);
        lines.push(OverviewLine::new(
            "at min ISR",
            format!("{partitions} afterwards; one more failure would block their writes"),
        ));
    }
    if radius.already_below_min_isr.part > 0 {
        let text =
            format!("{} of the hosted partitions, before any failure", radius.already_below_min_isr.part);
        lines.push(OverviewLine::new("below min ISR", text).marked(Some(Severity::Warning)));
    }
}

impl IndirectReach {
    fn coordinator_line(&self) -> OverviewLine {
        let mut parts = Vec::new();
        let mut unknown = Vec::new();
        let mut severity = None;
        for (kind, reach) in [
            ("group", &self.group_coordinators),
            ("transaction", &self.transaction_coordinators),
            ("share", &self.share_coordinators),
        ] {
            let Some(reach) = reach else {
                // Few clusters have share groups.
                unknown.extend((kind != "share").then(|| String::from(kind)));
                continue;
            };
            let Share { part, whole } = reach.unavailable;
            let already = match reach.already_unavailable.part {
                0 => String::new(),
                count => format!(", {count} already unavailable"),
            };
            if part > 0 || !already.is_empty() {
                severity = Some(Severity::Warning);
            }
            let failover = reach.failover.part;
            parts.push(format!(
                "{part} of {whole} {kind} coordinators unavailable, {failover} failing over{already}"
            ));
        }
        if !unknown.is_empty() {
            parts.push(format!("{} coordinators unknown", unknown.join(" and ")));
        }
        OverviewLine::new("indirectly", parts.join("; ")).marked(severity)
    }

    fn add_group_lines(&self, lines: &mut Vec<OverviewLine>) {
        let Some(groups) = &self.groups else { return };
        let known = count_of("known group", groups.known);
        for (what, names, severity) in [
            ("could not commit", &groups.unavailable, Some(Severity::Warning)),
            ("already cannot commit", &groups.already_unavailable, Some(Severity::Warning)),
            ("would change coordinator", &groups.failover, None),
        ] {
            if !names.is_empty() {
                let text = format!(
                    "{} of {known} {what}: {}",
                    names.len(),
                    listed(names.iter().map(|it| brief(it)))
                );
                lines.push(OverviewLine::new("groups", text).marked(severity));
            }
        }
    }

    fn quorum_line(&self) -> OverviewLine {
        const LABEL: &str = "quorum";
        let Some(quorum) = &self.quorum else {
            return OverviewLine::new(LABEL, format!("not checked: needs {}", NotChecked::QUORUM.needs));
        };
        if quorum.failing.whole == 0 {
            return OverviewLine::new(LABEL, "no KRaft quorum");
        }
        let (majority, severity) = match quorum.keeps_majority {
            Some(true) => ("kept", None),
            Some(false) => ("lost", Some(Severity::Error)),
            None => ("unknown", Some(Severity::Info)),
        };
        let voters = count_of("quorum voter", quorum.failing.whole);
        OverviewLine::new(LABEL, format!("{} of {voters} down, majority {majority}", quorum.failing.part))
            .marked(severity)
    }
}
