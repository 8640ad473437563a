//! The rules and settings that travel with a cluster.

use alloc::vec::Vec;
use serde::Serialize;

use super::{
    ClusterState, Marks, Published, missing,
    rule_data::{as_exemptions, as_rules, rules_text},
};
use crate::{
    cluster::{Broker, BrokerId},
    findings::{Finding, FindingCode},
    placement::{Exemptions, IsolationRules, RULE_TOPIC},
};

/// The rules and settings that a cluster was loaded with.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Settings {
    /// The isolation rules. A canary rule is one with an interval.
    #[serde(serialize_with = "as_rules")]
    #[cfg_attr(feature = "schema", schemars(with = "Vec<super::RuleData<'static>>"))]
    pub rules: IsolationRules,
    /// Whether replicas are spread over racks. Defaults to true.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rack_aware: Option<bool>,
    /// The `min.insync.replicas` of topics that do not show their own.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub min_insync_replicas: Option<u32>,
    /// What the cluster itself declares, or `None` if it has neither the rule topic nor the configs of KIP-1095.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub published: Option<Published>,
    /// The brokers that get neither replicas nor leaders, besides those in `published`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub retiring: Vec<BrokerId>,
    /// The brokers that lead only if no other replica can, besides those in `published`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub demoted: Vec<BrokerId>,
    /// The brokers that `addBrokers` has added, so that planners use them without asking.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub new_brokers: Vec<BrokerId>,
    /// Whether the brokers have pods, and the caller has said that no rule applies to them.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub no_rule: bool,
    /// The exemptions of a settings file that has no rule. They apply to a rule that is given or recommended later.
    #[serde(serialize_with = "as_exemptions", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schemars(with = "Option<super::rule_data::ExemptionsData<'static>>"))]
    pub exempt: Option<Exemptions>,
}

impl Settings {
    /// Returns the retiring and demoted brokers, including the published ones.
    pub(crate) fn marks(&self) -> Marks {
        self.own_marks().with(&self.published.as_ref().map(Published::marks).unwrap_or_default())
    }

    pub(crate) fn own_marks(&self) -> Marks {
        Marks::new(&self.retiring, &self.demoted)
    }

    /// Adds retiring and demoted brokers. No input takes a mark away, because it may only be unaware of it.
    pub(crate) fn add_marks(&mut self, marks: &Marks) {
        Marks { retiring: self.retiring, demoted: self.demoted, .. } = self.own_marks().with(marks);
    }

    pub(crate) fn has_rules(&self) -> bool {
        !self.rules.as_slice().is_empty()
    }

    /// Returns the settings, unless all have their defaults.
    pub(crate) fn if_any(&self) -> Option<&Self> {
        (*self != Self::default()).then_some(self)
    }

    /// Takes those of the later settings that are set. Returns whether they replace different rules.
    pub(crate) fn merge(&mut self, later: Self) -> bool {
        let differs = self.has_rules() && later.has_rules() && self.rules != later.rules;
        self.rack_aware = later.rack_aware.or(self.rack_aware);
        self.min_insync_replicas = later.min_insync_replicas.or(self.min_insync_replicas);
        self.add_marks(&later.own_marks());
        self.new_brokers.extend(missing(&later.new_brokers, &self.new_brokers));
        if later.has_rules() {
            self.rules = later.rules;
        }
        self.no_rule = (self.no_rule || later.no_rule) && !self.has_rules();
        self.exempt = later.exempt.or(self.exempt.take());
        self.published = later.published.or(self.published.take());
        differs
    }

    /// Returns the note that the cluster's rule is unknown, or that these rules and pods are not the published ones.
    pub(crate) fn rule_note(&self, brokers: &[Broker], lists_rule_topic: bool) -> Option<Finding> {
        if let Some(published) = &self.published {
            return published.note(brokers, &self.rules);
        }
        let message = format_args!(
            "the cluster's rule is unknown: the input lists topic {RULE_TOPIC} without its records; use a snapshot \
             of the live cluster, add the topic's records, or give the rule and pods"
        );
        (lists_rule_topic && !self.has_rules()).then(|| Finding::note(FindingCode::RuleUnknown, message))
    }
}

/// Returns whether topics include the rule topic. The notes of an earlier result take precedence: its topics may be
/// filtered, or its caller may have chosen to go without a rule.
pub(crate) fn lists_unread_rule(topics: Option<&ClusterState>, notes: &[Finding]) -> bool {
    let has = |code| notes.iter().any(|note| note.code == code);
    has(FindingCode::RuleUnknown)
        || !has(FindingCode::RuleReplaced) && topics.is_some_and(|it| it.topic(RULE_TOPIC).is_some())
}

/// Returns a note if other rules replace those of a cluster.
pub(crate) fn replacement_note(carried: &IsolationRules, given: &IsolationRules) -> Option<Finding> {
    (!carried.as_slice().is_empty() && carried != given).then(|| {
        let (given, carried) = (rules_text(given), rules_text(carried));
        Finding::note(FindingCode::RuleReplaced, format_args!("using {given}, but the cluster has {carried}"))
    })
}
