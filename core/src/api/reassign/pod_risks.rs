//! The weaknesses of a pod, for the overview of the plan that isolates it.
//!
//! `preflight`, `recommend` and `rollout` warn of them. They are no findings of the plan, because no other plan avoids them.
//! But it is much cheaper to choose another pod before its data has moved.

use alloc::vec::Vec;

use crate::{
    analysis::{FindingCode, Judge, OverviewLine, Severity, quorum_in_pod},
    api::{model::cluster::ClusterModel, options::PreflightOptions},
    error::Error,
};

impl ClusterModel<'_> {
    /// Returns a line for each weakness of the isolated pods that the review of a plan does not report.
    pub(super) fn pod_risks(&self, judge: &Judge<'_>) -> Result<Vec<OverviewLine>, Error> {
        let isolated = judge.isolated_brokers();
        if isolated.is_empty() {
            return Ok(Vec::new());
        }
        let mut findings = self.preflight_of_counts(&PreflightOptions::default())?.findings;
        if let Some(quorum) = &self.details.quorum {
            findings.extend(quorum_in_pod(self.current()?, judge, &isolated, quorum));
        }
        let mut lines = Vec::new();
        for finding in findings.into_iter().filter(|it| it.severity > Severity::Info) {
            let label = match finding.code {
                FindingCode::NoSpareBroker => "no spare",
                FindingCode::NoIsolatedPartition => "coverage",
                FindingCode::PodOverloaded => "pod load",
                FindingCode::QuorumInPod => "quorum",
                _ => continue,
            };
            lines.push(OverviewLine::new(label, finding.message).marked(Some(Severity::Info)));
        }
        if self.details.quorum.is_none() {
            let text = "unknown, so a bad build in the pod might stop the controllers; to check that, take a new \
                        snapshot with Describe permission";
            lines.push(OverviewLine::new("quorum", text).marked(Some(Severity::Info)));
        }
        Ok(lines)
    }
}
