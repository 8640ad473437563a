//! Checks the advice to add brokers, by searching again on the cluster that has them.

use alloc::{format, vec::Vec};

use super::RecommendOptions;
use crate::{
    analysis::FindingCode,
    api::model::cluster::ClusterModel,
    cluster::Broker,
    error::{Error, named},
    limits::MAX_BROKERS,
    planning::recommend::{advice::Addition, result::Recommendation, search::Outcome},
    state::ids_where,
};

/// The enlarged cluster may lack brokers for another reason, such as the quorum and then the disks.
pub(super) const MOST_ENLARGEMENTS: u32 = 3;

impl ClusterModel<'_> {
    /// Returns the recommendation. If it advises more brokers, and they would not give a useful pod, it says so.
    pub(super) fn recommend_checked(
        &self,
        options: &RecommendOptions,
        enlargements: u32,
    ) -> Result<Recommendation, Error> {
        let Outcome { mut found, additions } = self.search(options)?;
        let advice = found.findings.iter_mut().find(|finding| finding.code == FindingCode::NoWorkingPod);
        if let Some(advice) = advice.filter(|_| !additions.is_empty()) {
            let enlarged = self.enlarged(&additions).filter(|_| enlargements > 0);
            let then = enlarged.and_then(|model| model.recommend_checked(options, enlargements - 1).ok());
            let then = then.unwrap_or_default();
            let obstacle = then.findings.iter().find(|finding| finding.code == FindingCode::NoWorkingPod);
            let stopped = ids_where(self.brokers(), |broker| broker.fenced);
            let outcome = match (then.choices.first(), obstacle) {
                (Some(choice), _) => {
                    let doubt =
                        choice.findings.iter().find(|finding| finding.code == FindingCode::LittleBenefit);
                    doubt
                        .map(|it| format!(". Those brokers allow a pod, but {}", it.message))
                        .unwrap_or_default()
                }
                (None, _) if !stopped.is_empty() => {
                    format!(". In any case, {} must be running", named(&stopped))
                }
                (None, Some(obstacle)) => {
                    format!(". Those brokers are not enough: with them, {}", obstacle.message)
                }
                (None, None) => ". Those brokers are not known to be enough".into(),
            };
            advice.message += &outcome;
        }
        Ok(found)
    }

    /// Returns the cluster with the added brokers, or `None` if that would be too many.
    fn enlarged(&self, additions: &[Addition]) -> Option<ClusterModel<'_>> {
        let mut last = self.brokers().iter().map(|broker| broker.id).max()?;
        let mut brokers = Vec::new();
        for Addition { rack, count } in additions {
            for _ in 0..(*count).min(MAX_BROKERS) {
                last = last.checked_add(1)?;
                brokers.push(rack.iter().fold(Broker::new(last), Broker::with_rack));
            }
        }
        self.with_empty_brokers(brokers).ok()
    }
}
