//! The overview of a preflight check: whether topics can be created, and what the rules would do to them.

use alloc::{format, string::String, vec::Vec};

use super::{Preflight, Range};
use crate::{
    analysis::{NotChecked, Overview, OverviewLine, Problems, Severity, Share, size_text},
    error::{count_of, listed},
    value::brief,
};

impl Preflight {
    /// Writes the overview, once the findings are complete.
    pub(crate) fn summarize(&mut self, brokers: usize) {
        let mut lines: Vec<OverviewLine> =
            [self.pod_line(), self.creation_line()].into_iter().flatten().collect();
        // Without topics, these would only be about the internal ones that are assumed.
        if !self.not_checked.contains(&NotChecked::TOPICS) {
            lines.extend(self.exposure_line());
            lines.extend(self.load_line());
            lines.extend(self.even_line());
        }
        lines.extend(self.disk_line());
        let problems = Problems { findings: &self.findings, causes: &[] };
        let rules = if self.not_checked.contains(&NotChecked::ISOLATION) {
            "without a rule"
        } else {
            "under the rules"
        };
        let subject = format!("topics can be created on {} {rules}", count_of("broker", brokers));
        self.overview =
            Overview::new(problems.verdict(&subject, &lines), lines, self.not_checked.clone(), problems);
    }

    fn pod_line(&self) -> Option<OverviewLine> {
        let mut parts = Vec::new();
        for pod in self.pods.iter().filter(|pod| pod.has_rule) {
            let share = pod.share_of_brokers;
            let name = brief(pod.pod.as_deref().unwrap_or_default());
            let all = count_of("broker", share.whole);
            parts.push(format!("{name} has {} of {all} ({} usable and unfenced)", share.part, pod.unfenced));
        }
        line("isolated pod", &parts)
    }

    /// Names the lowest replication factor that fails, or else the highest that fits.
    fn creation_line(&self) -> Option<OverviewLine> {
        const LABEL: &str = "new topics";
        if let Some(fit) = self.replication_factors.iter().find(|fit| !fit.fits) {
            let place = fit.pod.as_deref().map(|pod| format!(" in pod {}", brief(pod))).unwrap_or_default();
            let topics = match fit.fails_from_partitions {
                Some(count @ 2..) => format!(", for topics with {count} partitions or more"),
                _ => String::new(),
            };
            let text = format!("replication factor {} fails{place}{topics}", fit.replication_factor);
            return Some(OverviewLine::new(LABEL, text).marked(Some(Severity::Error)));
        }
        let factor = self.replication_factors.last()?.replication_factor;
        let spare = self.replication_factors.iter().filter_map(|fit| fit.spare).min()?;
        let text = format!("replication factor {factor} fits, with {} to spare", count_of("broker", spare));
        Some(OverviewLine::new(LABEL, text))
    }

    fn exposure_line(&self) -> Option<OverviewLine> {
        let mut share = Share::default();
        let mut topics = 0;
        for topic in &self.exposure {
            share.part += topic.isolated.part;
            share.whole += topic.partitions;
            topics += u64::from(topic.isolated.part > 0);
        }
        let text = format!(
            "the rules would isolate {} of {} ({}%), in {topics} of {}",
            share.part,
            count_of("partition", share.whole),
            share.percent(),
            count_of("topic", self.exposure.len())
        );
        (!self.not_checked.contains(&NotChecked::ISOLATION)).then(|| OverviewLine::new("exposure", text))
    }

    fn load_line(&self) -> Option<OverviewLine> {
        let mut parts = Vec::new();
        for load in self.load.iter().filter(|load| load.brokers > 0) {
            let Range { min, max } = load.replicas_per_broker;
            let range = if min == max { String::new() } else { format!("{min} to ") };
            let place = if self.load.len() > 1 { place(load.pod.as_deref()) } else { String::new() };
            parts.push(format!("{range}{} per broker{place}", count_of("replica", max)));
        }
        line("load", &parts)
    }

    fn even_line(&self) -> Option<OverviewLine> {
        let even = self.even.as_ref()?;
        let mut parts = Vec::new();
        parts.extend(even.best_interval.map(|interval| format!("interval {interval}")));
        parts.extend(even.best_pod_size.map(|size| format!("{} in the pod", count_of("broker", size))));
        (!parts.is_empty()).then(|| OverviewLine::new("most even", parts.join(", or ")))
    }

    fn disk_line(&self) -> Option<OverviewLine> {
        let mut parts = Vec::new();
        for disk in &self.disks {
            let full =
                disk.percent.as_ref().map_or_else(|| "capacity unknown".into(), |it| format!("{it}% full"));
            parts.push(format!("{}{} ({full})", size_text(disk.bytes.get()), place(disk.pod.as_deref())));
        }
        line("data", &parts)
    }
}

fn line(label: &'static str, parts: &[String]) -> Option<OverviewLine> {
    (!parts.is_empty()).then(|| OverviewLine::new(label, format!("{}", listed(parts))))
}

fn place(pod: Option<&str>) -> String {
    pod.map_or_else(|| " on non-canary brokers".into(), |pod| format!(" in pod {}", brief(pod)))
}
