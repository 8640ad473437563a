//! Withholds a plan if the request has two readings, and one of them does harm.

use alloc::{format, vec::Vec};

use super::planners::Task;
use crate::{
    analysis::plan_totals,
    api::model::cluster::ClusterModel,
    cluster::BrokerId,
    error::{Error, are, listed, named},
    findings::{Counts, Finding, FindingCode, Severity},
    reassign::{Goal, Reassigned},
    state::{TopicState, is_internal, missing},
    value::brief,
};

impl ClusterModel<'_> {
    /// Returns the plan, or else a result whose error asks what the caller means.
    pub(super) fn unless_ambiguous(&self, task: &Task, mut planned: Reassigned) -> Result<Reassigned, Error> {
        let mut question = self.empty_brokers(task, &mut planned)?;
        if let Some(kept) = self.higher_factors(task) {
            // The caller must have meant to lower, if there is nothing to raise.
            if planned.plan.entries.is_empty() && planned.unreachable.is_empty() && planned.remaining == 0 {
                question = Some(Finding { severity: Severity::Error, ..kept });
            } else {
                planned.findings.push(kept);
            }
        }
        if let Some(question) = question {
            let brokers = plan_totals(&[], self.current()?).brokers;
            let mut findings = planned.findings;
            findings.retain(|it| it.code.casts_doubt());
            findings.push(question);
            planned = Reassigned { findings, brokers, ..Reassigned::default() };
        }
        planned.counts = Counts::ordered(&mut planned.findings);
        planned.verdict = planned.counts.verdict();
        Ok(planned)
    }

    /// Asks about the empty brokers that a plan uses although others could take the replicas. Nothing tells a new broker from one
    /// that was drained.
    fn empty_brokers(&self, task: &Task, planned: &mut Reassigned) -> Result<Option<Finding>, Error> {
        let Some(at) = planned.findings.iter().position(|it| it.code == FindingCode::EmptyBrokerFilled)
        else {
            return Ok(None);
        };
        let used: &[BrokerId] = planned.findings.get(at).map_or(&[], |it| &it.brokers);
        let mut unknown = missing(used, &[&*self.new_brokers, &task.new_brokers].concat());
        if unknown.is_empty() {
            planned.findings.remove(at);
            return Ok(None);
        }
        // These goals are meant to use new brokers.
        if task.rebalances || task.goal == Goal::Isolate {
            let drained = self.drained_looking();
            unknown.retain(|id| drained.contains(id));
            if unknown.is_empty() {
                return Ok(None);
            }
        }
        let others_suffice = task.rebalances || {
            let avoided = if task.goal == Goal::Isolate { unknown.clone() } else { self.unexplained_empty() };
            let model = self.borrowed().with_retiring(&missing(&avoided, &task.new_brokers));
            let without = model.run_without_overview(task)?;
            let overflows = |it: &Reassigned| it.findings.iter().any(|it| it.code == FindingCode::DiskFull);
            without.unreachable.len() <= planned.unreachable.len()
                && without.remaining <= planned.remaining
                && (overflows(planned) || !overflows(&without))
        };
        let message = format!(
            "{} {} empty, and may be new or already drained; list new ones in newBrokers, and drained ones in the option \
             retiring",
            named(&unknown),
            are(unknown.len())
        );
        let question = Finding::new(FindingCode::EmptyBrokerFilled, Severity::Error, message);
        Ok(others_suffice.then(|| question.with_brokers(unknown)))
    }

    /// Reports the topics that keep more replicas than the new replication factor, because they were not named.
    fn higher_factors(&self, task: &Task) -> Option<Finding> {
        let Goal::ReplicationFactor(factor) = task.goal else { return None };
        let is_kept = |topic: &&TopicState| {
            task.limits.only_raises
                && (task.limits.internal_topics || !is_internal(&topic.name))
                && !task.limits.exclude_topics.contains(&topic.name)
                && topic.partitions.iter().any(|now| now.target_count() > factor)
        };
        let names: Vec<_> = self.topics()?.topics.iter().filter(is_kept).map(|it| it.name.clone()).collect();
        let message = format!(
            "no replica is removed from {}, whose replication factor is above {factor}; to lower it, name the topics, or \
             set allowFewerReplicas",
            listed(names.iter().map(|name| brief(name)))
        );
        (!names.is_empty()).then(|| Finding::info(FindingCode::HigherFactorKept, message).with_topics(names))
    }
}
