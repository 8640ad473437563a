//! The overview of a planner's result.

use alloc::{format, string::String, vec::Vec};

use super::{
    answer::{PartitionMove, Reassigned},
    goal::Goal,
    input::PlanInput,
};
use crate::{
    analysis::{
        Description, Doubt, Doubts, FindingCode, Judge, Overview, OverviewLine, PlanEffect, Problems,
        Severity,
    },
    error::{count_of, joined, named},
    placement::RULE_TOPIC,
    state::missing,
};

impl Reassigned {
    /// Writes the overview, once the findings and causes are complete. `risks` follow the lines about the plan.
    pub(crate) fn summarize(
        &mut self,
        judge: &Judge<'_>,
        input: &PlanInput<'_>,
        doubts: &Doubts,
        risks: Vec<OverviewLine>,
    ) {
        let problems = Problems { findings: &self.findings, causes: &self.causes };
        let mut parts = Vec::new();
        let about_input = input.sizes.rates.as_deref().map(OverviewLine::write_rates);
        let mut lines = Vec::new();
        let mut figures = Vec::new();
        if self.plan.entries.is_empty() {
            if let Some(reason) = self.why_no_plan() {
                parts.push(reason);
            } else if let Some(marks) = self.new_marks(judge, input) {
                parts.push(format!("plan to {}: no partition changes", job_text(input)));
                lines.push(marks);
            } else {
                parts.push(self.why_empty());
            }
            lines.extend(self.left_empty(input));
            lines.extend(self.doubtful(doubts));
            lines.extend(about_input);
            parts.extend(problems.count().or_else(|| OverviewLine::attention(&lines)));
        } else {
            parts.extend(self.changes(input));
            let effect = PlanEffect {
                rows: &self.plan.rows(),
                goal: &self.goal.clone().unwrap_or_default(),
                judge,
                current: input.current,
                sizes: input.sizes,
                min_isr: input.min_isr,
                summary: &self.summary,
                brokers: &self.brokers,
                disks: &self.disks,
            };
            Description { lines, figures } = effect.describe();
            lines.extend(self.left_empty(input));
            lines.extend(self.doubtful(doubts));
            lines.extend(risks);
            lines.extend(about_input);
            parts.push(
                problems
                    .count()
                    .or_else(|| OverviewLine::attention(&lines))
                    .unwrap_or_else(|| "no warnings".into()),
            );
        }
        self.overview = Overview::new(parts.join("; "), lines, self.not_checked.clone(), problems);
        self.overview.figures = figures;
    }

    /// Names the brokers that a whole plan was to fill, and leaves without a replica.
    fn left_empty(&self, input: &PlanInput<'_>) -> Option<OverviewLine> {
        let Goal::Fill(asked) = input.goal else { return None };
        if input.rebalances || self.remaining > 0 {
            return None;
        }
        let used: Vec<_> =
            self.brokers.iter().filter(|it| it.replicas_after > 0).map(|it| it.broker).collect();
        let empty = missing(asked, &used);
        let text = format!("no replica goes to {}; check the disk size, rack and pod", named(&empty));
        (!empty.is_empty()).then(|| OverviewLine::new("left empty", text).marked(Some(Severity::Warning)))
    }

    /// Names the doubtful brokers that the caller may not know of, because they run and no plan has marked them.
    fn doubtful(&self, doubts: &Doubts) -> Option<OverviewLine> {
        let mut omitted =
            self.goal.as_ref().map(|goal| [&*goal.empties, &goal.fills].concat()).unwrap_or_default();
        let mut parts = Vec::new();
        for doubt in [Doubt::NoDirectory, Doubt::LooksStopped, Doubt::Suspect, Doubt::Full] {
            let mut ids = missing(&doubts.brokers_with(doubt), &omitted);
            if doubt == Doubt::Full {
                // A full disk matters only to a plan that copies, and that does not make room on it.
                ids.retain(|id| {
                    let is_involved = |it: &PartitionMove| it.added.contains(id) || it.removed.contains(id);
                    self.summary.replicas_added > 0 && !self.moves.iter().any(is_involved)
                });
            }
            if !ids.is_empty() {
                parts.push(format!("{} ({})", named(&ids), doubt.label()));
                omitted.extend(ids);
            }
        }
        let text = format!("{}, unless no other will do", joined(&parts));
        (!parts.is_empty()).then(|| OverviewLine::new("avoids", text))
    }

