//! The leader canary of a loaded cluster, which `rollout` and `recommend` report.

use super::cluster::ClusterModel;
use crate::{
    analysis::{LeaderCanary, LeaderCanaryTerms, choose_leader_canary},
    cluster::BrokerId,
    error::Error,
    placement::Matcher,
    state::Sizes,
};

impl ClusterModel<'_> {
    /// Returns the leader canary. Its arguments are those of [`LeaderCanaryTerms`].
    pub(crate) fn leader_canary(
        &self,
        broker: Option<BrokerId>,
        excluded: &[BrokerId],
        matcher: Option<&Matcher>,
    ) -> Result<LeaderCanary, Error> {
        let (ruled, current) = (self.ruled_brokers()?, self.current()?);
        let rates = self.sizes().and_then(Sizes::traffic);
        let has_traffic =
            &|topic: &str, partition| rates.is_some_and(|it| it.of(topic).estimated(partition) > 0);
        let quorum = self.details.quorum.as_ref();
        ruled.judged(|judge| {
            let doubts = &self.doubts(judge, None);
            let terms = LeaderCanaryTerms { broker, excluded, matcher, quorum, doubts, has_traffic };
            choose_leader_canary(current, judge, terms)
        })
    }
}
