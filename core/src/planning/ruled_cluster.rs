//! A cluster under its rules, as the reports read it from a request.

use alloc::vec::Vec;

use crate::{
    analysis::{Judge, KafkaVersion, ignored_rules},
    cluster::{BrokerOrder, Cluster, ClusterView},
    error::Error,
    findings::{Finding, FindingCode},
    placement::{Eligibility, IsolationRules},
    setter::setter,
    state::Marks,
};

/// A cluster with its isolation rules and rack awareness setting.
///
/// Corresponds to the request fields `brokers`, `canary`, `rules` and `rackAware`.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct RuledCluster {
    /// The brokers.
    pub cluster: Cluster,
    /// The rules.
    pub rules: IsolationRules,
    /// Whether rack awareness is enabled.
    pub rack_aware: bool,
    pub(crate) marks: Marks,
    pub(crate) version: KafkaVersion,
}

impl RuledCluster {
    /// Creates a rack-aware cluster without rules.
    #[must_use]
    pub fn new(cluster: Cluster) -> Self {
        Self {
            cluster,
            rules: IsolationRules::default(),
            rack_aware: true,
            marks: Marks::default(),
            version: KafkaVersion::NEWEST,
        }
    }

    setter!(fn with_rules, rules: IsolationRules);
    setter!(const fn with_rack_aware, rack_aware: bool);

    /// Does what needs the rules to be matched with the cluster.
    ///
    /// # Errors
    /// Those of what is done. They are about the rules if they name no field.
    pub(crate) fn judged<T>(&self, act: impl FnOnce(&Judge<'_>) -> Result<T, Error>) -> Result<T, Error> {
        let view = self.view();
        let (eligibility, _) = Eligibility::new(&view, &self.rules);
        let judge =
            Judge::with_marks(&self.cluster, &eligibility, self.rack_aware, self.marks.clone(), self.version);
        act(&judge).map_err(|error| if error.field().is_none() { error.with_field("rules") } else { error })
    }

    /// The rules whose pod nobody declares, for reports that have no findings.
    pub(crate) fn ignored_rules(&self) -> Result<Vec<Finding>, Error> {
        let mut findings = Vec::new();
        self.judged(|judge| {
            ignored_rules(judge, &mut findings);
            Ok(())
        })?;
        Ok(findings.iter().map(|finding| Finding::note(FindingCode::RuleIgnored, &finding.message)).collect())
    }

    /// The cluster as a tool sees it: every broker that is registered.
    pub(crate) fn view(&self) -> ClusterView {
        self.cluster.as_tool(BrokerOrder::Controller, self.rack_aware)
    }
}
