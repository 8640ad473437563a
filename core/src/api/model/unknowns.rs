//! The facts that a model lacks for a plan or a report.

use alloc::vec::Vec;

use super::cluster::ClusterModel;
use crate::{
    analysis::{Finding, located, topics_of, unknowns},
    state::{NO_SIZES, Part, Plan, Row, missing},
    value::{Note, NoteCode},
};

/// The topics that a result depends on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Needs {
    /// Those that the caller has chosen, by name or by passing a listing as the topics.
    ChosenTopics,
    /// Every topic of the cluster.
    AllTopics,
}

impl ClusterModel<'_> {
    /// Returns warnings about the missing facts on which the safety of a plan depends, or of any plan if it is `None`.
    pub(crate) fn unknowns_of(&self, plan: Option<&[Row<'_>]>) -> Vec<Finding> {
        let mut findings =
            Vec::from_iter(unknowns::racks(self.brokers()).filter(|_| self.cluster.rack_aware));
        if let Some(current) = self.topics() {
            let sizes = self.sizes().unwrap_or(&NO_SIZES);
            findings.extend(unknowns::storage(self.brokers(), current, sizes, &self.details.disks, plan));
            findings.extend(unknowns::of_moves(current, self.min_isr, plan.unwrap_or_default()));
        }
        findings
    }

    /// Returns the topics that a call needs if it names none. Nobody chose those that came along with the brokers.
    pub(crate) const fn default_needs(&self) -> Needs {
        if self.scope.has_implied_topics { Needs::AllTopics } else { Needs::ChosenTopics }
    }

    /// Returns the notes about these parts. A filtered listing is a partial view if the result needs all topics.
    pub(crate) fn notes_needing(&self, needs: Needs, parts: &[Part]) -> Vec<Note> {
        let mut notes = self.notes_on(parts);
        for note in &mut notes {
            if needs == Needs::AllTopics && note.code == NoteCode::TopicsFiltered {
                note.code = NoteCode::PartialView;
            }
        }
        notes
    }

    /// Returns the notes for the check of a plan. An unknown rule is left out if the plan cannot misplace a replica.
    pub(crate) fn notes_on_plan(&self, plan: &Plan, parts: &[Part]) -> Vec<Note> {
        let mut notes = self.notes_on(parts);
        notes.retain(|note| note.code != NoteCode::RuleUnknown || !self.keeps_brokers(plan));
        notes
    }

    /// Returns whether every partition of a plan is known to stay on the same set of brokers.
    fn keeps_brokers(&self, plan: &Plan) -> bool {
        let topics = self.topics().map(topics_of).unwrap_or_default();
        plan.rows().iter().all(|row| {
            let Some((_, now)) = located(&topics, row) else { return false };
            let target = now.target();
            missing(row.replicas, &target).is_empty() && missing(&target, row.replicas).is_empty()
        })
    }
}
