//! The overview of a rollout: its steps, and the brokers that get none.

use alloc::{format, string::String, vec::Vec};

use super::Rollout;
use crate::{
    analysis::{LeaderCanary, NotChecked, Overview, OverviewLine, Problems, Severity},
    cluster::BrokerId,
    error::{count_of, listed, named},
    value::brief,
};

impl Rollout {
    /// Writes the overview, once the findings are complete.
    pub(crate) fn summarize(&mut self) {
        let brokers: usize = self.steps.iter().map(|step| step.brokers.len()).sum();
        let mut subject =
            format!("{} in {}", count_of("broker", brokers), count_of("step", self.steps.len()));
        let mut lines = Vec::new();
        if !self.waiting.is_empty() {
            let ids: Vec<BrokerId> = self.waiting.iter().map(|it| it.broker).collect();
            subject = format!("{subject}, and {} that must wait", ids.len());
            let text = format!("{} cannot restart yet", named(&ids));
            lines.push(OverviewLine::new("must wait", text).marked(Some(Severity::Warning)));
        }
        if !self.down.is_empty() {
            lines.push(OverviewLine::new("skipped", format!("{}, already fenced", named(&self.down))));
        }
        lines.extend(self.leader_canary.as_ref().map(LeaderCanary::line));
        lines.extend(self.order_line());
        self.add_step_lines(&mut lines);
        let problems = Problems { findings: &self.findings, causes: &[] };
        self.overview = Overview::new(problems.after(subject), lines, self.not_checked.clone(), problems);
    }

    /// Returns the pods in their order, if there are any.
    fn order_line(&self) -> Option<OverviewLine> {
        let mut waves: Vec<String> = Vec::new();
        let mut count = 0_u64;
        for step in &self.steps {
            count += 1;
            if step.ends_wave {
                let pod =
                    step.pod.as_deref().map_or_else(|| "no pod".into(), |pod| format!("pod {}", brief(pod)));
                waves.push(format!("{pod} in {}", count_of("step", count)));
                count = 0;
            }
        }
        let has_pods = self.steps.iter().any(|step| step.pod.is_some());
        has_pods.then(|| OverviewLine::new("order", format!("{}", listed(&waves))))
    }

    fn add_step_lines(&self, lines: &mut Vec<OverviewLine>) {
        let Some(first) = self.steps.first() else { return };
        let mut largest = first;
        let mut at_min_isr = 0;
        for step in &self.steps {
            if step.hosted.part > largest.hosted.part {
                largest = step;
            }
            at_min_isr = at_min_isr.max(step.at_min_isr);
        }
        for (label, step) in [("first step", first), ("largest step", largest)] {
            let partitions = count_of("partition", step.hosted.part);
            let text = format!(
                "{}, with replicas of {partitions} ({}%)",
                named(&step.brokers),
                step.hosted.percent()
            );
            lines.push(OverviewLine::new(label, text));
            if largest == first {
                break;
            }
        }
        if at_min_isr > 0 && !self.not_checked.contains(&NotChecked::MIN_ISR) {
            let partitions = count_of("partition", at_min_isr);
            let text = format!("up to {partitions} in a step; one more failure would block their writes");
            lines.push(OverviewLine::new("at min ISR", text));
        }
        let blocking = self.steps.iter().filter(|step| !step.cannot_create.is_empty()).count();
        if blocking > 0 {
            let text =
                format!("too few brokers remain to place some of them during {}", count_of("step", blocking));
            lines.push(OverviewLine::new("new topics", text));
        }
    }
}
