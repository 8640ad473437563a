//! The pods and rules that a cluster itself declares.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};
use serde::Serialize;

use super::{
    Marks, TopicState, ids_where,
    rule_data::{as_rules, rules_text},
};
use crate::{
    cluster::{Broker, BrokerId},
    error::named,
    findings::{Finding, FindingCode},
    placement::{IsolationRules, RULE_TOPIC},
};

/// The brokers of each pod, sorted.
pub(crate) type PodMembers = BTreeMap<String, Vec<BrokerId>>;

/// Where a cluster declares its rule.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum RuleSource {
    /// The topic that `publish` writes.
    #[default]
    Topic,
    /// The broker configs of KIP-1095.
    Brokers,
}

/// Whether the brokers declare a canary rule through the configs of KIP-1095.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum DeclaredRule {
    /// No broker whose configs were read declares one.
    #[default]
    None,
    /// The brokers agree on a rule, which is now in the snapshot's settings.
    Declared,
    /// The rule is unknown for this reason: the brokers disagree, or one has an invalid value.
    Conflict(String),
}

/// The pods and rules that a cluster itself declares.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Published {
    /// Where the rules come from.
    pub source: RuleSource,
    /// The rules. Empty if there are none, or if they are unknown.
    #[serde(serialize_with = "as_rules")]
    #[cfg_attr(feature = "schema", schemars(with = "Vec<super::RuleData<'static>>"))]
    pub rules: IsolationRules,
    /// The brokers of each pod.
    pub pods: BTreeMap<String, Vec<BrokerId>>,
    /// The brokers that the rule topic records as retiring.
    pub drained: Vec<BrokerId>,
    /// Who published or withdrew the rules, as that client has named itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
    /// When that happened, by that client's clock.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at: Option<String>,
    /// Why the rules are unknown, or `None` if they are known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub problem: Option<String>,
    /// The brokers that the rule topic records as demoted.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub demoted: Vec<BrokerId>,
    /// The brokers that a held or failed deployment keeps from leading, by id.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub suspects: Vec<Suspect>,
    /// The deployments that have begun and not ended, whether or not they are running now.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub deployments: Vec<UnfinishedDeployment>,
}

/// A deployment that has begun and not ended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[non_exhaustive]
pub struct UnfinishedDeployment {
    /// Its leader canary, or else one of its brokers.
    pub broker: BrokerId,
    /// The id of its journal.
    pub journal: String,
    /// Whether the broker is a leader canary that must not lead any more partitions yet.
    pub restricted: bool,
}

/// A broker that a held or failed deployment keeps from leading.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[non_exhaustive]
pub struct Suspect {
    /// The broker.
    pub broker: BrokerId,
    /// A digest of the deployment's restart command.
    pub build: String,
    /// The id of the deployment's journal.
    pub journal: String,
}

impl Published {
    pub(crate) fn unknown(problem: String) -> Self {
        Self { problem: Some(problem), ..Self::default() }
    }

    pub(crate) fn has_rules(&self) -> bool {
        !self.rules.as_slice().is_empty()
    }

    pub(crate) fn marks(&self) -> Marks {
        let suspects: Vec<BrokerId> = self.suspects.iter().map(|it| it.broker).collect();
        let restricted = self.deployments.iter().filter(|it| it.restricted).map(|it| it.broker);
        let on_trial: Vec<BrokerId> = restricted.filter(|id| !suspects.contains(id)).collect();
        Marks::new(&self.drained, &self.demoted).suspecting(&suspects, &on_trial)
    }

    pub(crate) fn set_marks(&mut self, marks: Marks) {
        (self.drained, self.demoted) = (marks.retiring, marks.demoted);
    }

    pub(crate) fn suspect(&self, broker: BrokerId) -> Option<&Suspect> {
        self.suspects.iter().find(|it| it.broker == broker)
    }

    pub(crate) fn pod_of(&self, broker: BrokerId) -> Option<&str> {
        self.pods.iter().find(|(_, ids)| ids.binary_search(&broker).is_ok()).map(|(pod, _)| pod.as_str())
    }

    /// Gives the brokers without a pod their published one, unless another broker contradicts its own.
    pub(crate) fn complete(&self, brokers: &mut [Broker]) {
        if self.contradicted_by(brokers).is_empty() {
            for broker in brokers.iter_mut().filter(|broker| broker.pod.is_none()) {
                broker.pod = self.pod_of(broker.id).map(Into::into);
            }
        }
    }

    /// Returns the brokers that are in another pod than the published one.
    pub(crate) fn contradicted_by(&self, brokers: &[Broker]) -> Vec<BrokerId> {
        ids_where(brokers, |it| {
            it.pod.as_deref().zip(self.pod_of(it.id)).is_some_and(|(own, pod)| own != pod)
        })
    }

    /// Describes how other pods and rules differ from these. Returns `None` if they agree, or if no rule is in force.
    pub(crate) fn difference(&self, brokers: &[Broker], rules: &IsolationRules) -> Option<String> {
        if !self.has_rules() {
            return None;
        }
        if !same_rules(&self.rules, rules) {
            let (given, own) = (rules_text(rules), rules_text(&self.rules));
            return Some(format!("the given settings have {given}, but the cluster has published {own}"));
        }
        let moved = ids_where(brokers, |broker| broker.pod.as_deref() != self.pod_of(broker.id));
        (!moved.is_empty())
            .then(|| format!("the given pods differ from the published ones for {}", named(&moved)))
    }

    /// Returns the note for a report that uses these brokers and rules.
    pub(crate) fn note(&self, brokers: &[Broker], rules: &IsolationRules) -> Option<Finding> {
        if let Some(problem) = &self.problem {
            return Some(Finding::note(
                FindingCode::RuleUnknown,
                format_args!("the cluster's rule is unknown: {problem}"),
            ));
        }
        let difference = self.difference(brokers, rules)?;
        Some(Finding::note(FindingCode::RuleReplaced, format_args!("this is a what-if: {difference}")))
    }
}

/// Returns whether two lists have the same rules, in any order.
pub(crate) fn same_rules(left: &IsolationRules, right: &IsolationRules) -> bool {
    let (left, right) = (left.as_slice(), right.as_slice());
    left.iter().all(|rule| right.contains(rule)) && right.iter().all(|rule| left.contains(rule))
}

/// Returns the brokers of each pod.
pub(crate) fn pod_members(brokers: &[Broker]) -> PodMembers {
    let mut pods = PodMembers::new();
    for broker in brokers {
        if let Some(pod) = &broker.pod {
            pods.entry(pod.clone()).or_default().push(broker.id);
        }
    }
    for ids in pods.values_mut() {
        ids.sort_unstable();
    }
    pods
}

/// Returns why a rule would not be safe in this topic, if it would not.
pub(crate) fn unfit_topic(topic: &TopicState) -> Option<String> {
    let policy = topic.config("cleanup.policy").filter(|policy| policy.contains("delete"));
    policy.map(|_| {
        format!("retention can delete the records of topic {RULE_TOPIC}; set its cleanup.policy to compact")
    })
}
