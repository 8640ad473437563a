//! The inputs of a planner.

use super::goal::{Goal, Limits};
use crate::{
    analysis::{DiskLimits, Doubts, Judge, KafkaVersion, Known, Ledger, Sizes},
    cluster::BrokerId,
    state::{ClusterState, PlanGoal, takes_replicas},
};

/// The inputs of a planner, besides the brokers and rules.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PlanInput<'a> {
    pub(crate) current: &'a ClusterState,
    pub(crate) goal: &'a Goal,
    pub(crate) limits: &'a Limits,
    pub(crate) sizes: &'a Sizes,
    pub(crate) disks: &'a DiskLimits,
    pub(crate) kafka_version: KafkaVersion,
    pub(crate) min_isr: Option<u32>,
    /// With [`Goal::BalanceLeaders`], the brokers to put last in every replica list, sorted.
    pub(crate) demote: &'a [BrokerId],
    /// Whether to even out bytes and topics instead of reaching the goal.
    pub(crate) rebalances: bool,
    /// Whether to skip the search for better balance and the review of the plan, neither of which changes its size.
    pub(crate) counts_only: bool,
    /// Whether to skip the partitions that only a doubtful broker can take.
    pub(crate) is_unattended: bool,
    /// The further facts that the plan is checked against.
    pub(crate) known: Known<'a>,
}

impl<'a> PlanInput<'a> {
    pub(crate) fn new(
        current: &'a ClusterState,
        goal: &'a Goal,
        limits: &'a Limits,
        sizes: &'a Sizes,
        disks: &'a DiskLimits,
    ) -> Self {
        let kafka_version = KafkaVersion::NEWEST;
        Self {
            current,
            goal,
            limits,
            sizes,
            disks,
            kafka_version,
            min_isr: None,
            demote: &[],
            rebalances: false,
            counts_only: false,
            is_unattended: false,
            known: Known::default(),
        }
    }

    /// Returns the doubts about the brokers, given the disk use.
    pub(crate) fn doubts(&self, judge: &Judge<'_>, ledger: &Ledger) -> Doubts {
        Known { current: Some(self.current), sizes: Some(self.sizes), ..self.known }.doubts(judge, ledger)
    }

    /// Returns whether no particular replica has to move.
    pub(super) const fn is_optional(&self) -> bool {
        self.rebalances || matches!(self.goal, Goal::Fill(_))
    }

    /// Returns the goal that the plan states. A broker that is down or cordoned does not return to service.
    pub(super) fn stated_goal(&self, judge: &Judge<'_>) -> PlanGoal {
        let marks = judge.marks();
        let mut stated = PlanGoal::NONE;
        match self.goal {
            Goal::Drain(brokers) => {
                stated.empties.clone_from(brokers);
                stated.fills = self.limits.to.clone().unwrap_or_default();
                stated.restores = stated.fills.iter().copied().filter(|id| marks.is_retiring(*id)).collect();
            }
            Goal::Fill(brokers) => {
                stated.fills.clone_from(brokers);
                stated.restores = brokers.iter().copied().filter(|id| marks.can_restore(*id)).collect();
            }
            Goal::BalanceLeaders => stated.demotes = self.demote.to_vec(),
            Goal::ReplicationFactor(factor) => stated.replication_factor = u32::try_from(*factor).ok(),
            Goal::Isolate | Goal::Fix => {}
        }
        stated.restores.retain(|id| judge.broker(*id).is_some_and(takes_replicas));
        stated.some_topics =
            self.limits.has_topic_filter() && !(stated.empties.is_empty() && stated.demotes.is_empty());
        stated
    }
}