    /// Returns the line for a plan that moves nothing, but still has to be applied to change the state of its brokers.
    fn new_marks(&self, judge: &Judge<'_>, input: &PlanInput<'_>) -> Option<OverviewLine> {
        let goal = self.goal.as_ref()?;
        // Without the rule topic, `apply` has no place for a new mark.
        let has_rule_topic = input.current.topic(RULE_TOPIC).is_some();
        let adds_mark = has_rule_topic && judge.marks().after(goal) != *judge.marks();
        (adds_mark || !goal.restores.is_empty()).then(|| OverviewLine::new("afterwards", goal.marks_text()))
    }

    fn changes(&self, input: &PlanInput<'_>) -> Vec<String> {
        let job = job_text(input);
        let count = self.plan.entries.len();
        let change = if count == 1 { "changes" } else { "change" };
        let mut parts = Vec::from([format!("plan to {job}: {} {change}", count_of("partition", count))]);
        if let Some(filled) = self.findings.iter().find(|it| it.code == FindingCode::EmptyBrokerFilled) {
            parts.push(format!("fills empty {}", named(&filled.brokers)));
        }
        if self.remaining > 0 && input.limits.bound_moves() {
            parts.push(format!("a limit leaves {} for another plan", self.remaining));
        } else if self.remaining > 0 {
            parts.push(format!("no room for {} more", self.remaining));
        }
        parts
    }

    /// Returns what keeps an empty plan from its goal, if anything does.
    fn why_no_plan(&self) -> Option<String> {
        use FindingCode as Code;
        /// The reasons for which a planner skips a partition.
        const SKIPPED: [FindingCode; 10] = [
            Code::CancelFirst,
            Code::InternalTopics,
            Code::KeptReplicaUnavailable,
            Code::MarkedForDeletion,
            Code::NoOtherLeader,
            Code::NothingLeftInSync,
            Code::NothingToCopyFrom,
            Code::Observers,
            Code::ReassignmentInFlight,
            Code::UnavailableBroker,
        ];
        const QUESTIONS: [FindingCode; 2] = [Code::EmptyBrokerFilled, Code::HigherFactorKept];
        let unreachable: u64 = self.unreachable.iter().map(|it| it.partitions).sum();
        if unreachable > 0 {
            Some(format!("no plan: {} cannot reach the goal", count_of("partition", unreachable)))
        } else if self.remaining > 0 {
            Some("no plan: the limits allow no change".into())
        } else if self.findings.iter().any(|it| it.code == Code::DrainIncomplete) {
            Some("no plan: the remaining replicas cannot move now".into())
        } else if self.findings.iter().any(|it| it.is_problem() && QUESTIONS.contains(&it.code)) {
            Some("no plan: the request can be read in two ways".into())
        } else if self.findings.iter().any(|it| it.severity > Severity::Info && SKIPPED.contains(&it.code)) {
            Some("no plan: the partitions that should change are skipped".into())
        } else {
            None
        }
    }

    fn why_empty(&self) -> String {
        let kept = self.findings.iter().find(|it| it.code == FindingCode::UnavailableBrokerKept);
        if self.obstacle.is_some() {
            "nothing to change in the partitions that are not skipped".into()
        } else if let Some(kept) = kept {
            format!("nothing to change, but the replicas on {} stay unavailable", named(&kept.brokers))
        } else {
            "nothing to change".into()
        }
    }
}

fn job_text(input: &PlanInput<'_>) -> String {
    match input.goal {
        _ if input.rebalances => "rebalance".into(),
        Goal::Isolate => "isolate".into(),
        Goal::Drain(brokers) => format!("drain {}", named(brokers)),
        Goal::Fill(brokers) => format!("fill {}", named(brokers)),
        Goal::Fix => "fix the replicas".into(),
        Goal::ReplicationFactor(factor) => format!("change the replication factor to {factor}"),
        Goal::BalanceLeaders if input.demote.is_empty() => "balance the leaders".into(),
        Goal::BalanceLeaders => format!("demote {}", named(input.demote)),
    }
}
