//! The brokers that are retiring or demoted.

use alloc::vec::Vec;

use super::{Plan, PlanGoal, missing};
use crate::cluster::BrokerId;

/// The brokers that are out of full service. All lists are sorted, and no broker is both retiring and demoted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Marks {
    /// The brokers that get neither replicas nor leaders.
    pub(crate) retiring: Vec<BrokerId>,
    /// The brokers that lead only if no other replica can.
    pub(crate) demoted: Vec<BrokerId>,
    /// The brokers that a deployment keeps from leading. They count as demoted, and no plan changes this list.
    pub(crate) suspects: Vec<BrokerId>,
    /// The suspects against which nothing is known yet: the leader canaries that are in their soak.
    pub(crate) on_trial: Vec<BrokerId>,
}

impl Marks {
    /// Creates the marks. A broker that is in both lists is retiring.
    pub(crate) fn new(retiring: &[BrokerId], demoted: &[BrokerId]) -> Self {
        let mut marks =
            Self { retiring: missing(retiring, &[]), demoted: missing(demoted, retiring), ..Self::default() };
        marks.retiring.sort_unstable();
        marks.demoted.sort_unstable();
        marks
    }

    /// Sets the brokers that a deployment keeps from leading.
    pub(crate) fn suspecting(self, suspects: &[BrokerId], on_trial: &[BrokerId]) -> Self {
        let mut suspects = missing(&[suspects, on_trial].concat(), &[]);
        suspects.sort_unstable();
        Self { suspects, on_trial: on_trial.into(), ..self }
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.retiring.is_empty() && !self.has_demoted()
    }

    pub(crate) const fn has_demoted(&self) -> bool {
        !self.demoted.is_empty() || !self.suspects.is_empty()
    }

    pub(crate) fn is_retiring(&self, broker: BrokerId) -> bool {
        self.retiring.binary_search(&broker).is_ok()
    }

    pub(crate) fn is_demoted(&self, broker: BrokerId) -> bool {
        self.demoted.binary_search(&broker).is_ok() || self.suspects.binary_search(&broker).is_ok()
    }

    /// Returns whether a broker is retiring or demoted.
    pub(crate) fn contains(&self, broker: BrokerId) -> bool {
        self.is_retiring(broker) || self.is_demoted(broker)
    }

    /// Returns whether an operator has retired or demoted a broker, so that a plan can return it to service.
    pub(crate) fn can_restore(&self, broker: BrokerId) -> bool {
        self.is_retiring(broker) || self.demoted.binary_search(&broker).is_ok()
    }

    /// Returns these marks together with others.
    pub(crate) fn with(&self, other: &Self) -> Self {
        Self::new(&[&*self.retiring, &other.retiring].concat(), &[&*self.demoted, &other.demoted].concat())
            .suspecting(
                &[&*self.suspects, &other.suspects].concat(),
                &[&*self.on_trial, &other.on_trial].concat(),
            )
    }

    /// Returns the marks that the others lack.
    pub(crate) fn without(&self, other: &Self) -> Self {
        Self::new(&missing(&self.retiring, &other.retiring), &missing(&self.demoted, &other.demoted))
            .suspecting(&self.suspects, &self.on_trial)
    }

    /// Returns the marks under which a plan is made and checked.
    pub(crate) fn during(&self, goal: &PlanGoal) -> Self {
        self.without(&Self::restored_by(goal)).with(&Self::new(&goal.empties, &goal.demotes))
    }

    /// Returns the marks once a plan has run. A goal for only some topics marks no broker.
    pub(crate) fn after(&self, goal: &PlanGoal) -> Self {
        if goal.some_topics { self.without(&Self::restored_by(goal)) } else { self.during(goal) }
    }

    /// Returns the goal of a plan's rollback, given these marks from before the plan.
    ///
    /// The emptied and demoted brokers return to service, unless they were demoted before. Those that the plan returned to
    /// service get their marks back.
    pub(crate) fn undoing(&self, goal: &PlanGoal, rollback: &Plan) -> PlanGoal {
        let restores = [goal.retires(), goal.leaves_demoted()].concat();
        let (mut demotes, mut empties) = (self.demoted.clone(), self.retiring.clone());
        demotes.retain(|id| restores.contains(id) || goal.restores.contains(id));
        empties.retain(|id| goal.restores.contains(id));
        // A retiring broker may have had replicas left.
        let partial = !empties.is_empty();
        let mut factors = rollback.entries.iter().map(|entry| u32::try_from(entry.replicas.len()).ok());
        let old_factor = factors.next().flatten().filter(|first| factors.all(|it| it == Some(*first)));
        let replication_factor = goal.replication_factor.and(old_factor);
        PlanGoal { empties, demotes, restores, replication_factor, partial, ..PlanGoal::NONE }
    }

    /// Returns both marks for each broker that a plan returns to service.
    fn restored_by(goal: &PlanGoal) -> Self {
        Self { retiring: goal.restores.clone(), demoted: goal.restores.clone(), ..Self::default() }
    }
}
